package org.bowline.update;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.api.update.UpdatePlan;
import org.bowline.api.update.UpdatesView;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.host.HostReport;
import org.bowline.update.host.HostTarget;
import org.bowline.update.leader.HostStatuses;
import org.bowline.update.leader.RolloutChecks;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.RolloutSequence;
import org.bowline.update.release.Publishers;
import org.bowline.update.release.ReleaseContentsCheck;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.RolloutHistoryEntry;
import org.bowline.update.state.WantedReleases;

/** What people are shown. Safe for use by any thread; no call waits. */
record UpdateViews(ReleaseSlice slice, HostStatuses hosts, RolloutChecks checks, InstalledProduct product) {

    UpdatesView all(List<VerifiedRelease> known, Publishers publishers) {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Map<String, String> wanted = new TreeMap<>();
        now.want().agent().ifPresent(version -> wanted.put(FeatureSets.AGENT, version));
        wantedParts(now).forEach(part -> wanted.put(part.feature(), part.version()));
        return new UpdatesView(
                wanted,
                releases(known, now),
                now.run().map(run -> rollout(run, now)),
                publishers.all().stream()
                        .map(one -> new UpdatesView.Publisher(one.name(), one.id()))
                        .toList(),
                now.frozen()
                        .map(entry -> new UpdatesView.Freeze(
                                entry.actor(), entry.time(), entry.value().reason())),
                cannotOrder(now, publishers),
                now.view().members().stream().map(member -> host(member, now)).toList(),
                slice.past().stream()
                        .map(past -> new UpdatesView.Ordered(
                                past.number(),
                                past.title(),
                                past.signedBy(),
                                past.orderedBy(),
                                Instant.ofEpochMilli(past.at()),
                                past.outcome()))
                        .toList());
    }

    /** Without the features that the wanted agent brings itself, if this host knows them because it runs that agent. */
    private List<ExtraFeature> wantedParts(ReleaseSlice.Snapshot now) {
        List<ExtraFeature> parts = now.want().parts();
        return now.want().agent().equals(Optional.of(product.version())) ? FeatureSets.beyond(product, parts) : parts;
    }

    private Optional<Reason> cannotOrder(ReleaseSlice.Snapshot now, Publishers publishers) {
        return RolloutChecks.reason(() -> checks.requireFree(now))
                .or(() -> publishers.all().isEmpty() ? Optional.of(nobodyTrusted(publishers)) : Optional.empty());
    }

    private static Reason nobodyTrusted(Publishers publishers) {
        return publishers.barred().isEmpty()
                ? new Reason(Refusal.NO_PUBLISHER_KEY, "No file *.pem in etc/publishers holds a key")
                : new Reason(
                        Refusal.PUBLISHER_UNKNOWN,
                        "The group's setting Trusted publishers leaves out all whose keys this"
                                + " host has: "
                                + publishers.barred().stream()
                                        .map(Publishers.Publisher::name)
                                        .collect(Collectors.joining(", ")));
    }

    private List<ReleaseView> releases(List<VerifiedRelease> known, ReleaseSlice.Snapshot now) {
        Comparator<ReleaseView> order = Comparator.comparing(ReleaseView::name)
                .thenComparing(ReleaseView::sequence, Comparator.reverseOrder())
                .thenComparing(ReleaseView::digest);
        return known.stream().map(one -> release(one, now)).sorted(order).toList();
    }

    private ReleaseView release(VerifiedRelease release, ReleaseSlice.Snapshot now) {
        Map<String, String> features = FeatureSets.full(product, now.want().parts());
        Optional<ReleaseManifest> manifest = release.manifest();
        return new ReleaseView(
                release.digest(),
                manifest.map(ReleaseManifest::name).orElse(""),
                manifest.map(ReleaseManifest::version).orElse(""),
                manifest.map(ReleaseManifest::sequence).orElse(0L),
                manifest.map(ReleaseManifest::wayBack).orElse(true),
                release.signers().stream().map(Publishers.Publisher::name).findFirst(),
                release.keys(),
                manifest.map(known -> FeatureSets.parts(known, product, features))
                        .orElse(List.of()),
                release.refused()
                        .or(() ->
                                manifest.flatMap(known -> RolloutChecks.reason(() -> checks.requireFit(now, known)))));
    }

    /**
     * The rollout under way or the last, without all the rest.
     *
     * @param known whether the group's state is here: until then that there is none means nothing
     */
    record Newest(boolean known, Optional<RolloutView> rollout) {}

    Newest newest() {
        ReleaseSlice.Snapshot now = slice.snapshot();
        return new Newest(now.known(), now.run().map(run -> rollout(run, now)));
    }

    /** How the rollout ended that was ordered then; empty if the group does not know. */
    Optional<RolloutHistoryEntry> ended(Instant orderedAt) {
        return slice.past().stream()
                .filter(past ->
                        past.at() == orderedAt.toEpochMilli() && !past.outcome().isEmpty())
                .findFirst();
    }

    private RolloutView rollout(Rollout run, ReleaseSlice.Snapshot now) {
        Optional<String> frozen = now.frozen()
                .filter(entry -> run.state() == RolloutView.State.RUNNING)
                .map(entry -> "Updates are frozen: " + entry.value().reason());
        return new RolloutView(
                run.id(),
                Optional.ofNullable(run.release()),
                run.title(),
                run.state(),
                frozen.or(() -> some(run.reason())),
                run.orderedBy(),
                Instant.ofEpochMilli(run.orderedAt()),
                run.lanes().stream().map(lane -> lane(run, lane, now)).toList());
    }

    /** A lane as the leaders moved it, with what its host said since. */
    private HostRollout lane(Rollout run, HostRolloutValue fact, ReleaseSlice.Snapshot now) {
        Optional<HostReport> news = hosts.report(fact.host()).filter(said -> isNews(said, run, fact, now));
        return new HostRollout(
                fact.host(),
                fact.name(),
                fact.wave(),
                news.map(HostReport::state).orElse(fact.state()),
                some(news.map(HostReport::reason).orElse(fact.reason())),
                Instant.ofEpochMilli(fact.since()));
    }

    /**
     * Whether the host knows better. Once all the others have it nobody moves the lanes any more, and who does not have
     * it comes to what the group wants by itself.
     */
    private boolean isNews(HostReport said, Rollout run, HostRolloutValue fact, ReleaseSlice.Snapshot now) {
        if (run.state() != RolloutView.State.DONE) {
            return fact.state() == HostRollout.State.STAGING && said.isOf(run.id(), run.attempt());
        }
        boolean there = said.state() == HostRollout.State.DONE || hosts.reachable(fact.host());
        return fact.state() != HostRollout.State.DONE
                && there
                && said.set().equals(HostTarget.of(now, fact.host()).set());
    }

    private UpdatesView.HostState host(Member member, ReleaseSlice.Snapshot now) {
        HostId id = member.id();
        Optional<HostReport> report = hosts.report(id);
        HostTarget target = HostTarget.of(now, id);
        Optional<Boolean> upToDate =
                report.map(said -> said.set().equals(target.set()) && said.state() == HostRollout.State.DONE);
        Optional<String> reason = report.flatMap(said -> some(said.reason()))
                .or(() -> hosts.reachable(id) ? Optional.empty() : Optional.of("It cannot be reached"));
        return new UpdatesView.HostState(
                id,
                member.facts().name(),
                report.map(HostReport::product)
                        .filter(v -> !v.isEmpty())
                        .orElse(member.facts().version()),
                report.map(HostReport::beyond).orElse(Map.of()),
                upToDate,
                upToDate.filter(Boolean.TRUE::equals).isPresent() ? Optional.empty() : reason);
    }

    /** What ordering a release would do. */
    UpdatePlan plan(VerifiedRelease release, Set<HostId> first) throws RefusedException {
        ReleaseManifest manifest =
                release.manifest().isPresent() ? release.manifest().get() : release.required();
        ReleaseSlice.Snapshot now = slice.snapshot();
        RolloutChecks.requireMembers(now, first);
        List<ExtraFeature> before = now.want().parts();
        List<ReleaseView.Part> parts = FeatureSets.parts(manifest, product, FeatureSets.full(product, before));
        List<String> restarts = restarts(parts, before, FeatureSets.with(before, manifest, release.digest()));
        return new UpdatePlan(
                manifest.title(),
                parts,
                restarts.isEmpty() ? FeatureSets.greatest(parts) : UpdateImpact.WARM,
                restarts,
                steps(now, Optional.of(release), first),
                stays(manifest.wayBack()),
                RolloutChecks.reason(() -> checks.requireOrder(now, release))
                        .or(() -> RolloutChecks.reason(() -> checks.requireReachable(now, first))));
    }

    /** What removing a plug-in would do. */
    UpdatePlan planRemoval(String name) throws RefusedException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        WantedReleases rest = checks.without(now, name);
        return planChange(now, Rollout.removalOf(name), now.want(), rest, () -> checks.requireRemoval(now, rest));
    }

    /** What going back would do. */
    UpdatePlan planRollBack() throws RefusedException {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Rollout from = checks.toGoBackFrom(now);
        return planChange(now, "back from " + from.title(), from.set(), from.before(), () -> {
            checks.wayBack(now);
            checks.requireWayBack(now);
        });
    }

    /** The plan of a rollout that brings no release. */
    private UpdatePlan planChange(
            ReleaseSlice.Snapshot now,
            String title,
            WantedReleases from,
            WantedReleases to,
            RolloutChecks.Check check) {
        List<ReleaseView.Part> parts = new ArrayList<>();
        if (!from.sameAgent(to)) {
            parts.add(FeatureSets.agent(
                    from.agent().orElse(product.version()), to.agent().orElse(product.version())));
        }
        parts.addAll(
                FeatureSets.between(FeatureSets.full(product, from.parts()), FeatureSets.full(product, to.parts())));
        List<String> restarts = restarts(parts, from.parts(), to.parts());
        return new UpdatePlan(
                title,
                parts,
                restarts.isEmpty() ? FeatureSets.greatest(parts) : UpdateImpact.WARM,
                restarts,
                steps(now, Optional.empty(), Set.of()),
                stays(true),
                RolloutChecks.reason(check));
    }

    /** None are listed if the whole agent restarts. */
    private List<String> restarts(List<ReleaseView.Part> parts, List<ExtraFeature> before, List<ExtraFeature> after) {
        return FeatureSets.greatest(parts) == UpdateImpact.COLD
                ? List.of()
                : checks.wiring(before, after).restarts();
    }

    private static List<String> stays(boolean wayBack) {
        List<String> stays = new ArrayList<>();
        stays.add("Links, content, settings, users and keys stay as they are.");
        stays.add("A host that does not work well with it goes back by itself;"
                + " more of them than allowed stop the rollout.");
        if (!wayBack) {
            stays.add("There is no way back: what it writes cannot be read by what is there now.");
        }
        return stays;
    }

    private List<UpdatePlan.Step> steps(
            ReleaseSlice.Snapshot now, Optional<VerifiedRelease> release, Set<HostId> first) {
        return RolloutSequence.of(now.view(), hosts::well, first).stream()
                .map(slot -> new UpdatePlan.Step(slot.host(), slot.name(), slot.wave(), note(slot.host(), release)))
                .toList();
    }

    private Optional<String> note(HostId host, Optional<VerifiedRelease> release) {
        if (!hosts.reachable(host)) {
            return Optional.of("It cannot be reached now, and gets it when it returns");
        }
        Optional<HostReport> report = hosts.report(host);
        if (report.isEmpty()) {
            return Optional.of("It has not said what it has");
        }
        boolean unknown = release.isPresent() && release.get().keys().stream().noneMatch(report.get()::knows);
        return unknown
                ? Optional.of("It has no key of this publisher, and will refuse")
                : release.flatMap(VerifiedRelease::manifest)
                        .flatMap(manifest -> report.get().lacks(ReleaseContentsCheck.unpacked(manifest)));
    }

    private static Optional<String> some(String text) {
        return Optional.of(text).filter(some -> !some.isEmpty());
    }

    /** Shows a release whose content is still being fetched. */
    static VerifiedRelease coming(CatalogItem item) {
        return new VerifiedRelease(
                item.digest(),
                Optional.empty(),
                List.of(),
                new Reason(Refusal.CONTENT_NOT_HERE, item.name() + " is not all on this host yet"));
    }
}
