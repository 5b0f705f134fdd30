package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * A three-node control plane loses one machine, and later all of them. The hosts are restored on new machines. The
 * tests run in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupSlowIT {
    @AutoClose
    private static Site site;

    @AutoClose
    private static Site spare;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Agent newB;
    private static Path ofAlpha;
    private static Path ofBeta;
    private static String digest;
    private static String token;

    @BeforeAll
    static void aClusterWithContentAndBackups() throws Exception {
        site = TestAgents.linked("backup", "alpha", "beta", "gamma");
        spare = TestAgents.site("backup-spare");
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
        Path files = TestAgents.fresh("backup-files");
        byte[] bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        digest = a.rest()
                .upload(Files.write(files.resolve("blob"), bytes), "blob")
                .path("digest")
                .asString();
        token = Shell.run(a, "", "api-token:create", "kept", "--role", "admin")
                .output()
                .strip();

        ofBeta = files.resolve("beta.tar.gz"); // taken before beta becomes a voter
        assertThat(Shell.run(b, "", "backup:create", "--this-host", "--no-content", "-o", ofBeta.toString())
                        .exitCode())
                .isZero();
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());
        awaitVoters(a, 3);
        ofAlpha = files.resolve("alpha.tar.gz");
        try (InputStream in = a.rest().open("/backups/host")) {
            Files.copy(in, ofAlpha);
        }
        newB = spare.start(TestAgents.agent("beta")).awaitReady();
    }

    private static void awaitVoters(Agent seenBy, int count) throws IOException {
        Site.await(count + " voters, seen by " + seenBy.name(), Site.TIMEOUT, () -> {
            JsonNode group = seenBy.rest().get("/diagnostics/state");
            return group.findPath("leader").asBoolean()
                    && group.findPath("voters").size() == count;
        });
    }

    private static Rest.Response restore(Agent agent, Path backup) throws IOException {
        return agent.rest().send("PUT", "/backups/host/restore", BodyPublishers.ofFile(backup));
    }

    private static String id(Agent agent) throws IOException {
        return ClusterCalls.id(agent, agent);
    }

    private static void awaitRestart(Agent agent, long pid) throws IOException {
        Site.await(
                "the agent restarts", Site.TIMEOUT, () -> ProcessHandle.of(pid).isEmpty());
        agent.awaitReady();
    }

    @Test
    @Order(1)
    void restoreIsRefusedWhileTheOriginalRunsOrTheHostIsLinked() throws Exception {
        String before = id(newB);

        Shell.Outcome beside = Shell.run(newB, "", "backup:restore", "--this-host", ofBeta.toString(), "-y");

        assertThat(beside.exitCode()).isEqualTo(5);
        assertThat(beside.errors()).contains("still running", "beta is reachable at");
        assertThat(restore(c, ofBeta).refusal()).isEqualTo("has-followers");
        assertThat(id(newB)).isEqualTo(before);
    }

    @Test
    @Order(1)
    void anInterruptedBackupIsReportedAsFailed() throws Exception {
        Path folder = a.base().resolve("data/store/refs");
        Path loop = Files.createSymbolicLink(folder.resolve("f".repeat(64)), Path.of("f".repeat(64)));

        try (InputStream in = a.rest().open("/backups/host")) {
            assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class);
        } finally {
            Files.delete(loop);
        }
    }

    @Test
    @Order(2)
    void aRestoredHostJoinsAsANewVoterAndFetchesTheContent() throws Exception {
        String id = id(b);
        long pid = newB.pid();
        b.kill();
        byte[] whole = Files.readAllBytes(ofBeta);
        Path cut = Files.write(ofBeta.resolveSibling("cut"), Arrays.copyOf(whole, whole.length - 1));
        assertThat(restore(newB, cut).refusal()).isEqualTo("backup-invalid");

        for (String path : List.of(
                "identity/host.key",
                "identity/address",
                "group/current",
                "ui/users.json",
                "ui/certificate.pem",
                "settings/host.json",
                "store/refs/ab")) {
            assertThat(restore(newB, withJunk(ofBeta, "data/" + path)).body().toString())
                    .contains("backup-invalid", path);
        }
        assertThat(restore(newB, ofBeta).status()).isEqualTo(202);

        awaitRestart(newB, pid);
        assertThat(id(newB)).isEqualTo(id);
        awaitVoters(newB, 3);
        assertThat(Files.readString(a.base().resolve("log/bowline.log"))
                        + Files.readString(c.base().resolve("log/bowline.log")))
                .contains(id + " was restored or has lost its Raft log");
        Site.awaitHosts(a, 3, Site::synced, "three Synced hosts", Site.TIMEOUT);
        assertThat(Site.digestOf(newB, digest)).isEqualTo(digest);
        assertThat(newB.rest().get("/audit").findValuesAsString("action")).contains("host.restore", "link.join");
        ClusterCalls.awaitRunning(newB, 3);

        c.kill();
        Site.await("alpha and the new beta are a majority", Site.TIMEOUT, () -> upload(newB, "later") == 201);
    }

    /** Returns a copy of a backup in which one file contains well-formed JSON that its module does not expect. */
    private static Path withJunk(Path backup, String path) throws IOException {
        Path folder = TestAgents.fresh("backup-junk");
        String script = """
                cd "$1" && tar -xzf "$2" && mkdir -p "${3%/*}" && echo '{}' >"$3" &&
                find data etc -type f | tar -czf junk.tar.gz backup.json -T -
                """;
        ExternalProgram.run(
                "sh",
                "-c",
                script,
                "sh",
                folder.toString(),
                backup.toAbsolutePath().toString(),
                path);
        return folder.resolve("junk.tar.gz");
    }

    private static int upload(Agent agent, String name) throws IOException {
        return agent.rest()
                .send("PUT", "/uploads/" + name, BodyPublishers.ofString(name))
                .status();
    }

    @Test
    @Order(3)
    void aLostGroupIsRestoredFromOneBackupAsTheNextGeneration() throws Exception {
        a.kill();
        newB.kill();
        Agent newA = spare.add(TestAgents.agent("alpha"))
                .withTimer("leader-lost", Duration.ofSeconds(15))
                .start()
                .awaitReady();
        long pid = newA.pid();

        Shell.Outcome restored = Shell.run(newA, "", "backup:restore", "--this-host", ofAlpha.toString(), "-y");

        assertThat(restored.exitCode()).as(restored.errors()).isZero();
        awaitRestart(newA, pid);
        assertThat(Site.digestOf(newA, digest)).isEqualTo(digest);
        assertThat(upload(newA, "early")).isEqualTo(409);
        Rest asBefore = new Rest(newA.url(), token);
        Site.await(
                "alpha may take over",
                Site.TIMEOUT,
                () -> asBefore.get("/leader").path("cannotTakeOver").isNull());
        asBefore.post("/leader/takeover", Map.of());

        assertThat(asBefore.get("/diagnostics/state").findPath("generation").asInt())
                .isEqualTo(2);
        assertThat(asBefore.get("/hosts").path("items").findValuesAsString("name"))
                .contains("alpha", "beta", "gamma");
        assertThat(upload(newA, "again")).isEqualTo(201);
    }
}
