package org.bowline.base.supervisor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.supervisor.OneShotCommand.Outcome;
import org.bowline.base.supervisor.ProcessRecords.SavedProcess;
import org.bowline.base.supervisor.ProcessSpec.HealthProbe;
import org.bowline.base.supervisor.ProcessStatus.Failure;
import org.bowline.base.thread.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one process with its spec. Each step does as much as it can without blocking:
 *
 * <pre>
 * stopped -> prepared -> running -> backup (upgrades only) -> stopping -> stopped
 *    ^ backoff, if the process exited unexpectedly                            |
 * </pre>
 *
 * <p>Not thread-safe, except for {@link #status} and {@link #isRunning}.
 */
final class ProcessReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessReconciler.class);
    private static final int KILLED = 128 + 9; // by SIGKILL, so the output does not contain the cause
    private static final Duration SHORT_INTERVAL = Duration.ofMillis(50);
    private static final String PREPARE = "prepare";

    private final ProcessRecords records;
    private final SupervisionPolicy limits;
    private final ProcessLog log;
    private final ExitCause exitCause;
    private final Backoff restarts;
    private final UpgradeBackup backup;
    private volatile Optional<RunningProcess> running;
    private Optional<OneShotCommand> preparing = Optional.empty();
    private Optional<ProcessSpec> current = Optional.empty();
    private boolean written; // whether the spec's files are up to date
    private Optional<Failure> failure = Optional.empty(); // cleared once the process is healthy again
    private boolean stepFailed; // suppresses duplicate log messages until a step succeeds
    private volatile ProcessStatus status = ProcessStatus.NOTHING;

    /** Adopts the process that a previous agent left running, without restarting it. */
    ProcessReconciler(ProcessRecords records, ProcessLog log, SupervisionPolicy limits, ExitCause exitCause)
            throws IOException {
        this.records = records;
        this.limits = limits;
        this.log = log;
        this.exitCause = exitCause;
        this.restarts = new Backoff(System::nanoTime, limits.pause(), limits.maxPause());
        this.backup = new UpgradeBackup(records, limits);
        running = adopt();
    }

    private Optional<RunningProcess> adopt() throws IOException {
        long logged = log.output().size(); // earlier output may be that of a process that has failed
        Optional<RunningProcess> recorded = records.read()
                .map(saved -> new RunningProcess(
                        DetachedProcess.adopt(saved.fingerprint()),
                        saved,
                        new LivenessProbe(records, limits.pause(), saved.ready()),
                        logged));
        if (recorded.isEmpty() || !recorded.get().exists()) {
            return Optional.empty();
        }
        LOG.info(
                "Process {} is still running",
                recorded.get().process().fingerprint().pid());
        return recorded;
    }

    boolean isRunning() {
        return running.filter(process -> process.process().alive()).isPresent();
    }

    ProcessStatus status() {
        return status;
    }

    /** Returns the delay until the next step. */
    Duration pause() {
        boolean changing = preparing.isPresent()
                || running.filter(RunningProcess::isStopping).isPresent();
        return changing || log.isFlooded() ? SHORT_INTERVAL : limits.pollInterval();
    }

    /** Whether a process is running or should be running. */
    boolean isBusy() {
        return running.isPresent() || current.isPresent();
    }

    /** Performs the next step towards the desired spec. */
    void step(Optional<ProcessSpec> desired) throws IOException {
        log.rotateIfFull();
        if (!desired.equals(current)) {
            replaceSpec(desired);
        }
        if (running.isPresent()) {
            supervise(running.get(), desired);
        } else if (desired.isPresent() && restarts.isDue()) {
            try {
                start(desired.get());
            } catch (IOException e) {
                failed("cannot start: " + e.getMessage(), log.output().file(), Duration.ZERO);
            }
        }
        status = desired.map(this::statusOf).orElse(ProcessStatus.NOTHING);
        stepFailed = false;
    }

    private void replaceSpec(Optional<ProcessSpec> desired) throws IOException {
        detach();
        if (!desired.map(ProcessSpec::mark).equals(current.map(ProcessSpec::mark))) {
            restarts.reset();
            failure = Optional.empty();
        }
        written = false;
        current = desired;
    }

    /** Atomically writes each of the spec's files that is missing or out of date. */
    private void writeFiles(ProcessSpec spec) throws IOException {
        if (written) {
            return;
        }
        Files.createDirectories(spec.folder());
        for (Map.Entry<String, String> text : spec.texts().entrySet()) {
            Path file = spec.folder().resolve(text.getKey());
            if (!Files.isRegularFile(file) || !Files.readString(file).equals(text.getValue())) {
                Files.createDirectories(file.getParent());
                AtomicFiles.replace(file, text.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        written = true;
    }

    /** Kills any running helper commands, but leaves the main process running. */
    void detach() throws IOException {
        backup.close();
        if (preparing.isPresent()) {
            preparing.get().close();
            preparing = Optional.empty();
        }
        if (running.isPresent()) {
            running.get().probe().close();
        }
    }

    private void supervise(RunningProcess process, Optional<ProcessSpec> desired) throws IOException {
        if (!process.isStopping() && desired.filter(process::isReplacedBy).isPresent()) {
            upgrade(process, desired.get());
        } else if (process.isStopping() || desired.filter(process::matches).isEmpty()) {
            end(process);
        } else if (!process.process().alive()) {
            int code = process.process().exitCode().orElse(-1);
            String last = code == KILLED
                    ? ""
                    : log.output().explainExit(process.logged(), desired.get().secret(), exitCause);
            failed(
                    (code < 0 ? "exited" : OneShotCommand.describeExit(code)) + (last.isEmpty() ? "" : ": " + last),
                    log.output().file(),
                    process.age());
            end(process);
        } else {
            checkHealth(process, desired.get());
            writeFiles(desired.get());
        }
    }

    /**
     * A failed backup blocks the upgrade only if the old process is healthy, so that a broken version can still be
     * replaced.
     */
    private void upgrade(RunningProcess old, ProcessSpec next) throws IOException {
        if (!old.process().alive() || backup.step(next)) {
            end(old);
            return;
        }
        old.probe().poll(old.health(), next.folder(), next.secret());
        if (backup.failure().isPresent() && !old.probe().isHealthy()) {
            LOG.warn("Starting {} without a backup: the backup failed and the old version is unhealthy", next.title());
            end(old);
        }
    }

    private void end(RunningProcess process) throws IOException {
        backup.close();
        if (process.end()) {
            Files.deleteIfExists(records.processFile());
            running = Optional.empty();
        }
    }

    private void checkHealth(RunningProcess process, ProcessSpec spec) throws IOException {
        LivenessProbe probe = process.probe();
        probe.poll(spec.health(), spec.folder(), spec.secret());
        Duration patience = spec.health().map(HealthProbe::patience).orElse(Duration.ZERO);
        if (probe.isHealthy()) {
            process.markReady(spec, records);
            failure = Optional.empty();
        } else if (!patience.isZero() && probe.isUnhealthyFor(patience)) {
            failed(
                    "was unhealthy for " + patience.toSeconds() + " s: " + probe.message(),
                    records.output(LivenessProbe.NAME),
                    process.age());
            end(process);
        }
    }

    private void start(ProcessSpec spec) throws IOException {
        writeFiles(spec);
        if (preparing.isEmpty() && spec.prepare().isPresent()) {
            preparing = Optional.of(
                    new OneShotCommand(spec.prepare().get(), spec.folder(), records, PREPARE, spec.secret()));
            return;
        }
        if (preparing.isPresent()) {
            Optional<Outcome> outcome = preparing.get().poll();
            if (outcome.isEmpty()) {
                return;
            }
            preparing = Optional.empty();
            if (!outcome.get().success()) {
                failed(
                        "cannot start: its prepare command " + outcome.get().message(),
                        records.output(PREPARE),
                        Duration.ZERO);
                log.append(records.output(PREPARE));
                return;
            }
        }
        launch(spec);
    }

    private void launch(ProcessSpec spec) throws IOException {
        running = adopt(); // the previous supervisor may have finished a start after this one was created
        if (running.isPresent()) {
            return;
        }
        long logged = log.output().size();
        DetachedProcess process = DetachedProcess.start(
                spec.start(),
                spec.folder(),
                log.output().redirect(),
                fingerprint -> records.write(records.processFile(), SavedProcess.of(fingerprint, spec, false)));
        LOG.info("Started {} as process {}", spec.title(), process.fingerprint().pid());
        LivenessProbe probe = new LivenessProbe(records, restarts.nextDelay(), false);
        running = Optional.of(
                new RunningProcess(process, SavedProcess.of(process.fingerprint(), spec, false), probe, logged));
    }

    /**
     * Records a failure of the process or of its preparation, and schedules a restart.
     *
     * @param logFile the log file with the details
     * @param age how long the process ran; a long enough run resets the backoff
     */
    private void failed(String description, Path logFile, Duration age) {
        if (age.compareTo(limits.steady()) >= 0) {
            restarts.reset();
        }
        Duration pause = restarts.recordFailure();
        String title = current.map(ProcessSpec::title).orElse("The process");
        String reason = "%s %s; restarting in %d s".formatted(title, description, pause.toSeconds());
        failure = Optional.of(new Failure(reason, logFile));
        LOG.warn("{}", reason);
    }

    /** Records that a step failed with an I/O error. */
    void stepFailed(Optional<ProcessSpec> desired, IOException cause) {
        if (!stepFailed) {
            LOG.warn(
                    "Cannot supervise {}; retrying",
                    desired.map(ProcessSpec::title).orElse("a process"),
                    cause);
        }
        stepFailed = true;
        desired.ifPresent(spec -> status = ProcessStatus.failed(
                spec,
                new Failure(
                        spec.title() + " cannot be supervised: " + cause.getMessage(),
                        log.output().file())));
    }

    private ProcessStatus statusOf(ProcessSpec spec) {
        Optional<Failure> problem = failure.or(backup::failure);
        if (problem.isPresent()) {
            return ProcessStatus.failed(spec, problem.get());
        }
        Optional<LivenessProbe> probe = running.filter(process -> !process.isStopping() && process.matches(spec))
                .map(RunningProcess::probe);
        if (probe.filter(LivenessProbe::isHealthy).isPresent()) {
            return ProcessStatus.running(spec, flood(spec));
        }
        String message = probe.map(LivenessProbe::message).orElse("");
        if (probe.filter(one -> one.isFailing(limits.steady())).isPresent()) {
            String reason = spec.title() + " is unhealthy: " + message;
            return ProcessStatus.failed(spec, new Failure(reason, records.output(LivenessProbe.NAME)));
        }
        return ProcessStatus.starting(spec, spec.title() + " is starting" + (message.isEmpty() ? "" : "; " + message));
    }

    private Optional<Reason> flood(ProcessSpec spec) {
        return log.isFlooded()
                ? Optional.of(new Reason(
                        spec.title() + " is flooding its log; most of the output is discarded",
                        "Check " + log.output().file() + " and reduce the amount of output."))
                : Optional.empty();
    }
}
