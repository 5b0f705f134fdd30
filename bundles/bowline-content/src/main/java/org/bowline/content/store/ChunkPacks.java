package org.bowline.content.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores chunks in {@link Pack}s. All writers append to the same pack, so the disk sees one sequential stream, and one
 * flush serves them all. A chunk that turns out to be corrupt is removed, so that it is fetched again.
 *
 * <p>Thread-safe. Lookups never block; all other calls block on disk I/O.
 */
public final class ChunkPacks {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkPacks.class);
    private static final long WRITE_BEHIND = 16 << 20; // bytes between background flushes
    private static final long MAX_CHUNKS = Runtime.getRuntime().maxMemory() / 64; // the index gets a third of the heap

    private final Path directory;
    private final StoreCapacity capacity;
    private final SweepLock sweepLock;
    private final Executor background;
    private final Runnable onDamage;
    private final ChunkIndex index = new ChunkIndex();
    private final List<PackWriter> writers = new CopyOnWriteArrayList<>(); // those whose file is still open

    // Guarded by this.
    private @Nullable PackWriter current;
    private long sinceFlush; // bytes
    private final AtomicLong lost = new AtomicLong(); // chunks
    private boolean closed;

    /**
     * Loads the indexes of the packs in the directory.
     *
     * @param background flushes while writers continue
     * @param onDamage called when chunks have been lost; must not block
     */
    ChunkPacks(Path directory, StoreCapacity capacity, SweepLock sweepLock, Executor background, Runnable onDamage)
            throws IOException {
        this.directory = directory;
        this.capacity = capacity;
        this.sweepLock = sweepLock;
        this.background = background;
        this.onDamage = onDamage;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + Pack.SUFFIX)) {
            for (Path file : files) {
                load(index.addPack(file));
            }
        }
    }

    private void load(Pack pack) {
        try {
            long bytes = Files.size(pack.file());
            long intact = 0;
            for (Pack.Entry entry : pack.entries()) {
                index.put(entry);
                bytes -= ChunkRecord.headerLength(entry.record().length());
                intact += entry.record().length();
            }
            pack.bytes().set(bytes);
            capacity.add(bytes);
            if (intact < bytes) {
                onDamage.run();
            }
        } catch (IOException e) {
            LOG.error("Cannot read {}; its chunks will be fetched again", pack.file(), e);
            index.removePack(pack); // the file is kept
            onDamage.run();
        }
    }

    ChunkIndex index() {
        return index;
    }

    /** Returns whether the chunk is stored. A sweep may delete it immediately afterwards. */
    public boolean has(Chunk chunk) {
        return contains(chunk, false);
    }

    /** Returns whether a chunk of any length is stored under this digest. */
    public boolean exists(Digest digest) {
        return index.find(Digests.bytes(digest), false).isPresent();
    }

    /**
     * Returns whether the chunk is stored, and protects it from the current sweep. To protect it from later sweeps, the
     * caller must already have recorded that it needs the chunk. The chunk is durable only after a {@link #flush}.
     */
    public boolean hold(Chunk chunk) {
        return contains(chunk, true);
    }

    private boolean contains(Chunk chunk, boolean mark) {
        return index.find(Digests.bytes(chunk.digest()), mark)
                .filter(record -> record.length() == chunk.length())
                .isPresent();
    }

    /**
     * Stores a chunk, unless an intact copy already exists.
     *
     * @param bytes a buffer that starts with the chunk's data; the caller has verified its digest
     * @param batch protects the chunk from the garbage collector until the caller has recorded it elsewhere
     * @return whether the chunk had to be written
     * @throws RefusedException {@code STORE_FULL}, or {@code BEING_UPDATED} if the store is closed
     */
    public boolean put(Chunk chunk, byte[] bytes, ChunkBatch batch) throws IOException {
        return sweepLock.store(Set.of(), () -> {
            boolean missing = !hold(chunk) || read(chunk.digest()).isEmpty();
            if (missing) {
                add(chunk, bytes, MAX_CHUNKS);
            }
            batch.add(chunk);
            return missing;
        });
    }

    /** Stores a new chunk within the quota, and within the given limit for the index. */
    void add(Chunk chunk, byte[] bytes, long maxChunks) throws IOException {
        if (index.size() >= maxChunks) {
            throw new RefusedException(
                    Refusal.STORE_FULL,
                    "The store holds " + index.size() + " chunks, which is the limit for the agent's heap size");
        }
        capacity.take(chunk.length());
        appendReserved(chunk, bytes);
    }

    /** Stores a chunk whose old copy will be deleted. It may exceed the quota, and use the disk's reserve. */
    void move(Chunk chunk, byte[] bytes) throws IOException {
        capacity.add(chunk.length());
        appendReserved(chunk, bytes);
    }

    private void appendReserved(Chunk chunk, byte[] bytes) throws IOException {
        try {
            append(chunk, ChunkRecord.header(chunk, bytes, 0), bytes);
        } catch (IOException e) {
            capacity.release(chunk.length());
            long free = capacity.space().free();
            throw free < chunk.length() && !(e instanceof RefusedException)
                    ? StoreCapacity.full(chunk.length(), free)
                    : e;
        }
    }

    private synchronized void append(Chunk chunk, byte[] header, byte[] bytes) throws IOException {
        requireOpen();
        if (current == null || !current.canAppend()) {
            finishIf(pack -> true);
            current = new PackWriter(index.addPack(directory.resolve(UUID.randomUUID() + Pack.SUFFIX)));
            writers.add(current);
        }
        index.put(current.append(chunk, header, bytes));
        sinceFlush += chunk.length();
        if (sinceFlush >= WRITE_BEHIND) {
            sinceFlush = 0;
            background.execute(this::flushInBackground);
        }
    }

    private void flushInBackground() {
        try {
            flush();
        } catch (IOException e) {
            LOG.error("The disk lost recently written chunks", e);
        }
    }

    /** Makes all chunks durable that have been stored so far. Chunks that cannot be flushed are removed. */
    public void flush() throws IOException {
        for (PackWriter writer : List.copyOf(writers)) {
            if (writer.flush(lostFrom -> discard(writer.pack(), offset -> offset >= lostFrom))) {
                writers.remove(writer);
            }
        }
    }

    private synchronized void finishIf(Predicate<Pack> condition) {
        if (current != null && condition.test(current.pack())) {
            current.finish();
            current = null;
        }
    }

    /** Finishes and flushes a pack if it is still being written. */
    void finish(Pack pack) throws IOException {
        finishIf(pack::equals);
        flush();
    }

    /**
     * Opens a chunk, or returns empty if it is not stored. The stream throws instead of returning corrupt data. The
     * caller closes it.
     */
    public Optional<? extends InputStream> open(Digest digest) throws IOException {
        return input(digest);
    }

    Optional<ChunkInput> input(Digest digest) throws IOException {
        byte[] hash = Digests.bytes(digest);
        for (var found = index.find(hash, false); found.isPresent(); found = index.find(hash, false)) {
            ChunkRecord record = found.get();
            try {
                return Optional.of(new ChunkInput(record, digest, cause -> {
                    LOG.debug("Cannot read chunk {}", digest, cause);
                    discard(record.pack(), offset -> offset == record.offset());
                }));
            } catch (FileSystemException e) {
                if (!discardIfInaccessible(record.pack())) {
                    throw e; // such as too many open files
                }
            }
        }
        return Optional.empty();
    }

    /** Removes the chunks of a pack that cannot be opened. A pack that was just compacted has none. */
    boolean discardIfInaccessible(Pack pack) {
        if (Files.isReadable(pack.file())) {
            return false;
        }
        if (!Files.notExists(pack.file())) {
            pack.markUnreadable();
        }
        discard(pack, offset -> true);
        return true;
    }

    /** Returns the number of chunks that have been found corrupt or missing since the start. */
    long lost() {
        return lost.get();
    }

    /** Reads a whole chunk. Returns empty if it is missing or corrupt. */
    public Optional<byte[]> read(Digest digest) throws IOException {
        Optional<ChunkInput> found = input(digest);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = found.get()) {
            return Optional.of(in.readAllBytes());
        } catch (ChunkInput.CorruptException e) {
            return Optional.empty(); // already logged and removed
        }
    }

    /** Checks the SHA-256 of each chunk in a finished pack, and removes the corrupt ones. */
    void verify(Pack pack) throws IOException {
        if (!discardIfInaccessible(pack)) {
            Set<Integer> intact =
                    pack.scan().stream().map(entry -> entry.record().offset()).collect(Collectors.toSet());
            discard(pack, offset -> !intact.contains(offset));
            if (pack.entries().size() != intact.size()) {
                pack.markDamaged(); // otherwise an unused corrupt copy could replace the intact one at the next start
            }
        }
    }

    private synchronized void discard(Pack pack, IntPredicate offsets) {
        finishIf(pack::equals);
        reportLost(pack, index.removeIf(pack, offsets));
    }

    private void reportLost(Pack pack, int chunks) {
        if (chunks > 0) {
            LOG.warn("{} has {} corrupt or missing chunks, which will be fetched again", pack.file(), chunks);
            lost.addAndGet(chunks);
            pack.markDamaged();
            onDamage.run();
        }
    }

    /** Deletes a finished pack. Readers that have opened it can continue. */
    synchronized void delete(Pack pack) throws IOException {
        requireOpen();
        reportLost(pack, index.removePack(pack));
        pack.delete();
        capacity.release(pack.bytes().get());
    }

    synchronized void requireOpen() throws RefusedException {
        if (closed) {
            throw StoreCapacity.closed(null);
        }
    }

    /** Flushes all chunks and rejects further changes, because the next instance of the store would not see them. */
    void close() throws IOException {
        synchronized (this) {
            closed = true;
            finishIf(pack -> true);
        }
        flush();
    }
}
