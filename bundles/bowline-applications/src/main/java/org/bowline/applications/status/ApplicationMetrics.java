package org.bowline.applications.status;

import java.util.Locale;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports all metrics of the applications. The health and the pods are labels, so that other metrics can be joined with
 * them. The graphs module reads only this source, which it finds by its property. Thread-safe.
 */
@Component(property = MetricSource.MODULE + "=org.bowline.applications")
public final class ApplicationMetrics implements MetricSource {
    private final StatusMonitor monitor;

    @Activate
    public ApplicationMetrics(@Reference StatusMonitor monitor) {
        this.monitor = monitor;
    }

    @Override
    public void collect(Metrics metrics) {
        for (ApplicationStatus status : monitor.latest()) {
            if (status.health() != Health.NOT_INSTALLED) {
                String health = status.health().name().toLowerCase(Locale.ROOT);
                String[] labels = {"application", status.name(), "namespace", status.namespace(), "health", health};
                metrics.gauge("bowline_application_health", "Always 1. The label has the health.", 1, labels);
                if (!monitor.isAddedOrRemoved(status.release())) { // it is not expected to serve
                    addAvailability(metrics, status);
                }
                status.pods().forEach(pod -> addPod(metrics, status, pod));
            }
        }
    }

    private static void addAvailability(Metrics metrics, ApplicationStatus status) {
        String[] labels = {"application", status.name(), "namespace", status.namespace()};
        if (status.health() != Health.STOPPED) { // a rule that alerts on 0 must not fire
            metrics.gauge(
                    "bowline_application_up",
                    "Whether every workload is known to have a ready pod.",
                    status.serves() ? 1 : 0,
                    labels);
        }
        metrics.gauge("bowline_application_ready_pods", "The pods that are known to be ready.", status.ready(), labels);
        metrics.gauge("bowline_application_desired_pods", "The pods that should be running.", status.desired(), labels);
        metrics.gauge(
                "bowline_application_last_operation_failed",
                "Whether the last operation failed.",
                status.lastFailure().isEmpty() ? 0 : 1,
                labels);
    }

    private static void addPod(Metrics metrics, ApplicationStatus status, ApplicationStatus.Pod pod) {
        String[] labels = {
            "application", status.name(),
            "namespace", status.namespace(),
            "pod_namespace", pod.namespace(),
            "pod", pod.name()
        };
        metrics.gauge("bowline_application_pod", "Always 1, for each pod of the application.", 1, labels);
    }
}
