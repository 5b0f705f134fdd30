package org.bowline.cli.pack;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.archive.SplitPackage;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.io.BulkOutputStream;
import org.bowline.cli.CliException;

/**
 * A temporary directory in which one output file is assembled. It is next to the output, because {@code /tmp} is often
 * small, and it is deleted when it is closed or the user presses Ctrl-C. Not thread-safe.
 */
final class Workspace implements Closeable {
    private final Path directory;
    private final Thread cleanup = new Thread(this::deleteOnExit, "bowline-pack-cleanup");

    /** @param output the output file, or any other file in the same directory */
    Workspace(Path output) throws IOException {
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

    /** Creates an empty temporary directory. */
    Path newDirectory() throws IOException {
        return Files.createTempDirectory(directory, "");
    }

    /** Writes the output file. It appears only once it is complete. */
    void publish(Path output, AtomicFiles.Content content) throws IOException {
        Path complete = directory.resolve("output");
        AtomicFiles.replace(complete, content);
        AtomicFiles.move(complete, output);
    }

    /**
     * Writes the output as files named {@code FILE.part1of3} and so on, or as one file if it fits.
     *
     * @param partSize the maximum size of a file in bytes
     * @return the files, whose concatenation is the content
     */
    List<Path> publish(Path output, AtomicFiles.Content content, long partSize) throws IOException {
        Parts parts = new Parts(partSize);
        try (OutputStream out = new BufferedOutputStream(parts, 64 << 10)) {
            content.writeTo(out);
        }
        List<String> names = new SplitPackage(output.toString(), parts.count).parts();
        List<Path> published = new ArrayList<>();
        for (int i = 1; i <= parts.count; i++) {
            Path target = parts.count == 1 ? output : Path.of(names.get(i - 1));
            AtomicFiles.force(part(i));
            AtomicFiles.move(part(i), target);
            published.add(target);
        }
        return published;
    }

    private Path part(int number) {
        return directory.resolve("part" + number);
    }

    private final class Parts extends BulkOutputStream {
        private final long partSize;
        private OutputStream current = OutputStream.nullOutputStream();
        private long free;
        private int count;

        Parts(long partSize) {
            this.partSize = partSize;
        }

        @Override
        public void write(byte[] buffer, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                if (free == 0) {
                    current.close();
                    current = Files.newOutputStream(part(++count));
                    free = partSize;
                }
                int step = (int) Math.min(free, length - done);
                current.write(buffer, offset + done, step);
                done += step;
                free -= step;
            }
        }

        @Override
        public void close() throws IOException {
            current.close();
        }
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
