package org.bowline.volumes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bowline.api.ConditionWait;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.channel.Frames;
import org.bowline.base.json.Json;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.TreeWalk;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the snapshots that are assigned to this host complete, and reports which ones are. A repair is the same as a
 * first copy: missing chunks are fetched from the other holders.
 *
 * <p>Thread-safe. Owns the threads {@code bowline-snapshots-copy} and {@code bowline-snapshots-report}.
 */
@Component(
        immediate = true,
        service = {Replicator.class, ProtocolHandler.class})
public final class Replicator implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(2);
    private static final Duration TURN =
            Duration.ofMinutes(1); // so that a large or slow copy does not block the others

    private static final class TurnEndedException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    private static final class MissingChunksException extends IOException {
        private static final long serialVersionUID = 1L;

        MissingChunksException() {
            super("no reachable host has all of its chunks");
        }
    }

    /** What decides whether this host has all of its copies. It is cheap to compare. */
    private record Holdings(SnapshotIndex index, Optional<Long> lostChunks) {}

    /** @param expected whether the snapshot is a recovered one of which no host has a complete copy */
    private record Failure(Backoff backoff, String reason, boolean expected) {}

    private final Group group;
    private final Peers peers;
    private final SnapshotCatalog catalog;
    private final LocalStore local;
    private final Slice<Cluster> clusters;
    private final Map<Assigned, Long> complete = new ConcurrentHashMap<>(); // ChunkStore.lost at the time of the check
    private final Map<Assigned, Failure> failures = new ConcurrentHashMap<>();
    private final ReconcileLoop copying = new ReconcileLoop("bowline-snapshots-copy", this::copyAll);
    private final ReconcileLoop reporting = new ReconcileLoop("bowline-snapshots-report", this::report);
    private final Subscription watch;
    private volatile boolean closed;
    private volatile @Nullable Holdings allComplete;
    private @Nullable SnapshotIndex pruned; // confined to the copying thread
    private @Nullable HolderReport published; // confined to the reporting thread

    private record Assigned(Digest root, long serial) {}

    @Activate
    public Replicator(
            @Reference Group group,
            @Reference Peers peers,
            @Reference SnapshotCatalog catalog,
            @Reference LocalStore local) {
        this.group = group;
        this.peers = new NamedPeers(peers, group);
        this.catalog = catalog;
        this.local = local;
        clusters = group.slice(Cluster.SLICE, Cluster.class);
        watch = group.watch(() -> {
            if (catalog.serial() > 0 || clusters.get(Cluster.KEY).isPresent()) {
                copying.wake();
                reporting.wake();
            }
        });
        copying.start();
        reporting.start();
    }

    @Deactivate
    public void close() {
        closed = true;
        watch.close();
        copying.close();
        reporting.close();
        catalog.publish(null);
    }

    private Assigned assigned(Snapshot snapshot) {
        return new Assigned(
                snapshot.root(), snapshot.holders().getOrDefault(group.view().self(), 0L));
    }

    /** Returns whether the snapshot has been checked since the store last lost a chunk. */
    boolean isComplete(Snapshot snapshot) {
        return local.ifOpen()
                .map(ChunkStore::lost)
                .filter(lost -> lost.equals(complete.get(assigned(snapshot))))
                .isPresent();
    }

    /** Returns the snapshots that are assigned to this host and are not complete, newest first. */
    private List<Snapshot> incomplete() {
        Holdings holdings = new Holdings(catalog.index(), local.ifOpen().map(ChunkStore::lost));
        if (holdings.equals(allComplete)) {
            return List.of();
        }
        List<Snapshot> incomplete = holdings.index().assignedTo(group.view().self()).stream()
                .filter(snapshot -> !isComplete(snapshot))
                .toList();
        if (incomplete.isEmpty()) {
            allComplete = holdings;
        }
        return incomplete;
    }

    private Duration report() {
        String groupId = group.view().id();
        long serial = catalog.serial(); // first, so that the report covers no assignment that it has not seen
        if (serial == 0 && clusters.get(Cluster.KEY).isEmpty() && published == null) {
            return ReconcileLoop.IDLE;
        }
        Set<Long> missing =
                incomplete().stream().map(one -> assigned(one).serial()).collect(Collectors.toCollection(HashSet::new));
        String problem = failures.values().stream()
                .filter(failure -> !failure.expected())
                .map(Failure::reason)
                .findAny()
                .orElse("");
        ContentStore.Space space = new ContentStore.Space(0, 0, 0);
        try {
            space = local.ifOpen().isPresent() ? local.open().space() : space;
            local.saveAssignments();
        } catch (IOException e) {
            missing.addAll(local.unsavedSerials());
            problem = SnapshotRefusals.detail(e);
        }
        HolderReport report = new HolderReport(
                groupId,
                0,
                serial,
                List.copyOf(missing),
                rounded(space.used()),
                rounded(space.free()),
                space.used() > 9 * space.free(),
                problem,
                local.verified());
        if (!report.equals(published)) {
            catalog.publish(report);
            published = report;
        }
        return serial == 0 ? ReconcileLoop.IDLE : INTERVAL; // no event announces a lost chunk or a full disk
    }

    /** Keeps three digits, so that the report rarely changes. */
    private static long rounded(long bytes) {
        return new BigDecimal(bytes).round(new MathContext(3)).longValue();
    }

    private Duration copyAll() {
        forgetUnassigned();
        Set<String> unfinished = new HashSet<>(); // claims that have had their turn
        for (Snapshot snapshot : incomplete()) {
            Failure last = failures.get(assigned(snapshot));
            boolean waiting = last != null && !last.backoff().isDue();
            if (closed || waiting || unfinished.contains(snapshot.source().claim())) {
                continue;
            }
            try {
                if (!copyOneTurn(snapshot)) {
                    unfinished.add(snapshot.source().claim());
                }
            } catch (IOException e) {
                recordFailure(snapshot, last, e);
            }
        }
        if (!unfinished.isEmpty()) {
            return Duration.ZERO;
        }
        return catalog.serial() == 0 ? ReconcileLoop.IDLE : INTERVAL;
    }

    private void forgetUnassigned() {
        SnapshotIndex index = catalog.index();
        if (!index.equals(pruned)) {
            Set<Assigned> keys = index.assignedTo(group.view().self()).stream()
                    .map(this::assigned)
                    .collect(Collectors.toSet());
            complete.keySet().retainAll(keys);
            failures.keySet().retainAll(keys);
            pruned = index;
            allComplete = null;
        }
    }

    private void recordFailure(Snapshot snapshot, @Nullable Failure last, IOException cause) {
        String reason = SnapshotRefusals.detail(cause);
        Backoff backoff =
                last == null ? new Backoff(System::nanoTime, Duration.ofSeconds(1), MAX_RETRY_DELAY) : last.backoff();
        backoff.recordFailure();
        boolean expected = cause instanceof MissingChunksException
                && snapshot.isRecovered()
                && catalog.copies().of(snapshot).isEmpty();
        failures.put(assigned(snapshot), new Failure(backoff, reason, expected));
        reporting.wake();
        if (last == null && !closed) {
            LOG.warn(
                    "Cannot copy the snapshot {} of {}; will retry: {}",
                    snapshot.name(),
                    snapshot.source().claim(),
                    reason);
        }
    }

    /** Blocks until this host has the whole snapshot, which must be assigned to it. */
    public void copy(Snapshot snapshot) throws IOException {
        while (!isComplete(snapshot) && !copyOneTurn(snapshot)) {
            LOG.debug(
                    "Still copying the snapshot {} of {}",
                    snapshot.name(),
                    snapshot.source().claim());
        }
    }

    private boolean copyOneTurn(Snapshot snapshot) throws IOException {
        try {
            return local.use(store -> {
                long lost = store.lost();
                local.setAbandoned(snapshot.root(), false);
                fetch(store, snapshot);
                store.flush();
                complete.put(assigned(snapshot), lost);
                failures.remove(assigned(snapshot));
                reporting.wake();
                return true;
            });
        } catch (TurnEndedException e) {
            return false;
        }
    }

    private void fetch(ChunkStore store, Snapshot snapshot) throws IOException {
        Copies copies = catalog.copies();
        List<HostId> sources = new ArrayList<>(snapshot.holders().keySet());
        sources.removeIf(host -> host.equals(group.view().self()) || !copies.isReachable(host));
        Collections.shuffle(sources);
        sources.sort(Comparator.comparing(host -> !copies.of(snapshot).contains(host)
                && !host.equals(snapshot.source().host())));
        IOException problem = new MissingChunksException();
        for (Iterator<HostId> next = sources.iterator(); !TreeWalk.isComplete(store, snapshot.root()); ) {
            if (!next.hasNext()) {
                throw problem;
            }
            HostId source = next.next();
            try {
                fetchFrom(source, store, snapshot);
            } catch (IOException e) {
                boolean full = e instanceof RefusedException refused && refused.refusal() == Refusal.STORE_FULL;
                local.setAbandoned(snapshot.root(), full && !complete.containsKey(assigned(snapshot)));
                if (full || closed || e instanceof TurnEndedException) {
                    throw e;
                }
                problem = new IOException(
                        "cannot fetch from " + group.view().name(source) + ": " + SnapshotRefusals.detail(e), e);
            }
        }
    }

    private void fetchFrom(HostId source, ChunkStore store, Snapshot snapshot) throws IOException {
        long start = System.nanoTime();
        try (Channel channel = ChunkProtocol.open(peers, source, catalog.serial())) {
            ChunkProtocol.fetch(channel, store, snapshot.root(), () -> {
                if (closed || System.nanoTime() - start > TURN.toNanos()) {
                    throw closed
                            ? new InterruptedIOException("the volumes module is stopping")
                            : new TurnEndedException();
                }
            });
        }
    }

    /** Waits briefly until this host has seen the same catalog as a peer. */
    void awaitSerial(long serial) throws IOException {
        try {
            if (!ConditionWait.until(group::watch, () -> catalog.serial() >= serial, INTERVAL)) {
                throw new IOException("the host is catching up with the site's state");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public String protocol() {
        return ChunkProtocol.NAME;
    }

    /**
     * Serves a node, which first sends its serial number. Every host knows all roots, but the other hashes can only be
     * learned from a root's chunk. So a node can fetch only the snapshots that are assigned to it. A voter can fetch
     * all of them, because it could assign any to itself.
     */
    @Override
    public void handle(Channel channel) throws IOException {
        awaitSerial(Json.read(Frames.receive(channel, 32, INTERVAL), Long.class));
        boolean voter = group.view().voters().contains(channel.peer());
        if (!voter && !catalog.mayFetch(channel.peer())) {
            throw new IOException(channel.peer() + " is not a node of the cluster");
        }
        Set<Digest> roots = voter
                ? catalog.index().stored().stream().map(Snapshot::root).collect(Collectors.toSet())
                : catalog.index().rootsAssignedTo(channel.peer());
        ChunkProtocol.serve(channel, local.open(), roots);
    }
}
