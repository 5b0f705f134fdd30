package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.Pod;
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
 */
record MisplacedPod(Pod pod, Source volume) {
    private static final Logger LOG = LoggerFactory.getLogger(MisplacedPod.class);

    /** Limits the rate of deletions if the pod's template names the wrong node. */
    private static final Duration MIN_AGE = Duration.ofSeconds(10);

    /** Returns the misplaced pods that a controller would create again. */
    static List<MisplacedPod> find(ClusterState state, List<KubernetesAccess.Node> nodes) {
        List<MisplacedPod> found = new ArrayList<>();
        for (Pod pod : state.pods().all()) {
            if (isStarting(pod)) {
                ClaimRefs.mountedBy(pod).stream()
                        .flatMap(claim -> boundVolume(claim, state).stream())
                        .filter(volume -> isOnOtherHost(pod, volume, nodes))
                        .findFirst()
                        .ifPresent(volume -> found.add(new MisplacedPod(pod, volume)));
            }
        }
        return found;
    }

    private static boolean isStarting(Pod pod) {
        return pod.getStatus() != null
                && "Pending".equals(pod.getStatus().getPhase())
                && pod.getSpec().getNodeName() != null
                && !pod.isMarkedForDeletion()
                && pod.getMetadata().getOwnerReferences().stream()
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

    private static boolean isOnOtherHost(Pod pod, Source volume, List<KubernetesAccess.Node> nodes) {
        return nodes.stream()
                .anyMatch(node -> node.name().equals(pod.getSpec().getNodeName())
                        && !node.host().equals(volume.host()));
    }

    /** Returns the pod's name as {@code namespace/name}. */
    String name() {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    /**
     * Deletes the pod, unless it is new or its claim has changed. Blocks on the API server.
     *
     * @throws IOException also if the pod has changed
     */
    void deleteIfDue(KubernetesClient api, Instant now) throws IOException {
        Duration age = Duration.between(Instant.parse(pod.getMetadata().getCreationTimestamp()), now)
                .abs();
        if (age.compareTo(MIN_AGE) < 0) {
            return;
        }
        boolean stillBound = ClaimBinder.readClaim(api, volume.claim())
                .filter(claim -> ClaimBinder.refersTo(claim, volume))
                .isPresent();
        if (stillBound) {
            ApiCalls.run(api.resource(pod).lockResourceVersion(pod.getMetadata().getResourceVersion())::delete);
            LOG.warn(
                    "Deleted the pod {}, because the volume of {} is not on its node {}",
                    name(),
                    volume.claim(),
                    pod.getSpec().getNodeName());
        }
    }
}
