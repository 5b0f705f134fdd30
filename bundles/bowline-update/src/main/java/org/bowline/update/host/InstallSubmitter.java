package org.bowline.update.host;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerTimeouts;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits prepared releases to the installer. Used only by the {@code bowline-update} thread. */
public record InstallSubmitter(
        ReleaseStore releases,
        RolloutTiming timing,
        InstallerFiles installer,
        PeerProbe probe,
        UpdateStateStore state) {
    private static final Logger LOG = LoggerFactory.getLogger(InstallSubmitter.class);

    /** The features that every agent includes, regardless of its other features. */
    private static final Set<String> CORE_FEATURES = Set.of("bowline-api", "bowline-installer");

    /**
     * Records the attempt and writes the install request.
     *
     * @param home the installation directory to restart the agent from; empty if no restart is needed
     * @param title the display name of that directory; empty if no restart is needed
     */
    void submit(Round round, ReleasePreparation.Prepared prepared, String home, String title) throws IOException {
        HostTarget target = round.target();
        UpdateStateFile next = state.get();
        String cause = target.rollout().isEmpty() ? "wanted" : target.rollout() + "." + target.attempt();
        String id = cause + "." + (next.count() + 1);
        InstallRequest request = request(id, prepared, home, round.features());
        for (ReleaseManifest manifest : prepared.byDigest().values()) {
            next = next.seen(manifest.name(), manifest.sequence());
        }
        // save the attempt first, so that the request is recreated if the agent crashes before writing it
        state.save(next.withNewAttempt(
                round.attempt(id, UpdateAttempt.Outcome.OPEN, "", title, probe.reached(), probe.servesUi())));
        installer.submit(request);
        LOG.info(
                "Install request {}: {}{}",
                id,
                home.isEmpty() ? "" : "restart from installation " + title + ", ",
                request.features());
    }

    private InstallRequest request(
            String id, ReleasePreparation.Prepared prepared, String home, Map<String, String> now) throws IOException {
        InstalledAgent agent = prepared.product().orElseThrow();
        Map<String, String> desired = FeatureSets.full(agent, prepared.parts());
        Set<String> changed = new HashSet<>(desired.keySet());
        if (home.isEmpty()) {
            changed.removeIf(feature -> Objects.equals(desired.get(feature), now.get(feature)));
        } else {
            changed.addAll(CORE_FEATURES);
        }
        prepared.parts().forEach(part -> changed.remove(part.feature()));
        Map<String, String> bundles = bundlesOfParts(prepared);
        changed.stream()
                .flatMap(feature -> agent.bundles().getOrDefault(feature, List.of()).stream())
                .forEach(bundle -> bundles.put(bundle.symbolicName(), bundle.version()));
        return new InstallRequest(
                id,
                new FeatureVersions(desired),
                prepared.byDigest().values().stream()
                        .map(ReleaseManifest::repository)
                        .filter(repository -> !repository.isEmpty()) // an agent-only release has no repository
                        .collect(Collectors.toSet()),
                new FeatureVersions(bundles),
                new InstallerTimeouts(timing.install(), timing.steady(), verdict(home), timing.watch()),
                home,
                timing.trial());
    }

    /** Returns the health check timeout, which is longer after an agent restart because peers must reconnect. */
    private Duration verdict(String home) {
        Duration afterRestart = PeerProbe.RESTART_TIMEOUT.plusSeconds(5);
        boolean longer = !home.isEmpty() && afterRestart.compareTo(timing.verdict()) > 0;
        return longer ? afterRestart : timing.verdict();
    }

    /** Returns the versions of the OSGi bundles that must become active, keyed by symbolic name. */
    private Map<String, String> bundlesOfParts(ReleasePreparation.Prepared prepared) throws IOException {
        Map<String, String> bundles = new TreeMap<>();
        for (ExtraFeature part : prepared.parts()) {
            ReleaseManifest manifest =
                    Objects.requireNonNull(prepared.byDigest().get(part.release()));
            for (var bundle : manifest.feature(part.feature()).orElseThrow().bundles()) {
                if (!BundleIdentity.of(releases.file(bundle.path())).fragment()) {
                    bundles.put(bundle.symbolicName(), bundle.version());
                }
            }
        }
        return bundles;
    }
}
