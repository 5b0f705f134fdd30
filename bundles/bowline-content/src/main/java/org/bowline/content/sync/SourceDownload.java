package org.bowline.content.sync;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.bowline.api.identity.HostId;
import org.bowline.content.wire.ContentClient;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ChunkTransfer} that is fetched from one host. Each channel has its own {@link ChunkFetcher} and
 * thread. If one of them fails, the download ends. Thread-safe.
 */
final class SourceDownload {
    private static final long WINDOW = 4L << 20; // bytes requested but not yet received, across all channels
    private static final Duration FAR = Duration.ofMillis(12); // round-trip time; less than 1 ms on a LAN
    private static final Duration FAR_AHEAD = Duration.ofMillis(200);
    private static final int MIN_FAR_CHANNELS = 6;
    private static final int MAX_CHANNELS = 16;

    /**
     * The number of bytes in flight per channel. At 1 % packet loss, TCP Reno keeps about 17 KB in flight regardless of
     * latency (Mathis et al., 1997).
     */
    private static final int IN_FLIGHT_PER_CHANNEL = 10 << 10;

    private final HostId host;
    private final boolean relayed;
    private final ChunkQueue queue;
    private final ChunkQueue.Visit visit;
    private final ContentSources sources;
    private final Executor threads;
    private final BiFunction<SourceDownload, ContentClient, ChunkFetcher> fetchers;
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong worked = new AtomicLong();
    private final long began = System.nanoTime();
    private volatile int channels; // active or starting; modified only while holding this lock
    private volatile boolean ending;

    // Guarded by this.
    private final Set<ContentClient> clients = new HashSet<>();
    private boolean large;
    private long roundTrip; // nanoseconds; 0 until the first channel is open
    private int threadCount;
    private int connected; // connected threads; the others may be blocked on an unresponsive host
    private boolean failed;
    private boolean aborted;
    private ContentSources.@Nullable DiskException diskFailure;

    /** @param relayed whether the host is forwarding content that it is still fetching itself */
    SourceDownload(
            HostId host,
            boolean relayed,
            ChunkQueue queue,
            ContentSources sources,
            Executor threads,
            BiFunction<SourceDownload, ContentClient, ChunkFetcher> fetchers) {
        this.host = host;
        this.relayed = relayed;
        this.queue = queue;
        this.visit = queue.visit();
        this.sources = sources;
        this.threads = threads;
        this.fetchers = fetchers;
    }

    /** @param large whether the content is large enough to justify extra channels on a high-latency link */
    synchronized void start(boolean large) {
        this.large = large;
        open();
    }

    /**
     * Opens more channels if needed. At most two are opened at a time, because a new channel may measure a lower
     * round-trip time.
     */
    synchronized void addChannels() {
        for (int i = 0; i < 2 && channels < neededChannels() && !ending; i++) {
            open();
        }
    }

    /**
     * Returns the number of channels to use. High-latency hosts get several, because a lost packet slows down only the
     * channel it belongs to. Too many, however, would fill the network's queues and delay hosts further down the chain.
     * A relay gets twice as many channels, because some of them are always waiting for the relay's own source.
     */
    private int neededChannels() {
        if (!large || roundTrip < FAR.toNanos()) {
            return 1;
        }
        long needed = Math.max(MIN_FAR_CHANNELS, receivedIn(roundTrip) / IN_FLIGHT_PER_CHANNEL);
        return (int) Math.min(MAX_CHANNELS, relayed ? 2 * needed : needed);
    }

    /** Returns the average number of bytes received in the given number of nanoseconds. */
    private long receivedIn(long nanos) {
        return (long) (received() / Math.max(1, (double) (System.nanoTime() - began) / nanos));
    }

    private synchronized void open() {
        try {
            threads.execute(this::run);
            threadCount++;
            channels++;
        } catch (RejectedExecutionException e) {
            failed = true; // the agent is shutting down
        }
    }

    private void run() {
        ContentClient[] own = new ContentClient[1];
        boolean succeeded = false;
        try {
            succeeded = sources.send(host, client -> {
                own[0] = client;
                return !connect(client) || fetch(client);
            });
        } catch (ContentSources.DiskException e) {
            synchronized (this) {
                diskFailure = e;
            }
        } finally {
            ended(own[0] != null, succeeded);
        }
    }

    private synchronized boolean connect(ContentClient client) {
        connected++;
        return !aborted && clients.add(client);
    }

    private boolean fetch(ContentClient client) throws IOException {
        try {
            return !isNeeded(client) || fetchers.apply(this, client).run();
        } catch (IOException e) {
            if (isAborted() && !(e instanceof ContentSources.DiskException)) {
                return true; // this host closed the channel
            }
            throw e;
        } finally {
            synchronized (this) {
                clients.remove(client);
            }
        }
    }

    /**
     * Decides whether to use a new channel. Uses the lowest round-trip time seen, because load inflates some
     * measurements.
     */
    private synchronized boolean isNeeded(ContentClient client) {
        long measured = client.connectTime().toNanos();
        roundTrip = roundTrip == 0 ? measured : Math.min(roundTrip, measured);
        if (channels > neededChannels()) {
            channels--;
            return false;
        }
        addChannels();
        return true;
    }

    private synchronized boolean isAborted() {
        return aborted;
    }

    private synchronized void ended(boolean wasConnected, boolean succeeded) {
        threadCount--;
        connected -= wasConnected ? 1 : 0;
        failed |= !succeeded;
        notifyAll();
    }

    /** Waits up to the given time and returns whether the download has finished. */
    synchronized boolean await(Duration limit) throws InterruptedException {
        if (!isFinished()) {
            TimeUnit.NANOSECONDS.timedWait(this, limit.toNanos());
        }
        return isFinished();
    }

    private boolean isFinished() {
        return failed || threadCount == 0 || (connected == 0 && (ending || queue.isDrained()));
    }

    /** Stops sending requests. Outstanding requests still complete. */
    void finish() {
        ending = true;
    }

    /**
     * Closes the channels that are still in use, and waits until their chunks are back in the queue.
     *
     * @return false if the host failed or was missing a chunk
     */
    synchronized boolean abort() throws ContentSources.DiskException, InterruptedException {
        ending = true;
        aborted = true;
        clients.forEach(ContentClient::close);
        while (connected > 0) {
            wait();
        }
        if (diskFailure != null) {
            throw diskFailure;
        }
        return !failed && visit.hadAll();
    }

    HostId host() {
        return host;
    }

    boolean isRelayed() {
        return relayed;
    }

    boolean isEnding() {
        return ending;
    }

    ChunkQueue.Visit visit() {
        return visit;
    }

    /**
     * Returns the request window of one channel, in bytes. With several channels, the window is kept small. Otherwise,
     * chunks would queue up behind one that is delayed by packet loss, and each host in a chain would fall a whole
     * window behind its source.
     */
    long window() {
        if (channels == 1) {
            return WINDOW;
        }
        return 1 + Math.min(WINDOW, receivedIn(FAR_AHEAD.toNanos())) / channels;
    }

    void received(int bytes) {
        received.addAndGet(bytes);
    }

    /** Returns the number of bytes received so far. */
    long received() {
        return received.get();
    }

    void worked(long nanos) {
        worked.addAndGet(nanos / channels);
    }

    /** Returns the nanoseconds that this host has spent processing chunks rather than waiting for the source. */
    long worked() {
        return worked.get();
    }
}
