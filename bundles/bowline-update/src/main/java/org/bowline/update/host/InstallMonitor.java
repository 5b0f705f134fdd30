package org.bowline.update.host;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.installer.TrialVerdict;
import org.bowline.update.host.UpdateAttempt.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the latest install request, tells the installer whether to keep the result, and stores the outcome. Used only
 * by the {@code bowline-update} thread.
 */
public final class InstallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(InstallMonitor.class);

    /** How long the installer may take to accept a request, including a restart of the agent. */
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(5);

    private final InstallerFiles installer;
    private final PeerProbe probe;
    private final Audit audit;
    private final LongSupplier nanos;
    private final UpdateStateStore storage;
    private String awaited = ""; // a request that the installer has not accepted yet
    private long since;

    public InstallMonitor(
            InstallerFiles installer, PeerProbe probe, Audit audit, LongSupplier nanos, UpdateStateStore storage) {
        this.installer = installer;
        this.probe = probe;
        this.audit = audit;
        this.nanos = nanos;
        this.storage = storage;
    }

    /** Checks the request's progress and returns the installer's state, or empty if it has not saved any state yet. */
    Optional<InstallerState> poll() throws IOException {
        Optional<InstallerState> state = installer.state();
        if (state.isPresent()) {
            follow(storage.get(), state.get());
        }
        return state;
    }

    private void follow(UpdateStateFile saved, InstallerState state) throws IOException {
        UpdateAttempt last = saved.last();
        if (last == null || last.order().isEmpty() || !last.isLive()) {
            return;
        }
        if (last.outcome() == Outcome.OPEN && isLost(last, state)) {
            storage.save(saved.withoutAttempt());
        } else if (state.requestId().equals(last.order())) {
            follow(saved, last, state);
        } else if (last.outcome() == Outcome.OPEN && isIgnored(last)) {
            installer.withdraw();
            recordRollback(saved, last, "The installer did not start the installation");
        }
    }

    private void follow(UpdateStateFile saved, UpdateAttempt last, InstallerState state) throws IOException {
        switch (state.phase()) {
            case INSTALLED -> decide(saved, last);
            case WATCHED -> recordSuccess(saved, last);
            case RETURNED, FAILED ->
                recordRollback(saved, last, state.reason().isEmpty() ? "The installation failed" : state.reason());
            default -> {}
        }
    }

    /**
     * Returns whether the request was lost. Either the agent crashed between recording the attempt and writing the
     * request, or the operator unpacked another agent version that knows only the request's ID.
     */
    private boolean isLost(UpdateAttempt last, InstallerState state) throws IOException {
        return state.requestId().equals(last.order())
                ? state.phase() == InstallPhase.IDLE
                : !installer.requestId().equals(Optional.of(last.order()));
    }

    private boolean isIgnored(UpdateAttempt last) {
        if (!last.order().equals(awaited)) {
            awaited = last.order();
            since = nanos.getAsLong();
        }
        return nanos.getAsLong() - since > ACCEPT_TIMEOUT.toNanos();
    }

    private void decide(UpdateStateFile saved, UpdateAttempt last) throws IOException {
        if (last.outcome() != Outcome.OPEN) {
            return;
        }
        Optional<String> problem = probe.problem(last);
        if (problem.isEmpty()) {
            return;
        }
        boolean healthy = problem.get().isEmpty();
        installer.verdict(new TrialVerdict(last.order(), healthy, problem.get()));
        if (healthy) {
            recordSuccess(saved, last);
        }
    }

    private void recordSuccess(UpdateStateFile saved, UpdateAttempt last) throws IOException {
        if (last.outcome() == Outcome.OPEN) {
            storage.save(saved.with(last.withOutcome(Outcome.KEPT, "")));
            audit.record(AuditEvent.done(
                    Actor.SYSTEM, "update.install", last.rollout(), last.want().text()));
            LOG.info("Install request {} succeeded", last.order());
        }
    }

    private void recordRollback(UpdateStateFile saved, UpdateAttempt last, String reason) throws IOException {
        storage.save(saved.with(last.withOutcome(Outcome.RETURNED, reason)));
        audit.record(new AuditEvent(
                Actor.SYSTEM,
                "update.install",
                last.rollout(),
                AuditEvent.Outcome.FAILED,
                "",
                "Rolled back to the previous version: " + reason));
        LOG.error("The installation failed and was rolled back: {}", reason);
    }
}
