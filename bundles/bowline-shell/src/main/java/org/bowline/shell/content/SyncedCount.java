package org.bowline.shell.content;

import java.util.Collection;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.LinkedHosts;

/**
 * How many hosts hold a content bundle.
 *
 * @param done hosts that are Synced in it
 * @param all linked hosts, also those that were not heard of since this agent started
 */
record SyncedCount(int done, int all) {
    /** @param hosts the linked ones; while none is known, those that were heard of count */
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
