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
 * Finds out whether the source of a {@link SourceDownload} holds it up. The rate alone does not tell, because every
 * host behind a slow one is just as slow. So it probes the host before the source, for a chunk that is not due yet. In
 * a healthy chain that host does not have it either, and the probe costs nothing. If it sends the chunk twice as fast
 * as the source, and does so again, the source is slow. One thread.
 */
final class SlowSourceDetector {
    private static final Duration START =
            Duration.ofMillis(1500); // for the first byte: the source may have begun later
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int FASTER = 2; // times
    private static final int WINS = 2; // in a row
    private static final long TRICKLE = 16 << 10; // bytes; fewer are no progress, unless they complete a chunk

    /** What the download had done at one nano time. */
    private record Sample(long at, long received, long worked) {
        /** Bytes a second from then until now, not counting the time in which this host was the limit. */
        double rateUntil(Sample now) {
            long elapsed = now.at - at;
            return (now.received - received) * 1e9 / Math.max(elapsed / 10 + 1, elapsed - (now.worked - worked));
        }
    }

    /** @param rate bytes a second; 0 if the host did not have the chunk */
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

    /** For how long nothing or only a trickle has come though bytes were due. */
    Duration silence() {
        Sample now = sample();
        boolean moved = now.received() - lastProgress.received() >= TRICKLE || now.worked() > lastProgress.worked();
        if (moved || queue.waitsForUpload() && !queue.isFetching()) {
            lastProgress = now;
        }
        return Duration.ofNanos(now.at() - lastProgress.at());
    }

    /**
     * To be called several times a second; does not wait.
     *
     * @param alternative the host to compare the source with
     * @return the host that has proven to be faster, if any
     */
    Optional<HostId> check(HostId alternative) {
        Sample now = sample();
        if (compared != null && !compared.equals(alternative)) { // the source has moved, and has another rate now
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
        if (starting || queue.waitsForUpload() && silence().compareTo(INTERVAL) < 0) {
            since = now; // the rate says nothing about the source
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
            sources.probedInVain(done.host(), Math.max(rate, sourceRate));
        }
        since = now;
        return Optional.empty();
    }

    private void probe(HostId host) {
        queue.ahead()
                .ifPresent(chunk ->
                        probe = new Probe(host, CompletableFuture.supplyAsync(() -> measure(host, chunk), threads)));
    }

    private double measure(HostId host, Chunk chunk) {
        double[] rate = new double[1];
        try {
            sources.ask(host, client -> {
                rate[0] = measure(client, chunk);
                return true;
            });
            return rate[0];
        } catch (ContentSources.DiskException e) {
            throw new IllegalStateException("a probe writes nothing", e);
        }
    }

    /** The bytes are not kept: the source was asked for them too. */
    private static double measure(ContentClient client, Chunk chunk) throws IOException {
        long began = System.nanoTime();
        long[] received = new long[1];
        client.askChunk(chunk.digest(), ChunkEncoding.RAW, false);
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
