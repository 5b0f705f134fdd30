package org.bowline.driver.kubernetes.api;

import org.bowline.api.RefusalType;

/** The refusals that several parts of the driver use, and that other modules can compare with. */
public final class KubernetesRefusals {
    public static final RefusalType UNAVAILABLE = RefusalType.of(
            "kubernetes-unavailable",
            503,
            "Kubernetes cannot complete the request",
            "Check the Cluster page or cluster:status, and try again.");

    public static final RefusalType CACHE_FULL = RefusalType.of(
            "kubernetes-cache-full",
            503,
            "The cluster's objects do not fit in Bowline's cache",
            "Use bowline kubectl to delete or scale down the largest workloads. No snapshots are taken until then. Bowline tries again within two minutes.");

    /** @since 4.2 */
    public static final RefusalType KEYS_OUTDATED = RefusalType.of(
            "kubernetes-keys-outdated",
            503,
            "This node has missed a key rotation",
            "Wait until the node has fetched the new keys, or use another control-plane node.");

    public static final RefusalType NOT_CONFIRMED = RefusalType.of(
            "not-confirmed",
            400,
            "The confirmation does not match",
            "Check what you are about to change, then type its name exactly.");

    private KubernetesRefusals() {}
}
