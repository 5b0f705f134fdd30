package org.bowline.driver.kubernetes.model;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.cluster.NodeRole;

/** The names of the programs that a node runs. */
public final class Components {
    public static final List<String> CONTROL_PLANE =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");
    public static final List<String> WORKER = List.of("containerd", "kubelet", "kube-proxy");

    /** In dependency order, so the first one with a problem is the root cause. */
    public static final List<String> ALL =
            Stream.concat(CONTROL_PLANE.stream(), WORKER.stream()).toList();

    private Components() {}

    /** Returns the programs that a role runs, in dependency order. */
    public static List<String> of(NodeRole role) {
        return role == NodeRole.WORKER ? WORKER : ALL;
    }
}
