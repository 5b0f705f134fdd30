package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests unlinking from either side, in every state. Each test begins and ends with two linked hosts. */
class UnlinkSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent follower;
    private static String leaderId;
    private static String followerId;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.started("unlink", "alpha", "beta");
        leader = site.agent("alpha");
        follower = site.agent("beta");
        leaderId = Site.row(leader, "alpha").path("id").asString();
        followerId = Site.row(follower, "beta").path("id").asString();
        Site.token(leader);
        leader.rest().send("PUT", "/uploads/kept.bin", BodyPublishers.ofString("kept"));
    }

    @BeforeEach
    void link() throws Exception {
        Site.link(follower, Site.token(leader), TIMEOUT);
        Site.awaitHosts(leader, 2, Site::synced, "two Synced hosts", TIMEOUT);
        Site.awaitHosts(follower, 2, Site::synced, "two Synced hosts", TIMEOUT);
    }

    @AfterEach
    void bothAreAlone() throws Exception {
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        }
        Site.await(
                "beta keeps its content in its own catalog",
                TIMEOUT,
                () -> content(follower).equals(List.of("kept.bin")));
        assertThat(follower.rest().get("/link").path("cannotLink").isNull()).isTrue();
    }

    @Test
    void aFollowerUnlinksItselfWhileItsLeaderIsOff() throws Exception {
        leader.kill();

        follower.rest().delete("/link");

        Site.awaitHosts(follower, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        leader.start().awaitReady();
    }

    @Test
    void aHostThatIsUnlinkedWhileItIsOffKeepsNoSecrets() throws Exception {
        follower.kill();

        leader.rest().delete("/hosts/" + followerId);

        Site.awaitHosts(leader, 1, row -> true, "alone", TIMEOUT);
        follower.start().awaitReady();
        Site.awaitHosts(follower, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(filesNaming(leaderId)).isEmpty());
    }

    @Test
    void unlinkingOnBothSidesAtOnceWorks() throws Exception {
        CompletableFuture<Rest.Response> here = later(follower, "/link");
        CompletableFuture<Rest.Response> there = later(leader, "/hosts/" + followerId);

        assertThat(List.of(here.join().status(), there.join().status())).contains(204);
        assertThat(List.of(here.join().refusal(), there.join().refusal()))
                .isSubsetOf("", "not-follower", "host-unknown");
    }

    @Test
    void aSecondUnlinkIsRefused() throws Exception {
        JsonNode plan = follower.rest().delete("/link?dryRun=true");
        assertThat(plan.path("changes")).isNotEmpty();
        assertThat(follower.rest().get("/link").path("follower").asBoolean()).isTrue();

        follower.rest().delete("/link");

        assertThat(refusal(follower, "/link")).isEqualTo("not-follower");
        Site.awaitHosts(leader, 1, row -> true, "alone", TIMEOUT);
        assertThat(refusal(leader, "/hosts/" + followerId)).isEqualTo("host-unknown");
        assertThat(refusal(leader, "/hosts/" + leaderId)).isEqualTo("not-follower");
    }

    private static CompletableFuture<Rest.Response> later(Agent agent, String path) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return agent.rest().send("DELETE", path, BodyPublishers.noBody());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static String refusal(Agent agent, String path) throws IOException {
        return agent.rest().send("DELETE", path, BodyPublishers.noBody()).refusal();
    }

    private static List<String> content(Agent agent) throws IOException {
        return agent.rest().get("/content").path("items").findValuesAsString("name");
    }

    /**
     * Lists the unlinked host's files that mention the old leader. The only mentions allowed are in logs and as the
     * author of content.
     */
    private static List<Path> filesNaming(String id) throws IOException {
        try (Stream<Path> files = Files.walk(follower.base().resolve("data"))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().matches(".*/(audit|store)/.*"))
                    .filter(file -> names(file, id))
                    .toList();
        } catch (UncheckedIOException e) {
            return List.of(follower.base()); // files are still being deleted; retry
        }
    }

    private static boolean names(Path file, String id) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(id);
        } catch (IOException e) {
            return false; // deleted concurrently
        }
    }
}
