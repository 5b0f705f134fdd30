package org.bowline.driver.kubernetes.controller;

import java.io.IOException;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Installs CoreDNS, and installs it again if it is deleted or its Service no longer selects it. Not thread-safe. */
public final class Addons {
    /** Reads the name of the CoreDNS image from a Kubernetes bundle. */
    public interface DnsImages {
        String of(Digest bundle) throws IOException;
    }

    private final Kubectl kubectl;
    private final DnsImages dnsImages;
    private @Nullable Digest appliedBundle;

    public Addons(Kubectl kubectl, DnsImages dnsImages) {
        this.kubectl = kubectl;
        this.dnsImages = dnsImages;
    }

    void reconcile(NodeSpec spec, ClusterState state) throws IOException {
        Digest bundle = spec.assignment().content().orElseThrow();
        boolean installed = state.daemonSets().get("kube-system", "coredns").isPresent()
                && state.services()
                        .get("kube-system", "kube-dns")
                        .filter(service -> Map.of("k8s-app", "kube-dns")
                                .equals(service.getSpec().getSelector()))
                        .isPresent();
        if (!bundle.equals(appliedBundle) || !installed) {
            Map<String, String> values = Map.of(
                    "dnsImage",
                    dnsImages.of(bundle),
                    "dnsAddress",
                    spec.config().dnsAddress(),
                    "dnsDirectory",
                    NodePaths.DNS.toString());
            kubectl.apply(Templates.render("addons.yaml", values));
            appliedBundle = bundle;
        }
    }
}
