package org.bowline.content.store;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.chunk.Manifest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mark-and-sweep collector that deletes chunks and manifests that are not needed by any reference, fetch, upload or
 * batch. It can be stopped at any point and restarted. Only one thread may sweep at a time.
 */
final class GarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);

    private final StoreLayout layout;
    private final SweepLock sweepLock;
    private final ChunkIndex index;
    private final Compactor compactor;
    private final ManifestFiles manifests;
    private final Roots roots;
    private volatile boolean stopped;
    private volatile boolean done = true;

    /** The roots of the collection: everything that must be kept. */
    interface Roots {
        /**
         * Visits the chunks of incomplete content. This method is called first, so any content that is completed in the
         * meantime is covered by {@link #manifests}.
         */
        void chunks(Consumer<Chunk> visitor) throws IOException;

        /** Returns the manifests to keep (together with their chunks), each mapped to the name of its content item. */
        Map<Digest, String> manifests();
    }

    GarbageCollector(
            StoreLayout layout,
            SweepLock sweepLock,
            ChunkIndex index,
            Compactor compactor,
            ManifestFiles manifests,
            Roots roots) {
        this.layout = layout;
        this.sweepLock = sweepLock;
        this.index = index;
        this.compactor = compactor;
        this.manifests = manifests;
        this.roots = roots;
    }

    /** Stops deleting files, because the next instance of the store may need them. */
    void stop() {
        stopped = true;
    }

    /** Returns whether the last sweep was completed. */
    boolean isDone() {
        return done;
    }

    /** Runs a collection and returns the number of bytes freed. */
    long sweep() throws IOException {
        done = false;
        index.unmarkAll();
        sweepLock.sweeping(true); // waits until writers have added their chunks to their batches
        try {
            Set<Digest> needed = mark();
            long freed = 0;
            for (Digest manifest : manifests.all()) {
                if (!stopped && !needed.contains(manifest)) {
                    freed += manifests.delete(manifest);
                }
            }
            if (!stopped) {
                index.removeUnmarked();
                freed += compactor.compact();
                done = !compactor.isPostponed();
            }
            return freed;
        } finally {
            sweepLock.sweeping(false);
        }
    }

    /** Marks the needed chunks, and returns the needed manifests. */
    private Set<Digest> mark() throws IOException {
        roots.chunks(this::mark);
        Map<Digest, String> needed = roots.manifests();
        for (Map.Entry<Digest, String> manifest : needed.entrySet()) {
            Path list = list(manifest.getKey());
            if (Files.exists(list)) {
                try {
                    ChunkList.manifest(Files.newInputStream(list)).chunks().forEach(this::mark);
                } catch (MalformedException e) {
                    LOG.warn("The manifest of {} is invalid", manifest.getValue(), e);
                    manifests.verify(manifest.getKey());
                    markReadable(list(manifest.getKey()));
                }
            }
        }
        return needed.keySet();
    }

    private void mark(Chunk chunk) {
        index.find(Digests.bytes(chunk.digest()), true);
    }

    private Path list(Digest manifest) {
        Path present = layout.object(manifest);
        return Files.exists(present) ? present : layout.damaged(manifest);
    }

    /**
     * Marks every chunk that a corrupt manifest still lists, which is most of them if only a few bytes changed.
     *
     * @throws MalformedException if part of the manifest is missing, in which case all chunks must be kept until it has
     *     been fetched again
     */
    private void markReadable(Path manifest) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(manifest)))) {
            in.readNBytes(Manifest.HEAD - Long.BYTES);
            long left = in.readLong();
            byte[] chunk = in.readNBytes(Chunk.ENCODED);
            for (; chunk.length == Chunk.ENCODED; chunk = in.readNBytes(Chunk.ENCODED)) {
                if (Arrays.equals(chunk, new byte[Chunk.ENCODED])) {
                    throw new MalformedException("The manifest contains a zeroed entry");
                }
                index.find(Arrays.copyOf(chunk, Digests.LENGTH), true);
                left--;
            }
            if (left != 0 || chunk.length != 0) {
                throw new MalformedException("The length of the manifest does not match its header");
            }
        }
    }
}
