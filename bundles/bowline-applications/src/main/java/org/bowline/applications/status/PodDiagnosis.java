package org.bowline.applications.status;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.applications.status.Cause.Rank;
import org.jspecify.annotations.Nullable;

/** Interprets the status that Kubernetes reports for a pod. All methods are pure functions. */
record PodDiagnosis(String name, PodStatus status) {
    static final int MAX_MESSAGE = 300; // characters
    private static final String CHECK_LOG = "Read the container's log.";
    private static final Pattern PREEMPTION = Pattern.compile("(?s)\\.? (no new claims to deallocate, )?preemption:.*");

    static PodDiagnosis of(Pod pod) {
        return new PodDiagnosis(
                pod.getMetadata().getName(), Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new));
    }

    boolean isComplete() {
        return "Succeeded".equals(status.getPhase());
    }

    int restarts() {
        return containers().stream()
                .mapToInt(container -> requireNonNullElse(container.getRestartCount(), 0))
                .sum();
    }

    /** Returns the status as in {@code kubectl get pods}, such as {@code CrashLoopBackOff}. */
    String summary() {
        for (ContainerStatus container : containers()) {
            String reason = waiting(container)
                    .map(ContainerStateWaiting::getReason)
                    .or(() -> terminated(container.getState()).map(ContainerStateTerminated::getReason))
                    .orElse("");
            if (!reason.isEmpty() && !reason.equals("Completed")) {
                return reason;
            }
        }
        return requireNonNullElse(status.getReason(), requireNonNullElse(status.getPhase(), "Pending"));
    }

    /** Returns why the pod is not ready, assuming that it is not. */
    Cause cause() {
        Optional<PodCondition> unscheduled = condition("PodScheduled", "False");
        if (unscheduled.isPresent()) {
            String why =
                    describe(unscheduled.get().getMessage(), unscheduled.get().getReason());
            return new Cause(
                    Rank.CANNOT_START,
                    "The pod " + name + " cannot be scheduled: " + why,
                    "Add a node, or change the application's values.");
        }
        if ("Failed".equals(status.getPhase())) { // ranked last, because an evicted pod remains after its replacement
            String why = describe(status.getMessage(), status.getReason());
            return new Cause(Rank.STARTING, "The pod " + name + " has failed: " + why, CHECK_LOG);
        }
        return containers().stream()
                .filter(container -> !Boolean.TRUE.equals(container.getReady()))
                .flatMap(container -> containerCause(container).stream())
                .findFirst()
                .orElseGet(() -> new Cause(
                        Rank.STARTING,
                        "The pod " + name + " is not ready",
                        "If it does not become ready, check its events and logs."));
    }

    private Optional<Cause> containerCause(ContainerStatus container) {
        String subject = "The container " + container.getName() + " of " + name;
        ContainerStateWaiting waiting = waiting(container).orElseGet(ContainerStateWaiting::new);
        String reason = requireNonNullElse(waiting.getReason(), "");
        if (reason.contains("Image")) {
            String image = requireNonNullElse(container.getImage(), "").replaceFirst("@.*", "");
            return Optional.of(new Cause(
                    Rank.CANNOT_START,
                    subject + " cannot pull the image " + image,
                    "Upload the image, and check that the host's content is Synced."));
        }
        if (reason.endsWith("Error")) {
            return Optional.of(new Cause(
                    Rank.CANNOT_START,
                    subject + " cannot start: " + describe(waiting.getMessage(), reason),
                    "Check the application's values."));
        }
        Optional<ContainerStateTerminated> exit =
                terminated(container.getState()).or(() -> terminated(container.getLastState()));
        if (exit.isEmpty()) {
            return Optional.empty();
        }
        if ("OOMKilled".equals(exit.get().getReason())) {
            return Optional.of(new Cause(Rank.CRASH, subject + " ran out of memory", "Raise its memory limit."));
        }
        int code = requireNonNullElse(exit.get().getExitCode(), 0);
        if (code == 0 && !reason.equals("CrashLoopBackOff")) {
            return Optional.empty();
        }
        return Optional.of(new Cause(Rank.CRASH, subject + " exited with code " + code, CHECK_LOG));
    }

    private List<ContainerStatus> containers() {
        return Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .toList();
    }

    private Optional<PodCondition> condition(String type, String value) {
        return status.getConditions().stream()
                .filter(condition -> type.equals(condition.getType()) && value.equals(condition.getStatus()))
                .findFirst();
    }

    private static Optional<ContainerStateWaiting> waiting(ContainerStatus container) {
        return Optional.ofNullable(container.getState()).map(ContainerState::getWaiting);
    }

    private static Optional<ContainerStateTerminated> terminated(@Nullable ContainerState state) {
        return Optional.ofNullable(state).map(ContainerState::getTerminated);
    }

    private static String describe(@Nullable String message, @Nullable String reason) {
        String text = PREEMPTION.matcher(requireNonNullElse(message, "")).replaceFirst("");
        return text.isBlank() ? requireNonNullElse(reason, "no reason given") : DisplayName.sanitise(text, MAX_MESSAGE);
    }
}
