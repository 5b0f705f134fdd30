package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.api.update.UpdatesView;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.PlanLines;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.release.ReleaseBuilder;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests which rollout requests are accepted or refused, and how they are audited. */
class RolloutRequestsTest {
    private static final Digest DIGEST = new Digest(Digest.PREFIX + "a".repeat(64));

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

    private static ReleaseBuilder next(String version, long sequence) {
        return new ReleaseBuilder(version, sequence).module("bowline-content", version);
    }

    @Test
    void thePlanDescribesTheRolloutWithoutChangingAnything() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3", "edge-4");
        Fleet.Node leader = all.get(0);
        fleet.awaitUpToDate(leader);
        Files.delete(all.get(2).publishers.resolve("acme.pem"));
        all.get(2).restart();
        all.get(3).leave();
        Digest release =
                fleet.share(next("0.1.1", 2).module("bowline-audit", "0.1.3").noWayBack());
        soon(() -> assertThat(steps(leader, release))
                .containsExactly(
                        "Canary edge-2",
                        "Wave 1 edge-3 The host does not have this publisher's key and will refuse the release",
                        "Wave 1 edge-4 The host is unreachable and will be updated when it reconnects",
                        "Wave 2 edge-1"));
        long revision = leader.group.view().revision();

        Plan plan = leader.updates().plan(release);

        assertThat(plan.title()).isEqualTo("Roll out bowline 0.1.1");
        assertThat(PlanLines.of(plan, "")).contains("Grade: warm");
        assertThat(PlanLines.of(plan, "Modules"))
                .containsExactlyInAnyOrder(
                        "bowline-audit: 0.1.0 -> 0.1.3, warm", "bowline-content: 0.1.0 -> 0.1.1, hot");
        assertThat(plan.warnings()).anyMatch(line -> line.contains("cannot be rolled back"));
        assertThat(plan.refused()).isEmpty();
        assertThat(leader.group.view().revision()).isEqualTo(revision);
        assertThat(all).allMatch(node -> node.installer.orders().isEmpty());
    }

    private static List<String> steps(Fleet.Node leader, Digest release) {
        try {
            return leader.updates().plan(release).changes().stream()
                    .filter(change -> change.section().equals("Rollout order"))
                    .map(step -> String.join(" ", step.subject(), step.what(), step.note())
                            .strip())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aSignedReleaseIsNotInstalledUntilItIsRequested() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
        long revision = all.get(0).group.view().revision();
        fleet.share(next("0.1.1", 2));

        for (Fleet.Node node : all) {
            soon(() -> assertThat(node.view().releases()).hasSize(1));
            assertThat(node.view().releases().get(0).refused()).isEmpty();
            assertThat(node.view().releases().get(0).signedBy()).contains("acme");
            node.restart();
            soon(() -> assertThat(node.state(node).upToDate()).contains(true));
            assertThat(node.installer.orders()).isEmpty();
        }
        assertThat(all.get(0).group.view().revision()).isEqualTo(revision);
    }

    @Test
    void theLeaderRefusesAReleaseThatFailsVerification() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        long revision = host.group.view().revision();
        byte[] tampered = next("0.1.1", 2).signed(fleet.publisher);
        tampered[tampered.length - 2000] ^= 1;

        assertStartRefused(host, next("0.1.1", 2).signed(), Refusal.RELEASE_UNSIGNED);
        assertStartRefused(host, next("0.1.1", 2).signed(new ReleaseBuilder.Publisher()), Refusal.PUBLISHER_UNKNOWN);
        assertStartRefused(host, tampered, Refusal.RELEASE_TAMPERED);
        assertStartRefused(host, new byte[2000], Refusal.NOT_A_RELEASE);
        byte[] otherName = new ReleaseBuilder("0.1.1", 2)
                .feature(
                        "bowline-content",
                        "0.1.1",
                        "",
                        "org.bowline.content",
                        "0.1.1",
                        ReleaseBuilder.jar("org.bowline.contend", "0.1.1"))
                .signed(fleet.publisher);
        assertStartRefused(host, otherName, Refusal.RELEASE_MISMATCH);
        Files.delete(host.publishers.resolve("acme.pem"));
        assertStartRefused(host, next("0.1.1", 2).signed(fleet.publisher), Refusal.NO_PUBLISHER_KEY);
        refused(Refusal.CONTENT_UNKNOWN, () -> host.updates().start(MemoryContent.digest(new byte[] {7}), 0, ADMIN));

        assertThat(host.group.view().revision()).isEqualTo(revision);
        assertThat(host.view().rollout()).isEmpty();
        assertThat(host.installer.orders()).isEmpty();
        assertThat(host.recorded())
                .containsExactly(
                        "update.start refused release-unsigned",
                        "update.start refused publisher-unknown",
                        "update.start refused release-tampered",
                        "update.start refused not-a-release",
                        "update.start refused release-mismatch",
                        "update.start refused no-publisher-key",
                        "update.start refused content-unknown");
    }

    private void assertStartRefused(Fleet.Node host, byte[] release, Refusal reason) throws Exception {
        Digest digest = fleet.share(release);
        Optional<Reason> planned = Optional.empty();
        if (reason != Refusal.NOT_A_RELEASE) {
            planned = host.updates().plan(digest).refused();
            assertThat(planned.map(Reason::refusal)).contains(reason);
        }
        String detail =
                refused(reason, () -> host.updates().start(digest, 0, ADMIN)).detail();
        assertThat(detail).isNotBlank();
        assertThat(planned.map(Reason::detail).orElse(detail)).isEqualTo(detail);
    }

    @Test
    void eachHostIndependentlyRefusesAnUnsignedRelease() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
        Fleet.Node leader = all.get(0);
        fleet.awaitUpToDate(leader);
        Digest unsigned = fleet.share(next("0.1.1", 2).signed());
        DesiredReleases set = new DesiredReleases(
                List.of(new ExtraFeature("bowline-content", "0.1.1", List.of(), unsigned)), "", null);

        leader.group.commit(Commit.of(ADMIN, new ReleaseSlice(leader.group).put(Rollout.KEY, ordered(set, all))));

        leader.awaitRollout(State.ENDED);

        assertThat(leader.lane(all.get(1)).state()).isEqualTo(HostRollout.State.REFUSED);
        assertThat(leader.lane(all.get(1)).reason()).contains("The release has no signature");
        assertThat(all.get(1).recorded()).containsExactly("update.install refused release-unsigned");
        assertThat(all).allMatch(node -> node.installer.orders().isEmpty());
    }

    @Test
    void anEntryWithoutMaxFailuresToleratesNoFailures() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
        DesiredReleases set =
                new DesiredReleases(List.of(new ExtraFeature("bowline-content", "0.1.1", List.of(), DIGEST)), "", null);
        ObjectNode entry = new ObjectMapper().valueToTree(ordered(set, all));
        entry.remove("maxFailures");
        entry.put("ofTheReleaseAfter", true);
        MemoryGroup group = all.get(0).group;

        group.commit(
                Commit.of(ADMIN, group.slice(ReleaseSlice.SLICE, JsonNode.class).put(Rollout.KEY, entry)));

        assertThat(new ReleaseSlice(group).snapshot().run().orElseThrow().maxFailures())
                .isZero();
    }

    /** Returns the rollout that a leader would write if it did not check signatures. */
    private static Rollout ordered(DesiredReleases set, List<Fleet.Node> all) {
        return new Rollout(
                "9-abcd",
                9,
                set.parts().get(0).release(),
                0,
                "bowline 0.1.1",
                true,
                0,
                set,
                DesiredReleases.NOTHING,
                State.RUNNING,
                "",
                1,
                ADMIN,
                0,
                List.of(lane(all.get(1), 0), lane(all.get(0), 1)));
    }

    private static HostRolloutValue lane(Fleet.Node node, int wave) {
        return HostRolloutValue.waiting(node.identity.id(), node.name, wave, 0);
    }

    @Test
    void onlyALeaderAcceptsRequests() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2");
        GroupUpdates follower = all.get(1).updates();
        Digest release = fleet.share(next("0.1.1", 2));

        String detail = refused(Refusal.USE_THE_LEADER, () -> follower.start(release, 0, ADMIN))
                .detail();
        refused(Refusal.USE_THE_LEADER, () -> follower.pause(ADMIN));
        refused(Refusal.USE_THE_LEADER, () -> follower.resume(ADMIN));
        refused(Refusal.USE_THE_LEADER, () -> follower.rollBack(Approval.ANY, ADMIN));
        refused(Refusal.USE_THE_LEADER, () -> follower.freeze("no", ADMIN));

        assertThat(detail).startsWith("Use the leader ");
        assertThat(all.get(1).view().cannotOrder().map(Reason::refusal)).contains(Refusal.USE_THE_LEADER);
    }

    @Test
    void aSecondRolloutIsRefusedUntilTheFirstCompletes() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        Digest first = fleet.share(next("0.1.1", 2));
        Digest second = fleet.share(next("0.1.2", 3));
        host.installer.sleep(true);
        String id = host.updates().start(first, 0, ADMIN);

        String detail = refused(Refusal.ROLLOUT_UNDER_WAY, () -> host.updates().start(second, 0, ADMIN))
                .detail();

        assertThat(detail).contains("bowline 0.1.1", "admin");
        assertThat(host.updates().plan(second).refused().map(Reason::refusal)).contains(Refusal.ROLLOUT_UNDER_WAY);
        assertThat(host.rollout().id()).isEqualTo(id);
        assertThat(host.view().history()).hasSize(1);
        host.installer.sleep(false);
        host.awaitRollout(State.DONE);
        host.updates().start(second, 0, ADMIN);
        host.awaitRollout(State.DONE);
        assertThat(host.view().wanted()).containsEntry("bowline-content", "0.1.2");
    }

    @Test
    void aRollbackRequiresItsTargetToBeInTheCatalog() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        byte[] first = next("0.1.1", 2).signed(fleet.publisher);
        for (byte[] each : List.of(first, next("0.1.2", 3).signed(fleet.publisher))) {
            host.updates().start(fleet.share(each), 0, ADMIN);
            host.awaitRollout(State.DONE);
        }
        host.content.drop(MemoryContent.digest(first));

        String reason = refused(Refusal.CONTENT_UNKNOWN, () -> host.updates().rollBack(Approval.ANY, ADMIN))
                .detail();

        assertThat(reason).endsWith("bowline-content 0.1.1");
        assertThat(host.updates().planRollBack().refused().map(Reason::detail)).contains(reason);
        fleet.share(first);
        host.updates().rollBack(Approval.ANY, ADMIN);
        soon(() -> assertThat(host.view().wanted()).containsEntry("bowline-content", "0.1.1"));
    }

    @Test
    void aFreezeRefusesRolloutsAndReportsTheReason() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        Digest first = fleet.share(next("0.1.1", 2));
        host.updates().start(first, 0, ADMIN);
        host.awaitRollout(State.DONE);
        Digest second = fleet.share(next("0.1.2", 3));

        host.updates().freeze("  the harvest ", new Actor("olga", "rest"));

        String reason = "Frozen by olga: the harvest";
        assertThat(refused(Refusal.UPDATES_FROZEN, () -> host.updates().start(second, 0, ADMIN))
                        .detail())
                .isEqualTo(reason);
        assertThat(refused(Refusal.UPDATES_FROZEN, () -> host.updates().rollBack(Approval.ANY, ADMIN))
                        .detail())
                .isEqualTo(reason);
        assertThat(host.updates().plan(second).refused().map(Reason::detail)).contains(reason);
        assertThat(host.updates().planRollBack().refused().map(Reason::detail)).contains(reason);
        assertThat(host.view().cannotOrder().map(Reason::detail)).contains(reason);
        assertThat(host.view().frozen().map(UpdatesView.Freeze::reason)).contains("the harvest");
        assertThat(host.view().frozen().map(freeze -> freeze.by().name())).contains("olga");
        assertThat(host.installer.orders()).hasSize(1);

        host.updates().freeze("", ADMIN);
        assertThat(host.view().frozen()).isEmpty();
        host.updates().start(second, 0, ADMIN);
        host.awaitRollout(State.DONE);
        assertThat(host.recorded())
                .contains("update.freeze done", "update.unfreeze done")
                .contains("update.start refused updates-frozen");
    }

    @Test
    void aFreezeSuspendsTheCurrentRolloutAndBlocksResume() throws Exception {
        List<Fleet.Node> all = fleet.group("edge-1", "edge-2", "edge-3");
        Fleet.Node leader = all.get(0);
        fleet.awaitUpToDate(leader);
        Digest release = fleet.share(next("0.1.1", 2));
        all.get(1).installer.sleep(true);
        leader.updates().start(release, 0, ADMIN);
        soon(() -> assertThat(leader.lane(all.get(1)).state()).isEqualTo(HostRollout.State.INSTALLING));

        leader.updates().freeze("the harvest", ADMIN);
        all.get(1).installer.sleep(false);

        soon(() -> assertThat(leader.lane(all.get(1)).state()).isEqualTo(HostRollout.State.DONE));
        assertThat(leader.rollout().reason()).contains("Updates are frozen: the harvest");
        leader.updates().pause(ADMIN);
        refused(Refusal.UPDATES_FROZEN, () -> leader.updates().resume(ADMIN));
        assertThat(leader.lane(all.get(2)).state()).isEqualTo(HostRollout.State.WAITING);
        assertThat(all.get(2).installer.orders()).isEmpty();
        assertThat(leader.installer.orders()).isEmpty();

        leader.updates().freeze("", ADMIN);
        leader.updates().resume(ADMIN);
        leader.awaitRollout(State.DONE);
    }
}
