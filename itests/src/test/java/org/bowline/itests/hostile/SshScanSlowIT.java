package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.OpenPorts;
import org.bowline.itests.Ports;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * Scans the SSH port with Debian's {@code ssh-audit}, and checks what {@code ssh} can do there with a linked host's
 * key, with an unknown key, and without a key.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SshScanSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final String OFFERS_SSH = "transports: [tls, ssh]\ntransport: ssh\n";
    private static final String MEMBERS = "presence.bowline:1";
    private static final byte[] NOT_SERVED = {1};
    private static final String PAIRING = "pair.bowline:1";

    @AutoClose
    private static Site site;

    private static Agent agent;
    private static Agent linked;
    private static HostKey good;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("ssh-scan");
        agent = site.start(TestAgents.agent("alpha").with(OFFERS_SSH));
        linked = site.start(TestAgents.agent("beta").with(OFFERS_SSH));
        agent.awaitReady();
        linked.awaitReady();
        Site.link(linked, Site.token(agent), TIMEOUT);
        good = HostKey.stolenFrom(linked);
    }

    /**
     * The MAC algorithm is never used, because AES-GCM provides its own authentication, but the list must not be empty.
     */
    @Test
    @Order(1)
    void sshAuditSeesOnlyTheListedAlgorithms() throws Exception {
        JsonNode found = audit();

        assertThat(found.at("/banner/raw").asString()).isEqualTo("SSH-2.0-Bowline");
        assertThat(algorithms(found, "kex"))
                .containsExactlyInAnyOrder(
                        "mlkem768x25519-sha256",
                        "curve25519-sha256",
                        "ecdh-sha2-nistp256",
                        "kex-strict-s-v00@openssh.com");
        assertThat(algorithms(found, "key")).containsExactly("ecdsa-sha2-nistp256");
        assertThat(algorithms(found, "enc"))
                .containsExactlyInAnyOrder("aes256-gcm@openssh.com", "aes128-gcm@openssh.com");
        assertThat(algorithms(found, "mac")).containsExactly("hmac-sha2-256-etm@openssh.com");
        assertThat(found.path("compression")).extracting(JsonNode::asString).containsExactly("none");
    }

    @Test
    @Order(2)
    void theKeyOfALinkedHostOpensOnlyBowlinesStreams() throws Exception {
        OpenSsh ssh = OpenSsh.as(good, agent);
        assertThat(ssh.stream(MEMBERS)).matches(OpenSsh.Outcome::isServed);

        for (String target : List.of(
                "127.0.0.1:" + agent.files().ui(),
                "localhost:" + agent.files().ui(),
                "[::1]:" + agent.files().ui(),
                "presence.bowline.:1",
                "PRESENCE.BOWLINE:1",
                "presence.bowline:65535",
                "bowline:1",
                ".bowline:1",
                "example.org:80")) {
            assertThat(ssh.stream(target)).as(target).matches(this::isRejected);
        }
        for (String unknown : List.of("presence.bowline:2", "nothing.bowline:1")) {
            assertThat(ssh.stream(unknown).output()).as(unknown).isEqualTo(NOT_SERVED);
        }
        assertThat(ssh.stream(MEMBERS)).matches(OpenSsh.Outcome::isServed);
    }

    @Test
    @Order(3)
    void theKeyOfALinkedHostOpensNoShell() throws Exception {
        OpenSsh ssh = OpenSsh.as(good, agent);

        assertThat(ssh.run(Optional.empty(), "-T")).as("shell").matches(this::isRejected);
        assertThat(ssh.run(Optional.empty(), "-tt")).as("terminal").matches(this::isRejected);
        assertThat(ssh.run(Optional.of("id"))).as("command").matches(this::isRejected);
        assertThat(ssh.run(Optional.of("id"), "-A")).as("agent").matches(this::isRejected);
        for (String subsystem : List.of("sftp", "netconf", "bowline")) {
            assertThat(ssh.run(Optional.of(subsystem), "-s")).matches(this::isRejected);
        }
    }

    @Test
    @Order(4)
    void theKeyOfALinkedHostForwardsNoPorts() throws Exception {
        OpenSsh ssh = OpenSsh.as(good, agent);
        Set<Integer> before = OpenPorts.of(agent.pid());
        String ui = "127.0.0.1:" + agent.files().ui();
        String shellSocket = agent.base().resolve("run/shell.sock").toString();

        assertThat(ssh.run(Optional.empty(), "-N", "-o", "ExitOnForwardFailure=yes", "-R", "127.0.0.1:0:" + ui))
                .as("remote forward")
                .matches(this::isRejected);
        assertThat(OpenPorts.of(agent.pid())).isEqualTo(before);
        for (String target : List.of(ui, shellSocket)) {
            assertThat(throughLocalForward(ssh, target)).as(target).isEmpty();
        }
    }

    @Test
    @Order(5)
    void anUnknownKeyOpensOnlyPairing() throws Exception {
        HostKey stranger = HostKey.fresh();
        OpenSsh ssh = OpenSsh.as(stranger, agent);

        assertThat(ssh.stream(PAIRING)).matches(OpenSsh.Outcome::isServed);
        assertThat(ssh.stream(MEMBERS)).matches(this::isRejected);
        assertThat(ssh.run(Optional.of("id"))).matches(this::isRejected);

        String member = OpenSsh.nameOf(good);
        assertThat(OpenSsh.as(member, stranger, agent).stream(MEMBERS)).matches(this::isDenied);
        assertThat(OpenSsh.as("root", stranger, agent).stream(PAIRING)).matches(this::isDenied);
    }

    @Test
    @Order(6)
    void otherKeysAndPasswordsAreRefused() throws Exception {
        String member = OpenSsh.nameOf(good);
        for (String kind : List.of("ed25519", "rsa", "ecdsa")) {
            OpenSsh other = OpenSsh.withNew(kind, member, agent);
            assertThat(other.stream(PAIRING)).as(kind).matches(this::isDenied);
        }
        OpenSsh ssh = OpenSsh.as(good, agent);
        for (String way : List.of("none", "password", "keyboard-interactive", "hostbased")) {
            String only = "PreferredAuthentications=" + way;
            assertThat(ssh.run(Optional.of("id"), "-o", only, "-o", "PubkeyAuthentication=no"))
                    .as(way)
                    .matches(this::isDenied);
        }
    }

    @Test
    @Order(7)
    void unlinkingAHostEndsItsOpenStreams() throws Exception {
        OpenSsh ssh = OpenSsh.as(good, agent);
        Process stream = ssh.start(Optional.empty(), "-W", MEMBERS);
        try {
            assertThat(stream.getInputStream().read()).isEqualTo(RawTlsConnection.SERVED);

            agent.rest().delete("/hosts/" + OpenSsh.nameOf(good));

            assertThat(stream.waitFor(10, TimeUnit.SECONDS))
                    .as("stream closed promptly")
                    .isTrue();
        } finally {
            stream.destroyForcibly();
        }
        await().atMost(TIMEOUT).until(() -> ssh.stream(MEMBERS), this::isRejected);
        assertThat(ssh.stream(PAIRING)).as("pairing with an unknown key").matches(OpenSsh.Outcome::isServed);
    }

    private boolean isRejected(OpenSsh.Outcome outcome) {
        return outcome.code() == OpenSsh.FAILED && outcome.output().length == 0;
    }

    private boolean isDenied(OpenSsh.Outcome outcome) {
        return isRejected(outcome) && outcome.errors().contains("Permission denied");
    }

    /** Calls the agent's REST API through its SSH port and returns the response. */
    private static String throughLocalForward(OpenSsh ssh, String target) throws Exception {
        int port = Ports.free("127.0.0.1");
        String forward = "127.0.0.1:" + port + ":" + target;
        Process forwarding = ssh.start(Optional.empty(), "-N", "-L", forward);
        try {
            Site.await(
                    "ssh listens", TIMEOUT, () -> OpenPorts.of(forwarding.pid()).contains(port));
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress("127.0.0.1", port), 5000);
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            } catch (java.net.SocketException e) {
                return ""; // the agent disconnected ssh
            }
        } finally {
            forwarding.destroyForcibly().waitFor();
        }
    }

    private static Set<String> algorithms(JsonNode found, String kind) {
        Set<String> names = new TreeSet<>();
        found.path(kind).forEach(each -> names.add((each.isObject() ? each.path("algorithm") : each).asString()));
        return names;
    }

    private static JsonNode audit() throws Exception {
        Path output = Files.createTempFile("ssh-audit", ".json");
        String target = agent.files().ip() + ":" + agent.files().ssh(agent.base());
        Process process;
        try {
            process = new ProcessBuilder("ssh-audit", "-j", "-n", target)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new AssertionError("install Debian's ssh-audit", e);
        }
        if (!process.waitFor(2, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException("ssh-audit did not exit within 2 min; see " + output);
        }
        return Json.MAPPER.readTree(output.toFile());
    }
}
