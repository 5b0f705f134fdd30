package org.bowline.content.sync;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.content.wire.ContentClient;
import org.bowline.content.wire.ContentServer;
import org.bowline.content.wire.TransferRateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the hosts to fetch content from, and pools the channels to them. Channels are reused because a handshake
 * takes longer than transferring a small item. Since changes come in bursts, one channel per host stays open for a few
 * seconds after the last transfer.
 *
 * <p>Thread-safe. {@link #send} and {@link #open} block on network I/O.
 */
final class ContentSources {
    private static final Logger LOG = LoggerFactory.getLogger(ContentSources.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration SLOW_PAUSE = Duration.ofSeconds(30);
    private static final Duration WRONG_BYTES_PAUSE = Duration.ofMinutes(5);
    private static final Duration PROBE_VALID = Duration.ofMinutes(5);
    private static final Duration MAX_IDLE = Duration.ofSeconds(10);

    private final Group group;
    private final Peers peers;
    private final HostContentReports reports;
    private final ChainReports transfers;
    private final BulkScheduler scheduler = new BulkScheduler();
    private final Audit audit;
    private final TransferRateLimit rate;
    private final Map<HostId, Long> avoidedUntil = new ConcurrentHashMap<>(); // monotonic time
    private final Set<HostId> busy = ConcurrentHashMap.newKeySet(); // hosts that closed the channel on the last attempt
    private final Map<HostId, AtomicInteger> uses = new ConcurrentHashMap<>();
    private final Map<HostId, Deque<Idle>> idle = new ConcurrentHashMap<>(); // newest first
    private final Map<HostId, Probe> probes = new ConcurrentHashMap<>();
    private final Set<ContentClient> inUse = ConcurrentHashMap.newKeySet();

    /** A snapshot of a host for sorting, because its use count may change during the sort. */
    private record Choice(HostId host, boolean likely, int uses) {}

    /** An idle channel and the monotonic time at which it was released. */
    private record Idle(ContentClient client, long since) {}

    /** The rate measured by a probe, in bytes per second, and the monotonic time of the measurement. */
    private record Probe(double rate, long at) {}

    /** A request to one host. */
    interface Request {
        /** Returns false if the host does not have all of the requested data. */
        boolean send(ContentClient host) throws IOException;
    }

    /**
     * Thrown when a host sends data other than what was requested. The message is a noun phrase that describes the
     * data.
     */
    static final class WrongBytesException extends IOException {
        private static final long serialVersionUID = 1L;

        WrongBytesException(String message) {
            super(message);
        }
    }

    /** Wraps a failure of this host's own disk. */
    static final class DiskException extends IOException {
        private static final long serialVersionUID = 1L;

        DiskException(IOException cause) {
            super(cause);
        }
    }

    ContentSources(Group group, Peers peers, HostContentReports reports, Audit audit, TransferRateLimit rate) {
        this.group = group;
        this.peers = peers;
        this.reports = reports;
        this.transfers = reports.transfers();
        this.audit = audit;
        this.rate = rate;
    }

    /** Returns the display name of the host. */
    String name(HostId host) {
        return group.view().name(host);
    }

    ChainReports reports() {
        return transfers;
    }

    BulkScheduler scheduler() {
        return scheduler;
    }

    /**
     * Returns the hosts that report having the item, plus the host that added it, whose report may not have arrived
     * yet.
     */
    Set<HostId> holders(CatalogItem item) {
        Set<HostId> holders = new HashSet<>(reports.holders(item));
        holders.add(item.addedOn());
        return holders;
    }

    /**
     * Returns all eligible sources: first the holders and the leader, then the other hosts. Within each group, the
     * least used hosts come first.
     */
    List<HostId> candidates(Set<HostId> holders, Set<HostId> except) {
        GroupView view = group.view();
        Set<HostId> likely = new HashSet<>(holders);
        view.leader().ifPresent(likely::add);
        List<Choice> choices = new ArrayList<>(eligible(view, except)
                .map(host -> new Choice(host, likely.contains(host), uses(host).get()))
                .toList());
        Collections.shuffle(choices);
        choices.sort(Comparator.comparing(Choice::likely).reversed().thenComparingInt(Choice::uses));
        return choices.stream().map(Choice::host).toList();
    }

    /** Returns the current chain for the item with the given key. */
    Chain chain(String key, Set<HostId> holders, Set<HostId> except) {
        GroupView view = group.view();
        return new Chain(
                view.self(), eligible(view, except).collect(Collectors.toSet()), holders, transfers.sources(key));
    }

    private Stream<HostId> eligible(GroupView view, Set<HostId> except) {
        Set<HostId> unreachable = reports.unreachable();
        return view.members().stream()
                .map(Member::id)
                .filter(host -> !host.equals(view.self()) && !except.contains(host))
                .filter(host -> !avoided(host) && !unreachable.contains(host));
    }

    /** Records an approximate upper bound on the host's transfer rate, as measured by a probe. */
    void recordSlowProbe(HostId host, double rate) {
        probes.put(host, new Probe(rate, System.nanoTime()));
    }

    /**
     * Returns whether a recent probe found the host to be no faster than the given rate, in which case another probe
     * would waste bandwidth.
     */
    boolean wasNoFaster(HostId host, double rate) {
        Probe last = probes.get(host);
        return last != null && last.rate() <= rate && System.nanoTime() - last.at() < PROBE_VALID.toNanos();
    }

    /** Returns the items that some reachable host reports as Synced. */
    Set<Digest> held(List<Entry<CatalogItem>> entries) {
        return reports.held(entries);
    }

    private boolean avoided(HostId host) {
        Long until = avoidedUntil.get(host);
        return until != null && until - System.nanoTime() > 0;
    }

    private AtomicInteger uses(HostId host) {
        return uses.computeIfAbsent(host, id -> new AtomicInteger());
    }

    /**
     * Sends a request to one host. If the host fails or sends corrupt data, it is avoided for a while.
     *
     * @return false if the host failed or does not have all of the data
     * @throws DiskException if the request throws one, which does not count against the host
     */
    boolean send(HostId host, Request request) throws DiskException {
        boolean reusable = false;
        ContentClient client = null;
        try {
            client = open(host);
            boolean complete = request.send(client);
            reusable = client.isIdle();
            return complete;
        } catch (DiskException e) {
            throw e;
        } catch (WrongBytesException e) {
            distrust(host, String.valueOf(e.getMessage()));
            return false;
        } catch (IOException e) {
            pause(host, e, client != null);
            return false;
        } finally {
            if (client != null) {
                release(client, reusable);
            }
        }
    }

    /**
     * Avoids a host temporarily, because it did not respond, closed the channel or is too slow.
     *
     * @param opened whether the host had accepted the channel
     */
    void pause(HostId host, IOException cause, boolean opened) {
        LOG.debug("{} failed to send content; trying other hosts", host, cause);
        boolean slow = cause instanceof ContentClient.SlowException;
        Duration before = avoid(host, slow ? SLOW_PAUSE : PAUSE);
        boolean closed = opened && !slow && !(cause instanceof SocketTimeoutException);
        if (closed && before.compareTo(SLOW_PAUSE) <= 0) {
            busy.add(host);
        } else {
            busy.remove(host);
        }
    }

    /** Avoids a host for a while, because another one is much faster. */
    void avoidSlow(HostId host) {
        avoid(host, SLOW_PAUSE);
    }

    /**
     * Records in the log and the audit log that a source was abandoned after sending little or no data for the given
     * time.
     */
    void stalled(HostId host, Duration time) {
        String what = "little or no data for " + time.toSeconds() + " s";
        LOG.warn("{} ({}) sent {}; fetching from another host", name(host), host, what);
        audit.record(new AuditEvent(
                Actor.SYSTEM,
                "content.source-stalled",
                host.value(),
                AuditEvent.Outcome.FAILED,
                "",
                "The host sent " + what));
    }

    /** Returns whether a reachable host has the complete item but is currently serving too many other hosts. */
    boolean hasBusyHolder(CatalogItem item) {
        return reports.holders(item).stream().anyMatch(busy::contains);
    }

    /** Avoids a host for several minutes, because it sent corrupt data. */
    void distrust(HostId host, String what) {
        Duration before = avoid(host, WRONG_BYTES_PAUSE);
        busy.remove(host);
        if (before.compareTo(SLOW_PAUSE) > 0) {
            return; // already reported by another channel to this host
        }
        LOG.warn(
                "{} ({}) sent {}; not fetching from it for {} minutes",
                name(host),
                host,
                what,
                WRONG_BYTES_PAUSE.toMinutes());
        audit.record(AuditEvent.refused(
                Actor.SYSTEM,
                "content.chunk-refused",
                host.value(),
                Refusal.CHECKSUM_MISMATCH.code(),
                "The host sent " + what));
    }

    /** Avoids a host for at least the given time, and returns the time remaining from its previous back-off. */
    private synchronized Duration avoid(HostId host, Duration time) {
        long now = System.nanoTime();
        long left = Math.max(0, avoidedUntil.getOrDefault(host, now) - now);
        avoidedUntil.put(host, now + Math.max(left, time.toNanos()));
        return Duration.ofNanos(left);
    }

    /** Clears the back-off of all hosts. */
    void clearBackOff() {
        avoidedUntil.clear();
    }

    /** Opens or reuses a channel to the host. The caller releases it. */
    ContentClient open(HostId host) throws IOException {
        uses(host).incrementAndGet();
        boolean opened = false;
        try {
            ContentClient client = reused(host);
            if (client == null) {
                client = new ContentClient(peers.open(host, ContentServer.PROTOCOL), rate);
            }
            inUse.add(client);
            opened = true;
            return client;
        } finally {
            if (!opened) {
                uses(host).decrementAndGet();
            }
        }
    }

    private @Nullable ContentClient reused(HostId host) {
        for (Idle next = idle(host).pollFirst(); next != null; next = idle(host).pollFirst()) {
            if (next.client().isAlive()) {
                return next.client();
            }
            next.client().close();
        }
        return null;
    }

    private Deque<Idle> idle(HostId host) {
        return idle.computeIfAbsent(host, id -> new ConcurrentLinkedDeque<>());
    }

    /** @param reusable whether the channel has no outstanding responses */
    void release(ContentClient client, boolean reusable) {
        uses(client.peer()).decrementAndGet();
        inUse.remove(client);
        if (reusable) {
            idle(client.peer()).addFirst(new Idle(client, System.nanoTime()));
        } else {
            client.close();
        }
    }

    /**
     * Closes channels that have been idle for several seconds, because each one occupies a thread on the other host.
     *
     * @param noFetches whether nothing is being fetched, in which case only the newest channel to each host stays open
     */
    void closeIdle(boolean noFetches) {
        long now = System.nanoTime();
        for (Deque<Idle> all : idle.values()) {
            int retained = 0;
            for (Idle one : List.copyOf(all)) { // newest first
                boolean old = now - one.since() > MAX_IDLE.toNanos();
                if ((old || (noFetches && retained > 0)) && all.remove(one)) { // remove fails if another thread took it
                    one.client().close();
                } else {
                    retained++;
                }
            }
        }
    }

    /** Closes all channels, including those in use. */
    void closeAll() {
        idle.values().forEach(all -> all.forEach(one -> one.client().close()));
        idle.clear();
        inUse.forEach(ContentClient::close);
    }
}
