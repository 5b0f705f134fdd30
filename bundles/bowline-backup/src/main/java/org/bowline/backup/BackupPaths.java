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
     * Folders of {@code data} that are copied as they are. {@code bin/bowline-agent} replaces these and {@code group}.
     */
    static final List<String> STATE = List.of("identity", "ui", "settings", "pairing", "cluster", "audit");

    /** What is copied of {@code etc}, where a home has its own files too. */
    static final List<String> OPERATOR = List.of("bowline.yaml", "publishers", "tls");

    /** Tells the module of clusters that the data of this host's role is gone. */
    static final String ROLE_RESTORED = "data/cluster/restored";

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
            "data/(group|%s)(%s){1,8}".formatted(String.join("|", STATE), NAME)));

    private BackupPaths() {}

    /** Whether a backup may have a file of that path. */
    static boolean isAllowed(String path) {
        return ALLOWED.matcher(path).matches();
    }

    /** Whether that file of the state belongs into a backup. */
    static boolean isState(String path) {
        if (path.equals(KEY + ".copy")) {
            return true; // the key is never written again, so nobody would make another copy
        }
        return Stream.of(".copy", ".tmp", StateFile.DAMAGED).noneMatch(path::endsWith)
                && !path.equals("data/cluster/role") // the restored host runs nothing yet
                && !path.equals("data/ui/setup-code")
                && !path.equals(ROLE_RESTORED);
    }
}
