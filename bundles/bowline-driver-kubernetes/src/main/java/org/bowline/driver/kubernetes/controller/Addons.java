package org.bowline.driver.kubernetes.controller;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.ComponentFlags;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Installs CoreDNS and the admission policies, and does so again if CoreDNS is deleted or its Service no longer selects
 * it. Not thread-safe.
 */
public final class Addons {
    /** Reads the name of the CoreDNS image from a Kubernetes bundle. */
    public interface DnsImages {
        String of(Digest bundle) throws IOException;
    }

    private final Kubectl kubectl;
    private final DnsImages dnsImages;
    private final Supplier<Set<Integer>> reservedPorts;
    private List<?> applied = List.of();

    /** @param reservedPorts returns the ports that no pod may have as a {@code hostPort} */
    public Addons(Kubectl kubectl, DnsImages dnsImages, Supplier<Set<Integer>> reservedPorts) {
        this.kubectl = kubectl;
        this.dnsImages = dnsImages;
        this.reservedPorts = reservedPorts;
    }

    void reconcile(NodeSpec spec, ClusterState state) throws IOException {
        Digest bundle = spec.assignment().content().orElseThrow();
        boolean installed = state.daemonSets().get("kube-system", "coredns").isPresent()
                && state.services()
                        .get("kube-system", "kube-dns")
                        .filter(service -> Map.of("k8s-app", "kube-dns")
                                .equals(service.getSpec().getSelector()))
                        .isPresent();
        String ports = reservedPorts.get().stream().sorted().toList().toString();
        List<?> desired = List.of(bundle, ports);
        if (!desired.equals(applied) || !installed) {
            Map<String, String> values = Map.of(
                    "dnsImage",
                    dnsImages.of(bundle),
                    "dnsAddress",
                    spec.config().dnsAddress(),
                    "dnsDirectory",
                    NodePaths.DNS.toString(),
                    "maxPods",
                    String.valueOf(ComponentFlags.MAX_PODS),
                    "reservedPorts",
                    ports);
            kubectl.apply(Stream.of("addons.yaml", "editor-policies.yaml")
                    .map(template -> Templates.render(template, values))
                    .collect(Collectors.joining("---\n")));
            applied = desired;
        }
    }
}
