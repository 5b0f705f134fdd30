package org.bowline.driver.kubernetes.check;

import java.util.List;
import java.util.Map;

/**
 * What the nodes connect to. A control-plane node derives this from its cache, and a worker asks for it.
 *
 * @param dnsPods the address of a ready CoreDNS pod, by node name
 * @param services the Services that are published and have ready pods
 */
public record CheckTargets(Map<String, String> dnsPods, List<PublishedService> services) {
    /** A port with this many endpoints may have more. */
    static final int MAX_ENDPOINTS = 12;

    /**
     * @param name {@code namespace/name}
     * @param address the load balancer's address if that is in the pool; otherwise empty
     * @param local whether only the nodes with its pods accept connections from the network
     * @param ports empty if the Service names only ports that its pods do not have
     */
    public record PublishedService(String name, String address, boolean local, List<PublishedPort> ports) {
        /** Creates a Service at the default addresses, which every node forwards. */
        PublishedService(String name, List<PublishedPort> ports) {
            this(name, "", false, ports);
        }
    }

    /**
     * A TCP port of a Service.
     *
     * @param port the load balancer's port; 0 if the Service has no load balancer address
     * @param nodePort 0 if the Service has none
     * @param endpoints the ready pods; not empty
     */
    public record PublishedPort(int port, int nodePort, List<Endpoint> endpoints) {}

    /** @param pod the pod's name */
    public record Endpoint(String pod, String address, int port) {}
}
