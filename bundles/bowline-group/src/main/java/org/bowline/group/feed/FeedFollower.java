package org.bowline.group.feed;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.group.FeedState;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.group.feed.FeedFrame.Hello;
import org.bowline.group.feed.FeedFrame.Refused;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.bowline.group.state.SnapshotCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the feed of whichever voter answers: stores each entry, then publishes it. Owns one thread,
 * {@code bowline-feed}.
 */
public final class FeedFollower implements Closeable {
    /**
     * Whom and what to follow.
     *
     * @param link this host's link number
     * @param voters by the newest state; they alone feed, or say who does now
     */
    public record Target(
            HostId self, String group, long generation, long link, Peers peers, Supplier<Set<HostId>> voters) {}

    private interface Step {
        void run() throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(FeedFollower.class);
    private static final int MAX_STATE = 32 << 20; // bytes; the heap holds it some three times
    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final long FIRST_PAUSE = 100; // ms
    private static final long LONGEST_PAUSE = 2000; // ms
    private static final long SYNC_EVERY = Duration.ofMillis(200).toNanos();

    private final Target target;
    private final FeedStorage storage;
    private final ReplicatedState replicated;
    private final Runnable changed;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-feed", this::round);
    private final Object lock = new Object();
    private @Nullable Channel channel; // guarded by lock
    private boolean closed; // guarded by lock
    private volatile FeedState state = FeedState.SEARCHING;
    private volatile @Nullable HostId source;
    private volatile long fedAt = System.nanoTime(); // or since when it waits to be
    private final FeedSources feeders; // the feed's thread alone
    private long pause = FIRST_PAUSE; // the feed's thread alone
    private long syncedAt; // the feed's thread alone
    private String lastError = ""; // the feed's thread alone

    /** @param changed called when the source or {@link #state} changed; must not block */
    public FeedFollower(Target target, FeedStorage storage, ReplicatedState replicated, Runnable changed) {
        this.target = target;
        this.feeders = new FeedSources(target.self(), target.voters());
        this.storage = storage;
        this.replicated = replicated;
        this.changed = changed;
    }

    public void start() {
        loop.start();
    }

    public FeedState state() {
        return state;
    }

    /** The voter that feeds this host now. */
    public Optional<HostId> source() {
        return Optional.ofNullable(source);
    }

    /** For how long nobody has fed this host, if nobody does. */
    public Optional<Duration> lost() {
        return source == null ? Optional.of(Duration.ofNanos(System.nanoTime() - fedAt)) : Optional.empty();
    }

    private Duration round() {
        boolean kept = isFed() && lastError.isEmpty();
        pause = kept ? FIRST_PAUSE : Math.min(pause * 2, LONGEST_PAUSE);
        return Duration.ofMillis(pause);
    }

    /** Tries each voter once, also those that are named meanwhile; whether one fed anything. */
    private boolean isFed() {
        Set<HostId> tried = new HashSet<>();
        for (Optional<HostId> next = untried(tried); next.isPresent(); next = untried(tried)) {
            tried.add(next.get());
            if (follow(next.get())) {
                return true;
            }
        }
        return false;
    }

    private Optional<HostId> untried(Set<HostId> tried) {
        return isClosed()
                ? Optional.empty()
                : feeders.all().stream().filter(host -> !tried.contains(host)).findFirst();
    }

    /** Follows one voter to its end; whether it fed anything. */
    private boolean follow(HostId voter) {
        boolean fed = false;
        try (Channel open = target.peers().open(voter, FeedFrame.PROTOCOL)) {
            if (!take(open)) {
                return false;
            }
            open.readTimeout(SILENCE);
            greet(open);
            for (Optional<FeedFrame> frame = FeedFrame.read(open); frame.isPresent(); frame = FeedFrame.read(open)) {
                FeedFrame next = frame.get();
                if (next.kind() == FeedFrame.REFUSED) {
                    refused(voter, Json.MAPPER.readValue(next.payload(), Refused.class));
                    return false;
                }
                if (!fed) {
                    feeders.begin(voter);
                } else if (!feeders.has(voter)) {
                    throw new IOException("it votes no more");
                }
                apply(voter, next, open);
                fed = true;
                fedAt = System.nanoTime();
                if (source == null) {
                    now(FeedState.CONNECTED, voter);
                }
            }
        } catch (IOException | RuntimeException | Error e) { // such as that no thread can be made
            LOG.debug("No feed from {}", voter, e);
        } finally {
            take(null);
        }
        if (state != FeedState.REFUSED || fed) {
            now(replicated.state().has(target.self()) ? FeedState.SEARCHING : FeedState.REFUSED, null);
        }
        return fed;
    }

    private void greet(Channel open) throws IOException {
        Hello hello = new Hello(
                1,
                target.group(),
                target.generation(),
                target.link(),
                replicated.state().revision(),
                replicated.state().logHash());
        new FeedFrame(FeedFrame.HELLO, Json.bytes(hello)).write(open.output());
        open.output().flush();
    }

    private void apply(HostId voter, FeedFrame frame, Channel from) throws IOException {
        switch (frame.kind()) {
            case FeedFrame.ENTRY -> {
                ByteBuffer body = ByteBuffer.wrap(frame.payload());
                long revision = body.getLong();
                byte[] entry = new byte[body.remaining()];
                body.get(entry);
                keep(() -> apply(revision, entry));
            }
            case FeedFrame.SNAPSHOT -> {
                byte[] whole = snapshot(frame, from);
                keep(() -> apply(whole));
            }
            case FeedFrame.BEAT -> {
                if (storage.state().revision() < replicated.state().revision()) {
                    store(() -> storage.replace(replicated.state()));
                }
                if (replicated.state().revision()
                        >= ByteBuffer.wrap(frame.payload()).getLong()) {
                    feeders.caughtUp(voter);
                }
            }
            default -> {
                // what a later release sends
            }
        }
        if (from.input().available() == 0 || System.nanoTime() - syncedAt > SYNC_EVERY) {
            keep(storage::sync);
            syncedAt = System.nanoTime();
        }
    }

    private static byte[] snapshot(FeedFrame first, Channel from) throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        FeedFrame next = first;
        while (next.payload().length > 0) {
            if (whole.size() > MAX_STATE) {
                throw new IOException("a state of more than " + MAX_STATE + " bytes");
            }
            whole.write(next.payload());
            next = FeedFrame.read(from)
                    .filter(frame -> frame.kind() == FeedFrame.SNAPSHOT)
                    .orElseThrow(() -> new IOException("the snapshot is cut"));
        }
        return whole.toByteArray();
    }

    /** What may fail here is this host's disk, or that its release is too old: a person must know. */
    private void keep(Step step) throws IOException {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            warn("Cannot keep what the feed brings; it is asked for it again", e);
            throw e;
        }
    }

    /** What cannot be stored counts all the same: it may say who is out. */
    private void store(Step step) {
        try {
            step.run();
            lastError = "";
        } catch (IOException e) {
            warn("Cannot store what the feed brings; tried again until it can", e);
        }
    }

    private void warn(String what, Exception cause) {
        if (!lastError.equals(String.valueOf(cause))) {
            lastError = String.valueOf(cause);
            LOG.warn(what, cause);
        }
    }

    private void apply(byte[] snapshot) throws IOException {
        GroupState read = SnapshotCodec.read(new ByteArrayInputStream(snapshot));
        if (read.isNewsTo(storage.state())) {
            store(() -> storage.replace(read));
            replicated.publish(read);
        }
    }

    private void apply(long revision, byte[] entry) throws IOException {
        GroupState now = replicated.state();
        if (revision <= now.revision()) {
            return;
        }
        if (revision != now.revision() + 1) {
            throw new IOException("entry " + revision + " after " + now.revision());
        }
        GroupState next = now.apply(entry).orElseThrow(() -> new IOException("entry that does not fit"));
        store(() -> storage.append(next, entry));
        replicated.publish(next, entry);
    }

    private void refused(HostId voter, Refused refused) {
        if (refused.code().equals(Refused.NOT_READY)) {
            named(voter, refused);
            return;
        }
        if (refused.code().equals(Refused.NOT_A_MEMBER)) {
            fedAt = System.nanoTime(); // that leader is not lost: this host is out
        }
        if (state != FeedState.REFUSED) {
            LOG.info("Host {} refuses to feed this host: {}", voter, refused.code());
        }
        now(FeedState.REFUSED, null);
    }

    /** Who voted, as far as this host knows, may say who votes now, if it knows no less. */
    private void named(HostId voter, Refused refused) {
        GroupState known = replicated.state();
        if (refused.revision() < known.revision()) {
            return;
        }
        Set<HostId> members = new HashSet<>(refused.voters());
        members.removeIf(host -> !known.has(host));
        LOG.debug("Host {} does not feed, and names {}", voter, members);
        feeders.name(members);
    }

    private void now(FeedState next, @Nullable HostId voter) {
        if (state != next || !Objects.equals(source, voter)) {
            state = next;
            source = voter;
            changed.run();
        }
    }

    private boolean isClosed() {
        synchronized (lock) {
            return closed;
        }
    }

    private boolean take(@Nullable Channel open) {
        synchronized (lock) {
            channel = open;
            return !closed;
        }
    }

    /** Ends the thread and closes the storage. */
    @Override
    public void close() throws IOException {
        synchronized (lock) {
            closed = true;
            if (channel != null) {
                channel.close();
            }
        }
        loop.close(Duration.ofSeconds(5));
        storage.close();
    }
}
