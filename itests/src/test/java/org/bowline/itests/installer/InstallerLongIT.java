package org.bowline.itests.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.bowline.base.file.AtomicFiles;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Fault;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests packaged agents that are killed during an installation, hang during one, or lose Karaf's cache. */
class InstallerLongIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final StagedModule NEXT = new StagedModule("bowline-content", "0.1.99");
    private static final String OPTIONS = "BOWLINE_JVM_OPTS";

    private static Path home;

    @AutoClose
    private Site site;

    private Agent agent;
    private InstallRequests orders;
    private Map<String, String> product;

    /** Removes bowline-update from the agent, because it would write its own install requests. */
    @BeforeAll
    static void makeHome() throws IOException {
        home = TestAgents.fresh("installer-home");
        ExternalProgram.run("cp", "-a", TestAgents.home() + "/.", home.toString());
        Path startup = home.resolve("etc/startup.properties");
        Files.writeString(startup, Files.readString(startup).replaceAll("(?m)^.*bowline-update.*\\R", ""));
        Path features = home.resolve("etc/org.apache.karaf.features.cfg");
        Files.writeString(features, Files.readString(features).replaceAll("bowline-update/[^,\\s]+(, *)?", ""));
    }

    @BeforeEach
    void make() throws Exception {
        site = new Site(home, TestAgents.fresh("installer"));
        agent = site.add(TestAgents.agent("alpha")).without("/updates");
        orders = new InstallRequests(agent.base().resolve("data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-call", "in-call", "after-call", "gate", "installed"})
    void anAgentKilledDuringAnInstallEndsUpWithTheNewModules(String step) throws Exception {
        begin("-Dbowline.installer.halt=" + step);
        stage(Optional.empty());

        String id = orders.give(order());
        awaitEnd();
        agent.with(OPTIONS, "").start();

        orders.await(id, "installed");
        orders.decide(id, true, "");
        assertThat(orders.await(id, "watched", "returned"))
                .containsEntry("phase", "watched")
                .hasEntrySatisfying("kept", kept -> assertThat(kept.toString()).contains("bowline-content/0.1.99"));
        agent.awaitReady();
    }

    @Test
    void anAgentKilledDuringARollbackEndsUpWithTheOldModules() throws Exception {
        begin("-Dbowline.installer.halt=returning");
        stage(Optional.of(Fault.THROWS));

        String id = orders.give(order());
        awaitEnd();
        agent.with(OPTIONS, "").start();

        assertOld(orders.await(id, "returned", "watched"), "bad on purpose");
        agent.awaitReady();
    }

    /**
     * Kills the agent at arbitrary times, when OSGi bundles may be stopped, uninstalled, or installed but not yet
     * started.
     */
    @ParameterizedTest
    @ValueSource(ints = {100, 250, 400, 600})
    void anAgentKilledAtAnyTimeEndsUpWithEitherTheOldOrTheNewModules(int millis) throws Exception {
        begin("");
        stage(Optional.empty());
        String id = orders.give(order());
        Thread.sleep(millis); // this delay is the test input, not a wait for a condition

        agent.kill();
        agent.start();

        orders.await(id, "installed");
        orders.decide(id, false, "enough");
        assertOld(orders.await(id, "returned", "watched"), "enough");
        agent.awaitReady();
    }

    @Test
    void anAgentThatHangsDuringAnInstallRestartsWithTheOldModules() throws Exception {
        begin("");
        stage(Optional.of(Fault.HANGS));
        long before = agent.pid();
        Properties order = order();
        order.setProperty("install.seconds", "5");

        String id = orders.give(order);

        Properties state = orders.await(id, "returned", "watched");
        assertThat(state).containsEntry("phase", "returned");
        assertThat(state.getProperty("reason")).contains("within 5 s");
        Site.await("another JVM", TIMEOUT, () -> hasAnotherPid(before));
        agent.awaitReady();
        assertOld(orders.await(id, "returned"), "within 5 s");
        assertThat(agent.base().resolve("data/update/clean-cache")).doesNotExist();
    }

    @Test
    void updatedModulesAreRestoredWhenKarafsCacheIsLost() throws Exception {
        begin("");
        stage(Optional.empty());
        String id = orders.give(order());
        orders.await(id, "installed");
        orders.decide(id, true, "");
        orders.await(id, "watched");
        agent.stop();
        AtomicFiles.deleteTree(agent.base().resolve("data/karaf"));
        Path state = agent.base().resolve("data/update/state.properties");
        FileTime old = Files.getLastModifiedTime(state);

        agent.start();

        agent.awaitReady();
        Site.await(
                "the updated modules are restored",
                TIMEOUT,
                () -> !Files.getLastModifiedTime(state).equals(old)
                        && orders.state().getProperty("features").contains("bowline-content/0.1.99"));
        assertThat(orders.state()).containsEntry("phase", "watched").containsEntry("reason", "");
    }

    @Test
    void anAgentExitsWhenItsLauncherDies() throws Exception {
        begin("");
        ProcessHandle jvm = ProcessHandle.of(agent.pid()).orElseThrow();

        jvm.parent().orElseThrow().destroyForcibly();

        Site.await("the JVM exits", TIMEOUT, () -> !jvm.isAlive());
        agent.start().awaitReady();
    }

    /** Starts the agent with its original modules and the given JVM option. */
    private void begin(String option) throws IOException {
        agent.with(OPTIONS, option).start().awaitReady();
        Site.await(
                "the installer records the initial modules",
                TIMEOUT,
                () -> !orders.state().isEmpty());
        product = new TreeMap<>();
        for (String part : orders.state().getProperty("kept").split(" ")) {
            product.put(part.replaceFirst("/.*", ""), part.replaceFirst(".*/", ""));
        }
    }

    private void stage(Optional<Fault> fault) throws IOException {
        Path original = home.resolve("system/org/bowline/bowline-content/0.1.0/bowline-content-0.1.0.jar");
        NEXT.stage(orders.repository(), original, fault);
    }

    private Properties order() {
        Map<String, String> features = new TreeMap<>(product);
        features.put(NEXT.feature(), NEXT.version());
        return InstallRequests.of(features, NEXT);
    }

    private void awaitEnd() throws IOException {
        Site.await("the agent exits", TIMEOUT, () -> !agent.alive());
    }

    private boolean hasAnotherPid(long before) {
        try {
            return agent.pid() != before;
        } catch (IOException e) {
            return false; // between the old and the new JVM
        }
    }

    private void assertOld(Properties state, String reason) throws IOException {
        assertThat(state).containsEntry("phase", "returned");
        assertThat(state.getProperty("reason")).contains(reason);
        Site.await("the updated modules are restored", TIMEOUT, () -> {
            Properties now = orders.state();
            return now.getProperty("features").equals(now.getProperty("kept"));
        });
        assertThat(orders.state().getProperty("features")).contains("bowline-content/0.1.0");
    }
}
