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
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.release.Publishers;
import org.bowline.update.release.ReleaseStore;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.WantedReleases;

/** Gets the releases of a target ready to be installed, and deletes others. Waits for the disk. */
public record ReleasePreparation(ContentStore content, ReleaseStore releases, ActiveHome homes) {

    /**
     * Releases that are ready to be installed.
     *
     * @param byDigest their manifests
     * @param missing content that is not here yet
     * @param product what the home brings that shall run; empty while something is missing
     * @param parts those of the target that this product does not outdo
     */
    record Prepared(
            Map<Digest, ReleaseManifest> byDigest,
            List<Digest> missing,
            Optional<InstalledProduct> product,
            List<ExtraFeature> parts) {}

    /**
     * Gets ready what is here; believes nothing of the target that no publisher signed.
     *
     * @param home from which the host shall run
     * @param settled releases that were come to before: what else is wanted must not be older than what this host has
     *     seen
     * @throws RefusedException if this host must not install it
     */
    Prepared prepare(HostTarget target, String home, Publishers publishers, UpdateStateFile saved, Set<Digest> settled)
            throws IOException {
        Map<Digest, ReleaseManifest> byDigest = new HashMap<>();
        List<Digest> missing = new ArrayList<>();
        requireWayBack(home, saved);
        if (!homes.runs(home) && !home.equals(ActiveHome.OWN)) {
            Digest digest = target.want().home().orElseThrow();
            Optional<ReleaseManifest> ready = ready(digest, publishers, true);
            if (ready.isEmpty()) {
                return new Prepared(Map.of(), List.of(digest), Optional.empty(), List.of());
            }
            requireAgent(home, ready.get());
            byDigest.put(digest, ready.get());
        }
        InstalledProduct product = homes.product(home);
        List<ExtraFeature> parts = FeatureSets.beyond(product, target.want().parts());
        requireWayBack(FeatureSets.full(product, parts), parts, saved);
        for (ExtraFeature part : parts) {
            try {
                preparePart(part, publishers, byDigest, missing);
            } catch (RefusedException e) {
                boolean stays = target.release() && settled.contains(part.release());
                throw stays ? ofWhatStays(part, e) : e;
            }
        }
        if (target.release()) {
            for (Map.Entry<Digest, ReleaseManifest> each : byDigest.entrySet()) {
                if (!settled.contains(each.getKey())) {
                    requireNotOlder(each.getValue(), saved);
                }
            }
        }
        return new Prepared(byDigest, missing, Optional.of(product), parts);
    }

    /**
     * Deletes what is ready, except for what this host has, what the installer comes back to, and what the group may
     * ask for without another release.
     *
     * @param home from which the host shall run
     */
    void clear(
            HostTarget target, String home, ReleaseSlice.Snapshot now, UpdateStateFile saved, InstallerState installer)
            throws IOException {
        WantedReleases held = saved.held().orElse(WantedReleases.NOTHING);
        Stream<WantedReleases> wanted = Stream.of(target.want(), now.want(), saved.has(), held);
        Stream<WantedReleases> rollout = now.run().stream().flatMap(run -> Stream.of(run.set(), run.before()));
        Set<Digest> needed =
                Stream.concat(wanted, rollout).flatMap(WantedReleases::releases).collect(Collectors.toSet());
        homes.prune(home);
        releases.keepOnly(needed, installer.kept().repositories());
    }

    /** A host that was linked to a group with an older agent may have state that the older agent cannot read. */
    private void requireWayBack(String home, UpdateStateFile saved) throws IOException {
        Optional<Digest> had = saved.held().flatMap(WantedReleases::home);
        Optional<ReleaseManifest> runs = had.isPresent() ? releases.known(had.get()) : Optional.empty();
        boolean back = runs.filter(release -> release.bringsAgent() && !release.wayBack())
                .filter(release -> InstalledProduct.newer(release.product(), homes.version(home)))
                .isPresent();
        if (back) {
            throw new RefusedException(
                    Refusal.NO_WAY_BACK,
                    "%s says that it cannot be taken back, to the agent %s"
                            .formatted(runs.orElseThrow().title(), homes.version(home)));
        }
    }

    /** The same for each module: a later one may have written what the one before cannot read. */
    private void requireWayBack(Map<String, String> next, List<ExtraFeature> parts, UpdateStateFile saved)
            throws IOException {
        for (ExtraFeature had : saved.held().map(WantedReleases::parts).orElse(List.of())) {
            Optional<ReleaseManifest> brought = releases.known(had.release());
            String version = next.getOrDefault(had.feature(), "none");
            boolean replaced = parts.stream().anyMatch(part -> part.replaces().contains(had.feature()));
            boolean back = !replaced && (version.equals("none") || InstalledProduct.newer(had.version(), version));
            if (back && brought.filter(release -> !release.wayBack()).isPresent()) {
                throw new RefusedException(
                        Refusal.NO_WAY_BACK,
                        "%s says that it cannot be taken back, to %s %s"
                                .formatted(brought.get().title(), had.feature(), version));
            }
        }
    }

    private static void requireAgent(String version, ReleaseManifest manifest) throws RefusedException {
        if (!version.equals(manifest.product())) {
            throw new RefusedException(
                    Refusal.RELEASE_MISMATCH,
                    "The order names the agent %s, which %s does not bring".formatted(version, manifest.title()));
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

    /** Names the installed release that is not trusted any more; otherwise people think of the new one. */
    private RefusedException ofWhatStays(ExtraFeature part, RefusedException why) throws IOException {
        Optional<ReleaseManifest> old = releases.known(part.release());
        return why.refusal() == Refusal.PUBLISHER_UNKNOWN && old.isPresent()
                ? FeatureSets.distrusted(part, old.get().title(), why.detail())
                : why;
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
                    "The order names %s %s, which %s does not bring"
                            .formatted(part.feature(), part.version(), manifest.title()));
        }
        FeatureSets.requireAllowed(manifest, part.replaces());
    }

    private static void requireNotOlder(ReleaseManifest manifest, UpdateStateFile saved) throws RefusedException {
        long newest = saved.sequence(manifest.name());
        if (!manifest.older() && manifest.sequence() < newest) {
            throw new RefusedException(
                    Refusal.RELEASE_OLDER,
                    manifest.title() + " has sequence " + manifest.sequence() + ", this host had " + newest);
        }
    }
}
