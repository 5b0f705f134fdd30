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
 * Splits each file of a tar archive into chunks and stores them. The chunks of all files go into one list, as in a
 * single upload, so that they are flushed to disk together. Not thread-safe.
 */
final class FolderUpload implements Closeable {
    private static final int SHOWN = 100; // characters of an invalid name to show in the error

    /**
     * A file whose chunks are stored.
     *
     * @param offset the number of bytes before the file in the upload's chunk list
     * @param firstChunk the number of chunks before the file in that list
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
     * Reads the whole archive.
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
        long maxBytes = store.space().free() + store.space().used();
        return store((chunker, writer) -> cut(name, Kind.IMAGE, content, maxBytes, chunker, writer));
    }

    /** Like {@link #addDecompressed}, but for a file of any kind from a site package. */
    File addPart(String name, InputStream content) throws IOException {
        return store((chunker, writer) -> cutAnyKind(name, content, chunker, writer));
    }

    /**
     * Reads a stored file from an offset. The stream does not stop at the end of the file. The caller must close it.
     */
    InputStream open(File file, long offset) throws IOException {
        return store.read(chunks(), file.offset() + offset);
    }

    /** Returns the chunks of all stored files. The caller closes the list. */
    ChunkList chunks() throws IOException {
        return directory.chunks();
    }

    /** Returns the number of bytes that were new to the store. */
    long added() {
        return added;
    }

    /** Deletes the list of chunks, and schedules the removal of the chunks that were not published. */
    @Override
    public void close() throws IOException {
        if (created) {
            directory.delete();
            store.scheduleSweep();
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
                writer.settle(); // even after a failure, so that no chunk is written after the sweep
                added += writer.added();
            }
        }
    }

    private void readFiles(TarReader tar, Chunker chunker, ChunkWriter writer) throws IOException {
        for (var member = tar.next(); member.isPresent(); member = tar.next()) {
            if (!member.get().directory()) {
                files.add(cutAnyKind(name(member.get().path()), tar.content(), chunker, writer));
            }
        }
        if (!tar.hasEndMark()) {
            throw invalid("is truncated");
        }
        if (files.isEmpty()) {
            throw invalid("contains no files");
        }
    }

    private File cutAnyKind(String name, InputStream content, Chunker chunker, ChunkWriter writer) throws IOException {
        byte[] head = content.readNBytes(FileTypeDetector.LENGTH);
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(head), content);
        return cut(name, FileTypeDetector.kind(head), all, Long.MAX_VALUE, chunker, writer);
    }

    /**
     * @param maxBytes the size limit. It is needed because a small file can decompress to terabytes of zeros, which are
     *     deduplicated and would therefore never fill the store
     */
    private File cut(String name, Kind kind, InputStream content, long maxBytes, Chunker chunker, ChunkWriter writer)
            throws IOException {
        HashingSink cut = new HashingSink(writer, maxBytes);
        try {
            chunker.reset();
            chunker.feed(content, cut);
            chunker.finish(cut);
            Manifest manifest = new Manifest(Digests.from(cut.sha.digest()), cut.size, chunker.chunking(), cut.chunks);
            return new File(name, kind, manifest, storedBytes, storedChunks);
        } finally { // a failed file's chunks stay in the list
            storedBytes += cut.size;
            storedChunks += cut.chunks;
        }
    }

    /** Validates and returns the name of the next file, without the {@code ./} prefix that {@code tar -cf - .} adds. */
    private String name(String path) throws RefusedException {
        String name = path.startsWith("./") ? path.substring(2) : path;
        if (!ContentSlice.isName(name)) {
            throw new RefusedException(
                    Refusal.CONTENT_NAME_INVALID,
                    "The folder contains a file with an invalid name: " + DisplayName.sanitise(name, SHOWN));
        }
        if (!names.add(name)) {
            throw invalid("contains a duplicate path: " + name);
        }
        if (names.size() > Uploads.MAX_FILES) {
            throw new RefusedException(
                    Refusal.FILES_TOO_MANY, "The folder contains more than " + Uploads.MAX_FILES + " files");
        }
        return name;
    }

    private static RefusedException invalid(String problem) {
        return new RefusedException(Refusal.ARCHIVE_INVALID, "The archive " + problem);
    }

    /** Returns the files in archive order. Call this after {@link #read}. */
    List<File> files() {
        return files;
    }

    /** Hashes one file, and hands its chunks to the writer. */
    private static final class HashingSink implements Chunker.Sink {
        private final ChunkWriter writer;
        private final MessageDigest sha = Sha256.digest();
        private final long maxBytes;
        private long size;
        private long chunks;

        HashingSink(ChunkWriter writer, long maxBytes) {
            this.maxBytes = maxBytes;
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
            if (size > maxBytes) {
                throw new RefusedException(
                        Refusal.STORE_FULL, "The decompressed archive is larger than " + ByteSizes.text(maxBytes));
            }
            writer.put(bytes, off, len);
        }
    }
}
