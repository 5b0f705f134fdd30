package org.bowline.content.sync;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bowline.api.identity.HostId;
import org.bowline.content.store.ChunkBatch;
import org.bowline.content.store.DiskContentStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the chunks of a {@link ChunkQueue} to this host, using one {@link SourceDownload} at a time. Large content
 * is fetched through a {@link Chain}, switching sources if one is slow. Small content is fetched directly from a host
 * that has it. If no such host is left, all other hosts are asked for the chunks they have.
 */
final class ChunkTransfer {
    /**
     * Transfers of up to this many bytes do not use a chain. They are limited by latency rather than bandwidth, so
     * forming a chain would cost more time than it saves.
     */
    static final long TINY = 1L << 20;

    /** The time allowed for a tiny transfer or its manifests before another host is tried. */
    static final Duration MAX_TINY_TIME = Duration.ofMillis(4500);

    private static final Logger LOG = LoggerFactory.getLogger(ChunkTransfer.class);
    private static final long LARGE = 8L << 20; // bytes; above this, extra channels may be worth their handshakes
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration MAX_IDLE_TIME = Duration.ofMillis(4500); // a well-behaved relay times out after 4 s
    private static final Duration STALL = Duration.ofSeconds(1); // a source that is silent this long has stalled
    private static final Duration MIN_WAIT = Duration.ofSeconds(3); // distinguishes a relay's timeout from a quick miss
    private static final Duration PER_RELAY = Duration.ofMillis(250); // the time to send one frame at 2 Mbit/s
    private static final Duration MIN_STAY = Duration.ofSeconds(1); // lets other hosts' reports reflect the last switch
    private static final Duration MAX_FINISH = Duration.ofSeconds(2); // grace period before this job yields
    private static final Duration CHAIN_AGE_PER_HOST = Duration.ofMillis(10);
    private static final Duration MAX_CHAIN_AGE = Duration.ofSeconds(1);
    private static final int MIN_FORCED = 4; // chunks

    /**
     * The content to transfer.
     *
     * @param missing the approximate number of missing bytes
     * @param holders the hosts that currently have the complete content
     * @param stopped whether the transfer has been cancelled
     */
    record Content(
            BulkScheduler.Job job,
            long missing,
            Supplier<Set<HostId>> holders,
            FetchProgress progress,
            BooleanSupplier stopped) {}

    private final ChunkQueue queue;
    private final DiskContentStore store;
    private final ContentSources sources;
    private final Executor threads;
    private final boolean chained;
    private final Set<HostId> skipped = new HashSet<>(); // hosts to skip in the chain
    private final Set<HostId> exhausted = new HashSet<>();
    private volatile Content content;
    private BulkScheduler.Job job; // the job as known to the scheduler and other hosts
    private @Nullable HostId next; // the source to switch to, if the last download chose one
    private int stalledSources; // sources abandoned without evidence of a faster one
    private Duration waited = Duration.ZERO; // time spent without data in earlier downloads

    ChunkTransfer(Content content, ChunkQueue queue, DiskContentStore store, ContentSources sources, Executor threads) {
        this.content = content;
        this.job = content.job();
        this.queue = queue;
        this.store = store;
        this.sources = sources;
        this.threads = threads;
        this.chained = content.missing() > TINY;
    }

    /** Switches this transfer to the given content, keeping the current source. May be called from any thread. */
    void continueAs(Content listed) {
        content = listed;
    }

    /**
     * Blocks until all chunks are on disk, no source is left, or the transfer is cancelled.
     *
     * @throws ContentSources.DiskException if this host cannot store the chunks
     */
    void run() throws IOException {
        try (ChunkBatch batch = store.batch()) {
            if (chained) {
                sources.scheduler().add(job);
            }
            try {
                downloadAll(batch);
            } finally {
                sources.reports().clearSource(job.key());
                sources.scheduler().remove(job);
            }
            force(batch, 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while fetching content");
        }
    }

    private void downloadAll(ChunkBatch batch) throws IOException, InterruptedException {
        while (!content.stopped().getAsBoolean() && !queue.isDrained()) {
            updateJob();
            if (chained && !sources.scheduler().awaitTurn(job, TICK)) {
                next = null; // the chain will have changed by the time this job resumes
                continue;
            }
            Set<HostId> holders = content.holders().get();
            Optional<HostId> inChain =
                    Optional.ofNullable(next).or(() -> chain(holders).flatMap(Chain::source));
            Optional<HostId> host = inChain.or(
                    () -> sources.candidates(holders, exhausted).stream().findFirst());
            if (host.isEmpty()) {
                return;
            }
            next = null;
            if (inChain.isPresent()) {
                sources.reports().publishSource(job.key(), host.get());
            }
            download(host.get(), inChain.isPresent() && !holders.contains(host.get()), batch);
        }
    }

    /** Picks up a job set by {@link #continueAs}, and returns whether the job changed. */
    private boolean updateJob() {
        BulkScheduler.Job before = job;
        job = content.job();
        if (job != before) {
            sources.scheduler().replace(before, job);
            sources.reports().clearSource(before.key());
        }
        return job != before;
    }

    private Optional<Chain> chain(Set<HostId> holders) {
        return chained ? Optional.of(sources.chain(job.key(), holders, skipped)) : Optional.empty();
    }

    private void download(HostId host, boolean relayed, ChunkBatch batch) throws IOException, InterruptedException {
        SourceDownload download = new SourceDownload(
                host,
                relayed,
                queue,
                sources,
                threads,
                (it, client) -> new ChunkFetcher(it, queue, store, batch, client));
        String name = sources.name(host);
        content.progress().addSource(name);
        SlowSourceDetector detector = new SlowSourceDetector(download, queue, sources, threads);
        try {
            download.start(content.missing() >= LARGE);
            supervise(download, detector, batch);
        } finally {
            content.progress().removeSource(name);
            waited = (download.received() == 0 ? waited : Duration.ZERO).plus(detector.idleTime());
            if (!download.abort() && !shouldRetryRelay(download, detector.idleTime())) {
                skipped.add(host);
                if (!relayed) {
                    exhausted.add(host);
                }
            }
        }
    }

    /**
     * Decides whether to retry a relay that timed out, since data takes a while to reach the end of a long chain. As a
     * result, the hosts downstream of a failure switch sources one by one, nearest first, rather than all at once.
     */
    private boolean shouldRetryRelay(SourceDownload download, Duration idleTime) {
        int relays = chain(content.holders().get()).map(Chain::relaysBefore).orElse(0);
        boolean waits = download.isRelayed()
                && next == null
                && !download.visit().hadAll()
                && idleTime.compareTo(MIN_WAIT) > 0
                && waited.compareTo(MIN_WAIT.plus(PER_RELAY.multipliedBy(relays))) < 0;
        if (waits) {
            next = download.host();
        }
        return waits;
    }

    /** Monitors the download, and returns when it has finished or should be aborted. */
    private void supervise(SourceDownload download, SlowSourceDetector detector, ChunkBatch batch)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        long lastFirst = began; // when this was last the most urgent transfer
        long chainDue = began;
        Optional<Chain> chain = Optional.empty();
        while (!download.await(TICK) && !content.stopped().getAsBoolean()) {
            if (updateJob()) {
                sources.reports().publishSource(job.key(), download.host());
                content.progress().addSource(sources.name(download.host()));
            }
            long now = System.nanoTime();
            if (!chained || sources.scheduler().isFirst(job)) {
                lastFirst = now;
            } else {
                download.finish();
            }
            if (now - chainDue >= 0) {
                chain = chain(content.holders().get());
                chainDue = now + chain.map(ChunkTransfer::validFor).orElse(0L);
            }
            boolean mayMove = now - began > MIN_STAY.toNanos();
            if (now - lastFirst > MAX_FINISH.toNanos()
                    || (chain.isPresent() && shouldSwitch(download.host(), detector, chain.get(), mayMove))) {
                return;
            }
            if (!chained
                    && now - began > MAX_TINY_TIME.toNanos()
                    && shouldSwitchOnce(download.host(), detector.idleTime())) {
                return;
            }
            download.addChannels();
            if (download.received() == 0) {
                queue.lookAhead();
            }
            force(batch, MIN_FORCED);
        }
    }

    /**
     * Returns how long to cache a chain, in nanoseconds. Larger groups cache it for longer, because they have more
     * reports to read.
     */
    private static long validFor(Chain chain) {
        return Math.min(
                MAX_CHAIN_AGE.toNanos(),
                CHAIN_AGE_PER_HOST.toNanos() * chain.hosts().size());
    }

    /** Decides whether to switch away from the source, and selects the next one. */
    private boolean shouldSwitch(HostId source, SlowSourceDetector detector, Chain chain, boolean mayMove) {
        Optional<HostId> alternative = chain.alternativeTo(source);
        Optional<HostId> faster = alternative.flatMap(detector::check);
        Duration idleTime = detector.idleTime();
        if (faster.isPresent() || (alternative.isPresent() && isTooLong(idleTime, chain))) {
            stalledSources += faster.isEmpty() ? 1 : 0;
            if (idleTime.compareTo(STALL) > 0) {
                sources.stalled(source, idleTime);
            } else {
                LOG.info("{} is sending content too slowly; fetching from another host", sources.name(source));
            }
            skipped.add(source);
            if (faster.isPresent()) {
                sources.avoidSlow(source);
            }
            next = faster.orElse(null);
            return true;
        }
        next = mayMove ? chain.endOfOtherChain(source).orElse(null) : null;
        return next != null;
    }

    /**
     * Returns whether to abandon a stalled source even though no other host has proven faster. The timeout grows with
     * the length of the chain, because data takes longer to reach the end. It also grows with each stalled source,
     * because repeated stalls suggest that the hosts are overloaded, and each switch costs another handshake.
     */
    private boolean isTooLong(Duration idleTime, Chain chain) {
        Duration left = idleTime.minus(MAX_IDLE_TIME.multipliedBy(1 + stalledSources));
        return !left.isNegative() && left.compareTo(PER_RELAY.multipliedBy(chain.relaysBefore())) > 0;
    }

    /**
     * Switches to another host that has the content, if there is one. This is done only once, because this host's own
     * link may be the bottleneck.
     */
    private boolean shouldSwitchOnce(HostId source, Duration idleTime) {
        if (!skipped.isEmpty()) {
            return false;
        }
        Set<HostId> holders = content.holders().get();
        next = sources.candidates(holders, Set.of(source)).stream()
                .filter(holders::contains)
                .findFirst()
                .orElse(null);
        if (next != null && idleTime.compareTo(STALL) > 0) {
            sources.stalled(source, idleTime);
        }
        return next != null && skipped.add(source);
    }

    /** Flushes the stored chunks to disk if there are at least {@code minChunks} of them. */
    private static void force(ChunkBatch batch, int minChunks) throws IOException {
        int count = batch.chunks().size();
        if (count >= minChunks) {
            batch.force(count);
            batch.forget(count);
        }
    }
}
