package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.bowline.base.installer.FeatureVersions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an update to agent version 2, which the launcher starts from a separate installation directory. */
class OtherInstallationTest extends InstallerFixture {
    private static final String NEXT = "bowline-a/2 bowline-b/2";

    @BeforeEach
    void stageNewVersion() throws IOException {
        Files.createDirectories(releases.resolve("2.0/home"));
    }

    @Test
    void theAgentExitsToRestartFromTheNewDirectory() throws Exception {
        machine.step();
        assertThat(machine.isIdle()).isTrue();
        orderHome("1", "2.0");

        machine.step();
        machine.step();

        assertThat(machine.isIdle()).isFalse();
        assertThat(shutDowns).isEqualTo(1);
        assertThat(launcherFile("next")).isEqualTo("1 2.0 77");
        assertThat(karaf.calls).isEmpty();
        assertThat(state())
                .containsEntry("phase", "installing")
                .containsEntry("features", OLD)
                .containsEntry("kept.product", "1");
    }

    @Test
    void theNewAgentIsVerifiedAndCommitted() throws Exception {
        switchToVersion2("1");

        machine.step();
        assertThat(state()).containsEntry("phase", "installed").containsEntry("order", "1");
        assertThat(releases.resolve("healthy")).doesNotExist();

        verdict("1", true, "");
        machine.step();
        assertThat(launcherFile("healthy")).isEqualTo("1");
        assertThat(releases.resolve("kept")).doesNotExist();
        assertThat(machine.isIdle()).isFalse();

        time.pass(61);
        machine.step();
        assertThat(machine.isIdle()).isTrue();
        assertThat(launcherFile("kept")).isEqualTo("1");
        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("kept", NEXT)
                .containsEntry("kept.product", "2");
        assertThat(shutDowns).isEqualTo(1);
    }

    @Test
    void extraFeaturesAreInstalledInTheNewAgent() throws Exception {
        Properties order = orderHome("1", "2.0");
        order.setProperty("features", NEXT + " plugin/7");
        order.setProperty("bundles", "org.plugin/7");
        write("order.properties", order);
        machine.step();
        startVersion2("1");

        machine.step();

        assertThat(karaf.calls).containsExactly(NEXT + " plugin/7");
        assertThat(state()).containsEntry("phase", "installed");
    }

    @Test
    void aFailingAgentIsRolledBackAndTheOldOneReportsTheReason() throws Exception {
        karaf.failures.put("bowline-a/2", "bad");
        switchToVersion2("1");

        machine.step();
        machine.step();
        assertThat(shutDowns).isEqualTo(2);
        assertThat(launcherFile("unwell")).isEqualTo("1 org.bowline.a/Component failed: bad");
        assertThat(karaf.calls).isEmpty();

        launcherRollsBack("1", "org.bowline.a/Component failed: bad");
        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "org.bowline.a/Component failed: bad")
                .containsEntry("features", OLD)
                .containsEntry("kept", OLD);
    }

    @Test
    void aNegativeVerdictRollsBackTheAgent() throws Exception {
        switchToVersion2("1");
        machine.step();

        verdict("1", false, "nobody answers");
        machine.step();

        assertThat(launcherFile("unwell")).isEqualTo("1 nobody answers");
    }

    @Test
    void aModuleFailureDuringMonitoringRollsBackTheAgent() throws Exception {
        switchToVersion2("1");
        machine.step();
        verdict("1", true, "");
        machine.step();
        karaf.failures.put("bowline-b/2", "died");
        machine.step();
        time.pass(2);

        machine.step();

        assertThat(launcherFile("unwell")).isEqualTo("1 org.bowline.b/Component failed: died");
        assertThat(releases.resolve("kept")).doesNotExist();
    }

    @Test
    void aModuleThatHangsInTheNewAgentHaltsTheJvm() throws Exception {
        switchToVersion2("1");
        karaf.started = false;
        machine = start("2", "2.0", "1");
        machine.step();
        time.pass(61);

        machine.step();

        assertThat(kills).isEqualTo(1);
        assertThat(launcherFile("unwell")).startsWith("1 the updated agent did not start");
        assertThat(update.resolve("clean-cache")).doesNotExist();
        assertThat(state()).containsEntry("phase", "installing");
    }

    @Test
    void aTrialResumesAfterACrash() throws Exception {
        switchToVersion2("1");
        halts.add("installed");
        assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        halts.clear();

        machine = start("2", "2.0", "1");
        machine.step();
        machine.step();

        assertThat(state()).containsEntry("phase", "installed").containsEntry("tries", "2");
    }

    @Test
    void theInstallerLeavesCountingTrialStartsToTheLauncher() throws Exception {
        switchToVersion2("1");
        karaf.started = false;
        for (int i = 0; i < 6; i++) {
            machine = start("2", "2.0", "1");
            machine.step();
        }

        assertThat(kills).isZero();
        assertThat(state()).containsEntry("phase", "installing").containsEntry("tries", "0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-asking", "asked"})
    void anAgentThatCrashesWhileRequestingATrialRequestsItAgain(String step) throws Exception {
        orderHome("1", "2.0");
        halts.add(step);
        assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        halts.clear();

        restart();
        machine.step();

        assertThat(shutDowns).isEqualTo(1);
        assertThat(launcherFile("next")).isEqualTo("1 2.0 77");
    }

    @Test
    void aDiskFailureCausesARollbackWithThatReason() throws Exception {
        Files.createFile(Files.createDirectory(releases.resolve("next.tmp")).resolve("in the way"));
        orderHome("1", "2.0");
        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(machine::step).isInstanceOf(UncheckedIOException.class);
        }

        machine.step();

        assertThat(state()).containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).contains("next cannot be written");
    }

    @Test
    void givesUpIfTheLauncherNeverStartsTheNewAgent() throws Exception {
        orderHome("1", "2.0");
        machine.step();
        for (int i = 0; i < 4; i++) {
            restart();
            machine.step();
        }

        assertThat(shutDowns).isEqualTo(4);
        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
    }

    @Test
    void anAgentThatTheLauncherKeptIsCommittedAfterACrash() throws Exception {
        switchToVersion2("1");
        machine.step();
        verdict("1", true, "");
        machine.step();
        time.pass(61);
        halts.add("kept");
        assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        halts.clear();

        machine = start("2", "2.0", "");
        machine.step();
        machine.step();

        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("order", "1")
                .containsEntry("kept.product", "2");
    }

    @Test
    void aRollbackToTheOriginalDirectoryIsAnOrdinaryRequest() throws Exception {
        theNewAgentIsVerifiedAndCommitted();
        orderHome("2", "own");

        machine.step();
        assertThat(launcherFile("next")).isEqualTo("2 own 77");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        Properties order = orderHome("2", "own");
        order.setProperty("features", OLD);
        order.setProperty("bundles", "org.bowline.a/1 org.bowline.b/1");
        write("order.properties", order);
        machine = start("1", "own", "2");
        machine.step();
        machine.step();
        verdict("2", true, "");
        time.pass(61);
        machine.step();

        assertThat(launcherFile("kept")).isEqualTo("2");
        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("kept.product", "1")
                .containsEntry("features", OLD);
    }

    @Test
    void anAgentThatCannotBeStartedIsRejectedWithoutARestart() throws Exception {
        orderHome("1", "3.0");
        machine.step();
        assertThat(state()).containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).endsWith("release 3.0");

        machine = start("1", "", "");
        machine.step();
        orderHome("2", "2.0");
        machine.step();
        assertThat(state()).containsEntry("phase", "returned").containsEntry("order", "2");
        assertThat(state().getProperty("reason")).contains("launcher cannot switch");

        orderHome("3", "../x");
        machine.step();
        assertThat(state()).containsEntry("phase", "returned").containsEntry("order", "3");
        assertThat(shutDowns).isZero();
    }

    private void switchToVersion2(String id) throws Exception {
        orderHome(id, "2.0");
        machine.step();
        startVersion2(id);
    }

    private void startVersion2(String id) throws InterruptedException {
        karaf.features.putAll(FeatureVersions.parse(NEXT).versions());
        machine = start("2", "2.0", id);
        machine.step();
    }

    private void launcherRollsBack(String id, String reason) throws Exception {
        Files.writeString(releases.resolve("returned"), id + " " + reason + "\n");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        restart();
        machine.step();
    }

    private Properties orderHome(String id, String home) throws IOException {
        Properties order = order(id, NEXT);
        order.setProperty("home", home);
        order.setProperty("trial.seconds", "77");
        write("order.properties", order);
        return order;
    }

    private String launcherFile(String name) throws IOException {
        Path file = releases.resolve(name);
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }
}
