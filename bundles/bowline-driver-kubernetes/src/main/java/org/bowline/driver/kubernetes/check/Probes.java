package org.bowline.driver.kubernetes.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Measures the network from inside a pod on this node. Calls block for up to a few seconds. */
interface Probes {
    /** Selects the pod for the following calls, and returns false if none is running. */
    boolean findPod() throws IOException;

    /** Returns a name's first IPv4 address according to a DNS server, or empty if the server does not return one. */
    Optional<String> resolve(String name, InetSocketAddress server) throws IOException;

    /**
     * Returns whether each target accepts a connection, in the same order.
     *
     * @param viaLan whether packets for the virtual IP go to its holder, like those of a user. Otherwise this node's
     *     kube-proxy sends them directly to a pod
     */
    List<Boolean> connect(List<InetSocketAddress> targets, boolean viaLan) throws IOException;

    /** Returns the parts of this host's firewall that could block pods. */
    Firewall firewall() throws IOException;

    /** Returns whether this host has an interface with a link in the subnet of an address. */
    boolean isConnected(String address) throws IOException;

    /** Returns the MAC address of another machine that has recently answered for an address of this host. */
    Optional<String> otherOwner(String address) throws IOException;
}
