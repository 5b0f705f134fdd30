package org.bowline.base.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bowline.api.Reason;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.bowline.base.supervisor.OneShotCommand.Outcome;
import org.bowline.base.supervisor.ProcessSpec.Stop;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one process running according to its spec. The process outlives the supervisor, and the next supervisor that
 * uses the same directory adopts it.
 *
 * <p>Thread-safe. Owns the {@code bowline-process} thread while a process is running or should be running.
 */
public final class ProcessSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessSupervisor.class);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10); // time allowed for killed processes to exit

    private final ProcessRecords records;
    private final ProcessLog log;
    private final ProcessReconciler reconciler; // called only by the supervisor thread to run steps
    // Guarded by this.
    private Optional<ProcessSpec> desired = Optional.empty();
    private boolean woken;
    private boolean retired; // no more processes may be started
    private boolean closed; // the supervisor thread should exit
    private @Nullable Thread thread;

    /**
     * Creates a supervisor. An existing process is left untouched until {@link #run} or {@link #stop} is called.
     *
     * @param folder a dedicated directory for {@code log}, {@code process.json} and {@code commands}
     */
    public ProcessSupervisor(Path folder, SupervisionPolicy limits) throws IOException {
        this(folder, limits, ExitCause.LAST_LINE);
    }

    /** Creates a supervisor for a program whose last line does not explain why it has exited. */
    public ProcessSupervisor(Path folder, SupervisionPolicy limits, ExitCause exitCause) throws IOException {
        records = new ProcessRecords(folder);
        records.endCommands();
        log = new ProcessLog(new ProcessOutputFile(folder.resolve("log")), limits);
        reconciler = new ProcessReconciler(records, log, limits, exitCause);
    }

    /**
     * Sets the desired spec and blocks briefly until the first step has run.
     *
     * @return the state after that step
     * @throws IOException if this supervisor has been shut down; its successor will run the process
     */
    public synchronized RoleState run(ProcessSpec spec) throws IOException {
        if (retired) {
            throw new IOException("the module that supervises the process is being replaced");
        }
        desired = Optional.of(spec);
        wake();
        await(() -> reconciler.status().isOf(spec), EXIT_TIMEOUT);
        return reconciler.status().state();
    }

    /**
     * Whether the main process is alive right now, healthy or not. This includes an adopted process, even before
     * {@link #run} is called. Does not block.
     */
    public boolean isRunning() {
        return reconciler.isRunning();
    }

    /** Returns the current health problem, if any. */
    public Optional<Reason> problem() {
        return reconciler.status().problem();
    }

    /** Returns the content of the most recently started process, or empty if that process is known to have exited. */
    public Optional<Digest> runningContent() throws IOException {
        return records.read().map(saved -> new Digest(saved.content()));
    }

    /** Returns the last log lines after the cursor, with the secret masked. */
    public LogPage logs(int lines, String after, String secret) throws IOException {
        return log.read(lines, after, secret);
    }

    /**
     * Runs a command alongside the main process and blocks until it finishes.
     *
     * @param name the base name of its files; must be unique among running commands
     * @param secret the value to mask in its output
     * @throws IOException if the command fails; the message includes its last line of output
     */
    public void runCommand(PreparedCommand command, Path folder, String name, String secret) throws IOException {
        Files.createDirectories(folder);
        Outcome outcome = new OneShotCommand(command, folder, records, name, secret).await();
        if (!outcome.success()) {
            throw new IOException("the command " + outcome.message());
        }
    }

    /**
     * Stops the process and blocks until it has exited completely.
     *
     * @throws IOException if the process cannot be stopped
     */
    public synchronized void stop() throws IOException {
        desired = Optional.empty();
        if (thread == null && !reconciler.isBusy()) {
            return;
        }
        wake();
        await(() -> thread == null, Stop.MAX_TIMEOUT.plus(EXIT_TIMEOUT));
        if (reconciler.isBusy()) {
            throw new IOException("the module that supervises the process was replaced before the process stopped");
        }
    }

    /** Stops the process and prevents any further starts. */
    public synchronized void end() throws IOException {
        retired = true;
        stop();
    }

    /** Deletes the log and the output of all commands. The process must already be stopped. */
    public void erase() throws IOException {
        records.erase();
        log.erased();
    }

    /** Stops the supervisor thread but leaves the process running. */
    public synchronized void detach() throws IOException {
        retired = true;
        closed = true;
        notifyAll();
        await(() -> thread == null, EXIT_TIMEOUT);
        reconciler.detach();
    }

    /** Blocks until the supervisor thread satisfies the condition. */
    private void await(BooleanSupplier reached, Duration timeout) throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            while (!reached.getAsBoolean()) {
                long left = (end - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    throw new IOException("timed out waiting for the process supervisor");
                }
                wait(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the process", e);
        }
    }

    private void wake() {
        woken = true;
        notifyAll();
        if (thread == null) {
            thread = NamedThreads.start("bowline-process", this::supervise);
        }
    }

    private void supervise() {
        boolean more = true;
        while (more) {
            Optional<ProcessSpec> spec = takeDesired();
            try {
                reconciler.step(spec);
            } catch (IOException e) {
                reconciler.stepFailed(spec, e);
            } catch (RuntimeException e) {
                LOG.error("Unexpected error while supervising the process; retrying", e);
            }
            more = awaitNextStep(spec);
        }
    }

    private synchronized Optional<ProcessSpec> takeDesired() {
        woken = false;
        return desired;
    }

    /** Blocks until the next step is due. Returns false if the thread should exit. */
    @SuppressWarnings("WaitNotInLoop") // the loop is in the caller
    private synchronized boolean awaitNextStep(Optional<ProcessSpec> seen) {
        notifyAll(); // wake the callers that are waiting for this step
        try {
            if (!woken && !closed && reconciler.isBusy()) {
                wait(reconciler.pause().toMillis());
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        boolean more = !closed && (reconciler.isBusy() || !desired.equals(seen));
        if (!more) {
            thread = null;
            notifyAll();
        }
        return more;
    }
}
