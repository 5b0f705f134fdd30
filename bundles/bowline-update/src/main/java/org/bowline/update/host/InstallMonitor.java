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
 * Follows the last order through the installer, tells the installer whether to keep it, and stores how it ended. Only
 * the thread of the module uses it.
 */
public final class InstallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(InstallMonitor.class);

    /** The installer takes an order within this time, also if the agent has to restart for it. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final InstallerFiles installer;
    private final PeerProbe probe;
    private final Audit audit;
    private final LongSupplier nanos;
    private final UpdateStateStore storage;
    private String awaited = ""; // an order that the installer has not taken yet
    private long since;

    public InstallMonitor(
            InstallerFiles installer, PeerProbe probe, Audit audit, LongSupplier nanos, UpdateStateStore storage) {
        this.installer = installer;
        this.probe = probe;
        this.audit = audit;
        this.nanos = nanos;
        this.storage = storage;
    }

    /** Follows the order one step, and returns the installer's state; empty if the installer has never written one. */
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
            storage.save(saved.forgetting());
        } else if (state.order().equals(last.order())) {
            follow(saved, last, state);
        } else if (last.outcome() == Outcome.OPEN && isIgnored(last)) {
            installer.withdraw();
            returned(saved, last, "The installer did not begin with it");
        }
    }

    private void follow(UpdateStateFile saved, UpdateAttempt last, InstallerState state) throws IOException {
        switch (state.phase()) {
            case INSTALLED -> decide(saved, last);
            case WATCHED -> kept(saved, last);
            case RETURNED, FAILED ->
                returned(saved, last, state.reason().isEmpty() ? "It did not work" : state.reason());
            default -> {}
        }
    }

    /**
     * Whether nobody carries that order out: the agent died after it noted it and before it wrote it, or another
     * product was unpacked in place and knows nothing of it but its id.
     */
    private boolean isLost(UpdateAttempt last, InstallerState state) throws IOException {
        return state.order().equals(last.order())
                ? state.phase() == InstallPhase.IDLE
                : !installer.ordered().equals(Optional.of(last.order()));
    }

    private boolean isIgnored(UpdateAttempt last) {
        if (!last.order().equals(awaited)) {
            awaited = last.order();
            since = nanos.getAsLong();
        }
        return nanos.getAsLong() - since > PATIENCE.toNanos();
    }

    private void decide(UpdateStateFile saved, UpdateAttempt last) throws IOException {
        if (last.outcome() != Outcome.OPEN) {
            return;
        }
        Optional<String> wrong = probe.wrong(last);
        if (wrong.isEmpty()) {
            return;
        }
        boolean well = wrong.get().isEmpty();
        installer.verdict(new TrialVerdict(last.order(), well, wrong.get()));
        if (well) {
            kept(saved, last);
        }
    }

    private void kept(UpdateStateFile saved, UpdateAttempt last) throws IOException {
        if (last.outcome() == Outcome.OPEN) {
            storage.save(saved.with(last.to(Outcome.KEPT, "")));
            audit.record(AuditEvent.done(
                    Actor.SYSTEM, "update.install", last.rollout(), last.want().text()));
            LOG.info("Installed, order {}", last.order());
        }
    }

    private void returned(UpdateStateFile saved, UpdateAttempt last, String why) throws IOException {
        storage.save(saved.with(last.to(Outcome.RETURNED, why)));
        audit.record(new AuditEvent(
                Actor.SYSTEM,
                "update.install",
                last.rollout(),
                AuditEvent.Outcome.FAILED,
                "",
                "Went back to what was there: " + why));
        LOG.error("What was ordered did not work, what was there before is back: {}", why);
    }
}
