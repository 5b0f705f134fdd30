package org.bowline.kubernetes.client.api;

/** The labels that the Kubernetes driver sets and other modules read. */
public final class BowlineLabels {
    /**
     * On a node, the id of its host. A kubelet cannot change it. Volumes are bound to this label, because another host
     * can reuse a node's name.
     */
    public static final String HOST = "node-restriction.kubernetes.io/bowline-host";

    private BowlineLabels() {}
}
