package org.bowline.applications.plan;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.plan.ClusterCheck.Checked;
import org.bowline.applications.values.Redactor;
import org.bowline.applications.values.Values;
import org.bowline.base.application.Manifests;
import org.bowline.base.yaml.YamlDocuments.Handler;

/**
 * Submits each object of a chart to the API server as a dry run. It refuses only what is certain to fail, because the
 * server cannot see the chart's other objects or the effects of its hooks. Not thread-safe; use it for one plan.
 */
final class DryRun implements Handler<ChartObject> {
    static final int MAX_MESSAGE = 400; // characters

    /** Stands in for a namespace that the installation will create. It always exists, and has no workloads. */
    private static final String EMPTY_NAMESPACE = "kube-public";

    private static final int UNPROCESSABLE = 422;
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1); // webhooks can be slow
    private static final int MAX_FINDINGS = 10;
    private static final Pattern IMMUTABLE = Pattern.compile(
            "immutable|updates to statefulset spec|(may not|cannot) change|pod updates may not|storedVersions");
    private static final Pattern MISSING_DEPENDENCY = Pattern.compile("looking up service account|no PriorityClass");

    /** @param oldSchema whether the cluster has checked the object against another definition than the chart's */
    private record Rejection(ObjectKey object, int status, String message, boolean oldSchema) {
        /** The server reports a field that is unknown or has the wrong type as its own error. */
        boolean isInvalid() {
            boolean malformed = status == HttpURLConnection.HTTP_BAD_REQUEST || message.contains("typed patch object");
            return (status == UNPROCESSABLE || malformed) && !message.contains("admission webhook");
        }

        boolean isImmutable() {
            return IMMUTABLE.matcher(message).find();
        }

        /** Hooks may delete or migrate what cannot be changed, and may upgrade a definition. */
        boolean isCertain(boolean hasHooks) {
            boolean mayBeRenamed = object.name().contains("1") // Helm renders .Release.Revision as 1 here
                    && !object.kind().equals(ObjectKey.DEFINITION);
            boolean avoidable = isImmutable() ? hasHooks || mayBeRenamed : hasHooks && oldSchema;
            return isInvalid() && !avoidable;
        }
    }

    private final ServerObjects server;
    private final PlanBuilder plan;
    private final DefinitionCheck definitions;
    private final boolean newNamespace;
    private final long started = System.nanoTime();
    private final List<Rejection> rejections = new ArrayList<>();
    private final Map<String, ObjectKey> unknownKinds = new TreeMap<>(); // by Kind.group
    private int skipped;

    /** @param newNamespace whether the release's namespace does not exist yet */
    DryRun(ServerObjects server, PlanBuilder plan, DefinitionCheck definitions, boolean newNamespace) {
        this.server = server;
        this.plan = plan;
        this.definitions = definitions;
        this.newNamespace = newNamespace;
    }

    /** Blocks on the API server. Definitions must precede their objects, as they do in Helm's output. */
    @Override
    public void accept(ChartObject object) throws IOException {
        List<String> events = Manifests.hookEvents(object.tree());
        boolean hook = !events.isEmpty();
        if (object.key().name().isEmpty()
                || (hook && Collections.disjoint(events, plan.action().hookEvents()))) {
            return;
        }
        String kind = object.key().kind() + "." + Manifests.apiGroup(object.tree());
        if (!server.serves(object.apiVersion(), object.key().kind())) {
            if (!hook) { // an earlier hook may install the definition
                unknownKinds.putIfAbsent(kind, object.key());
            }
        } else if (object.key().kind().equals(ObjectKey.DEFINITION)) {
            submitDefinition(object);
        } else if (rejections.size() >= MAX_FINDINGS || System.nanoTime() - started > TIME_LIMIT.toNanos()) {
            skipped++;
        } else if (!definitions.changes(kind)) { // otherwise, the server would check it against the old schema
            submit(object, hook, definitions.keeps(kind));
        }
    }

    private void submitDefinition(ChartObject definition) throws IOException {
        if (definitions.isDuplicate(definition.key())) {
            return;
        }
        try (MemoryBudget budget = MemoryBudget.open("The definition")) {
            Reply reply = server.dryRun(definition, budget);
            Rejection rejection = new Rejection(definition.key(), reply.status(), reply.message(), false);
            if (!reply.succeeded() && !rejection.isInvalid()) { // without the comparison, it must not be applied
                throw new IOException(
                        "Cannot check the definition " + definition.key().name() + ": " + reply.message());
            }
            boolean applied = definitions.add(definition, reply, budget);
            rejections.removeIf(earlier -> earlier.object().equals(definition.key())); // a template overrides crds
            if (applied && !reply.succeeded() && rejections.size() < MAX_FINDINGS) {
                rejections.add(rejection);
            }
        }
    }

    private void submit(ChartObject object, boolean hook, boolean oldSchema) throws IOException {
        String namespace = object.key().namespace();
        boolean moved = newNamespace && namespace.equals(plan.release().namespace());
        try (MemoryBudget budget = MemoryBudget.open("The " + object.key().kind())) {
            Reply reply = server.dryRun(moved ? object.movedTo(EMPTY_NAMESPACE) : object, budget);
            if (reply.succeeded() || reply.isNotFound()) { // a missing namespace is reported as a requirement
                return;
            }
            String message = moved ? reply.message().replace(EMPTY_NAMESPACE, namespace) : reply.message();
            Rejection rejection = new Rejection(object.key(), reply.status(), message, oldSchema);
            // Helm recreates a hook, and an operator may have upgraded the hook's definition by then.
            boolean mayPassLater = hook && (rejection.isImmutable() || oldSchema);
            boolean notMoved = moved && message.contains("does not match the namespace"); // it may be a YAML alias
            if (!mayPassLater
                    && !notMoved
                    && !MISSING_DEPENDENCY.matcher(message).find()) {
                rejections.add(rejection);
            }
        }
    }

    /**
     * Adds the findings to the plan.
     *
     * @param values the values that the chart was rendered with
     * @param foreign whether another Helm client has created the installed revision. Helm 3 leaves fields that only a
     *     real upgrade can remove, which does not apply to the definitions that Bowline applies itself
     */
    void report(Values values, Checked chart, boolean foreign) {
        Stream<String> secrets = Stream.concat(plan.from().secrets(), Revision.secrets(values, chart.rendered()));
        Redactor redactor = new Redactor(secrets.toList());
        boolean hasHooks = chart.rendered().resources().stream().anyMatch(one -> one.runsAsHookOf(plan.action()));
        for (Rejection rejection : rejections) {
            ObjectKey object = rejection.object();
            String finding = "the %s %s: %s".formatted(object.kind(), object.name(), rejection.message());
            String text = DisplayName.sanitise(redactor.apply(finding), MAX_MESSAGE);
            if (rejection.isCertain(hasHooks)
                    && (!foreign || chart.definitions().contains(object))) {
                plan.refuse(ApplicationRefusals.REJECTED, "Kubernetes rejects " + text);
            } else {
                plan.warn("Kubernetes may reject " + text);
            }
        }
        if (skipped > 0) {
            plan.warn("The dry run ended early, and did not check " + skipped + " objects");
        }
        unknownKinds.entrySet().stream()
                .filter(kind -> !definitions.defines(kind.getKey(), chart.definitions()))
                .limit(MAX_FINDINGS)
                .map(kind -> DisplayName.sanitise(
                        kind.getValue().kind() + " " + kind.getValue().name(), MAX_MESSAGE))
                .forEach(object -> plan.refuse(
                        ApplicationRefusals.UNSUPPORTED,
                        "The cluster does not have the API version of the " + object
                                + ", and this plan does not add it before the object is created"));
    }
}
