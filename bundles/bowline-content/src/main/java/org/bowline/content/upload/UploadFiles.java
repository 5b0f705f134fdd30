package org.bowline.content.upload;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.store.DiskContentStore;

/**
 * The directory of one upload. {@code upload.json} contains the {@link UploadDescription}. {@code chunks} lists the
 * flushed chunks (32 bytes of SHA-256 and 4 bytes of length each). {@code tail-<n>} holds the bytes after the last
 * chunk, and is valid only while the chunks total n bytes.
 */
final class UploadFiles {
    private static final String TAIL = "tail-";

    private final Path directory;
    private final Path list;
    private final DiskContentStore store;
    private boolean detached; // guarded by this

    UploadFiles(DiskContentStore store, Path directory) {
        this.directory = directory;
        this.list = store.layout().uploadChunks(directory);
        this.store = store;
    }

    void create(UploadDescription description) throws IOException {
        create();
        AtomicFiles.replace(directory.resolve("upload.json"), Json.MAPPER.writeValueAsBytes(description));
    }

    /** Creates the directory without a description, so that it is deleted at the next startup. */
    void create() throws IOException {
        Files.createDirectory(directory);
    }

    /** Returns the description, or empty if the agent stopped before writing it. */
    Optional<UploadDescription> description() throws IOException {
        Path file = directory.resolve("upload.json");
        return Files.exists(file)
                ? Optional.of(Json.read(Files.readAllBytes(file), UploadDescription.class))
                : Optional.empty();
    }

    /** Returns the flushed chunks. The caller closes the list. */
    ChunkList chunks() throws IOException {
        return ChunkList.headerless(list);
    }

    /**
     * Truncates the list at the first missing chunk. Chunks can be lost in a power failure or a disk fault. Returns
     * whether the list was truncated.
     */
    synchronized boolean repair() throws IOException {
        long whole = 0;
        try (ChunkList all = chunks()) {
            for (var next = all.next(); next.isPresent() && store.chunks().has(next.get()); next = all.next()) {
                whole += Chunk.ENCODED;
            }
        }
        if (!Files.exists(list) || Files.size(list) == whole) {
            return false;
        }
        requireAttached();
        try (FileChannel file = FileChannel.open(list, StandardOpenOption.WRITE)) {
            file.truncate(whole);
        }
        return true;
    }

    /**
     * Hands the files over to the next instance. From then on, this instance rejects all changes. Waits for any write
     * in progress to complete.
     */
    synchronized void detach() {
        detached = true;
    }

    private void requireAttached() throws RefusedException {
        if (detached) {
            throw new RefusedException(Refusal.BEING_UPDATED, "The content module is being replaced");
        }
    }

    /** Appends chunks to the list and flushes it to disk. */
    synchronized void append(List<Chunk> chunks) throws IOException {
        requireAttached();
        ByteBuffer entries = ByteBuffer.allocate(chunks.size() * Chunk.ENCODED);
        chunks.forEach(chunk -> entries.put(chunk.encode()));
        Files.write(list, entries.array(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        AtomicFiles.force(list);
    }

    /** Durably replaces the bytes after the last chunk. */
    synchronized void tail(long cut, byte[] bytes) throws IOException {
        requireAttached();
        Path file = directory.resolve(TAIL + cut);
        AtomicFiles.replace(file, bytes);
        try (DirectoryStream<Path> tails = Files.newDirectoryStream(directory, TAIL + "*")) {
            for (Path old : tails) {
                if (!old.equals(file)) {
                    Files.delete(old);
                }
            }
        }
    }

    byte[] tail(long cut) throws IOException {
        Path file = directory.resolve(TAIL + cut);
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    synchronized void delete() throws IOException {
        requireAttached();
        AtomicFiles.deleteTree(directory);
    }
}
