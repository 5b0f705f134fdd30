package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.base.file.AtomicFiles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests each configuration problem that makes a link fail. Both hosts must show the reason, and nothing may change. */
class LinkRefusalSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent host;
    private static AgentFiles plain;
    private static Path debian;
    private static Path ubuntu;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("refusal");
        Path files = TestAgents.fresh("os-release");
        debian = Files.writeString(files.resolve("debian"), "ID=debian\nVERSION_ID=\"12\"\n");
        ubuntu = Files.writeString(files.resolve("ubuntu"), "ID=ubuntu\nVERSION_ID=\"24.04\"\n");
        leader = site.start(TestAgents.agent("leader").with("osRelease: " + debian));
        plain = TestAgents.agent("host");
        host = site.add(plain.with("osRelease: " + debian));
        leader.awaitReady();
    }

    @Test
    void anotherOperatingSystemOrVersionIsRefusedInAgentMode() throws Exception {
        restart(plain.with("osRelease: " + ubuntu));

        JsonNode reason = assertRefused("os-differs");

        assertThat(reason.path("detail").asString()).contains("debian 12", "ubuntu 24.04");
    }

    @Test
    void anotherDeploymentModeIsRefused() throws Exception {
        restart(plain.with("deploymentMode: appliance\nosRelease: " + debian));

        JsonNode reason = assertRefused("deployment-mode-differs");

        assertThat(reason.path("detail").asString()).contains("agent", "appliance");
    }

    @Test
    void aHostThatAlreadyRunsAClusterIsRefused() throws Exception {
        Path marker = Files.writeString(host.base().resolve("k3s.yaml"), "a cluster");
        restart(plain.with("osRelease: " + debian + "\nworkloadMarkers: [" + marker + "]"));

        JsonNode reason = assertRefused("has-workload");

        assertThat(reason.path("detail").asString()).contains(marker.toString());
    }

    @Test
    void aHostThatTheLeaderCannotReachIsRefusedWithTheAddressAndTheError() throws Exception {
        String nowhere = "127.0.0.99";
        restart(plain.with("osRelease: %s\nbind: 127.0.0.1\naddresses: [%s]".formatted(debian, nowhere)));

        JsonNode reason = assertRefused("follower-unreachable");

        assertThat(reason.path("detail").asString()).contains(nowhere).containsIgnoringCase("refused");
    }

    @Test
    void withoutMultiNodeAHostNeitherLinksNorLeads() throws Exception {
        restart(plain.with("stylus: {installationMode: airgap}\nosRelease: " + debian));

        assertNeitherLinkedNorLeads("multi-node-disabled", "stylus.enableMultiNode");
    }

    @Test
    void inAnotherInstallationModeAHostNeitherLinksNorLeads() throws Exception {
        restart(plain.with("stylus: {enableMultiNode: true, installationMode: connected}\nosRelease: " + debian));

        assertNeitherLinkedNorLeads("not-airgap", "connected");
    }

    @Test
    void keysWithoutThePrefixStylusWorkToo() throws Exception {
        restart(plain.with("# instead of stylus\nenableMultiNode: true\nmanagementMode: local\nosRelease: " + debian));

        Site.link(host, Site.token(leader), TIMEOUT);
        Site.awaitHosts(leader, 2, Site::synced, "two Synced hosts", TIMEOUT);
        host.rest().delete("/link");
        Site.awaitHosts(leader, 1, row -> true, "the leader is the only host", TIMEOUT);
    }

    /** Restarts the host with the given configuration and without its group state. */
    private static void restart(AgentFiles files) throws IOException {
        if (host.alive()) {
            host.kill();
            AtomicFiles.deleteTree(host.base().resolve("data/group"));
        }
        files.write(host.base());
        host.start().awaitReady();
    }

    /**
     * Asserts that both the preview and the link are refused with the given code on both hosts, and that neither host
     * changes.
     */
    private static JsonNode assertRefused(String cause) throws IOException {
        String token = Site.token(leader);
        long shown = System.nanoTime();
        List<JsonNode> before = states();

        await() // the leader has three seconds to connect back to the host
                .atMost(TIMEOUT)
                .untilAsserted(() -> {
                    JsonNode preview = host.rest().post("/link/preview", Map.of("token", token));
                    assertThat(preview.path("passed").asBoolean()).isFalse();
                    assertThat(preview.path("checks").findValuesAsString("code"))
                            .containsExactly(cause);
                });
        assertThat(Site.failure(host, token, TIMEOUT)).isEqualTo(cause);

        Site.await( // the leader responds to the host before it records the refusal
                "the leader records " + cause,
                TIMEOUT,
                () -> lastRefusal(leader).equals("link.admit " + cause));
        JsonNode joining = leader.rest().get("/leader").path("joining").path(0);
        assertThat(joining.path("status").asString()).isEqualTo("failed");
        assertThat(joining.path("reason").path("code").asString()).isEqualTo(cause);
        assertThat(joining.path("reason").path("fix").asString()).isNotEmpty();
        assertThat(states()).isEqualTo(before);
        String next = leader.rest().get("/leader").path("token").path("text").asString();
        if (System.nanoTime() - shown < Site.MIN_TOKEN_LIFETIME.toNanos()) { // otherwise the token may have expired
            assertThat(next).as("the token was not consumed").isEqualTo(token);
        }
        assertThat(lastRefusal(host)).isEqualTo("link.join " + cause);
        return host.rest().get("/link").path("last").path("reason");
    }

    private static void assertNeitherLinkedNorLeads(String cause, String detail) throws IOException {
        String token = Site.token(leader);
        List<JsonNode> before = states();

        assertThat(Site.failure(host, token, TIMEOUT)).isEqualTo(cause);
        Rest.Response lead = host.rest().send("POST", "/leader", Rest.json(Map.of()));
        assertThat(lead.refusal()).isEqualTo(cause);
        assertThat(lead.body().path("detail").asString()).contains(detail);
        assertThat(host.rest().get("/leader").path("cannotStart").path("code").asString())
                .isEqualTo(cause);
        assertThat(host.rest().get("/link").path("cannotLink").path("code").asString())
                .isEqualTo(cause);

        assertThat(states()).isEqualTo(before);
    }

    private static List<JsonNode> states() throws IOException {
        return List.of(Site.state(leader), Site.state(host));
    }

    private static String lastRefusal(Agent agent) throws IOException {
        JsonNode lines = agent.rest().get("/audit?outcome=refused&most=1").path("items");
        JsonNode line = lines.path(0);
        return line.at("/event/action").asString() + " "
                + line.at("/event/cause").asString();
    }

    /** An address can be changed only in the host's operating system, never through Bowline. */
    @Test
    void anAddressIsNotChangedThroughBowline() throws Exception {
        restart(plain.with("osRelease: " + debian));
        Site.link(host, Site.token(leader), TIMEOUT);
        Site.awaitSame(leader, host);
        List<JsonNode> before = states();
        String path = "/hosts/" + Site.row(leader, "host").path("id").asString();

        for (Agent agent : List.of(leader, host)) {
            Rest.Response response =
                    agent.rest().send("PATCH", path, Rest.json(Map.of("addresses", List.of("127.0.0.2"))));
            assertThat(response.status()).isEqualTo(409);
            assertThat(response.refusal()).isEqualTo("address-fixed");
            assertThat(response.body().path("title").asString())
                    .isEqualTo("You cannot update the IP address of a linked host");
        }

        assertThat(states()).isEqualTo(before);
        host.rest().send("DELETE", "/link", BodyPublishers.noBody());
        Site.awaitHosts(leader, 1, row -> true, "the leader is the only host", TIMEOUT);
    }
}
