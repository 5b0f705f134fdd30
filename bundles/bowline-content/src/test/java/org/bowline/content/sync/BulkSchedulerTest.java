package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bowline.content.sync.BulkScheduler.Job;
import org.bowline.content.sync.BulkScheduler.Urgency;
import org.junit.jupiter.api.Test;

class BulkSchedulerTest {
    private final BulkScheduler scheduler = new BulkScheduler();

    private Job added(Urgency urgency, long size) {
        Job job = new Job(urgency, size, "key");
        scheduler.add(job);
        return job;
    }

    private boolean runs(Job job) throws InterruptedException {
        return scheduler.awaitTurn(job, Duration.ZERO);
    }

    @Test
    void ordersCodeFirstThenUploadsBySizeThenContentFromFollowers() throws InterruptedException {
        Job joined = added(Urgency.FROM_FOLLOWER, 1);
        Job large = added(Urgency.UPLOADED, 100);
        Job small = added(Urgency.UPLOADED, 10);
        Job release = added(Urgency.CODE, 1000);

        for (Job job : new Job[] {release, small, large}) {
            assertThat(runs(joined)).isFalse();
            assertThat(runs(job)).isTrue();
            scheduler.remove(job);
        }
        assertThat(runs(joined)).isTrue();
    }

    @Test
    void aMoreUrgentJobStartsOnceTheRunningOneYields() throws InterruptedException {
        Job large = added(Urgency.UPLOADED, 100);
        assertThat(runs(large)).isTrue();

        Job release = added(Urgency.CODE, 1000);

        assertThat(scheduler.isFirst(large)).isFalse();
        assertThat(runs(release)).isFalse();
        assertThat(runs(large)).isFalse();
        assertThat(runs(release)).isTrue();
    }
}
