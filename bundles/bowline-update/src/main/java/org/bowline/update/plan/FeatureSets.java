package org.bowline.update.plan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.ReleaseManifest;

/** Computes sets of features: what a host shall have, and what a release makes of a set. */
public final class FeatureSets {
    /** What the whole agent is called in plans. */
    public static final String AGENT = "bowline-agent";

    private FeatureSets() {}

    /** All features that a host with that product shall have, version by name. */
    public static SortedMap<String, String> full(InstalledProduct product, List<ExtraFeature> parts) {
        SortedMap<String, String> full = new TreeMap<>(product.features());
        List<ExtraFeature> beyond = beyond(product, parts);
        for (ExtraFeature part : beyond) {
            full.keySet().removeAll(part.replaces());
        }
        for (ExtraFeature part : beyond) {
            full.put(part.feature(), part.version());
        }
        return full;
    }

    /**
     * The parts that a host with that product really needs: one that the product itself brings, in the same version or
     * a later one, gives way to it.
     */
    public static List<ExtraFeature> beyond(InstalledProduct product, List<ExtraFeature> parts) {
        return parts.stream()
                .filter(part -> !product.outdoes(part.feature(), part.version()))
                .toList();
    }

    /** The set after that release was added to it. */
    public static List<ExtraFeature> with(List<ExtraFeature> before, ReleaseManifest release, Digest digest) {
        List<ExtraFeature> after = new ArrayList<>(before);
        for (ReleaseManifest.Feature feature : release.features()) {
            Set<String> replaces = new LinkedHashSet<>();
            for (ExtraFeature part : List.copyOf(after)) {
                boolean given = part.feature().equals(feature.replaces());
                if (given || part.feature().equals(feature.name())) {
                    after.remove(part);
                    replaces.addAll(part.replaces());
                }
            }
            if (!feature.replaces().isEmpty()) {
                replaces.add(feature.replaces());
            }
            replaces.remove(feature.name());
            after.add(new ExtraFeature(feature.name(), feature.version(), List.copyOf(replaces), digest));
        }
        return List.copyOf(after);
    }

    /**
     * What a release changes, as a host with that product and that set has it now.
     *
     * @param now version by name
     */
    public static List<ReleaseView.Part> parts(
            ReleaseManifest release, InstalledProduct product, Map<String, String> now) {
        List<ReleaseView.Part> parts = new ArrayList<>();
        if (release.bringsAgent()) {
            parts.add(agent(product.version(), release.product()));
        }
        release.features().stream()
                .map(feature -> new ReleaseView.Part(
                        feature.name(),
                        feature.version(),
                        Optional.of(feature.replaces()).filter(replaced -> !replaced.isEmpty()),
                        Optional.ofNullable(now.get(feature.name())),
                        ImpactRules.of(feature)))
                .forEach(parts::add);
        return List.copyOf(parts);
    }

    /** The whole agent, as a part of a plan. */
    public static ReleaseView.Part agent(String now, String then) {
        return new ReleaseView.Part(AGENT, then, Optional.empty(), Optional.of(now), UpdateImpact.COLD);
    }

    /** The differences between two full sets, as parts without a release. */
    public static List<ReleaseView.Part> between(Map<String, String> now, Map<String, String> then) {
        Set<String> names = new TreeSet<>(now.keySet());
        names.addAll(then.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(now.get(name), then.get(name)))
                .map(name -> new ReleaseView.Part(
                        name,
                        then.getOrDefault(name, ""),
                        Optional.empty(),
                        Optional.ofNullable(now.get(name)),
                        ImpactRules.ofName(name)))
                .toList();
    }

    /**
     * Refuses a release that cannot be added to that set while an agent runs.
     *
     * @param known the releases that brought the set, as far as this host knows them
     * @throws RefusedException {@code RELEASE_UNFIT}
     */
    public static void requireFit(
            InstalledProduct product,
            List<ExtraFeature> parts,
            ReleaseManifest release,
            Function<Digest, Optional<ReleaseManifest>> known)
            throws RefusedException {
        Map<String, String> now = full(product, parts);
        requireAllowed(release, List.of());
        requireOtherVersions(parts, release, known);
        if (!release.bringsAgent()) {
            requireNotOutdone(product, release);
        }
        for (ReleaseManifest.Feature feature : release.features()) {
            String replaced = feature.replaces();
            if (!replaced.isEmpty() && !now.containsKey(replaced) && !now.containsKey(feature.name())) {
                throw unfit(feature.name() + " replaces " + replaced + ", which this agent has not");
            }
            for (ExtraFeature part : parts) {
                boolean inItsPlace = part.replaces().contains(feature.name());
                if (inItsPlace
                        && !replaced.equals(part.feature())
                        && release.feature(part.feature()).isEmpty()) {
                    throw unfit("%1$s has taken the place of %2$s: the release must say that it replaces %1$s"
                            .formatted(part.feature(), feature.name()));
                }
            }
        }
    }

    /** Hosts distinguish features by name and version: they would keep the jars that they have. */
    private static void requireOtherVersions(
            List<ExtraFeature> parts, ReleaseManifest release, Function<Digest, Optional<ReleaseManifest>> known)
            throws RefusedException {
        for (ExtraFeature part : parts) {
            Set<String> had =
                    known.apply(part.release()).map(old -> jars(old, part)).orElse(Set.of());
            Set<String> next = jars(release, part);
            if (!had.isEmpty() && !next.isEmpty() && !had.equals(next)) {
                throw unfit("The group has %s %s with other bytes: raise its Bundle-Version"
                        .formatted(part.feature(), part.version()));
            }
        }
    }

    /** The hashes of that part's jars; none if the release does not name them. */
    private static Set<String> jars(ReleaseManifest release, ExtraFeature part) {
        Set<String> paths = release.feature(part.feature()).stream()
                .filter(feature -> feature.version().equals(part.version()))
                .flatMap(feature -> feature.bundles().stream())
                .map(ReleaseManifest.BundleFile::path)
                .collect(Collectors.toSet());
        return release.files().stream()
                .filter(file -> paths.contains(file.path()))
                .map(ReleaseManifest.Entry::sha256)
                .collect(Collectors.toSet());
    }

    /** The product's own feature would replace an older one at once. */
    private static void requireNotOutdone(InstalledProduct product, ReleaseManifest release) throws RefusedException {
        for (ReleaseManifest.Feature feature : release.features()) {
            String own = product.features().get(feature.name());
            if (own != null && InstalledProduct.newer(own, feature.version())) {
                throw new RefusedException(
                        Refusal.RELEASE_OLDER,
                        "It brings %s %s, the agent itself %s".formatted(feature.name(), feature.version(), own));
            }
        }
    }

    /**
     * Refuses what no release may do to a running agent.
     *
     * @param places features that give way besides those that the release names
     * @throws RefusedException {@code RELEASE_UNFIT}
     */
    public static void requireAllowed(ReleaseManifest release, List<String> places) throws RefusedException {
        Set<String> giveWay = new LinkedHashSet<>(places);
        for (ReleaseManifest.Feature feature : release.features()) {
            if (!release.bringsAgent() && ImpactRules.of(feature) == UpdateImpact.COLD) {
                throw cold(feature);
            }
            giveWay.add(feature.replaces());
        }
        for (String replaced : giveWay) {
            if (ImpactRules.ofName(replaced) == UpdateImpact.COLD) {
                throw unfit(replaced + " cannot be replaced by another feature");
            }
        }
    }

    private static RefusedException cold(ReleaseManifest.Feature feature) {
        return unfit(ImpactRules.foreign(feature)
                .map(bundle ->
                        "%s brings the bundle %s, which counts as the platform: put that library into your own bundle"
                                .formatted(feature.name(), bundle))
                .orElse(feature.name() + " is cold: it comes only with a release of the whole agent"));
    }

    /**
     * That a part which stays can no longer be verified.
     *
     * @param release that brought it
     * @param why it is not trusted
     */
    public static RefusedException distrusted(ExtraFeature part, String release, String why) {
        return new RefusedException(
                Refusal.PUBLISHER_UNKNOWN,
                "Bring %s again in a release of a trusted publisher; %s is not trusted any more: %s"
                        .formatted(part.feature(), release, why));
    }

    private static RefusedException unfit(String detail) {
        return new RefusedException(Refusal.RELEASE_UNFIT, detail);
    }

    /** The greatest grade of the parts; hot if there are none. */
    public static UpdateImpact greatest(List<ReleaseView.Part> parts) {
        return parts.stream()
                .map(ReleaseView.Part::grade)
                .max(Comparator.naturalOrder())
                .orElse(UpdateImpact.HOT);
    }

    /** Names a set: equal for equal parts, whatever their order. */
    public static String hash(List<ExtraFeature> parts) {
        String all = parts.stream()
                .map(part -> part.feature() + "/" + part.version() + "@" + part.release())
                .sorted()
                .collect(Collectors.joining(" "));
        return Sha256.hex(all.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}
