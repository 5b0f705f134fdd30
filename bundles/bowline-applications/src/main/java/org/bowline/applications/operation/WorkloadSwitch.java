package org.bowline.applications.operation;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.helm.ServerObjects.Reply;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.Request;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.PodRollout;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.StepAttempt;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Restarts, stops and starts the workloads of a revision. Calls block on the API server, and can be repeated. */
record WorkloadSwitch(KubernetesAccess kubernetes, Troubleshooter troubleshooter) {
    private static final String NOT_STOPPED = "The application did not stop in time. ";
    private static final String RESTART_MANAGER = "bowline-restart"; // Helm would remove what it is handed

    /** Performs {@link Phase#SWITCH}. */
    Outcome<Task> perform(Task task, Rendered chart, StepAttempt attempt) throws IOException {
        Request request = task.request();
        switch (request.action()) {
            case STOP -> {
                return stop(task, chart, Phase.RECORD, attempt);
            }
            case START -> start(chart, attempt);
            case RESTART -> {
                ObjectNode restart = WorkloadPatches.restart(request.startedAt().toString());
                patch(chart.workloads(), RESTART_MANAGER, object -> Optional.of(restart), attempt);
            }
            default -> throw new IllegalArgumentException(request.action() + " needs Helm");
        }
        List<String> pending = new RolloutWait(kubernetes, chart, System::nanoTime).await(request.timeout(), attempt);
        return pending.isEmpty()
                ? Outcome.next(task.at(Phase.RECORD))
                : Outcome.failed(troubleshooter.explainRollout(task, pending));
    }

    /** Starts whatever is stopped, without waiting for its pods. */
    void start(Rendered chart, StepAttempt attempt) throws IOException {
        patchForHelm(chart, WorkloadPatches::start, attempt);
    }

    /** Performs the {@link FieldHandover}, which a cancelled stop or start may have left out. */
    void handOver(Rendered chart, StepAttempt attempt) throws IOException {
        patch(chart.stoppable(), FieldHandover.MANAGER, FieldHandover::toHelm, attempt);
    }

    /** Stops the workloads, and continues with the next phase once their pods are gone. */
    Outcome<Task> stop(Task task, Rendered chart, Phase next, StepAttempt attempt) throws IOException {
        List<String> running = stopAndAwait(task, chart, attempt);
        return running.isEmpty() ? Outcome.next(task.at(next)) : Outcome.failed(NOT_STOPPED + running.get(0));
    }

    /**
     * Stops what a failed change has started, and returns a sentence that describes the result.
     *
     * @param readable the newest revision that can be read
     * @param newest the number of the newest revision
     */
    String stopAgain(Task task, Revision readable, int newest, StepAttempt attempt) throws IOException {
        List<String> running = stopAndAwait(task, readable.rendered(), attempt);
        String result = running.isEmpty()
                ? "The application was stopped again, and not rolled back"
                : NOT_STOPPED + running.get(0);
        return readable.number() == newest
                ? result
                : result + ". Revision " + newest + " cannot be read, so any workloads that it added may still run";
    }

    /** Returns what still has pods after the timeout. */
    private List<String> stopAndAwait(Task task, Rendered chart, StepAttempt attempt) throws IOException {
        patchForHelm(chart, WorkloadPatches::stop, attempt);
        long deadline = System.nanoTime() + task.request().timeout().toNanos();
        attempt.await(() -> stillRunning(chart).isEmpty() || System.nanoTime() - deadline > 0);
        return stillRunning(chart);
    }

    private List<String> stillRunning(Rendered chart) throws IOException {
        return new PodRollout(kubernetes.state(), kubernetes.nodes(), chart).stillRunning();
    }

    private void patchForHelm(Rendered chart, Function<JsonNode, Optional<ObjectNode>> change, StepAttempt attempt)
            throws IOException {
        patch(chart.stoppable(), FieldHandover.MANAGER, change, attempt);
        handOver(chart, attempt);
    }

    /** Skips the objects that do not exist. */
    private void patch(
            List<Resource> objects,
            String manager,
            Function<JsonNode, Optional<ObjectNode>> change,
            StepAttempt attempt)
            throws IOException {
        ServerObjects server = new ServerObjects(kubernetes.api());
        for (Resource object : objects) {
            String apiVersion = object.isWorkload() ? "apps/v1" : "batch/v1";
            try (MemoryBudget budget = MemoryBudget.open("The " + object.kind())) {
                Reply reply = server.get(apiVersion, object.key(), budget);
                Optional<ObjectNode> patch = reply.succeeded() ? change.apply(reply.body()) : Optional.empty();
                if (patch.isPresent()) {
                    attempt.check();
                    reply = server.patch(
                            apiVersion, object.key(), manager, patch.get().toString(), budget);
                }
                if (!reply.succeeded() && !reply.isNotFound()) { // the server's message may quote secrets
                    throw new IOException("Kubernetes refuses to change the %s %s, with the status %d"
                            .formatted(object.kind(), object.name(), reply.status()));
                }
            }
        }
    }
}
