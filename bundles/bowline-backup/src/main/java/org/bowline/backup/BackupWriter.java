package org.bowline.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.identity.BackupPart;
import org.bowline.base.archive.TarHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one backup as a gzipped tar archive. A valid gzip checksum proves that the backup is complete. Not
 * thread-safe.
 */
final class BackupWriter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);
    private static final int BUFFER = 64 << 10; // bytes

    private final Gzip out;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

    /** A gzip stream that can be aborted without writing its trailer. */
    private static final class Gzip extends GZIPOutputStream {
        Gzip(OutputStream out) throws IOException {
            super(out, BUFFER);
        }

        void stopCompressing() {
            def.setLevel(Deflater.NO_COMPRESSION);
        }

        void release() {
            def.end();
        }
    }

    /** @param out the destination, which the caller must close */
    BackupWriter(OutputStream out) throws IOException {
        this.out = new Gzip(out);
    }

    void add(String path, byte[] bytes) throws IOException {
        out.write(header(path, bytes.length));
        out.write(bytes);
        out.write(new byte[TarHeader.padding(bytes.length)]);
    }

    private static byte[] header(String path, long size) {
        return path.matches("[ -~]{1," + TarHeader.NAME_LENGTH + "}")
                ? TarHeader.of(path, size)
                : TarHeader.ofAnyPath(path, size);
    }

    /** Adds the files in a part's directory. Most content is already compressed, so it is not compressed again. */
    void add(BackupPart part, Path directory) throws IOException {
        if (part.kind().compareTo(BackupPart.Kind.SITE) >= 0) {
            out.stopCompressing();
        }
        String root = "data/" + part.directory() + "/";
        AtomicBoolean untouched = new AtomicBoolean(true);
        BackupPart.Archive archive = new BackupPart.Archive() {
            @Override
            public void copy(String path) throws IOException {
                untouched.set(false);
                addAll(root, directory, path, part);
            }

            @Override
            public void add(String path, byte[] bytes) throws IOException {
                untouched.set(false);
                BackupWriter.this.add(root + path, bytes);
            }
        };
        Outages.retry(part, () -> part.write(directory, archive), untouched::get);
    }

    /** Adds the operator's configuration files. */
    void addEtc(Path etc) throws IOException {
        for (String name : BackupManifest.ETC) {
            addAll("etc/", etc, name, BackupParts.ETC);
        }
    }

    /** Adds a file, or all included files under a directory. Files that are deleted concurrently are skipped. */
    private void addAll(String root, Path directory, String path, BackupPart part) throws IOException {
        Path source = directory.resolve(path);
        try {
            if (Files.readAttributes(source, BasicFileAttributes.class).isDirectory()) {
                for (String name : names(source)) {
                    addAll(root, directory, path.isEmpty() ? name : path + "/" + name, part);
                }
            } else if (!BackupManifest.isAllowed(root + path)) {
                LOG.warn("Omitting {} from the backup because a restore would reject its path", source);
            } else if (BackupParts.includes(part, path)) {
                addFile(root + path, source, part.maxSize(path));
            }
        } catch (NoSuchFileException e) {
            LOG.debug("Skipping {}, which does not exist", source);
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Modules only append to files or replace them atomically, so an open file stays valid up to its initial size. */
    private void addFile(String path, Path file, long limit) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long size = in.size();
            if (size > limit) {
                throw new IOException(
                        "%s is %d bytes long, but a restore accepts at most %d".formatted(file, size, limit));
            }
            out.write(header(path, size));
            for (long left = size; left > 0; left -= buffer.position()) {
                if (in.read(buffer.clear().limit((int) Math.min(left, BUFFER))) < 0) {
                    throw new IOException(file + " was truncated while being read; try again");
                }
                out.write(buffer.array(), 0, buffer.position());
            }
            out.write(new byte[TarHeader.padding(size)]);
        }
    }

    void finish() throws IOException {
        out.write(new byte[2 * TarHeader.BLOCK]);
        out.finish();
        out.flush();
    }

    @Override
    public void close() {
        out.release();
    }
}
