package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.DisplayName;
import org.bowline.applications.status.Cause.Rank;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;

/**
 * The cached Kubernetes objects, and what Bowline knows about the hosts.
 *
 * @param volumes the volumes that no restore or move has replaced
 * @param volumesKnown false while the volumes module is stopped
 * @param interruptions the title of the restore, move or reset that has stopped a claim's pods, by claim
 */
record ClusterSnapshot(
        ClusterState objects,
        List<Node> nodes,
        List<Volume> volumes,
        boolean volumesKnown,
        Map<String, String> interruptions) {
    /** Like {@link PodState#cause}, but blames the host that has the pod's data, because it cannot run elsewhere. */
    Optional<Cause> rootCause(PodState pod) {
        Optional<Cause> own = pod.cause();
        Optional<Cause> stopped = own.flatMap(cause -> stoppedVolume(pod));
        if (stopped.isPresent()) {
            return stopped;
        }
        boolean hasHost = !pod.lost() && !pod.hostName().isEmpty();
        if (own.isEmpty() || hasHost) {
            return own;
        }
        Set<String> claims = ClaimRefs.mountedBy(pod.pod());
        return volumes.stream()
                .filter(volume -> claims.contains(volume.claim()))
                .flatMap(volume -> missingHost(volume, pod).stream())
                .findFirst()
                .or(() -> unprovisioned(pod))
                .or(() -> own);
    }

    /**
     * Returns the reboot that keeps the pods of some volumes from running. While the host is down, it counts as lost.
     */
    Optional<Cause> reboot(List<Volume> own) {
        return nodes.stream()
                .filter(node -> node.maintenance() && !node.lost())
                .filter(node -> own.stream().anyMatch(volume -> volume.host().equals(node.host())))
                .findFirst()
                .map(node -> new Cause(
                        Rank.HOST,
                        node.hostName() + " is drained for a reboot, and the application's data is on that host",
                        "Check the reboot on the Activity page. The pods start when it has finished.",
                        SharedCause.NODE_NOT_READY));
    }

    private Optional<Cause> unprovisioned(PodState pod) {
        String namespace = pod.pod().getMetadata().getNamespace();
        Set<String> mounted = ClaimRefs.mountedBy(pod.pod());
        for (PersistentVolumeClaim claim : objects.claims().in(namespace)) {
            String name = namespace + "/" + claim.getMetadata().getName();
            String failure = claim.getMetadata().getAnnotations().get(Volumes.LAST_FAILURE);
            if (failure != null
                    && mounted.contains(name)
                    && !"Bound".equals(claim.getStatus().getPhase())) {
                return Optional.of(new Cause(
                        Rank.CANNOT_START,
                        "The claim " + name + " cannot get its volume: "
                                + DisplayName.sanitise(failure, PodDiagnosis.MAX_MESSAGE),
                        "Check the node's disk and the agent's log. Bowline retries automatically."));
            }
        }
        return Optional.empty();
    }

    private Optional<Cause> stoppedVolume(PodState pod) {
        Set<String> claims = ClaimRefs.mountedBy(pod.pod());
        return volumes.stream()
                .filter(volume -> claims.contains(volume.claim()))
                .flatMap(volume -> volume.stopped().stream())
                .findFirst()
                .map(why -> new Cause(Rank.HOST, why.detail(), why.fix()));
    }

    private Optional<Cause> missingHost(Volume volume, PodState pod) {
        String consequence = ", and the data of " + pod.name() + " is on that host";
        Optional<Node> node =
                nodes.stream().filter(one -> one.host().equals(volume.host())).findFirst();
        if (node.isEmpty()) {
            return Optional.of(new Cause(
                    Rank.HOST,
                    volume.hostName() + " is not in the cluster" + consequence,
                    volume.linked()
                            ? "Add the host to the cluster again, or restore the volume on the Volumes page."
                            : "Restore the volume on the Volumes page, unless that is already under way."));
        }
        return node.get().lost() ? Optional.of(Cause.hostLost(volume.hostName(), consequence)) : Optional.empty();
    }
}
