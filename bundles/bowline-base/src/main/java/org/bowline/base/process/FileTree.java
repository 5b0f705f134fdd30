package org.bowline.base.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;

/** Folders in which the processes of a cluster may have mounted something. */
public final class FileTree {
    private FileTree() {}

    /**
     * Deletes a folder, if it is there. Links in it are deleted, not followed.
     *
     * @throws IOException also if something is mounted on or in it: that is not emptied
     */
    public static void delete(Path folder) throws IOException {
        AtomicFiles.deleteTree(folder);
    }

    /** Deletes all that is {@link #beside} it. */
    public static void deleteOthers(Path kept) throws IOException {
        for (Path other : beside(kept)) {
            delete(other);
        }
    }

    /** What else is in the folder of that path; nothing if the folder is not there. */
    public static List<Path> beside(Path path) throws IOException {
        if (!Files.isDirectory(path.getParent())) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(path.getParent())) {
            return all.filter(other -> !other.equals(path)).toList();
        }
    }
}
