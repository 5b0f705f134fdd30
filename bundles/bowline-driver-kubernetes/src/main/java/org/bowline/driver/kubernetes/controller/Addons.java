package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.driver.kubernetes.client.Kubectl;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;

/** Installs the default storage class and CoreDNS, and installs them again if they are deleted. Not thread-safe. */
public final class Addons {
    private static final String STORAGE_CLASS = "local";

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

    void reconcile(NodeSpec spec, ClusterState state, KubernetesClient api) throws IOException {
        if (state.storageClasses().get(STORAGE_CLASS).isEmpty()) {
            ApiCalls.run(() -> createStorageClass(api));
        }
        Digest bundle = spec.assignment().content().orElseThrow();
        if (!bundle.equals(appliedBundle)
                || state.daemonSets().get("kube-system", "coredns").isEmpty()) {
            Map<String, String> values = Map.of(
                    "dnsImage",
                    dnsImages.of(bundle),
                    "dnsAddress",
                    spec.config().dnsAddress());
            kubectl.apply(Templates.render("addons.yaml", values));
            appliedBundle = bundle;
        }
    }

    /** An administrator may have made another class the default, so the class is only created, never updated. */
    private static void createStorageClass(KubernetesClient api) {
        StorageClass local = new StorageClassBuilder()
                .withNewMetadata()
                .withName(STORAGE_CLASS)
                .addToAnnotations("storageclass.kubernetes.io/is-default-class", "true")
                .endMetadata()
                .withProvisioner(VolumeProvisioner.NAME)
                .withReclaimPolicy("Retain")
                .withVolumeBindingMode("WaitForFirstConsumer")
                .build();
        if (api.resource(local).get() == null) {
            api.resource(local).create();
        }
    }
}
