package org.bowline.group.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;

class FeedSourcesTest {
    private static final HostId SELF = new HostId("s".repeat(26));
    private static final HostId A = new HostId("a".repeat(26));
    private static final HostId B = new HostId("b".repeat(26));
    private static final HostId C = new HostId("c".repeat(26));

    private final AtomicReference<Set<HostId>> voters = new AtomicReference<>(Set.of(A));
    private final FeedSources feeders = new FeedSources(SELF, voters::get);

    @Test
    void includesTheVotersAndTheHostsTheyName() {
        assertThat(feeders.all()).containsExactly(A);
        assertThat(feeders.has(B)).isFalse();

        feeders.name(Set.of(B, SELF));

        assertThat(feeders.all()).containsExactly(A, B);
        assertThat(feeders.has(B)).isTrue();
        assertThat(feeders.has(C)).isFalse();
    }

    @Test
    void listsTheLastSourceFirst() {
        voters.set(Set.of(A, B));

        feeders.begin(B);

        assertThat(feeders.all()).containsExactly(B, A);
    }

    @Test
    void keepsTheCurrentSourceWhileCatchingUp() {
        feeders.begin(A);

        voters.set(Set.of(B));

        assertThat(feeders.has(A)).isTrue();
    }

    @Test
    void dropsFormerVotersAfterCatchingUp() {
        feeders.name(Set.of(C));
        feeders.begin(A);
        feeders.caughtUp(A);
        assertThat(feeders.all()).containsExactly(A);

        voters.set(Set.of(B));

        assertThat(feeders.has(A)).isFalse();
        assertThat(feeders.has(C)).isFalse();
        assertThat(feeders.all()).containsExactly(B);
    }

    @Test
    void keepsNamedSourcesUntilTheStateListsTheSourceAsAVoter() {
        feeders.name(Set.of(B));
        feeders.begin(B);

        feeders.caughtUp(B);

        assertThat(feeders.all()).containsExactly(B, A);
    }
}
