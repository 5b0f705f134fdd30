package org.bowline.installer;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.FallbackSet;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.installer.InstallerTimeouts;
import org.bowline.base.installer.TrialVerdict;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances each install request through the {@link InstallPhase}s, and resumes an unfinished request after a restart.
 * Each phase is written to disk before it is executed. Only one thread may call {@link #step}.
 */
final class InstallerStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(InstallerStateMachine.class);

    static final int MAX_ATTEMPTS = 3;
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(250);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final UpdateFolder folder;
    private final AgentInstallations installations;
    private final AgentStart start;
    private final AgentProcess jvm;
    private final InstallerClock time;
    private final String version;

    private volatile @Nullable InstallerState state; // null until the agent has started
    private @Nullable InstallRequest request; // null if no request has been read since startup
    private Duration installed = Duration.ZERO;
    private StableCondition failing = new StableCondition();
    private String lastError = ""; // why a step of this request could not be saved
    private volatile boolean shuttingDown;

    /** @param version the agent version; state saved by another version is discarded */
    InstallerStateMachine(
            InstalledFeatures karaf,
            FeatureInstaller changes,
            UpdateFolder folder,
            AgentInstallations installations,
            AgentProcess jvm,
            InstallerClock time,
            String version) {
        this.karaf = karaf;
        this.changes = changes;
        this.folder = folder;
        this.installations = installations;
        this.start = new AgentStart(karaf, changes, folder, installations, time, version);
        this.jvm = jvm;
        this.time = time;
        this.version = version;
    }

    /** Returns the delay until the next step, unless the installer is woken earlier. */
    Duration pause() {
        return state == null || state.phase() == InstallPhase.INSTALLED ? BUSY_INTERVAL : IDLE_INTERVAL;
    }

    /** Returns false if there is an unfinished request that would be resumed on the next start. */
    boolean isIdle() {
        return state != null && !phase().isUnfinished();
    }

    /** Returns the phase of the last request, or {@code INSTALLING} while restarting for a request. Thread-safe. */
    InstallPhase phase() {
        return shuttingDown ? InstallPhase.INSTALLING : state == null ? InstallPhase.IDLE : state.phase();
    }

    /** Performs the next step. A complete installation counts as one step. */
    void step() throws InterruptedException {
        try {
            InstallerState now = state;
            Properties file = folder.rawRequest();
            String id = InstallRequest.idOf(file);
            if (now != null && folder.lacksState()) {
                folder.write(now); // the state file was deleted externally
            }
            if (shuttingDown) {
                LOG.debug("The agent is about to exit");
            } else if (now == null) {
                recover(id, file);
            } else if (isNew(id, now)) {
                begin(now, id, file);
            } else if (now.phase() == InstallPhase.INSTALLED && request != null) {
                watch(now, request);
            } else if (now.phase().isUnfinished()) {
                resume(now, id, file);
            }
        } catch (RestartRequiredException e) {
            restartClean(e);
        } catch (UncheckedIOException e) {
            lastError = FailureReasons.of(e);
            throw e;
        }
    }

    private void recover(String id, Properties file) throws RestartRequiredException, InterruptedException {
        InstallerState found = start.loadState(id, file);
        if (karaf.started()) {
            changes.startUnresolved();
            boolean interrupted = found.phase().isUnfinished() && id.equals(found.requestId());
            FeatureVersions requested = interrupted ? InstallRequest.read(file).features() : FeatureVersions.NONE;
            InstallerState now = write(found.with(changes.installed(known(found).merge(requested))));
            state = start.uncounted(now);
            boolean settled = now.phase().isUnfinished() || now.phase() == InstallPhase.FAILED;
            FeatureVersions fallback = now.fallback().bundles();
            Optional<String> lost = karaf.snapshot(fallback.versions().keySet()).firstMissing(fallback);
            if (!settled && !now.features().equals(now.fallback().features())) {
                restoreCommitted(now);
            } else if (!settled && lost.isPresent() && !found.features().isEmpty()) {
                // Karaf does not detect this case. No restart loop is possible, because a clean start has no features.
                throw new RestartRequiredException(
                        lost.get() + " is missing, possibly because of a power failure", true);
            }
        } else if (found.phase().isUnfinished()) {
            try {
                start.check(found);
            } catch (RestartRequiredException e) {
                state = found;
                throw e;
            }
        } else if (isNew(id, found) && start.isPast(AgentStart.MAX_TIMEOUT)) {
            accept(found.forRequest(id), InstallRequest.read(file));
            throw new RestartRequiredException(
                    "the agent did not finish starting, so the installation cannot begin", true);
        }
    }

    private static boolean isNew(String id, InstallerState last) {
        return !id.isEmpty() && !id.equals(last.requestId());
    }

    /** Starts a new request. If the previous one is still being monitored, it is committed first. */
    private void begin(InstallerState last, String id, Properties file)
            throws RestartRequiredException, InterruptedException {
        InstallerState before = last;
        if (last.phase() == InstallPhase.INSTALLED && request != null) {
            before = commit(last, request);
        }
        InstallerState now = before.forRequest(id);
        InstallRequest requested;
        try {
            requested = InstallRequest.read(file);
        } catch (IllegalArgumentException e) {
            LOG.warn("Cannot execute install request {}: {}", id, e.getMessage());
            write(now.withPhase(InstallPhase.RETURNED, String.valueOf(e.getMessage()), time.now()));
            return;
        }
        LOG.info("Starting install request {}: {}", id, requested.features().without(now.features()));
        execute(accept(now, requested), requested, 1);
    }

    private InstallerState accept(InstallerState last, InstallRequest requested) {
        lastError = "";
        folder.write(changes.snapshot(new PostInstallCheck(requested.bundles(), ComponentBaseline.NOTHING))
                .before());
        return write(last.withPhase(InstallPhase.INSTALLING, "", time.now()));
    }

    private void execute(InstallerState begun, InstallRequest requested, int times)
            throws RestartRequiredException, InterruptedException {
        if (installations.runsFrom(requested.home())) {
            install(begun, requested, times);
        } else {
            shutDownForRestart(begun, requested);
        }
    }

    /** Exits the JVM so that the launcher starts a trial run of the other installation, which completes the request. */
    private void shutDownForRestart(InstallerState begun, InstallRequest requested)
            throws RestartRequiredException, InterruptedException {
        Optional<String> problem = installations.problem(requested.home());
        if (problem.isPresent()) {
            revert(begun, problem.get());
            return;
        }
        jvm.at("before-asking");
        installations.requestTrial(begun.requestId(), requested.home(), requested.trial());
        jvm.at("asked");
        shuttingDown = true;
        jvm.shutDownForRestart();
    }

    /** Resumes a request after a crash or a failed disk write. */
    private void resume(InstallerState now, String id, Properties file)
            throws RestartRequiredException, InterruptedException {
        Optional<String> returned = installations.rollbackReason(now.requestId());
        if (now.phase() == InstallPhase.RETURNING) {
            restoreBefore(now);
        } else if (!id.equals(now.requestId())) {
            revert(now, "the install request was withdrawn");
        } else if (!start.isSameVersion(now) && !installations.onTrial(id)) {
            commit(now, InstallRequest.read(file)); // the launcher has not rolled back, so the trial passed
        } else if (returned.isPresent() && !installations.onTrial(id)) {
            revert(now, returned.get());
        } else if (now.attempts() >= MAX_ATTEMPTS) {
            String ended = "the agent exited " + (MAX_ATTEMPTS + 1) + " times during the installation";
            revert(now, lastError.isEmpty() ? ended : lastError);
        } else {
            InstallerState again =
                    write(now.withPhase(InstallPhase.INSTALLING, "", time.now()).withAttempts(now.attempts() + 1));
            LOG.info("Resuming install request {}", again.requestId());
            execute(again, InstallRequest.read(file), MAX_ATTEMPTS);
        }
    }

    private void install(InstallerState begun, InstallRequest requested, int times)
            throws RestartRequiredException, InterruptedException {
        request = requested;
        PostInstallCheck verifier = verifier(requested.bundles());
        var desired = new FallbackSet(version, requested.features(), requested.bundles(), requested.repositories());
        FeatureVersions known = known(begun);
        Optional<String> problem = changes.ensureInstalled(
                desired, known, verifier, requested.limits().install(), times);
        jvm.at("after-call");
        InstallerState now = begun.with(changes.installed(known));
        if (problem.isEmpty()) {
            now = write(now.withPhase(InstallPhase.GATE, "", time.now()));
            jvm.at("gate");
            problem = changes.awaitHealthy(verifier, requested.limits());
        }
        if (problem.isPresent()) {
            revert(now, problem.get());
            return;
        }
        installed = time.elapsed();
        failing = new StableCondition();
        LOG.info("Install request {} has been applied", now.requestId());
        write(now.withPhase(InstallPhase.INSTALLED, "", time.now()));
        jvm.at("installed");
    }

    private void watch(InstallerState now, InstallRequest requested)
            throws RestartRequiredException, InterruptedException {
        Optional<TrialVerdict> verdict =
                folder.verdict().filter(each -> each.requestId().equals(now.requestId()));
        InstallerTimeouts limits = requested.limits();
        PostInstallCheck verifier = verifier(requested.bundles());
        Optional<String> problem = verifier.problem(changes.snapshot(verifier));
        changes.abortIfStopping();
        boolean persistent = failing.holds(problem.isPresent(), time.elapsed(), limits.steady());
        if (verdict.isPresent() && verdict.get().keep() && installations.onTrial(now.requestId())) {
            installations.markHealthy(now.requestId());
        }
        if (verdict.isPresent() && !verdict.get().keep()) {
            revert(now, verdict.get().reason());
        } else if (problem.isPresent() && persistent) {
            revert(now, problem.get());
        } else if (verdict.isEmpty() && isPast(limits.verdict())) {
            long seconds = limits.verdict().toSeconds();
            revert(now, "the installation was not confirmed within " + seconds + " s");
        } else if (verdict.isPresent() && problem.isEmpty() && isPast(limits.watch())) {
            commit(now, requested);
        }
    }

    private boolean isPast(Duration limit) {
        return time.elapsed().minus(installed).compareTo(limit) > 0;
    }

    private InstallerState commit(InstallerState now, InstallRequest requested) throws InterruptedException {
        Set<String> before = now.fallback().repositories();
        changes.forget(before, requested.repositories(), requested.limits().install());
        Set<String> names = requested.bundles().versions().keySet();
        FeatureVersions active = karaf.snapshot(names).active(names);
        LOG.info("Install request {} is committed", now.requestId());
        if (installations.onTrial(now.requestId())) {
            installations.markKept(now.requestId());
            jvm.at("kept");
        }
        return write(now.withFallback(new FallbackSet(version, requested.features(), active, requested.repositories()))
                .withPhase(InstallPhase.WATCHED, "", time.now())
                .withAttempts(0));
    }

    private void revert(InstallerState now, String reason) throws RestartRequiredException, InterruptedException {
        LOG.warn("Rolling back install request {}: {}", now.requestId(), reason);
        if (installations.onTrial(now.requestId())) { // the previous agent records the rollback when it starts
            installations.markUnhealthy(now.requestId(), reason);
            shuttingDown = true;
            jvm.shutDownForRestart();
            return;
        }
        InstallerState returning =
                write(now.withPhase(InstallPhase.RETURNING, reason, time.now()).withAttempts(0));
        jvm.at("returning");
        restoreBefore(returning);
    }

    /** Restores the last committed features. */
    private void restoreBefore(InstallerState begun) throws RestartRequiredException, InterruptedException {
        InstallerState now = begun;
        Optional<String> problem = Optional.of("the agent exited during the rollback");
        while (now.attempts() < MAX_ATTEMPTS) {
            now = write(now.withAttempts(now.attempts() + 1));
            problem = restore(now);
            now = now.with(changes.installed(known(now)));
            if (problem.isEmpty()) {
                // a later release may contain a rebuilt feature with the same version
                Set<String> requested = InstallRequest.repositoriesOf(folder.rawRequest());
                changes.forget(requested, now.fallback().repositories(), InstallerTimeouts.DEFAULTS.install());
                write(now.withPhase(InstallPhase.RETURNED, now.reason(), time.now())
                        .withAttempts(0));
                LOG.info("Rolled back install request {}", now.requestId());
                return;
            }
        }
        throw new RestartRequiredException(
                "%s; the rollback failed: %s".formatted(now.reason(), problem.orElseThrow()), false);
    }

    /** Tries once to restore the committed features. Returns the problem, or empty on success. */
    private Optional<String> restore(InstallerState now) throws RestartRequiredException, InterruptedException {
        FallbackSet fallback = now.fallback();
        PostInstallCheck verifier = verifier(fallback.bundles());
        InstallerTimeouts limits = request == null ? InstallerTimeouts.DEFAULTS : request.limits();
        Optional<String> problem = changes.ensureInstalled(fallback, known(now), verifier, limits.install(), 1);
        return problem.isPresent() ? problem : changes.awaitHealthy(verifier, limits);
    }

    /**
     * Reinstalls the committed features after Karaf's cache has been lost, which leaves only the built-in features.
     * Only the OSGi bundles are checked, because component dependencies may have changed since the commit.
     */
    private void restoreCommitted(InstallerState begun) throws RestartRequiredException, InterruptedException {
        LOG.info(
                "The installed features differ from the committed ones; restoring: {}",
                begun.fallback().features());
        InstallerState now = begun;
        Optional<String> problem = Optional.of(now.reason());
        while (now.attempts() < MAX_ATTEMPTS) {
            now = write(now.withAttempts(now.attempts() + 1));
            PostInstallCheck verifier = verifier(now.fallback().bundles());
            problem = changes.ensureInstalled(
                    now.fallback(), known(now), verifier, InstallerTimeouts.DEFAULTS.install(), 1);
            now = now.with(changes.installed(known(now)));
            if (problem.isEmpty()) {
                write(now.withAttempts(0));
                return;
            }
        }
        String reason = "the committed features could not be restored: " + problem.orElseThrow();
        LOG.error("{}; the agent is running with its built-in modules", reason);
        write(now.withPhase(InstallPhase.FAILED, reason, time.now()));
    }

    /**
     * Restarts the agent without Karaf's cache, which is the only way to recover from a hanging module. If that module
     * was installed before the request, the new process retries the request once.
     */
    private void restartClean(RestartRequiredException hang) {
        String reason = String.valueOf(hang.getMessage());
        InstallerState now = state;
        if (now == null) {
            throw new IllegalStateException(reason);
        }
        LOG.error("Install request {} requires a restart: {}", now.requestId(), reason);
        if (installations.onTrial(now.requestId()) && now.phase().isUnfinished()) {
            installations.markUnhealthy(now.requestId(), reason);
            shuttingDown = true;
            jvm.killForRestart();
            return;
        }
        folder.requestCleanCache(); // do this first: startup is not monitored once the request is closed
        boolean retries = hang.predatesRequest() && now.phase() == InstallPhase.INSTALLING && now.attempts() == 0;
        boolean returns = now.phase().isUnfinished() && !retries;
        InstallerState next = returns
                ? now.withPhase(InstallPhase.RETURNED, reason, time.now()).withAttempts(0)
                : now;
        write(next.with(FeatureVersions.NONE)); // so that the rollback is not reported as complete yet
        jvm.killForRestart();
    }

    /** Returns all features that were installed by any request, including plug-ins. */
    private FeatureVersions known(InstallerState now) {
        FeatureVersions known = now.fallback().features().merge(now.features());
        return request == null ? known : known.merge(request.features());
    }

    private PostInstallCheck verifier(FeatureVersions bundles) {
        return new PostInstallCheck(bundles, folder.before());
    }

    private InstallerState write(InstallerState next) {
        folder.write(next);
        state = next;
        return next;
    }
}
