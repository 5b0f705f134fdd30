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
 * What is known of every host, and which peer has to be told what. Every host reports about itself; only leaders report
 * about others. It uses neither threads nor channels: one monitor guards it, and no call waits for anything else.
 */
final class PresenceTable {
    /**
     * What changed since some revision.
     *
     * @param upTo the revision this leads to
     * @param progress whether nothing changed but this host's progress
     */
    record News(long upTo, List<PresenceMessage.Entry> entries, boolean progress) {}

    /** Once the first of two machines with one key is away for so long, the other has its place. */
    private static final Duration VACANT = Duration.ofMinutes(5);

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
    private final Map<HostId, Long> replaced = new HashMap<>(); // who takes another for this: since
    private final ReportedValues own = new ReportedValues();
    private long ownCount = 1;
    private long ownRevision = 1;
    private long urgentRevision = 1; // of the last own change that was more than progress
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

    /** Whether that is news. */
    synchronized boolean say(String key, byte[] value) {
        boolean news = sayProgress(key, value);
        urgentRevision = news ? ownRevision : urgentRevision;
        return news;
    }

    synchronized boolean sayProgress(String key, byte[] value) {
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
                    key + " would be one key more than the " + PresenceMessageCodec.MAX_KEYS + " allowed");
        }
        ownCount++;
        ownRevision = records.next();
        own.replace(next, ownRevision);
        return true;
    }

    synchronized Map<HostId, PresenceReport> heard() {
        long now = clock.getAsLong();
        Map<HostId, PresenceReport> heard = new TreeMap<>();
        for (PresenceRecord record : records.all()) {
            if (members.contains(record.id)) {
                Duration age = Duration.ofMillis(millis(now - record.heardAt));
                heard.put(record.id, new PresenceReport(record.boot, record.values.all(), age, record.reachable));
            }
        }
        heard.put(self, new PresenceReport(boot, own.all(), Duration.ZERO, true));
        return heard;
    }

    /** Whether that is how it is already. */
    synchronized boolean isArranged(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        return policy.isArranged(dial, leaders, detector);
    }

    /**
     * Takes over whom to dial and whom to listen to.
     *
     * @return who is a leader only now: what they said of others before was not believed, so that their channels must
     *     begin anew
     */
    synchronized Set<HostId> arrange(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        boolean wasDetector = isDetector();
        Set<HostId> promoted = new HashSet<>(leaders);
        promoted.removeIf(policy::isLeader);
        policy.arrange(dial, leaders, detector, clock.getAsLong());
        for (ChannelState state : states) {
            if (detector && !wasDetector) {
                state.sentUpTo = 0; // the peer gets to know everybody now
            }
            if (detector || !policy.isLeader(state.peer)) {
                state.reachability.clear();
            }
        }
        return promoted;
    }

    /** Forgets who is no member any more; whether that changes anything. */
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

    /** Whether entries about that host count if they come from that peer. */
    synchronized boolean mayReport(HostId peer, HostId about) {
        return about.equals(peer) || about.equals(self) || policy.isLeader(peer);
    }

    /** Takes a message whose entries have all values; whether anything changed. */
    synchronized boolean hear(ChannelState state, PresenceMessage message) throws IOException {
        long before = records.revision();
        long now = clock.getAsLong();
        if (isCopy(state, message, now)) {
            return false;
        }
        meet(state, message);
        state.heard(message, now);
        state.clock.hear(message, wall.getAsLong(), now);
        policy.settle(now);
        records.direct(state.peer, message, now);
        boolean leader = policy.isLeader(state.peer);
        for (PresenceMessage.Entry entry : message.hosts()) {
            if (entry.id().equals(self)) {
                knows(state, entry, now);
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
            if (record != null && state.copy && now - record.heardAt > VACANT.toNanos()) {
                copies.forget(state.peer);
            } else if (record != null) {
                copies.met(state.peer, record.boot); // maybe only another leader has heard of it
            }
            copies.met(state.peer, message.boot());
            state.copy = copies.has(state.peer, message.boot());
        }
        return state.copy;
    }

    /** A peer says which start of the agent it takes for this host. */
    private void knows(ChannelState state, PresenceMessage.Entry entry, long now) {
        if (entry.boot().equals(boot)) {
            replaced.remove(state.peer);
        } else if (believes(state.peer)) {
            replaced.putIfAbsent(state.peer, now);
        }
    }

    /** Whether to believe what that host reports about this one: a leader believes its followers. */
    private boolean believes(HostId peer) {
        return policy.isLeader(peer) || isDetector();
    }

    /** This start knows that it is a copy, and says so to others: it never takes the place. */
    synchronized void withdraw() {
        withdrawn = true;
    }

    /**
     * Whether another machine with this host's key has its place. A follower believes its leader; a leader believes
     * most of those it hears, and never one alone, which could end its leadership.
     */
    synchronized boolean isReplaced() {
        long heard = states.stream().map(state -> state.peer).distinct().count();
        long most = isDetector() ? Math.max(2, heard / 2 + 1) : 1;
        return withdrawn || doubters() >= most;
    }

    /** Whether anybody says so for a while. */
    synchronized boolean isDoubted() {
        return withdrawn || doubters() > 0;
    }

    private long doubters() {
        long now = clock.getAsLong();
        return replaced.values().stream()
                .filter(since -> now - since > timing.silence().toNanos())
                .count();
    }

    /** What the others say under that key, as far as they are believed about this host. */
    synchronized List<byte[]> believed(String key) {
        return records.all().stream()
                .filter(record -> record.reachable && believes(record.id))
                .flatMap(record -> Stream.ofNullable(record.values.all().get(key)))
                .toList();
    }

    /** Whom this host takes for the peer, if the peer is a copy. */
    synchronized Optional<PresenceMessage.Entry> original(ChannelState state) {
        PresenceRecord record = state.copy ? records.find(state.peer) : null;
        return Optional.ofNullable(record).map(first -> first.entry(0));
    }

    /** Of two starts of one agent, the one that was met last counts. */
    private void meet(ChannelState state, PresenceMessage message) throws IOException {
        if (state.boot == null) {
            state.boot = message.boot();
            for (ChannelState other : states) {
                boolean same = other.boot == null || other.boot.equals(message.boot());
                other.outdated |= other.peer.equals(state.peer) && !same;
            }
        }
        if (state.outdated || !message.boot().equals(state.boot)) {
            throw new IOException(state.peer + " was started again since this channel was opened");
        }
    }

    /** Counts a heartbeat of this host; whether another one was found to be silent for too long. */
    synchronized boolean beat() {
        long before = records.revision();
        long now = clock.getAsLong();
        beat++;
        policy.beat(now);
        policy.settle(now);
        records.detectFailures(now);
        return records.revision() != before;
    }

    /** Whom to hold a channel to, given those whose channels were accepted. */
    synchronized Set<HostId> wanted(Set<HostId> answered) {
        return policy.wanted(self, members, answered, clock.getAsLong());
    }

    /** Those of them that are to be dialled at once, whatever else is dialled. */
    synchronized Set<HostId> urgent(Set<HostId> wanted) {
        return policy.urgent(wanted, members);
    }

    synchronized boolean isDetector() {
        return policy.mode() == Mode.DETECTOR;
    }

    /**
     * Milliseconds that this host's clock is ahead of the leader's; of several leaders the one with the lowest id is
     * the measure, and the others say how far they are from it.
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

    /** What that leader says of itself. */
    private long ahead(HostId leader) {
        return Optional.ofNullable(heard().get(leader))
                .flatMap(ClockDifference::of)
                .map(difference -> difference.seconds() * 1000)
                .orElse(0L);
    }

    /** Whether that peer is another failure detector, which gets all hosts that were heard of lately. */
    synchronized boolean isOtherDetector(HostId peer) {
        return isDetector() && policy.isLeader(peer);
    }

    /** The heartbeat for a peer. */
    synchronized PresenceMessage beat(ChannelState state) {
        PresenceMessage message = message(List.of(), isOtherDetector(state.peer) ? fresh() : List.of());
        return state.clock.answer(message, wall.getAsLong(), clock.getAsLong());
    }

    /** The revision up to which the peer knows everything. */
    synchronized long sentUpTo(ChannelState state) {
        return state.sentUpTo;
    }

    /** Notes what was sent, unless all is to be sent again since. */
    synchronized void sent(ChannelState state, long since, long upTo) {
        if (state.sentUpTo == since) {
            state.sentUpTo = upTo;
        }
    }

    /** What changed after that revision, as far as this host reports it. */
    synchronized News news(long since) {
        long now = clock.getAsLong();
        List<PresenceMessage.Entry> entries = new ArrayList<>();
        if (ownRevision > since) {
            entries.add(own.since(since, new PresenceMessage.Entry(self, boot, ownCount, beat, 0, true, own.all())));
        }
        if (isDetector()) {
            for (PresenceRecord record : records.all()) {
                if (record.revision > since && members.contains(record.id)) {
                    entries.add(record.values.since(since, record.entry(millis(now - record.heardAt))));
                }
            }
        }
        return new News(records.revision(), entries, !isDetector() && urgentRevision <= since);
    }

    /** Whom this host hears of, for another failure detector. */
    synchronized List<PresenceMessage.Fresh> fresh() {
        long now = clock.getAsLong();
        return records.reachable(members).stream()
                .map(record -> record.fresh(millis(now - record.heardAt)))
                .toList();
    }

    /** A message of this host. */
    synchronized PresenceMessage message(List<PresenceMessage.Entry> entries, List<PresenceMessage.Fresh> fresh) {
        PresenceMessage message = new PresenceMessage(boot, beat, entries, fresh);
        return withdrawn ? message.ofCopy() : message;
    }

    private static long millis(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
}
