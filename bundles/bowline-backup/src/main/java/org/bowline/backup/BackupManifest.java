package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.jspecify.annotations.Nullable;

/**
 * The first file of a backup, {@code backup.json}, which describes the backed-up host.
 *
 * @param format always 1
 * @param version the version of the agent that created the backup
 * @param endpoints the host's endpoints
 * @param others the number of other hosts in its group
 * @param onlyLeader whether the host was its group's only leader
 * @param role whether the host had a role in a cluster
 * @param content whether content is included
 * @param parts the subdirectories of {@code data} that are included, even if they are empty
 * @param site null unless this is a site backup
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
        boolean content,
        List<String> parts,
        @Nullable Site site) {
    static final String FILE = "backup.json";
    static final int FORMAT = 1;

    /** The entries in {@code etc} that are backed up. All other entries come from the installation directory. */
    static final List<String> ETC = List.of("bowline.yaml", "publishers", "tls");

    private static final String NAME = "/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+";
    private static final Pattern ALLOWED = Pattern.compile(
            "backup\\.json|etc/bowline\\.yaml|etc/publishers(%1$s){1,2}|etc/tls%1$s|data(%1$s){2,30}".formatted(NAME));
    private static final int MAX_GAPS = 20; // the manifest has a size limit
    private static final int MAX_ENDPOINTS = 32; // a restore tries to connect to each one

    /**
     * What only a site backup has.
     *
     * @param parts those of the manifest's parts that only a site restore unpacks
     * @param hosts the other hosts, leaders first
     * @param virtualIp the cluster's virtual IP, or an empty string
     * @param manual whether a user requested the backup
     * @param gaps what is missing or outdated; null if the backup is complete
     */
    record Site(
            List<String> parts,
            List<Peer> hosts,
            String virtualIp,
            boolean manual,
            @Nullable List<String> gaps) {
        Site {
            parts = parts.stream().filter(BackupManifest::isDirectory).toList();
            hosts = List.copyOf(hosts.stream().limit(MAX_ENDPOINTS).toList());
            virtualIp = IpLiteral.parse(virtualIp).isPresent() ? virtualIp : "";
            gaps = gaps == null || gaps.isEmpty() ? null : List.copyOf(gaps);
        }
    }

    /** A host that must no longer be running. */
    record Peer(HostId id, String name, List<Endpoint> endpoints) {
        Peer {
            Objects.requireNonNull(id, "id");
            name = DisplayName.sanitise(name, 63);
            endpoints = List.copyOf(endpoints.stream().limit(MAX_ENDPOINTS).toList());
        }
    }

    BackupManifest {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
        name = DisplayName.sanitise(name, 253);
        version = DisplayName.sanitise(version, 64);
        endpoints = List.copyOf(endpoints.subList(0, Math.min(endpoints.size(), MAX_ENDPOINTS)));
        parts = parts.stream().distinct().toList();
        if (!parts.stream().allMatch(BackupManifest::isDirectory)) {
            throw new IllegalArgumentException("One of the backup parts has an invalid name: " + parts);
        }
    }

    /** Shortens a list of gaps so that it fits into the manifest. */
    static List<String> abridge(List<String> gaps) {
        if (gaps.size() <= MAX_GAPS) {
            return gaps;
        }
        String more = "%d more are missing or outdated.".formatted(gaps.size() - MAX_GAPS);
        return Stream.concat(gaps.stream().limit(MAX_GAPS), Stream.of(more)).toList();
    }

    /** Returns the record of this backup, which the group's state in it cannot have yet. */
    Optional<ManualBackup> asManual() {
        return site != null && site.manual() && gaps().isEmpty()
                ? Optional.of(new ManualBackup(time))
                : Optional.empty();
    }

    /** Returns one sentence for each thing that is missing or outdated. */
    List<String> gaps() {
        List<String> gaps = site == null ? null : site.gaps();
        return gaps == null
                ? List.of()
                : gaps.stream().map(gap -> DisplayName.sanitise(gap, 1000)).toList();
    }

    /** Returns whether the name is valid for a part's directory. The name {@code staged} is reserved for restores. */
    static boolean isDirectory(String name) {
        return name.matches("[a-z][a-z0-9.-]{0,63}") && !name.equals("staged");
    }

    /** Returns whether a backup may contain the given path, which is relative to the base directory. */
    static boolean isAllowed(String path) {
        return ALLOWED.matcher(path).matches();
    }
}
