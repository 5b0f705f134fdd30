package org.bowline.applications.privilege;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks the API server how a pod exceeds the Pod Security level baseline. It submits a PodTemplate as a dry run to a
 * namespace that warns about that level. Not thread-safe; calls block on the API server.
 */
final class BaselineProbe {
    /** Always exists, and has no workloads. */
    private static final String NAMESPACE = "kube-public";

    private static final String WARN = """
            {"metadata": {"labels": {"pod-security.kubernetes.io/warn": "baseline"}}}""";
    private static final Duration LABEL_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern VIOLATIONS = Pattern.compile("would violate PodSecurity \"baseline:[^\"]*\": (.*)");
    private static final Pattern CONTAINERS =
            Pattern.compile("containers? (\"[^\"]*\",? )+(uses? )?|must not (set|include) ");

    // These are irrelevant to the level, and may be valid only in the workload. The caller lists the host paths.
    private static final List<String> POD_FIELDS = List.of("volumes", "affinity", "imagePullSecrets");
    private static final List<String> CONTAINER_FIELDS =
            List.of("volumeMounts", "volumeDevices", "env", "envFrom", "resources", "command", "args");

    private final ServerObjects server;
    private boolean prepared;
    private boolean blocked; // remembered, because each request can wait for a webhook's timeout

    BaselineProbe(ServerObjects server) {
        this.server = server;
    }

    /**
     * Returns the violations other than host paths, without the names of containers, or empty if the pod is invalid or
     * a webhook blocks the check. A broken webhook must not prevent the operation that repairs it.
     *
     * @param template an object with the pod's {@code metadata} and {@code spec}
     */
    Optional<List<String>> violations(JsonNode template) throws IOException {
        prepare();
        return blocked ? Optional.empty() : submit(reduced(template));
    }

    /**
     * The absence of a warning counts only once the server has been seen to warn. It learns of a label with a delay.
     */
    private void prepare() throws IOException {
        if (prepared) {
            return;
        }
        ObjectNode violating = Json.MAPPER.createObjectNode();
        violating
                .putObject("spec")
                .put("hostPID", true)
                .putArray("containers")
                .addObject()
                .put("name", "probe");
        long started = System.nanoTime();
        Optional<List<String>> warnings = submit(reduced(violating));
        while (warnings.isPresent() && warnings.get().isEmpty()) {
            try (MemoryBudget budget = MemoryBudget.open("The namespace " + NAMESPACE)) {
                ServerObjects.Reply reply = server.patch("v1", new ObjectKey("Namespace", "", NAMESPACE), WARN, budget);
                if (!reply.succeeded() || System.nanoTime() - started > LABEL_TIMEOUT.toNanos()) {
                    throw new RefusedException(
                            KubernetesRefusals.UNAVAILABLE,
                            "The API server does not check Pod Security in " + NAMESPACE
                                    + ". Check its flags and webhooks");
                }
            }
            warnings = submit(reduced(violating));
        }
        blocked = warnings.isEmpty();
        prepared = true;
    }

    private static JsonNode reduced(JsonNode template) {
        ObjectNode reduced = Json.MAPPER.createObjectNode();
        ObjectNode annotations = reduced.putObject("metadata").putObject("annotations");
        template.at("/metadata/annotations").forEachEntry((key, value) -> {
            if (key.contains(".security.")) { // AppArmor and seccomp
                annotations.set(key, value);
            }
        });
        if (template.path("spec") instanceof ObjectNode original) {
            ObjectNode spec = original.deepCopy().remove(POD_FIELDS);
            for (String list : List.of("containers", "initContainers")) {
                for (JsonNode container : spec.path(list)) {
                    if (container instanceof ObjectNode fields) {
                        fields.remove(CONTAINER_FIELDS).put("image", "probe");
                    }
                }
            }
            reduced.set("spec", spec);
        }
        return reduced;
    }

    private Optional<List<String>> submit(JsonNode template) throws IOException {
        ObjectNode object =
                Json.MAPPER.createObjectNode().put("apiVersion", "v1").put("kind", "PodTemplate");
        object.putObject("metadata").put("generateName", "probe-");
        object.set("template", template);
        try (MemoryBudget budget = MemoryBudget.open("The pod template")) {
            ServerObjects.Reply reply = server.dryRunCreation(object, NAMESPACE, budget);
            boolean webhook = reply.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                    || reply.message().contains("webhook");
            if (reply.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR && !webhook) {
                throw new IOException(
                        "Cannot check Pod Security: the API server responds with status " + reply.status());
            }
            return reply.succeeded() ? Optional.of(parse(reply.warnings())) : Optional.empty();
        }
    }

    private static List<String> parse(List<String> warnings) {
        return warnings.stream()
                .map(VIOLATIONS::matcher)
                .filter(Matcher::matches)
                .flatMap(found -> Stream.of(found.group(1).split("(?<=\\)), ")))
                .map(violation -> CONTAINERS.matcher(violation).replaceAll(""))
                .toList();
    }
}
