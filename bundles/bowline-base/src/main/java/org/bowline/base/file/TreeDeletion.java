package org.bowline.base.file;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a tree of any depth. A workload can nest directories beyond the longest path that Linux accepts, so deep ones
 * are moved to the top and deleted in another pass. Not thread-safe.
 */
public final class TreeDeletion extends SimpleFileVisitor<Path> {
    private static final int MAX_RELATIVE_PATH = 512; // characters; also limits the open directories

    private final Path root;
    private final BooleanSupplier proceed;
    private boolean moved; // in this pass
    private boolean stopped;

    private TreeDeletion(Path root, BooleanSupplier proceed) {
        this.root = root;
        this.proceed = proceed;
    }

    /**
     * Like {@link AtomicFiles#deleteTree}, but can stop early. What remains may have been renamed within the tree.
     *
     * @param proceed checked after each deleted entry
     * @return whether the tree is gone
     */
    public static boolean deleteWhile(Path path, BooleanSupplier proceed) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        Optional<String> mount =
                Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? MountPoints.within(path) : Optional.empty();
        if (mount.isPresent()) {
            throw new IOException(mount.get() + " is still mounted");
        }
        return new TreeDeletion(path, proceed).run();
    }

    private boolean run() throws IOException {
        do {
            moved = false;
            Files.walkFileTree(root, this);
        } while (moved && !stopped);
        return Files.notExists(root, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        if (directory.toString().length() - root.toString().length() <= MAX_RELATIVE_PATH) {
            return FileVisitResult.CONTINUE;
        }
        Files.move(directory, root.resolve(UUID.randomUUID().toString()));
        moved = true;
        return FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        return delete(file);
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) { // a repeated request is deleting the same tree
            return FileVisitResult.CONTINUE;
        }
        throw failure;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
        if (failure != null) {
            throw failure;
        }
        return moved && directory.equals(root) ? FileVisitResult.CONTINUE : delete(directory);
    }

    private FileVisitResult delete(Path path) throws IOException {
        Files.deleteIfExists(path);
        stopped = !proceed.getAsBoolean();
        return stopped ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }
}
