package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Takeover;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests crashes of followers and leaders during a rollout. */
class CrashTest {
    @TempDir
    Path base;

    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node canary;
    private Fleet.Node second;
    private Digest release;

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2", "edge-3");
        leader = group.get(0);
        canary = group.get(1);
        second = group.get(2);
        fleet.awaitUpToDate(leader);
        release = fleet.share(new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1"));
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private void assertDoneOnce() {
        leader.awaitRollout(State.DONE);
        for (Fleet.Node node : List.of(leader, canary, second)) {
            assertThat(node.installer.orders()).as(node.name).hasSize(1);
            assertThat(node.installer.features()).as(node.name).isEqualTo(CONTENT_NEXT);
        }
        assertThat(leader.view().history()).hasSize(1);
        assertThat(leader.view().history().get(0).outcome()).isEqualTo("Done on 3 of 3");
    }

    @Test
    void aLeaderThatRestartsAtEveryStepRepeatsNothing() throws Exception {
        List<Fleet.Node> inTurn = List.of(canary, second, leader);
        inTurn.forEach(node -> node.installer.sleep(true));
        leader.updates().start(release, 0, ADMIN);
        leader.restart();

        for (Fleet.Node busy : inTurn) {
            soon(() -> assertThat(leader.lane(busy).state()).isEqualTo(HostRollout.State.INSTALLING));
            leader.restart();
            busy.installer.sleep(false);
            soon(() -> assertThat(leader.lane(busy).state()).isEqualTo(HostRollout.State.DONE));
            leader.restart();
        }

        assertDoneOnce();
    }

    @Test
    void aRequestLostInAManualUpgradeIsSubmittedAgain() throws Exception {
        String agent = canary.installer.features();
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(canary.folder.resolve("order.properties")).exists());

        canary.installer.upgrade(agent);

        assertDoneOnce();
    }

    @Test
    void aRequestThatTheInstallerNeverAcceptsIsWithdrawn() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(canary.folder.resolve("order.properties")).exists());
        soon(() -> assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.INSTALLING));

        soon(() -> {
            fleet.skip(Duration.ofMinutes(1));
            assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.RETURNED);
        });

        leader.awaitRollout(State.ENDED);
        assertThat(leader.rollout().reason())
                .contains("edge-2 rolled back: The installer did not start the installation");
        assertThat(canary.folder.resolve("order.properties")).doesNotExist();
        canary.installer.sleep(false);
        assertThat(canary.installer.orders()).isEmpty();
    }

    @Test
    void aLeaderThatCrashesWhileTheCanaryInstallsResumesLater() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.INSTALLING));

        leader.stop();
        canary.installer.sleep(false);
        soon(() -> assertThat(canary.installer.phase()).isEqualTo("watched"));
        assertThat(second.installer.orders())
                .as("the rollout does not advance without a leader")
                .isEmpty();
        leader.restart();

        assertDoneOnce();
    }

    @Test
    void theRolloutContinuesAfterATakeover() throws Exception {
        second.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(leader.lane(second).state()).isEqualTo(HostRollout.State.INSTALLING));
        String id = leader.rollout().id();

        leader.leave();
        canary.group.loseLeader(Optional.of(Duration.ofSeconds(31)));
        second.group.loseLeader(Optional.of(Duration.ofSeconds(31)));
        Takeover takeover = canary.group.takeOver(ADMIN);
        second.group.onTakeover(takeover, canary.identity.id());
        second.installer.sleep(false);

        soon(() -> assertThat(canary.lane(second).state()).isEqualTo(HostRollout.State.DONE));
        fleet.whileTimePasses(() -> canary.assertRollout(State.DONE));
        assertThat(canary.rollout().id()).isEqualTo(id);
        assertThat(canary.view().history().get(0).outcome()).isEqualTo("Done on 2 of 3; not on edge-1");
        assertThat(canary.installer.orders()).hasSize(1);
        assertThat(second.installer.orders()).hasSize(1);
        assertThat(canary.view().wanted()).containsEntry("bowline-content", "0.1.1");
    }

    @Test
    void aCrashBetweenRecordingAndWritingARequestInstallsOnlyOnce() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        Path order = canary.folder.resolve("order.properties");
        soon(() -> assertThat(order).exists());

        canary.stop();
        Files.delete(order);
        canary.installer.sleep(false);
        canary.restart();

        assertDoneOnce();
    }

    @Test
    void aCrashBeforeTheInstallerAcceptsARequestDoesNotRepeatIt() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(canary.folder.resolve("order.properties")).exists());

        canary.restart();
        canary.installer.sleep(false);

        assertDoneOnce();
    }

    @Test
    void aHostThatCrashesBeforeItsVerdictSendsItAfterTheRestart() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(canary.folder.resolve("order.properties")).exists());

        canary.stop();
        canary.installer.sleep(false);
        soon(() -> assertThat(canary.installer.phase()).isEqualTo("installed"));
        assertThat(canary.folder.resolve("verdict.properties")).doesNotExist();
        canary.restart();

        assertDoneOnce();
    }

    @Test
    void aRollbackWhileTheModuleWasDownIsReportedLater() throws Exception {
        canary.installer.sleep(true);
        canary.installer.gate("activation failed");
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(canary.folder.resolve("order.properties")).exists());

        canary.stop();
        canary.installer.sleep(false);
        soon(() -> assertThat(canary.installer.phase()).isEqualTo("returned"));
        canary.restart();

        leader.awaitRollout(State.ENDED);
        assertThat(leader.rollout().reason()).contains("edge-2 rolled back: activation failed");
        assertThat(canary.installer.orders()).hasSize(1);
        assertThat(canary.recorded()).contains("update.install failed");
        assertThat(second.installer.orders()).isEmpty();
    }

    @Test
    void aCanaryThatWasTemporarilyUnreachableContinues() throws Exception {
        canary.installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.INSTALLING));

        canary.leave();
        fleet.whileTimePasses(() -> assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.AWAY));
        canary.installer.sleep(false);
        canary.comeBack();

        soon(() -> assertThat(leader.lane(canary).state()).isEqualTo(HostRollout.State.DONE));
        assertDoneOnce();
    }
}
