package org.bowline.peers.presence;

import java.util.Map;
import org.bowline.api.identity.HostId;

/** The presence data of another host. Guarded by the {@link PresenceTable}. */
final class PresenceRecord {
    final HostId id;
    final ReportedValues values = new ReportedValues();
    String boot;
    long count = -1; // the version of the values, assigned by the host
    long beat = -1; // the highest known heartbeat number
    long lastSeen; // nanoTime of the host's last message to any peer
    long directAt; // nanoTime of the host's last message to this one
    boolean seenDirectly;
    boolean reachable;
    int steady; // consecutive heartbeats received since the host became unreachable
    long revision; // the table revision of the last change to this record

    PresenceRecord(HostId id, String boot, long lastSeen, boolean reachable) {
        this.id = id;
        this.boot = boot;
        this.lastSeen = lastSeen;
        this.reachable = reachable;
    }

    /** Discards the previous values because the host's agent has restarted. */
    void onRestart(String newBoot) {
        boot = newBoot;
        count = -1;
        beat = -1;
        values.replace(Map.of(), revision);
        steady = 0;
    }

    /** Creates the wire entry with the given age in ms. */
    PresenceMessage.Entry entry(long age) {
        return new PresenceMessage.Entry(id, boot, count, beat, age, reachable, values.all());
    }

    /** Creates a sighting to send to other failure detectors, with the given age in ms. */
    PresenceMessage.Fresh fresh(long age) {
        return new PresenceMessage.Fresh(id, boot, beat, age);
    }

    void markSeen(long at) {
        lastSeen = Math.max(lastSeen, at);
    }
}
