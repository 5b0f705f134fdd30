package org.bowline.snapshots.control;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.KubernetesClient;
import org.bowline.snapshots.state.Copies;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.SnapshotCatalog;

/**
 * The cluster's nodes and local volumes at one moment.
 *
 * @param leaving the nodes that are being removed
 */
public record ClusterVolumes(List<Node> nodes, Set<HostId> leaving, List<Volume> volumes, Copies copies) {
    static final String VOLUMES = "/api/v1/persistentvolumes";
    static final String HOST_TERM = "/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0";

    /** @param bound whether its claim uses it */
    public record Volume(Snapshot.Source source, boolean bound, Instant created) {}

    /** Blocks on the API server. Omits ephemeral volumes, which are deleted with their pods. */
    static ClusterVolumes read(KubernetesAccess kubernetes, Group group, SnapshotCatalog catalog) throws IOException {
        KubernetesClient api = kubernetes.client();
        Set<String> ephemeral = new HashSet<>();
        api.forEachMetadata("/api/v1/persistentvolumeclaims", claim -> {
            if (claim.at("/metadata/ownerReferences/0/kind").asText().equals("Pod")) {
                ephemeral.add(claim.at("/metadata/uid").asText());
            }
        });
        List<Volume> volumes = new ArrayList<>();
        api.forEach(VOLUMES, volume -> {
            JsonNode claim = volume.at("/spec/claimRef");
            String host = volume.at(HOST_TERM + "/values/0").asText();
            if (volume.at("/metadata/annotations/pv.kubernetes.io~1provisioned-by")
                            .asText()
                            .equals("bowline.io/local")
                    && HostId.isId(host)
                    && claim.has("name")
                    && !ephemeral.contains(claim.path("uid").asText())) {
                volumes.add(new Volume(
                        new Snapshot.Source(
                                claim.path("namespace").asText() + "/"
                                        + claim.path("name").asText(),
                                volume.at("/metadata/name").asText(),
                                new HostId(host)),
                        volume.at("/status/phase").asText().equals("Bound"),
                        Instant.parse(volume.at("/metadata/creationTimestamp").asText())));
            }
        });
        volumes.sort(Comparator.comparing(one -> one.source().claim()));
        Set<HostId> leaving = group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).stream()
                .flatMap(cluster -> cluster.value().nodes().stream())
                .filter(node -> node.stage() == Cluster.Stage.LEAVING)
                .map(Cluster.Node::host)
                .collect(Collectors.toSet());
        return new ClusterVolumes(kubernetes.nodes(), leaving, volumes, catalog.copies());
    }

    /** Returns the volumes that the claims of a namespace use. */
    public List<Snapshot.Source> bound(String namespace) {
        return volumes.stream()
                .filter(Volume::bound)
                .map(Volume::source)
                .filter(one -> one.namespace().equals(namespace))
                .toList();
    }

    /** Returns the volumes whose claims now use other volumes. */
    public List<Snapshot.Source> replaced() {
        Set<String> claims = volumes.stream()
                .filter(Volume::bound)
                .map(one -> one.source().claim())
                .collect(Collectors.toSet());
        return volumes.stream()
                .filter(one -> !one.bound())
                .map(Volume::source)
                .filter(one -> claims.contains(one.claim()))
                .toList();
    }

    /** Returns the namespaces that have a bound volume. */
    public List<String> namespaces() {
        return volumes.stream()
                .filter(Volume::bound)
                .map(one -> one.source().namespace())
                .distinct()
                .toList();
    }

    /** Returns whether a host is a node that is not being removed. */
    boolean isStaying(HostId host) {
        return !leaving.contains(host)
                && nodes.stream().anyMatch(node -> node.host().equals(host));
    }

    /** Returns whether a host is lost, or is no longer in the cluster. */
    public boolean isGone(HostId host) {
        return nodes.stream().noneMatch(node -> node.host().equals(host) && !node.lost());
    }

    /** Returns the reachable nodes that are staying in the cluster. */
    Stream<Node> available() {
        return nodes.stream().filter(node -> copies.isReachable(node.host()) && !leaving.contains(node.host()));
    }

    /**
     * Chooses the nodes for a volume's copies. Rendezvous hashing keeps the choice stable, so only changes are sent.
     */
    List<HostId> copyTargets(Snapshot.Source volume, int count) {
        Comparator<HostId> failingLast =
                Comparator.comparing(host -> !copies.problem(host).isEmpty());
        return available()
                .map(Node::host)
                .filter(host -> !host.equals(volume.host()))
                .sorted(failingLast.thenComparing(
                        host -> Sha256.hex((volume.claim() + host).getBytes(StandardCharsets.UTF_8))))
                .limit(count)
                .toList();
    }

    /** Returns the claims that a pod mounts, as {@code namespace/name}. */
    static Set<String> claimsOf(JsonNode pod) {
        String namespace = pod.at("/metadata/namespace").asText();
        return pod.at("/spec/volumes").findValuesAsText("claimName").stream()
                .map(name -> namespace + "/" + name)
                .collect(Collectors.toSet());
    }

    static String podsPath(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/pods";
    }

    static String claimPath(String claim) {
        return "/api/v1/namespaces/" + claim.replace("/", "/persistentvolumeclaims/");
    }
}
