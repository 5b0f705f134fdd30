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
 * The part of a {@link ChunkTransfer} that comes from one host: one {@link ChunkFetcher} for each channel, each on a
 * thread. If one of them fails, the download is over. Safe for use by any thread.
 */
final class SourceDownload {
    private static final long WINDOW = 4L << 20; // bytes asked for and not yet here, on all channels together
    private static final Duration FAR = Duration.ofMillis(12); // there and back; a LAN takes less than 1 ms
    private static final Duration FAR_AHEAD = Duration.ofMillis(200);
    private static final int MIN_FAR_CHANNELS = 6;
    private static final int MAX_CHANNELS = 16;

    /** Bytes. At 1 % loss TCP Reno keeps about 17 KB in flight, whatever the distance (Mathis et al., 1997). */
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
    private volatile int channels; // that fetch or are about to; changed under this
    private volatile boolean ending;

    // Guarded by this.
    private final Set<ContentClient> clients = new HashSet<>();
    private boolean large;
    private long roundTrip; // nanoseconds; 0 until the first channel is open
    private int threadCount;
    private int connected; // of the threads; the others may wait long for a host that does not answer
    private boolean failed;
    private boolean aborted;
    private ContentSources.@Nullable DiskException diskFailure;

    /** @param relayed whether the host is still fetching the content itself, and passes it on */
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

    /** @param large whether it is worth more channels if the host is far away */
    synchronized void start(boolean large) {
        this.large = large;
        open();
    }

    /** Opens more channels if they are needed: two at a time, since the next one may find that the host is near. */
    synchronized void addChannels() {
        for (int i = 0; i < 2 && channels < neededChannels() && !ending; i++) {
            open();
        }
    }

    /**
     * A lost packet slows only its own channel, so a far host gets several. More than the link needs would fill the
     * queues of the network, which slows the next hosts of the chain. A relay gets twice as many, because some of them
     * always wait for its own source.
     */
    private int neededChannels() {
        if (!large || roundTrip < FAR.toNanos()) {
            return 1;
        }
        long needed = Math.max(MIN_FAR_CHANNELS, receivedIn(roundTrip) / IN_FLIGHT_PER_CHANNEL);
        return (int) Math.min(MAX_CHANNELS, relayed ? 2 * needed : needed);
    }

    /** Bytes that arrive in so many nanoseconds, on average. */
    private long receivedIn(long nanos) {
        return (long) (received() / Math.max(1, (double) (System.nanoTime() - began) / nanos));
    }

    private void open() {
        try {
            threads.execute(this::run);
            threadCount++;
            channels++;
        } catch (RejectedExecutionException e) {
            failed = true; // the agent ends
        }
    }

    private void run() {
        ContentClient[] own = new ContentClient[1];
        boolean well = false;
        try {
            well = sources.ask(host, client -> {
                own[0] = client;
                return !connect(client) || fetch(client);
            });
        } catch (ContentSources.DiskException e) {
            synchronized (this) {
                diskFailure = e;
            }
        } finally {
            ended(own[0] != null, well);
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
     * Decides whether a new channel is used. A busy host measures too long a time now and then, so the shortest counts.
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

    private synchronized void ended(boolean wasConnected, boolean well) {
        threadCount--;
        connected -= wasConnected ? 1 : 0;
        failed |= !well;
        notifyAll();
    }

    /** Waits at most that long; answers whether it is over. */
    synchronized boolean await(Duration limit) throws InterruptedException {
        if (!isOver()) {
            TimeUnit.NANOSECONDS.timedWait(this, limit.toNanos());
        }
        return isOver();
    }

    private boolean isOver() {
        return failed || threadCount == 0 || connected == 0 && (ending || queue.isDrained());
    }

    /** Asks for nothing more; what was asked for still comes. */
    void finish() {
        ending = true;
    }

    /**
     * Closes the channels that are still in use, and waits until their chunks are back in the queue.
     *
     * @return false if the host failed, or lacks something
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
     * Bytes that one channel asks for ahead. Several channels ask only for what arrives within a moment. Otherwise
     * chunks wait behind one that lost packets, and each host of a chain falls a whole window behind its source.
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

    /** Bytes that came over the wire so far. */
    long received() {
        return received.get();
    }

    void worked(long nanos) {
        worked.addAndGet(nanos / channels);
    }

    /** For how many nanoseconds so far this host was busy with chunks, and did not wait for the other one. */
    long worked() {
        return worked.get();
    }
}
