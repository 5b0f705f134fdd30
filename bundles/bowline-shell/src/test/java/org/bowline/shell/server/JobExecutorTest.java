package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.base.thread.NamedThreads;
import org.junit.jupiter.api.Test;

class JobExecutorTest {
    private static final int JOBS = 200;

    @Test
    void aJobRunsEvenIfItIsCancelledAtOnce() {
        AtomicInteger runs = new AtomicInteger();
        Runnable job = runs::incrementAndGet;

        try (JobExecutor executor = new JobExecutor(new NamedThreads("bowline-test"))) {
            for (int i = 0; i < JOBS; i++) {
                executor.submit(job).cancel(true);
            }
        }

        assertThat(runs).hasValue(JOBS);
    }
}
