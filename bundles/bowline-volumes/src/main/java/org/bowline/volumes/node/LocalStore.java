package org.bowline.volumes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Settings;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.state.CopyAssignment;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotSettings;
import org.bowline.volumes.tree.ChunkFiles;
import org.bowline.volumes.tree.MalformedTreeException;
import org.bowline.volumes.tree.TreeWalk;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunks of this host's snapshots. A copy is deleted only if the catalog has seen its {@link CopyAssignment} and
 * has withdrawn it, so neither a takeover nor unlinking deletes anything. Thread-safe. Owns the thread
 * {@code bowline-snapshots-store}, which collects garbage and verifies the chunks daily.
 */
@Component(service = LocalStore.class)
public final class LocalStore {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStore.class);
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration VERIFY_INTERVAL = Duration.ofDays(1);
    private static final Duration PIN = Duration.ofMinutes(10);
    private static final int IDLE_FACTOR = 20; // collecting takes at most a twentieth of the time

    /** Work during which no chunk is collected. */
    public interface Work<T> {
        T run(ChunkStore store) throws IOException;
    }

    /** The roots that decide which chunks are needed. */
    private record Roots(Set<Digest> assigned, Set<Digest> abandoned, Set<Digest> pinned, Set<Digest> unknown) {
        Set<Digest> needed() {
            Set<Digest> needed = new HashSet<>(assigned);
            needed.removeAll(abandoned);
            needed.addAll(pinned);
            needed.addAll(unknown);
            return needed;
        }
    }

    /** The state after a collection. There is no new garbage until it changes. */
    private record Collected(Roots roots, long usedBytes) {}

    /** Ends a collection before it has removed anything. */
    private static final class MissingPageException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    private record Opened(ChunkStore chunks, long diskSize) {}

    private final ChunkStore.Factory factory;
    private final Group group;
    private final Settings settings;
    private final SnapshotCatalog catalog;
    private final Path directory;
    private final AssignmentFiles assignments;
    private final MasterKeys keys;
    private final ReadWriteLock collecting = new ReentrantReadWriteLock();
    private final Map<Digest, Long> pins = new ConcurrentHashMap<>(); // by System.nanoTime
    private final Set<Digest> abandoned = ConcurrentHashMap.newKeySet();
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots-store", this::maintain);
    private volatile @Nullable Opened opened;
    private volatile long quota;
    private volatile @Nullable Instant verified;
    private boolean closed; // guarded by this
    private @Nullable Collected collected; // confined to the loop
    private final Set<Digest> damaged = new HashSet<>(); // roots that may have lost a page; confined to the loop
    private long lostBeforeLastMark; // confined to the loop

    /** @param form not used, but delays this component and its dependants until the settings can be read */
    @Activate
    public LocalStore(
            @Reference ChunkStore.Factory factory,
            @Reference Host host,
            @Reference Group group,
            @Reference Settings settings,
            @Reference SnapshotSettings form,
            @Reference SnapshotCatalog catalog) {
        this.factory = factory;
        this.group = group;
        this.settings = settings;
        this.catalog = catalog;
        directory = host.data().resolve("snapshots");
        assignments = new AssignmentFiles(directory.resolve("assignments"));
        keys = new MasterKeys(host.data().resolve("snapshot-keys"), catalog.keyHolders());
        loop.start();
    }

    @Deactivate
    public void close() throws IOException {
        loop.close();
        synchronized (this) {
            closed = true;
            if (opened != null) {
                opened.chunks().close();
            }
        }
    }

    public MasterKeys keys() {
        return keys;
    }

    /** Saves which snapshots this host stores. Call it before reporting a copy. */
    void saveAssignments() throws IOException {
        synchronized (assignments) { // an older state must not follow a newer one
            assignments.update(catalog.state(), group.view().self());
        }
    }

    /**
     * Returns the serial numbers of this host's assignments that are not on disk. A takeover could lose those copies.
     */
    List<Long> unsavedSerials() {
        return catalog.state().assignments(group.view().self()).stream()
                .filter(assignment -> !assignments.isSaved(assignment))
                .map(CopyAssignment::serial)
                .toList();
    }

    /** Returns the saved assignments that the catalog has never seen, with the newest snapshot first. */
    List<CopyAssignment> unknownAssignments() throws IOException {
        return assignments.unknownTo(catalog.state().history()).stream()
                .sorted(Comparator.comparing(assignment -> assignment.snapshot().time(), Comparator.reverseOrder()))
                .toList();
    }

    /** Returns the directory that a site restore unpacks into. Nothing is collected while it exists. */
    public Path restoreDirectory() {
        return directory.resolveSibling(ChunkFiles.DIRECTORY);
    }

    /** Returns whether the catalog does not show yet which volumes a site restore is going to replace. */
    boolean awaitsImport() {
        return Files.exists(restoreDirectory().resolve(ChunkFiles.INDEX));
    }

    /** Returns the store, for reading single chunks. */
    synchronized ChunkStore open() throws IOException {
        if (closed) {
            throw new InterruptedIOException("the volumes module is stopping");
        }
        Opened now = opened;
        if (now == null) {
            now = new Opened(
                    factory.open(directory, () -> quota),
                    Files.getFileStore(directory).getTotalSpace());
            opened = now;
        }
        quota = now.diskSize() / 100 * Policy.read(settings).diskPercent();
        return now.chunks();
    }

    /** Returns the store if this host has needed it. Does not block. */
    Optional<ChunkStore> ifOpen() {
        return Optional.ofNullable(opened).map(Opened::chunks);
    }

    public <T> T use(Work<T> work) throws IOException {
        collecting.readLock().lock();
        try {
            return work.run(open());
        } finally {
            collecting.readLock().unlock();
        }
    }

    /** Keeps a new tree until the control plane has had time to add it to the catalog. */
    void pin(Digest root) {
        pins.put(root, System.nanoTime());
    }

    /** Sets whether to collect an incomplete copy, so that a snapshot that does not fit leaves space for the others. */
    void setAbandoned(Digest root, boolean collect) {
        if (collect) {
            abandoned.add(root);
        } else {
            abandoned.remove(root);
        }
    }

    /** Starts the next collection without waiting for its interval. */
    void wake() {
        loop.wake();
    }

    private Duration maintain() {
        long spent = 0;
        try {
            if (Files.exists(directory)) {
                long start = System.nanoTime();
                collect(open());
                spent = System.nanoTime() - start;
                verifyIfDue(open());
            }
        } catch (RefusedException e) {
            LOG.debug("A module that the snapshot store needs is starting or stopping", e);
        } catch (IOException e) {
            LOG.warn("Cannot maintain the snapshots on this host; will retry: {}", e.toString());
        }
        return ReconcileLoop.min(INTERVAL.plusNanos(IDLE_FACTOR * spent), PIN);
    }

    private void collect(ChunkStore store) throws IOException {
        if (!hasCurrentState()
                || Files.exists(restoreDirectory())
                || !collecting.writeLock().tryLock()) {
            return;
        }
        Roots roots;
        try {
            roots = roots();
            if (new Collected(roots, store.space().used()).equals(collected)) {
                return;
            }
            store.retain(needed -> {
                long lost = store.lost();
                Set<Digest> incomplete = mark(new TreeWalk(store, chunks -> chunks.forEach(needed)), roots.needed());
                damaged.retainAll(incomplete);
                if (store.lost() > lostBeforeLastMark) { // otherwise, the others are still being copied
                    damaged.addAll(incomplete);
                }
                lostBeforeLastMark = lost;
                if (!damaged.isEmpty() && mayAwaitRepair(store)) {
                    throw new MissingPageException();
                }
            });
        } catch (MissingPageException e) {
            LOG.debug("No chunks are collected until the replicator has repaired a snapshot", e);
            return;
        } finally {
            collecting.writeLock().unlock();
        }
        store.compact();
        collected = new Collected(roots, store.space().used());
    }

    /**
     * The chunks below a corrupt page look like garbage, but the host that supplies the page may have lost some of
     * them. The page may never return, so the wait ends well before the garbage would displace snapshots.
     */
    private static boolean mayAwaitRepair(ChunkStore store) throws IOException {
        ContentStore.Space space = store.space();
        return space.used() < space.free();
    }

    private Roots roots() throws IOException {
        synchronized (assignments) { // a snapshot that is being listed again must be in one of the two sets
            SnapshotCatalog.State state = catalog.state();
            Set<Digest> assigned = state.index().rootsAssignedTo(group.view().self());
            Set<Digest> unknown = assignments.unknownTo(state.history()).stream()
                    .map(assignment -> assignment.snapshot().root())
                    .collect(Collectors.toSet());
            abandoned.retainAll(assigned);
            pins.values().removeIf(since -> System.nanoTime() - since > PIN.toNanos());
            return new Roots(assigned, Set.copyOf(abandoned), Set.copyOf(pins.keySet()), unknown);
        }
    }

    /** After a start, the catalog lacks the newest snapshots until the host has caught up with the group. */
    private boolean hasCurrentState() {
        GroupView view = group.view();
        long serial = catalog.serial();
        Map<HostId, HolderReport> reports = catalog.copies().reports();
        return view.hasState()
                && view.leaderLost().isEmpty()
                && view.leader()
                        .map(reports::get)
                        .filter(leader -> leader.to() <= serial)
                        .isPresent();
    }

    /** Returns the roots that lack a page. */
    private static Set<Digest> mark(TreeWalk walk, Set<Digest> roots) throws IOException {
        Set<Digest> incomplete = new HashSet<>();
        for (Digest root : roots) {
            try {
                if (!walk.walk(root)) {
                    incomplete.add(root);
                }
            } catch (MalformedTreeException e) {
                LOG.debug("The snapshot {} can never be restored, which the replicator reports", root, e);
            }
        }
        return incomplete;
    }

    private void verifyIfDue(ChunkStore store) throws IOException {
        Path marker = directory.resolve("verified");
        if (!Files.exists(marker)
                || Duration.between(Files.getLastModifiedTime(marker).toInstant(), Instant.now())
                                .abs()
                                .compareTo(VERIFY_INTERVAL)
                        > 0) {
            store.verify();
            Files.write(marker, new byte[0]);
        }
        verified = Files.getLastModifiedTime(marker).toInstant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns when all chunks were last verified, or null if that is not known. Does not block. */
    @Nullable
    Instant verified() {
        return verified;
    }
}
