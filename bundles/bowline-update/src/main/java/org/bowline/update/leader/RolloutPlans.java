package org.bowline.update.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.host.HostReport;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.plan.RolloutSequence;
import org.bowline.update.release.ReleaseContentsCheck;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;

/**
 * Describes rollouts before they start. The caller passes the state and the order of the hosts, so that it can start a
 * rollout from the same ones. Thread-safe and non-blocking.
 */
record RolloutPlans(RolloutChecks checks, ReleaseSlice.Snapshot now, List<RolloutSequence.Slot> order) {
    Plan rollOut(VerifiedRelease release, Set<HostId> first) throws RefusedException {
        ReleaseManifest manifest =
                release.manifest().isPresent() ? release.manifest().get() : release.required();
        RolloutChecks.requireMembers(now, first);
        InstalledAgent agent = checks.installedAgent();
        List<ExtraFeature> before = now.desiredReleases().parts();
        List<ReleaseView.Part> parts = FeatureSets.parts(manifest, agent, FeatureSets.full(agent, before));
        Plan.Builder plan = Plan.titled("Roll out " + manifest.title())
                .change(manifest.title(), "will be installed on " + hostCount())
                .basedOn(release.digest().value());
        addParts(plan, parts, before, FeatureSets.with(before, manifest, release.digest()));
        new ReleaseTrust(checks).addRollout(plan, release, manifest, now.desiredReleases());
        if (!manifest.wayBack()) {
            plan.warning("This release cannot be rolled back, because the current version cannot read its data.");
        }
        return finish(plan, Optional.of(release), () -> {
            checks.requireRollout(now, release);
            checks.requireReachable(now, first);
        });
    }

    Plan remove(String name) throws RefusedException {
        DesiredReleases rest = checks.without(now, name);
        Plan.Builder plan = Plan.titled("Remove " + name).change(name, "will be removed from " + hostCount());
        addDifference(plan, now.desiredReleases(), rest);
        return finish(plan, Optional.empty(), () -> checks.requireRemoval(now, rest));
    }

    Plan rollBack() throws RefusedException {
        Rollout undone = checks.rolloutToUndo(now);
        Plan.Builder plan = Plan.titled("Roll back " + undone.title())
                .change(hostCount(), "will return to the previous release")
                .basedOn(String.valueOf(undone.number()));
        addDifference(plan, undone.set(), undone.before());
        new ReleaseTrust(checks).addRollback(plan, undone);
        return finish(plan, Optional.empty(), () -> {
            checks.requireReversibleRollout(now);
            checks.requireRollbackAllowed(now);
        });
    }

    private String hostCount() {
        return order.size() == 1 ? "1 host" : order.size() + " hosts";
    }

    private void addDifference(Plan.Builder plan, DesiredReleases from, DesiredReleases to) {
        InstalledAgent agent = checks.installedAgent();
        List<ReleaseView.Part> parts = new ArrayList<>();
        if (!from.sameAgent(to)) {
            parts.add(FeatureSets.agent(
                    from.agent().orElse(agent.version()), to.agent().orElse(agent.version())));
        }
        parts.addAll(FeatureSets.between(FeatureSets.full(agent, from.parts()), FeatureSets.full(agent, to.parts())));
        addParts(plan, parts, from.parts(), to.parts());
    }

    private void addParts(
            Plan.Builder plan, List<ReleaseView.Part> parts, List<ExtraFeature> before, List<ExtraFeature> after) {
        UpdateImpact highest = FeatureSets.highestImpact(parts);
        List<String> restarts = highest == UpdateImpact.COLD
                ? List.of()
                : checks.wiring(before, after).restarts();
        UpdateImpact grade = restarts.isEmpty() ? highest : UpdateImpact.WARM;
        plan.change("Grade", label(grade), effect(grade));
        if (!restarts.isEmpty()) {
            plan.change("Also restarts", String.join(", ", restarts));
        }
        plan.section("Modules");
        parts.forEach(part -> plan.change(part.feature(), part.describeChange() + ", " + label(part.grade())));
    }

    private static String label(UpdateImpact grade) {
        return grade.name().toLowerCase(Locale.ROOT);
    }

    private static String effect(UpdateImpact grade) {
        return switch (grade) {
            case HOT -> "all other modules keep running";
            case WARM -> "dependent modules restart automatically within seconds";
            case COLD -> "the agent on each host restarts, and rolls back if the new version fails";
        };
    }

    private Plan finish(Plan.Builder plan, Optional<VerifiedRelease> release, RolloutChecks.Check check) {
        plan.section("Rollout order");
        // The order within a wave depends on the hosts' health, which must not change the fingerprint.
        List<RolloutSequence.Slot> listed = new ArrayList<>(order);
        listed.sort(Comparator.comparingInt(RolloutSequence.Slot::wave)
                .thenComparing(RolloutSequence.Slot::name)
                .thenComparing(RolloutSequence.Slot::host));
        for (RolloutSequence.Slot slot : listed) {
            String wave = slot.wave() == 0 ? "Canary" : "Wave " + slot.wave();
            plan.change(wave, slot.name(), note(slot.host(), release).orElse(""));
            plan.basedOn(slot.host().value());
        }
        plan.stays("Links, content, settings, users and keys are not affected.");
        plan.stays("A host rolls back automatically if its update fails."
                + " The rollout stops if the failure limit is exceeded.");
        RolloutChecks.reason(check).ifPresent(plan::refuse);
        return plan.build();
    }

    private Optional<String> note(HostId host, Optional<VerifiedRelease> release) {
        if (!checks.hosts().reachable(host)) {
            return Optional.of("The host is unreachable and will be updated when it reconnects");
        }
        Optional<HostReport> report = checks.hosts().report(host);
        if (report.isEmpty()) {
            return Optional.of("The host has not reported its installed versions");
        }
        boolean unknown = release.isPresent() && release.get().keys().stream().noneMatch(report.get()::knows);
        return unknown
                ? Optional.of("The host does not have this publisher's key and will refuse the release")
                : release.flatMap(VerifiedRelease::manifest)
                        .flatMap(manifest -> report.get().lacks(ReleaseContentsCheck.unpacked(manifest)));
    }
}
