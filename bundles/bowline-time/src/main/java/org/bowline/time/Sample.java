package org.bowline.time;

import java.time.Duration;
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
    /** Limits how far a stolen follower can move the leaders' clocks. In ms. */
    private static final long MAX_DOWNTIME = Duration.ofDays(3653).toMillis();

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
     * earlier than any time that the leaders had reached, and at most ten years later. Of two middle clocks, the
     * earlier one is used, because only a late one can still be far off. Without such a follower, the hosts at least
     * agree with each other.
     *
     * @param leaders not empty
     */
    static Sample ofLostLeaders(List<Sample> leaders, List<Sample> followers) {
        long earliest = leaders.stream()
                .mapToLong(leader -> leader.offset() + leader.lost())
                .max()
                .orElseThrow();
        List<Sample> plausible = followers.stream()
                .filter(follower -> follower.offset() >= earliest && follower.offset() <= earliest + MAX_DOWNTIME)
                .sorted(Comparator.comparingLong(Sample::offset))
                .toList();
        return plausible.isEmpty() ? median(leaders).orElseThrow() : plausible.get((plausible.size() - 1) / 2);
    }

    /** Of two middle clocks, returns the later one, because a clock that fails almost always falls behind. */
    private static Optional<Sample> median(List<Sample> samples) {
        return samples.stream()
                .sorted(Comparator.comparingLong(Sample::offset))
                .skip(samples.size() / 2)
                .findFirst();
    }
}
