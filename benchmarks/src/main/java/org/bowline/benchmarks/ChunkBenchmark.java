package org.bowline.benchmarks;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.bowline.content.chunk.Chunker;
import org.bowline.content.chunk.Digests;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.infra.Blackhole;

/** Benchmarks the in-memory processing of content. */
public class ChunkBenchmark extends ThroughputBenchmark {
    /** Hashes the data one chunk at a time. */
    @Benchmark
    public void sha256(Blackhole result) {
        for (int at = 0; at < bytes.length; at += CHUNK) {
            result.consume(Digests.digest(bytes, at, CHUNK));
        }
    }

    /** Splits a stream into chunks with FastCDC, as an upload does. */
    @Benchmark
    public void cut(Blackhole result) throws IOException {
        Chunker.Sink sink = new Chunker.Sink() {
            @Override
            public void read(byte[] read, int off, int len) {
                result.consume(len);
            }

            @Override
            public void chunk(byte[] chunk, int off, int len) {
                result.consume(len);
            }
        };
        Chunker chunker = new Chunker();
        chunker.feed(new ByteArrayInputStream(bytes), sink);
        chunker.finish(sink);
    }
}
