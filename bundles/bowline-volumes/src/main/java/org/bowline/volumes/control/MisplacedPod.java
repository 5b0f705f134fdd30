package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.volumes.state.Snapshot.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pod that waits on another node than that of its volume. The scheduler can place a pod by a claim that has just been
 * replaced, and never corrects that.
 *
 * @param onLostNode whether no kubelet will confirm the pod's deletion
 */
record MisplacedPod(Pod pod, Source volume, boolean onLostNode) {
    private static final Logger LOG = LoggerFactory.getLogger(MisplacedPod.class);

    /** Limits the rate of deletions if the pod's template names the wrong node. */
    private static final Duration MIN_AGE = Duration.ofSeconds(10);

    /**
     * Returns the misplaced pods that have a controller, and whose deletion is not already under way. Kubernetes itself
     * deletes the pods of a node that no longer exists.
     */
    static List<MisplacedPod> find(ClusterState state, List<KubernetesAccess.Node> nodes) {
        List<MisplacedPod> found = new ArrayList<>();
        for (Pod pod : state.pods().all()) {
            if (mayWaitForVolumes(pod) && hasController(pod)) {
                nodes.stream()
                        .filter(node -> node.name().equals(pod.getSpec().getNodeName()))
                        .findFirst()
                        .flatMap(node -> check(pod, node, state))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<MisplacedPod> check(Pod pod, KubernetesAccess.Node node, ClusterState state) {
        if (Pods.isDeletionUnderWay(pod, node.lost())) {
            return Optional.empty();
        }
        return ClaimRefs.mountedBy(pod).stream()
                .flatMap(claim -> boundVolume(claim, state).stream())
                .filter(volume -> !volume.host().equals(node.host()))
                .findFirst()
                .map(volume -> new MisplacedPod(pod, volume, node.lost()));
    }

    /**
     * A pod gets an address of its own only once the volumes that its containers use are mounted. With
     * {@code hostNetwork}, it has its node's address from the start.
     */
    private static boolean mayWaitForVolumes(Pod pod) {
        PodStatus status = pod.getStatus();
        return status != null
                && "Pending".equals(status.getPhase())
                && (status.getPodIP() == null || status.getPodIP().equals(status.getHostIP()));
    }

    private static boolean hasController(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Boolean.TRUE.equals(owner.getController()));
    }

    private static Optional<Source> boundVolume(String claim, ClusterState state) {
        String[] parts = claim.split("/", 2);
        return state.claims()
                .get(parts[0], parts[1])
                .flatMap(found -> state.volumes().get(PersistentVolumes.volumeName(found)))
                .flatMap(PersistentVolumes::origin)
                .map(origin -> new Source(
                        claim, origin.source().volume(), origin.source().host()));
    }

    /** Returns the pod's name as {@code namespace/name}. */
    String name() {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    /**
     * Deletes the pod, unless it is new or its claim has changed. Blocks on the API server.
     *
     * @throws IOException also if the pod has been replaced
     */
    void deleteIfDue(KubernetesClient api, Instant now) throws IOException {
        Duration age = Duration.between(Instant.parse(pod.getMetadata().getCreationTimestamp()), now)
                .abs(); // a clock that was set back must not delay the repair
        if (age.compareTo(MIN_AGE) < 0) {
            return;
        }
        if (ClaimBinder.isClaimed(api, volume)) {
            ApiCalls.run(() -> ClaimSwitch.deleteExactly(api, pod, onLostNode ? 0L : null));
            LOG.warn(
                    "Deleted the pod {}, because the volume of {} is not on its node {}",
                    name(),
                    volume.claim(),
                    pod.getSpec().getNodeName());
        }
    }
}
