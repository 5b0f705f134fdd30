package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.BUILT_IN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.plan.Approval;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts that missed a rollout or lost their state. */
class LateHostsTest {
    @TempDir
    Path base;

    private final byte[] release;
    private final ReleaseBuilder.Publisher acme = new ReleaseBuilder.Publisher();
    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node follower;

    LateHostsTest() {
        release = new ReleaseBuilder("0.1.1", 2)
                .module("bowline-content", "0.1.1")
                .signed(acme);
    }

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2");
        leader = group.get(0);
        follower = group.get(1);
        group.forEach(this::trust);
        fleet.awaitUpToDate(leader);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private void trust(Fleet.Node node) {
        acme.install(node.publishers, "acme");
    }

    private void rollOut() throws Exception {
        rollOut(State.DONE);
    }

    private void rollOut(State end) throws Exception {
        leader.updates().start(fleet.share(release), 0, ADMIN);
        fleet.whileTimePasses(() -> leader.assertRollout(end));
    }

    private void awaitNext(Fleet.Node node) {
        soon(() -> assertThat(node.installer.features()).isEqualTo(CONTENT_NEXT));
        soon(() -> assertThat(leader.state(node).upToDate()).contains(true));
    }

    @Test
    void aHostThatWasUnreachableDuringTheRolloutCatchesUp() throws Exception {
        follower.leave();
        rollOut();
        assertThat(leader.view().history().get(0).outcome()).isEqualTo("Done on 1 of 2; not on edge-2");
        assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.AWAY);
        assertThat(leader.state(follower).upToDate()).contains(false);

        follower.comeBack();

        awaitNext(follower);
        assertThat(follower.installer.orders()).hasSize(1);
        assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.DONE);
        assertThat(leader.lane(follower).reason()).isEmpty();
    }

    @Test
    void aHostThatMissedARolloutAndItsRollbackInstallsNothing() throws Exception {
        follower.leave();
        rollOut();
        leader.updates().rollBack(Approval.ANY, ADMIN);
        fleet.whileTimePasses(() -> leader.assertRollout(State.DONE));

        follower.comeBack();

        fleet.awaitUpToDate(leader);
        assertThat(follower.installer.orders()).isEmpty();
    }

    @Test
    void aHostThatReconnectsOrJoinsDuringARollbackSkipsTheRolledBackRelease() throws Exception {
        follower.leave();
        rollOut();
        leader.installer.sleep(true);
        leader.updates().rollBack(Approval.ANY, ADMIN);
        follower.comeBack();
        Fleet.Node late = fleet.host("edge-3");
        trust(late);
        late.updates()
                .start(
                        fleet.share(new ReleaseBuilder("0.1.5", 1)
                                .module("bowline-audit", "0.1.5")
                                .signed(acme)),
                        0,
                        ADMIN);
        late.awaitRollout(State.DONE);

        fleet.share(release);
        late.follow(leader);

        soon(() -> assertThat(late.installer.orders()).hasSize(2));
        assertThat(late.installer.orders().get(1)).containsEntry("features", BUILT_IN);
        assertThat(follower.installer.orders()).isEmpty();
        leader.installer.sleep(false);
        leader.awaitRollout(State.DONE);
        fleet.awaitUpToDate(leader);
    }

    @Test
    void aHostThatJoinsLaterInstallsTheRelease() throws Exception {
        rollOut();

        Fleet.Node late = fleet.host("edge-3");
        trust(late);
        fleet.share(release);
        late.follow(leader);

        awaitNext(late);
    }

    @Test
    void aHostThatJoinsDuringARolloutInstallsTheReleaseAfterwards() throws Exception {
        follower.installer.sleep(true);
        leader.updates().start(fleet.share(release), 0, ADMIN);
        soon(() -> assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.INSTALLING));

        Fleet.Node late = fleet.host("edge-3");
        trust(late);
        fleet.share(release);
        late.follow(leader);
        soon(() -> assertThat(leader.state(late).upToDate()).contains(true));
        assertThat(late.installer.orders())
                .as("the new host waits until the rollout completes")
                .isEmpty();

        follower.installer.sleep(false);
        awaitNext(late);
    }

    @Test
    void aHostThatLostItsFilesKeepsItsModulesAndCanBeUpdated() throws Exception {
        rollOut();

        follower.loseFiles();
        follower.comeBack();
        awaitNext(follower);

        leader.updates()
                .start(
                        fleet.share(new ReleaseBuilder("0.1.2", 3)
                                .module("bowline-audit", "0.1.2")
                                .signed(acme)),
                        0,
                        ADMIN);
        leader.awaitRollout(State.DONE);
        assertThat(follower.installer.features()).contains("bowline-content/0.1.1", "bowline-audit/0.1.2");
        assertThat(follower.folder.resolve("repository/org/bowline/org.bowline.content/0.1.1"))
                .as("the required files are staged again")
                .exists();
    }

    @Test
    void aHostThatLostEverythingReinstallsTheRelease() throws Exception {
        rollOut();

        follower.loseAll();
        follower.comeBack();

        awaitNext(follower);
        assertThat(follower.installer.orders()).hasSize(2);
    }

    @Test
    void aHostThatLostItsFilesDuringARolloutStartsOver() throws Exception {
        follower.installer.sleep(true);
        leader.updates().start(fleet.share(release), 0, ADMIN);
        soon(() -> assertThat(follower.folder.resolve("order.properties")).exists());

        follower.loseFiles();
        follower.installer.sleep(false);
        follower.comeBack();

        leader.awaitRollout(State.DONE);
        assertThat(follower.installer.orders()).hasSize(1);
        awaitNext(follower);
    }

    @Test
    void aCorruptStateFileIsReplaced() throws Exception {
        rollOut();
        String before = follower.installer.orders().get(0).getProperty("id");
        follower.stop();
        Files.writeString(follower.folder.resolve("host.json"), "{\"count\":");
        follower.comeBack();

        leader.updates().rollBack(Approval.ANY, ADMIN);

        leader.awaitRollout(State.DONE);
        assertThat(follower.installer.features()).isEqualTo(BUILT_IN);
        assertThat(follower.installer.orders().get(1).getProperty("id")).isNotEqualTo(before);
    }

    @Test
    void aHostReportsThatItIsWaitingForContent() throws Exception {
        leader.content.hold(release);
        leader.content.list(release);
        Digest digest = MemoryContent.digest(release);
        leader.updates().start(digest, 0, ADMIN);
        soon(() -> assertThat(leader.lane(follower).reason())
                .contains("Waiting for content " + digest.hex().substring(0, 12)));
        assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.STAGING);

        follower.content.hold(release);

        leader.awaitRollout(State.DONE);
    }

    @Test
    void aHostRefusesTheReleaseUntilThePublisherKeyIsInstalled() throws Exception {
        Fleet.Node keyless = fleet.host("edge-3");
        keyless.follow(leader);
        Files.delete(keyless.publishers.resolve("acme.pem"));
        fleet.awaitUpToDate(leader);

        leader.updates().start(fleet.share(release), 0, ADMIN);

        leader.awaitRollout(State.STOPPED);
        assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.DONE);
        assertThat(leader.lane(keyless).state()).isEqualTo(HostRollout.State.REFUSED);
        assertThat(leader.rollout().reason())
                .contains("edge-3 refused the release: No *.pem file in etc/publishers contains a key");
        assertThat(keyless.installer.orders()).isEmpty();
        assertThat(leader.installer.orders()).isEmpty();

        trust(keyless);
        soon(() -> assertThat(leader.lane(keyless).state()).isEqualTo(HostRollout.State.DONE));
        leader.updates().resume(ADMIN);
        leader.awaitRollout(State.DONE);
    }

    @Test
    void aHostThatRollsBackAfterCompletionReportsItAndRetriesInTheNextRollout() throws Exception {
        follower.installer.watch(true);
        rollOut();

        follower.installer.fail("it stopped");

        soon(() -> assertThat(leader.state(follower).reason()).contains("it stopped"));
        assertThat(leader.state(follower).upToDate()).contains(false);
        assertThat(leader.rollout().state())
                .as("the rollout has already completed")
                .isEqualTo(State.DONE);
        assertThat(follower.updates().problem()).hasValueSatisfying(problem -> {
            assertThat(problem.detail()).contains("it stopped");
            assertThat(problem.fix()).contains("start a new one");
        });
        follower.restart();
        soon(() -> assertThat(follower.state(follower).reason()).contains("it stopped"));
        assertThat(follower.installer.orders())
                .as("there is no automatic retry")
                .hasSize(1);

        rollOut();

        awaitNext(follower);
        assertThat(leader.installer.orders())
                .as("the leader already had the release")
                .hasSize(1);
    }

    @Test
    void aHostWhoseFailureWasToleratedIsUpdatedByARepeatedRollout() throws Exception {
        follower.installer.gate("activation failed");
        leader.updates().start(fleet.share(release), 1, ADMIN);
        fleet.whileTimePasses(() -> leader.assertRollout(State.DONE));
        assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.RETURNED);

        rollOut(State.ENDED);
        awaitNext(leader);

        follower.installer.gate("");
        rollOut();
        awaitNext(follower);
        assertThat(leader.installer.orders())
                .as("the leader already had the release")
                .hasSize(1);
    }

    @Test
    void aHostThatIsUnlinkedDuringARolloutRevertsToItsPreviousModules() throws Exception {
        follower.installer.sleep(true);
        leader.updates().start(fleet.share(release), 0, ADMIN);
        soon(() -> assertThat(leader.lane(follower).state()).isEqualTo(HostRollout.State.INSTALLING));

        unlink(follower);
        leader.awaitRollout(State.DONE);
        assertThat(leader.rollout().lanes()).hasSize(1);
        leader.leave(); // the leader no longer connects to the unlinked host
        follower.installer.sleep(false);

        fleet.whileTimePasses(
                () -> assertThat(follower.state(follower).upToDate()).contains(true));
        assertThat(follower.installer.features()).as("the previous features").isEqualTo(BUILT_IN);
    }

    @Test
    void aHostThatIsUnlinkedAfterARolloutKeepsTheRelease() throws Exception {
        rollOut();

        soon(() -> assertThat(follower.folder.resolve("host.json"))
                .content()
                .contains("\"has\":{\"parts\":[{\"feature\":\"bowline-content\""));
        unlink(follower);

        soon(() -> assertThat(follower.view().wanted()).containsEntry("bowline-content", "0.1.1"));
        assertThat(follower.installer.features()).isEqualTo(CONTENT_NEXT);
    }

    @Test
    void aHostThatIsUnlinkedDuringMonitoringKeepsTheRelease() throws Exception {
        follower.installer.watch(true);
        rollOut();

        unlink(follower);

        soon(() -> assertThat(follower.view().wanted()).containsEntry("bowline-content", "0.1.1"));
        assertThat(follower.installer.orders()).hasSize(1);
    }

    private void unlink(Fleet.Node node) throws Exception {
        leader.group.commit(Commit.of(ADMIN, new Change.Expel(node.identity.id(), 0)));
        node.group.leave();
    }
}
