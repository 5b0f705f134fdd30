package org.bowline.backup;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.file.StateFile;

/**
 * What a backup contains. Its paths are those of the base folder.
 *
 * <p>Not in it are caches, logs, Bowline's own code, which the group brings up to date, and the data of what a cluster
 * runs, which only that program can copy while it runs.
 */
final class BackupPaths {
    /**
     * Folders of {@code data}, without subfolders, that are copied as they are. {@code bin/bowline-agent} replaces
     * these and {@code group}.
     */
    static final List<String> STATE = List.of("identity", "ui", "settings", "pairing", "cluster", "audit");

    /** What is copied of {@code etc}, where a home has its own files too. */
    static final List<String> OPERATOR = List.of("bowline.yaml", "publishers", "tls");

    /** Tells the module of clusters that the data of this host's role is gone. */
    static final String ROLE_RESTORED = "data/cluster/restored";

    /** Tells the content module to look for missing chunks. */
    static final String STORE_RESTORED = "data/store/restored";

    /** The host's certificate, and behind it its private key. */
    static final String KEY = "data/identity/host.key";

    /** What a backup must have. */
    static final List<String> REQUIRED = List.of(KEY, "data/group/current");

    private static final String NAME = "/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+";
    private static final Pattern ALLOWED = Pattern.compile(String.join(
            "|",
            "backup\\.json",
            "etc/bowline\\.yaml",
            "etc/(publishers|tls)" + NAME,
            "data/store/(chunks/\\p{XDigit}{2}|objects|refs)/\\p{XDigit}{1,64}",
            "data/group(%s){1,3}".formatted(NAME),
            "data/(%s)%s".formatted(String.join("|", STATE), NAME)));

    private static final Pattern HASHED = Pattern.compile("data/store/(chunks|objects)/.*");
    private static final Pattern LARGE =
            Pattern.compile("data/(audit/.*\\.jsonl|group/aside/.*|group/.*/snapshot|settings/files\\.json)");

    private static final long MAX_SMALL = 4 << 20; // bytes; these are parsed in memory
    /** The writer holds the snapshot in memory twice, so with the shipped heap it cannot write a larger one. */
    private static final long MAX_LARGE = 128 << 20;

    private BackupPaths() {}

    /** Whether a backup may have a file of that path. */
    static boolean isAllowed(String path) {
        return ALLOWED.matcher(path).matches();
    }

    /** Whether that file is named after its SHA-256. */
    static boolean isHashed(String path) {
        return HASHED.matcher(path).matches();
    }

    /** How many bytes that file may have. */
    static long maxSize(String path) {
        if (isHashed(path)) {
            return Long.MAX_VALUE; // only streamed; a chunk list grows with its content
        }
        return LARGE.matcher(path).matches() ? MAX_LARGE : MAX_SMALL;
    }

    /** Whether that file of the state belongs into a backup. */
    static boolean isState(String path) {
        return Stream.of(".copy", ".tmp", StateFile.DAMAGED).noneMatch(path::endsWith)
                && !path.equals("data/cluster/role") // the restored host runs nothing yet
                && !path.equals("data/identity/renew") // it would delete the restored key
                && !path.equals("data/ui/setup-code")
                && !path.equals(ROLE_RESTORED);
    }
}
