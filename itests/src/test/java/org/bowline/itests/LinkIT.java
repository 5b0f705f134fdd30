package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests linking with three packaged agents, from the first token to the last unlink. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LinkIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    /** The shell's exit code when the hosts fail to reach each other in time. */
    private static final int UNREACHED = 7;

    private static Map<Path, Object> home;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void start() throws Exception {
        home = written(TestAgents.home());
        site = TestAgents.started("link", "alpha", "beta", "gamma");
        a = site.agent("alpha");
        b = site.agent("beta");
        c = site.agent("gamma");
    }

    @Test
    @Order(1)
    void tokenHoldsTheLeadersAddressAndAOneTimePassword() throws Exception {
        JsonNode token = decoded(Site.token(a));

        assertThat(token.path("ip")).extracting(JsonNode::asString).containsExactly("127.0.0.1");
        assertThat(token.path("port").path("tls").asInt()).isEqualTo(a.files().tls());
        assertThat(Base64.getUrlDecoder().decode(token.path("otp").asString())).hasSize(16);
        assertThat(token.path("life").asInt()).isEqualTo(120);
    }

    @Test
    @Order(2)
    void aMalformedTokenIsRefusedWithItsCodeAndChangesNothing() throws Exception {
        JsonNode before = Site.state(b);

        assertThat(refusal(b, "")).isEqualTo("token-empty");
        assertThat(refusal(b, "x".repeat(2_000))).isEqualTo("token-too-long");
        assertThat(refusal(b, "not base64!")).isEqualTo("token-not-base64");
        assertThat(refusal(b, base64("no json"))).isEqualTo("token-not-json");
        assertThat(refusal(b, base64("{\"v\":9}"))).isEqualTo("token-version-unknown");
        assertThat(refusal(b, base64("{\"v\":1,\"ip\":[\"edge-1\"]}"))).isEqualTo("token-field-invalid");
        assertThat(Site.state(b)).isEqualTo(before);
    }

    @Test
    @Order(3)
    void linkingToItselfOrToAnUnreachableLeaderIsRefused() throws Exception {
        JsonNode before = Site.state(b);

        assertThat(refusal(a, Site.token(a))).isIn("token-own", "is-leader");
        String elsewhere = withPort(Site.token(a), Ports.free("127.0.0.1"));
        assertThat(failure(b, elsewhere)).isEqualTo("leader-unreachable");
        String foreign = withPort(Site.token(a), TestAgents.port(c));
        assertThat(failure(b, foreign)).isEqualTo("wrong-key");
        assertThat(Site.state(b)).isEqualTo(before);
    }

    @Test
    @Order(4)
    void aTokenLinksOneHostOnly() throws Exception {
        String token = Site.token(a);
        Site.link(b, token, TIMEOUT);
        JsonNode before = Site.state(c);

        assertThat(failure(c, token)).isEqualTo("token-used");
        assertThat(Site.state(c)).isEqualTo(before);
    }

    @Test
    @Order(5)
    void threeHostsShowTheSameTable() throws Exception {
        site.link(c);

        site.awaitSynced();
        List<String> tables = new ArrayList<>();
        for (Agent agent : site.agents()) {
            tables.add(table(agent));
        }
        assertThat(tables).containsOnly("alpha leader ready, beta ready, gamma ready");
        for (Agent agent : site.agents()) {
            Site.await(
                    agent.name() + " uses " + TestAgents.transport() + " only",
                    TIMEOUT,
                    () -> transports(agent).equals(Set.of("[\"" + TestAgents.transport() + "\"]")));
        }
    }

    /** Returns the transports that the agent uses to communicate with its connected peers. */
    private static Set<String> transports(Agent agent) throws IOException {
        return agent.rest().get("/link/transport").path("hosts").findValues("transports").stream()
                .map(JsonNode::toString)
                .collect(Collectors.toSet());
    }

    @Test
    @Order(6)
    void aFileReachesEveryLinkedHost(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("notes.txt"), "For all hosts");

        String digest = a.rest().upload(file, "notes.txt").path("digest").asString();

        site.awaitSynced();
        for (Agent agent : site.agents()) {
            assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
        }
        a.rest().delete("/content/" + digest);
        site.awaitSynced();
    }

    @Test
    @Order(7)
    void aFollowerRefusesUploadsAndASecondLinkAndItsLeaderCannotStop() throws Exception {
        assertThat(refusal(c, Site.token(a))).isEqualTo("already-follower");

        Rest.Response upload = b.rest().send("PUT", "/uploads/x.bin", BodyPublishers.ofString("bytes"));
        assertThat(upload.refusal()).isEqualTo("use-the-leader");
        assertThat(upload.body().path("detail").asString()).contains("127.0.0.1");

        Rest.Response stop = a.rest().send("DELETE", "/leader", BodyPublishers.noBody());
        assertThat(stop.refusal()).isEqualTo("has-followers");
        assertThat(stop.body().path("fix").asString()).isNotEmpty();
    }

    @Test
    @Order(8)
    void aFollowerUnlinksItselfAndALeaderUnlinksAFollower() throws Exception {
        b.rest().delete("/link");
        Site.awaitHosts(a, 2, row -> true, "beta gone", TIMEOUT);
        Site.awaitHosts(c, 2, row -> true, "beta gone", TIMEOUT);
        Site.awaitHosts(b, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);

        a.rest().delete("/hosts/" + Site.row(a, "gamma").path("id").asString());
        Site.awaitHosts(a, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        Site.awaitHosts(c, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
    }

    @Test
    @Order(9)
    void aLeaderWithoutFollowersStopsAndJoinsAnother() throws Exception {
        String dead = Site.token(a);
        a.rest().delete("/leader");
        assertThat(a.rest().get("/leader").path("leading").asBoolean()).isFalse();

        assertThat(failure(b, dead)).isIn("token-unknown", "token-refused");
        Site.link(a, Site.token(c), TIMEOUT);

        Site.awaitHosts(a, 2, Site::synced, "two Synced hosts", TIMEOUT);
        assertThat(table(c)).isEqualTo("gamma leader ready, alpha ready");
    }

    @Test
    @Order(10)
    void linkingWorksFromTheShellWithoutATerminal() throws Exception {
        Shell.Outcome hosts = Shell.run(c, "", "host:list", "-o", "json");
        assertThat(hosts.exitCode()).as(hosts.errors()).isZero();
        JsonNode rows = Json.MAPPER.readTree(hosts.output()).path("items");
        assertThat(rows).extracting(row -> row.path("name").asString()).containsExactly("gamma", "alpha");

        Shell.Outcome token = Shell.run(c, "", "link:token", "--no-format");
        assertThat(token.exitCode()).as(token.errors()).isZero();
        Shell.Outcome joined = Shell.run(b, token.output(), "link:join", "-y");
        long begun = System.nanoTime();
        while (joined.exitCode() == UNREACHED && System.nanoTime() - begun < TIMEOUT.toNanos()) {
            joined = Shell.run(b, Site.token(c), "link:join", "-y");
        }
        assertThat(joined.exitCode()).as(joined.errors()).isZero();
        Site.awaitHosts(b, 3, Site::synced, "three Synced hosts", TIMEOUT);

        assertThat(Shell.run(b, "nonsense", "link:join", "-y").exitCode()).isEqualTo(6);
        assertThat(Shell.run(b, "", "link:nonsense").exitCode()).isEqualTo(127);
        assertThat(Shell.run(c, "", "link:stop", "-y").exitCode()).isEqualTo(5);
        assertThat(Shell.run(b, "", "content:list").exitCode()).isZero();
        assertThat(Shell.run(b, "", "bundle:list").exitCode()).isZero();
        // Karaf hides its commands from threads without roles. These two read its registry on different threads.
        assertThat(Shell.run(b, "", "help", "--all").output()).contains("bundle:list");
        assertThat(Shell.run(b, "", "shell:history").errors()).contains("needs a terminal");
        assertThat(Shell.run(b, "", "bundle:install", "file:/x.jar").exitCode()).isEqualTo(127);
        assertThat(Shell.run(b, "", "bundle:uninstall", "1").exitCode()).isEqualTo(127);
    }

    @Test
    @Order(11)
    void onlyDocumentedPortsAreOpen() throws Exception {
        for (Agent agent : site.agents()) {
            String registry = agent.rest().get("/registry").path("address").asString();
            Set<Integer> documented = Set.copyOf(List.of(
                    agent.files().ui(),
                    agent.files().tls(),
                    TestAgents.port(agent),
                    Integer.parseInt(registry.replaceFirst(".*:", ""))));
            assertThat(OpenPorts.of(agent.pid())).isEqualTo(documented);
        }
    }

    @Test
    @Order(12)
    void agentsNeverWriteToTheSharedInstallationDirectory() throws Exception {
        assertThat(written(TestAgents.home())).isEqualTo(home);
    }

    /** The modification time of each file in a directory. */
    private static Map<Path, Object> written(Path folder) throws IOException {
        Map<Path, Object> times = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    private static String refusal(Agent agent, String token) throws IOException {
        return agent.rest()
                .send("POST", "/link", Rest.json(Map.of("token", token)))
                .refusal();
    }

    private static String failure(Agent agent, String token) throws IOException {
        return Site.failure(agent, token, TIMEOUT);
    }

    private static String table(Agent agent) throws IOException {
        List<String> rows = new ArrayList<>();
        for (JsonNode row : agent.rest().get("/hosts").path("items")) {
            rows.add(row.path("name").asString()
                    + (row.path("leader").asBoolean() ? " leader " : " ")
                    + row.path("status").asString());
        }
        return String.join(", ", rows);
    }

    private static JsonNode decoded(String token) throws IOException {
        return Json.MAPPER.readTree(Base64.getDecoder().decode(token));
    }

    private static String withPort(String token, int port) {
        String text = new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8);
        String only = "\"port\":{\"" + TestAgents.transport() + "\":" + port + "}";
        return base64(text.replaceFirst("\"port\":\\{[^}]*}", only));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
