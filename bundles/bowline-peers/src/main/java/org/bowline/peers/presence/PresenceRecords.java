package org.bowline.peers.presence;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.peers.presence.ReachabilityPolicy.Mode;
import org.jspecify.annotations.Nullable;

/**
 * The presence records of the other hosts, and the rules for updating them from messages. Every change gets a new
 * revision. Guarded by the {@link PresenceTable}.
 */
final class PresenceRecords {
    private final Map<HostId, PresenceRecord> byId = new HashMap<>();
    private final HeartbeatTiming timing;
    private final ReachabilityPolicy policy;
    private long revision = 1;

    PresenceRecords(HeartbeatTiming timing, ReachabilityPolicy policy) {
        this.timing = timing;
        this.policy = policy;
    }

    long revision() {
        return revision;
    }

    /** Allocates a revision for a change outside these records. */
    long next() {
        return ++revision;
    }

    Collection<PresenceRecord> all() {
        return byId.values();
    }

    @Nullable
    PresenceRecord find(HostId host) {
        return byId.get(host);
    }

    void forget(HostId host) {
        if (byId.remove(host) != null) {
            revision++;
        }
    }

    /** Handles a new member. A leader may already have sent a report about it. */
    void welcome(HostId host) {
        PresenceRecord record = byId.get(host);
        if (record != null) {
            renewed(record);
        }
    }

    /** Handles a message received directly from the host. */
    void direct(HostId host, PresenceMessage message, long now) {
        PresenceRecord record = byId.get(host);
        if (record == null) {
            record = add(host, message.boot(), now, true);
        } else if (!record.boot.equals(message.boot())) {
            record.onRestart(message.boot());
            renewed(record);
        }
        if (!record.reachable && message.beat() > record.beat) {
            record.steady = now - record.lastSeen <= timing.missed() ? record.steady + 1 : 1;
            if (record.steady >= timing.steady() && !policy.isDecidedByLeader(host)) {
                reachable(record, true);
            }
        }
        record.beat = Math.max(record.beat, message.beat());
        record.markSeen(now);
        record.directAt = now;
        record.seenDirectly = true;
    }

    /** Handles a host's report about itself. */
    void ofItself(PresenceMessage.Entry entry, PresenceMessage message) throws IOException {
        if (!entry.boot().equals(message.boot())) {
            throw new IOException(entry.id() + " reported its own status with a different boot id");
        }
        PresenceRecord record = byId.get(entry.id());
        if (record != null) {
            values(record, entry);
        }
    }

    /** Handles a leader's report about another host. */
    void ofAnother(ChannelState state, PresenceMessage.Entry entry, long now) {
        PresenceRecord record = recordFor(entry, now);
        if (record == null) {
            return;
        }
        values(record, entry);
        if (entry.beat() > record.beat) {
            record.beat = entry.beat();
            record.markSeen(before(now, entry.age()));
        }
        if (policy.mode() == Mode.DETECTOR) {
            acceptFrom(record, entry.reachable(), now);
        } else {
            state.reachability.put(entry.id(), entry.reachable());
            reachable(record, policy.reachable(entry.id()));
        }
    }

    /** Returns the record to update, or null if the entry should be ignored. */
    private @Nullable PresenceRecord recordFor(PresenceMessage.Entry entry, long now) {
        long lastSeen = before(now, entry.age());
        PresenceRecord record = byId.get(entry.id());
        if (record == null) {
            return byId.size() < PresenceMessageCodec.MAX_HOSTS
                    ? add(entry.id(), entry.boot(), lastSeen, entry.reachable())
                    : null;
        }
        if (entry.boot().equals(record.boot)) {
            return record;
        }
        boolean newer = policy.mode() == Mode.DETECTOR ? lastSeen > record.lastSeen : !isSeenDirectly(record, now);
        if (newer) {
            record.onRestart(entry.boot());
            renewed(record);
        }
        return newer ? record : null;
    }

    /** Handles another failure detector's sighting of a host. Echoes of this host's own sightings are ignored. */
    void refresh(PresenceMessage.Fresh fresh, long now) {
        PresenceRecord record = byId.get(fresh.id());
        if (record != null && fresh.boot().equals(record.boot) && fresh.beat() > record.beat) {
            record.beat = fresh.beat();
            record.markSeen(before(now, fresh.age()));
            acceptFrom(record, true, now);
        }
    }

    /** Treats a leader's heartbeat as a sighting of every host that the leader reported as reachable. */
    void keepFresh(ChannelState state, long now) {
        state.reachability.forEach((id, reachable) -> {
            PresenceRecord record = byId.get(id);
            if (record != null && reachable) {
                record.markSeen(now);
            }
        });
    }

    /** Marks hosts as unreachable if their heartbeats have timed out. */
    void detectFailures(long now) {
        for (PresenceRecord record : byId.values()) {
            boolean lost = record.reachable && policy.hasTimedOut(record.id, record.lastSeen, now);
            if (lost && !policy.isDecidedByLeader(record.id)) {
                record.steady = 0;
                reachable(record, false);
            }
        }
    }

    /** Returns the record of each reachable member in the given set. */
    Collection<PresenceRecord> reachable(Set<HostId> members) {
        return byId.values().stream()
                .filter(record -> record.reachable && members.contains(record.id))
                .toList();
    }

    /** A host is reachable if any failure detector receives its heartbeats. */
    private void acceptFrom(PresenceRecord record, boolean seenByOther, long now) {
        boolean fresh = !policy.hasTimedOut(record.id, record.lastSeen, now);
        if (seenByOther && fresh && !isSeenDirectly(record, now)) {
            reachable(record, true);
        }
    }

    private boolean isSeenDirectly(PresenceRecord record, long now) {
        return record.seenDirectly && now - record.directAt <= timing.silence().toNanos();
    }

    private PresenceRecord add(HostId id, String boot, long lastSeen, boolean reachable) {
        PresenceRecord record = new PresenceRecord(id, boot, lastSeen, reachable);
        byId.put(id, record);
        renewed(record);
        return record;
    }

    private void values(PresenceRecord record, PresenceMessage.Entry entry) {
        if (entry.count() > record.count) {
            record.count = entry.count();
            changed(record);
            record.values.replace(entry.values(), revision);
        }
    }

    private void reachable(PresenceRecord record, boolean reachable) {
        if (record.reachable != reachable) {
            record.reachable = reachable;
            changed(record);
        }
    }

    private void changed(PresenceRecord record) {
        record.revision = ++revision;
    }

    /** Causes all of the host's values to be resent, because peers may not know its current boot id. */
    private void renewed(PresenceRecord record) {
        changed(record);
        record.values.reset(revision);
    }

    private static long before(long now, long millis) {
        return now - TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis));
    }
}
