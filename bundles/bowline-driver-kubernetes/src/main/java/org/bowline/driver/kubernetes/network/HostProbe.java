package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * Checks whether machines are alive by connecting to the kubelet's port. The kernel accepts or refuses the connection
 * even if the agent and the kubelet are dead or overloaded, so silence means that the machine is off or cut off.
 */
public final class HostProbe {
    private static final Duration TIMEOUT = Duration.ofMillis(400);
    private static final int ATTEMPTS = 2; // a single packet may be lost

    private HostProbe() {}

    /** Returns those of the IPv4 addresses that do not respond. Blocks for up to a second. */
    public static Set<String> silent(Collection<String> addresses) throws IOException {
        Set<String> silent = new HashSet<>(addresses);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<InetSocketAddress> targets = silent.stream()
                    .map(address -> new InetSocketAddress(address, NodeSpec.KUBELET_PORT))
                    .toList();
            List<TcpProbe.Result> results = TcpProbe.connect(targets, TIMEOUT);
            for (int i = 0; i < targets.size(); i++) {
                if (results.get(i) != TcpProbe.Result.SILENT) {
                    silent.remove(targets.get(i).getHostString());
                }
            }
        }
        return silent;
    }
}
