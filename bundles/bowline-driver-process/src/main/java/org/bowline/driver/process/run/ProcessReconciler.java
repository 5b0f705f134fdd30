package org.bowline.driver.process.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.process.run.OneShotCommand.Outcome;
import org.bowline.driver.process.run.ProcessRecords.Kept;
import org.bowline.driver.process.run.ProcessSpec.HealthProbe;
import org.bowline.driver.process.run.ProcessStatus.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one process to what its spec says. Each step does what can be done without waiting:
 *
 * <pre>
 * nothing -> prepared -> running -> snapshot, in an upgrade -> ending -> nothing
 *    ^ a pause, if it ended by itself                            |
 * </pre>
 *
 * <p>For one thread; {@link #status} is for all.
 */
final class ProcessReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessReconciler.class);
    private static final Duration SOON = Duration.ofMillis(50);
    private static final String PREPARE = "prepare";

    private final ProcessRecords records;
    private final SupervisionPolicy limits;
    private final ProcessLog log;
    private final Backoff restarts;
    private final UpgradeSnapshot snapshot;
    private Optional<RunningProcess> running;
    private Optional<OneShotCommand> preparing = Optional.empty();
    private Optional<ProcessSpec> current = Optional.empty();
    private boolean written; // whether its files are as they should be
    private Optional<Failure> failure = Optional.empty(); // until it runs well again
    private boolean stepFailed; // logged once, until a step succeeds again
    private volatile ProcessStatus status = ProcessStatus.NOTHING;

    /** Finds what an agent before this one kept running, and leaves it alone. */
    ProcessReconciler(ProcessRecords records, ProcessLog log, SupervisionPolicy limits) throws IOException {
        this.records = records;
        this.limits = limits;
        this.log = log;
        this.restarts = new Backoff(System::nanoTime, limits.pause(), limits.longestPause());
        this.snapshot = new UpgradeSnapshot(records, limits);
        Optional<Kept> kept = records.read();
        running = kept.isPresent() && !kept.get().fingerprint().descendants().isEmpty()
                ? Optional.of(found(kept.get()))
                : Optional.empty();
    }

    private RunningProcess found(Kept kept) {
        LOG.info("Process {} still runs", kept.fingerprint().pid());
        return new RunningProcess(
                new DetachedProcess(kept.fingerprint(), Optional.empty()),
                kept,
                new LivenessProbe(records, limits.pause(), kept.ready()),
                0);
    }

    ProcessStatus status() {
        return status;
    }

    /** How long there is nothing to do after a step. */
    Duration pause() {
        boolean changing = preparing.isPresent()
                || running.filter(RunningProcess::isEnding).isPresent();
        return changing || log.floods() ? SOON : limits.look();
    }

    /** Whether there is a process, or is to be one. */
    boolean isBusy() {
        return running.isPresent() || current.isPresent();
    }

    /** Does what is next. */
    void step(Optional<ProcessSpec> wanted) throws IOException {
        log.keepShort();
        if (!wanted.equals(current)) {
            replaceSpec(wanted);
        }
        if (running.isPresent()) {
            supervise(running.get(), wanted);
        } else if (wanted.isPresent() && restarts.isDue()) {
            try {
                start(wanted.get());
            } catch (IOException e) {
                failed("cannot start: " + e.getMessage(), log.output().file(), Duration.ZERO);
            }
        }
        status = wanted.map(this::statusOf).orElse(ProcessStatus.NOTHING);
        stepFailed = false;
    }

    private void replaceSpec(Optional<ProcessSpec> wanted) throws IOException {
        detach();
        if (!wanted.map(ProcessSpec::mark).equals(current.map(ProcessSpec::mark))) {
            restarts.reset();
            failure = Optional.empty();
        }
        written = false;
        current = wanted;
    }

    /** Writes the files of the spec that are not there as they should be, each as a whole. */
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

    /** Ends the commands that are under way; the process goes on. */
    void detach() throws IOException {
        snapshot.close();
        if (preparing.isPresent()) {
            preparing.get().close();
            preparing = Optional.empty();
        }
        if (running.isPresent()) {
            running.get().probe().close();
        }
    }

    private void supervise(RunningProcess now, Optional<ProcessSpec> wanted) throws IOException {
        if (!now.isEnding() && wanted.filter(now::isReplacedBy).isPresent()) {
            upgrade(now, wanted.get());
        } else if (now.isEnding() || wanted.filter(now::matches).isEmpty()) {
            end(now);
        } else if (!now.process().alive()) {
            String last = log.output().lastLine(now.logged(), wanted.get().secret());
            int code = now.process().exitCode().orElse(-1);
            failed(
                    (code < 0 ? "ended" : OneShotCommand.ended(code)) + (last.isEmpty() ? "" : ": " + last),
                    log.output().file(),
                    now.age());
            end(now);
        } else {
            checkHealth(now, wanted.get());
            writeFiles(wanted.get());
        }
    }

    /** Only a healthy process is kept for want of a snapshot: a broken version must not block a good one. */
    private void upgrade(RunningProcess old, ProcessSpec next) throws IOException {
        if (!old.process().alive() || snapshot.step(next)) {
            end(old);
            return;
        }
        old.probe().poll(old.health(), next.folder(), next.secret());
        if (snapshot.failure().isPresent() && !old.probe().isHealthy()) {
            LOG.warn("{} starts without a snapshot: that failed, and the old version is not healthy", next.title());
            end(old);
        }
    }

    private void end(RunningProcess now) throws IOException {
        snapshot.close();
        if (now.end()) {
            Files.deleteIfExists(records.kept());
            running = Optional.empty();
        }
    }

    private void checkHealth(RunningProcess now, ProcessSpec spec) throws IOException {
        LivenessProbe probe = now.probe();
        probe.poll(spec.health(), spec.folder(), spec.secret());
        Duration patience = spec.health().map(HealthProbe::patience).orElse(Duration.ZERO);
        if (probe.isHealthy()) {
            now.markReady(spec, records);
            failure = Optional.empty();
        } else if (!patience.isZero() && probe.isUnhealthyFor(patience)) {
            failed(
                    "was not well for " + patience.toSeconds() + " s: " + probe.message(),
                    records.output(LivenessProbe.NAME),
                    now.age());
            end(now);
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
                        "cannot start, its preparation " + outcome.get().message(),
                        records.output(PREPARE),
                        Duration.ZERO);
                log.append(records.output(PREPARE));
                return;
            }
        }
        launch(spec);
    }

    private void launch(ProcessSpec spec) throws IOException {
        long logged = log.output().size();
        DetachedProcess process = DetachedProcess.start(
                spec.start(),
                spec.folder(),
                log.output().redirect(),
                fingerprint -> records.write(records.kept(), Kept.of(fingerprint, spec, false)));
        LOG.info("{} runs as process {}", spec.title(), process.fingerprint().pid());
        LivenessProbe probe = new LivenessProbe(records, restarts.next(), false);
        running = Optional.of(new RunningProcess(process, Kept.of(process.fingerprint(), spec, false), probe, logged));
    }

    /**
     * The process, or what had to come before it, ended by itself.
     *
     * @param where more about it can be read
     * @param age for how long it had run; after a while it counts as one that did not fail before
     */
    private void failed(String what, Path where, Duration age) {
        if (age.compareTo(limits.steady()) >= 0) {
            restarts.reset();
        }
        Duration pause = restarts.failed();
        String title = current.map(ProcessSpec::title).orElse("It");
        String reason = "%s %s; it is started again in %d s".formatted(title, what, pause.toSeconds());
        failure = Optional.of(new Failure(reason, where));
        LOG.warn("{}", reason);
    }

    /** A step could not be made. */
    void stepFailed(Optional<ProcessSpec> wanted, IOException why) {
        if (!stepFailed) {
            LOG.warn("The process cannot be supervised now; trying again", why);
        }
        stepFailed = true;
        wanted.ifPresent(spec -> status = ProcessStatus.failed(
                spec,
                new Failure(
                        spec.title() + " cannot be supervised: " + why.getMessage(),
                        log.output().file())));
    }

    private ProcessStatus statusOf(ProcessSpec spec) {
        Optional<Failure> wrong = failure.or(snapshot::failure);
        if (wrong.isPresent()) {
            return ProcessStatus.failed(spec, wrong.get());
        }
        Optional<LivenessProbe> probe =
                running.filter(now -> !now.isEnding() && now.matches(spec)).map(RunningProcess::probe);
        if (probe.filter(LivenessProbe::isHealthy).isPresent()) {
            return ProcessStatus.running(spec, flood(spec));
        }
        String message = probe.map(LivenessProbe::message).orElse("");
        if (probe.filter(one -> one.isFailing(limits.steady())).isPresent()) {
            String reason = spec.title() + " is not well: " + message;
            return ProcessStatus.failed(spec, new Failure(reason, records.output(LivenessProbe.NAME)));
        }
        return ProcessStatus.starting(spec, spec.title() + " starts" + (message.isEmpty() ? "" : "; " + message));
    }

    private Optional<Complaint> flood(ProcessSpec spec) {
        return log.floods()
                ? Optional.of(new Complaint(
                        spec.title() + " floods its log; most of it is thrown away",
                        "Have it write less: " + log.output().file() + " shows what."))
                : Optional.empty();
    }
}
