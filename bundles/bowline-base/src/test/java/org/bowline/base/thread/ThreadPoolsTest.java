package org.bowline.base.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadPoolsTest {
    private final BlockingQueue<Throwable> reported = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((failed, cause) -> reported.add(cause));
        return thread;
    });

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void aRepeatedTaskRunsAgainAfterItFails() throws InterruptedException {
        ThreadPools.repeat(timer, ThreadPoolsTest::fail, Duration.ZERO, Duration.ofMillis(1));

        assertThat(reported.poll(1, TimeUnit.MINUTES)).as("first run").hasMessage("broken");
        assertThat(reported.poll(1, TimeUnit.MINUTES)).as("second run").hasMessage("broken");
    }

    @Test
    void theFailureOfADelayedTaskIsReported() throws InterruptedException {
        ThreadPools.schedule(timer, ThreadPoolsTest::fail, Duration.ZERO);

        assertThat(reported.poll(1, TimeUnit.MINUTES)).hasMessage("broken");
    }

    @Test
    void anAwaitedPoolFinishesQueuedTasksAfterShutdownAndRejectsNewOnes() throws Exception {
        ExecutorService pool = ThreadPools.awaited("bowline-test", 1);
        CompletableFuture<Void> released = new CompletableFuture<>();
        pool.execute(released::join);
        Future<String> queued = pool.submit(() -> "done");

        pool.shutdown();
        released.complete(null);

        assertThat(queued.get(1, TimeUnit.MINUTES)).isEqualTo("done");
        assertThatThrownBy(() -> pool.submit(() -> "late")).isInstanceOf(RejectedExecutionException.class);
    }

    private static void fail() {
        throw new IllegalStateException("broken");
    }
}
