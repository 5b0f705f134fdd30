package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.testkit.PlanLines;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rollouts end to end, using the complete update module. */
class RolloutTest {
    @TempDir
    Path base;

    private Fleet fleet;

    @BeforeEach
    void begin() {
        fleet = new Fleet(base);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private static ReleaseBuilder next() {
        return new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1");
    }

    @Test
    void aStandaloneHostInstallsTheRequestedRelease() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        Digest release = fleet.share(next());

        String id = host.updates().start(release, 0, ADMIN);

        host.awaitRollout(State.DONE);
        assertThat(host.rollout().id()).isEqualTo(id);
        assertThat(host.installer.features()).isEqualTo(CONTENT_NEXT);
        assertThat(host.view().wanted()).containsEntry("bowline-content", "0.1.1");
        assertThat(host.view().history().get(0).outcome()).isEqualTo("Done on 1 of 1");
        assertThat(host.view().history().get(0).signedBy()).containsExactly(fleet.publisher.id());
        assertThat(host.recorded()).containsExactlyInAnyOrder("update.start done", "update.install done");
        assertThat(host.installer.orders().get(0))
                .containsEntry("bundles", "org.bowline.content/0.1.1")
                .containsEntry("repositories", "mvn:org.bowline.release/bowline/0.1.1/xml/features");
        assertThat(host.folder.resolve(
                        "repository/org/bowline/org.bowline.content/0.1.1/org.bowline.content-0.1.1.jar"))
                .exists();
    }

    @Test
    void chosenHostsGoFirst() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3");
        Fleet.Node leader = all.get(0);
        Digest release = fleet.share(next());
        Set<HostId> first = Set.of(leader.identity.id(), all.get(2).identity.id());
        fleet.awaitUpToDate(leader);
        leader.installer.sleep(true);
        Set<HostId> stranger = Set.of(new HostId("a".repeat(26)));
        Fleet.refused(Refusal.HOST_UNKNOWN, () -> leader.updates().start(release, 0, stranger, Approval.ANY, ADMIN));
        fleet.board.reachable(all.get(2).identity.id(), false);
        Fleet.refused(Refusal.PEER_UNREACHABLE, () -> leader.updates().start(release, 0, first, Approval.ANY, ADMIN));
        fleet.board.reachable(all.get(2).identity.id(), true);

        assertThat(PlanLines.of(leader.updates().plan(release, first), "Rollout order"))
                .containsExactly("Canary: edge-1", "Canary: edge-3", "Wave 1: edge-2");
        Approval otherOrder = Approval.of(leader.updates().plan(release));
        Fleet.refused(Refusal.PLAN_CHANGED, () -> leader.updates().start(release, 0, first, otherOrder, ADMIN));
        leader.updates().start(release, 0, first, Approval.ANY, ADMIN);

        soon(() -> assertThat(leader.lane(leader).state()).isEqualTo(HostRollout.State.INSTALLING));
        assertThat(all.get(1).installer.orders()).isEmpty();
        leader.installer.sleep(false);
        soon(() -> assertThat(all).allMatch(node -> node.installer.features().equals(CONTENT_NEXT)));
    }

    @Test
    void aChangeOfHealthChangesThePlanOnlyIfAHostMovesToAnotherWave() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3", "edge-4");
        Fleet.Node leader = all.get(0);
        Digest release = fleet.share(next());
        fleet.awaitUpToDate(leader);
        String confirmed = leader.updates().plan(release).fingerprint();

        fleet.board.reachable(all.get(2).identity.id(), false);
        assertThat(leader.updates().plan(release).fingerprint()).isEqualTo(confirmed);

        fleet.board.reachable(all.get(1).identity.id(), false); // the canary
        assertThat(leader.updates().plan(release).fingerprint()).isNotEqualTo(confirmed);
    }

    @Test
    void aReleaseThatBreaksTheLocalUiIsRolledBack() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.uiResponds = () -> host.installer.orders().isEmpty();

        host.updates().start(fleet.share(next()), 0, ADMIN);

        fleet.whileTimePasses(() -> host.assertRollout(State.ENDED));
        assertThat(host.rollout().reason().orElseThrow()).contains("Local UI");
        assertThat(host.installer.features()).isEqualTo(Fleet.BUILT_IN);
    }

    @Test
    void aLocalUiThatWasAlreadyDownDoesNotBlockTheRollout() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.uiResponds = () -> false;

        host.updates().start(fleet.share(next()), 0, ADMIN);

        host.awaitRollout(State.DONE);
    }

    @Test
    void followersGoBeforeTheLeader() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3");
        Fleet.Node leader = all.get(0);
        Digest release = fleet.share(next());
        soon(() -> assertThat(leader.view().hosts())
                .allMatch(host -> host.upToDate().isPresent()));

        Plan plan = leader.updates().plan(release);
        leader.updates().start(release, 0, ADMIN);

        assertThat(PlanLines.of(plan, "Rollout order"))
                .containsExactly("Canary: edge-2", "Wave 1: edge-3", "Wave 2: edge-1");
        assertThat(PlanLines.of(plan, "")).contains("Grade: hot");
        assertThat(plan.refused()).isEmpty();
        leader.awaitRollout(State.DONE);
        assertThat(leader.rollout().lanes()).extracting(HostRollout::state).containsOnly(HostRollout.State.DONE);
        assertThat(all).allMatch(node -> node.installer.features().equals(CONTENT_NEXT));
        soon(() -> assertThat(all.get(1).view().hosts())
                .allMatch(host -> host.upToDate().orElse(false)));
    }
}
