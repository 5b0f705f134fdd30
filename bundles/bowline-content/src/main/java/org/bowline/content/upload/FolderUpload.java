package org.bowline.content.upload;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Chunker;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.ByteSizes;
import org.bowline.content.store.DiskContentStore;

/**
 * Cuts each file of a tar archive into chunks and stores them. The chunks of all files go into one list, as those of a
 * single upload do, so they are forced to the disk together. One thread.
 */
final class FolderUpload implements Closeable {
    private static final int SHOWN = 100; // characters of a name that is refused

    /**
     * A file whose chunks are stored.
     *
     * @param offset bytes that precede it in the upload's list of chunks
     * @param firstChunk chunks that precede it in that list
     */
    record File(String name, Kind kind, Manifest manifest, long offset, long firstChunk) {}

    private final DiskContentStore store;
    private final UploadFiles directory;
    private final List<File> files = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private boolean created;
    private long storedBytes;
    private long storedChunks;
    private long added;

    FolderUpload(DiskContentStore store, UploadFiles directory) {
        this.store = store;
        this.directory = directory;
    }

    /**
     * Reads all of the archive.
     *
     * @throws RefusedException {@code ARCHIVE_INVALID}, {@code CONTENT_NAME_INVALID}, {@code FILES_TOO_MANY},
     *     {@code STORE_FULL}
     */
    void read(InputStream archive) throws IOException {
        TarReader tar = new TarReader(archive, FolderUpload::invalid, path -> true); // see name()
        store((chunker, writer) -> {
            readFiles(tar, chunker, writer);
            return files;
        });
    }

    /**
     * Stores a decompressed image archive after the other files. It does not become one of the {@link #files}.
     *
     * @throws RefusedException {@code STORE_FULL}
     */
    File addDecompressed(String name, InputStream content) throws IOException {
        long most = store.space().free() + store.space().used();
        return store((chunker, writer) -> cut(name, Kind.IMAGE, content, most, chunker, writer));
    }

    /** Reads a stored file from an offset; the caller closes the stream, which continues with the next file. */
    InputStream open(File file, long offset) throws IOException {
        return store.read(chunks(), file.offset() + offset);
    }

    /** The chunks of all stored files; the caller closes the list. */
    ChunkList chunks() throws IOException {
        return directory.chunks();
    }

    /** Bytes that the store did not have before. */
    long added() {
        return added;
    }

    /** Deletes the list of chunks, and schedules the removal of the chunks that were not published. */
    @Override
    public void close() throws IOException {
        if (created) {
            directory.delete();
            store.sweepSoon();
        }
    }

    private interface Reading<T> {
        T into(Chunker chunker, ChunkWriter writer) throws IOException;
    }

    private <T> T store(Reading<T> reading) throws IOException {
        if (!created) {
            directory.create();
            created = true;
        }
        try (ChunkWriter writer = new ChunkWriter(store, directory, 0, chunk -> {})) {
            try {
                return reading.into(new Chunker(), writer);
            } finally {
                writer.settle(); // also after a failure: no chunk may be written after the sweep
                added += writer.added();
            }
        }
    }

    private void readFiles(TarReader tar, Chunker chunker, ChunkWriter writer) throws IOException {
        for (var member = tar.next(); member.isPresent(); member = tar.next()) {
            if (!member.get().folder()) {
                add(name(member.get().path()), tar.content(), chunker, writer);
            }
        }
        if (!tar.hasEndMark()) {
            throw invalid("is truncated");
        }
        if (files.isEmpty()) {
            throw invalid("has no file");
        }
    }

    private void add(String name, InputStream content, Chunker chunker, ChunkWriter writer) throws IOException {
        byte[] begin = content.readNBytes(FileTypeDetector.LENGTH);
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(begin), content);
        files.add(cut(name, FileTypeDetector.kind(begin), all, Long.MAX_VALUE, chunker, writer));
    }

    /** @param most bytes; a small file can decompress to terabytes of zeros, which would never fill the store */
    private File cut(String name, Kind kind, InputStream content, long most, Chunker chunker, ChunkWriter writer)
            throws IOException {
        Cutting cut = new Cutting(writer, most);
        try {
            chunker.reset();
            chunker.feed(content, cut);
            chunker.finish(cut);
            Manifest manifest = new Manifest(Digests.named(cut.sha.digest()), cut.size, chunker.cutting(), cut.chunks);
            return new File(name, kind, manifest, storedBytes, storedChunks);
        } finally { // the chunks of a file that failed stay in the list
            storedBytes += cut.size;
            storedChunks += cut.chunks;
        }
    }

    /** The name of the next file; {@code tar -cf - .} begins each path with {@code ./}. */
    private String name(String path) throws RefusedException {
        String name = path.startsWith("./") ? path.substring(2) : path;
        if (!ContentSlice.isName(name)) {
            throw new RefusedException(
                    Refusal.CONTENT_NAME_INVALID, "One of the files is called " + DisplayName.shown(name, SHOWN));
        }
        if (!names.add(name)) {
            throw invalid("has two members in one place: " + name);
        }
        if (names.size() > Uploads.MAX_FILES) {
            throw new RefusedException(Refusal.FILES_TOO_MANY, "There are more than " + Uploads.MAX_FILES + " files");
        }
        return name;
    }

    private static RefusedException invalid(String wrong) {
        return new RefusedException(Refusal.ARCHIVE_INVALID, "The archive " + wrong);
    }

    /** After {@link #read}: the files, in the order of the archive. */
    List<File> files() {
        return files;
    }

    /** Hashes one file, and hands its chunks to the writer. */
    private static final class Cutting implements Chunker.Sink {
        private final ChunkWriter writer;
        private final MessageDigest sha = Sha256.digest();
        private final long most;
        private long size;
        private long chunks;

        Cutting(ChunkWriter writer, long most) {
            this.most = most;
            this.writer = writer;
        }

        @Override
        public void read(byte[] bytes, int off, int len) {
            sha.update(bytes, off, len);
        }

        @Override
        public void chunk(byte[] bytes, int off, int len) throws IOException {
            chunks++;
            size += len;
            if (size > most) {
                throw new RefusedException(Refusal.STORE_FULL, "Decompressed it has more than " + ByteSizes.text(most));
            }
            writer.put(bytes, off, len);
        }
    }
}
