package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.bowline.base.json.Json;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests a group in which one host prefers SSH, one offers both transports and one offers only TLS. The tests run in
 * order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SshLongIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofSeconds(180);
    private static final Duration OUT = Duration.ofSeconds(2);
    private static final int LARGE = 100 << 20;
    private static final int MAX_UPLOADS = 30;

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Releases releases;

    @BeforeAll
    static void startHostsWithMixedTransports() throws Exception {
        site = TestAgents.releaseSite("ssh", files);
        releases = site.releases();
        a = start("alpha", "transports: [tls, ssh]\ntransport: ssh\n");
        b = start("beta", "transports: [tls, ssh]\ntransport: tls\n");
        c = start("gamma", "transports: [tls]\ntransport: tls\n");
        site.awaitReady();
    }

    private static Agent start(String name, String transports) throws IOException {
        return site.start(TestAgents.agent(name).with(transports));
    }

    @Test
    @Order(1)
    void thePreferredTransportSurvivesARestart() throws Exception {
        prefer(b, "ssh");
        b.stop();
        b.start().awaitReady();
        assertThat(b.rest().get("/link/transport").path("preferred").asString()).isEqualTo("ssh");

        Rest.Response refused = c.rest().send("PUT", "/link/transport", Rest.json(Map.of("preferred", "ssh")));

        assertThat(refused.refusal()).isEqualTo("setting-in-file");
        assertThat(refused.body().path("fix").asString()).contains("etc/bowline.yaml");
        assertThat(c.rest().get("/link/transport").path("preferred").asString()).isEqualTo("tls");
        assertThat(audited(b)).contains("transport.prefer done");
        assertThat(audited(c)).contains("transport.prefer refused");
    }

    @Test
    @Order(2)
    void twoHostsLinkAndSyncUsingOnlySsh() throws Exception {
        Site.link(b, sshOnly(Site.token(a)), TIMEOUT);
        String digest = upload("first.bin", 16 << 20);

        awaitSynced(a, b);
        assertThat(Site.digestOf(b, digest)).isEqualTo(digest);
        awaitOver(a, b, "ssh");
        awaitOver(b, a, "ssh");
    }

    @Test
    @Order(3)
    void aHostWithOnlyTlsIsAMemberLikeAnyOther() throws Exception {
        Site.link(c, Site.token(a), TIMEOUT);
        String digest = upload("second.bin", 16 << 20);

        awaitSynced(a, b, c);
        for (Agent agent : site.agents()) {
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
        awaitOver(a, c, "tls");
        awaitOver(a, b, "ssh");
        assertThat(over(c, a)).containsExactly("tls");
    }

    @Test
    @Order(4)
    void changingTheTransportUnderLoadLosesNothing() throws Exception {
        Uploads load = new Uploads(MAX_UPLOADS);
        try (HostTableWatch watch = new HostTableWatch(site.agents())) {
            Site.await("a sync is in progress", TIMEOUT, () -> watch.syncing() > 0);
            for (String next : List.of("tls", "ssh")) {
                int before = watch.syncing();
                prefer(a, next);
                prefer(b, next);
                awaitOver(a, b, next);
                awaitOver(b, a, next);
                assertThat(watch.syncing())
                        .as("syncs during the transport change")
                        .isGreaterThan(before);
            }
            List<String> digests = load.end();
            awaitSynced(a, b, c);

            assertThat(digests).as("uploads").hasSizeBetween(1, MAX_UPLOADS - 1);
            for (String digest : digests) {
                assertThat(Site.digestOf(b, digest)).isEqualTo(digest);
                assertThat(Site.digestOf(c, digest)).isEqualTo(digest);
            }
            assertThat(watch.polls()).as("tables seen").isGreaterThan(20);
            assertThat(watch.problems()).isEmpty();
        } finally {
            load.retire();
        }
    }

    @Test
    @Order(5)
    void theTransportInUseIsReplacedWhileContentKeepsSyncing() throws Exception {
        Rollouts rollouts = new Rollouts(a, ROLLOUT);
        String update = rollouts.upload(releases.next("bowline-transport-ssh", "0.1.1", 1));
        Uploads load = new Uploads(4);
        try (HostTableWatch watch = new HostTableWatch(site.agents())) {
            Site.await("a sync is in progress", TIMEOUT, () -> watch.syncing() > 0);
            Rollouts.done(rollouts.ended(rollouts.start(update)));
            List<String> digests = load.end();
            awaitSynced(a, b, c);

            for (Agent agent : site.agents()) {
                assertThat(Rollouts.versions(agent, "org.bowline.transport.ssh"))
                        .containsExactly("0.1.1");
            }
            for (String digest : digests) {
                assertThat(Site.digestOf(b, digest)).isEqualTo(digest);
            }
            awaitBackOverSsh();
            assertThat(watch.problems()).isEmpty();
        } finally {
            load.retire();
        }
    }

    @Test
    @Order(6)
    void anUnlinkedHostIsDisconnectedWithinTwoSeconds() throws Exception {
        String id = id(b);
        assertThat(over(a, b)).containsExactly("ssh");
        long began = System.nanoTime();

        a.rest().delete("/hosts/" + id);

        Site.await(
                "alpha has no channel with beta",
                TIMEOUT,
                () -> transportsTo(a, id).isEmpty());
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(OUT);
        Site.awaitHosts(b, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        Site.awaitHosts(a, 2, Site::synced, "two Synced hosts", TIMEOUT);
    }

    private static void prefer(Agent agent, String transport) throws IOException {
        Rest.Response response = agent.rest().send("PUT", "/link/transport", Rest.json(Map.of("preferred", transport)));
        assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
        assertThat(response.body().path("preferred").asString()).isEqualTo(transport);
    }

    /** The transports that an agent is currently using for its channels to another host. */
    private static Set<String> over(Agent agent, Agent other) throws IOException {
        return transportsTo(agent, id(other));
    }

    private static Set<String> transportsTo(Agent agent, String other) throws IOException {
        Set<String> over = new TreeSet<>();
        for (JsonNode host : agent.rest().get("/link/transport").path("hosts")) {
            if (host.path("host").asString().equals(other)) {
                host.path("transports").forEach(each -> over.add(each.asString()));
            }
        }
        return over;
    }

    private static void awaitOver(Agent agent, Agent other, String transport) throws IOException {
        String id = id(other);
        Site.await(
                agent.name() + " and " + other.name() + " over " + transport + " alone",
                TIMEOUT,
                () -> transportsTo(agent, id).equals(Set.of(transport)));
    }

    /** Waits for the hosts to return to SSH. While SSH was unavailable, they connected over TLS. */
    private static void awaitBackOverSsh() throws IOException {
        String id = id(b);
        Site.await(
                "alpha and beta over SSH again",
                ROLLOUT,
                () -> transportsTo(a, id).equals(Set.of("ssh")));
    }

    private static String id(Agent agent) throws IOException {
        return Site.row(agent, agent.name()).path("id").asString();
    }

    private static void awaitSynced(Agent... agents) throws IOException {
        for (Agent agent : agents) {
            Site.awaitHosts(agent, agents.length, Site::synced, "Synced hosts", ROLLOUT);
        }
    }

    private static Set<String> audited(Agent agent) throws IOException {
        Set<String> actions = new TreeSet<>();
        for (JsonNode line : agent.rest().get("/audit").path("items")) {
            actions.add(line.at("/event/action").asString() + " "
                    + line.at("/event/outcome").asString());
        }
        return actions;
    }

    /** Returns a copy of the token with only the SSH port. */
    private static String sshOnly(String token) throws IOException {
        ObjectNode content =
                (ObjectNode) Json.MAPPER.readTree(Base64.getDecoder().decode(token));
        ((ObjectNode) content.path("port")).retain("ssh");
        assertThat(content.path("port").path("ssh").asInt()).isPositive();
        return Base64.getEncoder().encodeToString(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String upload(String name, int size) throws IOException {
        Path file = random(name, size);
        try {
            return a.rest().upload(file, name).path("digest").asString();
        } finally {
            Files.delete(file);
        }
    }

    private static Path random(String name, int size) throws IOException {
        return RandomFile.write(files.resolve(name), size, new Random(name.hashCode()));
    }

    /** Continuously uploads large content items on the leader. */
    private static final class Uploads {
        private final List<String> digests = new ArrayList<>();
        private final CompletableFuture<Void> uploading;
        private final int most;
        private volatile boolean enough;

        Uploads(int most) {
            this.most = most;
            uploading = CompletableFuture.runAsync(this::upload);
        }

        private void upload() {
            try {
                while (!enough && digests.size() < most) {
                    String name = "load-" + System.nanoTime() + ".bin";
                    digests.add(SshLongIT.upload(name, LARGE));
                }
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        }

        /** Stops uploading and returns the digests of all uploads. */
        List<String> end() {
            enough = true;
            uploading.join();
            return digests;
        }

        /** Deletes the uploads, so that they do not fill the disk. */
        void retire() throws IOException {
            for (String digest : end()) {
                a.rest().delete("/content/" + digest);
            }
        }
    }
}
