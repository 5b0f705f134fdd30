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
 * Knows which host to ask for content, and keeps the channels to them. A handshake takes longer than small content
 * itself, and changes come in bursts, so a channel that is done with serves the next content, and one to each host
 * stays open for some seconds after the last.
 *
 * <p>Safe for use by any thread; {@link #ask} and {@link #open} wait for the network.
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
    private final Map<HostId, Long> avoidedUntil = new ConcurrentHashMap<>(); // nano time
    private final Set<HostId> busy = ConcurrentHashMap.newKeySet(); // closed the channel at the last attempt
    private final Map<HostId, AtomicInteger> uses = new ConcurrentHashMap<>();
    private final Map<HostId, Deque<Idle>> idle = new ConcurrentHashMap<>(); // the newest first
    private final Map<HostId, Probe> probes = new ConcurrentHashMap<>();
    private final Set<ContentClient> inUse = ConcurrentHashMap.newKeySet();

    /** A host at one moment: the number of its uses changes while others are compared. */
    private record Choice(HostId host, boolean likely, int uses) {}

    /** A channel that was done with at that nano time. */
    private record Idle(ContentClient client, long since) {}

    /** The bytes a second at which a host answered a probe, at that nano time. */
    private record Probe(double rate, long at) {}

    /** What one host is asked for. */
    interface Request {
        /** Answers false if the host lacks some of it. */
        boolean send(ContentClient host) throws IOException;
    }

    /** The host sent something else than what it was asked for; the message says what. */
    static final class WrongBytesException extends IOException {
        private static final long serialVersionUID = 1L;

        WrongBytesException(String message) {
            super(message);
        }
    }

    /** This host's own disk failed; the cause tells more. */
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

    /** What people call that host. */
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
     * The hosts that report that they have that content, and the one that added it: its report may still be on its way.
     */
    Set<HostId> holders(CatalogItem item) {
        Set<HostId> holders = new HashSet<>(reports.holders(item));
        holders.add(item.addedOn());
        return holders;
    }

    /**
     * All members that may be asked. First come the holders and the leader, then the others. Among equals those that
     * are asked least come first.
     */
    List<HostId> candidates(Set<HostId> holders, Set<HostId> except) {
        GroupView view = group.view();
        Set<HostId> likely = new HashSet<>(holders);
        view.leader().ifPresent(likely::add);
        List<Choice> choices = new ArrayList<>(askable(view, except)
                .map(host -> new Choice(host, likely.contains(host), uses(host).get()))
                .toList());
        Collections.shuffle(choices);
        choices.sort(Comparator.comparing(Choice::likely).reversed().thenComparing(Choice::uses));
        return choices.stream().map(Choice::host).toList();
    }

    /** The chain of the content with that key, as it is now. */
    Chain chain(String key, Set<HostId> holders, Set<HostId> except) {
        GroupView view = group.view();
        return new Chain(
                view.self(), askable(view, except).collect(Collectors.toSet()), holders, transfers.sources(key));
    }

    private Stream<HostId> askable(GroupView view, Set<HostId> except) {
        Set<HostId> unreachable = reports.unreachable();
        return view.members().stream()
                .map(Member::id)
                .filter(host -> !host.equals(view.self()) && !except.contains(host))
                .filter(host -> !avoided(host) && !unreachable.contains(host));
    }

    /** A probe of that host has shown that it gives no more than about this rate. */
    void probedInVain(HostId host, double rate) {
        probes.put(host, new Probe(rate, System.nanoTime()));
    }

    /** Whether that host was probed lately and did not exceed this rate. Another probe would only take bandwidth. */
    boolean wasNoFaster(HostId host, double rate) {
        Probe last = probes.get(host);
        return last != null && last.rate() <= rate && System.nanoTime() - last.at() < PROBE_VALID.toNanos();
    }

    /** Those items that a reachable host reports as Synced. */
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
     * Asks one host. If it fails or sends wrong bytes, it is not asked again for a while.
     *
     * @return false if it failed or lacks something
     * @throws DiskException if the request throws one: that is not the host's fault
     */
    boolean ask(HostId host, Request request) throws DiskException {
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
     * Does not ask that host for a moment, because it did not answer, closed the channel or is too slow.
     *
     * @param opened whether it had accepted the channel
     */
    void pause(HostId host, IOException cause, boolean opened) {
        LOG.debug("{} failed to send content; asking others", host, cause);
        boolean slow = cause instanceof ContentClient.SlowException;
        Duration before = avoid(host, slow ? SLOW_PAUSE : PAUSE);
        boolean closed = opened && !slow && !(cause instanceof SocketTimeoutException);
        if (closed && before.compareTo(SLOW_PAUSE) <= 0) {
            busy.add(host);
        } else {
            busy.remove(host);
        }
    }

    /** Does not ask that host for a while, because another one is much faster. */
    void avoidSlow(HostId host) {
        avoid(host, SLOW_PAUSE);
    }

    /** Names a host that is left because it sent nothing, or only a trickle, for that long. */
    void stalled(HostId host, Duration time) {
        String what = "nothing or next to nothing for " + time.toSeconds() + " s";
        LOG.warn("{} ({}) sent {}; fetching from another host", name(host), host, what);
        audit.record(new AuditEvent(
                Actor.SYSTEM,
                "content.source-stalled",
                host.value(),
                AuditEvent.Outcome.FAILED,
                "",
                "It sent " + what));
    }

    /** Whether a reachable host has all of it, but serves too many others now. */
    boolean areBusy(CatalogItem item) {
        return reports.holders(item).stream().anyMatch(busy::contains);
    }

    /** Does not ask that host for some minutes, because it sent wrong bytes. */
    void distrust(HostId host, String what) {
        Duration before = avoid(host, WRONG_BYTES_PAUSE);
        busy.remove(host);
        if (before.compareTo(SLOW_PAUSE) > 0) {
            return; // another channel to it has found that out already
        }
        LOG.warn(
                "{} ({}) sent {}; not asking it for {} minutes", name(host), host, what, WRONG_BYTES_PAUSE.toMinutes());
        audit.record(AuditEvent.refused(
                Actor.SYSTEM,
                "content.chunk-refused",
                host.value(),
                Refusal.CHECKSUM_MISMATCH.code(),
                "It sent " + what));
    }

    /** Avoids a host at least for that time; answers for how long it was still to be avoided before. */
    private synchronized Duration avoid(HostId host, Duration time) {
        long now = System.nanoTime();
        long left = Math.max(0, avoidedUntil.getOrDefault(host, now) - now);
        avoidedUntil.put(host, now + Math.max(left, time.toNanos()));
        return Duration.ofNanos(left);
    }

    /** Asks everybody again. */
    void avoidNobody() {
        avoidedUntil.clear();
    }

    /** A channel to that host; the caller releases it. */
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

    /** @param reusable whether no answer is outstanding on it */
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
     * Closes channels that were not used for some seconds, because each takes a thread on the other host.
     *
     * @param resting whether nothing is being fetched: then only the newest channel to each host stays open
     */
    void closeIdle(boolean resting) {
        long now = System.nanoTime();
        for (Deque<Idle> all : idle.values()) {
            int kept = 0;
            for (Idle one : all) { // the newest first
                boolean old = now - one.since() > MAX_IDLE.toNanos();
                if ((old || resting && kept > 0) && all.remove(one)) { // else another thread has taken it
                    one.client().close();
                } else {
                    kept++;
                }
            }
        }
    }

    /** Closes all channels, also those in use. */
    void closeAll() {
        idle.values().forEach(all -> all.forEach(one -> one.client().close()));
        idle.clear();
        inUse.forEach(ContentClient::close);
    }
}
