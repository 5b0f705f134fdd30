package org.bowline.base.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;

/** Safely deletes directories in which a cluster's processes may have mounted file systems. */
public final class FileTree {
    private static final String PARTIAL = "partial";

    private FileTree() {}

    /**
     * Creates an empty sibling of a directory that does not exist yet. Fill it, and then {@linkplain AtomicFiles#move
     * move} it into place, so that a power cut cannot leave a partial directory. One parent has one such sibling.
     */
    public static Path stage(Path directory) throws IOException {
        delete(directory.resolveSibling(PARTIAL));
        return Files.createDirectories(directory.resolveSibling(PARTIAL));
    }

    /**
     * Empties or creates a directory, and returns a path in it that has never been used and does not exist yet. Unlike
     * with {@link #stage}, a program that has outlived an earlier attempt cannot write to this one's files.
     */
    public static Path startAttempt(Path attempts) throws IOException {
        delete(attempts);
        return Files.createDirectories(attempts).resolve(UUID.randomUUID().toString());
    }

    /** Like {@link #deleteSiblings}, but renames each first, so that a partially deleted one is never used. */
    public static void keepOnly(Path retained) throws IOException {
        Path partial = retained.resolveSibling(PARTIAL);
        delete(partial);
        for (Path other : siblings(retained)) {
            AtomicFiles.move(other, partial);
            delete(partial);
        }
    }

    /**
     * Deletes a directory if it exists. Symbolic links are deleted, not followed.
     *
     * @throws IOException if deletion fails, or if the directory is or contains a mount point; mounted data is never
     *     deleted
     */
    public static void delete(Path directory) throws IOException {
        AtomicFiles.deleteTree(directory);
    }

    /** Deletes all {@linkplain #siblings siblings} of the given path. */
    public static void deleteSiblings(Path retained) throws IOException {
        for (Path other : siblings(retained)) {
            delete(other);
        }
    }

    /** Returns the other entries in the path's parent directory, or an empty list if that directory does not exist. */
    public static List<Path> siblings(Path path) throws IOException {
        return children(Objects.requireNonNull(path.getParent())).stream()
                .filter(other -> !other.equals(path))
                .toList();
    }

    /** Returns the entries of a directory, or an empty list if it does not exist. */
    public static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        }
    }
}
