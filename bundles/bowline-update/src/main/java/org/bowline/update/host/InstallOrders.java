package org.bowline.update.host;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerTimeouts;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives prepared releases to the installer. Only the thread {@code bowline-update} uses it. */
public record InstallOrders(
        ReleaseStore releases,
        RolloutTiming timing,
        InstallerFiles installer,
        PeerProbe probe,
        UpdateStateStore state) {
    private static final Logger LOG = LoggerFactory.getLogger(InstallOrders.class);

    /** Bundles of a product that come with whatever features it has. */
    private static final Set<String> ALWAYS = Set.of("bowline-api", "bowline-installer");

    /**
     * Records the attempt, and writes the order.
     *
     * @param home from which the agent has to start for it; empty if it stays where it is
     * @param title the title of that home; empty if the agent stays where it is
     */
    void order(Round round, ReleasePreparation.Prepared prepared, String home, String title) throws IOException {
        HostTarget target = round.target();
        UpdateStateFile next = state.get();
        String cause = target.rollout().isEmpty() ? "wanted" : target.rollout() + "." + target.attempt();
        String id = cause + "." + (next.count() + 1);
        InstallRequest order = request(id, prepared, home, round.features());
        for (ReleaseManifest manifest : prepared.byDigest().values()) {
            next = next.seen(manifest.name(), manifest.sequence());
        }
        // before the order itself: one that was never written is made again
        state.save(next.trying(
                round.attempt(id, UpdateAttempt.Outcome.OPEN, "", title, probe.reached(), probe.servesUi())));
        installer.order(order);
        LOG.info("Order {}: {}{}", id, home.isEmpty() ? "" : "from another home, " + title + ", ", order.features());
    }

    private InstallRequest request(
            String id, ReleasePreparation.Prepared prepared, String home, Map<String, String> now) throws IOException {
        InstalledProduct product = prepared.product().orElseThrow();
        Map<String, String> wanted = FeatureSets.full(product, prepared.parts());
        Set<String> changed = new HashSet<>(wanted.keySet());
        if (home.isEmpty()) {
            changed.removeIf(feature -> wanted.get(feature).equals(now.get(feature)));
        } else {
            changed.addAll(ALWAYS);
        }
        prepared.parts().forEach(part -> changed.remove(part.feature()));
        Map<String, String> bundles = bundlesOfParts(prepared);
        changed.stream()
                .flatMap(feature -> product.bundles().getOrDefault(feature, List.of()).stream())
                .forEach(bundle -> bundles.put(bundle.symbolicName(), bundle.version()));
        return new InstallRequest(
                id,
                new FeatureVersions(wanted),
                prepared.byDigest().values().stream()
                        .map(ReleaseManifest::repository)
                        .filter(repository -> !repository.isEmpty()) // one that brings an agent alone has none
                        .collect(Collectors.toSet()),
                new FeatureVersions(bundles),
                new InstallerTimeouts(timing.install(), timing.steady(), verdict(home), timing.watch()),
                home,
                timing.trial());
    }

    /** After a start of the whole agent the other hosts have to find it again. */
    private Duration verdict(String home) {
        Duration patience = PeerProbe.AFTER_A_START.plusSeconds(5);
        boolean longer = !home.isEmpty() && patience.compareTo(timing.verdict()) > 0;
        return longer ? patience : timing.verdict();
    }

    /** The bundles of releases that must be active, version by name. */
    private Map<String, String> bundlesOfParts(ReleasePreparation.Prepared prepared) throws IOException {
        Map<String, String> bundles = new TreeMap<>();
        for (ExtraFeature part : prepared.parts()) {
            ReleaseManifest manifest = prepared.byDigest().get(part.release());
            for (var bundle : manifest.feature(part.feature()).orElseThrow().bundles()) {
                if (!BundleIdentity.of(releases.file(bundle.path())).fragment()) {
                    bundles.put(bundle.symbolicName(), bundle.version());
                }
            }
        }
        return bundles;
    }
}
