package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.LogEntry;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class VoterSliceTest {
    private final HostId a = new TestIdentity().id();
    private final HostId b = new TestIdentity().id();
    private final VoterSlice voters = new VoterSlice();

    private GroupState after(GroupState state, Change change) {
        return state.apply(new LogEntry(Actor.SYSTEM, a, Instant.EPOCH, List.of(change), List.of()))
                .orElseThrow();
    }

    @Test
    void returnsTheValueOfEachStateInAnyOrder() {
        GroupState one = after(GroupState.EMPTY, voters.settle(Set.of(a)));
        GroupState two = after(one, voters.settle(Set.of(a, b)));
        GroupState gone = after(two, new Change.Remove(VoterSlice.SLICE, "voters"));

        for (int i = 0; i < 2; i++) {
            assertThat(voters.settled(GroupState.EMPTY)).isEmpty();
            assertThat(voters.settled(two)).contains(Set.of(a, b));
            assertThat(voters.settled(one)).contains(Set.of(a));
            assertThat(voters.settled(gone)).isEmpty();
            assertThat(voters.desired(two)).isEmpty();
        }
    }

    @Test
    void ignoresAValueFromANewerRelease() {
        byte[] other = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);
        GroupState later = after(GroupState.EMPTY, new Change.Put(VoterSlice.SLICE, "wanted", other));

        assertThat(voters.desired(later)).isEmpty();
        assertThat(voters.desired(after(later, voters.setDesired(Set.of(b))))).contains(Set.of(b));
    }
}
