package org.bowline.driver.container.manifest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.driver.container.manifest.KubernetesManifest.Backend;

/** Reads a Service. There are no cluster addresses: its ports are opened on each node that runs one of its pods. */
record ServiceReader(String name, String namespace, ManifestField spec) {
    /** One for each workload that it chooses. */
    Stream<Backend> backends(List<Workload> workloads) {
        boolean internal =
                spec.get("type").oneOf("ClusterIP", "NodePort", "LoadBalancer").equals("ClusterIP");
        if (internal) {
            spec.get("ports").warn("of " + name + " can be reached from the whole network, not only from the cluster");
        }
        spec.accept(
                "sessionAffinity",
                "externalTrafficPolicy",
                "internalTrafficPolicy",
                "ipFamilies",
                "ipFamilyPolicy",
                "clusterIP",
                "clusterIPs",
                "allocateLoadBalancerNodePorts",
                "publishNotReadyAddresses");
        spec.findings().spend(64 * workloads.size());
        Map<String, String> selector = spec.get("selector").texts();
        List<Workload> chosen = workloads.stream()
                .filter(one -> !selector.isEmpty() && one.labels().entrySet().containsAll(selector.entrySet()))
                .toList();
        if (chosen.isEmpty()) {
            spec.get("selector").refuse("of " + name + " matches the labels of no pod");
        }
        String local = name + "." + namespace;
        List<String> names = List.of(name, local, local + ".svc", local + ".svc.cluster.local");
        return chosen.stream().map(one -> new Backend(names, one, ports(one.pod())));
    }

    private List<Pod.Port> ports(Pod pod) {
        Map<String, Integer> named = new HashMap<>();
        pod.containers().forEach(container -> named.putAll(container.portNames()));
        boolean headless = spec.get("clusterIP").text("").equals("None");
        List<Pod.Port> ports = new ArrayList<>();
        for (ManifestField entry : spec.get("ports").list()) {
            int port = ContainerReader.port(entry.get("port"), Map.of());
            int target = entry.get("targetPort").exists() ? ContainerReader.port(entry.get("targetPort"), named) : port;
            entry.accept("appProtocol");
            if (entry.get("nodePort").exists()) {
                ports.add(PodReader.port(
                        entry, ContainerReader.port(entry.get("nodePort"), Map.of()), target, pod.hostNetwork()));
            }
            ports.add(PodReader.port(entry, headless ? target : port, target, pod.hostNetwork()));
        }
        return ports;
    }
}
