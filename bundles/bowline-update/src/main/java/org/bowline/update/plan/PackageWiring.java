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
 * What a change of features means for the bundles that import packages from each other. It compares only names and
 * versions of packages, to explain a plan; Karaf's resolver decides on each host.
 *
 * @param before the OSGi bundles by feature
 * @param after the same after the change
 */
public record PackageWiring(Map<String, List<BundleIdentity>> before, Map<String, List<BundleIdentity>> after) {
    /** @param known the releases that this host has verified; the features of others count as empty */
    public static PackageWiring of(
            InstalledProduct product,
            List<ExtraFeature> before,
            List<ExtraFeature> after,
            Function<Digest, Optional<VerifiedRelease>> known) {
        return new PackageWiring(bundles(product, before, known), bundles(product, after, known));
    }

    private static Map<String, List<BundleIdentity>> bundles(
            InstalledProduct product, List<ExtraFeature> parts, Function<Digest, Optional<VerifiedRelease>> known) {
        Map<String, List<BundleIdentity>> bundles = new TreeMap<>(product.bundles());
        bundles.keySet().retainAll(FeatureSets.full(product, parts).keySet());
        for (ExtraFeature part : FeatureSets.beyond(product, parts)) {
            bundles.put(
                    part.feature(),
                    known.apply(part.release())
                            .map(release -> release.bundlesOf(part.feature()))
                            .orElse(List.of()));
        }
        return bundles;
    }

    /** The unchanged features that restart, because they import from a bundle that changes or restarts; sorted. */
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
                                .anyMatch(wanted -> stale.contains(wanted.name()))) {
                    restarts.add(feature);
                    stale.addAll(exports(bundles.stream()));
                }
            });
        }
        return List.copyOf(restarts);
    }

    /**
     * Refuses a change that takes a package away from a bundle, or adds a bundle whose imports nothing exports.
     *
     * @param added the bundles of the release that is ordered
     * @param running the bundles of this agent; those of no feature are the platform, which stays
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
                for (PackageClause wanted : bundle.imports()) {
                    if (wanted.optional() || wanted.name().startsWith("java.") || satisfied(wanted, available)) {
                        continue;
                    }
                    if (added.contains(bundle) || satisfied(wanted, old)) {
                        throw unresolved(feature.getKey(), wanted);
                    }
                }
            }
        }
    }

    private RefusedException unresolved(String feature, PackageClause wanted) {
        String cause = before.entrySet().stream()
                .filter(exporter -> satisfied(wanted, exporter.getValue()))
                .findFirst()
                .map(exporter ->
                        "%s would no longer export. Update or remove %s first".formatted(exporter.getKey(), feature))
                .orElse(
                        "nothing exports in such a version. Install the module that exports it first, or in the same release");
        return new RefusedException(
                Refusal.RELEASE_UNFIT,
                "%s imports the package %s %s, which %s".formatted(feature, wanted.name(), wanted.version(), cause));
    }

    private static boolean satisfied(PackageClause wanted, Collection<BundleIdentity> bundles) {
        return bundles.stream().anyMatch(bundle -> bundle.satisfies(wanted));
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
