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
 * Runs one large transfer at a time, the most urgent first. Two concurrent transfers would only share the bandwidth,
 * and both would finish late. All hosts use the same order, so the hosts of a chain work on the same content.
 * Thread-safe.
 */
final class BulkScheduler {
    /** Priority classes, most urgent first. */
    enum Urgency {
        /** A release or a provider, which a rollout or a cluster may be waiting for. */
        CODE,
        /** Anything else that was uploaded on a leader. */
        UPLOADED,
        /** Content that a follower added when it linked. A slow follower must not delay other content. */
        FROM_FOLLOWER,
        /** An upload that is still running. */
        UNFINISHED;

        /** Returns the urgency of a catalog item in a group with these voters. */
        static Urgency of(CatalogItem item, Set<HostId> voters) {
            if (!voters.contains(item.addedOn())) {
                return FROM_FOLLOWER;
            }
            return item.kind() == Kind.AGENT || item.kind() == Kind.PROVIDER ? CODE : UPLOADED;
        }
    }

    /**
     * One transfer. Among equally urgent transfers, the smallest runs first. Jobs are compared by identity, because the
     * same item can be fetched twice.
     */
    static final class Job {
        private final Urgency urgency;
        private final long size; // of the whole item, in bytes
        private final String key; // identifies the item, and is the same on all hosts

        Job(Urgency urgency, long size, String key) {
            this.urgency = urgency;
            this.size = size;
            this.key = key;
        }

        Urgency urgency() {
            return urgency;
        }

        long size() {
            return size;
        }

        String key() {
            return key;
        }
    }

    private static final Comparator<Job> ORDER =
            Comparator.comparing(Job::urgency).thenComparingLong(Job::size).thenComparing(Job::key);

    // Guarded by this.
    private final Queue<Job> jobs = new PriorityQueue<>(ORDER);
    private @Nullable Job running;

    /** Adds the job to the queue, where it stays until it is removed. */
    synchronized void add(Job job) {
        jobs.add(job);
    }

    /** Waits up to the given time for the job's turn, and returns whether the job may run. */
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
            running = null; // the job has stopped requesting chunks and yields its turn
            notifyAll();
        }
        return running == job || (running == null && isFirst(job));
    }

    /**
     * Returns whether this is the most urgent job. If it is not, the job should complete its outstanding requests and
     * then wait for its turn again.
     */
    synchronized boolean isFirst(Job job) {
        return jobs.peek() == job;
    }

    /** Replaces a job. If the old job was running, the new one continues in its place. */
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
