package org.bowline.content.store;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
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
    private final StoreCapacity capacity;
    private final SweepLock sweepLock;
    private final Set<Digest> unforced;
    private final ChunkVerifier verifier;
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

    /**
     * @param unforced the set of unflushed chunks; deleted chunks are removed from it
     * @param verifier moves corrupt manifests out of the store
     */
    GarbageCollector(
            StoreLayout layout,
            StoreCapacity capacity,
            SweepLock sweepLock,
            Set<Digest> unforced,
            ChunkVerifier verifier,
            Roots roots) {
        this.layout = layout;
        this.capacity = capacity;
        this.sweepLock = sweepLock;
        this.unforced = unforced;
        this.verifier = verifier;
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
        sweepLock.sweeping(true);
        try {
            DigestSet chunks = new DigestSet();
            DigestSet objects = new DigestSet();
            mark(chunks, objects);
            long freed = sweepChunks(chunks) + sweepLock.exclusively(() -> sweepDirectory(layout.objects(), objects));
            done = !stopped;
            return freed;
        } finally {
            sweepLock.sweeping(false);
        }
    }

    private void mark(DigestSet chunks, DigestSet objects) throws IOException {
        roots.chunks(chunk -> chunks.add(DigestSet.shorten(chunk.digest().hex())));
        for (Map.Entry<Digest, String> manifest : roots.manifests().entrySet()) {
            objects.add(DigestSet.shorten(manifest.getKey().hex()));
            Path list = list(manifest.getKey());
            if (Files.exists(list)) {
                try {
                    markAll(list, chunks);
                } catch (MalformedException e) {
                    LOG.warn("The manifest of {} is invalid", manifest.getValue(), e);
                    verifier.manifest(manifest.getKey());
                    markReadable(list(manifest.getKey()), chunks);
                }
            }
        }
    }

    private Path list(Digest manifest) {
        Path present = layout.object(manifest);
        return Files.exists(present) ? present : layout.damaged(manifest);
    }

    private static void markAll(Path manifest, DigestSet marks) throws IOException {
        ChunkList.manifest(Files.newInputStream(manifest))
                .chunks()
                .forEach(chunk -> marks.add(DigestSet.shorten(chunk.digest().hex())));
    }

    /**
     * Marks every chunk that a corrupt manifest still lists, which is most of them if only a few bytes changed.
     *
     * @throws MalformedException if part of the manifest is missing, in which case all chunks must be kept until it has
     *     been fetched again
     */
    private static void markReadable(Path manifest, DigestSet marks) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(manifest)))) {
            in.readNBytes(Manifest.HEAD - Long.BYTES);
            long left = in.readLong();
            byte[] chunk = in.readNBytes(Chunk.ENCODED);
            for (; chunk.length == Chunk.ENCODED; chunk = in.readNBytes(Chunk.ENCODED)) {
                if (Arrays.equals(chunk, new byte[Chunk.ENCODED])) {
                    throw new MalformedException("The manifest contains a zeroed entry");
                }
                marks.add(DigestSet.shorten(HexFormat.of().formatHex(chunk, 0, Digests.LENGTH)));
                left--;
            }
            if (left != 0 || chunk.length != 0) {
                throw new MalformedException("The length of the manifest does not match its header");
            }
        }
    }

    private long sweepChunks(DigestSet marks) throws IOException {
        long freed = 0;
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(layout.chunks())) {
            for (Path directory : directories) {
                freed += sweepLock.exclusively(() -> sweepDirectory(directory, marks));
            }
        }
        return freed;
    }

    private long sweepDirectory(Path directory, DigestSet marks) throws IOException {
        long freed = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                long mark = DigestSet.shorten(String.valueOf(file.getFileName()));
                if (stopped) {
                    return freed;
                }
                if (!marks.contains(mark) && !sweepLock.isFresh(mark)) {
                    long size = Files.size(file);
                    Files.delete(file);
                    unforced.remove(Digests.from(file));
                    capacity.release(size);
                    freed += size;
                }
            }
        }
        return freed;
    }
}
