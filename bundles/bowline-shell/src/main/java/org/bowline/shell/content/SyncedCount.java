package org.bowline.shell.content;

import java.util.Collection;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.LinkedHosts;

/**
 * The number of hosts that have a content item.
 *
 * @param done the number of hosts on which the item is Synced
 * @param all the total number of linked hosts, including those not seen since this agent started
 */
record SyncedCount(int done, int all) {
    /**
     * @param hosts the linked hosts; if none are known yet, the hosts that have reported their content are used instead
     */
    static SyncedCount of(Map<HostId, Map<Digest, HostContentStatus>> holdings, Digest digest, LinkedHosts hosts) {
        Collection<HostId> members = hosts.rows().isEmpty()
                ? holdings.keySet()
                : hosts.rows().stream().map(HostRow::id).toList();
        long done = members.stream()
                .map(host -> holdings.getOrDefault(host, Map.of()).get(digest))
                .filter(held -> held != null && held.state() == HostContentStatus.State.SYNCED)
                .count();
        return new SyncedCount((int) done, members.size());
    }

    boolean everywhere() {
        return all > 0 && done == all;
    }

    @Override
    public String toString() {
        return done + "/" + all;
    }
}
