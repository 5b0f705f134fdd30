package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.BUILT_IN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.RolloutView.State;
import org.bowline.api.update.UpdatesView;
import org.bowline.testkit.PlanLines;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rolling back, pausing and resuming at each stage of a rollout. */
class RollBackTest {
    @TempDir
    Path base;

    private Fleet fleet;
    private List<Fleet.Node> all; // in update order
    private Fleet.Node leader;

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base, Duration.ZERO, 1);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2", "edge-3");
        leader = group.get(0);
        all = List.of(group.get(1), group.get(2), leader);
        fleet.awaitUpToDate(leader);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private Digest next() {
        return fleet.share(new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1"));
    }

    private void awaitLane(Fleet.Node node, HostRollout.State state) {
        soon(() -> assertThat(leader.lane(node).state()).isEqualTo(state));
    }

    private void assertOnlyBuiltInFeatures() {
        assertThat(all).extracting(node -> node.installer.features()).containsOnly(BUILT_IN);
        fleet.awaitUpToDate(leader);
        assertThat(leader.view().wanted()).isEmpty();
    }

    private List<String> history() {
        return leader.view().history().stream()
                .map(line -> line.title() + ": " + line.outcome())
                .toList();
    }

    @ParameterizedTest(name = "{0} hosts are done and the next one is installing")
    @ValueSource(ints = {0, 1, 2})
    void aRollbackDuringARolloutRestoresAllHosts(int done) throws Exception {
        Fleet.Node busy = all.get(done);
        busy.installer.sleep(true);
        leader.updates().start(next(), 0, ADMIN);
        awaitLane(busy, HostRollout.State.INSTALLING);
        assertThat(all.subList(0, done))
                .allMatch(node -> node.installer.features().equals(CONTENT_NEXT));

        String id = leader.updates().rollBack(Approval.ANY, ADMIN);
        busy.installer.sleep(false);

        leader.awaitRollout(State.DONE);
        assertThat(leader.rollout().id()).isEqualTo(id);
        assertThat(leader.rollout().release()).isEmpty();
        assertThat(leader.rollout().lanes()).extracting(HostRollout::state).containsOnly(HostRollout.State.DONE);
        assertOnlyBuiltInFeatures();
        assertThat(history())
                .containsExactly("rollback of bowline 0.1.1: Done on 3 of 3", "bowline 0.1.1: Rolled back");
        for (Fleet.Node never : all.subList(done + 1, 3)) {
            assertThat(never.installer.orders()).as(never.name).isEmpty();
        }
    }

    @Test
    void aRollbackAfterARolloutRestoresAllHosts() throws Exception {
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.DONE);

        Plan plan = leader.updates().planRollBack();
        leader.updates().rollBack(Approval.ANY, ADMIN);

        assertThat(plan.title()).isEqualTo("Roll back bowline 0.1.1");
        assertThat(plan.refused()).isEmpty();
        assertThat(PlanLines.of(plan, "Rollout order"))
                .containsExactly("Canary: edge-2", "Wave 1: edge-3", "Wave 2: edge-1");
        assertThat(PlanLines.of(plan, "Modules")).containsExactly("bowline-content: 0.1.1 -> 0.1.0, hot");
        leader.awaitRollout(State.DONE);
        assertOnlyBuiltInFeatures();
        assertThat(history())
                .containsExactly("rollback of bowline 0.1.1: Done on 3 of 3", "bowline 0.1.1: Rolled back");

        refused(Refusal.NO_ROLLOUT, () -> leader.updates().rollBack(Approval.ANY, ADMIN));
    }

    @Test
    void rollingBackAStoppedRolloutRestoresTheUpdatedHosts() throws Exception {
        all.get(1).installer.gate("activation failed");
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.STOPPED);
        assertThat(leader.rollout().reason()).contains("edge-3 rolled back: activation failed");
        assertThat(all.get(0).installer.features()).isEqualTo(CONTENT_NEXT);

        leader.updates().rollBack(Approval.ANY, ADMIN);

        leader.awaitRollout(State.DONE);
        assertOnlyBuiltInFeatures();
        assertThat(leader.installer.orders()).isEmpty();
        assertThat(history().get(1)).isEqualTo("bowline 0.1.1: Rolled back");
    }

    @Test
    void aStoppedRolloutCanBeResumedOnceTheCauseIsFixed() throws Exception {
        all.get(1).installer.gate("activation failed");
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.STOPPED);

        all.get(1).installer.gate("");
        leader.updates().resume(ADMIN);

        leader.awaitRollout(State.DONE);
        assertThat(all).extracting(node -> node.installer.features()).containsOnly(CONTENT_NEXT);
        assertThat(all.get(0).installer.orders())
                .as("the canary already had the release")
                .hasSize(1);
        assertThat(all.get(1).installer.orders()).hasSize(2);
        assertThat(history()).containsExactly("bowline 0.1.1: Done on 3 of 3");
    }

    @Test
    void aHostThatFailsToRollBackStopsTheRollbackAndCanRetry() throws Exception {
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.DONE);
        all.get(0).installer.gate("the disk is full");

        leader.updates().rollBack(Approval.ANY, ADMIN);

        leader.awaitRollout(State.STOPPED);
        assertThat(leader.rollout().reason()).contains("edge-2 rolled back: the disk is full");
        assertThat(all.get(0).installer.features()).isEqualTo(CONTENT_NEXT);
        all.get(0).installer.gate("");
        leader.updates().resume(ADMIN);
        leader.awaitRollout(State.DONE);
        assertOnlyBuiltInFeatures();
    }

    @Test
    void aHostKeepsItsReleaseUntilItsTurnToRollBack() throws Exception {
        leader.installer.gate("activation failed");
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.STOPPED);
        all.get(0).installer.sleep(true);

        leader.updates().rollBack(Approval.ANY, ADMIN);

        awaitLane(all.get(0), HostRollout.State.INSTALLING);
        assertThat(all.get(1).installer.features()).isEqualTo(CONTENT_NEXT);
        assertThat(all.get(1).installer.orders()).hasSize(1);
        all.get(0).installer.sleep(false);
        leader.awaitRollout(State.DONE);
        assertOnlyBuiltInFeatures();
    }

    @Test
    void aSecondRollbackDoesNotReinstallAnIncompleteRollout() throws Exception {
        all.get(1).installer.gate("activation failed");
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.STOPPED);
        leader.updates().rollBack(Approval.ANY, ADMIN);
        leader.awaitRollout(State.DONE);

        refused(Refusal.NO_ROLLOUT, () -> leader.updates().rollBack(Approval.ANY, ADMIN));

        assertOnlyBuiltInFeatures();
    }

    @Test
    void aStoppedRolloutThatCannotBeRolledBackCanBeSuperseded() throws Exception {
        all.get(1).installer.gate("bowline-content/0.1.1", "activation failed");
        leader.updates()
                .start(
                        fleet.share(new ReleaseBuilder("0.1.1", 2)
                                .module("bowline-content", "0.1.1")
                                .noWayBack()),
                        0,
                        ADMIN);
        leader.awaitRollout(State.STOPPED);
        refused(Refusal.NO_WAY_BACK, () -> leader.updates().rollBack(Approval.ANY, ADMIN));

        leader.updates()
                .start(fleet.share(new ReleaseBuilder("0.1.2", 3).module("bowline-content", "0.1.2")), 0, ADMIN);

        leader.awaitRollout(State.DONE);
        assertThat(all).allMatch(node -> node.installer.features().contains("content/0.1.2"));
        refused(Refusal.NO_WAY_BACK, () -> leader.updates().rollBack(Approval.ANY, ADMIN));
        assertThat(history())
                .containsExactly(
                        "bowline 0.1.2: Done on 3 of 3", "bowline 0.1.1: edge-3 rolled back: activation failed");
    }

    @Test
    void aHostKeepsAnIrreversibleReleaseIfTheNextOneFails() throws Exception {
        all.get(1).installer.gate("activation failed");
        leader.updates()
                .start(
                        fleet.share(new ReleaseBuilder("0.1.1", 2)
                                .module("bowline-content", "0.1.1")
                                .noWayBack()),
                        0,
                        ADMIN);
        leader.awaitRollout(State.STOPPED);
        all.get(0).installer.gate("activation failed too");

        leader.updates()
                .start(fleet.share(new ReleaseBuilder("0.1.2", 3).module("bowline-content", "0.1.2")), 0, ADMIN);

        leader.awaitRollout(State.ENDED);
        soon(() -> assertThat(leader.view().hosts())
                .extracting(host -> host.reason().orElse(""))
                .anyMatch(reason -> reason.contains("cannot be rolled back")));
        assertThat(all.get(0).installer.features()).isEqualTo(CONTENT_NEXT);
    }

    @Test
    void releasesThatNoRollbackNeedsAreDeleted() throws Exception {
        for (int next = 1; next <= 3; next++) {
            String version = "0.1." + next;
            ReleaseBuilder release = new ReleaseBuilder(version, next + 1).module("bowline-content", version);
            leader.updates().start(fleet.share(release), 0, ADMIN);
            leader.awaitRollout(State.DONE);
        }

        for (Fleet.Node node : all) {
            await().ignoreExceptions() // files may be deleted during the listing
                    .until(() -> files(node.folder.resolve("releases")).size() == 2);
            assertThat(files(node.folder.resolve("repository")))
                    .allMatch(file -> !file.toString().contains("0.1.1"));
        }
    }

    @Test
    void theInstallersFallbackReleaseIsNotDeleted() throws Exception {
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.DONE);
        soon(() -> assertThat(all).allMatch(node -> node.installer.phase().equals("watched")));

        for (int again = 2; again <= 3; again++) {
            ReleaseBuilder sameModule =
                    new ReleaseBuilder("0.1." + again, again + 1).module("bowline-content", "0.1.1");
            leader.updates().start(fleet.share(sameModule), 0, ADMIN);
            leader.awaitRollout(State.DONE);
        }

        assertThat(all)
                .as("no new request was needed, so the installer knows only the first release")
                .allMatch(node -> node.installer.orders().size() == 1)
                .allMatch(node -> files(node.folder.resolve("releases")).size() == 1)
                .allMatch(node -> files(node.folder.resolve("repository")).size() == 2);
    }

    private static List<Path> files(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRollbackIsRefusedIfThereIsNothingToUndo() throws Exception {
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().rollBack(Approval.ANY, ADMIN));
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().planRollBack());
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().pause(ADMIN));
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().resume(ADMIN));

        all.get(0).installer.gate("activation failed");
        leader.updates().start(next(), 0, ADMIN);
        leader.awaitRollout(State.ENDED);

        refused(Refusal.NO_ROLLOUT, () -> leader.updates().rollBack(Approval.ANY, ADMIN));
        refused(Refusal.NO_ROLLOUT, () -> leader.updates().resume(ADMIN));
    }

    @Test
    void anIrreversibleReleaseCannotBeRolledBack() throws Exception {
        Digest release = fleet.share(new ReleaseBuilder("0.1.1", 2)
                .module("bowline-content", "0.1.1")
                .noWayBack());
        leader.updates().start(release, 0, ADMIN);
        leader.awaitRollout(State.DONE);

        refused(Refusal.NO_WAY_BACK, () -> leader.updates().rollBack(Approval.ANY, ADMIN));

        assertThat(leader.updates().planRollBack().refused().map(Reason::refusal))
                .contains(Refusal.NO_WAY_BACK);
        assertThat(all).allMatch(node -> node.installer.features().equals(CONTENT_NEXT));
    }

    @Test
    void theFailureLimitSurvivesALeaderRestart() throws Exception {
        all.get(1).installer.gate("activation failed");
        all.get(0).installer.sleep(true);
        leader.updates().start(next(), 1, ADMIN);
        awaitLane(all.get(0), HostRollout.State.INSTALLING);

        leader.restart(); // the restarted leader knows only the replicated state
        all.get(0).installer.sleep(false);

        leader.awaitRollout(State.DONE);
        assertThat(leader.lane(all.get(1)).state()).isEqualTo(HostRollout.State.RETURNED);
        assertThat(leader.view().history().get(0).outcome()).isEqualTo("Done on 2 of 3; not on " + all.get(1).name);
        assertThat(leader.audit.events()).anyMatch(event -> event.detail().endsWith("failures allowed: 1"));
    }

    @Test
    void aRolloutThatIsPausedAndResumedAtEachHostCompletes() throws Exception {
        all.forEach(node -> node.installer.sleep(true));
        leader.updates().start(next(), 0, ADMIN);
        for (int at = 0; at < 3; at++) {
            Fleet.Node busy = all.get(at);
            awaitLane(busy, HostRollout.State.INSTALLING);

            leader.updates().pause(ADMIN);
            busy.installer.sleep(false);

            awaitLane(busy, HostRollout.State.DONE);
            RolloutView paused = leader.rollout();
            assertThat(paused.state()).isEqualTo(State.PAUSED);
            assertThat(paused.reason()).contains("Paused by admin");
            leader.restart(); // makes the leader re-evaluate the rollout
            for (Fleet.Node later : all.subList(at + 1, 3)) {
                assertThat(leader.lane(later).state()).isEqualTo(HostRollout.State.WAITING);
                assertThat(later.folder.resolve("order.properties")).doesNotExist();
            }
            leader.updates().resume(ADMIN);
        }

        leader.awaitRollout(State.DONE);
        assertThat(all).allMatch(node -> node.installer.orders().size() == 1);
        assertThat(leader.view().history())
                .extracting(UpdatesView.HistoryEntry::outcome)
                .containsExactly("Done on 3 of 3");
    }
}
