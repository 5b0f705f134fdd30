package org.bowline.group;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GroupReconcilerTest {
    private final AtomicInteger rounds = new AtomicInteger();

    private void round() throws IOException {
        switch (rounds.incrementAndGet()) {
            case 1 -> throw new IOException("disk full");
            case 2 -> throw new IllegalStateException("unexpected error");
            case 3 -> throw new OutOfMemoryError("unable to create native thread");
            default -> {
                // succeeds
            }
        }
    }

    @Test
    void keepsRunningAfterAnyException() {
        GroupReconciler reconciler = new GroupReconciler(this::round);

        reconciler.start();

        await().until(() -> rounds.get() > 3);
        reconciler.close();
    }
}
