package org.bowline.peers.presence;

import java.util.Map;
import org.bowline.api.identity.HostId;

/** What this host knows of another one. Guarded by the {@link PresenceTable}. */
final class PresenceRecord {
    final HostId id;
    final ReportedValues values = new ReportedValues();
    String boot;
    long count = -1; // of the values, by the host itself
    long beat = -1; // the highest known
    long heardAt; // nanoTime of its last message, to whichever host
    long directAt; // nanoTime of its last message to this host
    boolean heardDirectly;
    boolean reachable;
    int steady; // heartbeats in a row since it was unreachable
    long revision; // of the table, when anything of this changed last

    PresenceRecord(HostId id, String boot, long heardAt, boolean reachable) {
        this.id = id;
        this.boot = boot;
        this.heardAt = heardAt;
        this.reachable = reachable;
    }

    /** The agent was started again: what it said before does not count any more. */
    void startedAgain(String newBoot) {
        boot = newBoot;
        count = -1;
        beat = -1;
        values.replace(Map.of(), revision);
        steady = 0;
    }

    /** For the wire, given its age in ms. */
    PresenceMessage.Entry entry(long age) {
        return new PresenceMessage.Entry(id, boot, count, beat, age, reachable, values.all());
    }

    /** For the wire, given its age in ms. */
    PresenceMessage.Fresh fresh(long age) {
        return new PresenceMessage.Fresh(id, boot, beat, age);
    }

    void heard(long at) {
        heardAt = Math.max(heardAt, at);
    }
}
