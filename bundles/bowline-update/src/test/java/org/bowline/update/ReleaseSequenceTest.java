package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.BUILT_IN;
import static org.bowline.update.Fleet.refused;
import static org.bowline.update.Fleet.soon;

import java.nio.file.Path;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.api.update.UpdatesView;
import org.bowline.update.release.ReleaseBuilder;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.RolloutHistoryEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rollout history and the ordering rules for successive releases. */
class ReleaseSequenceTest {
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
    void anOlderReleaseIsRefusedUnlessItsPublisherAllowedIt() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.updates().start(fleet.share(next("0.1.5", 5)), 0, ADMIN);
        host.awaitRollout(State.DONE);

        Digest older = fleet.share(next("0.1.4", 4));
        String detail = refused(Refusal.RELEASE_OLDER, () -> host.updates().start(older, 0, ADMIN))
                .detail();
        assertThat(detail).contains("bowline 0.1.4", "sequence number 4", "0.1.5", "sequence number 5");
        assertThat(host.updates().plan(older).refused().map(Reason::refusal)).contains(Refusal.RELEASE_OLDER);
        assertThat(host.installer.orders()).hasSize(1);

        host.updates().start(fleet.share(next("0.1.3", 3).older()), 0, ADMIN);
        host.awaitRollout(State.DONE);
        assertThat(host.installer.features()).contains("bowline-content/0.1.3");
    }

    @Test
    void aRebuiltModuleNeedsANewVersion() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        host.updates().start(fleet.share(next("0.1.1", 2)), 0, ADMIN);
        host.awaitRollout(State.DONE);
        String bundle = "org.bowline.content";
        byte[] rebuilt = ReleaseBuilder.jar(bundle + ";singleton:=true", "0.1.1");

        Digest other = fleet.share(
                new ReleaseBuilder("0.1.2", 3).feature("bowline-content", "0.1.1", "", bundle, "0.1.1", rebuilt));
        String detail = refused(Refusal.RELEASE_UNFIT, () -> host.updates().start(other, 0, ADMIN))
                .detail();

        assertThat(detail).contains("bowline-content 0.1.1", "Bundle-Version");
        host.updates()
                .start(
                        fleet.share(new ReleaseBuilder("0.1.3", 4)
                                .module("bowline-content", "0.1.1")
                                .module("bowline-audit", "0.1.3")),
                        0,
                        ADMIN);
        host.awaitRollout(State.DONE);
        assertThat(host.installer.features()).contains("bowline-audit/0.1.3");
    }

    @Test
    void aHostRemembersTheHighestSequenceItself() throws Exception {
        Fleet.Node host = fleet.host("edge-2");
        host.updates().start(fleet.share(next("0.1.5", 5)), 0, ADMIN);
        host.awaitRollout(State.DONE);
        Fleet.Node leader = fleet.host("edge-1");
        host.follow(leader);
        soon(() -> assertThat(host.installer.features()).isEqualTo(BUILT_IN));
        fleet.awaitUpToDate(leader);

        leader.updates().start(fleet.share(next("0.1.4", 4)), 0, ADMIN);
        leader.awaitRollout(State.ENDED);
        assertThat(leader.lane(host).state()).isEqualTo(HostRollout.State.REFUSED);
        assertThat(leader.rollout().reason().orElseThrow())
                .contains("edge-2", "bowline 0.1.4", "sequence number 4", "sequence number 5");
        assertThat(host.installer.features()).isEqualTo(BUILT_IN);
        assertThat(leader.installer.orders()).isEmpty();

        leader.updates().start(fleet.share(next("0.1.3", 4).older()), 0, ADMIN);
        leader.awaitRollout(State.DONE);
        assertThat(host.installer.features()).contains("bowline-content/0.1.3");
    }

    @Test
    void theHistoryRecordsTheSignersTheUserAndTheOutcome() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        ReleaseBuilder.Publisher second = new ReleaseBuilder.Publisher();
        second.install(host.publishers, "beta");
        Actor olga = new Actor("olga", "shell");
        host.updates().start(fleet.share(next("0.1.1", 2).signed(fleet.publisher, second)), 0, olga);
        host.awaitRollout(State.DONE);
        host.installer.gate("activation failed");
        host.updates().start(fleet.share(next("0.1.2", 3)), 0, ADMIN);
        host.awaitRollout(State.ENDED);

        List<UpdatesView.HistoryEntry> history = host.view().history();

        assertThat(history).extracting(UpdatesView.HistoryEntry::number).containsExactly(2L, 1L);
        assertThat(history)
                .extracting(UpdatesView.HistoryEntry::title)
                .containsExactly("bowline 0.1.2", "bowline 0.1.1");
        assertThat(history.get(1).signedBy()).containsExactlyInAnyOrder(fleet.publisher.id(), second.id());
        assertThat(history.get(0).signedBy()).containsExactly(fleet.publisher.id());
        assertThat(history).extracting(UpdatesView.HistoryEntry::orderedBy).containsExactly(ADMIN, olga);
        assertThat(history)
                .extracting(UpdatesView.HistoryEntry::outcome)
                .containsExactly("edge-1 rolled back: activation failed", "Done on 1 of 1");
    }

    @Test
    void theHistoryKeepsOnlyTheNewestEntries() throws Exception {
        Fleet.Node host = fleet.host("edge-1");
        ReleaseSlice slice = new ReleaseSlice(host.group);
        for (long number = 1; number <= ReleaseSlice.MAX_HISTORY; number++) {
            RolloutHistoryEntry past =
                    new RolloutHistoryEntry(number, "old " + number, List.of(), ADMIN, number, "Ended");
            host.group.commit(Commit.of(ADMIN, slice.put(RolloutHistoryEntry.key(number), past)));
        }

        host.updates().start(fleet.share(next("0.1.1", 2)), 0, ADMIN);

        host.awaitRollout(State.DONE);
        assertThat(host.view().history()).hasSize(ReleaseSlice.MAX_HISTORY);
        assertThat(host.view().history().get(0).title()).isEqualTo("bowline 0.1.1");
        assertThat(host.view().history().get(99).title()).isEqualTo("old 2");
    }
}
