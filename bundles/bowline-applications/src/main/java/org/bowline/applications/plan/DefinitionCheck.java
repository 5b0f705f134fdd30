package org.bowline.applications.plan;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Ownership;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.helm.ServerObjects.Reply;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.plan.DefinitionChange.Effect;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.ObjectKey;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Decides which of a chart's CustomResourceDefinitions are applied. Definitions are shared by the whole cluster, so
 * whenever replacing one could harm, the cluster keeps its own, as it would with Helm alone. Not thread-safe; use it
 * for one plan.
 */
final class DefinitionCheck {
    /**
     * @param kind the defined kind, as {@code Kind.group}
     * @param obstacle why the cluster keeps its definition, as a clause; null if it does not
     * @param rejection null unless the definition will be applied although Kubernetes rejects it
     */
    private record Finding(
            String kind,
            DefinitionChange change,
            @Nullable String obstacle,
            @Nullable Rejection rejection) {}

    private final ServerObjects server;
    private final PlanBuilder plan;
    private final Rendered templates;
    private final Set<ObjectKey> templated;
    private final Map<ObjectKey, Finding> findings = new LinkedHashMap<>();
    private final Set<ObjectKey> withInvalidCopy = new HashSet<>(); // only the first copy can be applied

    /** @param templates the chart without its {@code crds} directories. Helm applies these definitions in any case */
    DefinitionCheck(ServerObjects server, PlanBuilder plan, Rendered templates) {
        this.server = server;
        this.plan = plan;
        this.templates = templates;
        templated = templates.ofKind(ObjectKey.DEFINITION).stream()
                .filter(definition -> !definition.hook() || definition.isHookOf(plan.action()))
                .map(Resource::key)
                .collect(Collectors.toSet());
    }

    /** Returns whether Helm applies the definition. */
    boolean isTemplated(ObjectKey definition) {
        return templated.contains(definition);
    }

    /**
     * Submits a definition as a dry run, and compares it with the cluster's. A template overrides the copies in
     * {@code crds} directories, which precede it; otherwise, the first copy counts. Blocks on the API server.
     */
    void submit(ChartObject definition) throws IOException {
        ObjectKey key = definition.key();
        boolean first = !findings.containsKey(key);
        if (!first && !templated.contains(key)) {
            return;
        }
        try (MemoryBudget budget = MemoryBudget.open("The definition")) {
            Reply dryRun = server.dryRun(definition, budget);
            boolean hook = !Manifests.hookEvents(definition.tree()).isEmpty();
            Rejection rejection =
                    dryRun.succeeded() ? null : new Rejection(key, dryRun.status(), dryRun.message(), hook, false);
            if (rejection != null && !rejection.isInvalid()) { // without the comparison, it must not be applied
                throw new IOException("Cannot check the definition " + key.name() + ": " + dryRun.message());
            }
            if (first && rejection != null) {
                withInvalidCopy.add(key);
            }
            Reply current = server.get(definition.apiVersion(), key, budget);
            if (!current.succeeded() && !current.isNotFound()) {
                throw new IOException("Cannot read the definition " + key.name() + ": " + current.message());
            }
            if (first && current.succeeded() && mustBeAdopted(key)) {
                checkOwner(key.name(), current.body());
                checkObjects(definition, current.body());
            }
            findings.put(key, compare(key, current, rejection == null ? dryRun.body() : definition.tree(), rejection));
        }
    }

    private Finding compare(ObjectKey key, Reply current, JsonNode next, @Nullable Rejection rejection)
            throws IOException {
        String kind = next.at("/spec/names/kind").asString("") + "."
                + next.at("/spec/group").asString("");
        if (current.isNotFound()) {
            return new Finding(kind, DefinitionChange.NEW, null, rejection);
        }
        DefinitionChange change = DefinitionChange.between(current.body(), next);
        if (templated.contains(key)) {
            return new Finding(kind, change, null, rejection);
        }
        String obstacle = rejection == null
                ? obstacle(current.body(), next, change)
                : "Kubernetes rejects the chart's: " + DisplayName.sanitise(rejection.message(), DryRun.MAX_MESSAGE);
        return new Finding(kind, change, obstacle, null);
    }

    /** Helm checks the owner of each object that is new among the templates, but not while it renders an upgrade. */
    boolean mustBeAdopted(ObjectKey key) {
        return plan.action() != Action.ROLLBACK
                && templates.declares(key)
                && !plan.from().rendered().declares(key);
    }

    /** Bowline never adopts a definition, because other applications may have objects of its kind. */
    private void checkOwner(String name, JsonNode current) {
        Ownership actual = Ownership.read(current);
        Ownership expected = Ownership.of(plan.release());
        if (actual.equals(expected)) {
            return;
        }
        String reason = actual.conflictsWith(plan.release())
                ? belongsTo(actual) + ". Turn it off in the chart's values"
                : "it exists and does not belong to this release. To hand it over, give it " + expected.describe()
                        + ". An uninstallation then deletes it with all its objects";
        plan.refuse(
                ApplicationRefusals.DEFINITION_REJECTED,
                "The definition " + name + " is among the chart's templates, but " + reason);
    }

    /** A failed installation is removed again, and Helm then deletes even a definition that it has only adopted. */
    private void checkObjects(ChartObject definition, JsonNode current) throws IOException {
        String policy = definition
                .tree()
                .at("/metadata/annotations")
                .path("helm.sh/resource-policy")
                .asString("");
        if (plan.action() != Action.INSTALL || policy.equals("keep")) {
            return;
        }
        String version = current.at("/spec/versions")
                .valueStream()
                .filter(one -> one.path("served").asBoolean(false))
                .map(one -> one.path("name").asString(""))
                .findFirst()
                .orElse("");
        String apiVersion = current.at("/spec/group").asString("") + "/" + version;
        if (!server.allMatch(apiVersion, current.at("/spec/names/kind").asString(""), object -> false)) {
            plan.refuse(
                    ApplicationRefusals.DEFINITION_REJECTED,
                    "The definition " + definition.key().name()
                            + " has objects, which Helm would delete if the installation failed. Turn it off in the chart's values, or save and delete those objects");
        }
    }

    private static String belongsTo(Ownership owner) {
        return DisplayName.sanitise(
                "it belongs to the release " + owner.release() + " in " + owner.namespace(), DryRun.MAX_MESSAGE);
    }

    /** Returns the first definitions that will be applied although Kubernetes rejects them. */
    Stream<Rejection> rejections() {
        return findings.values().stream()
                .map(Finding::rejection)
                .filter(Objects::nonNull)
                .limit(DryRun.MAX_FINDINGS);
    }

    private @Nullable String obstacle(JsonNode current, JsonNode next, DefinitionChange change) throws IOException {
        Ownership owner = Ownership.read(current);
        if (owner.conflictsWith(plan.release())) {
            return belongsTo(owner);
        }
        // Existing objects would lose their values, and they may belong to another application.
        if (!change.removed().isEmpty() && !losesNoValue(current, next)) {
            return "the chart's lacks " + String.join(", ", change.removed());
        }
        return null;
    }

    private boolean losesNoValue(JsonNode current, JsonNode next) throws IOException {
        List<String> versions = DefinitionChange.versionsToInspect(current, next);
        for (String version : versions) {
            String apiVersion = current.at("/spec/group").asString("") + "/" + version;
            String kind = current.at("/spec/names/kind").asString("");
            if (!server.allMatch(apiVersion, kind, object -> DefinitionChange.keepsAllValues(next, version, object))) {
                return false;
            }
        }
        return !versions.isEmpty();
    }

    /** Returns whether the definition of a kind, given as {@code Kind.group}, will be created or changed. */
    boolean changes(String kind) {
        return differences(kind).anyMatch(finding -> finding.obstacle() == null);
    }

    /** Returns whether the cluster keeps its definition of a kind, although the chart's differs. */
    boolean keeps(String kind) {
        return differences(kind).anyMatch(finding -> finding.obstacle() != null);
    }

    private Stream<Finding> differences(String kind) {
        return findings.values().stream()
                .filter(finding ->
                        finding.kind().equals(kind) && finding.change().effect() != Effect.UNCHANGED);
    }

    /** Returns whether one of the applied objects defines a kind. */
    boolean defines(String kind, List<ObjectKey> applied) {
        return applied.stream()
                .map(findings::get)
                .anyMatch(finding -> finding != null && finding.kind().equals(kind));
    }

    /**
     * Adds the changes to the plan, and returns the objects to apply before Helm runs.
     *
     * @param inDirectory the objects in the chart's {@code crds} directories; Helm applies the other definitions
     */
    List<ObjectKey> report(List<ObjectKey> inDirectory) {
        Plan.Builder section = Plan.titled("Definitions").section("Custom resource definitions");
        Set<ObjectKey> applied = new LinkedHashSet<>();
        if (plan.action() == Action.INSTALL) { // Helm allows any kind in that directory
            inDirectory.stream()
                    .filter(key -> !key.kind().equals(ObjectKey.DEFINITION))
                    .forEach(applied::add);
        }
        findings.forEach((key, finding) -> {
            if (finding.change().effect() == Effect.UNCHANGED) {
                return;
            }
            if (finding.obstacle() != null) {
                section.warning("The cluster keeps its definition " + key.name() + ", because " + finding.obstacle());
                return;
            }
            // Helm needs the kind before it runs a hook, and checks the ownership only of other templates.
            boolean beforeHook = finding.change().equals(DefinitionChange.NEW)
                    && !templates.declares(key)
                    && !withInvalidCopy.contains(key);
            if (inDirectory.contains(key) && (!templated.contains(key) || beforeHook)) {
                applied.add(key);
            }
            describe(section, key, finding.change());
        });
        if (!applied.isEmpty()) {
            section.stays("The definitions in the chart's crds directory stay after a rollback or an uninstallation.");
        }
        plan.include(section.build());
        return List.copyOf(applied);
    }

    private void describe(Plan.Builder section, ObjectKey key, DefinitionChange change) {
        String name = key.name();
        String removed = String.join(", ", change.removed());
        if (removed.isEmpty()) {
            section.change(name, change.effect().name().toLowerCase(Locale.ROOT));
        } else {
            section.change(name, "updated, without " + removed);
            String effect = templated.contains(key)
                    ? "Its objects lose the values of removed fields"
                    : "No existing object uses these fields";
            section.warning("The definition " + name + " loses " + removed + ". " + effect);
        }
    }
}
