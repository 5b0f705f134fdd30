package org.bowline.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailedComponentRestarterTest {
    private final FakeModules karaf = new FakeModules("bowline-a/1", "bowline-b/1", "bowline-c/1");
    private final FakeTime time = new FakeTime();
    private final FailedComponentRestarter failed = new FailedComponentRestarter(karaf, time, Path.of("/srv/agent"));

    private String retry() {
        return failed.retry(karaf.snapshot(Set.of()));
    }

    @Test
    void restartsAFailedComponentButNotItsDependants() {
        karaf.failures.put("bowline-a/1", "No space left on device");
        karaf.failures.put("bowline-b/1", "Unable to get service for reference $001");

        assertThat(retry()).startsWith("No space left on device");

        assertThat(karaf.restarted).containsExactly("org.bowline.a/Component");
    }

    @Test
    void restartsDependantsOnceTheCauseIsFixed() {
        karaf.failures.put("bowline-b/1", "Unable to get service for reference $001");

        assertThat(retry()).isEmpty();

        assertThat(karaf.restarted).containsExactly("org.bowline.b/Component");
    }

    @Test
    void backsOffButNeverGivesUp() {
        karaf.failures.put("bowline-a/1", "No space left on device");
        for (int second = 0; second < 60; second++) {
            retry();
            time.pass(1);
        }

        assertThat(karaf.restarted).hasSizeBetween(6, 9);

        karaf.failures.clear();
        assertThat(retry()).isEmpty();
        karaf.failures.put("bowline-a/1", "another reason");
        karaf.restarted.clear();
        retry();

        assertThat(karaf.restarted).as("the backoff is reset after a recovery").hasSize(1);
    }
}
