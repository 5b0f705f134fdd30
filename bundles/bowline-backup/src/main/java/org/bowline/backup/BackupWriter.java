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
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.bowline.base.archive.TarHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One backup while it is written: a tar archive in gzip, whose checksum shows that it is whole. One thread. */
final class BackupWriter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);
    private static final int BUFFER = 64 << 10; // bytes

    private final Gzip out;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

    /** A gzip stream that can be given up without its end. */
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

    /** @param out stays open */
    BackupWriter(OutputStream out) throws IOException {
        this.out = new Gzip(out);
    }

    void add(String path, byte[] bytes) throws IOException {
        out.write(header(path, bytes.length));
        out.write(bytes);
        out.write(new byte[TarHeader.padding(bytes.length)]);
    }

    private static byte[] header(String path, long size) {
        return path.matches("[ -~]{1," + TarHeader.NAME + "}")
                ? TarHeader.of(path, size)
                : TarHeader.ofAnyPath(path, size);
    }

    /** Adds a file, or the chosen files below a folder. What is deleted meanwhile is left out. */
    void addAll(String path, Path source, Predicate<String> chosen) throws IOException {
        try {
            if (!Files.readAttributes(source, BasicFileAttributes.class).isDirectory()) {
                if (!BackupPaths.isAllowed(path)) {
                    LOG.warn("{} is left out of the backup, because a restore would refuse that path", source);
                } else if (chosen.test(path)) {
                    addFile(path, source);
                }
                return;
            }
            for (String name : names(source)) {
                addAll(path + "/" + name, source.resolve(name), chosen);
            }
        } catch (NoSuchFileException e) {
            LOG.debug("{} is not there, and so not in the backup", source);
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Modules replace their files whole or append to them, so what is open stays right up to its size. */
    private void addFile(String path, Path file) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long size = in.size();
            out.write(header(path, size));
            for (long left = size; left > 0; left -= buffer.position()) {
                if (in.read(buffer.clear().limit((int) Math.min(left, BUFFER))) < 0) {
                    throw new IOException(file + " was cut while it was read; try again");
                }
                out.write(buffer.array(), 0, buffer.position());
            }
            out.write(new byte[TarHeader.padding(size)]);
        }
    }

    /**
     * Adds the content that is whole in a store from now until its chunks are copied. Most content is compressed
     * already, so it is not compressed again.
     */
    void addStore(Path store) throws IOException {
        out.stopCompressing();
        Path refs = store.resolve("refs");
        List<String> before = Files.isDirectory(refs) ? names(refs) : List.of();
        addAll("data/store/objects", store.resolve("objects"), any -> true);
        addAll("data/store/chunks", store.resolve("chunks"), any -> true);
        for (String name : before) {
            addAll("data/store/refs/" + name, refs.resolve(name), any -> true);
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
