package org.bowline.content.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.Host;
import org.bowline.base.thread.ThreadPools;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The content store in the host's data directory; see {@link StoreLayout}. Owns the {@code bowline-content-force}
 * threads, which flush files to disk, and the {@code bowline-content-sweep} thread, which runs the garbage collector.
 */
@Component(
        immediate = true,
        service = {ContentStore.class, DiskContentStore.class},
        configurationPid = "bowline.content",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = DiskContentStore.Config.class)
public final class DiskContentStore implements ContentStore {
    private static final Logger LOG = LoggerFactory.getLogger(DiskContentStore.class);
    private static final long STOP_TIMEOUT = 5; // seconds
    private static final int FORCE_THREADS = 8; // the file system merges concurrent flushes

    /** Operators set the quota with {@code store.quota} in {@code etc/bowline.yaml}. */
    @ObjectClassDefinition(name = "Bowline content store")
    public @interface Config {
        @AttributeDefinition(name = "Maximum size of the store in bytes (0 for no quota)", min = "0")
        long quota_bytes() default 0;
    }

    private final StoreLayout layout;
    private final SweepLock sweepLock = new SweepLock();
    private final AtomicLong alarms = new AtomicLong();
    private final StoreCapacity capacity;
    private final ChunkPacks chunks;
    private final ManifestFiles manifests;
    private final Compactor compactor;
    private final ContentReferences<ContentReference> refs;
    private final ContentReferences<CatalogItem> fetches;
    private final ReadWriteLock fetchEnd = new ReentrantReadWriteLock(); // read lock: complete; write lock: abandon
    private final GarbageCollector sweeper;
    private final ArrivingChunks arriving = new ArrivingChunks();
    private final UploadChunkIndex uploadIndex;
    private final Quarantine quarantine;
    private final Set<ChunkBatch> batches = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean sweepScheduled = new AtomicBoolean();
    private final ExecutorService forcing = ThreadPools.awaited("bowline-content-force", FORCE_THREADS);
    private final ExecutorService sweeping = ThreadPools.awaited("bowline-content-sweep", 1);

    /** Opens the store. After a crash, this verifies the packs that were being written. */
    @Activate
    public DiskContentStore(@Reference Host host, Config config) throws IOException {
        this(host.data().resolve("store"), config.quota_bytes());
    }

    /**
     * Opens the store in the given directory. This is a factory method because Declarative Services would try to use a
     * second public constructor and log a warning.
     *
     * @param quota the maximum size in bytes, or 0 for no quota
     */
    public static DiskContentStore at(Path root, long quota) throws IOException {
        return new DiskContentStore(root, quota);
    }

    private DiskContentStore(Path root, long quota) throws IOException {
        layout = new StoreLayout(root);
        layout.prepare();
        capacity = new StoreCapacity(root, quota);
        uploadIndex = new UploadChunkIndex(layout);
        quarantine = new Quarantine(root);
        chunks = new ChunkPacks(layout.packs(), capacity, sweepLock, forcing, this::alarm);
        compactor = new Compactor(chunks, capacity);
        manifests = new ManifestFiles(layout, capacity, sweepLock, new ParallelForce(forcing), this::alarm);
        ContentBackupPart.packChunks(layout, chunks);
        boolean restored = Files.deleteIfExists(layout.restored());
        if (restored) {
            alarm(); // a restore omits corrupt chunks
        }
        refs = new ContentReferences<>(layout, layout.refs(), ContentReference.class, new ParallelForce(forcing)::all);
        fetches = new ContentReferences<>(layout, layout.fetches(), CatalogItem.class, paths -> {});
        sweeper = new GarbageCollector(layout, sweepLock, chunks.index(), compactor, manifests, new StoreRoots());
        capacity.onFull(() -> {
            if (compactor.requestSpace()) {
                scheduleSweep();
            }
        });
        if (!Files.deleteIfExists(layout.swept()) || restored) {
            scheduleSweep(); // the agent may have been killed just before a sweep
        }
    }

    /** Waits for the threads to finish, because interrupting them would close their files. */
    @Deactivate
    public void close() throws InterruptedException, IOException {
        uploadIndex.close();
        capacity.end();
        sweeper.stop();
        try {
            chunks.close();
        } finally {
            for (ExecutorService threads : List.of(sweeping, forcing)) {
                threads.shutdown();
                if (!threads.awaitTermination(STOP_TIMEOUT, TimeUnit.SECONDS)) {
                    threads.shutdownNow();
                }
            }
            quarantine.close();
        }
        if (sweeper.isDone()) {
            Files.write(layout.swept(), new byte[0]);
        }
    }

    @Override
    public Set<Digest> digests() {
        return refs.all().keySet();
    }

    @Override
    public Optional<Long> size(Digest content) {
        return refs.get(content).map(ref -> ref.item().size());
    }

    @Override
    public InputStream open(Digest content, long offset) throws IOException {
        ContentReference ref = refs.get(content)
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_NOT_HERE, content + " is not fully synced to this host"));
        if (offset < 0 || offset > ref.item().size()) {
            throw new IllegalArgumentException("Offset " + offset + " is out of range for content of "
                    + ref.item().size() + " bytes");
        }
        return read(ref.item().manifest(), offset);
    }

    @Override
    public <T> T parse(Digest content, Parser<T> parser) throws IOException {
        return quarantine.parse(content, parser);
    }

    public Quarantine quarantine() {
        return quarantine;
    }

    /** Reads the content of a manifest. The manifest and all its chunks must be in the store. */
    public InputStream read(Digest manifest, long offset) throws IOException {
        return read(manifests.open(manifest).chunks(), offset);
    }

    /** Reads the chunks of a list. Closing the stream closes the list. */
    public InputStream read(ChunkList list, long offset) throws IOException {
        try {
            return new ContentStream(chunks, this::alarm, list, offset);
        } catch (IOException e) {
            list.close();
            throw e;
        }
    }

    /** See {@link Compactor#forEachChunk}. */
    void forEachChunk(Compactor.Visitor visitor) throws IOException {
        try {
            compactor.forEachChunk(visitor);
        } finally {
            scheduleSweep();
        }
    }

    @Override
    public Space space() {
        try {
            return capacity.space();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot determine the free space of the content store", e);
        }
    }

    /**
     * Throws {@code STORE_FULL} if the given number of bytes does not fit into the store.
     *
     * @param reserved bytes that are already reserved for other transfers
     */
    public void require(long bytes, long reserved) throws IOException {
        capacity.require(bytes, reserved);
    }

    public StoreLayout layout() {
        return layout;
    }

    /** Returns whether the agent's user has write access to the store. */
    public boolean isWritable() {
        return Files.isWritable(layout.tmp());
    }

    public ChunkPacks chunks() {
        return chunks;
    }

    /** Returns the chunks that are currently being received from other hosts. */
    public ArrivingChunks arriving() {
        return arriving;
    }

    /** Returns the index of the running upload's chunks, which other hosts can prefetch. */
    public UploadChunkIndex uploadIndex() {
        return uploadIndex;
    }

    public ManifestFiles manifests() {
        return manifests;
    }

    /** Returns a counter that increases whenever all content should be checked for completeness. */
    public long alarms() {
        return alarms.get();
    }

    /** Signals that data was corrupt or may be missing. */
    public void alarm() {
        alarms.incrementAndGet();
    }

    /** Returns the references to the content that is complete on this host. */
    public ContentReferences<ContentReference> refs() {
        return refs;
    }

    /**
     * Returns the content that is being fetched. The garbage collector keeps its chunks. Changes are not flushed,
     * because a power failure just after a fetch starts loses only a few seconds of data.
     */
    public ContentReferences<CatalogItem> fetches() {
        return fetches;
    }

    /**
     * Marks finished fetches as complete content. Blocks on disk I/O. A fetch is either completed or
     * {@linkplain #abandonFetch abandoned}, never both, so abandoning a fetch cannot remove completed content.
     *
     * @return the completed items. Abandoned fetches are omitted, because their chunks may have been deleted
     */
    public Set<Digest> completeFetches(Map<Digest, ContentReference> references) throws IOException {
        fetchEnd.readLock().lock();
        try {
            Map<Digest, ContentReference> complete = new HashMap<>(references);
            complete.keySet().removeIf(digest -> fetches.get(digest).isEmpty());
            refs.putAll(complete);
            fetches.removeAll(complete.keySet());
            return complete.keySet();
        } finally {
            fetchEnd.readLock().unlock();
        }
    }

    /** Lets the garbage collector delete the chunks of a fetch, unless the fetch has been completed. */
    public void abandonFetch(Digest content) throws IOException {
        fetchEnd.writeLock().lock();
        try {
            fetches.remove(content);
        } finally {
            fetchEnd.writeLock().unlock();
        }
        scheduleSweep();
    }

    /** Starts a batch of chunks. The caller closes it. */
    public ChunkBatch batch() {
        ChunkBatch batch = new ChunkBatch(chunks, batches::remove);
        batches.add(batch);
        return batch;
    }

    /** Schedules a garbage collection without blocking. */
    public void scheduleSweep() {
        if (!sweeping.isShutdown() && !sweepScheduled.getAndSet(true)) {
            sweeping.execute(this::sweep);
        }
    }

    private void sweep() {
        sweepScheduled.set(false);
        try {
            long freed = sweeper.sweep();
            if (freed > 0) {
                LOG.info("Freed {} of unreferenced content", ByteSizes.text(freed));
            }
        } catch (IOException | RuntimeException e) {
            if (e instanceof RefusedException refused && refused.refusal() == Refusal.BEING_UPDATED) {
                LOG.debug("The garbage collection will continue at the next start", e);
            } else {
                LOG.warn("Cannot delete unreferenced content; will retry after the next change", e);
            }
        }
    }

    private final class StoreRoots implements GarbageCollector.Roots {
        @Override
        public Map<Digest, String> manifests() {
            Map<Digest, String> all = new HashMap<>();
            addHeld(all); // read before and after the fetches, because a fetch may complete in between
            fetches.all().values().forEach(item -> all.put(item.manifest(), item.name()));
            addHeld(all);
            return all;
        }

        private void addHeld(Map<Digest, String> manifests) {
            for (ContentReference ref : refs.all().values()) {
                manifests.put(ref.item().manifest(), ref.item().name());
            }
        }

        @Override
        public void chunks(Consumer<Chunk> visitor) throws IOException {
            for (ChunkBatch batch : batches) {
                batch.chunks().forEach(visitor);
            }
            try (DirectoryStream<Path> uploads = Files.newDirectoryStream(layout.uploads())) {
                for (Path upload : uploads) {
                    ChunkList.headerless(layout.uploadChunks(upload)).forEach(visitor::accept);
                }
            }
        }
    }
}
