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

/** The chunks on disk, one file each. Safe for use by any thread; calls wait for the disk. */
public final class ChunkFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkFiles.class);

    private static final int MAX_CHECKSUMS = 4096; // chunks; 1 GiB of content in less than 1 MB of heap

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock gate;
    private final Set<Digest> unforced;
    private final Map<Digest, Long> checksums = new LinkedHashMap<>(); // of the newest chunks; guarded by itself

    /** @param unforced chunks that a power cut may still take; safe for use by any thread */
    ChunkFiles(StoreLayout layout, StoreCapacity capacity, SweepLock gate, Set<Digest> unforced) {
        this.layout = layout;
        this.capacity = capacity;
        this.gate = gate;
        this.unforced = unforced;
    }

    /** Whether the chunk is here now with all of its bytes; a sweep may delete it right after. */
    public boolean has(Chunk chunk) {
        return sizeOf(layout.chunk(chunk.digest())) == chunk.length();
    }

    /** Whether there is a file for that chunk. */
    public boolean exists(Digest digest) {
        return sizeOf(layout.chunk(digest)) > 0;
    }

    /**
     * Whether the chunk is here, for a caller that relies on it: the sweep that runs now spares it. For later sweeps
     * the caller has noted before that it needs the chunk.
     *
     * @param batch gets the chunk if a power cut could still take it: the caller forces the batch before it says that
     *     it has the chunk
     */
    public boolean hold(Chunk chunk, ChunkBatch batch) throws IOException {
        return gate.store(chunk.digest(), () -> {
            boolean here = has(chunk);
            if (here && unforced.contains(chunk.digest())) {
                batch.add(chunk);
            }
            return here;
        });
    }

    /** 0 if there is no such file; {@link Files#size} would spend an exception on each new chunk. */
    private static long sizeOf(Path file) {
        return file.toFile().length();
    }

    /**
     * Stores a chunk, unless it is here already and undamaged.
     *
     * @param bytes begin with those of the chunk; the caller has checked their digest
     * @param batch keeps the chunk from the garbage collector until the caller has noted it elsewhere
     * @return whether it had to be written
     * @throws org.bowline.api.RefusedException {@code STORE_FULL}
     */
    public boolean put(Chunk chunk, byte[] bytes, ChunkBatch batch) throws IOException {
        remember(chunk, bytes);
        return gate.store(chunk.digest(), () -> {
            boolean lacking = !has(chunk) || !isRight(chunk, bytes);
            if (lacking) {
                write(chunk, bytes);
            }
            batch.add(chunk);
            return lacking;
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

    /** A check for one reading of that chunk. One that was stored lately is not hashed a second time. */
    public ChunkCheck check(Digest digest) {
        synchronized (checksums) {
            Long checksum = checksums.get(digest);
            return checksum == null ? ChunkCheck.digest(digest) : ChunkCheck.checksum(checksum);
        }
    }

    private boolean isRight(Chunk chunk, byte[] bytes) {
        try (InputStream in = Files.newInputStream(layout.chunk(chunk.digest()))) {
            byte[] here = in.readNBytes(chunk.length());
            return Arrays.equals(here, 0, here.length, bytes, 0, chunk.length());
        } catch (IOException e) {
            LOG.warn("{} cannot be read, and is written anew", chunk.digest(), e);
            return false;
        }
    }

    private void write(Chunk chunk, byte[] bytes) throws IOException {
        capacity.take(chunk.length());
        boolean stored = false;
        Path written = layout.newTemporary();
        try {
            Path file = layout.chunk(chunk.digest());
            long before = sizeOf(file); // a power cut may have left it short
            try (OutputStream out = Files.newOutputStream(written, StandardOpenOption.CREATE_NEW)) {
                out.write(bytes, 0, chunk.length());
            }
            unforced.add(chunk.digest());
            move(written, file);
            capacity.giveBack(before);
            stored = true;
        } catch (IOException e) {
            long free = capacity.space().free();
            throw free < chunk.length() ? StoreCapacity.full(chunk.length(), free) : e;
        } finally {
            if (!stored) {
                Files.deleteIfExists(written);
                unforced.remove(chunk.digest());
                capacity.giveBack(chunk.length());
            }
        }
    }

    private static void move(Path written, Path file) throws IOException {
        try {
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) { // the first chunk of its directory
            Files.createDirectories(file.getParent());
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Opens a chunk for reading; empty if it is not here. The caller closes it. */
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
