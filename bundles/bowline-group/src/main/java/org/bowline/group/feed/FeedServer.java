package org.bowline.group.feed;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.io.BulkOutputStream;
import org.bowline.base.json.Json;
import org.bowline.group.feed.FeedFrame.Hello;
import org.bowline.group.feed.FeedFrame.Refused;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.bowline.group.state.ReplicatedState.Fed;
import org.bowline.group.state.SnapshotCodec;

/**
 * Serves the feed from this host's buffer of recent entries. Each follower has its own thread and reads at its own
 * speed, so a stalled follower holds a thread but no extra memory. A follower that needs older entries receives a
 * snapshot.
 */
public final class FeedServer implements ProtocolHandler {
    /**
     * The group whose feed is served.
     *
     * @param ready whether this host is a voter that knows a leader; a partitioned voter must not keep its followers on
     *     stale data
     * @param voters the hosts that a refused follower can try instead
     */
    public record Source(
            String group,
            long generation,
            ReplicatedState replicated,
            BooleanSupplier ready,
            Supplier<Set<HostId>> voters) {}

    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration CONTACT_RETENTION = Group.LEADER_LOST_TIMEOUT.multipliedBy(2);

    /** A follower that comes back is considered stable once it has stayed reachable for this long. */
    private static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    private final Supplier<Source> source;
    private final Set<Sender> senders = ConcurrentHashMap.newKeySet();
    private final Map<HostId, Long> lastContact = new ConcurrentHashMap<>(); // nanoTime
    private final Set<String> led = ConcurrentHashMap.newKeySet(); // groups in which this host has had a follower

    public FeedServer(Supplier<Source> source) {
        this.source = source;
    }

    @Override
    public String protocol() {
        return FeedFrame.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(HELLO_TIMEOUT);
        FeedFrame first =
                FeedFrame.readHello(channel).orElseThrow(() -> new IOException("the follower did not send a hello"));
        Hello hello = Json.read(first.payload(), Hello.class);
        Source now = source.get();
        OutputStream out = new BufferedOutputStream(channel.output(), 16 << 10);
        Optional<Refused> refused = refuse(channel.peer(), hello, now);
        if (refused.isPresent()) {
            GroupState state = now.replicated().state();
            if (lacksVoter(channel.peer(), hello, refused.get(), state)) {
                write(state, out);
            } else {
                new FeedFrame(FeedFrame.REFUSED, Json.MAPPER.writeValueAsBytes(refused.get())).write(out);
            }
            out.flush();
            return;
        }
        Sender sender = new Sender(channel.peer(), hello, now, out);
        senders.add(sender);
        try {
            sender.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sender.end();
            senders.remove(sender);
        }
    }

    private static Optional<Refused> refuse(HostId peer, Hello hello, Source now) {
        GroupState state = now.replicated().state();
        Member member = state.members().get(peer.value());
        String code;
        Set<HostId> voters = Set.of();
        if (!now.group().equals(hello.group()) || now.generation() != hello.generation()) {
            code = Refused.OTHER_GROUP;
        } else if (!now.ready().getAsBoolean() || state.revision() < Math.max(hello.link(), hello.revision())) {
            code = Refused.NOT_READY;
            voters = now.voters().get();
        } else if (member == null || member.link() != hello.link()) {
            code = Refused.NOT_A_MEMBER;
        } else {
            return Optional.empty();
        }
        return Optional.of(new Refused(code, now.group(), now.generation(), state.revision(), voters));
    }

    /**
     * Whether one of the suggested voters was linked while the member was offline. If so, the member does not know that
     * voter's address and must be sent the state first.
     */
    private static boolean lacksVoter(HostId peer, Hello hello, Refused refused, GroupState state) {
        long known = Math.max(hello.link(), hello.revision());
        Member member = state.members().get(peer.value());
        return member != null
                && state.revision() > known
                && member.link() == hello.link()
                && state.memberList().stream()
                        .anyMatch(m -> m.link() > known && refused.voters().contains(m.id()));
    }

    private void write(GroupState state, OutputStream out) throws IOException {
        SnapshotCodec.write(state, new BufferedOutputStream(new SnapshotFrames(out), FeedFrame.CHUNK));
        new FeedFrame(FeedFrame.SNAPSHOT, new byte[0]).write(out);
    }

    /** Returns the hosts that are known to be receiving the feed from this host. */
    public Set<HostId> fed() {
        return confirmedFollowers().collect(Collectors.toSet());
    }

    private Stream<HostId> confirmedFollowers() {
        return senders.stream().filter(sender -> !sender.suspect).map(sender -> sender.peer);
    }

    /**
     * Records which hosts are reachable according to presence. If a follower becomes unreachable, its feed channel may
     * be half-open, so that channel no longer counts as proof of contact.
     */
    public void updateReachable(Set<HostId> hosts) {
        updateReachable(hosts, System.nanoTime());
    }

    void updateReachable(Set<HostId> hosts, long now) {
        senders.forEach(sender -> sender.updateReachable(hosts.contains(sender.peer), now));
        lastContact.values().removeIf(at -> now - at > CONTACT_RETENTION.toNanos());
    }

    /** Whether the host is known to be receiving this host's feed, or was within the given time. */
    public boolean feeds(HostId host, Duration within) {
        Long at = lastContact.get(host);
        return (at != null && System.nanoTime() - at < within.toNanos())
                || confirmedFollowers().anyMatch(host::equals);
    }

    /** Whether this host has served the group's feed to any follower since the agent started. */
    public boolean hasLed(String group) {
        return led.contains(group);
    }

    /** Waits until the revision has been sent to each of the given hosts, skipping any that are not connected. */
    public void flush(Set<HostId> hosts, long revision, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (Sender sender : senders) {
            if (hosts.contains(sender.peer)) {
                sender.awaitSent(revision, deadline);
            }
        }
    }

    private final class Sender {
        private final HostId peer;
        private final Hello hello;
        private final Source from;
        private final OutputStream out;
        private long sent; // guarded by this
        private boolean ended; // guarded by this
        private volatile boolean wasReachable;
        private volatile boolean suspect;
        private volatile boolean stale;
        private long backSince; // nanoTime; reconciler thread only

        Sender(HostId peer, Hello hello, Source from, OutputStream out) {
            this.peer = peer;
            this.hello = hello;
            this.from = from;
            this.out = out;
        }

        void run() throws IOException, InterruptedException {
            boolean canResume = hello.revision() > 0 && from.replicated().contains(hello.revision(), hello.log());
            long at = canResume ? hello.revision() : sendSnapshot();
            beat(); // confirm the connection to the follower immediately
            out.flush();
            recordContact();
            // when this loop exits, the follower reconnects to this voter or another one
            while (!stale && !from.replicated().isClosed() && from.ready().getAsBoolean()) {
                Optional<List<Fed>> next = from.replicated().after(at, BEAT);
                if (next.isEmpty()) {
                    at = sendSnapshot();
                    continue;
                }
                for (Fed fed : next.get()) {
                    FeedFrame.entry(fed.revision(), fed.entry()).write(out);
                    at = fed.revision();
                }
                if (next.get().isEmpty()) {
                    beat();
                }
                out.flush();
                recordContact();
                sent(at);
                if (!from.replicated().state().has(peer)) {
                    return;
                }
            }
        }

        /** Called only by the reconciler thread. */
        private void updateReachable(boolean isReachable, long now) {
            suspect |= wasReachable && !isReachable;
            wasReachable |= isReachable;
            if (!suspect || !isReachable) {
                backSince = now;
            } else if (now - backSince > STABLE_AFTER.toNanos()) {
                stale = true; // force a new connection, which provides fresh proof of contact
            }
        }

        private void recordContact() {
            if (!suspect) {
                lastContact.put(peer, System.nanoTime());
                led.add(from.group());
            }
        }

        private void beat() throws IOException {
            FeedFrame.beat(from.replicated().state().revision()).write(out);
        }

        private long sendSnapshot() throws IOException {
            GroupState state = from.replicated().state();
            FeedServer.this.write(state, out);
            out.flush();
            sent(state.revision());
            return state.revision();
        }

        private synchronized void sent(long revision) {
            sent = revision;
            notifyAll();
        }

        synchronized void end() {
            ended = true;
            notifyAll();
        }

        synchronized void awaitSent(long revision, long deadline) {
            try {
                while (!ended && sent < revision) {
                    long left = (deadline - System.nanoTime()) / 1_000_000;
                    if (left <= 0) {
                        return;
                    }
                    wait(left);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Splits the output into snapshot frames of at most {@link FeedFrame#CHUNK} bytes. */
    private static final class SnapshotFrames extends BulkOutputStream {
        private final OutputStream out;

        SnapshotFrames(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int end = offset + length;
            for (int from = offset; from < end; from += FeedFrame.CHUNK) {
                byte[] chunk = Arrays.copyOfRange(bytes, from, Math.min(end, from + FeedFrame.CHUNK));
                new FeedFrame(FeedFrame.SNAPSHOT, chunk).write(out);
            }
        }
    }
}
