package org.bowline.testkit;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Set;

/**
 * Tracks a module's threads, so that a test can wait for them to exit before it deletes a directory they write to. Not
 * thread-safe.
 */
public final class ModuleThreads {
    private final String name;
    private List<Thread> started = List.of();

    /** @param name the name prefix of the module's threads */
    public ModuleThreads(String name) {
        this.name = name;
    }

    /** Starts the module and records the threads that it starts. */
    public void track(Runnable start) {
        Set<Thread> others = Thread.getAllStackTraces().keySet();
        start.run();
        started = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name))
                .filter(thread -> !others.contains(thread))
                .toList();
    }

    /** Waits until the recorded threads have terminated. */
    public void awaitEnd() {
        await().until(() -> started.stream().noneMatch(Thread::isAlive));
    }
}
