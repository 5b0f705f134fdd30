package org.bowline.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Subscription;
import org.bowline.api.operation.Operation;
import org.bowline.backup.BackupAttempt.State;
import org.junit.jupiter.api.Test;

class BackupAttemptsTest {
    private long estimate;
    private final BackupAttempts attempts = new BackupAttempts(scope -> estimate);
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    private void assertNewest(State state, long bytes) {
        assertThat(attempts.list().get(0))
                .extracting(BackupAttempt::state, BackupAttempt::bytes)
                .containsExactly(state, bytes);
    }

    @Test
    void followsABackupThroughItsSteps() throws IOException {
        attempts.track(BackupScope.SITE, file, out -> {
            assertNewest(State.PREPARING, 0);
            out.write(new byte[10]);
            out.write(1);
            assertNewest(State.WRITING, 11);
            return List.of("shop/data is missing");
        });

        assertNewest(State.WRITTEN, 11);
        assertThat(attempts.list().get(0).gaps()).containsExactly("shop/data is missing");
        assertThat(file.size()).isEqualTo(11);
    }

    @Test
    void showsThatABackupIsBeingReadBack() throws IOException {
        BackupAttempts.Work<List<String>> work = progress -> {
            progress.counting(file).write(1);
            progress.beginVerification();
            assertNewest(State.VERIFYING, 1);
            return List.of();
        };

        attempts.track(BackupScope.SCHEDULED_SITE, work, gaps -> gaps);

        assertNewest(State.WRITTEN, 1);
    }

    @Test
    void theTotalIsKnownFromTheFirstByteUntilItIsExceeded() throws IOException {
        attempts.track(BackupScope.SITE, file, out -> {
            estimate = 100; // the volumes have been prepared
            assertThat(attempts.list().get(0).totalBytes()).isEmpty();
            out.write(new byte[10]);
            assertThat(attempts.list().get(0).totalBytes()).contains(100L);
            out.write(new byte[91]);
            assertThat(attempts.list().get(0).totalBytes()).isEmpty();
            return List.of();
        });
    }

    @Test
    void aSiteBackupIsAnOperationWithItsProgress() throws IOException {
        attempts.track(BackupScope.HOST, file, out -> List.of());
        attempts.track(BackupScope.SCHEDULED_SITE, file, out -> {
            estimate = 200;
            out.write(new byte[50]);
            assertThat(attempts.operations()).singleElement().satisfies(operation -> {
                assertThat(operation.finished()).isFalse();
                assertThat(operation.steps().get(0).title()).contains("25 %");
            });
            return List.of();
        });

        assertThat(attempts.operations()).singleElement().matches(Operation::finished);
    }

    @Test
    void aFailureWithoutAMessageIsStillAFailure() {
        assertThatIOException()
                .isThrownBy(() -> attempts.track(BackupScope.SITE, file, out -> {
                    throw new IOException("");
                }));

        assertNewest(State.FAILED, 0);
    }

    @Test
    void aLongBackupIsNotDisplacedByLaterOnes() throws IOException {
        attempts.track(BackupScope.SCHEDULED_SITE, file, out -> {
            for (int i = 0; i < 20; i++) {
                attempts.track(BackupScope.HOST, file, other -> List.of());
            }
            assertThat(attempts.list()).hasSize(6).anyMatch(BackupAttempt::scheduled);
            return List.of();
        });

        assertThat(attempts.list()).hasSize(5).anyMatch(BackupAttempt::scheduled);
    }

    @Test
    void aWatcherLearnsOfEachStep() throws IOException {
        List<State> seen = new ArrayList<>();
        Subscription watch =
                attempts.watch(() -> seen.add(attempts.list().get(0).state()));

        attempts.track(BackupScope.SITE, file, out -> {
            out.write(1);
            out.write(2);
            return List.of();
        });
        watch.close();

        assertThat(seen).containsExactly(State.PREPARING, State.WRITING, State.WRITTEN);
    }
}
