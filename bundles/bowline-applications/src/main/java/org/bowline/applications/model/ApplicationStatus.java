package org.bowline.applications.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.Reason;
import org.bowline.spi.monitoring.SharedCause;

/**
 * The state of an application, according to this node's cache of the cluster.
 *
 * @param id identifies the application in paths and commands: its name, or {@code NAME@NAMESPACE} if that is ambiguous
 * @param chart the chart's name
 * @param version the chart version; empty if the application is not installed
 * @param revision the current Helm revision, or 0 if the application is not installed
 * @param ageSeconds how long ago the cache was last known to be current; empty if the application has not been read
 * @param ready the number of ready pods
 * @param desired the number of pods that should be running
 * @param problems why the application is not healthy, root cause first
 * @param waitingFor what the running operation is waiting for. These states are expected, so they are not problems
 * @param operation the id of the running operation under {@code /operations}; empty if there is none
 * @param activity a description of that operation, such as "Upgrading to 1.2.0", or of one that replaces its volumes
 * @param lastFailure why the most recent operation failed; empty if it succeeded
 * @param unreverted whether a change has failed and was not rolled back. The application then cannot be started or
 *     restarted until another change succeeds
 * @param links the URLs of the application's Ingresses and Services. Those that work without DNS are first
 */
public record ApplicationStatus(
        String id,
        String name,
        String namespace,
        String chart,
        String version,
        String appVersion,
        int revision,
        Health health,
        Optional<Long> ageSeconds,
        int ready,
        int desired,
        List<Reason> problems,
        List<String> waitingFor,
        String operation,
        String activity,
        String lastFailure,
        boolean unreverted,
        List<Link> links,
        List<Workload> workloads,
        List<Pod> pods,
        List<Volume> volumes) {

    public ReleaseName release() {
        return new ReleaseName(namespace, name);
    }

    /** Returns whether every workload is known to have a ready pod, which can also be true during an operation. */
    public boolean serves() {
        if (health == Health.PENDING) {
            return ready > 0 && workloads.stream().noneMatch(Workload::isDown);
        }
        return health == Health.HEALTHY || health == Health.DEGRADED;
    }

    public ApplicationStatus withAge(Duration age) {
        return copy(Optional.of(age.toSeconds()), waitingFor);
    }

    /** Returns a copy that does not say what its operation is waiting for. */
    public ApplicationStatus withoutWaitingFor() {
        return copy(ageSeconds, List.of());
    }

    private ApplicationStatus copy(Optional<Long> newAge, List<String> newWaitingFor) {
        return new ApplicationStatus(
                id,
                name,
                namespace,
                chart,
                version,
                appVersion,
                revision,
                health,
                newAge,
                ready,
                desired,
                problems,
                newWaitingFor,
                operation,
                activity,
                lastFailure,
                unreverted,
                links,
                workloads,
                pods,
                volumes);
    }

    /** Returns a copy that no longer claims that anything is ready. */
    public ApplicationStatus unknown(String why) {
        if (health == Health.NOT_INSTALLED) {
            return this;
        }
        List<Reason> cause =
                List.of(SharedCause.NO_KUBERNETES.reason(why, "Check the Cluster page or cluster:status."));
        return new ApplicationStatus(
                id,
                name,
                namespace,
                chart,
                version,
                appVersion,
                revision,
                Health.UNKNOWN,
                ageSeconds,
                0,
                desired,
                cause,
                List.of(),
                operation,
                activity,
                lastFailure,
                unreverted,
                links,
                List.of(),
                List.of(),
                volumes);
    }

    /** Whether the application is serving. */
    public enum Health {
        @JsonProperty("healthy")
        HEALTHY,
        /** Every workload has a ready pod, but some pods are not ready or have no cluster DNS. */
        @JsonProperty("degraded")
        DEGRADED,
        /** At least one workload has no ready pod. */
        @JsonProperty("down")
        DOWN,
        /** The Kubernetes API is unavailable. */
        @JsonProperty("unknown")
        UNKNOWN,
        /** An operation is starting, stopping or replacing the pods. */
        @JsonProperty("pending")
        PENDING,
        /** A user has stopped the application. */
        @JsonProperty("stopped")
        STOPPED,
        /** The installation failed, or the application was uninstalled and its volumes were kept. */
        @JsonProperty("not-installed")
        NOT_INSTALLED
    }

    /**
     * @param service the Service's name and port, such as {@code web:80}
     * @param url a web address, or only {@code ADDRESS:PORT} if the port is not known to serve HTTP
     */
    public record Link(String service, String url) {
        private static final Pattern HOST_NAME = Pattern.compile("https?://(?![\\d.]+(:|/|$)).*");

        /** Returns whether the URL has a host name rather than an IP address. */
        @JsonIgnore
        public boolean needsDns() {
            return HOST_NAME.matcher(url).matches();
        }
    }

    /**
     * A Deployment, a StatefulSet, a DaemonSet, or another object that owns long-running pods.
     *
     * @param stopped whether it waits for the application to be started. It has pods only if someone has scaled it up
     */
    public record Workload(String kind, String namespace, String name, int ready, int desired, boolean stopped) {
        /** Returns whether it has no ready pod, although its chart asks for one. */
        @JsonIgnore
        public boolean isDown() {
            return ready == 0 && (stopped || desired > 0);
        }
    }

    /**
     * A pod of the application.
     *
     * @param hostName the host that runs the pod; empty if it is not scheduled
     * @param status as in {@code kubectl get pods}, such as {@code Running} or {@code CrashLoopBackOff}, or
     *     {@code Unknown} if the host is unreachable
     * @param containers the names of its containers, followed by those of its init containers
     */
    public record Pod(
            String namespace,
            String name,
            String hostName,
            String status,
            boolean ready,
            int restarts,
            Instant createdAt,
            List<String> containers) {}

    /** @param claim the name of the volume's PersistentVolumeClaim, without the namespace */
    public record Volume(String namespace, String claim, String hostName, long bytes) {}
}
