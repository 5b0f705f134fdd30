package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.operation.Operations;
import org.bowline.rest.http.HttpsListener;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.FakeOperations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationsTest {
    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
        api.operations.setStatus("a", Status.FAILED, "beta went back");
        api.operations.setStatus("b", Status.IN_PROGRESS, "");
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void listsTheOperationsOfAllModulesNewestFirst() throws Exception {
        var all = TestApi.json(api.get("viewer", "/operations")).path("items");

        assertThat(all).extracting(one -> one.path("id").asString()).containsExactly("b", "a");
        assertThat(all.path(0).path("ended").isNull()).isTrue();
        assertThat(all.path(0).path("steps").path(0).path("status").asString()).isEqualTo("in-progress");
        assertThat(all.path(1).path("reason").path("detail").asString()).isEqualTo("beta went back");
    }

    @Test
    void waitsUntilTheOperationEndsOrIsPaused() throws Exception {
        for (Status target : List.of(Status.PAUSED, Status.COMPLETED)) {
            api.operations.setStatus("b", Status.IN_PROGRESS, "");
            CompletableFuture<HttpResponse<String>> response =
                    CompletableFuture.supplyAsync(() -> get("/operations/b?wait=60s"));
            await().until(() -> !api.operations.watchers.isEmpty());
            api.operations.setStatus("a", Status.FAILED, "beta went back again");

            api.operations.setStatus("b", target, "");

            var now = TestApi.json(response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS));
            assertThat(now.path("status").asString()).isEqualTo(target.name().toLowerCase());
            assertThat(api.operations.watchers).isEmpty();
        }
    }

    @Test
    void waitingRequestsDoNotExhaustTheThreadPool() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        var request = api.as("viewer", "/operations/b?wait=60s").build();
        List<CompletableFuture<HttpResponse<String>>> responses = IntStream.rangeClosed(0, HttpsListener.MAX_THREADS)
                .mapToObj(i -> client.sendAsync(request, BodyHandlers.ofString()))
                .toList();

        await().until(
                        () -> responses.stream()
                                .filter(response -> !response.isDone())
                                .count(),
                        waiting -> waiting == WaitParameter.MAX_WAITING);
        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);

        api.operations.setStatus("b", Status.COMPLETED, "");
        for (var response : responses) {
            assertThat(response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS)
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void keepsWaitingWhileTheModuleIsReplaced() throws Exception {
        CompletableFuture<HttpResponse<String>> response =
                CompletableFuture.supplyAsync(() -> get("/operations/b?wait=60s"));
        await().until(() -> !api.operations.watchers.isEmpty());
        FakeOperations next = new FakeOperations();
        next.setStatus("b", Status.COMPLETED, "");
        Operations stopped = provider(() -> {
            throw new IllegalStateException("the module has stopped");
        });

        api.work.providers = List.of(stopped, next);

        var now = TestApi.json(response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertThat(now.path("status").asString()).isEqualTo("completed");
    }

    private static Operations provider(Supplier<List<Operation>> operations) {
        return (Operations) Proxy.newProxyInstance(
                Operations.class.getClassLoader(),
                new Class<?>[] {Operations.class},
                (self, method, args) -> operations.get());
    }

    private HttpResponse<String> get(String path) {
        try {
            return api.get("viewer", path);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void cancelsOnlyARunningOperation() throws Exception {
        assertThat(api.send("deployer", "DELETE", "/operations/b", "").statusCode())
                .isEqualTo(204);
        var ended = api.send("deployer", "DELETE", "/operations/a", "");

        assertThat(api.operations.cancelled).containsExactly("b by deployer-token");
        assertThat(TestApi.problem(ended)).isEqualTo("not-found");
    }

    @Test
    void distinguishesAnUnknownOperationFromAnUnavailableModule() throws Exception {
        assertThat(TestApi.problem(get("/operations/c"))).isEqualTo("not-found");
        assertThat(TestApi.problem(get("/operations/a?wait=1h"))).isEqualTo("request-invalid");

        api.work.onRemoved(new FakeOperations());

        assertThat(TestApi.problem(get("/operations/c"))).isEqualTo("starting");
    }
}
