package org.bowline.kubernetes.client.api;

/** The labels that one module sets and others read. */
public final class BowlineLabels {
    /**
     * On a node, the id of its host. A kubelet cannot change it. Volumes are bound to this label, because another host
     * can reuse a node's name.
     */
    public static final String HOST = "node-restriction.kubernetes.io/bowline-host";

    /** In the node selector of a DaemonSet whose application is stopped. No node has this label. */
    public static final String STOPPED = "bowline.io/stopped";

    private BowlineLabels() {}
}
