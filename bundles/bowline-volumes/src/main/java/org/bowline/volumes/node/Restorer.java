package org.bowline.volumes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.group.Group;
import org.bowline.base.process.FileTree;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.files.Extractor;
import org.bowline.volumes.keys.VolumeKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.tree.ChunkCodec;
import org.jspecify.annotations.Nullable;

/** Creates volumes from snapshots on this host. Calls block on disk I/O and on other hosts. */
record Restorer(Group group, SnapshotCatalog catalog, LocalStore local, Replicator replicator, LocalVolumes volumes) {
    /**
     * @param volume the volume to create; null only to fetch the snapshot
     * @param keys the keys of the snapshots that this host must read, by their numbers
     */
    record Request(long snapshot, Snapshot.@Nullable Source volume, Map<Long, VolumeKey> keys) {}

    NodeTasks.Space space() throws IOException {
        long store = local.open().space().free();
        Path directory = existingAncestor(volumes.staging());
        Object storeDevice = Files.getAttribute(existingAncestor(local.restoreDirectory()), "unix:dev");
        return new NodeTasks.Space(
                Extractor.freeSpace(directory), store, storeDevice.equals(Files.getAttribute(directory, "unix:dev")));
    }

    private static Path existingAncestor(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || Files.exists(path) ? path : existingAncestor(parent);
    }

    void restore(Request request) throws IOException {
        Snapshot snapshot = catalog.get(request.snapshot());
        Snapshot.Source volume = request.volume();
        ChunkCodec codec = new ChunkCodec(Objects.requireNonNull(request.keys().get(snapshot.number()), "key"));
        local.use(store -> {
            while (true) {
                replicator.copy(snapshot);
                long lost = store.lost();
                try {
                    if (volume == null) {
                        requireSpaceForMove(store, request.keys());
                    } else if (!Files.exists(volumes.data(volume.volume()))) {
                        extract(store, codec, snapshot, volume);
                    }
                    return snapshot;
                } catch (IOException e) {
                    if (store.lost() == lost) {
                        throw e;
                    }
                    store.verify(); // finds all corrupt chunks, so that the next attempt repairs them at once
                }
            }
        });
    }

    /** A move writes its volumes only after its pods have stopped, and they may have grown since it was planned. */
    private void requireSpaceForMove(ChunkStore store, Map<Long, VolumeKey> keys) throws IOException {
        long missing = -space().volumes();
        for (Snapshot precopy : catalog.index().precopies()) {
            VolumeKey key = keys.get(precopy.number());
            if (key != null
                    && replicator.isComplete(precopy)
                    && !precopy.source().host().equals(group.view().self())) {
                missing += Extractor.neededSpace(store, new ChunkCodec(key), precopy.root());
            }
        }
        if (missing > 0) {
            throw new IOException("the volumes need " + CommandOutput.size(missing) + " more disk space");
        }
    }

    private void extract(ChunkStore store, ChunkCodec codec, Snapshot snapshot, Snapshot.Source volume)
            throws IOException {
        Path staging = Files.createDirectories(
                volumes.staging().resolve(UUID.randomUUID().toString()),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            LocalVolumes.Description description = new LocalVolumes.Description(
                    volume.claim(), StoredVolume.Stage.NEW, LocalVolumes.Position.of(group.view()));
            volumes.importFiles(
                    volume.volume(), description, Extractor.extract(store, codec, snapshot.root(), staging));
        } finally {
            FileTree.delete(staging);
        }
    }
}
