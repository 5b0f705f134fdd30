package org.bowline.api.identity;

import java.io.IOException;
import java.nio.file.Path;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A directory below {@link Host#data()} that belongs in the backup of a host. Its module registers it as a service.
 * Files are copied while the module runs, so replace them atomically or only append to them. A file named
 * {@code *.json} must hold one object or array. Files named {@code *.tmp}, {@code *.copy} or {@code *.damaged} are left
 * out.
 *
 * <p>A host remembers the parts that it has had. While a module is being replaced, and after it was removed, its whole
 * directory is copied. A machine without the module restores the directory unchecked, so that a plug-in finds it when
 * it is installed again; the restore is refused if the directory exists there.
 *
 * <p>Any thread may call these methods. They may block on disk I/O. Paths are relative to the directory, with slashes.
 *
 * @since 1.6
 */
@ConsumerType
public interface BackupPart {
    /** The default limit of a file in bytes, small enough to parse it in memory. */
    long SMALL_FILE = 4 << 20;

    /** The largest file in bytes that a machine restores without its module; the shipped heap can hold it twice. */
    long LARGE_FILE = 128 << 20;

    /** The kinds of parts, in the order in which they are written. Only {@code HOST} is copied without its module. */
    enum Kind {
        /** State of this host. A restore replaces the directory. */
        HOST,
        /** State of the group, which must not be older than that of the host. A restore replaces the directory. */
        GROUP,
        /** Bulk data, which is not compressed and is left out on request. A restore adds it to the directory. */
        CONTENT
    }

    /** The name of the directory: a lower-case letter, then up to 63 of these, digits, dots and hyphens. */
    String directory();

    /** Whether a file is backed up and restored. */
    boolean includes(String path);

    default Kind kind() {
        return Kind.HOST;
    }

    /** The limit of a file in bytes. A larger file fails the backup, or the restore. */
    default long maxSize(String path) {
        return SMALL_FILE;
    }

    /** Whether a file is named after its SHA-256. A restore leaves it out, and reports that, if it is damaged. */
    default boolean isNamedByDigest(String path) {
        return false;
    }

    /** Adds the part to a backup; by default, the files that it {@link #includes}. */
    default void write(Path directory, Archive archive) throws IOException {
        archive.copy("");
    }

    /**
     * Validates the unpacked files before they replace anything, with the parsers that the module uses at its start. It
     * may add files.
     *
     * @param directory with untrusted files; it may not exist
     * @param host the host that the backup claims to be of
     * @throws IOException if the module could not start from these files; the message names the file
     */
    default void prepareRestore(Path directory, HostId host) throws IOException {}

    /** The part's place in a backup that is being written. */
    @ProviderType
    interface Archive {
        /** Adds a file, or the files below a directory, as far as they exist and are included. */
        void copy(String path) throws IOException;

        /** Adds a file that is not on the disk. */
        void add(String path, byte[] bytes) throws IOException;
    }
}
