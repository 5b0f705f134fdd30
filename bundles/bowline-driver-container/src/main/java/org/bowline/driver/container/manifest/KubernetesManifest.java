package org.bowline.driver.container.manifest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;

/** A manifest that can be run, as one node reads it. Immutable. */
public final class KubernetesManifest {
    /** Bytes that a manifest may have. */
    public static final int MAX_SIZE = 1 << 20;

    /**
     * A Service, and one of the workloads that it chooses.
     *
     * @param names by which pods look it up
     */
    record Backend(List<String> names, Workload workload, List<Pod.Port> ports) {}

    private final List<Workload> workloads;
    private final List<Backend> backends;
    private final List<String> warnings;

    KubernetesManifest(List<Workload> workloads, List<Backend> backends, List<String> warnings) {
        this.workloads = List.copyOf(workloads);
        this.backends = List.copyOf(backends);
        this.warnings = List.copyOf(warnings);
    }

    /**
     * Reads one.
     *
     * @param nodeName for variables that take it
     * @param nodeAddress for variables that take it
     * @param images digests for the names of images
     * @throws RefusedException {@code MANIFEST_INVALID}, with the first ten mistakes and their lines
     */
    public static KubernetesManifest read(byte[] yaml, String nodeName, String nodeAddress, Map<String, Digest> images)
            throws RefusedException {
        return new ManifestReader(nodeName, nodeAddress, images).read(yaml);
    }

    /** For people: the first workload with the tag of its image, such as {@code shop 1.2 and 2 more}. */
    public String title() {
        Pod first = workloads.get(0).pod();
        String tag = Image.tag(first.containers().get(0).image().split("@")[0])
                .map(word -> " " + word)
                .orElse("");
        return first.name() + tag + (workloads.size() > 1 ? " and " + (workloads.size() - 1) + " more" : "");
    }

    /** Those of all pods, wherever they run. */
    public List<Pod.Container> containers() {
        return workloads.stream()
                .flatMap(workload -> workload.pod().all().stream())
                .toList();
    }

    /** What has no effect, and what gets fewer nodes than it asks for. */
    public List<String> warnings(List<Peer> nodes) {
        List<String> all = new ArrayList<>(warnings);
        for (Workload one : workloads) {
            int found = one.nodes(nodes).size();
            if (found < one.replicas().orElse(1)) {
                String gets = found == 0
                        ? "matches no node"
                        : "gets only %d of its replicas: a node runs one at most".formatted(found);
                all.add("Line %d: %s %s".formatted(one.line(), one.pod().name(), gets));
            }
        }
        return all;
    }

    /** The pods of one of these nodes. */
    public List<Pod> pods(Peer self, List<Peer> nodes) {
        SortedMap<String, String> hosts = serviceAddresses(self, nodes);
        return workloads.stream()
                .filter(workload -> workload.nodes(nodes).contains(self))
                .map(workload -> workload.pod().with(ports(workload), hosts))
                .toList();
    }

    /** A Service is on this node if it runs here, else on the first node that runs it. */
    private SortedMap<String, String> serviceAddresses(Peer self, List<Peer> nodes) {
        SortedMap<String, String> hosts = new TreeMap<>();
        for (Backend backend : backends) {
            List<Peer> running = backend.workload().nodes(nodes);
            for (String name : backend.names()) {
                if (running.contains(self)) {
                    hosts.put(name, self.address());
                } else if (!running.isEmpty()) {
                    hosts.putIfAbsent(name, running.get(0).address());
                }
            }
        }
        return hosts;
    }

    /** A port that a container and its Service both name is there once. */
    private List<Pod.Port> ports(Workload workload) {
        Map<String, Pod.Port> ports = new LinkedHashMap<>();
        Stream<Pod.Port> ofServices = backends.stream()
                .filter(backend -> backend.workload() == workload)
                .flatMap(backend -> backend.ports().stream());
        Stream.concat(workload.pod().ports().stream(), ofServices)
                .forEach(port -> ports.putIfAbsent(port.onHost() + port.container(), port));
        return List.copyOf(ports.values());
    }
}
