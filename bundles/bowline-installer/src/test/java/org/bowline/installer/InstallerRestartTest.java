package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.FeatureVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallerRestartTest extends InstallerFixture {
    @Test
    void committedFeaturesAreRestoredAfterTheCacheIsLost() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());

        restart();

        assertThat(karaf.features).containsEntry("bowline-a", "2");
        assertThat(state()).containsEntry("phase", "watched").containsEntry("features", NEW);
    }

    @Test
    void aBundleThatDidNotResolveAtStartupIsRetried() throws Exception {
        commit("1", NEW, "");
        karaf.unresolved.add("org.bowline.b");

        restart();

        assertThat(karaf.snapshot(Set.of()).active(Set.of()).versions()).containsKey("org.bowline.b");
        assertThat(kills).isZero();
    }

    @Test
    void aBundleLostInAPowerFailureIsReinstalled() throws Exception {
        String all = NEW + " plug-in/1";
        commit("1", all, "");
        karaf.lost.add("org.plug.in");

        restart();

        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
        karaf.lost.clear();
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        karaf.features.remove("plug-in");
        restart();
        assertThat(karaf.features).containsEntry("bowline-a", "2").containsEntry("plug-in", "1");
        assertThat(state()).containsEntry("phase", "watched").containsEntry("features", all);
        assertThat(kills).isEqualTo(1);
    }

    @Test
    void restoredFeaturesMayHaveUnsatisfiedComponents() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        karaf.unsatisfied.add("org.bowline.b"); // as happens when the operator disables SSH

        restart();

        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("reason", "")
                .containsEntry("features", NEW);
    }

    @Test
    void aRequestIsRetriedIfTheOldModuleHangsWhileStopping() throws Exception {
        commit("1", NEW, "");
        karaf.stuck = "bowline-a/2";
        orderWithOneSecondTimeout("2", "bowline-a/3 bowline-b/1");
        machine.step();
        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
        assertThat(state()).containsEntry("phase", "installing").containsEntry("features", "");

        karaf.restartClean(OLD);
        restart();
        machine.step();

        assertThat(state())
                .containsEntry("order", "2")
                .containsEntry("phase", "installed")
                .containsEntry("features", "bowline-a/3 bowline-b/1");
        assertThat(kills).isEqualTo(1);
    }

    @Test
    void aRequestIsRolledBackIfTheRetryHangsToo() throws Exception {
        karaf.stuck = "bowline-a/1";
        orderWithOneSecondTimeout("1", NEW);
        machine.step();
        karaf.restartClean(OLD);
        karaf.stuck = "bowline-a/1";
        restart();

        machine.step();

        assertThat(kills).isEqualTo(2);
        assertThat(state()).containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).endsWith("org.bowline.a 1 is stuck while stopping");
    }

    @Test
    void aNewRequestRecoversAnAgentThatIsStuckInStartup() throws Exception {
        commit("1", NEW, "");
        karaf.started = false;
        restart();
        time.pass(181);
        machine.step();
        assertThat(kills).as("no request is pending").isZero();

        order("2", "bowline-a/3 bowline-b/1");
        machine.step();
        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();

        karaf.started = true;
        karaf.restartClean(OLD);
        restart();
        machine.step();
        assertThat(state()).containsEntry("order", "2").containsEntry("phase", "installed");
    }

    private void orderWithOneSecondTimeout(String id, String features) throws IOException {
        Properties order = order(id, features);
        order.setProperty("install.seconds", "1");
        write("order.properties", order);
    }

    @Test
    void aFailedRestoreAfterTheCacheIsLostIsReported() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        karaf.refused.put("bowline-a/2", "gone");

        restart();
        restart();

        assertThat(state())
                .containsEntry("phase", "failed")
                .containsEntry("reason", "the committed features could not be restored: gone")
                .containsEntry("features", OLD);
    }

    @Test
    void anotherAgentVersionUsesItsOwnFeatures() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse("bowline-a/5 bowline-b/5").versions());

        machine = start("2");
        machine.step();
        machine.step();

        assertThat(state())
                .containsEntry("phase", "idle")
                .containsEntry("order", "1")
                .containsEntry("kept", "bowline-a/5 bowline-b/5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-call", "after-call", "gate", "installed"})
    void anInterruptedRequestCompletesAfterARestart(String step) throws Exception {
        crashAt(step, NEW);

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "installed").containsEntry("features", NEW);
        assertThat(karaf.features).containsEntry("bowline-a", "2");
    }

    @Test
    void anInterruptedRollbackResumes() throws Exception {
        karaf.failures.put("bowline-a/2", "bad");
        crashAt("returning", NEW);

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
        assertThat(state().getProperty("reason")).contains("bad");
    }

    @Test
    void anInterruptedRollbackStillRemovesTheNewPlugIn() throws Exception {
        karaf.failures.put("acme-a/7", "bad");
        crashAt("returning", OLD + " acme-a/7");

        restart();
        machine.step();

        assertThat(karaf.features).doesNotContainKey("acme-a");
        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
    }

    @Test
    void aPlugInThatRepeatedlyCrashesTheAgentIsRemoved() throws Exception {
        crashAt("after-call", OLD + " acme-a/7");
        for (int i = 0; i < 3; i++) {
            halts.add("after-call");
            restart();
            assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        }
        halts.clear();

        restart();
        machine.step();

        assertThat(karaf.features).doesNotContainKey("acme-a");
        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
    }

    @Test
    void aPartialInstallationIsRetriedUntilItSucceeds() throws Exception {
        karaf.halfDone.addAll(List.of(1, 2, 3));
        crashAt("after-call", NEW);

        restart();
        machine.step();

        assertThat(karaf.calls).containsExactly(NEW, NEW, NEW, NEW);
        assertThat(state()).containsEntry("phase", "installed");
    }

    @Test
    void aRequestThatRepeatedlyCrashesTheAgentIsRolledBack() throws Exception {
        crashAt("gate", NEW);
        for (int i = 0; i < 3; i++) {
            halts.add("gate");
            restart();
            assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        }
        halts.clear();

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
        assertThat(state().getProperty("reason")).contains("4 times");
    }

    @Test
    void anAgentStuckInStartupDuringARequestRestartsWithoutTheCache() throws Exception {
        crashAt("installed", NEW);
        karaf.started = false;
        machine = start();
        machine.step();
        assertThat(kills).isZero();

        time.pass(61);
        machine.step();

        assertThat(kills).isEqualTo(1);
        assertThat(state())
                .containsEntry("phase", "returned")
                .as("nothing is restored until the next start")
                .containsEntry("features", "");
    }

    @Test
    void aRollbackIsNotRecordedUntilACleanCacheIsRequested() throws Exception {
        crashAt("installed", NEW);
        karaf.started = false;
        Path obstacle = Files.createDirectories(update.resolve("clean-cache/full"));
        restart();
        time.pass(61);
        assertThatThrownBy(machine::step).isInstanceOf(UncheckedIOException.class);
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());

        restart();
        time.pass(61);
        machine.step();

        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
    }

    @Test
    void aRequestThatCrashesEveryStartupIsRolledBackByClearingTheCache() throws Exception {
        crashAt("after-call", NEW);
        karaf.started = false;
        for (int i = 0; i < 4; i++) {
            restart();
            machine.step();
        }
        assertThat(kills).isZero();

        restart();

        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
        assertThat(state()).containsEntry("phase", "returned").containsEntry("tries", "0");
    }

    @Test
    void aSlowStartCountsAsOneAttempt() throws Exception {
        crashAt("after-call", NEW);
        karaf.started = false;
        restart();
        machine.step();
        assertThat(state()).containsEntry("tries", "1");

        karaf.started = true;
        machine.step();
        assertThat(state()).containsEntry("tries", "1");
        machine.step();

        assertThat(state()).containsEntry("phase", "installed").containsEntry("tries", "1");
    }
}
