package org.bowline.applications.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.ChartObject;
import org.bowline.applications.helm.ObjectKey;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.helm.ServerObjects.Reply;
import org.bowline.applications.model.Action;
import org.bowline.applications.plan.DefinitionChange.Effect;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of a chart's CustomResourceDefinitions are applied. Definitions are shared by the whole cluster, so
 * whenever replacing one could harm, the cluster keeps its own, as it would with Helm alone. Not thread-safe; use it
 * for one plan.
 */
final class DefinitionCheck {
    /**
     * @param kind the defined kind, as {@code Kind.group}
     * @param obstacle why the cluster keeps its definition, as a clause; null if it does not
     */
    private record Finding(
            String kind, DefinitionChange change, @Nullable String obstacle) {}

    private final ServerObjects server;
    private final PlanBuilder plan;
    private final Rendered templates;
    private final Set<ObjectKey> templated;
    private final Map<ObjectKey, Finding> findings = new LinkedHashMap<>();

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

    /** Returns whether the definition is ignored, because an earlier subchart's {@code crds} directory has it too. */
    boolean isDuplicate(ObjectKey definition) {
        return findings.containsKey(definition) && !templated.contains(definition);
    }

    /**
     * Compares a definition with the cluster's. Blocks on the API server.
     *
     * @param dryRun the result of submitting the definition
     * @return false if the cluster keeps its own definition
     */
    boolean add(ChartObject definition, Reply dryRun, MemoryBudget budget) throws IOException {
        JsonNode next = dryRun.succeeded() ? dryRun.body() : definition.tree();
        String kind = next.at("/spec/names/kind").asText();
        String qualified = kind + "." + next.at("/spec/group").asText();
        Reply current = server.get(definition.apiVersion(), definition.key(), budget);
        if (current.isNotFound()) {
            findings.put(definition.key(), new Finding(qualified, DefinitionChange.NEW, null));
            return true;
        }
        if (!current.succeeded()) {
            throw new IOException(
                    "Cannot read the definition " + definition.key().name() + ": " + current.message());
        }
        DefinitionChange change = DefinitionChange.between(current.body(), next);
        String obstacle = dryRun.succeeded()
                ? obstacle(current.body(), change)
                : "Kubernetes rejects the chart's: " + DisplayName.sanitise(dryRun.message(), DryRun.MAX_MESSAGE);
        boolean applied = obstacle == null || templated.contains(definition.key());
        findings.put(definition.key(), new Finding(qualified, change, applied ? null : obstacle));
        return applied;
    }

    private @Nullable String obstacle(JsonNode current, DefinitionChange change) {
        String owner = current.at("/metadata/annotations")
                .path("meta.helm.sh/release-name")
                .asText();
        if (!owner.isEmpty() && !owner.equals(plan.release().name())) {
            return "it belongs to the release " + owner;
        }
        // Existing objects would lose their values, and they may belong to another application.
        if (!change.removed().isEmpty()) {
            return "the chart's lacks " + String.join(", ", change.removed());
        }
        return null;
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
            boolean beforeHook = finding.change().equals(DefinitionChange.NEW) && !templates.declares(key);
            if (inDirectory.contains(key) && (!templated.contains(key) || beforeHook)) {
                applied.add(key);
            }
            describe(section, key.name(), finding.change());
        });
        if (!applied.isEmpty()) {
            section.stays("The definitions in the chart's crds directory stay after a rollback or an uninstallation.");
        }
        plan.include(section.build());
        return List.copyOf(applied);
    }

    private static void describe(Plan.Builder section, String name, DefinitionChange change) {
        String removed = String.join(", ", change.removed());
        if (removed.isEmpty()) {
            section.change(name, change.effect().name().toLowerCase(Locale.ROOT));
        } else {
            section.change(name, "updated, without " + removed);
            section.warning("Existing objects of " + name + " lose their values for " + removed);
        }
    }
}
