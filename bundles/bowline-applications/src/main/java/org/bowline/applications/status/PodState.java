package org.bowline.applications.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;

/**
 * A pod, and why it is not ready.
 *
 * @param owner the {@linkplain Rendered.Resource#key key} of the workload or Job that owns the pod; for a pod without
 *     an owner, the pod's own key
 * @param revision the StatefulSet revision that the pod was created from; empty for other pods
 * @param claims the claims that the pod mounts, as {@code namespace/name}
 * @param lost whether the pod's host is lost
 * @param cause why the pod is not ready; empty if it is ready, complete or terminating normally
 */
record PodState(
        ApplicationStatus.Pod view,
        String owner,
        String revision,
        List<String> claims,
        boolean lost,
        Optional<Cause> cause) {
    private static final int MAX_MESSAGE = 300; // characters
    private static final String CHECK_LOG = "Read the container's log.";

    /** The kinds of causes, with those that most often cause the others first. */
    enum Rank {
        HOST,
        CANNOT_START,
        CRASH,
        STARTING
    }

    record Cause(Rank rank, String reason, String fix) {}

    static PodState of(JsonNode pod, List<Node> nodes) {
        JsonNode metadata = pod.path("metadata");
        String namespace = metadata.path("namespace").asText();
        String name = metadata.path("name").asText();
        String nodeName = pod.at("/spec/nodeName").asText();
        Optional<Node> node =
                nodes.stream().filter(one -> one.name().equals(nodeName)).findFirst();
        boolean lost = node.filter(Node::lost).isPresent();
        List<JsonNode> containers = Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                .flatMap(field -> pod.at(field).valueStream())
                .toList();
        boolean terminating = metadata.has("deletionTimestamp");
        boolean complete = pod.at("/status/phase").asText().equals("Succeeded");
        boolean ready = !lost
                && !terminating
                && condition(pod, "Ready").path("status").asText().equals("True");
        var view = new ApplicationStatus.Pod(
                namespace,
                name,
                node.map(Node::hostName).orElse(nodeName),
                complete ? "Completed" : lost ? "Unknown" : terminating ? "Terminating" : status(pod, containers),
                ready,
                containers.stream()
                        .mapToInt(one -> one.path("restartCount").asInt())
                        .sum(),
                Instant.parse(metadata.path("creationTimestamp").asText()),
                Stream.of("/spec/containers", "/spec/initContainers")
                        .flatMap(field -> pod.at(field).valueStream())
                        .map(one -> one.path("name").asText())
                        .toList());
        return new PodState(
                view,
                owner(metadata),
                metadata.at("/labels/controller-revision-hash").asText(),
                pod.at("/spec/volumes").findValuesAsText("claimName").stream()
                        .map(claim -> namespace + "/" + claim)
                        .toList(),
                lost,
                ready || complete || terminating && !lost
                        ? Optional.empty()
                        : Optional.of(lost ? hostLost(view.hostName(), "") : cause(pod, containers)));
    }

    static Cause hostLost(String host, String consequence) {
        return new Cause(
                Rank.HOST,
                host + " is unreachable" + consequence,
                "Check the power and the network of " + host
                        + ". If it is lost for good, restore its volumes, and replace or remove the node.");
    }

    private static String owner(JsonNode metadata) {
        JsonNode owner = metadata.at("/ownerReferences/0");
        String kind = owner.path("kind").asText("Pod");
        String name = owner.path("name").asText(metadata.path("name").asText());
        String suffix = "-" + metadata.at("/labels/pod-template-hash").asText();
        boolean deployment = kind.equals("ReplicaSet") && name.endsWith(suffix);
        return (deployment ? "Deployment" : kind) + " "
                + metadata.path("namespace").asText() + "/"
                + (deployment ? name.substring(0, name.length() - suffix.length()) : name);
    }

    private static String status(JsonNode pod, List<JsonNode> containers) {
        return containers.stream()
                .map(one -> one.at("/state/waiting/reason")
                        .asText(one.at("/state/terminated/reason").asText()))
                .filter(reason -> !reason.isEmpty() && !reason.equals("Completed"))
                .findFirst()
                .orElse(pod.at("/status/reason").asText(pod.at("/status/phase").asText()));
    }

    private static Cause cause(JsonNode pod, List<JsonNode> containers) {
        String name = pod.at("/metadata/name").asText();
        JsonNode scheduled = condition(pod, "PodScheduled");
        if (scheduled.path("status").asText().equals("False")) {
            return new Cause(
                    Rank.CANNOT_START,
                    "The pod " + name + " cannot be scheduled: " + message(scheduled),
                    "Add a node, or change the application's values.");
        }
        if (pod.at("/status/phase").asText().equals("Failed")) { // an evicted pod remains after it has been replaced
            return new Cause(
                    Rank.STARTING, "The pod " + name + " has failed: " + message(pod.path("status")), CHECK_LOG);
        }
        return containers.stream()
                .filter(one -> !one.path("ready").asBoolean())
                .flatMap(one ->
                        containerCause(
                                "The container %s of %s"
                                        .formatted(one.path("name").asText(), name),
                                one)
                                .stream())
                .findFirst()
                .orElse(new Cause(
                        Rank.STARTING,
                        "The pod " + name + " is not ready",
                        "If it does not become ready, check its events and logs."));
    }

    private static Optional<Cause> containerCause(String subject, JsonNode container) {
        JsonNode waiting = container.at("/state/waiting");
        String reason = waiting.path("reason").asText();
        if (reason.contains("Image")) {
            return Optional.of(new Cause(
                    Rank.CANNOT_START,
                    subject + " cannot pull the image "
                            + container.path("image").asText().split("@")[0],
                    "Upload the image, and check that the host's content is Synced."));
        }
        if (reason.endsWith("Error")) {
            return Optional.of(new Cause(
                    Rank.CANNOT_START,
                    subject + " cannot start: " + message(waiting),
                    "Check the application's values."));
        }
        JsonNode exit = container.at("/state/terminated").isObject()
                ? container.at("/state/terminated")
                : container.at("/lastState/terminated");
        if (exit.path("reason").asText().equals("OOMKilled")) {
            return Optional.of(new Cause(Rank.CRASH, subject + " ran out of memory", "Raise its memory limit."));
        }
        return exit.isObject() && (exit.path("exitCode").asInt() != 0 || reason.equals("CrashLoopBackOff"))
                ? Optional.of(new Cause(
                        Rank.CRASH,
                        subject + " exited with code " + exit.path("exitCode").asInt(),
                        CHECK_LOG))
                : Optional.empty();
    }

    private static String message(JsonNode status) {
        String text = status.path("message")
                .asText()
                .replaceFirst("(?s)\\.? (no new claims to deallocate, )?preemption:.*", "");
        return text.isBlank()
                ? status.path("reason").asText("no reason given")
                : DisplayName.sanitise(text, MAX_MESSAGE);
    }

    private static JsonNode condition(JsonNode pod, String type) {
        return pod.at("/status/conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
