package org.bowline.kubernetes.client.api;

/** The labels that the Kubernetes driver sets and other modules read. */
public final class BowlineLabels {
    /** On a node, the id of its host. A kubelet cannot change it. */
    public static final String HOST = "node-restriction.kubernetes.io/bowline-host";

    /** On a binding, the id of the kubeconfig that gets the role. */
    public static final String KUBECONFIG = "bowline.io/kubeconfig";

    private BowlineLabels() {}
}
