package org.bowline.update.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which keys are trusted while an operator is editing the key files. */
class PublishersTest {
    @TempDir
    Path base;

    @Test
    void aSlowRefreshDoesNotRestoreADeletedKey() throws Exception {
        Path keys = base.resolve("publishers");
        new ReleaseBuilder.Publisher().install(keys, "acme");
        AtomicReference<Runnable> duringRefresh = new AtomicReference<>(() -> {});
        ReleaseVerifier verifier =
                new ReleaseVerifier(new StoredBytes(Map.of()), keys, new StagingFolder(base.resolve("tmp")), () -> {
                    duringRefresh.getAndSet(() -> {}).run();
                    return List.of();
                });
        Thread next = new Thread(verifier::refresh, "next-refresh");
        duringRefresh.set(() -> {
            assertThat(keys.resolve("acme.pem").toFile().delete()).isTrue();
            next.start();
            await().until(() -> hasEndedOrWaits(next));
        });

        verifier.refresh();
        next.join();

        assertThat(verifier.publishers().all()).isEmpty();
    }

    private static boolean hasEndedOrWaits(Thread thread) {
        return Set.of(Thread.State.BLOCKED, Thread.State.TERMINATED).contains(thread.getState());
    }
}
