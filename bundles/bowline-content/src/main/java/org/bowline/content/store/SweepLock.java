package org.bowline.content.store;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.bowline.api.content.Digest;

/**
 * Prevents the garbage collector from deleting files that a writer has just stored or relies on. Writers share the
 * lock. The garbage collector takes it exclusively, while it deletes manifests.
 */
final class SweepLock {
    /** An action that runs under the lock. */
    interface Work<T> {
        T run() throws IOException;
    }

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

    private final Set<Digest> fresh = ConcurrentHashMap.newKeySet(); // manifests stored since the sweep began
    private volatile boolean sweeping;

    <T> T store(Digest digest, Work<T> work) throws IOException {
        return store(Set.of(digest), work);
    }

    <T> T store(Set<Digest> digests, Work<T> work) throws IOException {
        lock.readLock().lock();
        try {
            if (sweeping) {
                fresh.addAll(digests);
            }
            return work.run();
        } finally {
            lock.readLock().unlock();
        }
    }

    <T> T exclusively(Work<T> work) throws IOException {
        lock.writeLock().lock();
        try {
            return work.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Marks the start or end of a sweep. During a sweep, the digests of all stored manifests are recorded. */
    void sweeping(boolean now) throws IOException {
        exclusively(() -> {
            sweeping = now;
            fresh.clear();
            return now;
        });
    }

    boolean isFresh(Digest manifest) {
        return fresh.contains(manifest);
    }
}
