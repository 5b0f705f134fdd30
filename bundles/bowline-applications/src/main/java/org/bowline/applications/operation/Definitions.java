package org.bowline.applications.operation;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.helm.ServerObjects.Reply;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.operation.StepAttempt;
import org.bowline.base.yaml.YamlDocuments;
import tools.jackson.databind.JsonNode;

/**
 * Manages a chart's CustomResourceDefinitions. Helm never upgrades those in {@code crds}, and deletes those among the
 * templates together with all their objects. Blocks on Helm and the API server.
 */
record Definitions(KubernetesClient api, StepAttempt attempt) {
    private static final String API_VERSION = "apiextensions.k8s.io/v1";
    private static final String KEEP = """
            {"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}}""";

    private record ServedKind(String apiVersion, String kind) {}

    /** Keeps an upgrade or a rollback from deleting the definitions among a revision's templates. */
    void keep(Rendered revision) throws IOException {
        ServerObjects server = new ServerObjects(api);
        for (Rendered.Resource definition : revision.ofKind(ObjectKey.DEFINITION)) {
            attempt.check();
            try (MemoryBudget budget = MemoryBudget.open("The definition " + definition.name())) {
                Reply reply = server.patch(API_VERSION, definition.key(), KEEP, budget);
                if (!reply.succeeded() && !reply.isNotFound()) {
                    throw new IOException(
                            "Cannot protect the definition " + definition.name() + ": " + reply.message());
                }
            }
        }
    }

    /** Applies objects from the chart's {@code crds} directories, and waits until their kinds can be used. */
    void apply(
            Helm helm,
            Helm.Input chart,
            boolean upgrade,
            List<ObjectKey> definitions,
            YamlDocuments.Handler<ChartObject> guard)
            throws IOException {
        if (definitions.isEmpty()) {
            return;
        }
        ServerObjects server = new ServerObjects(api);
        Set<ObjectKey> remaining = new HashSet<>(definitions);
        List<ServedKind> kinds = new ArrayList<>();
        helm.renderWithDefinitions(chart, upgrade, object -> {
            if (remaining.remove(object.key())) {
                guard.accept(object);
                apply(server, object);
                kinds.addAll(servedKinds(object.tree()));
            }
        });
        for (ServedKind kind : kinds) {
            attempt.await(() -> new ServerObjects(api).serves(kind.apiVersion(), kind.kind()));
        }
    }

    private void apply(ServerObjects server, ChartObject object) throws IOException {
        attempt.check();
        try (MemoryBudget budget =
                MemoryBudget.open("The definition " + object.key().name())) {
            Reply reply = server.apply(object, budget);
            if (!reply.succeeded()) {
                throw new IOException(
                        "Cannot apply the definition " + object.key().name() + ": " + reply.message());
            }
        }
    }

    private static List<ServedKind> servedKinds(JsonNode definition) {
        String group = definition.at("/spec/group").asString("");
        String kind = definition.at("/spec/names/kind").asString("");
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(version -> version.path("served").asBoolean(false))
                .map(version ->
                        new ServedKind(group + "/" + version.path("name").asString(""), kind))
                .toList();
    }
}
