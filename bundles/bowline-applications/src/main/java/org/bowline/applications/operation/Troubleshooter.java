package org.bowline.applications.operation;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.status.PodLogs;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Examines an application's pods during an operation. Thread-safe. Calls block on the API server. */
@Component(service = Troubleshooter.class)
public final class Troubleshooter {
    private static final Logger LOG = LoggerFactory.getLogger(Troubleshooter.class);
    private static final int MAX_PODS = 3;
    private static final int MAX_LINES = 200; // of up to 1000 characters; a Secret holds 1 MiB
    private static final int LINES = 40; // for each container

    private final KubernetesAccess kubernetes;
    private final StatusMonitor monitor;
    private final PodLogs logs;

    @Activate
    public Troubleshooter(
            @Reference KubernetesAccess kubernetes, @Reference StatusMonitor monitor, @Reference PodLogs logs) {
        this.kubernetes = kubernetes;
        this.monitor = monitor;
        this.logs = logs;
    }

    /** Saves the output of the failing pods, which the rollback will delete, and returns the root cause. */
    String explain(ReleaseName release, String operation, OperationData data, String helmMessage) {
        try {
            return examine(release, operation, data, helmMessage);
        } catch (IOException e) { // the rollback matters more
            LOG.warn("Cannot save the logs of the failed operation on {}: {}", release, e.toString());
            return helmMessage;
        }
    }

    private String examine(ReleaseName release, String operation, OperationData data, String helmMessage)
            throws IOException {
        Optional<ApplicationStatus> status = monitor.refresh().stream()
                .filter(one -> one.release().equals(release))
                .findFirst();
        if (status.isEmpty()) {
            return helmMessage;
        }
        List<String> lines = logs.summary(
                release,
                status.get().pods().stream()
                        .filter(pod -> !pod.ready() && !pod.status().equals("Completed"))
                        .limit(MAX_PODS)
                        .toList(),
                LINES);
        data.withLog(lines.stream().limit(MAX_LINES).toList()).write(kubernetes.client(), operation);
        boolean timedOut = helmMessage.contains("context deadline");
        return status.get().problems().stream()
                .findFirst()
                .filter(problem -> timedOut && !helmMessage.contains("hook"))
                .map(problem -> "The application did not become ready in time. " + problem.detail())
                .orElse(helmMessage);
    }

    /**
     * Deletes the broken pods of a StatefulSet whose template has changed. Kubernetes waits forever for such a pod to
     * become ready before it replaces it (kubernetes/kubernetes#67250), which would block every rollback.
     */
    void replaceStuckPods(ReleaseName release) {
        try {
            for (String pod : monitor.takeStuckPods(release)) {
                kubernetes.client().delete(pod);
            }
        } catch (IOException e) {
            LOG.debug("Cannot delete a stuck pod of {}; will retry: {}", release, e.toString());
        }
    }
}
