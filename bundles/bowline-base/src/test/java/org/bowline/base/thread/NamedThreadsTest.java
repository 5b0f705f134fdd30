package org.bowline.base.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NamedThreadsTest {
    private final CompletableFuture<Thread> running = new CompletableFuture<>();

    private void awaitCollection(WeakReference<?> owner) throws Exception {
        Thread thread = running.get(1, TimeUnit.MINUTES);
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return !thread.isAlive() && owner.refersTo(null);
        });
        assertThat(thread.getName()).isEqualTo("bowline-test"); // keeps the thread reachable until here
    }

    @Test
    void aFinishedThreadDoesNotRetainItsTask() throws Exception {
        awaitCollection(runTask());
    }

    private WeakReference<Runnable> runTask() {
        Runnable task = () -> running.complete(Thread.currentThread());
        NamedThreads.start("bowline-test", task);
        return new WeakReference<>(task);
    }

    @Test
    void aFinishedThreadDoesNotRetainItsReconcileLoop() throws Exception {
        awaitCollection(runLoop());
    }

    private WeakReference<ReconcileLoop> runLoop() throws Exception {
        try (ReconcileLoop loop = new ReconcileLoop("bowline-test", () -> {
            running.complete(Thread.currentThread());
            return ReconcileLoop.IDLE;
        })) {
            loop.start();
            running.get(1, TimeUnit.MINUTES);
            return new WeakReference<>(loop);
        }
    }
}
