package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

class UnreachableMemberDiallerTest {
    private static final HostId SELF = new HostId("s".repeat(26));
    private static final HostId OTHER = id(0);

    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final Set<HostId> fed = new HashSet<>();
    private long seconds;
    private final UnreachableMemberDialler dialler = new UnreachableMemberDialler(
            SELF,
            new MemoryPresence(board, SELF, "boot"),
            () -> fed,
            () -> Duration.ofSeconds(seconds).toNanos());

    private static HostId id(int number) {
        char[] letters = "a".repeat(26).toCharArray();
        letters[0] += (char) (number / 26);
        letters[1] += (char) (number % 26);
        return new HostId(new String(letters));
    }

    private static GroupState of(HostId... hosts) {
        ImmutableSortedMap<Member> members = ImmutableSortedMap.empty();
        for (HostId host : hosts) {
            members = members.put(host.value(), new Member(host, "S0VZ", TestHost.linkableFacts("host"), 1));
        }
        return new GroupState(9, "", ImmutableSortedMap.empty(), members, ImmutableSortedMap.empty());
    }

    private Set<HostId> after(int passed, GroupState state) {
        Set<HostId> targets = dialler.targets(state, false);
        for (int i = 0; i < passed; i++) {
            seconds++;
            targets = dialler.targets(state, false);
        }
        return targets;
    }

    @Test
    void selectsAMemberAfterSeveralSecondsWithoutContact() {
        assertThat(after(5, of(SELF, OTHER))).isEmpty();
        assertThat(after(1, of(SELF, OTHER))).containsExactly(OTHER);
    }

    @Test
    void skipsMembersThatAreReachableOrReceiveTheFeed() {
        HostId reachableHost = id(1);
        new MemoryPresence(board, reachableHost, "boot").publish("k", "v".getBytes(StandardCharsets.UTF_8));
        fed.add(OTHER);

        assertThat(after(20, of(SELF, OTHER, reachableHost))).isEmpty();
    }

    @Test
    void keepsAMemberSelectedUntilItConnectsToThisHost() {
        GroupState state = of(SELF, OTHER);
        assertThat(after(6, state)).containsExactly(OTHER);

        new MemoryPresence(board, OTHER, "boot");
        assertThat(after(30, state)).containsExactly(OTHER); // reachable, but only over the outbound channel

        fed.add(OTHER);
        assertThat(after(1, state)).isEmpty();
    }

    @Test
    void selectsAMemberThatBecomesUnreachable() {
        GroupState state = of(SELF, OTHER);
        new MemoryPresence(board, OTHER, "boot");
        assertThat(after(9, state)).isEmpty();

        board.reachable(OTHER, false);

        assertThat(after(7, state)).containsExactly(OTHER);
        board.reachable(OTHER, true);
        seconds++;
        assertThat(dialler.targets(state, true)).isEmpty(); // another leader may feed it
    }

    @Test
    void rotatesThroughALargeGroupInSmallBatches() {
        List<HostId> many = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            many.add(id(i));
        }
        GroupState state = of(many.toArray(HostId[]::new));
        Set<HostId> seen = new HashSet<>();

        for (int i = 0; i < 300; i++) {
            Set<HostId> targets = after(1, state);
            assertThat(targets).hasSizeLessThanOrEqualTo(UnreachableMemberDialler.MAX_HOSTS);
            seen.addAll(targets);
        }

        assertThat(seen).containsAll(many);
    }
}
