package org.bowline.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;

class ReplicatedStateTest {
    private final ReplicatedState replicated = new ReplicatedState(GroupState.EMPTY, () -> {});

    private byte[] entry(long time) {
        return new LogEntry(Actor.SYSTEM, new HostId("a".repeat(26)), Instant.ofEpochMilli(time), List.of(), List.of())
                .toBytes();
    }

    private GroupState publish(long time) throws IOException {
        GroupState next = replicated.state().apply(entry(time)).orElseThrow();
        replicated.publish(next, entry(time));
        return next;
    }

    @Test
    void detectsADivergentHistoryAtEveryRetainedRevision() throws IOException {
        GroupState one = publish(1);
        GroupState two = publish(2);
        GroupState three = publish(3);
        GroupState other = one.apply(entry(9)).orElseThrow();

        assertThat(List.of(GroupState.EMPTY, one, two, three))
                .allMatch(state -> replicated.contains(state.revision(), state.logHash()));
        assertThat(replicated.contains(two.revision(), other.logHash())).isFalse();
        assertThat(replicated.contains(three.revision(), two.logHash())).isFalse();
        assertThat(replicated.contains(4, three.logHash())).isFalse();
    }
}
