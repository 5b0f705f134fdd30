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
 * Serves the feed to followers, each on its own thread and at its own speed, out of the newest entries that this host
 * keeps. So a follower that stalls holds one thread and no memory; when it reads again and needs older entries, it gets
 * a snapshot.
 */
public final class FeedServer implements ProtocolHandler {
    /**
     * What is served.
     *
     * @param ready whether this host is a voter that knows a leader: one that was cut off must not hold its followers
     *     back
     * @param voters who else may serve, told to who asks in vain
     */
    public record Source(
            String group,
            long generation,
            ReplicatedState replicated,
            BooleanSupplier ready,
            Supplier<Set<HostId>> voters) {}

    private static final Duration HELLO_LIMIT = Duration.ofSeconds(10);
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration REMEMBERED = Group.LOST.multipliedBy(2);

    /** Who is heard for so long again stays. */
    private static final Duration SETTLED = Duration.ofMinutes(1);

    private final Supplier<Source> source;
    private final Set<Sender> senders = ConcurrentHashMap.newKeySet();
    private final Map<HostId, Long> takenAt = new ConcurrentHashMap<>(); // nanoTime
    private final Set<String> led = ConcurrentHashMap.newKeySet(); // groups that somebody was fed of

    public FeedServer(Supplier<Source> source) {
        this.source = source;
    }

    @Override
    public String protocol() {
        return FeedFrame.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(HELLO_LIMIT);
        FeedFrame first = FeedFrame.readHello(channel).orElseThrow(() -> new IOException("no hello"));
        Hello hello = Json.MAPPER.readValue(first.payload(), Hello.class);
        if (hello == null) {
            throw new IOException("an empty hello");
        }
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
     * Whether one of the voters it would be sent to was linked while that member was away: then it could not find that
     * one, and gets the state first, which says where it is.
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

    /** Who takes the feed from this host now, for certain. */
    public Set<HostId> fed() {
        return certain().collect(Collectors.toSet());
    }

    private Stream<HostId> certain() {
        return senders.stream().filter(sender -> !sender.doubted).map(sender -> sender.peer);
    }

    /**
     * Notes whom presence hears now. Who was heard while it took the feed and then was not may be gone behind a channel
     * that has not failed yet: from then on that one proves nothing.
     */
    public void heard(Set<HostId> hosts) {
        heard(hosts, System.nanoTime());
    }

    void heard(Set<HostId> hosts, long now) {
        senders.forEach(sender -> sender.heard(hosts.contains(sender.peer), now));
        takenAt.values().removeIf(at -> now - at > REMEMBERED.toNanos());
    }

    /** Whether that host takes the feed from this one for certain, or did so lately. */
    public boolean feeds(HostId host, Duration lately) {
        Long at = takenAt.get(host);
        return at != null && System.nanoTime() - at < lately.toNanos()
                || certain().anyMatch(host::equals);
    }

    /** Whether anybody took the feed of that group from this host since the agent started. */
    public boolean hasLed(String group) {
        return led.contains(group);
    }

    /** Waits until those hosts, as far as they listen, were sent that revision. */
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
        private volatile boolean wasHeard;
        private volatile boolean doubted;
        private volatile boolean stale;
        private long backSince; // nanoTime; the rounds' alone

        Sender(HostId peer, Hello hello, Source from, OutputStream out) {
            this.peer = peer;
            this.hello = hello;
            this.from = from;
            this.out = out;
        }

        void run() throws IOException, InterruptedException {
            boolean goesOn = hello.revision() > 0 && from.replicated().contains(hello.revision(), hello.log());
            long at = goesOn ? hello.revision() : sendSnapshot();
            beat(); // at once, so that the follower knows that it is fed
            out.flush();
            taken();
            // when it ends the follower asks again, or another one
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
                taken();
                sent(at);
                if (!from.replicated().state().has(peer)) {
                    return;
                }
            }
        }

        /** By one thread at a time, that of the rounds. */
        private void heard(boolean isHeard, long now) {
            doubted |= wasHeard && !isHeard;
            wasHeard |= isHeard;
            if (!doubted || !isHeard) {
                backSince = now;
            } else if (now - backSince > SETTLED.toNanos()) {
                stale = true; // the next feed of that host proves something again
            }
        }

        private void taken() {
            if (!doubted) {
                takenAt.put(peer, System.nanoTime());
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

    /** Sends what is written as snapshot frames, none of them longer than {@link FeedFrame#CHUNK}. */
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
