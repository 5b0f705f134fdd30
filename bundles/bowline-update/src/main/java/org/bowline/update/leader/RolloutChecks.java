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
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.PackageWiring;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseContentsCheck;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.LastOrderedRelease;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.WantedReleases;

/**
 * Whether a rollout can be ordered, and why not. Safe for use by any thread; no call waits.
 *
 * @param known what this host found out about a release; empty if it has not verified it yet
 * @param running the OSGi bundles of this agent
 * @param millis the time, since 1970
 */
public record RolloutChecks(
        ReleaseSlice slice,
        InstalledProduct product,
        Catalog catalog,
        HostStatuses hosts,
        Function<Digest, Optional<VerifiedRelease>> known,
        Supplier<List<BundleIdentity>> running,
        LongSupplier millis) {

    /** A check that may refuse. */
    @FunctionalInterface
    public interface Check {
        void run() throws RefusedException;
    }

    /** Why a check refuses; empty if it does not. */
    public static Optional<Reason> reason(Check check) {
        try {
            check.run();
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(e.reason());
        }
    }

    /** That this host can change the group now. */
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

    /** That a way back could be ordered on this host now. */
    public void requireWayBack(ReleaseSlice.Snapshot now) throws RefusedException {
        requireLeader(now);
        requireNotFrozen(now);
    }

    /** That a release could be ordered on this host now. */
    public void requireFree(ReleaseSlice.Snapshot now) throws RefusedException {
        requireWayBack(now);
        RefusedException.throwIf(
                now.run().filter(run -> !run.over() && !stuck(run)).map(RolloutChecks::underWay));
    }

    private static Reason underWay(Rollout run) {
        return new Reason(
                Refusal.ROLLOUT_UNDER_WAY,
                run.title() + " is being rolled out, ordered by "
                        + run.orderedBy().name());
    }

    /** That this release could be ordered on this host now. */
    public void requireOrder(ReleaseSlice.Snapshot now, VerifiedRelease release) throws RefusedException {
        ReleaseManifest manifest = release.required();
        requireFree(now);
        requireFit(now, manifest);
        requireTrusted(now, release);
        if (!manifest.bringsAgent()) { // another agent has other packages, and its trial decides
            List<ExtraFeature> parts = now.want().parts();
            wiring(parts, FeatureSets.with(parts, manifest, release.digest()))
                    .requireResolvable(release.bundles().values(), running.get());
        }
        RefusedException.throwIf(hosts.report(now.view().self())
                .flatMap(report -> report.lacks(ReleaseContentsCheck.unpacked(manifest)))
                .map(lacking -> new Reason(Refusal.STORE_FULL, lacking)));
    }

    /** That those hosts can go first: a rollout does not wait for a host that is away. */
    public void requireReachable(ReleaseSlice.Snapshot now, Set<HostId> first) throws RefusedException {
        RefusedException.throwIf(first.stream()
                .filter(host -> !hosts.reachable(host))
                .findFirst()
                .map(host -> new Reason(
                        Refusal.PEER_UNREACHABLE, now.view().name(host) + " cannot go first while it is away")));
    }

    /** That each of those hosts is a member. */
    public static void requireMembers(ReleaseSlice.Snapshot now, Set<HostId> hosts) throws RefusedException {
        RefusedException.throwIf(hosts.stream()
                .filter(host -> now.view().member(host).isEmpty())
                .findFirst()
                .map(host -> new Reason(Refusal.HOST_UNKNOWN, host + " is no member")));
    }

    /** What the group would want without the feature of that name, or the features of the releases of that name. */
    public WantedReleases without(ReleaseSlice.Snapshot now, String name) throws RefusedException {
        List<ExtraFeature> parts = new ArrayList<>(now.want().parts());
        boolean found = parts.removeIf(part -> part.feature().equals(name)
                || manifest(part.release())
                        .filter(release -> release.name().equals(name))
                        .isPresent());
        if (!found) {
            String has = parts.stream().map(ExtraFeature::feature).collect(Collectors.joining(", "));
            throw new RefusedException(
                    Refusal.PLUGIN_UNKNOWN, "Nothing is called " + name + "; it has " + (has.isEmpty() ? "none" : has));
        }
        return now.want().with(parts);
    }

    /** That the group could be ordered on this host now to keep only that set. */
    public void requireRemoval(ReleaseSlice.Snapshot now, WantedReleases rest) throws RefusedException {
        requireWayBack(now);
        RefusedException.throwIf(now.run().filter(run -> !run.over()).map(RolloutChecks::underWay));
        RefusedException.throwIf(now.want().parts().stream()
                .filter(part -> !rest.parts().contains(part))
                .flatMap(part -> manifest(part.release()).stream())
                .filter(release -> !release.wayBack())
                .findFirst()
                .map(release ->
                        new Reason(Refusal.NO_WAY_BACK, release.title() + " says that it cannot be taken back")));
        wiring(now.want().parts(), rest.parts()).requireResolvable(List.of(), running.get());
    }

    /** What a change from one set to another means for the packages that bundles import from each other. */
    public PackageWiring wiring(List<ExtraFeature> before, List<ExtraFeature> after) {
        return PackageWiring.of(product, before, after, known);
    }

    private Optional<ReleaseManifest> manifest(Digest release) {
        return known.apply(release).flatMap(VerifiedRelease::manifest);
    }

    /** That a release, signed by a publisher of this host, fits what the group has. */
    public void requireFit(ReleaseSlice.Snapshot now, ReleaseManifest manifest) throws RefusedException {
        Optional<LastOrderedRelease> newer = slice.line(manifest.name())
                .map(Entry::value)
                .filter(last -> !manifest.older() && last.sequence() > manifest.sequence());
        if (newer.isPresent()) {
            throw new RefusedException(
                    Refusal.RELEASE_OLDER,
                    "%s has sequence %d, %s was ordered with %d"
                            .formatted(
                                    manifest.title(),
                                    manifest.sequence(),
                                    newer.get().version(),
                                    newer.get().sequence()));
        }
        RefusedException.throwIf(now.run()
                .filter(run -> run.state() == State.PAUSED && !replaces(manifest, run))
                .map(RolloutChecks::underWay));
        Optional<String> agent = Optional.of(manifest.product()).filter(version -> !version.isEmpty());
        boolean again = agent.isPresent() && (agent.equals(now.want().agent()) || agent.equals(agentUnderWay(now)));
        if (!again && agent.equals(Optional.of(product.version()))) {
            throw new RefusedException(Refusal.RELEASE_UNFIT, "This agent is " + product.version() + " already");
        }
        FeatureSets.requireFit(product, now.want().parts(), manifest, this::manifest);
    }

    /** Whether it brings anew all that a paused rollout had begun to bring. */
    private static boolean replaces(ReleaseManifest manifest, Rollout paused) {
        return manifest.bringsAgent()
                || !paused.cold()
                        && paused.set().parts().stream()
                                .filter(part -> !paused.before().parts().contains(part))
                                .allMatch(
                                        part -> manifest.feature(part.feature()).isPresent());
    }

    /** The agent to which the hosts come one after another now, or from which they go back. */
    private static Optional<String> agentUnderWay(ReleaseSlice.Snapshot now) {
        return now.run()
                .filter(run -> !run.over())
                .map(run -> run.leadsBack() ? run.before() : run.set())
                .flatMap(WantedReleases::agent);
    }

    /**
     * That the parts which stay are trusted still: each host verifies them again. A whole agent may bring them itself,
     * and is not held up.
     */
    private void requireTrusted(ReleaseSlice.Snapshot now, VerifiedRelease release) throws RefusedException {
        ReleaseManifest manifest = release.required();
        if (manifest.bringsAgent()) {
            return;
        }
        List<ExtraFeature> set = FeatureSets.with(now.want().parts(), manifest, release.digest());
        for (ExtraFeature part : FeatureSets.beyond(product, set)) {
            Optional<VerifiedRelease> old = known.apply(part.release());
            Optional<Reason> why = old.flatMap(VerifiedRelease::refused)
                    .filter(reason -> reason.refusal() == Refusal.PUBLISHER_UNKNOWN);
            if (why.isPresent()) {
                String title = old.get().manifest().map(ReleaseManifest::title).orElse("what brought it");
                throw FeatureSets.distrusted(part, title, why.get().detail());
            }
        }
    }

    /**
     * Where the way back from that set leads: what the group wants now. With a whole agent that is the home of each
     * host's operator, unless another release brought the agent that runs now. What is ordered again, for hosts on
     * which it did not work, leads to where it led before.
     */
    WantedReleases before(ReleaseSlice.Snapshot now, ReleaseManifest manifest, WantedReleases set) {
        WantedReleases want = now.want();
        Optional<Rollout> same = now.run()
                .filter(run -> run.set().equals(set))
                .or(() -> now.origin().filter(run -> run.set().equals(set)));
        if (want.equals(set) && same.isPresent()) {
            return same.get().before();
        }
        return !manifest.bringsAgent() || want.agent().isPresent()
                ? want
                : new WantedReleases(want.parts(), product.version(), null);
    }

    /**
     * The rollout that a way back would be from: the one under way, else the last that was kept, whatever failed since.
     */
    public Rollout toGoBackFrom(ReleaseSlice.Snapshot now) throws RefusedException {
        return now.run()
                .filter(run -> !run.over())
                .or(now::origin)
                .orElseThrow(() -> new RefusedException(Refusal.NO_ROLLOUT, "There is nothing to go back from"));
    }

    /** The same rollout, if there is a way back from it. */
    public Rollout wayBack(ReleaseSlice.Snapshot now) throws RefusedException {
        Rollout run = toGoBackFrom(now);
        if (!run.canGoBack()) {
            throw new RefusedException(
                    Refusal.NO_WAY_BACK,
                    run.leadsBack()
                            ? "What it led back from was never kept on all hosts: order that again"
                            : run.title() + " says that it cannot be taken back");
        }
        WantedReleases lacking = lacking(run.before());
        if (!lacking.equals(WantedReleases.NOTHING)) {
            throw new RefusedException(
                    Refusal.CONTENT_UNKNOWN, "What brings it was retired, upload it again: " + lacking.text());
        }
        return run;
    }

    /**
     * Whether it does not go on and has no way back now: then another one may follow it, so that what is bad does not
     * have to go on first. After one that was paused, only what replaces it may.
     */
    boolean stuck(Rollout run) {
        boolean paused = run.state() == State.PAUSED && !run.leadsBack();
        return (run.state() == State.STOPPED || paused)
                && !(run.canGoBack() && lacking(run.before()).equals(WantedReleases.NOTHING));
    }

    /** The part of that set whose releases were deleted, so that other hosts cannot get it any more. */
    private WantedReleases lacking(WantedReleases set) {
        Predicate<Digest> retired = release -> catalog.item(release).isEmpty();
        return new WantedReleases(
                set.parts().stream()
                        .filter(part -> retired.test(part.release()))
                        .toList(),
                set.home().filter(retired).flatMap(home -> set.agent()).orElse(""),
                null);
    }
}
