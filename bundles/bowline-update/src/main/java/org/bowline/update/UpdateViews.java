package org.bowline.update;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatesView;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.Publishers;
import org.bowline.update.host.HostReport;
import org.bowline.update.host.HostTarget;
import org.bowline.update.leader.HostStatuses;
import org.bowline.update.leader.RolloutChecks;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.bowline.update.state.RolloutHistoryEntry;

/** Builds the views that are shown to users. Thread-safe and non-blocking. */
record UpdateViews(
        ReleaseSlice slice, HostStatuses hosts, RolloutChecks checks, InstalledAgent agent, FinishTimes finished) {

    UpdatesView all(List<VerifiedRelease> known, Publishers publishers) {
        ReleaseSlice.Snapshot now = slice.snapshot();
        Map<String, String> desired = new TreeMap<>();
        now.desiredReleases().agent().ifPresent(version -> desired.put(ReleaseManifest.AGENT_FEATURE, version));
        desiredParts(now).forEach(part -> desired.put(part.feature(), part.version()));
        return new UpdatesView(
                desired,
                releases(known, now),
                now.run().map(run -> rollout(run, now)),
                publishers.all().stream()
                        .map(one -> new UpdatesView.Publisher(one.name(), one.id()))
                        .toList(),
                now.frozen()
                        .map(entry -> new UpdatesView.Freeze(
                                entry.actor(), entry.time(), entry.value().reason())),
                rolloutRefusal(now, publishers),
                now.view().members().stream().map(member -> host(member, now)).toList(),
                slice.history().stream()
                        .map(past -> new UpdatesView.HistoryEntry(
                                past.number(),
                                past.title(),
                                past.signedBy(),
                                past.orderedBy(),
                                Instant.ofEpochMilli(past.at()),
                                past.outcome()))
                        .toList());
    }

    /**
     * Returns the desired features. If this host is already running the desired agent, the features built into that
     * agent are omitted.
     */
    private List<ExtraFeature> desiredParts(ReleaseSlice.Snapshot now) {
        List<ExtraFeature> parts = now.desiredReleases().parts();
        return now.desiredReleases().agent().equals(Optional.of(agent.version()))
                ? FeatureSets.stillNeeded(agent, parts)
                : parts;
    }

    private Optional<Reason> rolloutRefusal(ReleaseSlice.Snapshot now, Publishers publishers) {
        return RolloutChecks.reason(() -> checks.requireCanStart(now))
                .or(() -> publishers.all().isEmpty() ? Optional.of(noTrustedPublisher(publishers)) : Optional.empty());
    }

    private static Reason noTrustedPublisher(Publishers publishers) {
        return publishers.barred().isEmpty()
                ? new Reason(Refusal.NO_PUBLISHER_KEY, "No *.pem file in etc/publishers contains a key")
                : new Reason(
                        Refusal.PUBLISHER_UNKNOWN,
                        "The \"Trusted publishers\" setting excludes every key installed on this host: "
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
        Map<String, String> features =
                FeatureSets.full(agent, now.desiredReleases().parts());
        Optional<ReleaseManifest> manifest = release.manifest();
        return new ReleaseView(
                release.digest(),
                manifest.map(ReleaseManifest::name).orElse(""),
                manifest.map(ReleaseManifest::version).orElse(""),
                manifest.map(ReleaseManifest::sequence).orElse(0L),
                manifest.map(ReleaseManifest::wayBack).orElse(true),
                release.signers().stream().map(Publishers.Publisher::name).findFirst(),
                release.keys(),
                manifest.map(known -> FeatureSets.parts(known, agent, features)).orElse(List.of()),
                release.refused()
                        .or(() -> manifest.flatMap(
                                known -> RolloutChecks.reason(() -> checks.requireCompatible(now, known)))));
    }

    /**
     * The current or most recent rollout.
     *
     * @param known whether the group's state has been loaded; if false, an empty {@code rollout} does not mean that
     *     there is no rollout
     */
    record Newest(boolean known, Optional<RolloutView> rollout) {}

    Newest newest() {
        ReleaseSlice.Snapshot now = slice.snapshot();
        return new Newest(now.known(), now.run().map(run -> rollout(run, now)));
    }

    /** Returns the outcome of the rollout that was requested at the given time, or empty if none is recorded. */
    Optional<RolloutHistoryEntry> ended(Instant orderedAt) {
        return slice.history().stream()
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
                frozen.or(() -> nonEmpty(run.reason())),
                run.orderedBy(),
                Instant.ofEpochMilli(run.orderedAt()),
                run.lanes().stream().map(lane -> lane(run, lane, now)).toList());
    }

    /** Returns a host's progress as recorded by the leader, updated with any newer report from that host. */
    private HostRollout lane(Rollout run, HostRolloutValue recorded, ReleaseSlice.Snapshot now) {
        Optional<HostReport> newer =
                hosts.report(recorded.host()).filter(status -> isNewer(status, run, recorded, now));
        // The leader is about to record this. It records nothing after the rollout has ended.
        boolean justFinished = run.state() == RolloutView.State.RUNNING
                && newer.filter(status -> status.state() == HostRollout.State.DONE)
                        .isPresent();
        return new HostRollout(
                recorded.host(),
                recorded.name(),
                recorded.wave(),
                newer.map(HostReport::state).orElse(recorded.state()),
                nonEmpty(newer.map(HostReport::reason).orElse(recorded.reason())),
                justFinished ? finished.firstSeen(run, recorded.host()) : Instant.ofEpochMilli(recorded.since()));
    }

    /**
     * Returns whether the host's report is more recent than the leader's record. The leader stops updating the record
     * when the rollout completes, and the remaining hosts then catch up automatically.
     */
    private boolean isNewer(HostReport status, Rollout run, HostRolloutValue recorded, ReleaseSlice.Snapshot now) {
        if (run.state() != RolloutView.State.DONE) {
            return recorded.state() == HostRollout.State.STAGING && status.isOf(run.id(), run.attempt());
        }
        boolean current = status.state() == HostRollout.State.DONE || hosts.reachable(recorded.host());
        return recorded.state() != HostRollout.State.DONE
                && current
                && status.set().equals(HostTarget.of(now, recorded.host()).set());
    }

    private UpdatesView.HostState host(Member member, ReleaseSlice.Snapshot now) {
        HostId id = member.id();
        Optional<HostReport> report = hosts.report(id);
        HostTarget target = HostTarget.of(now, id);
        Optional<Boolean> upToDate =
                report.map(status -> status.set().equals(target.set()) && status.state() == HostRollout.State.DONE);
        Optional<String> reason = report.flatMap(status -> nonEmpty(status.reason()))
                .or(() -> hosts.reachable(id) ? Optional.empty() : Optional.of("The host is unreachable"));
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

    private static Optional<String> nonEmpty(String text) {
        return Optional.of(text).filter(nonEmpty -> !nonEmpty.isEmpty());
    }

    /** Returns a placeholder for a release that is still being fetched. */
    static VerifiedRelease placeholderFor(CatalogItem item) {
        return new VerifiedRelease(
                item.digest(),
                Optional.empty(),
                List.of(),
                new Reason(Refusal.CONTENT_NOT_HERE, item.name() + " is not fully synced to this host yet"));
    }
}
