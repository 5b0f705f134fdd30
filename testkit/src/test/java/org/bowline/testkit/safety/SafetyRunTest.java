package org.bowline.testkit.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.bowline.api.operation.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Execution(ExecutionMode.CONCURRENT)
class SafetyRunTest {
    /** A database in memory, in which each of several actions breaks one guarantee. */
    private static final class FlawedSite implements SafetyTarget {
        private final Set<Long> rows = ConcurrentHashMap.newKeySet();
        private final Set<SafetyAction> performed = ConcurrentHashMap.newKeySet();

        @Override
        public void perform(SafetyAction action, RandomGenerator random, DataHistory history) throws IOException {
            performed.add(action);
            switch (action) {
                case ETCD_RESTORE -> rows.remove(1L);
                case RESET -> {
                    history.confirmReset("old");
                    rows.clear();
                }
                case UPGRADE -> throw new IOException("refused");
                default -> {}
            }
        }

        @Override
        public void repair() {
            performed.remove(SafetyAction.POWER_CUT_ONE);
        }

        @Override
        public void checkpoint() {}

        @Override
        public void write(long row) throws IOException {
            failAfter(SafetyAction.POWER_CUT_ONE);
            rows.add(row);
        }

        @Override
        public Set<Long> read() {
            return rows;
        }

        @Override
        public List<Operation> operations() {
            Operation.Status status =
                    performed.contains(SafetyAction.MOVE) ? Operation.Status.IN_PROGRESS : Operation.Status.COMPLETED;
            return List.of(new Operation(
                    "1",
                    "volume",
                    "Move",
                    status,
                    Instant.EPOCH,
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty()));
        }

        @Override
        public boolean reportsHealthy() {
            return true;
        }

        @Override
        public List<String> writers() {
            return performed.contains(SafetyAction.PARTITION) ? List.of("a", "b") : List.of("a");
        }

        @Override
        public List<String> frozen() {
            return performed.contains(SafetyAction.KILL_AGENT) ? List.of("a") : List.of();
        }

        @Override
        public List<Listed> snapshots() {
            return List.of(new Listed("new", "first", performed.contains(SafetyAction.HOT_UPDATE) ? 0 : HOSTS));
        }

        @Override
        public void readCopies() throws IOException {
            failAfter(SafetyAction.TAKEOVER);
        }

        private void failAfter(SafetyAction action) throws IOException {
            if (performed.contains(action)) {
                throw new IOException("failed after " + action);
            }
        }
    }

    private static String run(String schedule) {
        StringBuilder history = new StringBuilder();
        new SafetyRun(
                        new FlawedSite(),
                        ActionSchedule.parse(schedule),
                        Duration.ofMillis(1),
                        Duration.ZERO,
                        history::append)
                .run();
        return history.toString();
    }

    @Test
    void aDisturbedSiteMayRefuseAnAction() {
        assertThat(run("1:SNAPSHOT+UPGRADE")).contains("Passed 2 steps, of which 1 were refused");
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD_RESTORE, rows from 1 to 1 are missing",
        "RESET, replaced data keeps a snapshot",
        "TAKEOVER, every listed copy can be read",
        "HOT_UPDATE, keeps a copy",
        "PARTITION, only one writer",
        "KILL_AGENT, no pod is frozen",
        "MOVE, shows why it waits",
        "POWER_CUT_ONE, healthy means",
        "UPGRADE, an intact site accepts"
    })
    void aViolationIsReportedWithItsScheduleAndHistory(String action, String guarantee) {
        assertThatThrownBy(() -> run("1:" + action))
                .hasMessageContainingAll(guarantee, "schedules=1:" + action, "checked");
    }
}
