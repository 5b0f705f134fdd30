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
 * Follows the feed from any reachable voter, storing each entry and then publishing it. Owns the thread
 * {@code bowline-feed}.
 */
public final class FeedFollower implements Closeable {
    /**
     * The group to follow and the hosts to request its feed from.
     *
     * @param link this host's link number
     * @param voters supplies the voters in the latest state; only these hosts may send the feed or name their
     *     successors
     */
    public record Target(
            HostId self, String group, long generation, long link, Peers peers, Supplier<Set<HostId>> voters) {}

    private interface Step {
        void run() throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(FeedFollower.class);
    private static final int MAX_STATE = 32 << 20; // bytes; loading needs about three times as much heap
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final long INITIAL_BACKOFF = 100; // ms
    private static final long MAX_BACKOFF = 2000; // ms
    private static final long SYNC_INTERVAL = Duration.ofMillis(200).toNanos();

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
    private volatile long fedAt = System.nanoTime(); // when data last arrived, or when the follower was created
    private final FeedSources feeders; // feed thread only
    private long pause = INITIAL_BACKOFF; // feed thread only
    private long syncedAt; // feed thread only
    private String lastError = ""; // feed thread only

    /** @param changed called when the source or {@link #state} changes; must not block */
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

    /** Returns the voter that is currently sending the feed to this host. */
    public Optional<HostId> source() {
        return Optional.ofNullable(source);
    }

    /** Returns how long this host has been without a feed, or empty if it is connected. */
    public Optional<Duration> lost() {
        return source == null ? Optional.of(Duration.ofNanos(System.nanoTime() - fedAt)) : Optional.empty();
    }

    private Duration round() {
        boolean succeeded = tryAllSources() && lastError.isEmpty();
        pause = succeeded ? INITIAL_BACKOFF : Math.min(pause * 2, MAX_BACKOFF);
        return Duration.ofMillis(pause);
    }

    /** Tries each voter once, including any discovered along the way. Returns whether any of them sent data. */
    private boolean tryAllSources() {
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

    /** Follows one voter until the connection closes. Returns whether the voter sent any data. */
    private boolean follow(HostId voter) {
        boolean fed = false;
        try (Channel open = target.peers().open(voter, FeedFrame.PROTOCOL)) {
            if (!setChannel(open)) {
                return false;
            }
            open.readTimeout(READ_TIMEOUT);
            greet(open);
            for (Optional<FeedFrame> frame = FeedFrame.read(open); frame.isPresent(); frame = FeedFrame.read(open)) {
                FeedFrame next = frame.get();
                if (next.kind() == FeedFrame.REFUSED) {
                    refused(voter, Json.read(next.payload(), Refused.class));
                    return false;
                }
                if (!fed) {
                    feeders.begin(voter);
                } else if (!feeders.has(voter)) {
                    throw new IOException("the feed source is no longer a voter");
                }
                apply(voter, next, open);
                fed = true;
                fedAt = System.nanoTime();
                if (source == null) {
                    setState(FeedState.CONNECTED, voter);
                }
            }
        } catch (IOException | RuntimeException | Error e) { // for example, if thread creation fails
            LOG.debug("Cannot receive the feed from {}", voter, e);
        } finally {
            setChannel(null);
        }
        if (state != FeedState.REFUSED || fed) {
            setState(replicated.state().has(target.self()) ? FeedState.SEARCHING : FeedState.REFUSED, null);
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
                runOrWarn(() -> apply(revision, entry));
            }
            case FeedFrame.SNAPSHOT -> {
                byte[] whole = snapshot(frame, from);
                runOrWarn(() -> apply(whole));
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
                // ignore frame types from newer releases
            }
        }
        if (from.input().available() == 0 || System.nanoTime() - syncedAt > SYNC_INTERVAL) {
            runOrWarn(storage::sync);
            syncedAt = System.nanoTime();
        }
    }

    private static byte[] snapshot(FeedFrame first, Channel from) throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        FeedFrame next = first;
        while (next.payload().length > 0) {
            if (whole.size() > MAX_STATE) {
                throw new IOException("the snapshot is larger than " + MAX_STATE + " bytes");
            }
            whole.write(next.payload());
            next = FeedFrame.read(from)
                    .filter(frame -> frame.kind() == FeedFrame.SNAPSHOT)
                    .orElseThrow(() -> new IOException("the snapshot is truncated"));
        }
        return whole.toByteArray();
    }

    /** Runs the step and logs a warning if it fails, which indicates a disk error or an outdated release. */
    private void runOrWarn(Step step) throws IOException {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            warn("Cannot apply the changes from the feed; requesting them again", e);
            throw e;
        }
    }

    /**
     * Runs a storage step, logging any failure and continuing. The change must be applied even if it cannot be stored,
     * because it may remove a member.
     */
    private void store(Step step) {
        try {
            step.run();
            lastError = "";
        } catch (IOException e) {
            warn("Cannot store the changes from the feed; retrying", e);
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
        if (read.supersedes(storage.state())) {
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
            throw new IOException("entry " + revision + " does not follow revision " + now.revision());
        }
        GroupState next = now.apply(entry).orElseThrow(() -> new IOException("the entry's preconditions do not hold"));
        store(() -> storage.append(next, entry));
        replicated.publish(next, entry);
    }

    private void refused(HostId voter, Refused refused) {
        if (refused.code().equals(Refused.NOT_READY)) {
            onRedirect(voter, refused);
            return;
        }
        if (refused.code().equals(Refused.NOT_A_MEMBER)) {
            fedAt = System.nanoTime(); // the leader is reachable, but this host was removed
        }
        if (state != FeedState.REFUSED) {
            LOG.info("Host {} refused to send the feed to this host: {}", voter, refused.code());
        }
        setState(FeedState.REFUSED, null);
    }

    /** Accepts a voter list from a known voter, unless the sender has an older revision than this host. */
    private void onRedirect(HostId voter, Refused refused) {
        GroupState known = replicated.state();
        if (refused.revision() < known.revision()) {
            return;
        }
        Set<HostId> members = new HashSet<>(refused.voters());
        members.removeIf(host -> !known.has(host));
        LOG.debug("Host {} is not ready to send the feed and redirected this host to {}", voter, members);
        feeders.name(members);
    }

    private void setState(FeedState next, @Nullable HostId voter) {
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

    private boolean setChannel(@Nullable Channel open) {
        synchronized (lock) {
            channel = open;
            return !closed;
        }
    }

    /** Stops the thread and closes the storage. */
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
