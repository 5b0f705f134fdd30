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
 * Checks stored files, because disks change bytes and lose them. A damaged file is moved out of the store, so that it
 * is fetched again. It is not deleted, because the disk would use the same damaged place for the next file. Safe for
 * use by any thread; calls wait for the disk.
 */
public final class ChunkVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkVerifier.class);

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock gate;
    private final Set<Digest> unforced;
    private final AtomicLong alarms = new AtomicLong();

    /** @param unforced forgets what is set aside */
    ChunkVerifier(StoreLayout layout, StoreCapacity capacity, SweepLock gate, Set<Digest> unforced) {
        this.layout = layout;
        this.capacity = capacity;
        this.gate = gate;
        this.unforced = unforced;
    }

    /** How often there was a reason to check whether all content is complete. */
    public long alarms() {
        return alarms.get();
    }

    /** A file was damaged, or may have vanished. */
    void alarm() {
        alarms.incrementAndGet();
    }

    /** Whether a chunk is here and undamaged. A damaged one is moved out of the store. */
    public boolean chunk(Digest digest) throws IOException {
        return file(layout.chunk(digest));
    }

    /** The same for a manifest. */
    public boolean manifest(Digest digest) throws IOException {
        return file(layout.object(digest));
    }

    /** The same for any file that is named by its digest. Sets the time of its last change to now. */
    boolean file(Path file) throws IOException {
        Optional<Instant> change = lastChange(file);
        boolean right = isRight(file);
        if (right) {
            touch(file);
        } else if (change.isPresent()) {
            capacity.awaitCount(); // which would fail if a file vanished
            gate.alone(() -> lastChange(file).equals(change) && setAside(file));
        }
        return right;
    }

    /** Empty if there is no such file. */
    static Optional<Instant> lastChange(Path file) throws IOException {
        try {
            return Optional.of(Files.getLastModifiedTime(file).toInstant());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static boolean isRight(Path file) throws IOException {
        Optional<InputStream> found = ChunkFiles.openFile(file);
        if (found.isEmpty()) {
            return false;
        }
        try (InputStream in = found.get()) {
            return Digests.digest(in).equals(Digests.named(file));
        } catch (ClosedChannelException e) {
            throw e; // this thread was interrupted, which says nothing of the disk
        } catch (IOException e) {
            LOG.warn("{} cannot be read", file, e);
            return false;
        }
    }

    private static void touch(Path file) throws IOException {
        try {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        } catch (NoSuchFileException e) {
            LOG.debug("{} was swept right after its check", file, e);
        }
    }

    private boolean setAside(Path file) throws IOException {
        long size = Files.size(file);
        Digest digest = Digests.named(file);
        Path place = layout.damaged(digest);
        Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
        unforced.remove(digest);
        capacity.giveBack(size);
        alarm();
        LOG.warn("The disk has damaged {}: it is kept as {}, and fetched again", file, place);
        return true;
    }
}
