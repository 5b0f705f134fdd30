package org.bowline.update.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.base.release.PackageClause;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.VerifiedRelease;

/**
 * Predicts how a change of features affects the package imports between OSGi bundles. It compares only package names
 * and versions, and is used for plans; Karaf's resolver makes the final decision on each host.
 *
 * @param before the OSGi bundles before the change, by feature
 * @param after the OSGi bundles after the change, by feature
 */
public record PackageWiring(Map<String, List<BundleIdentity>> before, Map<String, List<BundleIdentity>> after) {
    /**
     * @param known looks up a release that this host has verified; features from unverified releases are treated as
     *     having no OSGi bundles
     */
    public static PackageWiring of(
            InstalledAgent agent,
            List<ExtraFeature> before,
            List<ExtraFeature> after,
            Function<Digest, Optional<VerifiedRelease>> known) {
        return new PackageWiring(bundles(agent, before, known), bundles(agent, after, known));
    }

    private static Map<String, List<BundleIdentity>> bundles(
            InstalledAgent agent, List<ExtraFeature> parts, Function<Digest, Optional<VerifiedRelease>> known) {
        Map<String, List<BundleIdentity>> bundles = new TreeMap<>(agent.bundles());
        bundles.keySet().retainAll(FeatureSets.full(agent, parts).keySet());
        for (ExtraFeature part : FeatureSets.stillNeeded(agent, parts)) {
            bundles.put(
                    part.feature(),
                    known.apply(part.release())
                            .map(release -> release.bundlesOf(part.feature()))
                            .orElse(List.of()));
        }
        return bundles;
    }

    /**
     * Returns the features that are unchanged but will restart, sorted by name. A feature restarts if it imports
     * packages from one that is changed or restarted.
     */
    public List<String> restarts() {
        Set<BundleIdentity> old = all(before.values());
        Set<BundleIdentity> next = all(after.values());
        Set<String> stale = exports(Stream.concat(old.stream(), next.stream())
                .filter(bundle -> old.contains(bundle) != next.contains(bundle)));
        Set<String> restarts = new TreeSet<>();
        for (int found = -1; found < restarts.size(); ) {
            found = restarts.size();
            after.forEach((feature, bundles) -> {
                if (bundles.equals(before.get(feature))
                        && bundles.stream()
                                .flatMap(bundle -> bundle.imports().stream())
                                .anyMatch(required -> stale.contains(required.name()))) {
                    restarts.add(feature);
                    stale.addAll(exports(bundles.stream()));
                }
            });
        }
        return List.copyOf(restarts);
    }

    /**
     * Refuses a change if it removes a package still in use or adds an OSGi bundle with unresolvable imports.
     *
     * @param added the OSGi bundles of the requested release
     * @param running the OSGi bundles of this agent; those outside any feature belong to the platform and stay
     *     installed
     * @throws RefusedException {@code RELEASE_UNFIT}
     */
    public void requireResolvable(Collection<BundleIdentity> added, List<BundleIdentity> running)
            throws RefusedException {
        Set<BundleIdentity> old = all(before.values());
        Set<BundleIdentity> available = all(after.values());
        Set<String> managed = Stream.concat(old.stream(), available.stream())
                .map(BundleIdentity::symbolicName)
                .collect(Collectors.toSet());
        running.stream()
                .filter(bundle -> !managed.contains(bundle.symbolicName()))
                .forEach(available::add);
        for (Map.Entry<String, List<BundleIdentity>> feature : after.entrySet()) {
            for (BundleIdentity bundle : feature.getValue()) {
                for (PackageClause required : bundle.imports()) {
                    if (required.optional() || required.name().startsWith("java.") || satisfied(required, available)) {
                        continue;
                    }
                    if (added.contains(bundle) || satisfied(required, old)) {
                        throw unresolved(feature.getKey(), required);
                    }
                }
            }
        }
    }

    private RefusedException unresolved(String feature, PackageClause required) {
        String cause = before.entrySet().stream()
                .filter(exporter -> satisfied(required, exporter.getValue()))
                .findFirst()
                .map(exporter ->
                        "%s would no longer export. Update or remove %s first".formatted(exporter.getKey(), feature))
                .orElse("no module exports in a matching version. Install the exporting module first, or include it in"
                        + " the same release");
        return new RefusedException(
                Refusal.RELEASE_UNFIT,
                "%s imports the package %s %s, which %s"
                        .formatted(feature, required.name(), required.version(), cause));
    }

    private static boolean satisfied(PackageClause required, Collection<BundleIdentity> bundles) {
        return bundles.stream().anyMatch(bundle -> bundle.satisfies(required));
    }

    private static Set<BundleIdentity> all(Collection<List<BundleIdentity>> features) {
        return features.stream().flatMap(List::stream).collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<String> exports(Stream<BundleIdentity> bundles) {
        return bundles.flatMap(bundle -> bundle.exports().stream())
                .map(PackageClause::name)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
