package org.bowline.driver.kubernetes.network;

import java.util.List;

/**
 * The addresses to which this node sends requests for the Kubernetes API.
 *
 * @param forUsers the targets of the virtual IP; not empty
 * @param forKubelet the targets of this node's kubelet and kube-proxy; not empty
 * @param lost the hosts that are lost
 */
record ApiServers(List<String> forUsers, List<String> forKubelet, List<String> lost) {}
