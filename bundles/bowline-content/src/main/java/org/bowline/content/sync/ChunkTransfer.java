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
 * Brings the chunks of a {@link ChunkQueue} to this host, with one {@link SourceDownload} after another. Large content
 * comes through a {@link Chain}, and the source is changed if it is slow. Small content comes straight from a host that
 * has it. If no such host is left, all others are asked for what they have.
 */
final class ChunkTransfer {
    /** Bytes. For so few a chain takes longer to form than it saves: they wait for round trips, not for the link. */
    static final long TINY = 1L << 20;

    /** How long a host may take for a tiny transfer, or its manifests, before another one is asked. */
    static final Duration MAX_TINY_TIME = Duration.ofMillis(4500);

    private static final Logger LOG = LoggerFactory.getLogger(ChunkTransfer.class);
    private static final long LARGE = 8L << 20; // bytes; from here on more channels may be worth their handshakes
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration MAX_SILENCE = Duration.ofMillis(4500); // an honest host gives up waiting after 4 s
    private static final Duration STALL = Duration.ofSeconds(1); // of silence, while another host has the bytes
    private static final Duration MIN_WAIT = Duration.ofSeconds(3); // of a relay that gives up waiting, not at once
    private static final Duration PER_RELAY = Duration.ofMillis(250); // a frame takes so long at 2 Mbit/s
    private static final Duration MIN_STAY = Duration.ofSeconds(1); // until the reports of others show the last move
    private static final Duration MAX_FINISH = Duration.ofSeconds(2); // before it gives way to a more urgent transfer
    private static final Duration CHAIN_AGE_PER_HOST = Duration.ofMillis(10);
    private static final Duration MAX_CHAIN_AGE = Duration.ofSeconds(1);
    private static final int MIN_FORCED = 4; // chunks

    /**
     * What is transferred.
     *
     * @param missing about how many bytes
     * @param holders the hosts that have all of it now
     * @param stopped whether nobody wants it any more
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
    private final Set<HostId> passedOver = new HashSet<>(); // in the chain
    private final Set<HostId> lacking = new HashSet<>();
    private volatile Content content;
    private BulkScheduler.Job job; // as the scheduler and other hosts know it
    private @Nullable HostId next; // the source that the last download ended for
    private int silentSources; // that were left without proof of a faster one
    private Duration waited = Duration.ZERO; // in vain, in the downloads before

    ChunkTransfer(Content content, ChunkQueue queue, DiskContentStore store, ContentSources sources, Executor threads) {
        this.content = content;
        this.job = content.job();
        this.queue = queue;
        this.store = store;
        this.sources = sources;
        this.threads = threads;
        this.chained = content.missing() > TINY;
    }

    /** From now on it is the transfer of that content, from the same source. Any thread may call this. */
    void continueAs(Content listed) {
        content = listed;
    }

    /**
     * Waits until all chunks are on the disk, no host is left to ask, or it is stopped.
     *
     * @throws ContentSources.DiskException if this host cannot store them
     */
    void run() throws IOException {
        try (ChunkBatch batch = store.batch()) {
            if (chained) {
                sources.scheduler().add(job);
            }
            try {
                downloadAll(batch);
            } finally {
                sources.reports().fetchesNoMore(job.key());
                sources.scheduler().remove(job);
            }
            force(batch, 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void downloadAll(ChunkBatch batch) throws IOException, InterruptedException {
        while (!content.stopped().getAsBoolean() && !queue.isDrained()) {
            updateJob();
            if (chained && !sources.scheduler().awaitTurn(job, TICK)) {
                next = null; // the chain will be another by then
                continue;
            }
            Set<HostId> holders = content.holders().get();
            Optional<HostId> inChain =
                    Optional.ofNullable(next).or(() -> chain(holders).flatMap(Chain::source));
            Optional<HostId> host = inChain.or(
                    () -> sources.candidates(holders, lacking).stream().findFirst());
            if (host.isEmpty()) {
                return;
            }
            next = null;
            if (inChain.isPresent()) {
                sources.reports().fetchesFrom(job.key(), host.get());
            }
            download(host.get(), inChain.isPresent() && !holders.contains(host.get()), batch);
        }
    }

    /** Answers whether the job has changed. */
    private boolean updateJob() {
        BulkScheduler.Job before = job;
        job = content.job();
        if (job != before) {
            sources.scheduler().replace(before, job);
            sources.reports().fetchesNoMore(before.key());
        }
        return job != before;
    }

    private Optional<Chain> chain(Set<HostId> holders) {
        return chained ? Optional.of(sources.chain(job.key(), holders, passedOver)) : Optional.empty();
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
        content.progress().from(name);
        SlowSourceDetector detector = new SlowSourceDetector(download, queue, sources, threads);
        try {
            download.start(content.missing() >= LARGE);
            supervise(download, detector, batch);
        } finally {
            content.progress().noLongerFrom(name);
            waited = (download.received() == 0 ? waited : Duration.ZERO).plus(detector.silence());
            if (!download.abort() && !waitsLonger(download, detector.silence())) {
                passedOver.add(host);
                if (!relayed) {
                    lacking.add(host);
                }
            }
        }
    }

    /**
     * Asks a relay again that has waited in vain, since bytes take long to the end of a long chain. So the hosts behind
     * a failure do not all change their source at once, but the nearest one first.
     */
    private boolean waitsLonger(SourceDownload download, Duration silence) {
        int relays = chain(content.holders().get()).map(Chain::relaysBefore).orElse(0);
        boolean waits = download.isRelayed()
                && next == null
                && !download.visit().hadAll()
                && silence.compareTo(MIN_WAIT) > 0
                && waited.compareTo(MIN_WAIT.plus(PER_RELAY.multipliedBy(relays))) < 0;
        if (waits) {
            next = download.host();
        }
        return waits;
    }

    /** Returns when the download is over, or has to be ended. */
    private void supervise(SourceDownload download, SlowSourceDetector detector, ChunkBatch batch)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        long lastFirst = began; // when no other transfer was more urgent
        long chainDue = began;
        Optional<Chain> chain = Optional.empty();
        while (!download.await(TICK) && !content.stopped().getAsBoolean()) {
            if (updateJob()) {
                sources.reports().fetchesFrom(job.key(), download.host());
                content.progress().from(sources.name(download.host()));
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
                    || chain.isPresent() && leaves(download.host(), detector, chain.get(), mayMove)) {
                return;
            }
            if (!chained && now - began > MAX_TINY_TIME.toNanos() && leavesOnce(download.host(), detector.silence())) {
                return;
            }
            download.addChannels();
            if (download.received() == 0) {
                queue.lookAhead(batch);
            }
            force(batch, MIN_FORCED);
        }
    }

    /** Nanoseconds. The more hosts there are, the longer it takes to read their reports. */
    private static long validFor(Chain chain) {
        return Math.min(
                MAX_CHAIN_AGE.toNanos(),
                CHAIN_AGE_PER_HOST.toNanos() * chain.hosts().size());
    }

    /** Decides whether to leave that source, and for which one. */
    private boolean leaves(HostId source, SlowSourceDetector detector, Chain chain, boolean mayMove) {
        Optional<HostId> alternative = chain.alternativeTo(source);
        Optional<HostId> faster = alternative.flatMap(detector::check);
        Duration silence = detector.silence();
        if (faster.isPresent() || alternative.isPresent() && isTooLong(silence, chain)) {
            silentSources += faster.isEmpty() ? 1 : 0;
            if (silence.compareTo(STALL) > 0) {
                sources.stalled(source, silence);
            } else {
                LOG.info("{} sends content too slowly; fetching from another host", sources.name(source));
            }
            passedOver.add(source);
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
     * Whether to leave a silent source though no other host has proven to be faster. Bytes take long to the end of a
     * long chain. And if one source after the other is silent, the hosts are overloaded, and each change costs a
     * handshake more.
     */
    private boolean isTooLong(Duration silence, Chain chain) {
        Duration left = silence.minus(MAX_SILENCE.multipliedBy(1 + silentSources));
        return !left.isNegative() && left.compareTo(PER_RELAY.multipliedBy(chain.relaysBefore())) > 0;
    }

    /** Turns to another holder, if there is one. It does so only once, because this host's own link may be slow. */
    private boolean leavesOnce(HostId source, Duration silence) {
        if (!passedOver.isEmpty()) {
            return false;
        }
        Set<HostId> holders = content.holders().get();
        next = sources.candidates(holders, Set.of(source)).stream()
                .filter(holders::contains)
                .findFirst()
                .orElse(null);
        if (next != null && silence.compareTo(STALL) > 0) {
            sources.stalled(source, silence);
        }
        return next != null && passedOver.add(source);
    }

    /** Waits until the stored chunks are on the disk, if there are that many. */
    private static void force(ChunkBatch batch, int least) throws IOException {
        int count = batch.chunks().size();
        if (count >= least) {
            batch.force(count);
            batch.forget(count);
        }
    }
}
