package org.bowline.applications.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.content.Image;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationPlan;
import org.bowline.applications.model.ApplicationPlan.Difference;
import org.bowline.applications.model.ApplicationPlan.VolumeEffect;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Values;
import org.bowline.base.application.Manifests;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;

/** Collects the findings of one plan, and compares the two versions. Not thread-safe. */
final class PlanBuilder {
    private static final int SHORT_DIGEST = 12; // hex digits

    private final Action action;
    private final ReleaseName release;
    private final Revision from;
    private final List<VolumeEffect> volumes = new ArrayList<>();
    private final List<String> missingImages = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Optional<Reason> refused = Optional.empty();

    /** @param from the current revision, or {@link Revision#NONE} */
    PlanBuilder(Action action, ReleaseName release, Revision from) {
        this.action = action;
        this.release = release;
        this.from = from;
    }

    Revision from() {
        return from;
    }

    /** Refuses the plan. The first reason is the one that is reported. */
    void refuse(RefusalType type, String detail) {
        refused = refused.or(() -> Optional.of(new Reason(type, detail)));
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    void addMissingImages(List<String> images) {
        missingImages.addAll(images);
        if (!images.isEmpty()) {
            refuse(ApplicationRefusals.IMAGES_MISSING, "The content does not include " + String.join(", ", images));
        }
    }

    void addVolume(Volume volume, String effect) {
        volumes.add(new VolumeEffect(volume.claimName(), volume.hostName(), volume.bytes(), effect));
    }

    ApplicationPlan build(String version, String signature, Values values, Rendered to) {
        Map<String, Resource> before = byKey(from.rendered());
        Map<String, Resource> after = byKey(to);
        return new ApplicationPlan(
                action,
                release.name(),
                release.namespace(),
                from.version(),
                version,
                signature,
                action == Action.UNINSTALL
                        ? List.of()
                        : imageChanges(from.rendered().images(), to.images()),
                action == Action.UNINSTALL ? List.of() : from.values().changesTo(values),
                titles(
                        after,
                        one -> one.isWorkload()
                                && before.containsKey(one.key())
                                && before.get(one.key()).template() != one.template()),
                titles(after, one -> !before.containsKey(one.key())),
                titles(before, one -> !after.containsKey(one.key())),
                volumes,
                missingImages,
                warnings,
                refused,
                "");
    }

    private static Map<String, Resource> byKey(Rendered rendered) {
        Map<String, Resource> resources = new TreeMap<>();
        rendered.resources().stream().filter(one -> !one.hook()).forEach(one -> resources.put(one.key(), one));
        return resources;
    }

    private List<String> titles(Map<String, Resource> resources, Predicate<Resource> filter) {
        return resources.values().stream()
                .filter(filter)
                .map(one -> one.namespace().equals(release.namespace()) ? one.kind() + " " + one.name() : one.key())
                .toList();
    }

    private static List<Difference> imageChanges(List<String> from, List<String> to) {
        Map<String, String> before = versions(from);
        Map<String, String> after = versions(to);
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> new Difference(name, before.getOrDefault(name, ""), after.getOrDefault(name, "")))
                .filter(one -> !one.from().equals(one.to()))
                .toList();
    }

    /** Returns the versions of each repository, such as {@code 1.27 (0123456789ab)}. */
    private static Map<String, String> versions(List<String> images) {
        Map<String, String> versions = new HashMap<>();
        for (String image : new TreeSet<>(images)) {
            String[] parts = image.split("@sha256:", 2);
            String name = Manifests.normalize(parts[0]);
            String digest = parts.length == 1
                    ? ""
                    : " (" + parts[1].substring(0, Math.min(SHORT_DIGEST, parts[1].length())) + ")";
            versions.merge(
                    Image.repository(name), Image.tag(name).orElseThrow() + digest, (one, other) -> one + ", " + other);
        }
        return versions;
    }
}
