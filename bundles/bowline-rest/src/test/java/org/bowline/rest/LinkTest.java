package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.operation.Operation.Status;
import org.bowline.testkit.AwaitDefaults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkTest {
    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void linkingReturnsTheLocationOfTheOperation() throws Exception {
        var started = api.send("admin", "POST", "/link", "{\"token\":\"pasted\"}");

        assertThat(started.statusCode()).isEqualTo(202);
        String location = started.headers().firstValue("Location").orElseThrow();
        assertThat(location).isEqualTo("/api/v1/operations/op1");
        assertThat(api.pairing.acts).containsExactly("link pasted");
        assertThat(TestApi.json(started).path("status").asString()).isEqualTo("pending");
        assertThat(TestApi.json(started).path("reason").isNull()).isTrue();
    }

    @Test
    void waitsForCompletionOnRequest() throws Exception {
        CompletableFuture<HttpResponse<String>> response = CompletableFuture.supplyAsync(() -> link("?wait=30s"));
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.pairing.end(Status.COMPLETED);

        HttpResponse<String> ended = response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(ended.statusCode()).isEqualTo(200);
        assertThat(TestApi.json(ended).path("status").asString()).isEqualTo("completed");
        assertThat(api.pairing.watchers).isEmpty();
    }

    private HttpResponse<String> link(String query) {
        try {
            return api.send("admin", "POST", "/link" + query, "{\"token\":\"pasted\"}");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void previewsWithoutLinking() throws Exception {
        var preview = api.send("admin", "POST", "/link/preview", "{\"token\":\"pasted\"}");
        var dry = api.send("admin", "POST", "/link?dryRun=true", "{\"token\":\"pasted\"}");

        assertThat(TestApi.json(preview).path("passed").asBoolean()).isTrue();
        assertThat(dry.body()).isEqualTo(preview.body());
        assertThat(api.pairing.acts).containsExactly("preview pasted", "preview pasted");
    }

    @Test
    void aRefusalIsSentAsAProblem() throws Exception {
        var refused = api.send("admin", "POST", "/link", "{}");

        assertThat(refused.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        String expected = "{\"type\":\"urn:bowline:problem:token-empty\",\"title\":\"%s\",\"status\":400,"
                + "\"detail\":\"Nothing was pasted\",\"fix\":\"%s\"}";
        assertThat(refused.body())
                .isEqualTo(expected.formatted(Refusal.TOKEN_EMPTY.title(), Refusal.TOKEN_EMPTY.fix()));
    }

    @Test
    void listsAllLinkOperations() throws Exception {
        link("");
        api.pairing.end(Status.FAILED);
        link("");

        var all = TestApi.json(api.get("viewer", "/link")).path("operations");

        assertThat(all).extracting(one -> one.path("id").asString()).containsExactly("op2", "op1");
        assertThat(all.path(1).path("status").asString()).isEqualTo("failed");
    }
}
