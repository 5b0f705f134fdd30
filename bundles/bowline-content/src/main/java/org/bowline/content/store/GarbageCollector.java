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
 * Deletes the chunks and manifests that nothing needs: marks all that references, fetches, uploads and batches name,
 * then sweeps the rest. It may be stopped anywhere and started again. One thread at a time.
 */
final class GarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock gate;
    private final Set<Digest> unforced;
    private final ChunkVerifier checks;
    private final Roots roots;
    private volatile boolean stopped;
    private volatile boolean done = true;

    /** Everything that must stay. */
    interface Roots {
        /** Chunks of incomplete content. Read first: if some is completed meanwhile, {@link #manifests} has it. */
        void chunks(Consumer<Chunk> visitor) throws IOException;

        /** The manifests that must stay together with their chunks, and the names of their content. */
        Map<Digest, String> manifests();
    }

    /**
     * @param unforced forgets what is deleted
     * @param checks sets damaged manifests aside
     */
    GarbageCollector(
            StoreLayout layout,
            StoreCapacity capacity,
            SweepLock gate,
            Set<Digest> unforced,
            ChunkVerifier checks,
            Roots roots) {
        this.layout = layout;
        this.capacity = capacity;
        this.gate = gate;
        this.unforced = unforced;
        this.checks = checks;
        this.roots = roots;
    }

    /** Deletes nothing any more, because another store may need it. */
    void stop() {
        stopped = true;
    }

    /** Whether the last sweep was completed. */
    boolean isDone() {
        return done;
    }

    /** Answers how many bytes it has freed. */
    long sweep() throws IOException {
        done = false;
        gate.sweeping(true);
        try {
            DigestSet chunks = new DigestSet();
            DigestSet objects = new DigestSet();
            mark(chunks, objects);
            long freed = sweepChunks(chunks) + gate.alone(() -> sweepDirectory(layout.objects(), objects));
            done = !stopped;
            return freed;
        } finally {
            gate.sweeping(false);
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
                    LOG.warn("The list of chunks of {} is not valid", manifest.getValue(), e);
                    checks.manifest(manifest.getKey());
                    markReadable(list(manifest.getKey()), chunks);
                }
            }
        }
    }

    private Path list(Digest manifest) {
        Path here = layout.object(manifest);
        return Files.exists(here) ? here : layout.damaged(manifest);
    }

    private static void markAll(Path manifest, DigestSet marks) throws IOException {
        ChunkList.manifest(Files.newInputStream(manifest))
                .chunks()
                .forEach(chunk -> marks.add(DigestSet.shorten(chunk.digest().hex())));
    }

    /**
     * Marks all that a damaged manifest still names; with a few bytes changed that is most of it.
     *
     * @throws MalformedException if a part of it is gone: its chunks must stay until the manifest is fetched again
     */
    private static void markReadable(Path manifest, DigestSet marks) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(manifest)))) {
            in.readNBytes(Manifest.HEAD - Long.BYTES);
            long left = in.readLong();
            byte[] chunk = in.readNBytes(Chunk.ENCODED);
            for (; chunk.length == Chunk.ENCODED; chunk = in.readNBytes(Chunk.ENCODED)) {
                if (Arrays.equals(chunk, new byte[Chunk.ENCODED])) {
                    throw new MalformedException("list with a hole");
                }
                marks.add(DigestSet.shorten(HexFormat.of().formatHex(chunk, 0, Digests.LENGTH)));
                left--;
            }
            if (left != 0 || chunk.length != 0) {
                throw new MalformedException("list that is not as long as it says");
            }
        }
    }

    private long sweepChunks(DigestSet marks) throws IOException {
        long freed = 0;
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(layout.chunks())) {
            for (Path directory : directories) {
                freed += gate.alone(() -> sweepDirectory(directory, marks));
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
                if (!marks.contains(mark) && !gate.isFresh(mark)) {
                    long size = Files.size(file);
                    Files.delete(file);
                    unforced.remove(Digests.named(file));
                    capacity.giveBack(size);
                    freed += size;
                }
            }
        }
        return freed;
    }
}
