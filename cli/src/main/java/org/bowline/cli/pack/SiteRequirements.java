package org.bowline.cli.pack;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.Requirement;
import org.bowline.base.application.Requirements;
import tools.jackson.databind.JsonNode;

/** Collects what a rendered chart needs from the site, so that the user learns it before the trip. Not thread-safe. */
final class SiteRequirements {
    /** Every site has these. Helm renders for the namespace {@code default}. */
    private static final Set<Requirement> PROVIDED = Set.of(
            new Requirement(Requirement.Type.STORAGE_CLASS, "local"),
            new Requirement(Requirement.Type.INGRESS_CLASS, ""),
            new Requirement(Requirement.Type.INGRESS_CLASS, "traefik"),
            new Requirement(Requirement.Type.NETWORK_POLICY, ""),
            new Requirement(Requirement.Type.NAMESPACE, "kube-system"));

    private static final Pattern COMMON_RESOURCE = Pattern.compile("(cpu|memory|ephemeral-storage)=.*");
    private static final Pattern BUILT_IN_GROUP = Pattern.compile("[^.]*|(?!gateway\\.|snapshot\\.).*\\.k8s\\.io");

    private final Set<Requirement> requirements = new LinkedHashSet<>();
    private final Map<String, Set<String>> namesByKind = new HashMap<>();
    private final Set<String> usedGroups = new TreeSet<>();
    private final Set<String> definedGroups = new HashSet<>();

    void add(JsonNode object) {
        String kind = object.path("kind").asString("");
        requirements.addAll(Requirements.of(object, "default"));
        namesByKind
                .computeIfAbsent(kind, key -> new HashSet<>())
                .add(object.at("/metadata/name").asString(""));
        usedGroups.add(Manifests.apiGroup(object));
        if (kind.equals("CustomResourceDefinition")) {
            definedGroups.add(object.at("/spec/group").asString(""));
        }
    }

    /** Returns the ports and routes that no other application can have. */
    List<Requirement> exclusive() {
        return requirements.stream()
                .filter(one -> one.type() == Requirement.Type.LOAD_BALANCER_PORT
                        || one.type() == Requirement.Type.INGRESS_ROUTE)
                .toList();
    }

    /** Returns a phrase for each requirement that the chart does not meet itself. */
    List<String> unmet() {
        List<String> unmet = new ArrayList<>();
        for (Requirement requirement : requirements) {
            boolean common = PROVIDED.contains(requirement)
                    || (requirement.type() == Requirement.Type.NODE_RESOURCE
                            && COMMON_RESOURCE.matcher(requirement.value()).matches());
            if (!common && !requirement.isMetBy(namesByKind)) {
                unmet.add(requirement.describe() + remark(requirement.type()));
            }
        }
        for (String group : usedGroups) {
            if (!definedGroups.contains(group) && !BUILT_IN_GROUP.matcher(group).matches()) {
                unmet.add("the custom resource definitions of " + DisplayName.sanitise(group, 100));
            }
        }
        return unmet;
    }

    private static String remark(Requirement.Type type) {
        return switch (type) {
            case STORAGE_CLASS, INGRESS_CLASS, RUNTIME_CLASS, METRICS, LOAD_BALANCER_CLASS, VOLUME_FEATURE ->
                " (not included in Bowline)";
            default -> "";
        };
    }
}
