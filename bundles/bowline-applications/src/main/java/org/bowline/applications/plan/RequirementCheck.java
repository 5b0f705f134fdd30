package org.bowline.applications.plan;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.application.Requirement;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Compares what a revision needs with what the cluster has. It only warns about what the application may work without,
 * what a hook or an operator may still create, and what the installed revision lacks too. Not thread-safe; use it for
 * one plan.
 */
final class RequirementCheck {
    private static final int MAX_FINDINGS = 20;

    /** Helm would wait for these until its timeout. */
    private static final Set<Requirement.Type> FATAL = Set.of(Requirement.Type.STORAGE_CLASS);

    private record Need(Resource resource, Requirement requirement) {
        String describe(Shortfall shortfall) {
            String object = DisplayName.sanitise(resource.kind() + " " + resource.name(), 300);
            return "The %s needs %s, %s".formatted(object, requirement.describe(), shortfall.consequence());
        }
    }

    /** @param consequence a clause that follows the description of the requirement */
    private record Shortfall(String consequence) {
        static Optional<Shortfall> unless(boolean met, String consequence) {
            return met ? Optional.empty() : Optional.of(new Shortfall(consequence));
        }
    }

    /** Asks the API server, because the cache lacks most kinds that a requirement may name. */
    interface Lookup {
        /** With an empty name, returns whether there is any object of the kind. */
        boolean exists(String apiVersion, ObjectKey key) throws IOException;
    }

    private final ClusterState cluster;
    private final Lookup objects;

    RequirementCheck(ClusterState cluster, Lookup objects) {
        this.cluster = cluster;
        this.objects = objects;
    }

    /** Blocks as the lookup does. */
    void check(PlanBuilder plan, Rendered next) throws IOException {
        Set<Requirement> installed = new HashSet<>();
        plan.from().rendered().resources().forEach(resource -> installed.addAll(resource.requirements()));
        int warnings = 0;
        int refusals = 0;
        for (Need need : needs(next, plan.action())) {
            boolean mayBeFatal = FATAL.contains(need.requirement().type()) && !installed.contains(need.requirement());
            if ((mayBeFatal ? refusals : warnings) == MAX_FINDINGS) {
                continue;
            }
            Optional<String> text =
                    shortfall(need.resource(), need.requirement()).map(need::describe);
            if (text.isPresent() && mayBeFatal) {
                plan.refuse(ApplicationRefusals.UNSUPPORTED, text.get());
                refusals++;
            } else if (text.isPresent()) {
                plan.warn(text.get());
                warnings++;
            }
        }
        if (warnings == MAX_FINDINGS) {
            plan.warn("The chart's remaining requirements were not checked");
        }
    }

    /** Returns what the chart does not provide itself, once for each namespace. */
    private static List<Need> needs(Rendered chart, Action action) {
        Map<String, Set<String>> names = chart.resources().stream()
                .collect(Collectors.groupingBy(Resource::kind, Collectors.mapping(Resource::name, Collectors.toSet())));
        Map<String, Set<Requirement>> seen = new HashMap<>();
        List<Need> needs = new ArrayList<>();
        for (Resource resource : chart.resources()) {
            if (resource.hook() && !resource.isHookOf(action)) {
                continue;
            }
            Set<Requirement> inNamespace = seen.computeIfAbsent(resource.namespace(), key -> new HashSet<>());
            for (Requirement requirement : resource.requirements()) {
                boolean first = inNamespace.add(requirement);
                if (first && !requirement.isMetBy(names)) {
                    needs.add(new Need(resource, requirement));
                }
            }
        }
        return needs;
    }

    private Optional<Shortfall> shortfall(Resource resource, Requirement requirement) throws IOException {
        String value = requirement.value();
        return switch (requirement.type()) {
            case STORAGE_CLASS -> storageClass(value);
            case INGRESS_CLASS ->
                Shortfall.unless(exists(resource, requirement), "which the cluster lacks, so it gets no traffic");
            case METRICS ->
                Shortfall.unless(exists(resource, requirement), "which the cluster lacks, so it does not scale");
            case PRIORITY_CLASS, RUNTIME_CLASS, NAMESPACE, SERVICE_ACCOUNT, SECRET, CONFIG_MAP, CLAIM ->
                Shortfall.unless(
                        exists(resource, requirement),
                        "which does not exist. Create it first, unless a hook or an operator does");
            case NODE_LABEL -> Shortfall.unless(anyNode(node -> hasLabel(node, value)), "but there is none");
            case NODE_RESOURCE ->
                Shortfall.unless(anyNode(node -> hasResource(node, value)), "but no node has that much");
            case SEPARATE_NODES ->
                Shortfall.unless(
                        cluster.nodes().all().size() >= Integer.parseInt(value),
                        "but the cluster has " + cluster.nodes().all().size());
            case LOAD_BALANCER_CLASS -> Shortfall.unless(false, "which Bowline does not provide");
            case VOLUME_FEATURE -> Shortfall.unless(false, "which Bowline's local volumes do not");
            case LOAD_BALANCER_PORT, LOAD_BALANCER_ADDRESS, INGRESS_ROUTE, HOST_PORT, NETWORK_POLICY ->
                Optional.empty(); // see NetworkCheck
        };
    }

    private boolean exists(Resource resource, Requirement requirement) throws IOException {
        Requirement.Type type = requirement.type();
        return objects.exists(type.apiVersion(), new ObjectKey(type.kind(), resource.namespace(), requirement.value()));
    }

    /** A class that has no object still matches the volumes that an administrator has created for it. */
    private Optional<Shortfall> storageClass(String name) {
        boolean hasVolume = cluster.volumes().all().stream()
                .anyMatch(volume ->
                        name.equals(Objects.requireNonNullElse(volume.getSpec().getStorageClassName(), "")));
        if (hasVolume || cluster.storageClasses().get(name).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Shortfall("which the cluster lacks. Leave the class unset to get a local volume"));
    }

    private boolean anyNode(Predicate<Node> suitable) {
        return cluster.nodes().all().stream().anyMatch(suitable);
    }

    private static boolean hasLabel(Node node, String label) {
        String[] parts = label.split("=", 2);
        return parts[1].equals(node.getMetadata().getLabels().get(parts[0]));
    }

    private static boolean hasResource(Node node, String request) {
        String[] parts = request.split("=", 2);
        Quantity allocatable = node.getStatus().getAllocatable().getOrDefault(parts[0], new Quantity("0"));
        try {
            return allocatable.compareTo(new Quantity(parts[1])) >= 0;
        } catch (IllegalArgumentException | ArithmeticException e) {
            return true; // the dry run reports an invalid quantity
        }
    }
}
