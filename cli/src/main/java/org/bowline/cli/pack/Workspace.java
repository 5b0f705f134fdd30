package org.bowline.cli.pack;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.file.AtomicFiles;
import org.bowline.cli.CliException;

/**
 * A temporary directory in which one output file is assembled. It is next to the output, because {@code /tmp} is often
 * small, and it is deleted when it is closed or the user presses Ctrl-C. Not thread-safe.
 */
final class Workspace implements Closeable {
    private final Path output;
    private final Path directory;
    private final Thread cleanup = new Thread(this::deleteOnExit, "bowline-pack-cleanup");

    Workspace(Path output) throws IOException {
        this.output = output;
        Path parent = output.toAbsolutePath().resolveSibling("");
        try {
            directory = Files.createTempDirectory(parent, ".bowline-pack-");
        } catch (AccessDeniedException e) {
            throw CliException.preconditionFailed(
                    "Cannot write to " + parent + ": permission denied", "Choose another file with -o");
        }
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    /** Creates an empty temporary file. */
    Path newFile() throws IOException {
        return Files.createTempFile(directory, "", "");
    }

    /** Writes the output file. It appears only once it is complete. */
    void publish(AtomicFiles.Content content) throws IOException {
        Path complete = directory.resolve("output");
        AtomicFiles.replace(complete, content);
        AtomicFiles.move(complete, output);
    }

    @Override
    public void close() throws IOException {
        AtomicFiles.deleteTree(directory);
        Runtime.getRuntime().removeShutdownHook(cleanup);
    }

    private void deleteOnExit() {
        try {
            AtomicFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}
