package org.bowline.peers.presence;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;

/**
 * Determines whether this host or a leader decides on reachability, and which hosts to connect to as a result. Guarded
 * by the {@link PresenceTable}.
 *
 * <pre>
 *                       no heartbeat      timeout
 *   DETECTOR    FOLLOWING ----------> LOST ----------------> ALONE
 *   (arranged)      ^---------------------------------------'
 * </pre>
 */
final class ReachabilityPolicy {
    enum Mode {
        /** This host is a failure detector: it decides which hosts are reachable and reports that to others. */
        DETECTOR,
        /** Leaders decide who is reachable. */
        FOLLOWING,
        /** No leader is connected. Reachability stays unchanged for a short grace period. */
        LOST,
        /** The grace period has expired. This host decides for itself and connects to all members. */
        ALONE
    }

    /** In groups up to this size, all hosts may connect to each other at once. */
    static final int SMALL_GROUP = 8;

    private final HeartbeatTiming timing;
    private final Collection<ChannelState> states;
    private Set<HostId> dial = Set.of();
    private Set<HostId> leaders = Set.of(); // hosts whose reports about other hosts are accepted
    private Set<HostId> chosen = Set.of(); // the last explicit selection, as opposed to all members
    private long configuredAt;
    private boolean detector;
    private boolean dialsAll;
    private Mode mode = Mode.LOST;
    private long leaderSeenAt;
    private long settledAt; // the last mode change; peers need time to reconnect
    private long aloneSince; // valid only while dialsAll is set
    private long awakeSince; // when this host resumed; its own pauses must not count against peers
    private long beatAt;

    /** @param states a live view of the table's open channels */
    ReachabilityPolicy(HeartbeatTiming timing, Collection<ChannelState> states, long now) {
        this.timing = timing;
        this.states = states;
        configuredAt = now;
        leaderSeenAt = now;
        settledAt = now;
        awakeSince = now;
        beatAt = now;
    }

    Mode mode() {
        return mode;
    }

    /** Whether the host is a leader. Only leaders may report on other hosts. */
    boolean isLeader(HostId host) {
        return leaders.contains(host);
    }

    void configurePeers(Set<HostId> nextDial, Set<HostId> nextLeaders, boolean nextDetector, long now) {
        dial = Set.copyOf(nextDial);
        leaders = Set.copyOf(nextLeaders);
        configuredAt = now;
        if (nextDetector || dial.size() <= SMALL_GROUP) {
            chosen = dial;
        }
        if (detector && !nextDetector) {
            leaderSeenAt = now;
        }
        detector = nextDetector;
        settle(now);
    }

    boolean isConfigured(Set<HostId> otherDial, Set<HostId> otherLeaders, boolean otherDetector) {
        return dial.equals(otherDial) && leaders.equals(otherLeaders) && detector == otherDetector;
    }

    /** Whether a leader has reported the host's reachability. */
    boolean isDecidedByLeader(HostId host) {
        return mode == Mode.FOLLOWING
                && states.stream().anyMatch(state -> isLeader(state.peer) && state.reachability.containsKey(host));
    }

    /** Whether any leader reports the host as reachable. */
    boolean reachable(HostId host) {
        return states.stream().anyMatch(state -> isLeader(state.peer) && state.reachability.getOrDefault(host, false));
    }

    /** Records a local heartbeat, to detect when this host was paused. */
    void beat(long now) {
        if (now - beatAt > timing.missed()) {
            awakeSince = now;
        }
        beatAt = now;
    }

    /** Recomputes the mode. */
    void settle(long now) {
        boolean steady = false;
        for (ChannelState state : states) {
            if (isLeader(state.peer) && state.boot != null) {
                leaderSeenAt = Math.max(leaderSeenAt, state.lastMessage);
                steady |= state.beats >= timing.steady();
            }
        }
        Mode next = detector ? Mode.DETECTOR : follow(now);
        if (next == Mode.ALONE) {
            aloneSince = dialsAll ? aloneSince : now;
            dialsAll = true;
        } else if (next == Mode.DETECTOR || (next == Mode.FOLLOWING && steady)) {
            dialsAll = false;
        }
        if (next != mode && next != Mode.LOST) {
            settledAt = now;
        }
        mode = next;
    }

    private Mode follow(long now) {
        long silence = timing.silence().toNanos();
        for (ChannelState state : states) {
            boolean active = state.boot != null && now - state.lastMessage <= silence;
            if (active && isLeader(state.peer)) {
                return Mode.FOLLOWING;
            }
        }
        return now - Math.max(leaderSeenAt, awakeSince) > silence ? Mode.ALONE : Mode.LOST;
    }

    /** Whether a host that was last seen at the given time has timed out. */
    boolean hasTimedOut(HostId host, long lastSeen, long now) {
        long since = Math.max(lastSeen, awakeSince);
        if (!(mode == Mode.ALONE && isLeader(host))) {
            since = Math.max(since, settledAt);
        }
        return now - since > timing.silence().toNanos();
    }

    /**
     * Returns the hosts to connect to, always including those selected by the group. Any other pair of hosts needs only
     * one channel, which the host with the lower id opens. The other host connects only if that channel does not
     * arrive.
     *
     * @param inbound the hosts that have an inbound channel to this host
     */
    Set<HostId> desiredPeers(HostId self, Set<HostId> members, Set<HostId> inbound, long now) {
        Set<HostId> desired = new HashSet<>();
        for (HostId host : dial) {
            if (isUrgent(host, members) || dials(self, host, inbound, now - configuredAt, members)) {
                desired.add(host);
            }
        }
        for (HostId member : dialsAll ? members : Set.<HostId>of()) {
            if (dials(self, member, inbound, now - aloneSince, members)) {
                desired.add(member);
            }
        }
        desired.remove(self);
        return desired;
    }

    private boolean dials(HostId self, HostId host, Set<HostId> inbound, long waited, Set<HostId> members) {
        long limit = timing.missed() * (members.size() <= SMALL_GROUP ? 1 : 2); // large groups take longer
        return self.compareTo(host) < 0 || (waited > limit && !inbound.contains(host));
    }

    /** Returns the subset of hosts to connect to immediately, regardless of the concurrency limit. */
    Set<HostId> urgent(Set<HostId> desired, Set<HostId> members) {
        return desired.stream()
                .filter(host -> members.size() <= SMALL_GROUP || isUrgent(host, members))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the group selected the given host specifically, rather than as part of a full mesh. */
    private boolean isUrgent(HostId host, Set<HostId> members) {
        return dial.contains(host) && (members.size() <= SMALL_GROUP || chosen.contains(host));
    }
}
