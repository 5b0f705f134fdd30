package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bowline.itests.release.Fault;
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

/** Tests releases that replace modules in running agents. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpdateSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofMinutes(5);
    private static final String CONTENT = "bowline-content";
    private static final String CONTENT_BUNDLE = "org.bowline.content";

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Releases releases;
    private static Rollouts rollouts;

    @BeforeAll
    static void threeHostsThatTrustAPublisher() throws Exception {
        site = TestAgents.releaseSite("update", files, "alpha", "beta", "gamma");
        releases = site.releases();
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
        rollouts = new Rollouts(a, ROLLOUT);
    }

    @Test
    @Order(1)
    void invalidOrUnrequestedReleasesChangeNothing() throws Exception {
        JsonNode before = Site.state(a);
        Releases strangers = new Releases(TestAgents.home(), files.resolve("strangers"));
        String stranger = rollouts.upload(strangers.next(CONTENT, "0.1.77", 1));
        String tampered = rollouts.upload(releases.tampered(CONTENT, "0.1.78", 1));
        Path plain = Files.write(files.resolve("plain.bin"), new byte[2000]);
        String noRelease = rollouts.upload(plain);
        String signed = rollouts.upload(releases.next(CONTENT, "0.1.79", 1));
        for (Agent agent : site.group()) {
            site.awaitSynced(agent);
        }

        assertThat(rollouts.refusal(stranger)).isEqualTo("publisher-unknown");
        assertThat(rollouts.refusal(tampered)).isEqualTo("release-tampered");
        assertThat(rollouts.refusal(noRelease)).isEqualTo("not-a-release");
        assertThat(new Rollouts(b, TIMEOUT).refusal(signed)).isEqualTo("use-the-leader");

        assertThat(Site.state(a).path("slices").path("releases"))
                .isEqualTo(before.path("slices").path("releases"));
        everywhere(CONTENT_BUNDLE, TestAgents.product());
        for (String digest : List.of(stranger, tampered, noRelease, signed)) {
            a.rest().delete("/content/" + digest);
        }
    }

    @Test
    @Order(2)
    void aModuleIsReplacedOnAllHostsWhileContentSyncs() throws Exception {
        Path large = site.random("large.bin", 40 << 20);
        String update = rollouts.upload(releases.next(CONTENT, "0.1.1", 2));
        String digest = a.rest().upload(large, "large.bin").path("digest").asString();

        JsonNode rollout = Rollouts.done(rollouts.ended(rollouts.start(update)));

        assertThat(rollout.path("lanes")).hasSize(3);
        assertThat(rollout.path("lanes").path(2).path("name").asString())
                .as("the leader goes last")
                .isEqualTo("alpha");
        everywhere(CONTENT_BUNDLE, "0.1.1");
        for (Agent agent : site.group()) {
            site.awaitSynced(agent);
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
    }

    @Test
    @Order(3)
    void hostsThatWereOffOrLinkLateUpdateThemselves() throws Exception {
        c.kill();
        rollouts.all(releases.next("bowline-pairing", "0.1.2", 3));
        assertThat(Rollouts.versions(b, "org.bowline.pairing")).containsExactly("0.1.2");

        c.start().awaitReady();
        awaitVersion(c, "org.bowline.pairing", "0.1.2");
        awaitVersion(c, CONTENT_BUNDLE, "0.1.1");

        Agent d = site.start(TestAgents.agent("delta")).awaitReady();
        site.link(d);
        awaitVersion(d, "org.bowline.pairing", "0.1.2");
        awaitVersion(d, CONTENT_BUNDLE, "0.1.1");
    }

    @Test
    @Order(4)
    void aFaultyReleaseIsRolledBackOnTheFirstHostWithTheReason() throws Exception {
        Path bad = releases.bad(CONTENT, "0.1.4", 4, Fault.THROWS, Duration.ZERO);

        JsonNode rollout = rollouts.ended(rollouts.start(rollouts.upload(bad)));

        assertThat(rollout.path("state").asString()).isEqualTo("ended");
        assertThat(rollout.path("reason").asString()).contains(CONTENT_BUNDLE);
        assertThat(rollout.path("lanes").path(0).path("state").asString()).isEqualTo("returned");
        everywhere(CONTENT_BUNDLE, "0.1.1");
        site.uploadReachesAll("after-a-bad-release.bin");
    }

    @Test
    @Order(5)
    void anOlderReleaseIsRefused() throws Exception {
        String old = rollouts.upload(releases.next(CONTENT, "0.1.0.old", 1));

        assertThat(rollouts.refusal(old)).isEqualTo("release-older");
    }

    @Test
    @Order(6)
    void theTransportInUseIsReplaced() throws Exception {
        rollouts.all(releases.next(TestAgents.transportFeature(), "0.1.5", 5));

        everywhere(TestAgents.transportBundle(), "0.1.5");
        for (Agent agent : site.group()) {
            site.awaitSynced(agent);
        }
        site.uploadReachesAll("after-the-transport.bin");
    }

    @Test
    @Order(7)
    void anotherBundleReplacesAModuleAndIsRolledBack() throws Exception {
        rollouts.all(releases.swap(CONTENT, "org.acme.content", "1.0.0", 6));
        everywhere("org.acme.content", "1.0.0");
        everywhere(CONTENT_BUNDLE, "");
        site.uploadReachesAll("with-acme.bin");

        Rollouts.done(rollouts.ended(rollouts.rollBack()));

        everywhere(CONTENT_BUNDLE, "0.1.1");
        everywhere("org.acme.content", "");
        site.uploadReachesAll("after-acme.bin");
    }

    @Test
    @Order(8)
    void aHostWithoutKarafsDataRestoresItsModules() throws Exception {
        b.kill();
        Files.move(b.base().resolve("data/karaf"), b.base().resolve("karaf.gone"));

        b.start().awaitReady();

        awaitVersion(b, CONTENT_BUNDLE, "0.1.1");
        awaitVersion(b, TestAgents.transportBundle(), "0.1.5");
        awaitVersion(b, "org.bowline.pairing", "0.1.2");
    }

    @Test
    @Order(9)
    void oneReleaseReplacesManyModules() throws Exception {
        List<String> modules = List.of("update", "rest", "shell", "peers", "identity", "audit", "settings");
        List<String> features = modules.stream().map("bowline-"::concat).toList();

        rollouts.all(releases.next(features, "0.1.9", 9));

        for (String module : modules) {
            everywhere("org.bowline." + module, "0.1.9");
        }
        site.uploadReachesAll("after-all-modules.bin");
    }

    /** @param version empty if no host should be running the bundle */
    private static void everywhere(String bundle, String version) throws IOException {
        assertThat(site.versionMismatch(bundle, version)).isEmpty();
    }

    private static void awaitVersion(Agent agent, String bundle, String version) throws IOException {
        ReleaseSite.awaitVersion(agent, bundle, version, ROLLOUT);
    }
}
