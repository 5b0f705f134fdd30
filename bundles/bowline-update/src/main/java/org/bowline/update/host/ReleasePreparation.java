package org.bowline.update.host;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.Publishers;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.ReleaseStore;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.ReleaseSlice;

/** Stages a target's releases for installation and deletes those that are no longer needed. Blocks on disk I/O. */
public record ReleasePreparation(ContentStore content, ReleaseStore releases, ActiveInstallation installations) {

    /**
     * Releases that are ready to install.
     *
     * @param byDigest the release manifests, by digest
     * @param missing the content that has not been synced to this host yet
     * @param product the agent that should run; empty while its content is missing
     * @param parts the target's features, excluding those superseded by that agent
     */
    record Prepared(
            Map<Digest, ReleaseManifest> byDigest,
            List<Digest> missing,
            Optional<InstalledAgent> product,
            List<ExtraFeature> parts) {}

    /**
     * Stages the releases that are available locally. Only data signed by a publisher is trusted.
     *
     * @param home the installation directory that the agent should run from
     * @param settled the previously accepted releases, which are exempt from the downgrade check
     * @throws RefusedException if this host must not install the target
     */
    Prepared prepare(HostTarget target, String home, Publishers publishers, UpdateStateFile saved, Set<Digest> settled)
            throws IOException {
        Map<Digest, ReleaseManifest> byDigest = new HashMap<>();
        List<Digest> missing = new ArrayList<>();
        requireRollbackAllowed(home, saved);
        if (!installations.runs(home) && !home.equals(ActiveInstallation.OWN)) {
            Digest digest = target.desired().agentRelease().orElseThrow();
            Optional<ReleaseManifest> ready = ready(digest, publishers, true);
            if (ready.isEmpty()) {
                return new Prepared(Map.of(), List.of(digest), Optional.empty(), List.of());
            }
            requireAgent(home, ready.get());
            byDigest.put(digest, ready.get());
        }
        InstalledAgent agent = installations.agent(home);
        List<ExtraFeature> parts =
                FeatureSets.stillNeeded(agent, target.desired().parts());
        requireRollbackAllowed(FeatureSets.full(agent, parts), parts, saved);
        for (ExtraFeature part : parts) {
            try {
                preparePart(part, publishers, byDigest, missing);
            } catch (RefusedException e) {
                boolean stays = target.release() && settled.contains(part.release());
                throw stays ? forInstalledRelease(part, e) : e;
            }
        }
        if (target.release()) {
            for (Map.Entry<Digest, ReleaseManifest> each : byDigest.entrySet()) {
                if (!settled.contains(each.getKey())) {
                    requireNotOlder(each.getValue(), saved);
                }
            }
        }
        return new Prepared(byDigest, missing, Optional.of(agent), parts);
    }

    /**
     * Deletes staged releases, except those that are installed, needed for a rollback, or still referenced by the
     * group's state.
     *
     * @param home the installation directory that the agent should run from
     */
    void clear(
            HostTarget target, String home, ReleaseSlice.Snapshot now, UpdateStateFile saved, InstallerState installer)
            throws IOException {
        DesiredReleases held = saved.installedOrInstalling().orElse(DesiredReleases.NOTHING);
        Stream<DesiredReleases> desired = Stream.of(target.desired(), now.desiredReleases(), saved.has(), held);
        Stream<DesiredReleases> rollout = now.run().stream().flatMap(run -> Stream.of(run.set(), run.before()));
        Set<Digest> needed = Stream.concat(desired, rollout)
                .flatMap(DesiredReleases::releases)
                .collect(Collectors.toSet());
        installations.prune(home);
        releases.keepOnly(needed, installer.fallback().repositories());
    }

    /**
     * Refuses an unsafe agent downgrade. A downgrade can be requested when this host is linked to a group that runs an
     * older agent.
     */
    private void requireRollbackAllowed(String home, UpdateStateFile saved) throws IOException {
        Optional<Digest> installed = saved.installedOrInstalling().flatMap(DesiredReleases::agentRelease);
        Optional<ReleaseManifest> runs = installed.isPresent() ? releases.known(installed.get()) : Optional.empty();
        boolean downgrade = runs.filter(release -> release.containsAgent() && !release.wayBack())
                .filter(release -> InstalledAgent.newer(release.product(), installations.version(home)))
                .isPresent();
        if (downgrade) {
            throw new RefusedException(
                    Refusal.NO_WAY_BACK,
                    "Release %s cannot be rolled back to agent version %s"
                            .formatted(runs.orElseThrow().title(), installations.version(home)));
        }
    }

    /** Refuses an unsafe module downgrade, because the older module may be unable to read the newer module's data. */
    private void requireRollbackAllowed(Map<String, String> next, List<ExtraFeature> parts, UpdateStateFile saved)
            throws IOException {
        for (ExtraFeature installed :
                saved.installedOrInstalling().map(DesiredReleases::parts).orElse(List.of())) {
            Optional<ReleaseManifest> origin = releases.known(installed.release());
            String version = next.getOrDefault(installed.feature(), "none");
            boolean replaced = parts.stream().anyMatch(part -> part.replaces().contains(installed.feature()));
            boolean downgrade =
                    !replaced && (version.equals("none") || InstalledAgent.newer(installed.version(), version));
            if (downgrade && origin.filter(release -> !release.wayBack()).isPresent()) {
                throw new RefusedException(
                        Refusal.NO_WAY_BACK,
                        "Release %s cannot be rolled back to %s %s"
                                .formatted(origin.get().title(), installed.feature(), version));
            }
        }
    }

    private static void requireAgent(String version, ReleaseManifest manifest) throws RefusedException {
        if (!version.equals(manifest.product())) {
            throw new RefusedException(
                    Refusal.RELEASE_MISMATCH,
                    "The rollout requests agent version %s, which release %s does not contain"
                            .formatted(version, manifest.title()));
        }
    }

    private void preparePart(
            ExtraFeature part, Publishers publishers, Map<Digest, ReleaseManifest> byDigest, List<Digest> missing)
            throws IOException {
        Digest digest = part.release();
        if (!byDigest.containsKey(digest) && !missing.contains(digest)) {
            ready(digest, publishers, false)
                    .ifPresentOrElse(manifest -> byDigest.put(digest, manifest), () -> missing.add(digest));
        }
        ReleaseManifest manifest = byDigest.get(digest);
        if (manifest != null) {
            requireSigned(part, manifest);
        }
    }

    /**
     * Rewords the refusal to name the installed release that is no longer trusted, so that users do not blame the new
     * release.
     */
    private RefusedException forInstalledRelease(ExtraFeature part, RefusedException refusal) throws IOException {
        Optional<ReleaseManifest> old = releases.known(part.release());
        return refusal.refusal() == Refusal.PUBLISHER_UNKNOWN && old.isPresent()
                ? FeatureSets.distrusted(part, old.get().title(), refusal.detail())
                : refusal;
    }

    private Optional<ReleaseManifest> ready(Digest digest, Publishers publishers, boolean withHome) throws IOException {
        Optional<ReleaseManifest> ready = releases.ready(digest, publishers, withHome);
        if (ready.isPresent() || content.size(digest).isEmpty()) {
            return ready;
        }
        return Optional.of(content.parse(digest, () -> releases.stage(digest, publishers, withHome)));
    }

    private void requireSigned(ExtraFeature part, ReleaseManifest manifest) throws RefusedException {
        boolean signed = manifest.feature(part.feature())
                .filter(feature -> feature.version().equals(part.version()))
                .isPresent();
        if (!signed) {
            throw new RefusedException(
                    Refusal.RELEASE_MISMATCH,
                    "The rollout requests %s %s, which release %s does not contain"
                            .formatted(part.feature(), part.version(), manifest.title()));
        }
        FeatureSets.requireAllowed(manifest, part.replaces());
    }

    private static void requireNotOlder(ReleaseManifest manifest, UpdateStateFile saved) throws RefusedException {
        long newest = saved.sequence(manifest.name());
        if (!manifest.older() && manifest.sequence() < newest) {
            throw new RefusedException(
                    Refusal.RELEASE_OLDER,
                    manifest.title() + " has sequence number " + manifest.sequence()
                            + ", but this host has already seen sequence number " + newest);
        }
    }
}
