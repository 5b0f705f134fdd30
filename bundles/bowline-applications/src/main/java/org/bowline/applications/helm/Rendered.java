package org.bowline.applications.helm;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.model.Action;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.application.Requirement;
import org.bowline.base.application.Requirements;
import org.bowline.base.yaml.YamlException;
import tools.jackson.databind.JsonNode;

/**
 * A summary of the objects in a rendered chart. They are read as trees, because they are untrusted, not validated yet,
 * and may be of any kind.
 *
 * @param secrets the credentials in its Secrets, which the chart may have generated itself
 * @param chartSecrets the Secrets that can be kept together with the values
 */
public record Rendered(List<Resource> resources, Set<String> secrets, List<ChartSecret> chartSecrets) {
    public static final Rendered NONE = new Rendered(List.of(), Set.of(), List.of());

    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet");
    private static final String SIZE = "/spec/resources/requests/storage";
    private static final String PARTITION = "/spec/updateStrategy/rollingUpdate/partition";
    private static final Pattern ORDINAL = Pattern.compile("-\\d+$");
    private static final int STRING_OVERHEAD = 100; // bytes, including its entry in a collection
    private static final int MAX_RESOURCES = 5000;

    // The kept values must fit in one Secret of 1 MiB.
    private static final int MAX_CHART_SECRETS = 16;
    private static final int MAX_SECRET_LENGTH = 16 << 10;

    /**
     * One object.
     *
     * @param namespace the object's namespace, or that of the release if it specifies none
     * @param hookEvents when Helm creates the object, such as {@code pre-upgrade}; empty if it is not a hook
     * @param unprobed whether one of its containers has no readiness probe, and so is ready as soon as it starts
     * @param heldBack whether it is paused or has a partition, and so creates pods from its earlier template
     * @param template a hash of the pod template, including its images
     * @param images the images, as the chart writes them
     * @param claims the size of each claim that the object creates, by {@code namespace/name}. The claims of a
     *     StatefulSet end in {@code -#}, which stands for the pod's ordinal
     */
    public record Resource(
            String kind,
            String namespace,
            String name,
            List<String> hookEvents,
            boolean unprobed,
            boolean heldBack,
            int template,
            List<String> images,
            Map<String, String> claims,
            List<Requirement> requirements) {
        public boolean hook() {
            return !hookEvents.isEmpty();
        }

        public boolean isHookOf(Action action) {
            return !Collections.disjoint(hookEvents, action.hookEvents());
        }

        /** Returns whether this is a Job or a Pod that Helm runs as a hook of the action. */
        public boolean runsAsHookOf(Action action) {
            return (kind.equals("Job") || kind.equals("Pod")) && isHookOf(action);
        }

        /** Like {@link #runsAsHookOf}, but only if the hook runs before Helm changes the other objects. */
        public boolean runsBefore(Action action) {
            return runsAsHookOf(action) && hookEvents.contains(action.preHookEvent());
        }

        public boolean isWorkload() {
            return WORKLOADS.contains(kind) && !hook();
        }

        public ObjectKey key() {
            return new ObjectKey(kind, namespace, name);
        }
    }

    /** @throws YamlException if the text is malformed or too large */
    public static Rendered parse(Reader yaml, String namespace, MemoryBudget budget) throws IOException {
        List<Resource> resources = new ArrayList<>();
        Set<String> secrets = new HashSet<>();
        List<ChartSecret> kept = new ArrayList<>();
        ChartObject.forEachExceptTests(yaml, namespace, budget, chartObject -> {
            JsonNode object = chartObject.tree();
            if (resources.size() == MAX_RESOURCES) {
                throw new YamlException(0, "more than " + MAX_RESOURCES + " objects");
            }
            Resource resource = resource(chartObject, namespace, budget);
            resources.add(resource);
            if (resource.kind().equals("Secret")) {
                Set<String> passwords = new HashSet<>();
                addSecrets(object.path("stringData"), UnaryOperator.identity(), passwords, budget);
                addSecrets(object.path("data"), Rendered::decode, passwords, budget);
                secrets.addAll(passwords);
                if (!passwords.isEmpty() && resource.namespace().equals(namespace) && kept.size() < MAX_CHART_SECRETS) {
                    ChartSecret secret = ChartSecret.of(object, passwords);
                    if (secret.length() <= MAX_SECRET_LENGTH) {
                        charge(budget, List.copyOf(secret.data().values()));
                        kept.add(secret);
                    }
                }
            }
        });
        return new Rendered(List.copyOf(resources), Set.copyOf(secrets), List.copyOf(kept));
    }

    /** Returns a copy without the first resources. */
    public Rendered skip(int count) {
        return new Rendered(resources.subList(count, resources.size()), secrets, chartSecrets);
    }

    /** Returns a copy that also has the passwords of Secrets that the chart will find. */
    public Rendered withPasswordsOf(List<ChartSecret> restored) {
        Set<String> all = new HashSet<>(secrets);
        restored.forEach(secret -> all.addAll(secret.passwords()));
        return new Rendered(resources, all, chartSecrets);
    }

    private static Resource resource(ChartObject chartObject, String defaultNamespace, MemoryBudget budget)
            throws IOException {
        JsonNode object = chartObject.tree();
        ObjectKey key = chartObject.key();
        String kind = distinctKind(object);
        String namespace = key.namespace();
        String name = key.name();
        List<String> images = Manifests.images(object);
        List<String> hookEvents = Manifests.hookEvents(object);
        charge(budget, images);
        charge(budget, hookEvents);
        List<Requirement> requirements = Requirements.of(object, defaultNamespace);
        charge(budget, requirements.stream().map(Requirement::value).toList());
        charge(budget, List.of(kind, namespace, name));
        Map<String, String> claims = new HashMap<>();
        if (kind.equals("PersistentVolumeClaim")) {
            addClaim(namespace + "/" + name, object, claims, budget);
        }
        for (JsonNode template : object.at("/spec/volumeClaimTemplates")) {
            String pattern = "%s/%s-%s-#"
                    .formatted(namespace, template.at("/metadata/name").asString(""), name);
            addClaim(pattern, template, claims, budget);
        }
        return new Resource(
                kind,
                namespace,
                name,
                hookEvents,
                Manifests.podSpec(object)
                        .path("containers")
                        .valueStream()
                        .anyMatch(container -> !container.hasNonNull("readinessProbe")),
                object.at("/spec/paused").asBoolean(false)
                        || object.at(PARTITION).asInt(0) > 0,
                object.at("/spec/template").hashCode(),
                images,
                claims,
                requirements);
    }

    /** Appends the API group to a custom kind that has the name of a built-in one, which it must not be taken for. */
    private static String distinctKind(JsonNode object) {
        String kind = object.path("kind").asString("");
        String group = Manifests.apiGroup(object);
        boolean ambiguous = WORKLOADS.contains(kind) || kind.equals("Job") || kind.equals("Service");
        return ambiguous && group.contains(".") ? kind + "." + group : kind;
    }

    private static void addClaim(String name, JsonNode claim, Map<String, String> claims, MemoryBudget budget)
            throws IOException {
        String size = claim.at(SIZE).asString("");
        charge(budget, List.of(name, size));
        claims.put(name, size);
    }

    private static void addSecrets(
            JsonNode data, UnaryOperator<String> decode, Set<String> secrets, MemoryBudget budget) throws IOException {
        for (Map.Entry<String, JsonNode> entry : data.properties()) {
            if (Values.isSecretName(entry.getKey())) {
                String secret = decode.apply(entry.getValue().asString(""));
                charge(budget, List.of(secret));
                secrets.add(secret);
            }
        }
    }

    /** Charges four bytes per character, because a plan or a status copies the texts. */
    private static void charge(MemoryBudget budget, List<String> retained) throws IOException {
        budget.charge(retained.stream()
                .mapToLong(text -> STRING_OVERHEAD + 4L * text.length())
                .sum());
    }

    private static String decode(String base64) {
        String digits = base64.replaceAll("[^A-Za-z0-9+/]", "");
        return digits.length() % 4 == 1
                ? base64
                : new String(Base64.getDecoder().decode(digits), StandardCharsets.UTF_8);
    }

    /** Returns the Deployments, StatefulSets and DaemonSets, except for hooks. */
    public List<Resource> workloads() {
        return resources.stream().filter(Resource::isWorkload).toList();
    }

    /** Returns the CronJobs, except for hooks. */
    public List<Resource> cronJobs() {
        return ofKind("CronJob").stream().filter(one -> !one.hook()).toList();
    }

    /** Returns what stopping the application affects: the CronJobs, and then the {@link #workloads}. */
    public List<Resource> stoppable() {
        return Stream.concat(cronJobs().stream(), workloads().stream()).toList();
    }

    /** Returns the Jobs and Pods that Helm runs as hooks of an action. */
    public List<ObjectKey> hookRuns(Action action) {
        return resources.stream()
                .filter(one -> one.runsAsHookOf(action) && !one.name().isEmpty()) // it may have a generateName
                .map(Resource::key)
                .toList();
    }

    public List<Resource> ofKind(String kind) {
        return resources.stream().filter(one -> one.kind().equals(kind)).toList();
    }

    /** Returns whether the chart has the object, other than as a hook. */
    public boolean declares(ObjectKey key) {
        return resources.stream().anyMatch(one -> !one.hook() && one.key().equals(key));
    }

    /** Returns the images of all objects, including hooks. */
    public List<String> images() {
        return resources.stream()
                .flatMap(one -> one.images().stream())
                .distinct()
                .toList();
    }

    /** Returns the {@linkplain Requirement#route routes} of all Ingresses, including hooks. */
    public List<String> routes() {
        return resources.stream()
                .flatMap(one -> one.requirements().stream())
                .filter(one -> one.type() == Requirement.Type.INGRESS_ROUTE)
                .map(Requirement::value)
                .distinct()
                .toList();
    }

    /** Returns the {@linkplain Resource#claims claims} of all objects. */
    public Map<String, String> claims() {
        Map<String, String> claims = new TreeMap<>();
        resources.forEach(one -> claims.putAll(one.claims()));
        return claims;
    }

    /** Returns whether the chart creates a claim, given as {@code namespace/name}. */
    public boolean hasClaim(String claim) {
        return resources.stream()
                .anyMatch(one -> !one.claims().isEmpty()
                        && match(one.claims().keySet(), claim).isPresent());
    }

    /** Returns the entry of the {@linkplain Resource#claims claims} that matches a claim's {@code namespace/name}. */
    public static Optional<String> match(Set<String> claims, String claim) {
        return Stream.of(claim, ORDINAL.matcher(claim).replaceFirst("-#"))
                .filter(claims::contains)
                .findFirst();
    }
}
