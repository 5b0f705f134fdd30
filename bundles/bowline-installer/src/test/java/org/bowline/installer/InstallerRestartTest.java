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
    void whatWasKeptComesBackAfterTheCacheIsLost() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());

        restart();

        assertThat(karaf.features).containsEntry("bowline-a", "2");
        assertThat(state()).containsEntry("phase", "watched").containsEntry("features", NEW);
    }

    @Test
    void aBundleThatDidNotResolveAtTheStartGetsASecondTry() throws Exception {
        commit("1", NEW, "");
        karaf.unresolved.add("org.bowline.b");

        restart();

        assertThat(karaf.look(Set.of()).active(Set.of()).versions()).containsKey("org.bowline.b");
        assertThat(kills).isZero();
    }

    @Test
    void aBundleThatAPowerCutTookComesBack() throws Exception {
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
    void whatComesBackMayLackWhatItHadWhenItWasKept() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        karaf.unsatisfied.add("org.bowline.b"); // as SSH is, where the operator took it out

        restart();

        assertThat(state())
                .containsEntry("phase", "watched")
                .containsEntry("reason", "")
                .containsEntry("features", NEW);
    }

    @Test
    void anOrderOutlivesThatItsPredecessorHangsInItsStop() throws Exception {
        commit("1", NEW, "");
        karaf.stuck = "bowline-a/2";
        orderWithinASecond("2", "bowline-a/3 bowline-b/1");
        machine.step();
        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();
        assertThat(state()).containsEntry("phase", "installing").containsEntry("features", "");

        karaf.startAnew(OLD);
        restart();
        machine.step();

        assertThat(state())
                .containsEntry("order", "2")
                .containsEntry("phase", "installed")
                .containsEntry("features", "bowline-a/3 bowline-b/1");
        assertThat(kills).isEqualTo(1);
    }

    @Test
    void whereEvenThatHangsTheOrderReturns() throws Exception {
        karaf.stuck = "bowline-a/1";
        orderWithinASecond("1", NEW);
        machine.step();
        karaf.startAnew(OLD);
        karaf.stuck = "bowline-a/1";
        restart();

        machine.step();

        assertThat(kills).isEqualTo(2);
        assertThat(state()).containsEntry("phase", "returned");
        assertThat(state().getProperty("reason")).endsWith("org.bowline.a 1 hangs in its stop");
    }

    @Test
    void anOrderGetsAnAgentThatDoesNotComeUpOutOfThat() throws Exception {
        commit("1", NEW, "");
        karaf.started = false;
        restart();
        time.pass(181);
        machine.step();
        assertThat(kills).as("nobody waits for anything").isZero();

        order("2", "bowline-a/3 bowline-b/1");
        machine.step();
        assertThat(kills).isEqualTo(1);
        assertThat(update.resolve("clean-cache")).exists();

        karaf.started = true;
        karaf.startAnew(OLD);
        restart();
        machine.step();
        assertThat(state()).containsEntry("order", "2").containsEntry("phase", "installed");
    }

    private void orderWithinASecond(String id, String features) throws IOException {
        Properties order = order(id, features);
        order.setProperty("install.seconds", "1");
        write("order.properties", order);
    }

    @Test
    void whatCannotComeBackAfterTheCacheIsLostIsSaidToHaveFailed() throws Exception {
        commit("1", NEW, "");
        karaf.features.putAll(FeatureVersions.parse(OLD).versions());
        karaf.refused.put("bowline-a/2", "gone");

        restart();
        restart();

        assertThat(state())
                .containsEntry("phase", "failed")
                .containsEntry("reason", "what was kept could not be brought back: gone")
                .containsEntry("features", OLD);
    }

    @Test
    void anotherProductBringsItsOwnFeatures() throws Exception {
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
    void anOrderThatWasCutOffEndsOnTheNewSet(String step) throws Exception {
        cutOff(step, NEW);

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "installed").containsEntry("features", NEW);
        assertThat(karaf.features).containsEntry("bowline-a", "2");
    }

    @Test
    void aReturnThatWasCutOffGoesOn() throws Exception {
        karaf.failures.put("bowline-a/2", "bad");
        cutOff("returning", NEW);

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
        assertThat(state().getProperty("reason")).contains("bad");
    }

    @Test
    void aPlugInGoesWithAReturnThatWasCutOff() throws Exception {
        karaf.failures.put("acme-a/7", "bad");
        cutOff("returning", OLD + " acme-a/7");

        restart();
        machine.step();

        assertThat(karaf.features).doesNotContainKey("acme-a");
        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
    }

    @Test
    void aPlugInThatEndsTheAgentAgainAndAgainGoes() throws Exception {
        cutOff("after-call", OLD + " acme-a/7");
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
    void aHalfStateIsAskedForAgainUntilItHolds() throws Exception {
        karaf.halfDone.addAll(List.of(1, 2, 3));
        cutOff("after-call", NEW);

        restart();
        machine.step();

        assertThat(karaf.calls).containsExactly(NEW, NEW, NEW, NEW);
        assertThat(state()).containsEntry("phase", "installed");
    }

    @Test
    void anOrderThatEndsTheAgentAgainAndAgainIsReturned() throws Exception {
        cutOff("gate", NEW);
        for (int i = 0; i < 3; i++) {
            halts.add("gate");
            restart();
            assertThatThrownBy(machine::step).isInstanceOf(Killed.class);
        }
        halts.clear();

        restart();
        machine.step();

        assertThat(state()).containsEntry("phase", "returned").containsEntry("features", OLD);
        assertThat(state().getProperty("reason")).contains("ended 4 times");
    }

    @Test
    void anAgentThatDoesNotComeUpWithAnOpenOrderStartsWithoutTheCache() throws Exception {
        cutOff("installed", NEW);
        karaf.started = false;
        machine = start();
        machine.step();
        assertThat(kills).isZero();

        time.pass(61);
        machine.step();

        assertThat(kills).isEqualTo(1);
        assertThat(state())
                .containsEntry("phase", "returned")
                .as("nothing is back before the next start")
                .containsEntry("features", "");
    }

    @Test
    void anOrderIsNotReturnedBeforeTheCacheIsGivenUp() throws Exception {
        cutOff("installed", NEW);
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
    void anOrderThatEndsTheAgentAtEachStartIsGotRidOfWithTheCache() throws Exception {
        cutOff("after-call", NEW);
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
    void aStartCountsOnceHoweverLongItTakes() throws Exception {
        cutOff("after-call", NEW);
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
