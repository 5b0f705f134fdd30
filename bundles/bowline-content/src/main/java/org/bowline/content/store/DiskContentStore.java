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
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.Host;
import org.bowline.base.thread.NamedThreads;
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
 * The store in the host's data directory, see {@link StoreLayout}. Owns the threads {@code bowline-content-force},
 * which wait for the disk, and {@code bowline-content-sweep}, which runs the garbage collector, and before that counts
 * the files that a crash left.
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
    private static final int FORCE_THREADS = 8; // the disk merges what they wait for

    /** Where the operator sets it: {@code store.quota} in {@code etc/bowline.yaml}. */
    @ObjectClassDefinition(name = "Bowline content store")
    public @interface Config {
        @AttributeDefinition(name = "Bytes that the store may take; 0: only the disk decides", min = "0")
        long quota_bytes() default 0;
    }

    private final StoreLayout layout;
    private final SweepLock gate = new SweepLock();
    private final Set<Digest> unforced = ConcurrentHashMap.newKeySet();
    private final StoreCapacity capacity;
    private final ChunkFiles chunks;
    private final ManifestFiles manifests;
    private final ChunkVerifier checks;
    private final ContentReferences<ContentReference> refs;
    private final ContentReferences<CatalogItem> fetches;
    private final ReadWriteLock fetchEnd = new ReentrantReadWriteLock(); // shared to complete, exclusive to abandon
    private final GarbageCollector sweeper;
    private final ArrivingChunks arriving = new ArrivingChunks();
    private final UploadChunkIndex uploadIndex;
    private final Quarantine quarantine;
    private final Set<ChunkBatch> batches = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean sweepWanted = new AtomicBoolean();
    private final ExecutorService forcing =
            Executors.newFixedThreadPool(FORCE_THREADS, new NamedThreads("bowline-content-force"));
    private final ExecutorService sweeping =
            Executors.newSingleThreadExecutor(new NamedThreads("bowline-content-sweep"));

    /** Opens the store. After a crash its files are counted in the background, and only writers wait for that. */
    @Activate
    public DiskContentStore(@Reference Host host, Config config) throws IOException {
        this(host.data().resolve("store"), config.quota_bytes());
    }

    /**
     * Opens the store in that folder. This is no constructor, because Declarative Services would try to use it and log
     * a warning.
     *
     * @param quota bytes; 0: only the disk decides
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
        Optional<Long> noted = layout.takeUsage();
        chunks = new ChunkFiles(layout, capacity, gate, unforced);
        manifests = new ManifestFiles(layout, capacity, gate, new ParallelForce(forcing));
        checks = new ChunkVerifier(layout, capacity, gate, unforced);
        if (Files.deleteIfExists(layout.restored())) {
            checks.alarm(); // a restore leaves out damaged chunks
            noted = Optional.empty(); // and adds others
        }
        refs = new ContentReferences<>(layout, layout.refs(), ContentReference.class, new ParallelForce(forcing)::all);
        fetches = new ContentReferences<>(layout, layout.fetches(), CatalogItem.class, paths -> {});
        sweeper = new GarbageCollector(layout, capacity, gate, unforced, checks, new StoreRoots());
        if (noted.isPresent()) {
            capacity.found(noted.get());
            capacity.counted();
        } else {
            sweeping.execute(() -> capacity.count(List.of(layout.chunks(), layout.objects()))); // before any sweep
            sweepSoon(); // the agent may have been about to delete something when it was killed
        }
    }

    /** Waits for the threads, because an interrupt would close files. */
    @Deactivate
    public void close() throws InterruptedException, IOException {
        uploadIndex.close();
        capacity.stopCounting();
        sweeper.stop();
        for (ExecutorService threads : List.of(sweeping, forcing)) {
            threads.shutdown();
            if (!threads.awaitTermination(STOP_TIMEOUT, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        }
        quarantine.close();
        if (capacity.isCounted()) {
            long used = capacity.end();
            if (sweeper.isDone()) { // else the next start counts again, and sweeps
                layout.noteUsage(used);
            }
        }
    }

    @Override
    public Set<Digest> held() {
        return refs.all().keySet();
    }

    @Override
    public Optional<Long> size(Digest content) {
        return refs.get(content).map(ref -> ref.item().size());
    }

    @Override
    public InputStream open(Digest content, long offset) throws IOException {
        ContentReference ref = refs.get(content)
                .orElseThrow(
                        () -> new RefusedException(Refusal.CONTENT_NOT_HERE, content + " is not whole on this host"));
        if (offset < 0 || offset > ref.item().size()) {
            throw new IllegalArgumentException(
                    "offset " + offset + " of " + ref.item().size());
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

    /** Reads the content of a manifest that is here with all of its chunks. */
    public InputStream read(Digest manifest, long offset) throws IOException {
        return read(manifests.open(manifest).chunks(), offset);
    }

    /** Reads the chunks of a list, and closes it with the stream. */
    public InputStream read(ChunkList list, long offset) throws IOException {
        try {
            return new ContentStream(chunks, checks, list, offset);
        } catch (IOException e) {
            list.close();
            throw e;
        }
    }

    /** Reads a whole chunk and verifies it; empty if it is not here, or damaged. */
    public Optional<byte[]> readChunk(Digest digest) throws IOException {
        try {
            byte[] bytes = Files.readAllBytes(layout.chunk(digest));
            ChunkCheck check = chunks.check(digest);
            check.update(bytes, 0, bytes.length);
            if (check.isRight()) {
                return Optional.of(bytes);
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be read", digest, e);
        }
        checks.chunk(digest);
        return Optional.empty();
    }

    @Override
    public Space space() {
        try {
            return capacity.space();
        } catch (IOException e) {
            throw new UncheckedIOException("the disk of the store does not answer", e);
        }
    }

    /**
     * Refuses with {@code STORE_FULL} if that many bytes do not fit.
     *
     * @param promised bytes that are promised to others already
     */
    public void require(long bytes, long promised) throws IOException {
        capacity.require(bytes, promised);
    }

    public StoreLayout layout() {
        return layout;
    }

    /** Whether the agent's user may write into the store. */
    public boolean isWritable() {
        return Files.isWritable(layout.tmp());
    }

    public ChunkFiles chunks() {
        return chunks;
    }

    /** The chunks that other hosts are sending right now. */
    public ArrivingChunks arriving() {
        return arriving;
    }

    /** The chunks of the upload that other hosts may fetch already. */
    public UploadChunkIndex uploadIndex() {
        return uploadIndex;
    }

    public ManifestFiles manifests() {
        return manifests;
    }

    /** Checks stored files for damage. */
    public ChunkVerifier checks() {
        return checks;
    }

    /** Content that is complete here. */
    public ContentReferences<ContentReference> refs() {
        return refs;
    }

    /**
     * Content that is being fetched: the garbage collector spares what is here of it. Changes do not wait for the disk:
     * a power cut right after the start of a fetch loses only what came in those seconds.
     */
    public ContentReferences<CatalogItem> fetches() {
        return fetches;
    }

    /**
     * Turns finished fetches into held content; blocks on disk I/O. A fetch is either completed or
     * {@linkplain #abandonFetch abandoned}, never both, so content that is held once is not taken away again here.
     *
     * @return the content that is now held. An abandoned fetch is left out, because its chunks may have been deleted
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
        sweepSoon();
    }

    /** Begins a batch of chunks; the caller closes it. */
    public ChunkBatch batch() {
        ChunkBatch batch = new ChunkBatch(layout, unforced, new ParallelForce(forcing), batches::remove);
        batches.add(batch);
        return batch;
    }

    /** Starts the garbage collector soon; does not wait. */
    public void sweepSoon() {
        if (!sweepWanted.getAndSet(true)) {
            sweeping.execute(this::sweep);
        }
    }

    private void sweep() {
        sweepWanted.set(false);
        try {
            long freed = sweeper.sweep();
            if (freed > 0) {
                LOG.info("Freed {} that no content needs any more", ByteSizes.text(freed));
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Could not free the disk; trying again after the next change", e);
        }
    }

    private final class StoreRoots implements GarbageCollector.Roots {
        @Override
        public Map<Digest, String> manifests() {
            Map<Digest, String> all = new HashMap<>();
            addHeld(all); // before and after the fetches: content may move from one to the other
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
                    ChunkList.bare(layout.uploadChunks(upload)).forEach(visitor::accept);
                }
            }
        }
    }
}
