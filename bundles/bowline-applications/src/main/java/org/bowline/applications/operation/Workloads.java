package org.bowline.applications.operation;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import org.bowline.applications.helm.Rendered;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.operation.StepAttempt;
import org.bowline.kubernetes.client.api.ApiCalls;

/** Reads and deletes an application's workloads and pods, which Helm creates again. Blocks on the API server. */
record Workloads(KubernetesClient api) {
    /** Deletes the workloads, and waits until they are gone. */
    void delete(List<Rendered.Resource> workloads, StepAttempt attempt) throws IOException {
        for (Rendered.Resource workload : workloads) {
            // A StatefulSet may own its claims, which must stay. The restore stops its pods.
            DeletionPropagation policy =
                    workload.claims().isEmpty() ? DeletionPropagation.FOREGROUND : DeletionPropagation.ORPHAN;
            attempt.check();
            ApiCalls.run(
                    () -> resource(workload.key()).withPropagationPolicy(policy).delete());
        }
        for (Rendered.Resource workload : workloads) {
            attempt.await(() -> ApiCalls.get(() -> resource(workload.key()).get() == null));
        }
    }

    /**
     * Removes the workloads that are still being deleted, without waiting for their pods. Helm would only update such a
     * workload, which would then disappear.
     */
    void finishDeletion(List<Rendered.Resource> workloads, StepAttempt attempt) throws IOException {
        for (Rendered.Resource workload : workloads) {
            if (workload.claims().isEmpty() && isBeingDeleted(workload.key())) {
                attempt.check();
                ApiCalls.run(() -> resource(workload.key())
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
            }
            attempt.await(() -> !isBeingDeleted(workload.key()));
        }
    }

    /**
     * Deletes the hooks that an earlier operation has left, and waits until their pods are gone. Helm does that only
     * for the deletion policy {@code before-hook-creation}, and would otherwise take the old result or fail.
     */
    void deleteHooks(List<ObjectKey> hooks, StepAttempt attempt) throws IOException {
        for (ObjectKey hook : hooks) {
            if (isHook(hook)) {
                attempt.check();
                ApiCalls.run(() -> resource(hook)
                        .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                        .delete());
                attempt.await(() -> !isHook(hook));
            }
        }
    }

    private boolean isHook(ObjectKey key) throws IOException {
        return ApiCalls.get(() -> resource(key).get() instanceof HasMetadata found
                && found.getMetadata().getAnnotations().containsKey("helm.sh/hook"));
    }

    /** Returns the generation of a workload, or 0 if it does not exist. */
    long generation(ObjectKey key) throws IOException {
        return ApiCalls.get(() -> resource(key).get() instanceof HasMetadata found
                ? found.getMetadata().getGeneration()
                : 0L);
    }

    /** Deletes a pod from the cache, unless it has recovered, been replaced or changed otherwise. */
    void deleteIfUnchanged(Pod pod) throws IOException {
        String version = pod.getMetadata().getResourceVersion();
        try {
            ApiCalls.run(() -> api.resource(pod).lockResourceVersion(version).delete());
        } catch (IOException e) {
            if (ApiCalls.status(e) != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private boolean isBeingDeleted(ObjectKey key) throws IOException {
        return ApiCalls.get(() -> resource(key).get() instanceof HasMetadata found && found.isMarkedForDeletion());
    }

    private Resource<?> resource(ObjectKey key) {
        Class<? extends HasMetadata> type = switch (key.kind()) {
            case "Deployment" -> Deployment.class;
            case "StatefulSet" -> StatefulSet.class;
            case "DaemonSet" -> DaemonSet.class;
            case "Job" -> Job.class;
            case "Pod" -> Pod.class;
            default -> throw new IllegalArgumentException(key + " is not a workload");
        };
        return api.resources(type).inNamespace(key.namespace()).withName(key.name());
    }
}
