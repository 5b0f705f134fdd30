package org.bowline.identity.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a cluster workload on this host by looking for files that exist only on cluster nodes, such as the kubelet's
 * kubeconfig. The files are never read.
 */
final class WorkloadDetector {
    /** The names of Kubernetes distributions, keyed by directory. */
    private static final Map<String, String> DISTRIBUTIONS = Map.of(
            "/etc/kubernetes", "kubeadm",
            "/etc/rancher/k3s", "k3s",
            "/var/lib/rancher/k3s", "k3s",
            "/etc/rancher/rke2", "RKE2",
            "/var/lib/rancher/rke2", "RKE2",
            "/var/lib/k0s", "k0s",
            "/var/snap/microk8s", "MicroK8s");

    /** The default marker files. For each distribution, the server marker is listed before the agent marker. */
    static final List<Path> DEFAULT_MARKERS = Stream.of(
                    "/etc/kubernetes/kubelet.conf",
                    "/etc/rancher/k3s/k3s.yaml",
                    "/var/lib/rancher/k3s/agent/kubelet.kubeconfig",
                    "/etc/rancher/rke2/rke2.yaml",
                    "/var/lib/rancher/rke2/agent/kubelet.kubeconfig",
                    "/var/lib/k0s/kubelet.conf",
                    "/var/snap/microk8s/current/credentials/kubelet.config")
            .map(Path::of)
            .toList();

    private WorkloadDetector() {}

    /**
     * Describes the first marker that exists, or returns an empty string. A marker in an inaccessible directory is
     * assumed to exist, because a false alarm is safer than linking a host that belongs to another cluster.
     */
    static String found(List<Path> markers) {
        return markers.stream()
                .filter(marker -> !Files.notExists(marker)) // includes markers that cannot be checked
                .findFirst()
                .map(WorkloadDetector::text)
                .orElse("");
    }

    static String text(Path marker) {
        String where = Files.exists(marker) ? marker.toString() : marker + ", which the agent cannot access";
        return distribution(marker).map(name -> name + " (" + where + ")").orElse(where);
    }

    private static Optional<String> distribution(Path marker) {
        return DISTRIBUTIONS.entrySet().stream()
                .filter(entry -> marker.startsWith(entry.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
    }
}
