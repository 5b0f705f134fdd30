package org.bowline.base.operation;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ReconcileLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the operations that this node owns, and takes over those whose owner is not ready; see {@link ActingNode}.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-KIND-runner}, which only waits for changes while no operation is
 * running, and one {@code bowline-KIND-step} thread for each running attempt. Whoever starts the runner must close it.
 */
public final class OperationRunner<T> implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(OperationRunner.class);
    private static final Duration TICK = Duration.ofMillis(250); // no event announces a deadline or a lost quorum
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final OperationLog<T> log;
    private final StepAction<T> action;
    private final Timing timing;
    private final ReconcileLoop loop;
    private final Map<String, StepExecution<T>> executions = new ConcurrentHashMap<>(); // by subject
    private final Map<String, Thread> workers = new ConcurrentHashMap<>(); // by subject
    private final Map<HostId, Long> absentSince = new HashMap<>(); // confined to the loop's thread
    private volatile Subscription watch = () -> {};
    private boolean closed; // guarded by this

    /** Creates a runner with the default timing, without starting it. */
    public OperationRunner(OperationLog<T> log, StepAction<T> action) {
        this(log, action, Timing.DEFAULT);
    }

    /** Creates a runner without starting it. */
    public OperationRunner(OperationLog<T> log, StepAction<T> action, Timing timing) {
        this.log = log;
        this.action = action;
        this.timing = timing;
        loop = new ReconcileLoop("bowline-" + log.type.kind() + "-runner", this::round);
    }

    /** Resumes the stored operations, and performs new ones, in the background. Call it at most once. */
    public void start() {
        watch = log.watch(loop::wake);
        loop.start();
    }

    /**
     * Makes one attempt on the calling thread, without waiting for the backoff. Use it instead of {@link #start} to go
     * through an operation step by step.
     *
     * @return false if the subject has no running operation that this node may perform
     * @throws IOException if the store fails. An error of the step is recorded, not thrown
     */
    public boolean attempt(String subject) throws IOException {
        discardEndedExecutions();
        Optional<Run<T>> run = log.running(subject).filter(this::mayPerform);
        if (run.isPresent()) {
            execution(run.get()).attempt();
        }
        return run.isPresent();
    }

    private Duration round() {
        discardEndedExecutions();
        executions.values().forEach(execution -> execution.latestAttempt().ifPresent(FencedAttempt::enforce));
        List<Run<T>> running = log.all().stream().filter(run -> !run.finished()).toList();
        Duration delay = running.isEmpty() && workers.isEmpty() ? ReconcileLoop.IDLE : TICK;
        for (Run<T> run : running) {
            if (!workers.containsKey(run.subject()) && mayPerform(run)) {
                StepExecution<T> execution = execution(run);
                Duration untilDue = execution.untilDue();
                if (untilDue.isZero()) {
                    startWorker(run.subject(), execution);
                } else {
                    delay = ReconcileLoop.min(delay, untilDue);
                }
            }
        }
        takeOver(running);
        return delay;
    }

    private boolean mayPerform(Run<T> run) {
        HostId self = log.nodes.self();
        return run.progress().owner().equals(self) && log.nodes.ready().contains(self);
    }

    private StepExecution<T> execution(Run<T> run) {
        return executions.computeIfAbsent(run.subject(), subject -> new StepExecution<>(log, action, timing, run));
    }

    private void discardEndedExecutions() {
        executions
                .entrySet()
                .removeIf(one -> !workers.containsKey(one.getKey())
                        && one.getValue().permittedRun().isEmpty());
    }

    private synchronized void startWorker(String subject, StepExecution<T> execution) {
        if (!closed) {
            String name = "bowline-" + log.type.kind() + "-step";
            workers.put(subject, NamedThreads.start(name, () -> work(subject, execution)));
        }
    }

    private void work(String subject, StepExecution<T> execution) {
        try {
            execution.attempt();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot record the progress of the operation on {}; will retry: {}", subject, e.toString());
        } finally {
            synchronized (this) { // waits until startWorker has registered this thread
                workers.remove(subject);
            }
            loop.wake();
        }
    }

    private void takeOver(List<Run<T>> running) {
        if (running.isEmpty() || !log.nodes.isFirst()) {
            absentSince.clear();
            return;
        }
        List<HostId> ready = log.nodes.ready();
        List<Run<T>> orphans = running.stream()
                .filter(run -> !ready.contains(run.progress().owner()))
                .toList();
        absentSince
                .keySet()
                .retainAll(orphans.stream().map(run -> run.progress().owner()).toList());
        try {
            for (Run<T> run : orphans) {
                HostId owner = run.progress().owner();
                long since = absentSince.computeIfAbsent(
                        owner, host -> timing.nanoTime().getAsLong());
                if (timing.since(since).compareTo(timing.takeover()) < 0) {
                    continue;
                }
                if (log.update(run, run.progress().withOwner(log.nodes.self()))) {
                    LOG.info("Took over \"{}\" from {}", log.type.title(run), log.nodes.name(owner));
                }
            }
        } catch (IOException e) {
            LOG.debug("Cannot take over operations; will retry: {}", e.toString());
        }
    }

    /** Stops the running steps, and waits for them for a limited time. Their operations resume with the next runner. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        watch.close();
        executions.values().forEach(StepExecution::stop);
        loop.close(STOP_TIMEOUT);
        joinWorkers(timing.stop());
        executions.values().forEach(execution -> execution.latestAttempt().ifPresent(FencedAttempt::interrupt));
        joinWorkers(STOP_TIMEOUT);
        if (!workers.isEmpty()) {
            LOG.warn("The steps of the operations on {} have not stopped yet", workers.keySet());
        }
    }

    private void joinWorkers(Duration timeout) {
        long start = System.nanoTime();
        for (Thread worker : workers.values()) {
            Duration remaining = timeout.minusNanos(System.nanoTime() - start);
            if (remaining.toMillis() > 0) {
                NamedThreads.join(worker, remaining);
            }
        }
    }
}
