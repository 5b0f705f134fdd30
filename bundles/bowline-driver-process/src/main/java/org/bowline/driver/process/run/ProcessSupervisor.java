package org.bowline.driver.process.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.bowline.base.thread.NamedThreads;
import org.bowline.driver.process.run.OneShotCommand.Outcome;
import org.bowline.driver.process.run.ProcessSpec.Stop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the one process of this host running as its spec says. The process does not end with the supervisor: the next
 * one of the same folder finds it again.
 *
 * <p>Safe for use by any thread. Owns the thread {@code bowline-process} while there is a process, or is to be one.
 */
public final class ProcessSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessSupervisor.class);
    private static final Duration LAST = Duration.ofSeconds(10); // for what is killed to be gone

    private final ProcessRecords records;
    private final ProcessLog log;
    private final ProcessReconciler reconciler; // steps are made by the thread alone
    // Guarded by this.
    private Optional<ProcessSpec> wanted = Optional.empty();
    private boolean woken;
    private boolean retired; // nothing is started any more
    private boolean closed; // and the thread ends
    private @Nullable Thread thread;

    /**
     * Leaves alone what runs, until {@link #run} or {@link #stop} is called.
     *
     * @param folder of its own: {@code log}, {@code process.json}, {@code commands}
     */
    public ProcessSupervisor(Path folder, SupervisionPolicy limits) throws IOException {
        records = new ProcessRecords(folder);
        records.endCommands();
        log = new ProcessLog(new ProcessOutputFile(folder.resolve("log")), limits);
        reconciler = new ProcessReconciler(records, log, limits);
    }

    /**
     * Runs that from now on.
     *
     * @return how far it is after the first step, which takes a moment
     * @throws IOException if this supervisor was ended: the next one runs it
     */
    public synchronized RoleState run(ProcessSpec spec) throws IOException {
        if (retired) {
            throw new IOException("this part of the agent is being replaced");
        }
        wanted = Optional.of(spec);
        wake();
        await(() -> reconciler.status().isOf(spec), LAST);
        return reconciler.status().state();
    }

    /** What is wrong now. */
    public Optional<Complaint> complaint() {
        return reconciler.status().complaint();
    }

    /** The provider of the process that was started last; empty if that is known to have ended. */
    public Optional<Digest> runningContent() throws IOException {
        return records.read().map(kept -> new Digest(kept.content()));
    }

    /** The last lines of the log that follow the cursor, without the secret. */
    public LogPage logs(int lines, String after, String secret) throws IOException {
        return log.read(lines, after, secret);
    }

    /**
     * Runs a command beside the process, and waits for its end.
     *
     * @param name of its files: no other with the same name may run
     * @param secret is not shown from what it says
     * @throws IOException if it fails, with what it said
     */
    public void runCommand(PreparedCommand command, Path folder, String name, String secret) throws IOException {
        Files.createDirectories(folder);
        Outcome outcome = new OneShotCommand(command, folder, records, name, secret).await();
        if (!outcome.success()) {
            throw new IOException("its command " + outcome.message());
        }
    }

    /**
     * Ends the process, and waits until nothing of it is left.
     *
     * @throws IOException if something cannot be ended
     */
    public synchronized void stop() throws IOException {
        wanted = Optional.empty();
        if (thread == null && !reconciler.isBusy()) {
            return;
        }
        wake();
        await(() -> thread == null, Stop.LONGEST.plus(LAST));
        if (reconciler.isBusy()) {
            throw new IOException("this part of the agent was replaced before all had ended");
        }
    }

    /** The same, and nothing can be started any more. */
    public synchronized void end() throws IOException {
        retired = true;
        stop();
    }

    /** Deletes its log, and what commands have said; nothing runs any more. */
    public void erase() throws IOException {
        records.erase();
        log.erased();
    }

    /** Ends the thread; the process runs on. */
    public synchronized void detach() throws IOException {
        retired = true;
        closed = true;
        notifyAll();
        await(() -> thread == null, LAST);
        reconciler.detach();
    }

    /** Waits until the thread has come that far. */
    private void await(BooleanSupplier reached, Duration longest) throws IOException {
        long end = System.nanoTime() + longest.toNanos();
        try {
            while (!reached.getAsBoolean()) {
                long left = (end - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    throw new IOException("the process cannot be supervised in time");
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
            Optional<ProcessSpec> spec = takeWanted();
            try {
                reconciler.step(spec);
            } catch (IOException e) {
                reconciler.stepFailed(spec, e);
            } catch (RuntimeException e) {
                LOG.error("A round of supervising the process failed; the next follows", e);
            }
            more = rest(spec);
        }
    }

    private synchronized Optional<ProcessSpec> takeWanted() {
        woken = false;
        return wanted;
    }

    /** Waits until there is something to do; whether there will ever be. */
    private synchronized boolean rest(Optional<ProcessSpec> seen) {
        notifyAll(); // whoever waits for this step
        try {
            if (!woken && !closed && reconciler.isBusy()) {
                wait(reconciler.pause().toMillis());
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        boolean more = !closed && (reconciler.isBusy() || !wanted.equals(seen));
        if (!more) {
            thread = null;
            notifyAll();
        }
        return more;
    }
}
