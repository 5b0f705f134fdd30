package org.bowline.volumes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.volumes.control.BackupSelection;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.control.Snapshotter;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.node.LocalStore;
import org.bowline.volumes.node.Replicator;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.ChunkCodec;
import org.bowline.volumes.tree.ChunkFiles;
import org.bowline.volumes.tree.MalformedTreeException;
import org.bowline.volumes.tree.StreamedTrees;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a new snapshot of each volume to a site backup, and imports the snapshots after a site restore.
 * {@code snapshots.json} lists them, and {@code keys.json} has the master keys. Their data is in {@link ChunkFiles}.
 *
 * <p>Owns the thread {@code bowline-snapshots-import}.
 */
@Component(immediate = true)
public final class SnapshotBackupPart implements BackupPart, SiteCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotBackupPart.class);
    private static final String INDEX = ChunkFiles.INDEX;
    private static final String KEYS = ChunkFiles.KEYS;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);
    private static final int IMPORT_BATCH = 100; // snapshots in one log entry

    /**
     * @param checked the snapshots that were found to be well formed
     * @param bytes the estimated size of their chunks
     */
    private record Prepared(BackupSelection selection, List<Snapshot> checked, long bytes) {}

    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final ClusterReader reader;
    private final LocalStore local;
    private final Replicator replicator;
    private final Snapshotter snapshotter;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots-import", this::round);
    private volatile @Nullable Prepared prepared;
    private volatile Set<String> writtenKeys = Set.of(); // the ids in the backup that was written last
    private volatile List<Finding> problems = List.of();

    @Reference
    private volatile List<Operations> operations = List.of();

    @Activate
    public SnapshotBackupPart(
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference ClusterReader reader,
            @Reference LocalStore local,
            @Reference Replicator replicator,
            @Reference Snapshotter snapshotter) {

        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.reader = reader;
        this.local = local;
        this.replicator = replicator;
        this.snapshotter = snapshotter;
        loop.start();
    }

    @Deactivate
    public void close() {
        loop.close();
    }

    @Override
    public String directory() {
        return local.restoreDirectory().getFileName().toString();
    }

    @Override
    public Kind kind() {
        return Kind.SITE;
    }

    @Override
    public boolean includes(String path) {
        return path.equals(INDEX) || path.equals(KEYS) || ChunkFiles.isChunkFile(path);
    }

    @Override
    public void prepareBackup() throws IOException {
        BackupSelection selection = new BackupSelection(reader, jobs, catalog);
        selection.takeSnapshots(snapshotter);
        List<Snapshot> snapshots = select(selection);
        for (Snapshot snapshot : snapshots) {
            fetchAndCheck(snapshot);
        }
        prepared = new Prepared(selection, snapshots, sizeOf(snapshots));
    }

    @Override
    public List<String> prepareIncompleteBackup() throws IOException {
        BackupSelection selection = new BackupSelection(reader, jobs, catalog);
        selection.takeAvailableSnapshots(snapshotter);
        List<Snapshot> checked = new ArrayList<>();
        Deque<Snapshot> pending = new ArrayDeque<>(select(selection));
        while (!pending.isEmpty()) {
            Snapshot snapshot = pending.pop();
            try {
                fetchAndCheck(snapshot);
                checked.add(snapshot);
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                selection.reject(snapshot, SnapshotRefusals.detail(e)).ifPresent(pending::add);
            }
        }
        prepared = new Prepared(selection, checked, sizeOf(checked));
        return selection.gaps();
    }

    /**
     * The exact size would need every chunk to be read. The chunks are compressed, so they take about as much space as
     * the files at most, and they are all in this host's store.
     */
    private long sizeOf(List<Snapshot> snapshots) throws IOException {
        if (snapshots.isEmpty()) {
            return 0;
        }
        double files = snapshots.stream() // a hostile host's figures would overflow a long
                .mapToDouble(snapshot -> Math.max(0, snapshot.contents().bytes()))
                .sum();
        long stored = local.use(store -> store.space().used());
        return Math.min((long) files, stored);
    }

    @Override
    public long estimateSize() {
        Prepared backup = prepared;
        return backup == null ? 0 : backup.bytes();
    }

    private List<Snapshot> select(BackupSelection selection) throws RefusedException {
        List<Snapshot> snapshots = selection.snapshots();
        requireNoChangeSince(selection.started());
        return snapshots;
    }

    private void fetch(Snapshot snapshot) throws IOException {
        catalog.addHolder(snapshot.number(), group.view().self());
        replicator.copy(catalog.get(snapshot.number()));
    }

    /** A worker is not trusted, and one malformed tree would make the whole backup fail its verification. */
    private void fetchAndCheck(Snapshot snapshot) throws IOException {
        try {
            fetch(snapshot);
            local.use(store -> {
                StreamedTrees.check(
                        store, new ChunkCodec(local.keys().keyOf(snapshot)), snapshot.root(), dataDirectory());
                return snapshot;
            });
        } catch (MalformedTreeException e) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED,
                    "Cannot back up %s from %s: %s"
                            .formatted(
                                    snapshot.source().claim(),
                                    group.view().name(snapshot.source().host()),
                                    e.getMessage()),
                    e);
        }
    }

    /** Returns the checked snapshots, or the newest ones if the backup has taken so long that some have expired. */
    private List<Snapshot> toWrite(Prepared backup) throws RefusedException {
        List<Snapshot> newest = select(backup.selection());
        boolean listed = backup.checked().stream()
                .allMatch(one -> catalog.index().named(one.source(), one.name()).isPresent());
        return listed ? backup.checked() : newest;
    }

    private Path dataDirectory() {
        return local.restoreDirectory().resolveSibling("");
    }

    /**
     * The cluster's state is saved after the snapshots, so an upgrade in between would pair a new version with old
     * data.
     */
    private void requireNoChangeSince(Instant time) throws RefusedException {
        for (Operations module : operations) {
            for (Operation operation : module.operations()) {
                boolean overlaps = operation
                        .ended()
                        .map(end -> end.isAfter(time) && end.isBefore(Instant.now()))
                        .orElse(true);
                if (overlaps && operation.kind().equals("application")) {
                    throw new RefusedException(BackupPart.BUSY, "\"" + operation.title() + "\" ran during the backup");
                }
            }
        }
    }

    @Override
    public void write(Path directory, Archive archive) throws IOException {
        Prepared backup = Objects.requireNonNull(prepared, "the backup has not been prepared");
        writtenKeys = Set.of();
        // An empty index makes a restore forget the snapshots that the backup omits. The keys also open later ones.
        if (!backup.selection().snapshots().isEmpty()
                || !catalog.index().all().isEmpty()
                || !local.keys().all().isEmpty()) {
            local.use(store -> {
                List<Snapshot> snapshots = toWrite(backup);
                for (Snapshot snapshot : snapshots) {
                    fetch(snapshot);
                }
                List<MasterKey> keys = local.keys().all(); // all of them, for the copies on hosts that survive
                requireKeys(snapshots, keys);
                archive.add(KEYS, Json.bytes(keys));
                writtenKeys = idsOf(keys);
                archive.add(INDEX, Json.bytes(snapshots));
                ChunkFiles.write(store, snapshots.stream().map(Snapshot::root).toList(), archive);
                return snapshots;
            });
        }
    }

    @Override
    public void onSiteBackupWritten() throws IOException {
        if (!writtenKeys.isEmpty()) {
            catalog.keyHolders().setBackedUp(writtenKeys);
        }
    }

    @Override
    public Optional<Verifier> verifier() throws IOException {
        return Optional.of(new BackupVolumes(dataDirectory()));
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        if (Files.exists(directory)) {
            requireKeys(readIndex(directory), readKeys(directory));
        }
    }

    private static Set<String> idsOf(List<MasterKey> keys) {
        return keys.stream().map(MasterKey::id).collect(Collectors.toSet());
    }

    private static void requireKeys(List<Snapshot> snapshots, List<MasterKey> keys) throws IOException {
        Set<String> ids = idsOf(keys);
        for (Snapshot snapshot : snapshots) {
            if (!ids.contains(snapshot.key().master())) {
                throw new IOException(KEYS + " lacks the key for the snapshot of "
                        + DisplayName.sanitise(snapshot.source().claim(), 320));
            }
        }
    }

    private static List<MasterKey> readKeys(Path directory) throws IOException {
        return List.of(Json.read(Files.readAllBytes(directory.resolve(KEYS)), MasterKey[].class));
    }

    private static List<Snapshot> readIndex(Path directory) throws IOException {
        return List.of(Json.read(Files.readAllBytes(directory.resolve(INDEX)), Snapshot[].class));
    }

    @Override
    public List<Finding> problems() {
        return problems;
    }

    /** Returns whether the group is the restored one, rather than that of surviving hosts with newer data. */
    private boolean mayImport() throws IOException {
        GroupView view = group.view();
        if (view.leads() && view.voters().size() == 1) {
            return true;
        }
        Path confirmation = dataDirectory().resolve(SITE_LOST);
        return view.leader().isPresent()
                && Files.exists(confirmation)
                && Files.readString(confirmation).equals(view.id());
    }

    private Duration round() {
        Path directory = local.restoreDirectory();
        try {
            if (!Files.exists(directory.resolve(INDEX))) {
                FileTree.delete(directory);
                problems = List.of();
                return ReconcileLoop.IDLE;
            }
            if (mayImport()) {
                importAll(directory);
            }
        } catch (IOException e) {
            LOG.error("Cannot import the volumes of the site backup; will retry: {}", SnapshotRefusals.detail(e));
            Reason reason = new Reason(
                    "Cannot import the volumes of the site backup: " + SnapshotRefusals.detail(e),
                    "The import is retried. Check the free disk space and diskPercent in bowline.snapshots, and check the file with bowline backup verify.");
            problems = List.of(new Finding("volume-import", reason, "/volumes", true));
            return RETRY_DELAY.multipliedBy(10);
        }
        return RETRY_DELAY;
    }

    private void importAll(Path directory) throws IOException {
        List<MasterKey> keys = readKeys(directory);
        local.keys().add(keys);
        local.keys().publish();
        catalog.keyHolders().setBackedUp(idsOf(keys)); // a backup cannot contain its own record
        for (Path file : FileTree.children(directory)) {
            if (ChunkFiles.isChunkFile(file.getFileName().toString())) {
                local.use(store -> importChunks(store, file));
            }
        }
        List<Snapshot> imported = readIndex(directory);
        Copies copies = catalog.copies();
        Predicate<Snapshot> lost = one -> copies.of(one).isEmpty()
                || imported.stream().map(Snapshot::root).anyMatch(one.root()::equals);
        while (!catalog.index().find(lost).isEmpty()) {
            catalog.edit(edit -> catalog.index().find(lost).stream()
                    .takeWhile(one -> !edit.isFull())
                    .forEach(edit::forget));
        }
        List<HostId> holders = List.of(group.view().self());
        for (int from = 0; from < imported.size(); from += IMPORT_BATCH) {
            List<Snapshot> batch = imported.subList(from, Math.min(from + IMPORT_BATCH, imported.size()));
            catalog.edit(edit -> batch.forEach(
                    one -> edit.add(one.name(), Snapshot.Trigger.BACKUP, one.source(), one.contents(), holders)));
        }
        Files.delete(directory.resolve(INDEX));
        AtomicFiles.force(directory);
    }

    private static boolean importChunks(ChunkStore store, Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            ChunkFiles.read(in, store::put);
        }
        store.flush();
        return Files.deleteIfExists(file);
    }
}
