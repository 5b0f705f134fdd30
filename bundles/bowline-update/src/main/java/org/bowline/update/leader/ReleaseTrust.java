package org.bowline.update.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Plan;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.Publishers;
import org.bowline.base.trust.TrustRule;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.Rollout;

/** Applies the {@link TrustRule} to rollouts. Thread-safe and non-blocking. */
record ReleaseTrust(RolloutChecks checks) {
    /** Adds the signer and the uploader of a release, and asks for consent if it replaces another signer's code. */
    void addRollout(Plan.Builder plan, VerifiedRelease release, ReleaseManifest manifest, DesiredReleases current) {
        if (release.signers().isEmpty()) {
            return; // the release is refused, with a reason that names its signer
        }
        List<ExtraFeature> after = FeatureSets.with(current.parts(), manifest, release.digest());
        List<Digest> replaced = new ArrayList<>();
        for (ExtraFeature part : current.parts()) {
            if (!after.contains(part)) {
                replaced.add(part.release());
            }
        }
        Set<String> builtIn = checks.installedAgent().features().keySet();
        boolean replacesModule = manifest.features().stream()
                .anyMatch(feature -> builtIn.contains(feature.name()) || builtIn.contains(feature.replaces()));
        if (manifest.containsAgent() || replacesModule) {
            current.agentRelease().ifPresent(replaced::add);
        }
        plan.include(assess(release, verified(replaced.stream())));
    }

    /** Adds the signers and the uploaders of the releases that a rollback restores. It needs no consent. */
    void addRollback(Plan.Builder plan, Rollout undone) {
        List<Digest> current = undone.set().releases().toList();
        for (VerifiedRelease release : verified(undone.before().releases().filter(one -> !current.contains(one)))) {
            if (!release.signers().isEmpty()) {
                plan.section("Release " + release.manifest().orElseThrow().title());
                TrustRule.describe(plan, publishers(release.signers()).signedBy(keys(release)), uploader(release));
            }
        }
    }

    private List<VerifiedRelease> verified(Stream<Digest> releases) {
        return releases.distinct().map(checks.known()).flatMap(Optional::stream).toList();
    }

    private Plan assess(VerifiedRelease release, List<VerifiedRelease> replaced) {
        List<Publishers.Publisher> signers = new ArrayList<>(release.signers());
        replaced.forEach(old -> signers.addAll(old.signers()));
        Publishers publishers = publishers(signers);
        var code = new TrustRule.Code(
                release.manifest().orElseThrow().title(),
                publishers.signedBy(keys(release)),
                uploader(release),
                List.of(),
                replaced.stream().map(ReleaseTrust::keys).toList(),
                false);
        return new TrustRule(publishers, true).assess(code);
    }

    private static Publishers publishers(List<Publishers.Publisher> signers) {
        return new Publishers(CodeKind.RELEASE, signers, List.of(), List.of());
    }

    private Optional<Actor> uploader(VerifiedRelease release) {
        return checks.catalog().item(release.digest()).map(CatalogItem::addedBy);
    }

    /** A release whose key has been removed is identified by the keys that it claims. */
    private static List<String> keys(VerifiedRelease release) {
        return release.signers().isEmpty()
                ? release.keys()
                : release.signers().stream().map(Publishers.Publisher::id).toList();
    }
}
