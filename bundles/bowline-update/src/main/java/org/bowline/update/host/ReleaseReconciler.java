package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.update.HostRollout;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.host.UpdateAttempt.Outcome;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.Publishers;
import org.bowline.update.release.ReleaseStore;
import org.bowline.update.release.ReleaseVerifier;
import org.bowline.update.release.StagingFolder;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.WantedReleases;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this host match what the group wants of it, one step a round, and reports how far it is. All that it has to
 * know is in files, so that this module may be replaced in the middle. Only the thread {@code bowline-update} calls it;
 * {@link #report} is for any thread.
 */
public final class ReleaseReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseReconciler.class);
    /** Free megabytes, and names of files in {@link StagingFolder}. */
    private static final Pattern VARYING = Pattern.compile("[0-9a-f-]{36}|[0-9]+");

    private static final Duration WHILE_OPEN = Duration.ofMillis(200);
    private static final Duration WHILE_WAITING = Duration.ofSeconds(1);
    private static final Duration WHILE_DONE = Duration.ofSeconds(15); // only free space changes without a wake-up

    private final Group group;
    private final ReleaseSlice slice;
    private final Audit audit;
    private final ReleaseVerifier verifier;
    private final InstallerFiles installer;
    private final InstalledProduct product;
    private final ActiveHome homes;
    private final ReleasePreparation preparation;
    private final InstallRequestBuilder requests;
    private final PeerProbe probe;
    private final Path folder;
    private final Presence presence;
    private final StagingFolder staging;
    private final InstallMonitor lastOrder;
    private final JacksonCacheCleaner types = new JacksonCacheCleaner();
    private UpdateStateFile saved;
    private volatile @Nullable HostReport reported;
    private String refused = ""; // as it was recorded last
    private String trouble = ""; // as it was logged last

    /**
     * @param rest whether this host's own REST answers
     * @param ui whether its Local UI does
     */
    public ReleaseReconciler(
            Group group,
            ReleaseSlice slice,
            Presence presence,
            Audit audit,
            ContentStore content,
            ReleaseVerifier verifier,
            ReleaseStore releases,
            StagingFolder staging,
            InstallerFiles installer,
            InstalledProduct product,
            ActiveHome homes,
            BooleanSupplier rest,
            BooleanSupplier ui,
            RolloutTiming timing,
            Path folder,
            LongSupplier nanos)
            throws IOException {
        this.group = group;
        this.slice = slice;
        this.audit = audit;
        this.verifier = verifier;
        this.installer = installer;
        this.product = product;
        this.homes = homes;
        this.folder = folder;
        this.presence = presence;
        this.staging = staging;
        preparation = new ReleasePreparation(content, releases, homes);
        requests = new InstallRequestBuilder(releases, timing);
        probe = new PeerProbe(presence, rest, ui, group.view().self(), nanos, timing.steady());
        lastOrder = new InstallMonitor(installer, probe, audit, nanos, this::save);
        saved = UpdateStateFile.read(folder);
    }

    /** What this host reported last. */
    public Optional<HostReport> report() {
        return Optional.ofNullable(reported);
    }

    /** One step; answers when the next one is due at the latest. */
    public Duration round() {
        try {
            Duration pause = step();
            trouble = "";
            return pause;
        } catch (IOException e) {
            String reason = VARYING.matcher(e.toString()).replaceAll("");
            if (reason.equals(trouble)) { // a full disk is full for hours
                return RolloutTiming.AT_REST;
            }
            trouble = reason;
            LOG.warn("This host's release could not be looked after; trying again", e);
            return WHILE_WAITING;
        }
    }

    /** What one round is based on. */
    private record Round(
            ReleaseSlice.Snapshot group, HostTarget target, Publishers publishers, InstallerState installer) {
        /** Version by name. */
        Map<String, String> features() {
            return installer.features().versions();
        }
    }

    private Duration step() throws IOException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        if (!now.known()) {
            return WHILE_WAITING;
        }
        HostTarget target = HostTarget.of(now, now.view().self(), saved.held());
        Publishers publishers = verifier.refresh();
        Optional<InstallerState> state = installer.state();
        if (state.isEmpty()) {
            report(target, publishers, Map.of(), HostRollout.State.STAGING, "The installer does not answer");
            return WHILE_WAITING;
        }
        Round round = new Round(now, target, publishers, state.get());
        types.forgetOthersThan(round.features());
        lastOrder.follow(saved, state.get());
        if (isOpen() || state.get().busy()) {
            report(round, HostRollout.State.INSTALLING, "");
            return WHILE_OPEN;
        }
        return adopt(now) ? Duration.ZERO : reconcile(round);
    }

    private void report(Round round, HostRollout.State state, String reason) {
        report(round.target(), round.publishers(), round.features(), state, reason);
    }

    /** @param features that the host has, version by name */
    private void report(
            HostTarget target,
            Publishers publishers,
            Map<String, String> features,
            HostRollout.State state,
            String reason) {
        Map<String, String> beyond = new TreeMap<>(features);
        beyond.entrySet().removeAll(product.features().entrySet());
        List<String> keys = publishers.all().stream()
                .map(one -> one.id().substring(0, HostReport.KEY_LETTERS))
                .toList();
        HostReport report = new HostReport(
                target.rollout(),
                target.attempt(),
                target.set(),
                state,
                reason,
                product.version(),
                beyond,
                keys,
                staging.freeMegabytes());
        if (!report.equals(reported)) {
            reported = report;
            presence.say(HostReport.KEY, report.bytes());
        }
    }

    private boolean isOpen() {
        return saved.tried().filter(last -> last.outcome() == Outcome.OPEN).isPresent();
    }

    /** A host without others, whose group has no wanted release yet, makes what it has the wanted release. */
    private boolean adopt(ReleaseSlice.Snapshot now) throws IOException {
        boolean wantsNothing = now.wanted().isEmpty() && now.rollout().isEmpty();
        boolean alone = now.view().voter() && now.view().alone();
        boolean own = alone && now.view().challenge().isEmpty();
        Optional<WantedReleases> forgotten = saved.held().filter(has -> wantsNothing && own);
        if (forgotten.isPresent()) {
            group.commit(new Commit(
                    List.of(slice.put(WantedReleases.KEY, forgotten.get())),
                    List.of(ReleaseSlice.still(WantedReleases.KEY, now.wanted())),
                    Actor.SYSTEM));
        }
        return forgotten.isPresent();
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
        Optional<UpdateAttempt> failed = saved.tried()
                .filter(last -> last.failedFor(target, from, round.publishers().fingerprint()));
        if (failed.isPresent()) {
            boolean refusal = failed.get().outcome() == Outcome.REFUSED;
            report(
                    round,
                    refusal ? HostRollout.State.REFUSED : HostRollout.State.RETURNED,
                    failed.get().reason());
            return RolloutTiming.AT_REST;
        }
        if (stays && keptSomethingElse(target, round.installer())) {
            report(round, HostRollout.State.RETURNED, keptInstead(round));
            return RolloutTiming.AT_REST;
        }
        try {
            return install(round, home);
        } catch (RefusedException e) {
            recordOnce(target, e); // first: who hears of it may look it up
            report(round, HostRollout.State.REFUSED, e.detail());
            if (round.installer().phase() == InstallPhase.INSTALLED) { // what was before it may still go back
                return RolloutTiming.AT_REST;
            }
            save(saved.trying(attempt("", round, Outcome.REFUSED, e.detail(), from, List.of(), false)));
            return WHILE_OPEN;
        } catch (IOException e) {
            report(round, HostRollout.State.STAGING, "It cannot be prepared: " + e);
            throw e;
        }
    }

    private Duration done(Round round, String home) throws IOException {
        WantedReleases want = round.target().want();
        boolean watched = round.installer().phase() == InstallPhase.INSTALLED; // it may still go back
        if (!watched && !saved.has().equals(want)) {
            save(saved.owning(want));
            preparation.clear(round.target(), home, round.group(), saved, round.installer());
        }
        report(round, HostRollout.State.DONE, "");
        return watched ? WHILE_OPEN : WHILE_DONE;
    }

    /** Gets the target's releases ready and orders them, unless content is missing. */
    private Duration install(Round round, String home) throws IOException {
        HostTarget target = round.target();
        ReleaseSlice.Snapshot now = round.group();
        preparation.clear(target, home, now, saved, round.installer()); // what failed may be in the way
        Set<Digest> settled = Stream.of(now.want(), saved.has())
                .flatMap(WantedReleases::releases)
                .collect(Collectors.toSet());
        ReleasePreparation.Prepared prepared = preparation.prepare(target, home, round.publishers(), saved, settled);
        if (!prepared.missing().isEmpty()) {
            String missing = prepared.missing().get(0).hex().substring(0, 12);
            report(round, HostRollout.State.STAGING, "Waits for the content " + missing);
            return WHILE_WAITING;
        }
        if (!target.equals(HostTarget.of(slice.snapshot(), now.view().self(), saved.held()))) {
            return Duration.ZERO; // preparing takes long: something else is wanted by now
        }
        report(round, HostRollout.State.INSTALLING, "");
        order(round, prepared, homes.runs(home) ? "" : home);
        return WHILE_OPEN;
    }

    private String keptInstead(Round round) {
        Map<String, String> kept = new TreeMap<>(round.features());
        kept.entrySet()
                .removeAll(
                        FeatureSets.full(product, round.target().want().parts()).entrySet());
        return "The installer kept " + FeatureSets.text(kept);
    }

    /** Whether what was ordered last for this is all that the installer makes of it. */
    private boolean keptSomethingElse(HostTarget target, InstallerState state) {
        boolean there = state.phase() == InstallPhase.INSTALLED || state.phase() == InstallPhase.WATCHED;
        return there
                && saved.tried()
                        .filter(last -> last.outcome() == Outcome.KEPT)
                        .filter(last -> last.order().equals(state.order()))
                        .filter(last -> last.set().equals(target.set()))
                        .isPresent();
    }

    /** @param home from which the agent has to start for it; empty if it stays where it is */
    private void order(Round round, ReleasePreparation.Prepared prepared, String home) throws IOException {
        HostTarget target = round.target();
        String cause = target.rollout().isEmpty() ? "wanted" : target.rollout() + "." + target.attempt();
        String id = cause + "." + (saved.count() + 1);
        InstallRequest order = requests.of(id, prepared, home, round.features());
        UpdateStateFile next = saved;
        for (ReleaseManifest manifest : prepared.byDigest().values()) {
            next = next.seen(manifest.name(), manifest.sequence());
        }
        String title = home.isEmpty() ? "" : homes.title(home);
        // before the order itself: one that was never written is made anew
        save(next.trying(attempt(id, round, Outcome.OPEN, "", title, probe.reached(), probe.servesUi())));
        installer.order(order);
        LOG.info("Order {}: {}{}", id, home.isEmpty() ? "" : "from another home, " + title + ", ", order.features());
    }

    private static UpdateAttempt attempt(
            String order, Round round, Outcome outcome, String reason, String home, List<HostId> peers, boolean ui) {
        HostTarget target = round.target();
        return new UpdateAttempt(
                order,
                target.set(),
                target.want(),
                target.rollout(),
                target.attempt(),
                outcome,
                reason,
                round.publishers().fingerprint(),
                home,
                peers,
                ui);
    }

    private void recordOnce(HostTarget target, RefusedException why) {
        String next = target.rollout() + "." + target.attempt() + " " + why.detail();
        if (next.equals(refused)) {
            return;
        }
        refused = next;
        LOG.error("The release that the group wants is not installed here: {}", why.detail());
        audit.record(AuditEvent.refused(
                Actor.SYSTEM, "update.install", target.rollout(), why.refusal().code(), why.detail()));
    }

    private void save(UpdateStateFile next) throws IOException {
        next.write(folder);
        saved = next;
    }
}
