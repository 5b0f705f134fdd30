package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.NodePaths;

/** Adds the addresses of the pool to the host that holds the virtual IP. Not thread-safe. */
final class PoolAddresses {
    /** Lists what this node has added, so that it can be removed after the parameter has changed. */
    private static final Path ADDED = NodePaths.CONFIG.resolve("pool-addresses");

    private PoolAddresses() {}

    /**
     * Adds and removes addresses until the host has exactly the given ones.
     *
     * @param devices the interface of each address
     * @return whether an address was added
     */
    static boolean hold(Map<String, String> devices) throws IOException {
        for (String address : Files.exists(ADDED) ? Files.readAllLines(ADDED) : List.<String>of()) {
            Optional<Lan> lan = devices.containsKey(address) ? Optional.empty() : Lan.of(address);
            if (lan.isPresent() && lan.get().subnet().prefix() == 32) { // otherwise it is the host's own address
                HostPrograms.run(
                        "ip",
                        "address",
                        "delete",
                        address + "/32",
                        "dev",
                        lan.get().device());
            }
        }
        if (devices.isEmpty()) {
            Files.deleteIfExists(ADDED);
            return false;
        }
        NodePaths.writeConfig(ADDED.getFileName().toString(), String.join("\n", devices.keySet()));
        Set<String> present = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .collect(Collectors.toSet());
        for (Map.Entry<String, String> entry : devices.entrySet()) {
            if (!present.contains(entry.getKey())) {
                HostPrograms.run("ip", "address", "add", entry.getKey() + "/32", "dev", entry.getValue());
            }
        }
        return !present.containsAll(devices.keySet());
    }
}
