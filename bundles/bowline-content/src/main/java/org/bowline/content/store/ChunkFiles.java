package org.bowline.content.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores chunks on disk, one file per chunk. Thread-safe; calls block on disk I/O. */
public final class ChunkFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkFiles.class);

    private static final int MAX_CHECKSUMS = 4096; // chunks; covers 1 GiB of content in less than 1 MB of heap

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock sweepLock;
    private final Set<Digest> unforced;
    private final Map<Digest, Long> checksums = new LinkedHashMap<>(); // for recent chunks; guarded by itself

    /** @param unforced a thread-safe set of the chunks that have not been flushed to disk yet */
    ChunkFiles(StoreLayout layout, StoreCapacity capacity, SweepLock sweepLock, Set<Digest> unforced) {
        this.layout = layout;
        this.capacity = capacity;
        this.sweepLock = sweepLock;
        this.unforced = unforced;
    }

    /** Returns whether the chunk is stored at its full length. A sweep may delete it immediately afterwards. */
    public boolean has(Chunk chunk) {
        return sizeOf(layout.chunk(chunk.digest())) == chunk.length();
    }

    /** Returns whether a file exists for the chunk. */
    public boolean exists(Digest digest) {
        return sizeOf(layout.chunk(digest)) > 0;
    }

    /**
     * Returns whether the chunk is stored, and protects it from the current sweep. To protect it from later sweeps, the
     * caller must already have recorded that it needs the chunk.
     *
     * @param batch receives the chunk if it has not been flushed yet; the caller must flush the batch before reporting
     *     that it has the chunk
     */
    public boolean hold(Chunk chunk, ChunkBatch batch) throws IOException {
        return sweepLock.store(chunk.digest(), () -> {
            boolean present = has(chunk);
            if (present && unforced.contains(chunk.digest())) {
                batch.add(chunk);
            }
            return present;
        });
    }

    /**
     * Returns the file size, or 0 if the file does not exist. {@link Files#size} is avoided because it would throw an
     * exception for every new chunk.
     */
    private static long sizeOf(Path file) {
        return file.toFile().length();
    }

    /**
     * Stores a chunk, unless an intact copy already exists.
     *
     * @param bytes a buffer that starts with the chunk's data; the caller has verified its digest
     * @param batch protects the chunk from the garbage collector until the caller has recorded it elsewhere
     * @return whether the chunk had to be written
     * @throws org.bowline.api.RefusedException {@code STORE_FULL}
     */
    public boolean put(Chunk chunk, byte[] bytes, ChunkBatch batch) throws IOException {
        remember(chunk, bytes);
        return sweepLock.store(chunk.digest(), () -> {
            boolean mustWrite = !has(chunk) || !isIntact(chunk, bytes);
            if (mustWrite) {
                write(chunk, bytes);
            }
            batch.add(chunk);
            return mustWrite;
        });
    }

    private void remember(Chunk chunk, byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, chunk.length());
        synchronized (checksums) {
            checksums.put(chunk.digest(), crc.getValue());
            if (checksums.size() > MAX_CHECKSUMS) {
                checksums.remove(checksums.keySet().iterator().next());
            }
        }
    }

    /** Returns a check for a single read of the chunk. Recently stored chunks use a checksum instead of SHA-256. */
    public ChunkCheck check(Digest digest) {
        synchronized (checksums) {
            Long checksum = checksums.get(digest);
            return checksum == null ? ChunkCheck.digest(digest) : ChunkCheck.checksum(checksum);
        }
    }

    private boolean isIntact(Chunk chunk, byte[] bytes) {
        try (InputStream in = Files.newInputStream(layout.chunk(chunk.digest()))) {
            byte[] present = in.readNBytes(chunk.length());
            return Arrays.equals(present, 0, present.length, bytes, 0, chunk.length());
        } catch (IOException e) {
            LOG.warn("Cannot read chunk {}; rewriting it", chunk.digest(), e);
            return false;
        }
    }

    private void write(Chunk chunk, byte[] bytes) throws IOException {
        capacity.take(chunk.length());
        boolean stored = false;
        Path written = layout.newTemporary();
        try {
            Path file = layout.chunk(chunk.digest());
            long before = sizeOf(file); // a power failure may have left a truncated file
            try (OutputStream out = Files.newOutputStream(written, StandardOpenOption.CREATE_NEW)) {
                out.write(bytes, 0, chunk.length());
            }
            unforced.add(chunk.digest());
            move(written, file);
            capacity.release(before);
            stored = true;
        } catch (IOException e) {
            long free = capacity.space().free();
            throw free < chunk.length() ? StoreCapacity.full(chunk.length(), free) : e;
        } finally {
            if (!stored) {
                Files.deleteIfExists(written);
                unforced.remove(chunk.digest());
                capacity.release(chunk.length());
            }
        }
    }

    private static void move(Path written, Path file) throws IOException {
        try {
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) { // the directory does not exist yet
            Files.createDirectories(file.getParent());
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Opens a chunk for reading, or returns empty if it is not stored. The caller closes the stream. */
    public Optional<InputStream> open(Digest digest) throws IOException {
        return openFile(layout.chunk(digest));
    }

    static Optional<InputStream> openFile(Path file) throws IOException {
        try {
            return Optional.of(Files.newInputStream(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
