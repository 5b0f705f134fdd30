package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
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
 * @param parts the directories of {@code data} that are included, even if they are empty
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
        List<String> parts) {
    static final String FILE = "backup.json";
    static final int FORMAT = 1;

    /** What is copied of {@code etc}, where a home has its own files too. */
    static final List<String> ETC = List.of("bowline.yaml", "publishers", "tls");

    private static final String NAME = "/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+";
    private static final Pattern ALLOWED = Pattern.compile(
            "backup\\.json|etc/bowline\\.yaml|etc/(publishers|tls)%1$s|data(%1$s){2,30}".formatted(NAME));
    private static final int MAX_ENDPOINTS = 32; // a restore dials each

    BackupManifest {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
        name = DisplayName.shown(name, 253);
        version = DisplayName.shown(version, 64);
        endpoints = List.copyOf(endpoints.subList(0, Math.min(endpoints.size(), MAX_ENDPOINTS)));
        parts = parts.stream().distinct().toList();
        if (!parts.stream().allMatch(BackupManifest::isDirectory)) {
            throw new IllegalArgumentException("The name of a backup part is not valid: " + parts);
        }
    }

    /** Whether a part may have that directory. A restore itself uses {@code staged}. */
    static boolean isDirectory(String name) {
        return name.matches("[a-z][a-z0-9.-]{0,63}") && !name.equals("staged");
    }

    /** Whether a backup may have a file of that path, which is relative to the base folder. */
    static boolean isAllowed(String path) {
        return ALLOWED.matcher(path).matches();
    }
}
