package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

/** Tests tables with a simulated clock. {@code deliver} passes one table's updates to another. */
class PresenceTableTest {
    private static final HostId A = new TestIdentity().id();
    private static final HostId B = new TestIdentity().id();
    private static final HostId F = new TestIdentity().id();
    private static final HostId G = new TestIdentity().id();

    private final AtomicLong clock = new AtomicLong(1);
    private final Map<HostId, Long> clockOffsets = new HashMap<>(); // clock offsets in ms

    private long wall(HostId host) {
        return 1_800_000_000_000L + clock.get() / 1_000_000 + clockOffsets.getOrDefault(host, 0L);
    }

    @Test
    void fiveSecondsWithoutAMessageMakeAHostUnreachable() throws IOException {
        PresenceTable leader = table(A);
        leader.configurePeers(Set.of(), Set.of(), true);
        PresenceTable follower = table(F);
        ChannelState state = leader.join(F);
        beats(10, follower, leader);
        deliver(follower, leader, state);

        beats(5, leader);
        assertThat(leader.reports().get(F).reachable()).isTrue();
        beats(1, leader);

        assertThat(leader.reports().get(F).reachable()).isFalse();
        assertThat(leader.reports().get(F).age()).isEqualTo(Duration.ofSeconds(6));
    }

    @Test
    void threeConsecutiveHeartbeatsMakeAHostReachableAgain() throws IOException {
        PresenceTable leader = table(A);
        leader.configurePeers(Set.of(), Set.of(), true);
        PresenceTable follower = table(F);
        ChannelState state = leader.join(F);
        deliver(follower, leader, state);
        beats(10, leader, follower);

        for (int isolated = 0; isolated < 5; isolated++) {
            beats(4, leader, follower);
            deliver(follower, leader, state);
            deliver(follower, leader, state); // a repeated heartbeat counts only once
            assertThat(leader.reports().get(F).reachable()).isFalse();
        }
        for (int steady = 2; steady <= 3; steady++) {
            beats(1, leader, follower);
            deliver(follower, leader, state);
            assertThat(leader.reports().get(F).reachable()).isEqualTo(steady == 3);
        }
    }

    @Test
    void aPausedHostDoesNotMarkOthersUnreachable() throws IOException {
        PresenceTable leader = table(A);
        leader.configurePeers(Set.of(), Set.of(), true);
        PresenceTable follower = table(F);
        ChannelState state = leader.join(F);
        deliver(follower, leader, state);

        clock.addAndGet(Duration.ofMinutes(10).toNanos());
        leader.beat();

        assertThat(leader.reports().get(F).reachable()).isTrue();
        beats(6, leader);
        assertThat(leader.reports().get(F).reachable()).isFalse();
    }

    @Test
    void onlyALeaderMayReportOnOtherHosts() throws IOException {
        PresenceTable here = table(A);
        here.configurePeers(Set.of(B), Set.of(B), true);
        ChannelState follower = here.join(F);
        ChannelState peer = here.join(B);

        here.receive(follower, message(F, entry(F, "f", 1, "own"), entry(G, "g", 1, "forged")));
        assertThat(here.reports()).doesNotContainKey(G);

        here.receive(peer, message(B, entry(G, "g", 1, "true")));
        here.receive(follower, message(F, entry(G, "g", 2, "forged")));
        assertThat(content(here, F)).isEqualTo("own");
        assertThat(content(here, G)).isEqualTo("true");
    }

    @Test
    void aFollowerThatALeaderDialsReportsOnlyOnItself() throws IOException {
        PresenceTable here = table(A);
        here.configurePeers(Set.of(F), Set.of(), true);
        ChannelState sought = here.join(F);

        here.receive(sought, message(F, entry(F, "f", 1, "own"), entry(G, "g", 1, "forged")));
        here.receive(
                sought,
                new PresenceMessage("f", 2, List.of(), List.of(new PresenceMessage.Fresh(B, "boot of " + B, 9, 0))));

        assertThat(content(here, F)).isEqualTo("own");
        assertThat(here.reports()).doesNotContainKeys(G, B);
        assertThat(here.isOtherDetector(F)).isFalse();
    }

    @Test
    void reportsOnOthersAreIgnoredWhileTheLeaderIsLost() throws IOException {
        PresenceTable here = table(F);
        here.configurePeers(Set.of(A), Set.of(A), false);
        here.receive(here.join(A), message(A, entry(G, "g", 1, "true")));
        beats(15, here);
        here.configurePeers(Set.of(A, B, G), Set.of(A), false);

        ChannelState peer = here.join(B);
        here.receive(peer, message(B, entry(B, "boot of " + B, 1, "own"), entry(G, "g", 2, "forged")));

        assertThat(content(here, B)).isEqualTo("own");
        assertThat(content(here, G)).isEqualTo("true");
        assertThat(here.reports().get(G).reachable()).isFalse();
        assertThat(here.desiredPeers(Set.of())).contains(A, B, G); // still without a leader
    }

    @Test
    void theClockOffsetIsIndependentOfLatency() throws IOException {
        PresenceTable leader = table(A);
        leader.configurePeers(Set.of(), Set.of(), true);
        PresenceTable follower = table(F);
        follower.configurePeers(Set.of(A), Set.of(A), false);
        ChannelState there = leader.join(F);
        ChannelState here = follower.join(A);
        clockOffsets.put(F, 7_200_000L);

        PresenceMessage hello = follower.beat(here);
        clock.addAndGet(Duration.ofMillis(400).toNanos());
        leader.receive(there, hello);
        clock.addAndGet(Duration.ofMillis(900).toNanos());
        PresenceMessage answer = leader.beat(there);
        clock.addAndGet(Duration.ofMillis(400).toNanos());
        follower.receive(here, answer);

        assertThat(follower.clockAhead()).isEqualTo(7_200_000);
        assertThat(leader.clockAhead()).isZero();
    }

    @Test
    void aPeerCannotOverwriteThisHostsValues() throws IOException {
        PresenceTable here = table(F);
        here.configurePeers(Set.of(A), Set.of(A), false);
        here.publish("content", "mine".getBytes(UTF_8));

        here.receive(here.join(A), message(A, entry(F, "f", 99, "forged")));

        assertThat(content(here, F)).isEqualTo("mine");
        assertThat(here.reports().get(F).bootId()).isEqualTo("boot of " + F);
    }

    @Test
    void aLeadersNewerReportWins() throws IOException {
        PresenceTable here = table(F);
        here.configurePeers(Set.of(A), Set.of(A), false);
        ChannelState leader = here.join(A);

        here.receive(leader, message(A, entry(G, "g", 2, "newer")));
        here.receive(leader, message(A, entry(G, "g", 1, "older")));
        assertThat(content(here, G)).isEqualTo("newer");

        here.receive(leader, message(A, entry(G, "started again", 1, "newest")));
        assertThat(content(here, G)).isEqualTo("newest");
    }

    @Test
    void aHostIsShownOnlyOnceItIsAMember() throws IOException {
        PresenceTable here = table(F);
        here.members(Set.of(A, F));
        here.configurePeers(Set.of(A), Set.of(A), false);
        here.receive(here.join(A), message(A, entry(G, "g", 1, "early")));
        assertThat(here.reports()).doesNotContainKey(G);

        assertThat(here.members(Set.of(A, F, G))).isTrue();
        assertThat(content(here, G)).isEqualTo("early");

        assertThat(here.members(Set.of(A, F))).isTrue();
        assertThat(here.members(Set.of(A, F, G))).isFalse();
        assertThat(here.reports()).doesNotContainKey(G);
    }

    @Test
    void twoLeadersDoNotKeepADeadHostAliveByEcho() throws IOException {
        PresenceTable here = table(A);
        PresenceTable there = table(B);
        here.configurePeers(Set.of(B), Set.of(B), true);
        there.configurePeers(Set.of(A), Set.of(A), true);
        ChannelState ofThere = here.join(B);
        ChannelState ofHere = there.join(A);
        PresenceTable follower = table(F);
        deliver(follower, here, here.join(F));

        for (int second = 0; second < 7; second++) {
            beats(1, here, there);
            deliver(here, there, ofHere);
            deliver(there, here, ofThere);
            assertThat(there.reports().get(F).reachable()).isEqualTo(second < 5);
        }
        assertThat(here.reports().get(F).reachable()).isFalse();
    }

    @Test
    void aHostConnectsToAllMembersUntilItsLeaderReturns() throws IOException {
        PresenceTable here = table(F);
        here.configurePeers(Set.of(A), Set.of(A), false);
        ChannelState leader = here.join(A);
        here.receive(leader, message(A));
        assertThat(here.desiredPeers(Set.of())).containsExactly(A);

        beats(9, here);
        assertThat(here.desiredPeers(Set.of())).containsExactlyInAnyOrder(A, B, G);

        for (int beat = 1; beat <= 3; beat++) {
            assertThat(here.desiredPeers(Set.of())).contains(A, B, G);
            here.receive(leader, new PresenceMessage("boot of " + A, beat, List.of(), List.of()));
        }
        assertThat(here.desiredPeers(Set.of())).containsExactly(A);
    }

    @Test
    void withoutALeaderTheLowerIdDialsAndTheHigherIdIsTheFallback() throws IOException {
        HostId low = F.compareTo(G) < 0 ? F : G;
        HostId high = low.equals(F) ? G : F;
        PresenceTable lower = table(low);
        PresenceTable higher = table(high);
        lower.members(Set.of(low, high));
        higher.members(Set.of(low, high));

        beats(6, lower, higher);
        assertThat(lower.desiredPeers(Set.of())).containsExactly(high);
        assertThat(higher.desiredPeers(Set.of())).isEmpty();

        beats(3, lower, higher);
        assertThat(higher.desiredPeers(Set.of())).containsExactly(low);
        assertThat(higher.desiredPeers(Set.of(low))).isEmpty();
        assertThat(lower.desiredPeers(Set.of(high))).containsExactly(high);
    }

    @Test
    void inALargeGroupTheLowerIdDialsFirstAndOnlyLeadersAreUrgent() {
        TreeSet<HostId> largeGroup = largeGroup();
        HostId leader = largeGroup.first();
        HostId self = largeGroup.last(); // highest id, so all other hosts connect to it
        PresenceTable here = table(self);
        here.members(largeGroup);
        here.configurePeers(Set.of(leader), Set.of(leader), false);

        largeGroup.remove(self);
        here.configurePeers(largeGroup, Set.of(leader), false);

        assertThat(here.desiredPeers(Set.of())).containsExactly(leader);
        assertThat(here.urgent(largeGroup)).containsExactly(leader);
        beats(6, here);
        HostId answered = largeGroup.last();
        assertThat(here.desiredPeers(Set.of(answered)))
                .hasSize(largeGroup.size() - 1)
                .contains(leader)
                .doesNotContain(answered);
        assertThat(here.urgent(largeGroup)).containsExactly(leader);
    }

    @Test
    void inALargeGroupANewLeaderIsUrgent() {
        TreeSet<HostId> largeGroup = largeGroup();
        HostId self = largeGroup.pollLast();
        PresenceTable here = table(self);
        here.members(largeGroup);
        here.configurePeers(largeGroup, Set.of(), false);
        assertThat(here.urgent(largeGroup)).isEmpty();

        here.configurePeers(Set.of(largeGroup.last()), Set.of(largeGroup.last()), false);

        assertThat(here.desiredPeers(Set.of())).containsExactly(largeGroup.last());
        assertThat(here.urgent(largeGroup)).containsExactly(largeGroup.last());
    }

    @Test
    void inASmallGroupAllHostsAreUrgent() {
        HostId high = F.compareTo(G) < 0 ? G : F;
        PresenceTable here = table(high);

        here.configurePeers(Set.of(A, B, high.equals(F) ? G : F), Set.of(), false);

        assertThat(here.desiredPeers(Set.of())).hasSize(3);
        assertThat(here.urgent(here.desiredPeers(Set.of()))).hasSize(3);
    }

    @Test
    void messagesFromBeforeARestartAreRejected() throws IOException {
        PresenceTable here = table(A);
        ChannelState old = here.join(F);
        ChannelState newer = here.join(F);
        here.receive(old, new PresenceMessage("old", 1, List.of(), List.of()));
        here.receive(newer, new PresenceMessage("young", 1, List.of(), List.of()));

        assertThatThrownBy(() -> here.receive(old, new PresenceMessage("old", 2, List.of(), List.of())))
                .isInstanceOf(IOException.class);
        assertThat(here.reports().get(F).bootId()).isEqualTo("young");
    }

    /** Creates a group that stays just above the small-group limit even if one host is removed. */
    private static TreeSet<HostId> largeGroup() {
        TreeSet<HostId> largeGroup = new TreeSet<>();
        while (largeGroup.size() <= ReachabilityPolicy.SMALL_GROUP + 1) {
            largeGroup.add(new TestIdentity().id());
        }
        return largeGroup;
    }

    private PresenceTable table(HostId self) {
        PresenceTable table =
                new PresenceTable(self, "boot of " + self, HeartbeatTiming.DEFAULT, clock::get, () -> wall(self));
        table.members(Set.of(A, B, F, G));
        return table;
    }

    /** Advances the clock second by second, with a heartbeat on each table. */
    private void beats(int seconds, PresenceTable... tables) {
        for (int i = 0; i < seconds; i++) {
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            for (PresenceTable table : tables) {
                table.beat();
            }
        }
    }

    private static void deliver(PresenceTable from, PresenceTable to, ChannelState state) throws IOException {
        to.receive(state, from.message(from.changesSince(0).entries(), from.fresh()));
    }

    private static String content(PresenceTable table, HostId host) {
        Map<HostId, PresenceReport> heard = table.reports();
        assertThat(new HashSet<>(heard.keySet())).contains(host);
        return heard.get(host).text("content").orElse("");
    }

    private static PresenceMessage message(HostId from, PresenceMessage.Entry... entries) {
        String boot = from.equals(F) ? "f" : "boot of " + from;
        return new PresenceMessage(boot, 1, List.of(entries), List.of());
    }

    private static PresenceMessage.Entry entry(HostId id, String boot, long count, String content) {
        return new PresenceMessage.Entry(id, boot, count, 1, 0, true, Map.of("content", content.getBytes(UTF_8)));
    }
}
