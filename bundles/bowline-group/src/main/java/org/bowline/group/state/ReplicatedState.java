package org.bowline.group.state;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * This host's latest state for one group, plus a tail of recent entries. Both the voter and the feed publish to it, and
 * the revision never decreases. Each outgoing feed reads the tail at its own pace. A reader that falls behind the tail
 * is sent a snapshot instead, so slow readers use no extra memory.
 */
public final class ReplicatedState {
    /** An entry, together with the resulting revision and log hash. */
    public record Fed(long revision, byte[] entry, String logHash) {}

    private static final int TAIL_ENTRIES = 4096;
    private static final int TAIL_BYTES = 4 << 20;
    private static final int MAX_BATCH = 256;

    private final Runnable changed;
    private final Object lock = new Object();
    private volatile GroupState state;
    private volatile boolean closed;
    private final NavigableMap<Long, Fed> tail = new TreeMap<>(); // guarded by lock
    private int tailBytes; // guarded by lock

    /** @param changed called after each change, on the thread that made it; must not block */
    public ReplicatedState(GroupState state, Runnable changed) {
        this.state = state;
        this.changed = changed;
    }

    /** Returns the latest state without blocking. */
    public GroupState state() {
        return state;
    }

    /** Publishes the next state with the entry that produced it. Older states are ignored. */
    public void publish(GroupState next, byte[] entry) {
        synchronized (lock) {
            if (closed || next.revision() <= state.revision()) {
                return;
            }
            if (next.revision() != state.revision() + 1) {
                clearTail();
            } else {
                tail.put(next.revision(), new Fed(next.revision(), entry, next.logHash()));
                tailBytes += entry.length;
                while (tail.size() > TAIL_ENTRIES || (tailBytes > TAIL_BYTES && tail.size() > 1)) {
                    tailBytes -= tail.pollFirstEntry().getValue().entry().length;
                }
            }
            state = next;
            lock.notifyAll();
        }
        changed.run();
    }

    /** Publishes a full state, such as a snapshot, if it {@link GroupState#supersedes is newer}. */
    public void publish(GroupState next) {
        synchronized (lock) {
            if (closed || !next.supersedes(state)) {
                return;
            }
            clearTail();
            state = next;
            lock.notifyAll();
        }
        changed.run();
    }

    /**
     * Returns a batch of entries after the revision, waiting until at least one is available.
     *
     * @return empty if the revision is older than the tail and a snapshot is needed; an empty list on timeout
     */
    public Optional<List<Fed>> after(long revision, Duration limit) throws InterruptedException {
        synchronized (lock) {
            long deadline = System.nanoTime() + limit.toNanos();
            while (!closed && state.revision() <= revision) {
                long left = (deadline - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    return Optional.of(List.of());
                }
                lock.wait(left);
            }
            if (closed) {
                return Optional.of(List.of());
            }
            if (tail.isEmpty() || tail.firstKey() > revision + 1) {
                return Optional.empty();
            }
            return Optional.of(tail.tailMap(revision, false).values().stream()
                    .limit(MAX_BATCH)
                    .toList());
        }
    }

    /**
     * Whether this host's log had the given hash at the given revision. Returns false if the revision is older than the
     * tail. A follower whose log differs, for example because it followed a copy of the leader, needs a snapshot.
     */
    public boolean contains(long revision, String logHash) {
        synchronized (lock) {
            if (revision == state.revision()) {
                return logHash.equals(state.logHash());
            }
            Fed next = tail.get(revision + 1);
            return next != null && GroupState.hash(logHash, next.entry()).equals(next.logHash());
        }
    }

    /** Wakes all waiting threads and ignores further updates. */
    public void close() {
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
        }
    }

    public boolean isClosed() {
        return closed;
    }

    private void clearTail() {
        tail.clear();
        tailBytes = 0;
    }
}
