package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class InstallerStateMachineTest extends InstallerFixture {
    @Test
    void commitsTheBuiltInFeaturesOnFirstStart() {
        assertThat(state())
                .containsEntry("phase", "idle")
                .containsEntry("features", OLD)
                .containsEntry("kept", OLD)
                .containsEntry("order", "");
        assertThat(karaf.calls).isEmpty();
    }

    @Test
    void commitsAConfirmedInstallationThatStaysHealthy() throws Exception {
        order("1", NEW);
        machine.step();
        assertThat(state()).containsEntry("phase", "installed").containsEntry("kept", OLD);
        assertThat(karaf.calls).containsExactly(NEW);
        assertThat(karaf.features).containsEntry("scr", "4").containsKey("bowline-installer");

        verdict("1", true, "");
        time.pass(61);
        machine.step();

        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("features", NEW)
                .containsEntry("kept", NEW)
                .containsEntry("reason", "");
    }

    @Test
    void reportsAnUpdateWhileModulesAreReplacedButNotWhileTheyAreWatched() throws Exception {
        AtomicBoolean during = new AtomicBoolean();
        karaf.onApply = () -> during.set(machine.phase().replacesModules());
        order("1", NEW);

        machine.step();

        assertThat(during).isTrue();
        assertThat(state()).containsEntry("phase", "installed");
        assertThat(machine.phase().replacesModules()).isFalse();
    }

    @Test
    void keepsOnlyTheRepositoriesThatItStillNeeds() throws Exception {
        commit("1", "bowline-a/2 bowline-b/1", "bowline-a/2");
        assertThat(karaf.repositories).containsExactly("bowline-a/2");

        commit("2", "bowline-a/3 bowline-b/1", "bowline-a/3");

        assertThat(karaf.repositories).containsExactly("bowline-a/3");
        assertThat(state()).containsEntry("kept.repositories", "bowline-a/3");
    }

    @Test
    void anUnusedRepositoryDoesNotHaveToBeReadable() throws Exception {
        commit("1", "bowline-a/2 bowline-b/1", "first");
        karaf.refused.put("first", "it cannot be read");

        commit("2", "bowline-a/2 bowline-b/2", "second"); // "second" also contains bowline-a/2

        assertThat(karaf.repositories).containsExactly("second");
        assertThat(state()).containsEntry("kept.repositories", "second");
    }

    @Test
    void aRollbackRemovesTheNewRepositories() throws Exception {
        commit("1", NEW, "first");
        karaf.failures.put("bowline-a/3", "bad");
        Properties order = order("2", "bowline-a/3 bowline-b/1");
        order.setProperty("repositories", "first second");
        write("order.properties", order);

        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", NEW);
        assertThat(karaf.repositories).containsExactly("first");
    }

    @Test
    void aRejectedSetIsRolledBackWithoutAnotherCall() throws Exception {
        karaf.refused.put("bowline-a/2", "Unable to resolve org.bowline.a");
        order("1", NEW);

        machine.step();

        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "Unable to resolve org.bowline.a")
                .containsEntry("features", OLD);
        assertThat(karaf.calls).containsExactly(NEW);
    }

    @Test
    void aFailedComponentCausesARollbackWithItsError() throws Exception {
        karaf.failures.put("bowline-a/2", "java.lang.IllegalStateException: bad");
        order("1", NEW);

        machine.step();

        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "org.bowline.a/Component failed: java.lang.IllegalStateException: bad");
        assertThat(karaf.calls).containsExactly(NEW, OLD);
    }

    @Test
    void anotherModuleBecomingUnsatisfiedCausesARollback() throws Exception {
        order("1", NEW);
        time.onPause = () -> {
            if (karaf.calls.size() == 1) {
                karaf.unsatisfied.add("org.bowline.b");
            } else {
                karaf.unsatisfied.clear();
            }
        };
        machine.step();

        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "org.bowline.b/Component has unsatisfied dependencies");
    }

    @Test
    void aPreExistingFailureDoesNotCauseARollback() throws Exception {
        karaf.failures.put("bowline-b/1", "bad for long");
        karaf.unsatisfied.add("org.bowline.b");
        order("1", NEW);

        machine.step();

        assertThat(state()).containsEntry("phase", "installed");
    }

    @Test
    void rollsBackIfNoVerdictArrives() throws Exception {
        order("1", NEW);
        machine.step();
        time.pass(29);
        machine.step();
        assertThat(state()).containsEntry("phase", "installed");

        time.pass(2);
        machine.step();

        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "the installation was not confirmed within 30 s");
    }

    @Test
    void aNegativeVerdictCausesARollbackWithItsReason() throws Exception {
        order("1", NEW);
        machine.step();
        verdict("of another order", false, "not this one");
        machine.step();
        assertThat(state()).containsEntry("phase", "installed");

        verdict("1", false, "no host answers");
        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("reason", "no host answers");
    }

    @Test
    void aBundleThatStopsDuringMonitoringCausesARollback() throws Exception {
        order("1", NEW);
        machine.step();
        verdict("1", true, "");
        karaf.stopped.add("org.bowline.a");
        machine.step();
        assertThat(state()).containsEntry("phase", "installed");

        time.pass(1);
        machine.step();

        assertThat(state())
                .containsEntry("phase", "returned")
                .containsEntry("reason", "org.bowline.a 2 is not started");
    }

    @Test
    void aNewRequestDuringMonitoringCommitsThePreviousOne() throws Exception {
        order("1", NEW);
        machine.step();
        karaf.refused.put("bowline-a/3", "no");
        order("2", "bowline-a/3 bowline-b/1");

        machine.step();

        assertThat(state())
                .containsEntry("order", "2")
                .containsEntry("phase", "returned")
                .containsEntry("features", NEW)
                .containsEntry("kept", NEW);
    }

    @Test
    void aSwapTakesOneCallAndTheNextRequestCanUndoIt() throws Exception {
        commit("1", "bowline-b/1 acme-a/7", "acme-a/7");
        assertThat(karaf.calls).containsExactly("acme-a/7 bowline-b/1");
        assertThat(karaf.features).doesNotContainKey("bowline-a");

        commit("2", OLD, "");

        assertThat(karaf.features).doesNotContainKey("acme-a").containsEntry("bowline-a", "1");
    }

    @Test
    void aHangingModuleCausesARestartWithoutTheCache() throws Exception {
        karaf.hanging = "bowline-a/2";
        Properties order = order("1", NEW);
        order.setProperty("install.seconds", "1");
        write("order.properties", order);

        machine.step();

        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
        assertThat(state()).containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).startsWith("the features service did not respond");
    }

    @Test
    void aDeletedStateFileIsRewritten() throws Exception {
        commit("1", NEW, "");
        Files.delete(update.resolve("before.properties"));
        Files.delete(update.resolve("order.properties"));
        Files.delete(update.resolve("verdict.properties"));
        Files.delete(update.resolve("state.properties"));
        Files.delete(update);

        machine.step();

        assertThat(state()).containsEntry("phase", "watched").containsEntry("kept", NEW);
    }

    @Test
    void aFailingRollbackIsTriedThreeTimesBeforeARestartWithoutTheCache() throws Exception {
        order("1", NEW);
        machine.step();
        karaf.refused.put("bowline-a/1", "gone");
        verdict("1", false, "bad");

        machine.step();

        assertThat(karaf.calls).containsExactly(NEW, OLD, OLD, OLD);
        assertThat(kills).isEqualTo(1);
        assertThat(state().getProperty("reason")).isEqualTo("bad; the rollback failed: gone");
    }

    @Test
    void modulesAreNotCheckedDuringShutdown() throws Exception {
        order("1", NEW);
        machine.step();
        karaf.stopped.add("org.bowline.a");
        karaf.ending = true;
        time.pass(100);

        assertThatThrownBy(machine::step).isInstanceOf(InterruptedException.class);

        assertThat(state()).containsEntry("phase", "installed");
    }

    @Test
    void aMalformedRequestIsRejectedWithTheReason() throws Exception {
        order("1", "bowline-a");
        machine.step();

        assertThat(state()).containsEntry("order", "1").containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).contains("\"bowline-a\"", "name/version");
    }
}
