package org.bowline.base.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes files so that after a power cut the old or the new one is there, never a part. Calls wait for the disk. For a
 * small file of state that must also survive damage, see {@link StateFile}.
 */
public final class AtomicFiles {
    private AtomicFiles() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes all of it; the stream buffers, and is closed afterwards. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Replaces a file by way of {@code <name>.tmp} beside it; it is on the disk when this returns.
     *
     * @param attributes of the new file, such as its mode
     */
    public static void replace(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        Path written = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            write(written, content, true, attributes);
            move(written, file);
        } finally {
            Files.deleteIfExists(written); // a full disk needs the space
        }
    }

    /** @param force whether to wait until the content is on the disk */
    static void write(Path file, Content content, boolean force, FileAttribute<?>... attributes) throws IOException {
        Files.deleteIfExists(file); // of an agent that was killed, maybe with other rights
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

    /** Replaces a file by these bytes; they are on the disk when this returns. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        replace(file, out -> out.write(bytes));
    }

    /**
     * Moves a file or folder whose content is on the disk already, in place of a file that may be there; its new name
     * is on the disk when this returns.
     */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        force(to.toAbsolutePath().getParent());
    }

    /** Waits until the content of a file, or the names in a folder, are on the disk. */
    public static void force(Path path) throws IOException {
        try (FileChannel opened = FileChannel.open(path, StandardOpenOption.READ)) {
            opened.force(true);
        }
    }

    /**
     * Deletes a file, or a folder with all that is in it; no effect if it is not there. Follows no links.
     *
     * @throws IOException also if the folder is or contains a mount point; nothing is deleted then
     */
    public static void deleteTree(Path path) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Optional<String> mount =
                Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? MountPoints.within(path) : Optional.empty();
        if (mount.isPresent()) {
            throw new IOException(mount.get() + " is still mounted");
        }
        Files.walkFileTree(path, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failed) throws IOException {
                if (failed != null) {
                    throw failed;
                }
                Files.deleteIfExists(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
