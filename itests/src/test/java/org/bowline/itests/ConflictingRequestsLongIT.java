package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Sends two conflicting requests at about the same time. One must succeed, and the other must be refused because of the
 * conflict. Use {@code -Drace.rounds=50} to try more timings.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConflictingRequestsLongIT {
    private static final int ROUNDS = Integer.getInteger("race.rounds", 3);

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.started("races", "alpha", "beta");
        a = site.agent("alpha");
        b = site.agent("beta");
    }

    /** An operator's request. */
    private interface Action {
        /** Returns the refusal code, or an empty string on success. */
        String refusal() throws IOException;
    }

    /** Sends two requests, separated by the given delay, and returns their refusal codes. */
    private static List<String> atOnce(Action first, Action second, int milliseconds) throws Exception {
        Executor later = CompletableFuture.delayedExecutor(milliseconds, TimeUnit.MILLISECONDS);
        CompletableFuture<String> other = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return second.refusal();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                later);
        String refused = first.refusal();
        return List.of(refused, other.get());
    }

    /** The delay grows from zero in the first round to the given maximum in the last. */
    private static int later(int round, int most) {
        return most * round / Math.max(1, ROUNDS - 1);
    }

    private static String refusal(Agent agent, String verb, String path, Object body) throws IOException {
        return agent.rest().send(verb, path, Rest.json(body)).refusal();
    }

    private static String delete(Agent agent, String path) throws IOException {
        return agent.rest().send("DELETE", path, BodyPublishers.noBody()).refusal();
    }

    @Test
    @Order(1)
    void aHostLinksWhileItsLeaderStops() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            String token = Site.token(a);

            List<String> refused = atOnce(() -> link(token), () -> delete(a, "/leader"), later(round, 800));

            boolean linked = refused.get(0).isEmpty();
            assertThat(refused.get(1).isEmpty()).as("%s", refused).isNotEqualTo(linked);
            if (linked) {
                assertThat(refused.get(1)).isEqualTo("has-followers");
                b.rest().delete("/link");
            }
            Site.awaitHosts(a, 1, row -> true, "alpha is the only host", Site.TIMEOUT);
            Site.awaitStandalone(b);
        }
    }

    private static String link(String token) throws IOException {
        String refused = refusal(b, "POST", "/link", Map.of("token", token));
        if (!refused.isEmpty()) {
            return refused;
        }
        JsonNode[] last = new JsonNode[1];
        Site.await("the link attempt finishes", Site.TIMEOUT, () -> {
            last[0] = b.rest().get("/link").path("last");
            return List.of("completed", "failed")
                    .contains(last[0].path("status").asString());
        });
        return last[0].path("reason").path("code").asString();
    }

    @Test
    @Order(2)
    void aHostIsUnlinkedWhileItGetsARole() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Site.link(b, Site.token(a), Site.TIMEOUT);
            ClusterCalls.awaitReady(a, b);
            Map<String, Object> order = ClusterCalls.createRequest(a, "", List.of(a), List.of(b));
            String host = "/hosts/" + ClusterCalls.id(a, b);

            List<String> refused =
                    atOnce(() -> refusal(a, "POST", "/cluster", order), () -> delete(a, host), later(round, 200));

            boolean created = refused.get(0).isEmpty();
            assertThat(refused.get(1).isEmpty()).as("%s", refused).isNotEqualTo(created);
            if (created) {
                assertThat(refused.get(1)).isEqualTo("in-use");
                ClusterCalls.awaitRunning(b, 2);
                free();
                b.rest().delete("/link");
            } else {
                assertThat(refused.get(0)).isEqualTo("host-unknown");
            }
            Site.awaitStandalone(b);
        }
    }

    private static void free() throws IOException {
        a.rest().delete("/cluster");
        ClusterCalls.awaitDeleted(a);
        for (Agent agent : site.agents()) {
            ClusterCalls.awaitReady(agent, agent);
        }
    }

    @Test
    @Order(3)
    void contentIsDeletedWhileAClusterIsCreatedWithIt() throws Exception {
        Path folder = Files.createDirectories(files.resolve("idle"));
        Files.writeString(
                folder.resolve("provider.yaml"),
                "name: idle\nversion: 1.0.0\nevery-node: {start: exec sleep 100000}\n");
        Path provider = ProviderFile.write(files.resolve("idle.provider"), folder);
        for (int round = 0; round < ROUNDS; round++) {
            String digest = a.rest().upload(provider, "idle").path("digest").asString();
            ClusterCalls.awaitReady(a, a);
            Map<String, Object> order = ClusterCalls.createRequest(a, digest, List.of(a), List.of());

            List<String> refused = atOnce(
                    () -> refusal(a, "POST", "/cluster", order),
                    () -> delete(a, "/content/" + digest),
                    later(round, 200));

            boolean created = refused.get(0).isEmpty();
            assertThat(refused.get(1).isEmpty()).as("%s", refused).isNotEqualTo(created);
            if (created) {
                assertThat(refused.get(1)).isEqualTo("content-in-use");
                ClusterCalls.awaitRunning(a, 1);
                free();
                a.rest().delete("/content/" + digest);
            } else {
                assertThat(refused.get(0)).isIn("content-unknown", "content-not-here");
            }
        }
    }
}
