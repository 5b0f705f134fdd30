package org.bowline.base.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;

/** Safely deletes directories in which a cluster's processes may have mounted file systems. */
public final class FileTree {
    private FileTree() {}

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
        return children(path.getParent()).stream()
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
