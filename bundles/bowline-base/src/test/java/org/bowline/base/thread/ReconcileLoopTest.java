package org.bowline.base.thread;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReconcileLoopTest {
    @Test
    void runsAtStartAfterEachDelayAndAfterEachWakeUp() {
        AtomicInteger fastRounds = new AtomicInteger();
        AtomicInteger slowRounds = new AtomicInteger();
        try (ReconcileLoop fast = loop(fastRounds, Duration.ofMillis(1));
                ReconcileLoop slow = loop(slowRounds, Duration.ofHours(1))) {
            fast.start();
            await().until(() -> fastRounds.get() > 3);

            slow.start();
            await().until(() -> slowRounds.get() == 1);
            slow.wake();
            await().until(() -> slowRounds.get() == 2);
        }
    }

    @Test
    void keepsRunningAfterARoundFails() {
        AtomicInteger attempts = new AtomicInteger();
        try (ReconcileLoop loop = new ReconcileLoop("bowline-test", () -> {
            attempts.incrementAndGet();
            throw new IllegalStateException("broken");
        })) {
            loop.start();
            await().until(() -> attempts.get() == 1);
            loop.wake();
            await().until(() -> attempts.get() == 2);
        }
    }

    private ReconcileLoop loop(AtomicInteger counter, Duration delay) {
        return new ReconcileLoop("bowline-test", () -> {
            counter.incrementAndGet();
            return delay;
        });
    }
}
