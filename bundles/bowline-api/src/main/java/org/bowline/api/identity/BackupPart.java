package org.bowline.api.identity;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusalType;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A directory under {@link Host#data()} that is included in a host's backup. The module that owns the directory
 * registers this as a service. Files are copied while the module is running, so they must be either replaced atomically
 * or append-only. A file named {@code *.json} must contain a single object or array. Files named {@code *.tmp},
 * {@code *.copy} or {@code *.damaged} are excluded.
 *
 * <p>A host remembers every part that has been registered. If a module is being replaced or has been removed, its whole
 * directory is copied. A machine that lacks the module restores the directory without validation, so that a plug-in
 * finds its data when it is reinstalled. In that case, the restore is refused if the directory already exists.
 *
 * <p>These methods may be called from any thread and may block on disk I/O. Paths are relative to the directory and use
 * forward slashes.
 *
 * @since 1.6
 */
@ConsumerType
public interface BackupPart {
    /**
     * A file in the data directory that has the group's id while a site restore waits for the {@code SITE} parts. The
     * backup's other hosts have been removed by then, so any other member has joined the restored site.
     */
    String SITE_LOST = "site-lost";

    /**
     * Refuses a site backup because of another operation. A scheduled backup is then postponed, and has not failed.
     *
     * @since 1.9
     */
    RefusalType BUSY = RefusalType.of(
            "backup-busy", 409, "The site cannot be backed up now", "Try again once the other operation has ended.");

    /** The default size limit of a file in bytes. A file of this size can be parsed in memory. */
    long SMALL_FILE = 4 << 20;

    /**
     * The size limit in bytes for a file that is restored while its module is not installed. Two files of this size fit
     * in the default heap.
     */
    long LARGE_FILE = 128 << 20;

    /**
     * The kinds of backup parts, in the order in which they are written. Only a {@code HOST} part is copied while its
     * module is unavailable.
     */
    enum Kind {
        /** State of this host. A restore replaces the directory. */
        HOST,
        /** State of the group, which must not be older than the host's state. A restore replaces the directory. */
        GROUP,

        /**
         * State of the cluster and its applications. Only a site backup includes it, and only a site restore unpacks
         * it. The module completes the restore from these files once this host is the group's only voter, and then
         * deletes them.
         *
         * @since 1.7
         */
        SITE,
        /** Bulk data, which is stored uncompressed and can be excluded. A restore adds it to the directory. */
        CONTENT
    }

    /**
     * Returns the directory name: a lower-case letter followed by up to 63 lower-case letters, digits, dots and
     * hyphens.
     */
    String directory();

    /** Returns whether the given file is backed up and restored. */
    boolean includes(String path);

    default Kind kind() {
        return Kind.HOST;
    }

    /** Returns the size limit of a file in bytes. A larger file causes the backup or the restore to fail. */
    default long maxSize(String path) {
        return SMALL_FILE;
    }

    /**
     * Returns whether a file is named after its SHA-256 hash. If such a file is damaged, the restore skips the file and
     * reports it.
     */
    default boolean isNamedByDigest(String path) {
        return false;
    }

    /**
     * Called before the first byte of a backup is written, so that a refusal still reaches the user. May block on other
     * hosts.
     *
     * <p>A host writes one site backup at a time. If a {@code SITE} part throws a refusal with the status 503 or a
     * plain {@code IOException}, the call is retried for two minutes. So is {@link #write}, unless it has added a file.
     *
     * @since 1.7
     */
    default void prepareBackup() throws IOException {}

    /**
     * Called once if {@link #prepareBackup} has failed for good, and the user accepts an incomplete site backup.
     *
     * @return one sentence for each thing that the backup will omit, or will contain in an older state
     * @since 1.8
     */
    default List<String> prepareIncompleteBackup() throws IOException {
        prepareBackup();
        return List.of();
    }

    /**
     * Returns about how many bytes {@link #write} will add, for the progress of a backup. Called once the backup has
     * been prepared, and must not block. A part with only a few small files need not count them.
     *
     * @since 1.8
     */
    default long estimateSize() {
        return 0;
    }

    /** Adds this part to a backup. By default, it adds all files that {@link #includes} accepts. */
    default void write(Path directory, Archive archive) throws IOException {
        archive.copy("");
    }

    /**
     * Called once the site backup of the last {@link #write} has been written to its end, and has been verified if it
     * is a scheduled one. It is not called for a file that is known to be on this host's own disk. May block on the
     * group's commit. A failure is logged, and does not fail the backup.
     *
     * @since 1.8
     */
    default void onSiteBackupWritten() throws IOException {}

    /**
     * Validates the unpacked files before they replace anything, using the same parsers that the module uses at
     * startup. This method may add files.
     *
     * @param directory the directory with the untrusted files; it might not exist
     * @param host the host that the backup claims to come from
     * @throws IOException if the module would be unable to start from these files; the message names the file
     */
    default void prepareRestore(Path directory, HostId host) throws IOException {}

    /**
     * Returns a new verifier for one backup, which the caller closes. Without one, only the archive's checksums are
     * verified.
     *
     * @since 1.8
     */
    default Optional<Verifier> verifier() throws IOException {
        return Optional.empty();
    }

    /**
     * Checks a part's untrusted files without unpacking them.
     *
     * @since 1.8
     */
    @ConsumerType
    interface Verifier extends Closeable {
        /** Reads the next file, in the order in which they were written. The caller closes it. */
        void add(String path, InputStream content) throws IOException;

        /** Throws if the files that were added could not be restored. */
        void verify() throws IOException;
    }

    /** The section of a backup that this part writes to. */
    @ProviderType
    interface Archive {
        /** Adds a file, or all files under a directory. Files that are missing or not included are skipped. */
        void copy(String path) throws IOException;

        /** Adds a file from memory. */
        void add(String path, byte[] bytes) throws IOException;
    }
}
