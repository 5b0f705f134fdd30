package org.bowline.volumes.tree;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * An entry of a directory in a snapshot.
 *
 * @param mode the permissions in octal
 * @param owner as {@code uid:gid}
 * @param target the first 255 bytes of a symbolic link's target; otherwise empty
 */
public record SnapshotFile(
        String name, Type type, long bytes, String mode, String owner, Instant modified, String target) {
    private static final int MAX_TARGET = 255;

    /** The types of files that a snapshot can contain. */
    public enum Type {
        @JsonProperty("file")
        FILE,
        @JsonProperty("directory")
        DIRECTORY,
        @JsonProperty("symlink")
        SYMLINK,
        @JsonProperty("fifo")
        FIFO
    }

    public static SnapshotFile of(FileEntry entry) {
        FileStatus status = entry.status();
        Type type = switch (status.type()) {
            case FileStatus.DIRECTORY -> Type.DIRECTORY;
            case FileStatus.SYMLINK -> Type.SYMLINK;
            case FileStatus.FIFO -> Type.FIFO;
            default -> Type.FILE;
        };
        String target = entry.target();
        return new SnapshotFile(
                FileNames.format(entry.name()),
                type,
                type == Type.FILE ? status.size() : 0,
                "%04o".formatted(status.mode() & 07777),
                Integer.toUnsignedString(status.user()) + ":" + Integer.toUnsignedString(status.group()),
                Instant.EPOCH.plusNanos(status.modified()).truncatedTo(ChronoUnit.SECONDS),
                FileNames.format(target.substring(0, Math.min(target.length(), MAX_TARGET))));
    }
}
