package org.bowline.update.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.update.HostRollout;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.trust.Publishers;
import org.bowline.update.host.UpdateAttempt.Outcome;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.ReleaseVerifier;
import org.bowline.update.release.StagingFolder;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.ReleaseSlice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles this host with its desired releases, one step per round, and reports the progress. All state is kept in
 * files, so this module can itself be replaced during an update. Called only by the {@code bowline-update} thread.
 */
public final class ReleaseReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseReconciler.class);
    /** Matches the parts of an error message that vary: free megabytes, and file names in {@link StagingFolder}. */
    private static final Pattern VARYING = Pattern.compile("[0-9a-f-]{36}|[0-9]+");

    private static final Duration INSTALLING_INTERVAL = Duration.ofMillis(200);
    private static final Duration WAITING_INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(15); // only free disk space needs polling

    private final ReleaseSlice slice;
    private final ReleaseVerifier verifier;
    private final InstalledAgent agent;
    private final ActiveInstallation installations;
    private final UpdateStateStore state;
    private final ReleasePreparation preparation;
    private final InstallSubmitter submitter;
    private final InstallMonitor monitor;
    private final ReleaseReporter reporter;
    private String lastError = ""; // the last logged error

    public ReleaseReconciler(
            ThisHost self,
            ReleaseSlice slice,
            ReleaseVerifier verifier,
            ReleasePreparation preparation,
            InstallSubmitter submitter,
            InstallMonitor monitor,
            ReleaseReporter reporter,
            UpdateStateStore state) {
        this.agent = self.agent();
        this.installations = self.installations();
        this.slice = slice;
        this.verifier = verifier;
        this.preparation = preparation;
        this.submitter = submitter;
        this.monitor = monitor;
        this.reporter = reporter;
        this.state = state;
    }

    /** Performs one step and returns the maximum delay until the next one. */
    public Duration round() {
        try {
            Duration pause = step();
            lastError = "";
            return pause;
        } catch (IOException e) {
            String reason = VARYING.matcher(e.toString()).replaceAll("");
            if (reason.equals(lastError)) { // log a persistent error, such as a full disk, only once
                return RolloutTiming.IDLE_INTERVAL;
            }
            lastError = reason;
            LOG.warn("Could not reconcile this host's release; retrying", e);
            return WAITING_INTERVAL;
        }
    }

    private Duration step() throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        if (!now.known()) {
            return WAITING_INTERVAL;
        }
        HostTarget target = HostTarget.of(now, now.view().self(), state.get().installedOrInstalling());
        Publishers publishers = verifier.refresh();
        Optional<InstallerState> installer = monitor.poll();
        if (installer.isEmpty()) {
            reporter.report(target, publishers, Map.of(), HostRollout.State.STAGING, "The installer is not responding");
            return WAITING_INTERVAL;
        }
        Round round = new Round(now, target, publishers, installer.get());
        if (isOpen() || installer.get().busy()) {
            report(round, HostRollout.State.INSTALLING, "");
            return INSTALLING_INTERVAL;
        }
        return adopt(now) ? Duration.ZERO : reconcile(round);
    }

    private void report(Round round, HostRollout.State progress, String reason) {
        reporter.report(round.target(), round.publishers(), round.features(), progress, reason);
    }

    private boolean isOpen() {
        return state.get()
                .lastAttempt()
                .filter(last -> last.outcome() == Outcome.OPEN)
                .isPresent();
    }

    /**
     * Adopts the installed releases as the group's desired state if this host is the only member and no desired state
     * has been set yet.
     */
    private boolean adopt(ReleaseSlice.Snapshot now) throws IOException {
        boolean wantsNothing = now.desired().isEmpty() && now.rollout().isEmpty();
        boolean alone = now.view().voter() && now.view().hasSingleMember();
        boolean own = alone && now.view().challenge().isEmpty();
        Optional<DesiredReleases> unrecorded =
                state.get().installedOrInstalling().filter(has -> wantsNothing && own);
        if (unrecorded.isPresent()) {
            slice.adopt(unrecorded.get(), now);
        }
        return unrecorded.isPresent();
    }

    private Duration reconcile(Round round) throws IOException {
        HostTarget target = round.target();
        String home = installations.desired(target.desired());
        boolean stays = installations.runs(home);
        if (stays
                && round.features()
                        .equals(FeatureSets.full(agent, target.desired().parts()))) {
            return done(round, home);
        }
        String from = stays ? "" : installations.title(home);
        Optional<UpdateAttempt> failed = state.get()
                .lastAttempt()
                .filter(last -> last.failedFor(target, from, round.publishers().fingerprint()));
        if (failed.isPresent()) {
            boolean refusal = failed.get().outcome() == Outcome.REFUSED;
            report(
                    round,
                    refusal ? HostRollout.State.REFUSED : HostRollout.State.RETURNED,
                    failed.get().reason());
            return RolloutTiming.IDLE_INTERVAL;
        }
        if (stays && hasFeatureMismatch(target, round.installer())) {
            report(round, HostRollout.State.RETURNED, describeMismatch(round));
            return RolloutTiming.IDLE_INTERVAL;
        }
        try {
            return install(round, home);
        } catch (RefusedException e) {
            reporter.recordOnce(target, e); // audit first, so that the entry exists when the refusal is reported
            report(round, HostRollout.State.REFUSED, e.detail());
            if (round.installer().phase() == InstallPhase.INSTALLED) { // the last install may still be rolled back
                return RolloutTiming.IDLE_INTERVAL;
            }
            state.save(
                    state.get().withNewAttempt(round.attempt("", Outcome.REFUSED, e.detail(), from, List.of(), false)));
            return INSTALLING_INTERVAL;
        } catch (IOException e) {
            report(round, HostRollout.State.STAGING, "Could not prepare the release: " + e);
            throw e;
        }
    }

    private Duration done(Round round, String home) throws IOException {
        DesiredReleases desired = round.target().desired();
        boolean watched = round.installer().phase() == InstallPhase.INSTALLED; // it may still be rolled back
        if (!watched && !state.get().has().equals(desired)) {
            state.save(state.get().withInstalled(desired));
            preparation.clear(round.target(), home, round.group(), state.get(), round.installer());
        }
        report(round, HostRollout.State.DONE, "");
        return watched ? INSTALLING_INTERVAL : IDLE_INTERVAL;
    }

    /** Stages the target's releases and requests their installation, unless content is missing. */
    private Duration install(Round round, String home) throws IOException {
        HostTarget target = round.target();
        ReleaseSlice.Snapshot now = round.group();
        preparation.clear(target, home, now, state.get(), round.installer()); // a failed release's files may conflict
        Set<Digest> settled = Stream.of(now.desiredReleases(), state.get().has())
                .flatMap(DesiredReleases::releases)
                .collect(Collectors.toSet());
        ReleasePreparation.Prepared prepared =
                preparation.prepare(target, home, round.publishers(), state.get(), settled);
        if (!prepared.missing().isEmpty()) {
            String missing = prepared.missing().get(0).hex().substring(0, 12);
            report(round, HostRollout.State.STAGING, "Waiting for content " + missing);
            return WAITING_INTERVAL;
        }
        if (!target.equals(
                HostTarget.of(slice.snapshot(), now.view().self(), state.get().installedOrInstalling()))) {
            return Duration.ZERO; // the target changed while it was being prepared
        }
        report(round, HostRollout.State.INSTALLING, "");
        boolean stays = installations.runs(home);
        submitter.submit(round, prepared, stays ? "" : home, stays ? "" : installations.title(home));
        return INSTALLING_INTERVAL;
    }

    private String describeMismatch(Round round) {
        Map<String, String> desired =
                FeatureSets.full(agent, round.target().desired().parts());
        return "The installed features differ from the requested ones: "
                + round.installer().features().without(new FeatureVersions(desired));
    }

    /** Returns whether the last request for this target succeeded but left the wrong features installed. */
    private boolean hasFeatureMismatch(HostTarget target, InstallerState installer) {
        boolean installed = installer.phase() == InstallPhase.INSTALLED || installer.phase() == InstallPhase.WATCHED;
        return installed
                && state.get()
                        .lastAttempt()
                        .filter(last -> last.outcome() == Outcome.KEPT)
                        .filter(last -> last.order().equals(installer.requestId()))
                        .filter(last -> last.set().equals(target.set()))
                        .isPresent();
    }
}
