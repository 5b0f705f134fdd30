package org.bowline.content.sync;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.bowline.api.identity.HostId;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.wire.ContentClient;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether the source of a {@link SourceDownload} is the bottleneck. The transfer rate alone cannot show this,
 * because every host downstream of a slow one is equally slow. Instead, this class probes the source's predecessor for
 * a chunk that is not due yet. In a healthy chain, the predecessor does not have the chunk either, so the probe costs
 * nothing. The source is considered slow if two consecutive probes are over twice as fast. Not thread-safe.
 */
final class SlowSourceDetector {
    private static final Duration START =
            Duration.ofMillis(1500); // grace period for the first byte, since the source may have started later
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int FASTER = 2; // required speed-up factor
    private static final int WINS = 2; // consecutive probes that must be faster
    private static final long TRICKLE = 16 << 10; // bytes; smaller amounts count only if they complete a chunk

    /** The download's counters at a given monotonic time. */
    private record Sample(long at, long received, long worked) {
        /**
         * Returns the rate in bytes per second since this sample, excluding time in which this host was the bottleneck.
         */
        double rateUntil(Sample now) {
            long elapsed = now.at - at;
            return (now.received - received) * 1e9 / Math.max(elapsed / 10 + 1, elapsed - (now.worked - worked));
        }
    }

    /** @param rate bytes per second, or 0 if the host did not have the chunk */
    private record Probe(HostId host, CompletableFuture<Double> rate) {}

    private final SourceDownload download;
    private final ChunkQueue queue;
    private final ContentSources sources;
    private final Executor threads;
    private final long began = System.nanoTime();
    private Sample since;
    private Sample lastProgress;
    private @Nullable HostId compared;
    private @Nullable Probe probe;
    private int wins;

    SlowSourceDetector(SourceDownload download, ChunkQueue queue, ContentSources sources, Executor threads) {
        this.download = download;
        this.queue = queue;
        this.sources = sources;
        this.threads = threads;
        since = sample();
        lastProgress = since;
    }

    private Sample sample() {
        return new Sample(System.nanoTime(), download.received(), download.worked());
    }

    /** Returns how long the source has been sending little or no data while data was expected. */
    Duration idleTime() {
        Sample now = sample();
        boolean moved = now.received() - lastProgress.received() >= TRICKLE || now.worked() > lastProgress.worked();
        if (moved || (queue.waitsForUpload() && !queue.isFetching())) {
            lastProgress = now;
        }
        return Duration.ofNanos(now.at() - lastProgress.at());
    }

    /**
     * Advances the detection without blocking. Call this several times per second.
     *
     * @param alternative the host to compare the source with
     * @return the host that has proven to be faster, if any
     */
    Optional<HostId> check(HostId alternative) {
        Sample now = sample();
        if (compared != null && !compared.equals(alternative)) { // the source has switched, so its rate has changed
            since = now;
            probe = null;
            wins = 0;
        }
        compared = alternative;
        Probe running = probe;
        if (running != null) {
            return running.rate().isDone() ? compare(running, now) : Optional.empty();
        }
        boolean starting = now.received() == 0 && now.at() - began < START.toNanos();
        if (starting || (queue.waitsForUpload() && idleTime().compareTo(INTERVAL) < 0)) {
            since = now; // the current rate does not reflect the source's speed
        } else if (now.at() - since.at() >= INTERVAL.toNanos()) {
            if (!sources.wasNoFaster(alternative, since.rateUntil(now) * FASTER)) {
                probe(alternative);
            } else {
                since = now;
            }
        }
        return Optional.empty();
    }

    private Optional<HostId> compare(Probe done, Sample now) {
        probe = null;
        double rate = done.rate().join();
        double sourceRate = since.rateUntil(now);
        wins = rate > sourceRate * FASTER ? wins + 1 : 0;
        if (wins >= WINS) {
            return Optional.of(done.host());
        }
        if (wins > 0) {
            probe(done.host());
            return Optional.empty();
        }
        if (rate > 0) {
            sources.recordSlowProbe(done.host(), Math.max(rate, sourceRate));
        }
        since = now;
        return Optional.empty();
    }

    private void probe(HostId host) {
        queue.probeCandidate()
                .ifPresent(chunk ->
                        probe = new Probe(host, CompletableFuture.supplyAsync(() -> measure(host, chunk), threads)));
    }

    private double measure(HostId host, Chunk chunk) {
        double[] rate = new double[1];
        try {
            sources.send(host, client -> {
                rate[0] = measure(client, chunk);
                return true;
            });
            return rate[0];
        } catch (ContentSources.DiskException e) {
            throw new IllegalStateException("Unexpected disk failure during a read-only probe", e);
        }
    }

    /** Measures the transfer rate. The data is discarded, because the chunk has also been requested from the source. */
    private static double measure(ContentClient client, Chunk chunk) throws IOException {
        long began = System.nanoTime();
        long[] received = new long[1];
        client.requestChunk(chunk.digest(), ChunkEncoding.RAW, false);
        boolean complete = client.take((in, length) -> {
            received[0] += length;
            if (received[0] > chunk.length()) {
                throw new ContentSources.WrongBytesException("too many bytes for " + chunk.digest());
            }
            in.readFully(new byte[length]);
        });
        return complete ? received[0] * 1e9 / (System.nanoTime() - began) : 0;
    }
}
