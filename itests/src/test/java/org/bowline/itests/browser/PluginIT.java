package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Laptop;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.ReleaseSite;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial in docs/plugins.md on three hosts, with a browser that stays open. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PluginIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String NAME = "com.example.hello";
    private static final Path JAR = Path.of(System.getProperty("bowline.plugin"));

    @TempDir
    private static Path folder;

    @AutoClose
    private static ReleaseSite site;

    @AutoClose
    private static Chromium chromium;

    private static Agent alpha;
    private static Laptop laptop;
    private static LocalUi follower;
    private static final Map<Agent, Long> PIDS = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.releaseSite("browser-plugin", folder);
        for (String name : List.of("alpha", "beta", "gamma")) {
            site.start(TestAgents.agent(name, AgentFiles.hash(PASSWORD)));
        }
        site.awaitReady();
        site.linkAll();
        alpha = site.agent("alpha");
        laptop = new Laptop(folder);
        laptop.install("system/com/fasterxml/jackson/core");
        laptop.install("system/tools/jackson/core");
        laptop.run(0, "", "keygen", "acme");
        laptop.run(0, alpha.token(), "login", "alpha", alpha.url());
        for (Agent agent : site.agents()) {
            Files.copy(folder.resolve("acme.pem"), agent.base().resolve("etc/publishers/acme.pem"));
            PIDS.put(agent, agent.pid());
        }
        chromium = new Chromium();
        follower = chromium.signedIn(site.agent("beta"), "/", PASSWORD);
    }

    @Test
    @Order(1)
    void thePluginPageAppearsInTheOpenBrowser() throws Exception {
        laptop.on(0, "alpha", "deploy", "--key", "acme.key", "-y", JAR.toString());

        follower.menu("Hello");
        follower.type("Host", "nobody");
        follower.press("Greet");
        follower.see("Nobody to greet", "host:list");
        follower.look("plugin-refused");
        follower.type("Host", "gamma");
        follower.press("Greet");
        follower.see("hello from gamma");
        follower.look("plugin");
    }

    @Test
    @Order(2)
    void thePluginsCommandRouteFormAndMetricWork() throws Exception {
        assertThat(laptop.on(0, "alpha", "hello:greet", "beta").output()).isEqualToIgnoringNewLines("hello from beta");
        assertThat(laptop.on(4, "alpha", "hello:greet", "nobody").errors()).contains("Nobody to greet", "host:list");
        assertThat(site.agent("beta").rest().get("/metrics").asString()).contains("hello_replies_total 1\n");
        assertThat(greet(alpha, "nobody").refusal()).isEqualTo("hello-stranger");
        assertThat(alpha.rest()
                        .get("/openapi.json")
                        .at("/paths/~1hello~1{host}/post/x-bowline-role")
                        .asString())
                .isEqualTo("operator");

        laptop.on(0, "alpha", "setting:set", NAME, "greeting=ahoy", "-y", "--no-wait");

        await().atMost(Site.TIMEOUT)
                .until(() ->
                        greet(alpha, "gamma").body().path("text").asString().equals("ahoy from gamma"));
        follower.menu("Configuration");
        follower.see("ahoy");
    }

    @Test
    @Order(3)
    void thePluginIsRemovedFromAllHostsWithoutARestart() throws Exception {
        follower.menu("Hello");
        LocalUi leader = chromium.signedIn(alpha, "/updates", PASSWORD);
        leader.press("Remove " + NAME);
        leader.see("Not affected");
        leader.look("updates-remove-plugin");

        leader.press("Confirm");

        await().atMost(Site.TIMEOUT).until(() -> site.versionMismatch(NAME, "").isEmpty());
        follower.seeNo("Hello");
        for (Agent agent : site.agents()) {
            await().atMost(Site.TIMEOUT).until(() -> greet(agent, "beta").status() == 404);
            assertThat(greet(agent, "beta").refusal()).isEqualTo("not-found");
            for (String path : List.of("/openapi.json", "/metrics", "/config", "/health/checks", "/cluster")) {
                assertThat(agent.rest().get(path).toString()).as(path).doesNotContainIgnoringCase("hello");
            }
            assertThat(agent.pid()).isEqualTo(PIDS.get(agent));
        }
        assertThat(laptop.on(0, "alpha", "help").output()).doesNotContain("hello");
    }

    private static Rest.Response greet(Agent from, String host) throws IOException {
        return from.rest().send("POST", "/hello/" + host, BodyPublishers.noBody());
    }
}
