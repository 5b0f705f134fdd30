package org.bowline.api.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Writes a backup of this host, and makes this machine the host of a backup. A backup is a {@code .tar.gz} with the
 * host's private key, its users, its settings, its audit log, all that its group has agreed on, and its content. It is
 * not encrypted.
 *
 * <p>Safe for use by any thread. Callers close the streams.
 */
@ProviderType
public interface Backups {
    /** So many bytes from the beginning of a backup are enough for {@link #plan}. */
    int HEAD = 1 << 20;

    /**
     * Writes a backup while the host goes on working. Waits for the disk and the stream. If it fails, what was written
     * cannot be taken for a whole backup.
     *
     * @param content whether to include the content that this host holds
     */
    void write(boolean content, OutputStream backup, Actor actor) throws IOException;

    /**
     * What {@link #restore} would do. Waits at most 10 s for the host of the backup, which must not answer.
     *
     * @param backup at least its first {@link #HEAD} bytes
     * @throws org.bowline.api.RefusedException {@code BACKUP_INVALID}
     */
    RestorePlan plan(InputStream backup) throws IOException;

    /**
     * Unpacks and checks the whole backup. A moment after this returns, the agent restarts as the host of the backup.
     * If it fails, nothing was changed.
     *
     * @throws org.bowline.api.RefusedException {@code BACKUP_INVALID}, {@code RESTORE_FAILED}, or the plan's refusal
     */
    RestorePlan restore(InputStream backup, Actor actor) throws IOException;
}
