package org.bowline.driver.kubernetes.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.base.kubernetes.KubernetesManifest;

/** Describes the switch from one bundle to another, for its plan. */
record BundleChange(KubernetesManifest from, KubernetesManifest to) {
    /** The program by which a different build of a component is recognised. */
    private static final Map<String, String> PROGRAMS = new TreeMap<>(
            Map.of("etcd", "etcd", "containerd", "containerd", "runc", "runc", "cni", "bridge", "helm", "helm"));

    /** Returns a sentence without a full stop that names each component that changes; empty if none does. */
    String components() {
        List<String> changes = new ArrayList<>();
        if (from.version().equals(to.version()) && differs("kubelet")) {
            changes.add("Kubernetes to another build");
        }
        PROGRAMS.forEach(
                (component, program) -> describe(component, differs(program)).ifPresent(changes::add));
        describe("coredns", !from.dnsImage().equals(to.dnsImage())).ifPresent(changes::add);
        describe("traefik", !from.ingressImage().equals(to.ingressImage())).ifPresent(changes::add);
        return changes.isEmpty() ? "" : "It changes " + String.join(", ", changes);
    }

    private boolean differs(String program) {
        return !Objects.equals(from.programs().get(program), to.programs().get(program));
    }

    private Optional<String> describe(String component, boolean differs) {
        String before = from.versions().get(component);
        String after = to.versions().get(component);
        if (before != null && after != null && !before.equals(after)) {
            return Optional.of(component + " from " + before + " to " + after);
        }
        return differs ? Optional.of(component + " to another build") : Optional.empty();
    }

    /**
     * Returns a sentence for each change that removes something or cannot be undone; see {@link UpgradeRules#problem}.
     */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (UpgradeRules.minor(to.version()) > UpgradeRules.minor(from.version())) {
            warnings.add("Once all nodes run Kubernetes %s, the cluster cannot return to %s"
                    .formatted(to.version(), from.version()));
        }
        if (UpgradeRules.minor(to.etcdVersion()) > UpgradeRules.minor(from.etcdVersion())) {
            warnings.add("Once all control-plane nodes run etcd %s, it converts its data, and cannot return to %s"
                    .formatted(to.etcdVersion(), from.etcdVersion()));
        }
        if (to.ingressImage().isEmpty() && !from.ingressImage().isEmpty()) {
            warnings.add("The new bundle does not contain Traefik, so Ingresses will no longer be served");
        }
        return warnings;
    }
}
