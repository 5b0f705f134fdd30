package org.bowline.time;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.HostId;

/**
 * One reading of a host's clock, and the rule that selects the group's time from such readings.
 *
 * @param offset how far the clock is ahead of this host's clock, in ms
 * @param ntp whether an NTP daemon has synchronised the clock
 * @param lost how far the clock is behind a time that it had already reached, in ms; 0 unless the host lost its time
 *     while it was off
 */
record Sample(HostId host, long offset, boolean ntp, long lost) {
    boolean isLost() {
        return lost > 0;
    }

    /**
     * Selects the clock to follow, or none if the leaders have all lost their time. The result does not depend on which
     * leader is the Raft leader, and it stays the same when another clock is set to it.
     */
    static Optional<Sample> ofLeaders(List<Sample> leaders) {
        return median(leaders.stream().filter(Sample::ntp).toList())
                .or(() -> median(
                        leaders.stream().filter(leader -> !leader.isLost()).toList()));
    }

    /**
     * Selects the clock to follow if the leaders have all lost their time. A follower qualifies if its clock is not
     * earlier than any time that the leaders had reached. Without one, the hosts at least agree with each other.
     *
     * @param leaders not empty
     */
    static Sample ofLostLeaders(List<Sample> leaders, List<Sample> followers) {
        long earliest = leaders.stream()
                .mapToLong(leader -> leader.offset() + leader.lost())
                .max()
                .orElseThrow();
        return median(followers.stream()
                        .filter(follower -> follower.offset() >= earliest)
                        .toList())
                .or(() -> median(leaders))
                .orElseThrow();
    }

    /** Of two middle clocks, returns the later one, because a clock that fails almost always falls behind. */
    private static Optional<Sample> median(List<Sample> samples) {
        return samples.stream()
                .sorted(Comparator.comparingLong(Sample::offset))
                .skip(samples.size() / 2)
                .findFirst();
    }
}
