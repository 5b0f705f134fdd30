package org.bowline.base.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Objects;
import java.util.Set;

/**
 * Writes files atomically, so that a power cut leaves either the old or the new content. Calls block on disk I/O. For a
 * small state file that must also survive corruption, see {@link StateFile}.
 */
public final class AtomicFiles {
    private AtomicFiles() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes the entire content. The stream is buffered, and is closed by the caller. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Replaces a file by writing {@code <name>.tmp} and renaming it. The file is synced to disk before this returns.
     *
     * @param attributes the attributes of the new file, such as its permissions
     */
    public static void replace(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            write(temporary, content, true, attributes);
            move(temporary, file);
        } finally {
            Files.deleteIfExists(temporary); // reclaims the space after a failed write
        }
    }

    /** @param force whether to sync the content to disk */
    static void write(Path file, Content content, boolean force, FileAttribute<?>... attributes) throws IOException {
        Files.deleteIfExists(file); // a killed agent may have left a file with different permissions
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(file, options, attributes);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 64 << 10)) {
            content.writeTo(out);
            out.flush();
            if (force) {
                channel.force(true);
            }
        }
    }

    /** Replaces a file with the given bytes. The file is synced to disk before this returns. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        replace(file, out -> out.write(bytes));
    }

    /**
     * Atomically moves a file or directory, replacing any existing file, and syncs the new name to disk. The content
     * must already have been synced.
     */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        force(Objects.requireNonNull(to.toAbsolutePath().getParent()));
    }

    /** Syncs a file's content, or a directory's entries, to disk. */
    public static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Deletes a file or a directory tree without following symbolic links. Has no effect if the path does not exist.
     *
     * @throws IOException if deletion fails, or if the directory is or contains a mount point; in the latter case,
     *     nothing is deleted
     */
    public static void deleteTree(Path path) throws IOException {
        TreeDeletion.deleteWhile(path, () -> true);
    }
}
