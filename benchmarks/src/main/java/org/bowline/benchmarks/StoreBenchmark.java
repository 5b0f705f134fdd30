package org.bowline.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/** Benchmarks storing chunks that have already been hashed. Each call uses a new store under the working directory. */
public class StoreBenchmark extends ThroughputBenchmark {
    private final Map<Chunk, byte[]> chunks = new LinkedHashMap<>();
    private Path folder;
    private DiskContentStore store;

    @Setup
    public void hash() {
        for (int at = 0; at < bytes.length; at += CHUNK) {
            chunks.put(new Chunk(Digests.digest(bytes, at, CHUNK), CHUNK), Arrays.copyOfRange(bytes, at, at + CHUNK));
        }
    }

    @Setup(Level.Invocation)
    public void open() throws IOException {
        folder = Files.createTempDirectory(Path.of("").toAbsolutePath(), "store-");
        store = DiskContentStore.at(folder, 0);
    }

    /** Writes the chunks and waits until they have been flushed to disk. */
    @Benchmark
    public void store() throws IOException {
        try (ChunkBatch batch = store.batch()) {
            for (Map.Entry<Chunk, byte[]> chunk : chunks.entrySet()) {
                store.chunks().put(chunk.getKey(), chunk.getValue(), batch);
            }
            batch.force(chunks.size());
        }
    }

    @TearDown(Level.Invocation)
    public void delete() throws IOException, InterruptedException {
        store.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
