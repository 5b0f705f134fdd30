package org.bowline.content.sync;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Kind;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * Lets one large transfer run at a time, the most urgent one. Two at once would only share the link, and both would end
 * late. All hosts use the same order, so the hosts of a chain work on the same content. Safe for use by any thread.
 */
final class BulkScheduler {
    /** The most urgent kind comes first. */
    enum Urgency {
        /** A release or a provider, which a rollout or a cluster waits for. */
        CODE,
        /** Anything else that was uploaded on a leader. */
        UPLOADED,
        /** Content that a follower brought. If that host is slow, it must not hold up the rest. */
        BROUGHT,
        /** An upload that is still running. */
        UNFINISHED;

        /** How urgent a listed item is in a group with these voters. */
        static Urgency of(CatalogItem item, Set<HostId> voters) {
            if (!voters.contains(item.addedOn())) {
                return BROUGHT;
            }
            return item.kind() == Kind.AGENT || item.kind() == Kind.PROVIDER ? CODE : UPLOADED;
        }
    }

    /**
     * One transfer. Among equally urgent ones the smallest comes first.
     *
     * @param size bytes of the whole content
     * @param key names the content, in the same way on all hosts
     */
    record Job(Urgency urgency, long size, String key) {}

    private static final Comparator<Job> ORDER =
            Comparator.comparing(Job::urgency).thenComparingLong(Job::size).thenComparing(Job::key);

    // Guarded by this.
    private final Queue<Job> jobs = new PriorityQueue<>(ORDER);
    private @Nullable Job running;

    /** The job waits from now on, until it is removed. */
    synchronized void add(Job job) {
        jobs.add(job);
    }

    /** Waits at most that long until it is the job's turn; answers whether it is. */
    synchronized boolean awaitTurn(Job job, Duration limit) throws InterruptedException {
        if (!mayRun(job)) {
            TimeUnit.NANOSECONDS.timedWait(this, limit.toNanos());
        }
        if (mayRun(job)) {
            running = job;
        }
        return running == job;
    }

    private boolean mayRun(Job job) {
        if (running == job && !isFirst(job)) {
            running = null; // it has stopped asking for chunks, and gives way now
            notifyAll();
        }
        return running == job || running == null && isFirst(job);
    }

    /** Whether no other job is more urgent. If one is, the running job ends what it has asked for and waits again. */
    synchronized boolean isFirst(Job job) {
        return jobs.peek() == job;
    }

    /** The new job takes the place of the old one, and has the turn if that had it. */
    synchronized void replace(Job old, Job job) {
        add(job);
        if (running == old) {
            running = job;
        }
        remove(old);
    }

    synchronized void remove(Job job) {
        jobs.removeIf(other -> other == job);
        if (running == job) {
            running = null;
        }
        notifyAll();
    }
}
