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
import org.bowline.update.host.UpdateAttempt.Outcome;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.Publishers;
import org.bowline.update.release.ReleaseVerifier;
import org.bowline.update.release.StagingFolder;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.WantedReleases;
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

    private static final Duration WHILE_OPEN = Duration.ofMillis(200);
    private static final Duration WHILE_WAITING = Duration.ofSeconds(1);
    private static final Duration WHILE_DONE = Duration.ofSeconds(15); // only free space changes without a wake-up

    private final ReleaseSlice slice;
    private final ReleaseVerifier verifier;
    private final InstalledProduct product;
    private final ActiveHome homes;
    private final UpdateStateStore state;
    private final ReleasePreparation preparation;
    private final InstallOrders orders;
    private final InstallMonitor monitor;
    private final ReleaseReporter reporter;
    private final JacksonCacheCleaner types = new JacksonCacheCleaner();
    private String lastError = ""; // the last logged error

    public ReleaseReconciler(
            ThisHost self,
            ReleaseSlice slice,
            ReleaseVerifier verifier,
            ReleasePreparation preparation,
            InstallOrders orders,
            InstallMonitor monitor,
            ReleaseReporter reporter,
            UpdateStateStore state) {
        this.product = self.product();
        this.homes = self.homes();
        this.slice = slice;
        this.verifier = verifier;
        this.preparation = preparation;
        this.orders = orders;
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
            return WHILE_WAITING;
        }
    }

    private Duration step() throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        if (!now.known()) {
            return WHILE_WAITING;
        }
        HostTarget target = HostTarget.of(now, now.view().self(), state.get().held());
        Publishers publishers = verifier.refresh();
        Optional<InstallerState> installer = monitor.poll();
        if (installer.isEmpty()) {
            reporter.report(target, publishers, Map.of(), HostRollout.State.STAGING, "The installer is not responding");
            return WHILE_WAITING;
        }
        Round round = new Round(now, target, publishers, installer.get());
        types.clearIfChanged(round.features());
        if (isOpen() || installer.get().busy()) {
            report(round, HostRollout.State.INSTALLING, "");
            return WHILE_OPEN;
        }
        return adopt(now) ? Duration.ZERO : reconcile(round);
    }

    private void report(Round round, HostRollout.State progress, String reason) {
        reporter.report(round.target(), round.publishers(), round.features(), progress, reason);
    }

    private boolean isOpen() {
        return state.get()
                .tried()
                .filter(last -> last.outcome() == Outcome.OPEN)
                .isPresent();
    }

    /** Adopts the installed releases as the desired state if this host is the only member and none is set yet. */
    private boolean adopt(ReleaseSlice.Snapshot now) throws IOException {
        boolean wantsNothing = now.wanted().isEmpty() && now.rollout().isEmpty();
        boolean alone = now.view().voter() && now.view().alone();
        boolean own = alone && now.view().challenge().isEmpty();
        Optional<WantedReleases> unrecorded = state.get().held().filter(has -> wantsNothing && own);
        if (unrecorded.isPresent()) {
            slice.adopt(unrecorded.get(), now);
        }
        return unrecorded.isPresent();
    }

    private Duration reconcile(Round round) throws IOException {
        HostTarget target = round.target();
        String home = homes.wanted(target.want());
        boolean stays = homes.runs(home);
        if (stays
                && round.features()
                        .equals(FeatureSets.full(product, target.want().parts()))) {
            return done(round, home);
        }
        String from = stays ? "" : homes.title(home);
        Optional<UpdateAttempt> failed = state.get()
                .tried()
                .filter(last -> last.failedFor(target, from, round.publishers().fingerprint()));
        if (failed.isPresent()) {
            boolean refusal = failed.get().outcome() == Outcome.REFUSED;
            report(
                    round,
                    refusal ? HostRollout.State.REFUSED : HostRollout.State.RETURNED,
                    failed.get().reason());
            return RolloutTiming.IDLE_INTERVAL;
        }
        if (stays && keptSomethingElse(target, round.installer())) {
            report(round, HostRollout.State.RETURNED, keptInstead(round));
            return RolloutTiming.IDLE_INTERVAL;
        }
        try {
            return install(round, home);
        } catch (RefusedException e) {
            reporter.recordOnce(target, e); // audit first, so that the entry exists when the refusal is reported
            report(round, HostRollout.State.REFUSED, e.detail());
            if (round.installer().phase() == InstallPhase.INSTALLED) { // the last install may still roll back
                return RolloutTiming.IDLE_INTERVAL;
            }
            state.save(
                    state.get().withNewAttempt(round.attempt("", Outcome.REFUSED, e.detail(), from, List.of(), false)));
            return WHILE_OPEN;
        } catch (IOException e) {
            report(round, HostRollout.State.STAGING, "Could not prepare the release: " + e);
            throw e;
        }
    }

    private Duration done(Round round, String home) throws IOException {
        WantedReleases want = round.target().want();
        boolean watched = round.installer().phase() == InstallPhase.INSTALLED; // it may still be rolled back
        if (!watched && !state.get().has().equals(want)) {
            state.save(state.get().withInstalled(want));
            preparation.clear(round.target(), home, round.group(), state.get(), round.installer());
        }
        report(round, HostRollout.State.DONE, "");
        return watched ? WHILE_OPEN : WHILE_DONE;
    }

    /** Stages the target's releases and requests their installation, unless content is missing. */
    private Duration install(Round round, String home) throws IOException {
        HostTarget target = round.target();
        ReleaseSlice.Snapshot now = round.group();
        preparation.clear(target, home, now, state.get(), round.installer()); // files of a failed release may conflict
        Set<Digest> settled = Stream.of(now.want(), state.get().has())
                .flatMap(WantedReleases::releases)
                .collect(Collectors.toSet());
        ReleasePreparation.Prepared prepared =
                preparation.prepare(target, home, round.publishers(), state.get(), settled);
        if (!prepared.missing().isEmpty()) {
            String missing = prepared.missing().get(0).hex().substring(0, 12);
            report(round, HostRollout.State.STAGING, "Waiting for content " + missing);
            return WHILE_WAITING;
        }
        if (!target.equals(
                HostTarget.of(slice.snapshot(), now.view().self(), state.get().held()))) {
            return Duration.ZERO; // the target changed while it was being prepared
        }
        report(round, HostRollout.State.INSTALLING, "");
        boolean stays = homes.runs(home);
        orders.order(round, prepared, stays ? "" : home, stays ? "" : homes.title(home));
        return WHILE_OPEN;
    }

    private String keptInstead(Round round) {
        Map<String, String> wanted =
                FeatureSets.full(product, round.target().want().parts());
        return "The installed features differ from the requested ones: "
                + round.installer().features().without(new FeatureVersions(wanted));
    }

    /** Returns whether the last request for this target succeeded, although the installed features still differ. */
    private boolean keptSomethingElse(HostTarget target, InstallerState installer) {
        boolean installed = installer.phase() == InstallPhase.INSTALLED || installer.phase() == InstallPhase.WATCHED;
        return installed
                && state.get()
                        .tried()
                        .filter(last -> last.outcome() == Outcome.KEPT)
                        .filter(last -> last.order().equals(installer.order()))
                        .filter(last -> last.set().equals(target.set()))
                        .isPresent();
    }
}
