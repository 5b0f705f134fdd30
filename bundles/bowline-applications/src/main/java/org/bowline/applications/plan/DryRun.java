package org.bowline.applications.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.helm.ChartObject;
import org.bowline.applications.helm.ObjectKey;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.helm.ServerObjects.Reply;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.values.Redactor;
import org.bowline.base.application.Manifests;
import org.bowline.base.yaml.YamlDocuments.Handler;

/**
 * Submits each object of a chart to the API server as a dry run. It refuses only what is certain to fail, because the
 * server cannot see the chart's other objects or the effects of its hooks. Not thread-safe; use it for one plan.
 */
final class DryRun implements Handler<ChartObject> {
    /** Stands in for a namespace that the installation will create. It always exists, and has no workloads. */
    private static final String EMPTY_NAMESPACE = "kube-public";

    private static final int UNPROCESSABLE = 422;
    private static final int MAX_FINDINGS = 10;
    private static final int MAX_MESSAGE = 400; // characters
    private static final Pattern IMMUTABLE = Pattern.compile("immutable|updates to statefulset spec|may not change");
    private static final Pattern MISSING_DEPENDENCY = Pattern.compile("looking up service account|no PriorityClass");

    private record Rejection(ObjectKey object, int status, String message) {
        /** The server reports a field that is unknown or has the wrong type as its own error. */
        boolean isInvalid() {
            boolean malformed = status == HttpURLConnection.HTTP_BAD_REQUEST || message.contains("typed patch object");
            return (status == UNPROCESSABLE || malformed) && !message.contains("admission webhook");
        }

        boolean isImmutable() {
            return IMMUTABLE.matcher(message).find();
        }
    }

    private final ServerObjects server;
    private final Action action;
    private final Optional<String> newNamespace;
    private final List<Rejection> rejections = new ArrayList<>();
    private final Map<ObjectKey, DefinitionChange> changes = new LinkedHashMap<>();
    // By Kind.group.
    private final Map<String, ObjectKey> changedKinds = new HashMap<>();
    private final Map<String, ObjectKey> unknownKinds = new TreeMap<>();

    /** @param newNamespace the release's namespace, if that does not exist yet */
    DryRun(ServerObjects server, Action action, Optional<String> newNamespace) {
        this.server = server;
        this.action = action;
        this.newNamespace = newNamespace;
    }

    /** Blocks on the API server. Definitions must precede their objects, as they do in Helm's output. */
    @Override
    public void accept(ChartObject object) throws IOException {
        List<String> events = Manifests.hookEvents(object.tree());
        boolean hook = !events.isEmpty();
        if (object.key().name().isEmpty() || (hook && Collections.disjoint(events, action.hookEvents()))) {
            return;
        }
        String kind = object.key().kind() + "." + object.apiVersion().replaceFirst("/.*", "");
        if (server.serves(object.apiVersion(), object.key().kind())) {
            if (!changedKinds.containsKey(kind)) { // otherwise, the server would check it against the old schema
                submit(object, hook);
            }
        } else if (!hook) { // an earlier hook may install the definition
            unknownKinds.putIfAbsent(kind, object.key());
        }
    }

    private void submit(ChartObject object, boolean hook) throws IOException {
        boolean moved = newNamespace.equals(Optional.of(object.key().namespace()));
        try (MemoryBudget budget = MemoryBudget.open("The " + object.key().kind())) {
            Reply reply = server.dryRun(moved ? object.movedTo(EMPTY_NAMESPACE) : object, budget);
            if (reply.succeeded() && object.key().kind().equals(ObjectKey.DEFINITION)) {
                compare(object, reply.body(), budget);
            } else if (!reply.succeeded() && !reply.isNotFound()) { // a missing namespace is a requirement
                String message = moved
                        ? reply.message().replace(EMPTY_NAMESPACE, object.key().namespace())
                        : reply.message();
                add(new Rejection(object.key(), reply.status(), message), hook);
            }
        }
    }

    private void add(Rejection rejection, boolean hook) {
        boolean recreated = hook && rejection.isImmutable();
        if (!recreated && !MISSING_DEPENDENCY.matcher(rejection.message()).find()) {
            rejections.add(rejection);
        }
    }

    private void compare(ChartObject definition, JsonNode next, MemoryBudget budget) throws IOException {
        Reply current = server.get(definition.apiVersion(), definition.key(), budget);
        if (!current.succeeded() && !current.isNotFound()) {
            throw new IOException(
                    "Cannot read the definition " + definition.key().name() + ": " + current.message());
        }
        DefinitionChange change =
                current.succeeded() ? DefinitionChange.between(current.body(), next) : DefinitionChange.NEW;
        changes.put(definition.key(), change);
        if (change.effect() != DefinitionChange.Effect.UNCHANGED) {
            String kind = next.at("/spec/names/kind").asText() + "."
                    + next.at("/spec/group").asText();
            changedKinds.put(kind, definition.key());
        }
    }

    /** Returns the changes of the definitions that the server has accepted, including those among the templates. */
    Map<ObjectKey, DefinitionChange> definitions() {
        return Collections.unmodifiableMap(changes);
    }

    /**
     * Adds the findings to the plan.
     *
     * @param applied the definitions that are applied before Helm runs
     */
    void report(PlanBuilder plan, Revision to, List<ObjectKey> applied) {
        Redactor redactor =
                new Redactor(Stream.concat(plan.from().secrets(), to.secrets()).toList());
        boolean hasHooks = !to.rendered().hookRuns(action).isEmpty(); // they may delete what cannot be changed
        rejections.stream()
                .sorted(Comparator.comparing(rejection -> !rejection.isInvalid()))
                .limit(MAX_FINDINGS)
                .forEach(rejection -> {
                    String subject = "the " + rejection.object().kind() + " "
                            + rejection.object().name();
                    String why = DisplayName.sanitise(redactor.apply(rejection.message()), MAX_MESSAGE);
                    if (rejection.isInvalid() && !(hasHooks && rejection.isImmutable())) {
                        plan.refuse(ApplicationRefusals.REJECTED, "Kubernetes rejects " + subject + ": " + why);
                    } else {
                        plan.warn("Kubernetes may reject " + subject + ": " + why);
                    }
                });
        unknownKinds.forEach((kind, object) -> {
            if (!changedKinds.containsKey(kind) || !applied.contains(changedKinds.get(kind))) {
                plan.refuse(
                        ApplicationRefusals.UNSUPPORTED,
                        "The cluster does not have the API version of the %s %s, and the chart's crds directory does not add it"
                                .formatted(object.kind(), object.name()));
            }
        });
    }
}
