package org.bowline.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.group.state.GroupState;

/**
 * Selects members that have been unreachable for several seconds, so that the leader can connect to them. Members
 * normally connect to the leader, but reversing the direction lets them discover that its address has changed. Not
 * thread-safe.
 */
final class UnreachableMemberDialler {
    /**
     * The maximum number of hosts to try at once. Each one needs a thread and a connection attempt every two seconds.
     */
    static final int MAX_HOSTS = 16;

    private static final long GRACE = Duration.ofSeconds(5).toNanos();
    private static final long CHECK_INTERVAL = Duration.ofSeconds(1).toNanos();
    private static final long ROTATION_INTERVAL = Duration.ofSeconds(10).toNanos();

    private final HostId self;
    private final Presence presence;
    private final Supplier<Set<HostId>> fed;
    private final LongSupplier nanos;
    private Map<HostId, Long> unreachableSince = Map.of();
    private Set<HostId> targets = Set.of();
    private long checkedAt;
    private long rotatedAt;
    private boolean checked;
    private HostId last;

    /** @param fed supplies the hosts that receive this host's feed and therefore know its address */
    UnreachableMemberDialler(HostId self, Presence presence, Supplier<Set<HostId>> fed, LongSupplier nanos) {
        this.self = self;
        this.last = self;
        this.presence = presence;
        this.fed = fed;
        this.nanos = nanos;
    }

    /**
     * Returns the hosts to connect to now. A host that responds stays selected until it opens its own connection to
     * this host.
     *
     * @param several whether there are other leaders that may be sending the feed to the member
     */
    Set<HostId> targets(GroupState state, boolean several) {
        long now = nanos.getAsLong();
        if (checked && now - checkedAt < CHECK_INTERVAL) {
            return targets;
        }
        checked = true;
        checkedAt = now;
        Map<HostId, PresenceReport> reports = presence.reports();
        Set<HostId> found = fed.get();
        Map<HostId, Long> unreachable = new HashMap<>();
        TreeMap<HostId, Boolean> candidates = new TreeMap<>(); // value: whether the host is reachable
        for (Member member : state.memberList()) {
            HostId id = member.id();
            PresenceReport report = reports.get(id);
            boolean isReachable = report != null && report.reachable();
            if (id.equals(self) || found.contains(id) || (isReachable && (several || !targets.contains(id)))) {
                continue;
            }
            long since = unreachableSince.getOrDefault(id, now);
            unreachable.put(id, since);
            if (now - since > GRACE) {
                candidates.put(id, isReachable);
            }
        }
        unreachableSince = unreachable;
        targets = chosen(candidates, now);
        return targets;
    }

    /** Selects all hosts that responded, plus a rotating subset of the others. */
    private Set<HostId> chosen(NavigableMap<HostId, Boolean> candidates, long now) {
        if (candidates.size() <= MAX_HOSTS) {
            return Set.copyOf(candidates.keySet());
        }
        Set<HostId> chosen = new TreeSet<>();
        candidates.forEach((id, found) -> {
            if (found || (targets.contains(id) && now - rotatedAt <= ROTATION_INTERVAL)) {
                chosen.add(id);
            }
        });
        List<HostId> turns = new ArrayList<>(candidates.tailMap(last, false).keySet());
        turns.addAll(candidates.headMap(last, true).keySet());
        for (HostId next : turns) {
            if (chosen.size() >= MAX_HOSTS) {
                break;
            }
            if (chosen.add(next)) {
                last = next;
                rotatedAt = now;
            }
        }
        return Set.copyOf(chosen);
    }
}
