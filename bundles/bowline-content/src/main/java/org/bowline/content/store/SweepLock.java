package org.bowline.content.store;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.bowline.api.content.Digest;

/**
 * Keeps the garbage collector from deleting what a writer has just stored, or found and relies on. Writers share the
 * lock; the garbage collector takes it alone, for one directory at a time.
 */
final class SweepLock {
    /** Something that is done under the lock. */
    interface Work<T> {
        T run() throws IOException;
    }

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);

    // Digests, in short, that were stored since the sweep began; guarded by itself.
    private final Set<Long> fresh = new HashSet<>();
    private volatile boolean sweeping;

    <T> T store(Digest digest, Work<T> work) throws IOException {
        return store(Set.of(digest), work);
    }

    <T> T store(Set<Digest> digests, Work<T> work) throws IOException {
        lock.readLock().lock();
        try {
            if (sweeping) {
                synchronized (fresh) {
                    digests.forEach(digest -> fresh.add(DigestSet.shorten(digest.hex())));
                }
            }
            return work.run();
        } finally {
            lock.readLock().unlock();
        }
    }

    <T> T alone(Work<T> work) throws IOException {
        lock.writeLock().lock();
        try {
            return work.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** While a sweep runs, all digests are remembered that are stored. */
    void sweeping(boolean now) throws IOException {
        alone(() -> {
            sweeping = now;
            synchronized (fresh) {
                fresh.clear();
            }
            return now;
        });
    }

    boolean isFresh(long digest) {
        synchronized (fresh) {
            return fresh.contains(digest);
        }
    }
}
