package org.bowline.graphs.source;

import org.bowline.api.UntrustedText;

/**
 * What a running pod used at the last measurement.
 *
 * @param hostName the host that runs the pod
 * @param cpuCores the average since the previous measurement; 1 is one fully used core
 * @param memoryBytes the working set, as in {@code kubectl top}
 */
public record PodUsage(String namespace, String name, String hostName, double cpuCores, long memoryBytes) {
    public PodUsage { // the value may come from another host
        namespace = UntrustedText.wellFormed(namespace);
        name = UntrustedText.wellFormed(name);
        hostName = UntrustedText.wellFormed(hostName);
    }
}
