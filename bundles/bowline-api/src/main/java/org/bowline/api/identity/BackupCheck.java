package org.bowline.api.identity;

import java.io.IOException;
import java.nio.file.Path;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Validates one module's files in an unpacked backup, before the backup replaces anything. A module registers it as a
 * service, and uses the same parsers as when it starts. Called by one thread at a time; may block on disk I/O.
 *
 * @since 1.6
 */
@ConsumerType
public interface BackupCheck {
    /**
     * Checks the files without changing them.
     *
     * @param data the backup's data directory. Its files are untrusted, and within the sizes in {@code docs/limits.md}
     * @param host the host that the backup claims to be of
     * @throws IOException if the module could not start from these files; the message names the file
     */
    void check(Path data, HostId host) throws IOException;
}
