package org.bowline.driver.kubernetes.node;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Keeps kube-proxy stopped, and so its rules unchanged, while the kubelet restarts with new keys. Before Kubernetes
 * 1.35, a restarted kubelet reports each pod as not ready for a moment (issue 100277). kube-proxy would then drop the
 * traffic to CoreDNS and Traefik for a second, because it uses only the pod on its own node. Not thread-safe.
 */
final class ProxyPause {
    static final Duration AFTER_KUBELET = Duration.ofSeconds(6); // those pods are probed every two seconds
    static final Duration LIMIT = Duration.ofSeconds(20);

    private final LongSupplier nanos;
    private String lastKeys = "";
    private boolean active;
    private long began;
    private long kubeletLastDown;

    /** @param nanos a monotonic clock */
    ProxyPause(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Call this in each round, just before the kubelet is run with these keys. */
    boolean isActive(String keys, boolean kubeletRuns) {
        long now = nanos.getAsLong();
        boolean begins = !lastKeys.isEmpty() && !lastKeys.equals(keys);
        lastKeys = keys;
        if (begins) {
            active = true;
            began = now;
        }
        if (begins || !kubeletRuns) {
            kubeletLastDown = now;
        }
        active &= now - began < LIMIT.toNanos() && now - kubeletLastDown < AFTER_KUBELET.toNanos();
        return active;
    }
}
