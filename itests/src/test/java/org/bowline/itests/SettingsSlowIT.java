package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests group and per-host settings on packaged agents. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SettingsSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final String NTP = "/config/bowline.ntp";
    private static final String HOST = "/config/bowline.host";
    private static final String TIMESYNCD = "etc/systemd/timesyncd.conf.d/bowline.conf";

    @TempDir
    private static Path systems;

    @AutoClose
    private static Site site;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("settings");
        a = site.start(TestAgents.agent("alpha"));
        b = site.start(withSystem("beta"));
        c = site.start(withSystem("gamma"));
        site.awaitReady();
    }

    /** A host that applies settings to its operating system, with a test directory as the system root. */
    private static AgentFiles withSystem(String name) throws IOException {
        Path root = Files.createDirectories(systems.resolve(name).resolve("etc"));
        Files.writeString(root.resolve("debian_version"), "12.5\n");
        return TestAgents.agent(name).with("system: {apply: true, root: " + root.getParent() + "}");
    }

    private static Rest.Response set(Agent agent, String path, String match, String field, Object to)
            throws IOException {
        return agent.rest().change(path, match, Map.of("values", Map.of(field, to)));
    }

    private static String timeServers(Agent agent) throws IOException {
        return text(systems.resolve(agent.name()).resolve(TIMESYNCD));
    }

    private static String text(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    @Test
    @Order(1)
    void theGroupsSettingsReplaceThoseOfAJoiningHost() throws Exception {
        assertThat(set(b, NTP, "\"0\"", "servers", "198.51.100.1").status()).isEqualTo(200);
        Site.await("beta applies the setting", TIMEOUT, () -> timeServers(b).contains("198.51.100.1"));

        String token = Site.token(a);
        JsonNode preview = b.rest().post("/link/preview", Map.of("token", token));
        assertThat(preview.path("givesWay"))
                .extracting(JsonNode::asString)
                .containsExactly("Time servers: 198.51.100.1");
        Site.link(b, token, TIMEOUT);
        Site.link(c, Site.token(a), TIMEOUT);

        Site.await("beta drops its own setting", TIMEOUT, () -> timeServers(b).isEmpty());
        assertThat(a.rest().get(NTP).at("/values/servers")).isEmpty();
    }

    @Test
    @Order(2)
    void aSharedSettingIsAppliedToEveryOperatingSystemThatAllowsIt() throws Exception {
        Site.await(
                "all hosts are in the group",
                TIMEOUT,
                () -> a.rest().get(NTP).path("hosts").size() == 3);
        Site.await("the plan warns that alpha will not apply the setting", TIMEOUT, () -> {
            JsonNode plan = set(a, NTP + "?dryRun=true", "*", "servers", List.of("192.0.2.1"))
                    .body();
            return plan.at("/warnings/0").asString().matches(".* applied on alpha\\. .*bowline manage-host.*");
        });

        Rest.Response changed = set(a, NTP, "\"0\"", "servers", List.of("192.0.2.1", "192.0.2.2"));

        assertThat(changed.status()).as("%s", changed.body()).isEqualTo(200);
        for (Agent agent : List.of(b, c)) {
            Site.await(
                    agent.name() + " applies the setting",
                    TIMEOUT,
                    () -> timeServers(agent).equals("[Time]\nNTP=192.0.2.1 192.0.2.2\n"));
        }
        Site.await(
                "each host reports its state",
                TIMEOUT,
                () -> states(c, NTP).equals("alpha kept, beta applied, gamma applied"));
        assertThat(a.rest().get(NTP).at("/hosts").toString()).contains("bowline manage-host");
    }

    /** Returns the state of a setting on each host, as reported by the given agent. */
    private static String states(Agent agent, String path) throws IOException {
        List<String> states = new ArrayList<>();
        for (JsonNode host : agent.rest().get(path).path("hosts")) {
            states.add(host.path("name").asString() + " " + host.path("state").asString());
        }
        Collections.sort(states);
        return String.join(", ", states);
    }

    @Test
    @Order(3)
    void changesOnAFollowerAndStaleChangesAreRefused() throws Exception {
        Rest.Response follower = set(b, NTP, "*", "servers", "203.0.113.1");
        Rest.Response stale = set(a, NTP, "\"0\"", "servers", "203.0.113.1");

        assertThat(follower.refusal()).isEqualTo("use-the-leader");
        assertThat(follower.body().path("detail").asString())
                .contains("" + a.files().ui());
        assertThat(stale.status()).isEqualTo(412);
        assertThat(stale.refusal()).isEqualTo("stale-revision");
        assertThat(stale.body().at("/current/values/servers/0").asString()).isEqualTo("192.0.2.1");
        assertThat(stale.body().at("/wanted/servers/0").asString()).isEqualTo("203.0.113.1");
        assertThat(c.rest().get(NTP).at("/values/servers")).hasSize(2);
    }

    @Test
    @Order(4)
    void aHostThatWasOffAppliesTheSettingAfterItsReturn() throws Exception {
        c.kill();
        String tag = "\"" + a.rest().get(NTP).path("revision").asLong() + "\"";

        assertThat(set(a, NTP, tag, "servers", "192.0.2.9").status()).isEqualTo(200);
        Site.await("beta has the change", TIMEOUT, () -> timeServers(b).contains("192.0.2.9"));
        Site.await("gamma is shown as pending", TIMEOUT, () -> states(a, NTP).contains("gamma pending"));
        assertThat(timeServers(c)).doesNotContain("192.0.2.9");

        c.start().awaitReady();
        Site.await("gamma has the change", TIMEOUT, () -> timeServers(c).contains("192.0.2.9"));
        Site.await("alpha shows gamma as applied", TIMEOUT, () -> states(a, NTP).contains("gamma applied"));
    }

    @Test
    @Order(5)
    void aRenamedHostIsShownWithItsNewNameEverywhere() throws Exception {
        assertThat(set(b, HOST, "\"0\"", "name", "gate-7").status()).isEqualTo(200);

        Site.await("both hosts show the new name", TIMEOUT, () -> hasRow(a, "gate-7") && hasRow(b, "gate-7"));
        assertThat(a.rest().get(HOST).at("/values/name/0").asString()).isEqualTo("alpha");
        assertThat(b.rest().get(HOST).at("/hosts/0/state").asString()).isEqualTo("applied");
        assertThat(journal(b)).first().isEqualTo("bowline.host on gate-7");
        assertThat(journal(a)).containsExactly("bowline.ntp on alpha", "bowline.ntp on alpha");
    }

    private static boolean hasRow(Agent agent, String name) throws IOException {
        for (JsonNode row : agent.rest().get("/hosts").path("items")) {
            if (row.path("name").asString().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static List<String> journal(Agent agent) throws IOException {
        return agent.rest().get("/config/journal").path("items").findParents("pid").stream()
                .map(line -> line.path("pid").asString() + " on "
                        + line.path("hostName").asString())
                .toList();
    }

    @Test
    @Order(6)
    void theShellChangesASettingAndRevertsIt() throws Exception {
        Shell.Outcome set = Shell.run(a, "", "setting:set", "bowline.log", "level=debug", "-y");
        assertThat(set.exitCode()).as(set.errors()).isZero();
        String log = "/config/bowline.log";
        Site.await(
                "all hosts apply the log level",
                TIMEOUT,
                () -> states(a, log).equals("alpha applied, gamma applied, gate-7 applied"));
        assertThat(Shell.run(b, "", "log:get", "org.bowline").output()).contains("DEBUG");

        Shell.Outcome back = Shell.run(a, "", "setting:revert", "3", "-y");

        assertThat(back.exitCode()).as(back.errors()).isZero();
        assertThat(a.rest().get(log).at("/values/level/0").asString()).isEqualTo("info");
        assertThat(Shell.run(b, "", "setting:set", "bowline.log", "level=warn", "-y"))
                .extracting(Shell.Outcome::exitCode)
                .isEqualTo(5);
    }

    /** A restart of the shell server would close all sessions. */
    @Test
    @Order(7)
    void aChangedBannerRestartsNothing() throws Exception {
        String banner = "/config/bowline.banner";

        assertThat(set(a, banner, "*", "text", "Authorized staff only.").status())
                .isEqualTo(200);
        Site.await("beta shows the banner", TIMEOUT, () -> banner(b).equals("Authorized staff only."));
        assertThat(set(a, banner, "*", "text", List.of()).status()).isEqualTo(200);
        Site.await("beta clears the banner", TIMEOUT, () -> banner(b).isEmpty());

        assertThat(text(b.base().resolve("log/bowline.log"))).containsOnlyOnce("The shell is listening");
    }

    private static String banner(Agent agent) throws IOException {
        return agent.rest().get("/setup").path("banner").asString();
    }

    @Test
    @Order(8)
    void aHostRebootsItselfWhereThatIsAllowedAndConfirmed() throws Exception {
        Shell.Outcome off = Shell.run(a, "", "host:reboot", "--now", "-y");
        assertThat(off.exitCode()).isEqualTo(5);
        assertThat(off.output()).contains("the only leader");
        assertThat(off.errors()).contains("system.apply is off on alpha", "bowline manage-host");
        assertThat(reboot(c, "gamma").body().path("detail").asString()).contains("does not exist", "systemd-run");

        FakeSystemd systemd = new FakeSystemd(systems.resolve("gamma"));
        systemd.refuse("Access denied");
        assertThat(reboot(c, "gamma").body().toString()).contains("Access denied", "runs as root");
        systemd.accept();
        assertThat(reboot(c, "alpha").refusal()).isEqualTo("host-not-confirmed");
        assertThat(c.rest().post("/host/reboot?dryRun=true", Map.of()).path("warnings"))
                .isEmpty();
        assertThat(Shell.run(c, "", "host:reboot", "--now").errors()).contains("Reboot gamma?");
        assertThat(systemd.calls()).isEmpty();

        assertThat(reboot(c, "gamma").status()).isEqualTo(202);
        assertThat(Shell.run(c, "", "host:poweroff", "-y").output()).contains("gamma will go down in 5 seconds");
        assertThat(systemd.calls())
                .satisfiesExactly(
                        call -> assertThat(call).contains("--on-active=5").endsWith("systemctl reboot"),
                        call -> assertThat(call).endsWith("systemctl poweroff"));
        assertThat(c.rest().get("/audit").toString()).contains("host.reboot", "host.poweroff", "power-failed");
    }

    private static Rest.Response reboot(Agent agent, String name) throws IOException {
        return agent.rest().send("POST", "/host/reboot", Rest.json(Map.of("name", name)));
    }

    @Test
    @Order(9)
    void anUnlinkedHostKeepsItsSettingsWithoutSecrets() throws Exception {
        Map<String, String> proxy = Map.of("http", "http://proxy.example:3128", "user", "site", "password", "hunter2");
        assertThat(a.rest()
                        .change("/config/bowline.proxy", "*", Map.of("values", proxy))
                        .status())
                .isEqualTo(200);
        Path profile = systems.resolve("beta/etc/profile.d/bowline-proxy.sh");
        Site.await("beta has the proxy", TIMEOUT, () -> text(profile).contains("site:hunter2@"));
        assertThat(a.rest().get("/diagnostics/state").toString()).doesNotContain("hunter2");

        b.rest().send("DELETE", "/link", BodyPublishers.noBody());

        Site.await("beta forgets the password", TIMEOUT, () -> text(profile).contains("site@proxy"));
        assertThat(timeServers(b)).contains("192.0.2.9");
        assertThat(b.rest().get(NTP).path("cannotChange").isNull()).isTrue();
    }

    @Test
    @Order(10)
    void aLeaderShutsDownTheSiteAndTheClusterReturnsWithTheHosts() throws Exception {
        assertThat(set(b, HOST, "*", "name", "beta").status()).isEqualTo(200);
        Site.link(b, Site.token(a), TIMEOUT);
        Site.await("alpha lists beta", TIMEOUT, () -> hasRow(a, "beta"));
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());
        Site.await("gamma leads", TIMEOUT, () -> ClusterCalls.hasToken(c));
        Site.await(
                "three leaders, seen by beta",
                TIMEOUT,
                () -> ClusterCalls.leaders(b).size() == 3);
        FakeSystemd first = new FakeSystemd(systems.resolve("beta"));
        FakeSystemd last = new FakeSystemd(systems.resolve("gamma"));

        JsonNode plan = c.rest().post("/site/poweroff?dryRun=true", Map.of());
        assertThat(plan.findValuesAsString("subject")).containsExactly("alpha", "beta", "gamma");
        assertThat(plan.findValuesAsString("what"))
                .map(what -> what.replace("stops its cluster role and ", ""))
                .containsExactly("stays on", "powers off", "powers off");
        assertThat(plan.at("/changes/0/note").asString()).contains("bowline manage-host");
        assertThat(c.rest()
                        .send("POST", "/site/poweroff", Rest.json(Map.of("confirm", "gamma")))
                        .refusal())
                .isEqualTo("site-not-confirmed");
        assertThat(Shell.run(c, "", "host:poweroff --all").exitCode()).isEqualTo(2);
        assertThat(first.calls()).isEmpty();

        assertThat(Shell.run(c, "", "host:poweroff", "--all", "-y").exitCode()).isEqualTo(9); // alpha stays on

        assertThat(first.calls()).singleElement().asString().endsWith("systemctl poweroff");
        assertThat(last.calls()).singleElement().asString().endsWith("systemctl poweroff");
        assertThat(last.lastCall()).isAfterOrEqualTo(first.lastCall());
        assertThat(c.rest().get("/audit").toString()).contains("site.poweroff");
        Site.await("no role is running", TIMEOUT, () -> nodeStates().equals(Collections.nCopies(3, "starting")));

        for (Agent agent : site.agents()) {
            agent.kill();
        }
        for (Agent agent : site.agents()) {
            agent.start();
        }
        site.awaitReady();
        Site.await("all roles are running", TIMEOUT, () -> nodeStates().equals(Collections.nCopies(3, "running")));
    }

    private static List<String> nodeStates() throws IOException {
        return ClusterCalls.current(a).path("nodes").findValuesAsString("state");
    }

    @Test
    @Order(11)
    void aLeaderThatStartsYearsBehindIsCorrectedUnlessATimeServerIsSet() throws Exception {
        assumeTrue(FakeClock.isAvailable(), "needs Debian's faketime");
        FakeClock other = new FakeClock(systems.resolve("beta"), 0);
        FakeClock clock = new FakeClock(systems.resolve("gamma"), -3 * 365 * 86_400L);
        c.kill();
        clock.install(c).start().awaitReady();
        awaitTimeSources("own-clock", "own-clock", "own-clock");
        assertThat(clock.steps()).isEmpty();

        assertThat(set(a, NTP, "*", "servers", List.of()).status()).isEqualTo(200);

        awaitTimeSources("own-clock", "leaders", "leaders");
        assertThat(clock.offset()).isBetween(-1.0, 1.0);
        clock.set(3600);
        Site.await("gamma reverts the jump", TIMEOUT, () -> Math.abs(clock.offset()) < 1);
        assertThat(clock.steps()).hasSize(2);
        assertThat(other.steps()).isEmpty();
        assertThat(Shell.run(a, "", "site:time").output()).contains("leaders", "bowline manage-host");

        assertThat(set(a, NTP, "*", "fromLeaders", "false").status()).isEqualTo(200);
        awaitTimeSources("own-clock", "own-clock", "own-clock");
    }

    private static void awaitTimeSources(String... kinds) throws IOException {
        Site.await(
                "the time sources " + List.of(kinds),
                TIMEOUT,
                () -> a.rest().get("/time").findValuesAsString("kind").equals(List.of(kinds)));
    }
}
