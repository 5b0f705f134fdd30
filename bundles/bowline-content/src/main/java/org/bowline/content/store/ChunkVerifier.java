package org.bowline.content.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Digests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects corrupt and missing files in the store. A corrupt file is moved out of the store so that it is fetched again.
 * It is not deleted, because the file system would reuse the bad sectors for the next file. Thread-safe; calls block on
 * disk I/O.
 */
public final class ChunkVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkVerifier.class);

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock sweepLock;
    private final Set<Digest> unforced;
    private final AtomicLong alarms = new AtomicLong();

    /** @param unforced the set of unflushed chunks; corrupt chunks are removed from it */
    ChunkVerifier(StoreLayout layout, StoreCapacity capacity, SweepLock sweepLock, Set<Digest> unforced) {
        this.layout = layout;
        this.capacity = capacity;
        this.sweepLock = sweepLock;
        this.unforced = unforced;
    }

    /** Returns a counter that increases whenever all content should be checked for completeness. */
    public long alarms() {
        return alarms.get();
    }

    /** Signals that a file was corrupt or may be missing. */
    void alarm() {
        alarms.incrementAndGet();
    }

    /** Returns whether a chunk is stored and intact. A corrupt chunk is moved out of the store. */
    public boolean chunk(Digest digest) throws IOException {
        return file(layout.chunk(digest));
    }

    /** Returns whether a manifest is stored and intact. A corrupt manifest is moved out of the store. */
    public boolean manifest(Digest digest) throws IOException {
        return file(layout.object(digest));
    }

    /** Verifies a file that is named after its digest. If the file is intact, updates its modification time. */
    boolean file(Path file) throws IOException {
        Optional<Instant> change = lastChange(file);
        boolean intact = isIntact(file);
        if (intact) {
            touch(file);
        } else if (change.isPresent()) {
            capacity.awaitCount(); // counting would fail if a file disappeared
            sweepLock.exclusively(() -> lastChange(file).equals(change) && moveToDamaged(file));
        }
        return intact;
    }

    /** Returns the modification time, or empty if the file does not exist. */
    static Optional<Instant> lastChange(Path file) throws IOException {
        try {
            return Optional.of(Files.getLastModifiedTime(file).toInstant());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static boolean isIntact(Path file) throws IOException {
        Optional<InputStream> found = ChunkFiles.openFile(file);
        if (found.isEmpty()) {
            return false;
        }
        try (InputStream in = found.get()) {
            return Digests.digest(in).equals(Digests.from(file));
        } catch (ClosedChannelException e) {
            throw e; // this thread was interrupted, which is not a disk failure
        } catch (IOException e) {
            LOG.warn("Cannot read {}", file, e);
            return false;
        }
    }

    private static void touch(Path file) throws IOException {
        try {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        } catch (NoSuchFileException e) {
            LOG.debug("{} was garbage-collected immediately after it was verified", file, e);
        }
    }

    private boolean moveToDamaged(Path file) throws IOException {
        long size = Files.size(file);
        Digest digest = Digests.from(file);
        Path target = layout.damaged(digest);
        Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
        unforced.remove(digest);
        capacity.release(size);
        alarm();
        LOG.warn("{} is corrupt; it was moved to {} and will be fetched again", file, target);
        return true;
    }
}
