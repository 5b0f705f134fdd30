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
 * What this host knows of the others, and which messages count for what. Everything that changes gets a new revision.
 * Guarded by the {@link PresenceTable} it belongs to.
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

    /** A revision for a change of something else. */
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

    /** That host became a member; a leader may have reported about it before. */
    void welcome(HostId host) {
        PresenceRecord record = byId.get(host);
        if (record != null) {
            renewed(record);
        }
    }

    /** A host sent a message to this one. */
    void direct(HostId host, PresenceMessage message, long now) {
        PresenceRecord record = byId.get(host);
        if (record == null) {
            record = add(host, message.boot(), now, true);
        } else if (!record.boot.equals(message.boot())) {
            record.startedAgain(message.boot());
            renewed(record);
        }
        if (!record.reachable && message.beat() > record.beat) {
            record.steady = now - record.heardAt <= timing.missed() ? record.steady + 1 : 1;
            if (record.steady >= timing.steady() && !policy.isDecidedByLeader(host)) {
                reachable(record, true);
            }
        }
        record.beat = Math.max(record.beat, message.beat());
        record.heard(now);
        record.directAt = now;
        record.heardDirectly = true;
    }

    /** A host reports about itself. */
    void ofItself(PresenceMessage.Entry entry, PresenceMessage message) throws IOException {
        if (!entry.boot().equals(message.boot())) {
            throw new IOException(entry.id() + " reports about itself under another boot id");
        }
        PresenceRecord record = byId.get(entry.id());
        if (record != null) {
            values(record, entry);
        }
    }

    /** A leader reports about another host. */
    void ofAnother(ChannelState state, PresenceMessage.Entry entry, long now) {
        PresenceRecord record = found(entry, now);
        if (record == null) {
            return;
        }
        values(record, entry);
        if (entry.beat() > record.beat) {
            record.beat = entry.beat();
            record.heard(before(now, entry.age()));
        }
        if (policy.mode() == Mode.DETECTOR) {
            acceptFrom(record, entry.reachable(), now);
        } else {
            state.reachability.put(entry.id(), entry.reachable());
            reachable(record, policy.reachable(entry.id()));
        }
    }

    /** The record that the entry updates; null if the entry does not count. */
    private @Nullable PresenceRecord found(PresenceMessage.Entry entry, long now) {
        long heardAt = before(now, entry.age());
        PresenceRecord record = byId.get(entry.id());
        if (record == null) {
            return byId.size() < PresenceMessageCodec.MAX_HOSTS
                    ? add(entry.id(), entry.boot(), heardAt, entry.reachable())
                    : null;
        }
        if (entry.boot().equals(record.boot)) {
            return record;
        }
        boolean newer = policy.mode() == Mode.DETECTOR ? heardAt > record.heardAt : !hearsDirectly(record, now);
        if (newer) {
            record.startedAgain(entry.boot());
            renewed(record);
        }
        return newer ? record : null;
    }

    /** Another failure detector hears a host. What it only repeats from this host does not count. */
    void refresh(PresenceMessage.Fresh fresh, long now) {
        PresenceRecord record = byId.get(fresh.id());
        if (record != null && fresh.boot().equals(record.boot) && fresh.beat() > record.beat) {
            record.beat = fresh.beat();
            record.heard(before(now, fresh.age()));
            acceptFrom(record, true, now);
        }
    }

    /** While a leader sends heartbeats, all hosts count as heard that it reported reachable. */
    void keepFresh(ChannelState state, long now) {
        state.reachability.forEach((id, reachable) -> {
            PresenceRecord record = byId.get(id);
            if (record != null && reachable) {
                record.heard(now);
            }
        });
    }

    /** Marks hosts as unreachable that have been silent for too long. */
    void detectFailures(long now) {
        for (PresenceRecord record : byId.values()) {
            boolean lost = record.reachable && policy.silent(record.id, record.heardAt, now);
            if (lost && !policy.isDecidedByLeader(record.id)) {
                record.steady = 0;
                reachable(record, false);
            }
        }
    }

    /** Who was heard of lately, among these. */
    Collection<PresenceRecord> reachable(Set<HostId> members) {
        return byId.values().stream()
                .filter(record -> record.reachable && members.contains(record.id))
                .toList();
    }

    /** A host is reachable if any failure detector hears it. */
    private void acceptFrom(PresenceRecord record, boolean heardByOther, long now) {
        boolean fresh = !policy.silent(record.id, record.heardAt, now);
        if (heardByOther && fresh && !hearsDirectly(record, now)) {
            reachable(record, true);
        }
    }

    private boolean hearsDirectly(PresenceRecord record, long now) {
        return record.heardDirectly && now - record.directAt <= timing.silence().toNanos();
    }

    private PresenceRecord add(HostId id, String boot, long heardAt, boolean reachable) {
        PresenceRecord record = new PresenceRecord(id, boot, heardAt, reachable);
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

    /** Peers may know nothing of this start of that host, so they are sent all its values. */
    private void renewed(PresenceRecord record) {
        changed(record);
        record.values.reset(revision);
    }

    private static long before(long now, long millis) {
        return now - TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis));
    }
}
