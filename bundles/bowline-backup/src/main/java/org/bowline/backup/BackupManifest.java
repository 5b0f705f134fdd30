package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;

/**
 * The first file of a backup, {@code backup.json}: of what it is.
 *
 * @param format 1
 * @param version of the agent that made it
 * @param endpoints where the host could be reached
 * @param others how many other hosts its group had
 * @param onlyLeader whether no other host of its group could lead
 * @param role whether it had a role in a cluster
 * @param content whether content is included
 */
record BackupManifest(
        int format,
        HostId host,
        String name,
        Instant time,
        String version,
        List<Endpoint> endpoints,
        int others,
        boolean onlyLeader,
        boolean role,
        boolean content) {
    static final String FILE = "backup.json";
    static final int FORMAT = 1;

    private static final int MAX_ENDPOINTS = 32; // a restore dials each

    BackupManifest {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
        name = DisplayName.shown(name, 253);
        version = DisplayName.shown(version, 64);
        endpoints = List.copyOf(endpoints.subList(0, Math.min(endpoints.size(), MAX_ENDPOINTS)));
    }
}
