package org.bowline.volumes.node;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.NamedThreads;

/**
 * Runs at most one task for each host, on its own thread, so that a host that does not respond delays no other.
 *
 * <p>Only one thread may start tasks. The owner must close it.
 */
public final class HostWorkers {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final NamedThreads threads;
    private final Runnable onTaskEnded;
    private final Map<HostId, Thread> running = new ConcurrentHashMap<>();

    public HostWorkers(String threadName, Runnable onTaskEnded) {
        threads = new NamedThreads(threadName);
        this.onTaskEnded = onTaskEnded;
    }

    public boolean isBusy(HostId host) {
        Thread worker = running.get(host);
        return worker != null && worker.isAlive();
    }

    /** Starts a task for a host that is not busy. */
    public void start(HostId host, Runnable task) {
        Thread worker = threads.newThread(() -> {
            try {
                task.run();
            } finally {
                running.remove(host);
                onTaskEnded.run();
            }
        });
        running.put(host, worker);
        worker.start();
    }

    public void close() {
        running.values().forEach(Thread::interrupt);
        running.values().forEach(worker -> NamedThreads.join(worker, STOP_TIMEOUT));
    }
}
