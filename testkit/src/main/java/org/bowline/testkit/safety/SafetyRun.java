package org.bowline.testkit.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.operation.Operation;

/** Runs one schedule while a client writes rows, and checks the guarantees in {@code docs/data-safety.md}. */
public final class SafetyRun {
    private static final int MAX_OVERLAP = 20; // ticks between the starts of two actions
    private static final int RETRY_TICKS = 30; // a disturbed site may need time to notice a fault
    private static final Duration STATUS_LIMIT = Duration.ofMinutes(2); // to notice a fault
    private static final String WRITES_SUCCEED = "  writes succeed";
    private static final Set<Operation.Status> WAITING = Set.of(Operation.Status.PENDING, Operation.Status.PAUSED);
    private static final Set<SafetyAction> REPLACING =
            Set.of(SafetyAction.RESTORE, SafetyAction.RESET, SafetyAction.ROLLBACK);

    private final SafetyTarget target;
    private final ActionSchedule schedule;
    private final Duration tick;
    private final Duration patience;
    private final DataHistory history;
    private final Map<String, String> loggedOperations = new HashMap<>();
    private final Lock client = new ReentrantLock(true);
    private String lastOutcome = WRITES_SUCCEED; // guarded by client
    private final Set<String> failedOperations = new HashSet<>();
    private List<SafetyTarget.Listed> lastSnapshots = List.of();
    private int refused;

    /**
     * @param tick the time between two writes, which also scales the other delays
     * @param patience how long the site may take to meet a condition
     * @param progress receives each line of the history as it happens
     */
    public SafetyRun(
            SafetyTarget target, ActionSchedule schedule, Duration tick, Duration patience, Consumer<String> progress) {
        this.target = target;
        this.schedule = schedule;
        this.tick = tick;
        this.patience = patience;
        history = new DataHistory(InstantSource.system(), progress);
    }

    /**
     * Runs the schedule once.
     *
     * @throws AssertionError with the schedule and the history, at the first violation
     */
    public void run() {
        ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        try {
            SplittableRandom random = new SplittableRandom(schedule.seed());
            repairAndCheck();
            Future<?> writing = writer.scheduleWithFixedDelay(this::write, 0, tick.toMillis(), TimeUnit.MILLISECONDS);
            awaitNextSecond();
            for (List<SafetyAction> round : schedule.rounds()) {
                eventually("snapshots can be taken", target::checkpoint);
                disturb(round, random);
                checkStatus();
                repairAndCheck();
                assertThat(writing).as("the client").isNotDone();
            }
            int steps = schedule.rounds().stream().mapToInt(List::size).sum();
            history.log("Passed %d steps, of which %d were refused: %s".formatted(steps, refused, schedule));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s%nRepeat with -Dsafety.schedules=%s%n%s".formatted(e.getMessage(), schedule, history), e);
        } finally {
            writer.shutdownNow();
        }
    }

    /** Plans name whole seconds, so no restore excuses the loss of the rows from before this call. */
    private static void awaitNextSecond() {
        long second = Instant.now().getEpochSecond();
        await().until(() -> Instant.now().getEpochSecond() > second);
    }

    private void disturb(List<SafetyAction> round, SplittableRandom random) {
        for (int i = 0; i < round.size(); i++) {
            SafetyAction action = round.get(i);
            RandomGenerator choices = random.split(); // retries must not change the later choices
            int failedBefore = failedOperations.size();
            history.log(action.name());
            if (i == 0) {
                eventually("an intact site accepts " + action, () -> target.perform(action, choices, history));
            } else {
                attempt(action, choices);
            }
            if (random.nextBoolean()) {
                awaitOperations();
                if (i == 0) {
                    assertThat(failedOperations)
                            .as("%s succeeds on an intact site", action)
                            .hasSize(failedBefore);
                }
                if (REPLACING.contains(action)) {
                    checkRowsIfIdle();
                }
            } else if (i < round.size() - 1) {
                pause(random.nextInt(MAX_OVERLAP));
            }
            if (action.isFault() && i == round.size() - 1) {
                pause(choices.nextInt(
                        MAX_OVERLAP)); // otherwise the repair would end the fault before it has any effect
            }
            write();
        }
    }

    private void attempt(SafetyAction action, RandomGenerator choices) {
        long start = System.nanoTime();
        while (true) {
            try {
                target.perform(action, choices, history);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - start > tick.toNanos() * RETRY_TICKS) {
                    history.log("  refused: " + e.getMessage());
                    refused++;
                    return;
                }
                pause(2);
            }
        }
    }

    private void pause(int ticks) {
        try {
            Thread.sleep(tick.toMillis() * ticks);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The run was interrupted", e);
        }
    }

    /** Returns whether the row was acknowledged. */
    private boolean write() {
        client.lock();
        try {
            long row = history.nextRow();
            target.write(row);
            history.acknowledge(row);
            logOutcome(WRITES_SUCCEED);
            return true;
        } catch (IOException e) {
            logOutcome("  writes fail: " + e);
            return false;
        } finally {
            client.unlock();
        }
    }

    private void logOutcome(String outcome) {
        if (!outcome.equals(lastOutcome)) {
            history.log(outcome);
        }
        lastOutcome = outcome;
    }

    /** Checks what must hold even while the faults last. */
    private void checkStatus() {
        awaitOperations();
        Duration limit = Collections.min(List.of(patience, STATUS_LIMIT));
        eventually(
                "healthy means that a request succeeds",
                limit,
                () -> assertThat(!target.reportsHealthy() || write()).isTrue());
        eventually(
                "only one writer is reachable",
                limit,
                () -> assertThat(target.writers()).hasSizeLessThan(2));
        eventually("no pod is frozen", limit, () -> assertThat(target.frozen()).isEmpty());
    }

    private void awaitOperations() {
        eventually(
                "every operation has finished or shows why it waits",
                () -> assertThat(unfinished())
                        .filteredOn(operation -> explanation(operation).isEmpty())
                        .map(operation -> operation.title() + " " + operation.steps())
                        .isEmpty());
    }

    private void repairAndCheck() {
        history.log("repair");
        eventually("the repaired site settles", () -> {
            target.repair();
            assertThat(unfinished()).as("unfinished operations").isEmpty();
            assertThat(write()).as("a write succeeds").isTrue();
            assertThat(target.reportsHealthy()).as("reported as healthy").isTrue();
        });
        checkStatus();
        eventually("the writer is found", () -> assertThat(target.writers()).hasSize(1));
        checkRows();
        eventually("every listed copy can be read", target::readCopies);
        eventually("snapshots are kept", this::checkSnapshots);
    }

    private void checkSnapshots() throws IOException {
        List<SafetyTarget.Listed> snapshots = target.snapshots();
        assertThat(history.abandonedVolumes())
                .as("replaced data keeps a snapshot")
                .isSubsetOf(snapshots.stream().map(SafetyTarget.Listed::volume).toList());
        assertThat(snapshots)
                .as("a snapshot that was on all hosts keeps a copy")
                .noneMatch(snapshot -> snapshot.copies() == 0
                        && lastSnapshots.contains(
                                new SafetyTarget.Listed(snapshot.volume(), snapshot.name(), SafetyTarget.HOSTS)));
        lastSnapshots = snapshots;
    }

    private void checkRows() {
        client.lock();
        try {
            Set<Long> rows = new HashSet<>();
            eventually("the rows can be read", () -> rows.addAll(target.read()));
            history.check(rows);
        } finally {
            client.unlock();
        }
    }

    /** Ends a confirmed loss as early as possible, so that it does not excuse what the round's next action loses. */
    private void checkRowsIfIdle() {
        client.lock();
        try {
            List<Operation> operations = target.operations();
            if (!operations.isEmpty() && operations.stream().allMatch(Operation::finished) && write()) {
                history.check(target.read());
            }
        } catch (IOException e) {
            history.log("  the rows cannot be checked yet: " + e.getMessage());
        } finally {
            client.unlock();
        }
    }

    private List<Operation> unfinished() throws IOException {
        List<Operation> operations = target.operations();
        for (Operation operation : operations) {
            String line = "  %s: %s %s".formatted(operation.title(), operation.status(), explanation(operation));
            if (!line.equals(loggedOperations.put(operation.id(), line))) {
                history.log(line);
            }
            if (operation.status() == Operation.Status.FAILED) {
                failedOperations.add(operation.id());
            }
        }
        return operations.stream().filter(operation -> !operation.finished()).toList();
    }

    private static String explanation(Operation operation) {
        return operation
                .reason()
                .map(Reason::detail)
                .orElseGet(() -> operation.steps().stream()
                        .filter(step -> WAITING.contains(step.status())
                                && !step.message().isEmpty())
                        .map(Operation.Step::message)
                        .collect(Collectors.joining("; ")));
    }

    private interface Check {
        void run() throws IOException;
    }

    private void eventually(String guarantee, Check check) {
        eventually(guarantee, patience, check);
    }

    /** Unlike Awaitility, this accepts a success that took longer than the limit, as the restore of a site can. */
    private void eventually(String guarantee, Duration limit, Check check) {
        long start = System.nanoTime();
        long reportAfter = tick.toNanos() * RETRY_TICKS;
        while (true) {
            try {
                check.run();
                return;
            } catch (IOException | AssertionError e) {
                long waited = System.nanoTime() - start;
                if (waited >= limit.toNanos()) {
                    throw new AssertionError("Violated: " + guarantee + ". " + e.getMessage(), e);
                }
                if (waited >= reportAfter) {
                    history.log("  waiting until %s: %.500s"
                            .formatted(guarantee, String.valueOf(e.getMessage()).replaceAll("\\s+", " ")));
                    reportAfter = waited * 2;
                }
                pause(2);
            }
        }
    }
}
