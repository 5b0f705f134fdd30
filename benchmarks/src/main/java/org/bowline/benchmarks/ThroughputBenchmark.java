package org.bowline.benchmarks;

import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The base class of all benchmarks. Each call processes the same random bytes, and each MiB counts as one operation.
 */
@State(Scope.Thread)
@Fork(value = 1, jvmArgsAppend = "-XX:+UseSerialGC")
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@OperationsPerInvocation(ThroughputBenchmark.MIB)
public abstract class ThroughputBenchmark {
    static final int MIB = 64;

    /** The average chunk size in bytes. */
    protected static final int CHUNK = 256 << 10;

    protected final byte[] bytes = new byte[MIB << 20];

    protected ThroughputBenchmark() {
        new SplittableRandom(1).nextBytes(bytes);
    }
}
