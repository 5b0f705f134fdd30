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
 * One upload's directory: {@code upload.json} says what it is ({@link UploadDescription}), {@code chunks} lists the
 * chunks that are safe (32 bytes SHA-256, 4 bytes length each), {@code tail-<n>} holds the bytes after the last cut,
 * valid while the chunks have n bytes in all.
 */
final class UploadFiles {
    private static final String TAIL = "tail-";

    private final Path directory;
    private final Path list;
    private final DiskContentStore store;
    private boolean left; // guarded by this

    UploadFiles(DiskContentStore store, Path directory) {
        this.directory = directory;
        this.list = store.layout().uploadChunks(directory);
        this.store = store;
    }

    void create(UploadDescription description) throws IOException {
        create();
        AtomicFiles.replace(directory.resolve("upload.json"), Json.MAPPER.writeValueAsBytes(description));
    }

    /** Makes the directory without a description: the next start deletes it. */
    void create() throws IOException {
        Files.createDirectory(directory);
    }

    /** Empty if it was not whole when the agent died. */
    Optional<UploadDescription> description() throws IOException {
        Path file = directory.resolve("upload.json");
        return Files.exists(file)
                ? Optional.of(Json.MAPPER.readValue(file.toFile(), UploadDescription.class))
                : Optional.empty();
    }

    /** The chunks that are on the disk; the caller closes the list. */
    ChunkList chunks() throws IOException {
        return ChunkList.bare(list);
    }

    /**
     * Ends the list before the first chunk that is not here: a power cut left anything there, or the disk has lost the
     * chunk. Answers whether there was one.
     */
    synchronized boolean mend() throws IOException {
        long whole = 0;
        try (ChunkList all = chunks()) {
            for (var next = all.next(); next.isPresent() && store.chunks().has(next.get()); next = all.next()) {
                whole += Chunk.ENCODED;
            }
        }
        if (!Files.exists(list) || Files.size(list) == whole) {
            return false;
        }
        requireOwn();
        try (FileChannel file = FileChannel.open(list, StandardOpenOption.WRITE)) {
            file.truncate(whole);
        }
        return true;
    }

    /**
     * Leaves them to another one for this upload: from now on this one changes nothing.
     *
     * <p>What is being written is there when this returns.
     */
    synchronized void leave() {
        left = true;
    }

    private void requireOwn() throws RefusedException {
        if (left) {
            throw new RefusedException(Refusal.BEING_UPDATED, "What takes uploads is being replaced");
        }
    }

    /** Notes more chunks; safe when it returns. */
    synchronized void append(List<Chunk> chunks) throws IOException {
        requireOwn();
        ByteBuffer entries = ByteBuffer.allocate(chunks.size() * Chunk.ENCODED);
        chunks.forEach(chunk -> entries.put(chunk.encode()));
        Files.write(list, entries.array(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        AtomicFiles.force(list);
    }

    /** Replaces the bytes after the last cut; safe when it returns. */
    synchronized void tail(long cut, byte[] bytes) throws IOException {
        requireOwn();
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
        requireOwn();
        AtomicFiles.deleteTree(directory);
    }
}
