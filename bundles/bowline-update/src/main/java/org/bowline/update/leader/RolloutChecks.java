package org.bowline.update.leader;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.RolloutView.State;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.plan.PackageWiring;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseContentsCheck;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.LastRequestedRelease;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;

/**
 * Checks the preconditions of rollouts. Thread-safe and non-blocking.
 *
 * @param known returns the verification result of a release, or empty if it has not been verified yet
 * @param running the OSGi bundles of this agent
 * @param millis the wall clock, in milliseconds since the epoch
 */
public record RolloutChecks(
        ReleaseSlice slice,
        InstalledAgent installedAgent,
        Catalog catalog,
        HostStatuses hosts,
        Function<Digest, Optional<VerifiedRelease>> known,
        Supplier<List<BundleIdentity>> running,
        LongSupplier millis) {

    /** A check that throws {@link RefusedException} if it fails. */
    @FunctionalInterface
    public interface Check {
        void run() throws RefusedException;
    }

    /** Runs the check and returns the reason it failed, or empty if it passed. */
    public static Optional<Reason> reason(Check check) {
        try {
            check.run();
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(e.reason());
        }
    }

    /** Checks that this host can currently change the group's state. */
    void requireLeader(ReleaseSlice.Snapshot now) throws RefusedException {
        RefusedException.throwIf(now.view().cannotChange(Instant.ofEpochMilli(millis.getAsLong())));
    }

    void requireNotFrozen(ReleaseSlice.Snapshot now) throws RefusedException {
        RefusedException.throwIf(now.frozen()
                .map(freeze -> new Reason(
                        Refusal.UPDATES_FROZEN,
                        "Frozen by " + freeze.actor().name() + ": "
                                + freeze.value().reason())));
    }

    /** Checks that this host can currently start a rollback. */
    public void requireRollbackAllowed(ReleaseSlice.Snapshot now) throws RefusedException {
        requireLeader(now);
        requireNotFrozen(now);
    }

    /** Checks that this host can currently start a new rollout. */
    public void requireCanStart(ReleaseSlice.Snapshot now) throws RefusedException {
        requireRollbackAllowed(now);
        RefusedException.throwIf(
                now.run().filter(run -> !run.finished() && !isStuck(run)).map(RolloutChecks::inProgress));
    }

    private static Reason inProgress(Rollout run) {
        return new Reason(
                Refusal.ROLLOUT_UNDER_WAY,
                "The rollout of " + run.title() + " is in progress; it was started by "
                        + run.orderedBy().name());
    }

    /** Checks that this host can currently roll out the given release. */
    public void requireRollout(ReleaseSlice.Snapshot now, VerifiedRelease release) throws RefusedException {
        ReleaseManifest manifest = release.required();
        requireCanStart(now);
        requireCompatible(now, manifest);
        requireTrusted(now, release);
        if (!manifest.containsAgent()) { // a new agent's packages are checked during its trial start instead
            List<ExtraFeature> parts = now.desiredReleases().parts();
            wiring(parts, FeatureSets.with(parts, manifest, release.digest()))
                    .requireResolvable(release.bundles().values(), running.get());
        }
        RefusedException.throwIf(hosts.report(now.view().self())
                .flatMap(report -> report.lacks(ReleaseContentsCheck.unpacked(manifest)))
                .map(lacking -> new Reason(Refusal.STORE_FULL, lacking)));
    }

    /** Checks that the chosen canaries are reachable, because a rollout does not wait for unreachable hosts. */
    public void requireReachable(ReleaseSlice.Snapshot now, Set<HostId> first) throws RefusedException {
        RefusedException.throwIf(first.stream()
                .filter(host -> !hosts.reachable(host))
                .findFirst()
                .map(host -> new Reason(
                        Refusal.PEER_UNREACHABLE,
                        now.view().name(host) + " cannot be updated first because it is unreachable")));
    }

    /** Checks that all given hosts are members of the group. */
    public static void requireMembers(ReleaseSlice.Snapshot now, Set<HostId> hosts) throws RefusedException {
        RefusedException.throwIf(hosts.stream()
                .filter(host -> now.view().member(host).isEmpty())
                .findFirst()
                .map(host -> new Reason(Refusal.HOST_UNKNOWN, "Host " + host + " is not a member of this group")));
    }

    /** Returns the desired releases after removing the named feature, or all features of the named release. */
    public DesiredReleases without(ReleaseSlice.Snapshot now, String name) throws RefusedException {
        List<ExtraFeature> parts = new ArrayList<>(now.desiredReleases().parts());
        boolean found = parts.removeIf(part -> part.feature().equals(name)
                || manifest(part.release())
                        .filter(release -> release.name().equals(name))
                        .isPresent());
        if (!found) {
            String installed = parts.stream().map(ExtraFeature::feature).collect(Collectors.joining(", "));
            throw new RefusedException(
                    Refusal.PLUGIN_UNKNOWN,
                    "No plug-in is named " + name + "; installed: " + (installed.isEmpty() ? "none" : installed));
        }
        return now.desiredReleases().with(parts);
    }

    /** Checks that this host can currently start a removal after which only the given releases remain. */
    public void requireRemoval(ReleaseSlice.Snapshot now, DesiredReleases rest) throws RefusedException {
        requireRollbackAllowed(now);
        RefusedException.throwIf(now.run().filter(run -> !run.finished()).map(RolloutChecks::inProgress));
        RefusedException.throwIf(now.desiredReleases().parts().stream()
                .filter(part -> !rest.parts().contains(part))
                .flatMap(part -> manifest(part.release()).stream())
                .filter(release -> !release.wayBack())
                .findFirst()
                .map(release ->
                        new Reason(Refusal.NO_WAY_BACK, "Release " + release.title() + " cannot be rolled back")));
        wiring(now.desiredReleases().parts(), rest.parts()).requireResolvable(List.of(), running.get());
    }

    /** Returns how a change of features affects the package imports between OSGi bundles. */
    public PackageWiring wiring(List<ExtraFeature> before, List<ExtraFeature> after) {
        return PackageWiring.of(installedAgent, before, after, known);
    }

    private Optional<ReleaseManifest> manifest(Digest release) {
        return known.apply(release).flatMap(VerifiedRelease::manifest);
    }

    /** Checks that a release from a trusted publisher is compatible with the group's current releases. */
    public void requireCompatible(ReleaseSlice.Snapshot now, ReleaseManifest manifest) throws RefusedException {
        Optional<LastRequestedRelease> newer = slice.lastRequested(manifest.name())
                .map(Entry::value)
                .filter(last -> !manifest.older() && last.sequence() > manifest.sequence());
        if (newer.isPresent()) {
            throw new RefusedException(
                    Refusal.RELEASE_OLDER,
                    "%s has sequence number %d, but version %s was already rolled out with sequence number %d"
                            .formatted(
                                    manifest.title(),
                                    manifest.sequence(),
                                    newer.get().version(),
                                    newer.get().sequence()));
        }
        RefusedException.throwIf(now.run()
                .filter(run -> run.state() == State.PAUSED && !replaces(manifest, run))
                .map(RolloutChecks::inProgress));
        Optional<String> agent = Optional.of(manifest.product()).filter(version -> !version.isEmpty());
        boolean again = agent.isPresent()
                && (agent.equals(now.desiredReleases().agent()) || agent.equals(agentInProgress(now)));
        if (!again && agent.equals(Optional.of(installedAgent.version()))) {
            throw new RefusedException(
                    Refusal.RELEASE_UNFIT, "This host already runs agent version " + installedAgent.version());
        }
        FeatureSets.requireCompatible(installedAgent, now.desiredReleases().parts(), manifest, this::manifest);
    }

    /** Returns whether the release replaces everything that the paused rollout installs. */
    private static boolean replaces(ReleaseManifest manifest, Rollout paused) {
        return manifest.containsAgent()
                || (!paused.replacesAgent()
                        && paused.set().parts().stream()
                                .filter(part -> !paused.before().parts().contains(part))
                                .allMatch(
                                        part -> manifest.feature(part.feature()).isPresent()));
    }

    /** Returns the agent version that is currently being rolled out or rolled back. */
    private static Optional<String> agentInProgress(ReleaseSlice.Snapshot now) {
        return now.run()
                .filter(run -> !run.finished())
                .map(run -> run.isRollback() ? run.before() : run.set())
                .flatMap(DesiredReleases::agent);
    }

    /**
     * Checks that the remaining features are still trusted, because each host verifies them again. Agent releases are
     * exempt, since the new agent may include those features.
     */
    private void requireTrusted(ReleaseSlice.Snapshot now, VerifiedRelease release) throws RefusedException {
        ReleaseManifest manifest = release.required();
        if (manifest.containsAgent()) {
            return;
        }
        List<ExtraFeature> set = FeatureSets.with(now.desiredReleases().parts(), manifest, release.digest());
        for (ExtraFeature part : FeatureSets.stillNeeded(installedAgent, set)) {
            Optional<VerifiedRelease> old = known.apply(part.release());
            Optional<Reason> refusal = old.flatMap(VerifiedRelease::refused)
                    .filter(reason -> reason.refusal() == Refusal.PUBLISHER_UNKNOWN);
            if (refusal.isPresent()) {
                String title = old.get().manifest().map(ReleaseManifest::title).orElse("its release");
                throw FeatureSets.distrusted(part, title, refusal.get().detail());
            }
        }
    }

    /**
     * Returns the state that a later rollback would restore, which is normally the current desired state. For the first
     * agent release, it is the version that the operator unpacked. A rollout that is repeated for failed hosts keeps
     * its original rollback target.
     */
    DesiredReleases before(ReleaseSlice.Snapshot now, ReleaseManifest manifest, DesiredReleases set) {
        DesiredReleases desired = now.desiredReleases();
        Optional<Rollout> same = now.run()
                .filter(run -> run.set().equals(set))
                .or(() -> now.origin().filter(run -> run.set().equals(set)));
        if (desired.equals(set) && same.isPresent()) {
            return same.get().before();
        }
        return !manifest.containsAgent() || desired.agent().isPresent()
                ? desired
                : new DesiredReleases(desired.parts(), installedAgent.version(), null);
    }

    /** Returns the rollout that a rollback would undo: the one in progress, or else the last successful one. */
    public Rollout rolloutToUndo(ReleaseSlice.Snapshot now) throws RefusedException {
        return now.run()
                .filter(run -> !run.finished())
                .or(now::origin)
                .orElseThrow(() -> new RefusedException(Refusal.NO_ROLLOUT, "There is no rollout to roll back"));
    }

    /** Returns the rollout that a rollback would undo, after checking that it can be rolled back. */
    public Rollout requireReversibleRollout(ReleaseSlice.Snapshot now) throws RefusedException {
        Rollout run = rolloutToUndo(now);
        if (!run.canGoBack()) {
            throw new RefusedException(
                    Refusal.NO_WAY_BACK,
                    run.isRollback()
                            ? "Cannot undo the rollback of an incomplete rollout; roll out the release again"
                            : "Release " + run.title() + " cannot be rolled back");
        }
        DesiredReleases lacking = missingFromCatalog(run.before());
        if (!lacking.equals(DesiredReleases.NOTHING)) {
            throw new RefusedException(
                    Refusal.CONTENT_UNKNOWN,
                    "The rollback needs a release that was removed. Upload it again: " + lacking.text());
        }
        return run;
    }

    /**
     * Returns whether the rollout is stopped or paused and cannot be rolled back. A new rollout may then supersede it,
     * so that a faulty release does not have to complete first. A paused rollout can be superseded only by a release
     * that replaces all of its features.
     */
    boolean isStuck(Rollout run) {
        boolean paused = run.state() == State.PAUSED && !run.isRollback();
        return (run.state() == State.STOPPED || paused)
                && !(run.canGoBack() && missingFromCatalog(run.before()).equals(DesiredReleases.NOTHING));
    }

    /** Returns the subset of releases that are no longer in the catalog and therefore cannot be fetched. */
    private DesiredReleases missingFromCatalog(DesiredReleases set) {
        Predicate<Digest> retired = release -> catalog.item(release).isEmpty();
        return new DesiredReleases(
                set.parts().stream()
                        .filter(part -> retired.test(part.release()))
                        .toList(),
                set.agentRelease().filter(retired).flatMap(home -> set.agent()).orElse(""),
                null);
    }
}
