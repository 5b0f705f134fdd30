package org.bowline.peers.presence;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.PresenceReport;
import org.bowline.peers.presence.ReachabilityPolicy.Mode;

/**
 * The presence data of all hosts, and the updates that have yet to be sent to each peer. Every host reports on itself,
 * and only leaders report on others. The table owns no threads or channels. It is guarded by a single monitor, and its
 * methods never block on anything else.
 */
final class PresenceTable {
    /**
     * The changes since a revision.
     *
     * @param upTo the revision that the changes lead to
     * @param progress whether only this host's progress changed
     */
    record Changes(long upTo, List<PresenceMessage.Entry> entries, boolean progress) {}

    /** If two machines have the same key and the original is unreachable for this long, the copy replaces it. */
    private static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    private final HostId self;
    private final String boot;
    private final HeartbeatTiming timing;
    private final LongSupplier clock; // nanoseconds
    private final LongSupplier wall; // milliseconds

    // Guarded by this.
    private final Set<ChannelState> states = new HashSet<>();
    private final ReachabilityPolicy policy;
    private final PresenceRecords records;
    private final CopyDetector copies = new CopyDetector();
    private final Map<HostId, Long> replaced = new HashMap<>(); // when each peer began to report another instance
    private final ReportedValues own = new ReportedValues();
    private long ownCount = 1;
    private long ownRevision = 1;
    private long urgentRevision = 1; // the last local change other than progress
    private long beat;
    private Set<HostId> members = Set.of();
    private boolean withdrawn;

    PresenceTable(HostId self, String boot, HeartbeatTiming timing, LongSupplier clock, LongSupplier wall) {
        this.self = self;
        this.boot = boot;
        this.timing = timing;
        this.clock = clock;
        this.wall = wall;
        policy = new ReachabilityPolicy(timing, states, clock.getAsLong());
        records = new PresenceRecords(timing, policy);
    }

    /** Sets one of this host's values. Returns whether it changed. */
    synchronized boolean publish(String key, byte[] value) {
        boolean news = publishProgress(key, value);
        urgentRevision = news ? ownRevision : urgentRevision;
        return news;
    }

    synchronized boolean publishProgress(String key, byte[] value) {
        byte[] before = own.all().getOrDefault(key, new byte[0]);
        if (Arrays.equals(before, value)) {
            return false;
        }
        Map<String, byte[]> next = new HashMap<>(own.all());
        if (value.length == 0) {
            next.remove(key);
        } else {
            next.put(key, value.clone());
        }
        if (next.size() > PresenceMessageCodec.MAX_KEYS) {
            throw new IllegalArgumentException(
                    "adding " + key + " would exceed the limit of " + PresenceMessageCodec.MAX_KEYS + " keys");
        }
        ownCount++;
        ownRevision = records.next();
        own.replace(next, ownRevision);
        return true;
    }

    synchronized Map<HostId, PresenceReport> reports() {
        long now = clock.getAsLong();
        Map<HostId, PresenceReport> heard = new TreeMap<>();
        for (PresenceRecord record : records.all()) {
            if (members.contains(record.id)) {
                Duration age = Duration.ofMillis(millis(now - record.lastSeen));
                heard.put(record.id, new PresenceReport(record.boot, record.values.all(), age, record.reachable));
            }
        }
        heard.put(self, new PresenceReport(boot, own.all(), Duration.ZERO, true));
        return heard;
    }

    /** Whether this peer configuration is already in effect. */
    synchronized boolean isConfigured(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        return policy.isConfigured(dial, leaders, detector);
    }

    /**
     * Sets the hosts to connect to and the leaders whose reports are accepted.
     *
     * @return the leaders whose channels must be reopened, so that they report on all hosts again. The reports of a new
     *     leader were ignored, and a failure detector does not record what other leaders decide
     */
    synchronized Set<HostId> configurePeers(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        boolean wasDetector = isDetector();
        boolean demoted = wasDetector && !detector;
        Set<HostId> reopen = new HashSet<>(leaders);
        reopen.removeIf(host -> policy.isLeader(host) && !demoted);
        policy.configurePeers(dial, leaders, detector, clock.getAsLong());
        for (ChannelState state : states) {
            if (detector && !wasDetector) {
                state.sentUpTo = 0; // resend all hosts to the peer
            }
            if (detector || !policy.isLeader(state.peer)) {
                state.reachability.clear();
            }
        }
        return reopen;
    }

    /** Sets the members and forgets removed hosts. Returns whether anything changed. */
    synchronized boolean members(Set<HostId> next) {
        long before = records.revision();
        members.stream().filter(host -> !next.contains(host)).forEach(this::forget);
        next.stream().filter(host -> !members.contains(host)).forEach(records::welcome);
        members = Set.copyOf(next);
        return records.revision() != before;
    }

    private void forget(HostId host) {
        records.forget(host);
        copies.forget(host);
    }

    synchronized ChannelState join(HostId peer) {
        ChannelState state = new ChannelState(peer);
        states.add(state);
        return state;
    }

    synchronized void leave(ChannelState state) {
        states.remove(state);
        replaced.remove(state.peer);
    }

    /** Whether the peer is allowed to report on the given host. */
    synchronized boolean mayReport(HostId peer, HostId about) {
        return about.equals(peer) || about.equals(self) || policy.isLeader(peer);
    }

    /** Processes a message with expanded entries. Returns whether anything changed. */
    synchronized boolean receive(ChannelState state, PresenceMessage message) throws IOException {
        long before = records.revision();
        long now = clock.getAsLong();
        if (isCopy(state, message, now)) {
            return false;
        }
        bindBootId(state, message);
        state.onMessage(message, now);
        state.clock.update(message, wall.getAsLong(), now);
        policy.settle(now);
        records.direct(state.peer, message, now);
        boolean leader = policy.isLeader(state.peer);
        for (PresenceMessage.Entry entry : message.hosts()) {
            if (entry.id().equals(self)) {
                onReportAboutSelf(state, entry, now);
            } else if (entry.id().equals(state.peer)) {
                records.ofItself(entry, message);
            } else if (leader) {
                records.ofAnother(state, entry, now);
            }
        }
        if (leader && isDetector()) {
            message.fresh().forEach(fresh -> records.refresh(fresh, now));
        } else if (leader) {
            records.keepFresh(state, now);
        }
        return records.revision() != before;
    }

    private boolean isCopy(ChannelState state, PresenceMessage message, long now) {
        if (message.copy()) {
            state.copy = true;
        } else if (state.boot == null) {
            PresenceRecord record = records.find(state.peer);
            if (record != null && state.copy && now - record.lastSeen > REPLACE_AFTER.toNanos()) {
                copies.forget(state.peer);
            } else if (record != null) {
                copies.recordInstance(state.peer, record.boot); // this boot id may be known only from another leader
            }
            copies.recordInstance(state.peer, message.boot());
            state.copy = copies.has(state.peer, message.boot());
        }
        return state.copy;
    }

    /** Handles a peer's report about this host, which shows which instance the peer considers to be the original. */
    private void onReportAboutSelf(ChannelState state, PresenceMessage.Entry entry, long now) {
        if (entry.boot().equals(boot)) {
            replaced.remove(state.peer);
        } else if (trustsReportsFrom(state.peer)) {
            replaced.putIfAbsent(state.peer, now);
        }
    }

    /** Whether to trust the peer's reports about this host. Followers trust leaders, and leaders trust any peer. */
    private boolean trustsReportsFrom(HostId peer) {
        return policy.isLeader(peer) || isDetector();
    }

    /**
     * Marks this instance as a copy. From then on, it identifies itself to peers as a copy and never replaces the
     * original.
     */
    synchronized void withdraw() {
        withdrawn = true;
    }

    /**
     * Whether this host has been replaced by another machine with the same key. A follower trusts its leader. A leader
     * requires a majority of its connected peers, and at least two, so that a single host cannot depose it.
     */
    synchronized boolean isReplaced() {
        long heard = states.stream().map(state -> state.peer).distinct().count();
        long required = isDetector() ? Math.max(2, heard / 2 + 1) : 1;
        return withdrawn || countCopyReports() >= required;
    }

    /** Whether any peer has been reporting for some time that this host is a copy. */
    synchronized boolean isSuspectedCopy() {
        return withdrawn || countCopyReports() > 0;
    }

    private long countCopyReports() {
        long now = clock.getAsLong();
        return replaced.values().stream()
                .filter(since -> now - since > timing.silence().toNanos())
                .count();
    }

    /** Returns the values published under the key by reachable hosts that are trusted to report on this host. */
    synchronized List<byte[]> trustedValues(String key) {
        return records.all().stream()
                .filter(record -> record.reachable && trustsReportsFrom(record.id))
                .flatMap(record -> Stream.ofNullable(record.values.all().get(key)))
                .toList();
    }

    /** Returns the original host's entry if the peer is a copy. */
    synchronized Optional<PresenceMessage.Entry> original(ChannelState state) {
        PresenceRecord record = state.copy ? records.find(state.peer) : null;
        return Optional.ofNullable(record).map(first -> first.entry(0));
    }

    /** Binds the channel to a boot id. The peer's most recently seen boot id supersedes older ones. */
    private void bindBootId(ChannelState state, PresenceMessage message) throws IOException {
        if (state.boot == null) {
            state.boot = message.boot();
            for (ChannelState other : states) {
                boolean same = other.boot == null || other.boot.equals(message.boot());
                other.outdated |= other.peer.equals(state.peer) && !same;
            }
        }
        if (state.outdated || !message.boot().equals(state.boot)) {
            throw new IOException(state.peer + " has restarted since this channel was opened");
        }
    }

    /** Counts a local heartbeat and checks for timeouts. Returns whether a host became unreachable. */
    synchronized boolean beat() {
        long before = records.revision();
        long now = clock.getAsLong();
        beat++;
        policy.beat(now);
        policy.settle(now);
        records.detectFailures(now);
        return records.revision() != before;
    }

    /** Returns the hosts to connect to, given the hosts that already have an inbound channel. */
    synchronized Set<HostId> desiredPeers(Set<HostId> inbound) {
        return policy.desiredPeers(self, members, inbound, clock.getAsLong());
    }

    /** Returns the subset of hosts to connect to immediately, regardless of the concurrency limit. */
    synchronized Set<HostId> urgent(Set<HostId> desired) {
        return policy.urgent(desired, members);
    }

    synchronized boolean isDetector() {
        return policy.mode() == Mode.DETECTOR;
    }

    /**
     * Returns this host's clock offset from the leader in ms (positive if this host is ahead). If there are several
     * leaders, the one with the lowest id is the reference, and the others report their offsets from that leader.
     */
    synchronized long clockAhead() {
        return states.stream()
                .filter(state ->
                        policy.isLeader(state.peer) && state.clock.ahead().isPresent())
                .filter(state -> !isDetector() || state.peer.compareTo(self) < 0)
                .min(Comparator.comparing(state -> state.peer))
                .map(state -> ahead(state.peer) - state.clock.ahead().orElseThrow())
                .orElse(0L);
    }

    /** Returns the clock offset that the leader reports for itself, in ms. */
    private long ahead(HostId leader) {
        return Optional.ofNullable(reports().get(leader))
                .flatMap(ClockDifference::of)
                .map(difference -> difference.seconds() * 1000)
                .orElse(0L);
    }

    /** Whether the peer is another failure detector. Such peers are sent the list of recently seen hosts. */
    synchronized boolean isOtherDetector(HostId peer) {
        return isDetector() && policy.isLeader(peer);
    }

    /** Creates the heartbeat for a peer. */
    synchronized PresenceMessage beat(ChannelState state) {
        PresenceMessage message = message(List.of(), isOtherDetector(state.peer) ? fresh() : List.of());
        return state.clock.stamp(message, wall.getAsLong(), clock.getAsLong());
    }

    /** Returns the revision up to which all changes have been sent to the peer. */
    synchronized long sentUpTo(ChannelState state) {
        return state.sentUpTo;
    }

    /** Records what was sent, unless a full resend was requested in the meantime. */
    synchronized void sent(ChannelState state, long since, long upTo) {
        if (state.sentUpTo == since) {
            state.sentUpTo = upTo;
        }
    }

    /** Returns the changes since the given revision that this host is responsible for reporting. */
    synchronized Changes changesSince(long since) {
        long now = clock.getAsLong();
        List<PresenceMessage.Entry> entries = new ArrayList<>();
        if (ownRevision > since) {
            entries.add(own.since(since, new PresenceMessage.Entry(self, boot, ownCount, beat, 0, true, own.all())));
        }
        if (isDetector()) {
            for (PresenceRecord record : records.all()) {
                if (record.revision > since && members.contains(record.id)) {
                    entries.add(record.values.since(since, record.entry(millis(now - record.lastSeen))));
                }
            }
        }
        return new Changes(records.revision(), entries, !isDetector() && urgentRevision <= since);
    }

    /** Returns the hosts that this host has recently seen, for another failure detector. */
    synchronized List<PresenceMessage.Fresh> fresh() {
        long now = clock.getAsLong();
        return records.reachable(members).stream()
                .map(record -> record.fresh(millis(now - record.lastSeen)))
                .toList();
    }

    /** Creates a message from this host. */
    synchronized PresenceMessage message(List<PresenceMessage.Entry> entries, List<PresenceMessage.Fresh> fresh) {
        PresenceMessage message = new PresenceMessage(boot, beat, entries, fresh);
        return withdrawn ? message.ofCopy() : message;
    }

    private static long millis(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
}
