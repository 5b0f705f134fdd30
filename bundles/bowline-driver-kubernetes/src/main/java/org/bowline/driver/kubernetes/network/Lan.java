package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.identity.IpLiteral;
import org.bowline.base.net.NetworkCards;
import org.bowline.driver.kubernetes.model.Subnet;

/**
 * The interface through which this node reaches the other nodes.
 *
 * @param mtu in bytes
 */
public record Lan(String device, Subnet subnet, int mtu) {
    /** An entry of the kernel's main routing table. The gateway is {@code 0.0.0.0} for a directly connected network. */
    public record Route(Subnet target, String gateway, String device) {}

    /** Returns the interface that has the given IPv4 address, or empty if no interface has it. */
    public static Optional<Lan> of(String address) throws IOException {
        Optional<InetAddress> ip = IpLiteral.parse(address).filter(Inet4Address.class::isInstance);
        NetworkInterface card = ip.isEmpty() ? null : NetworkInterface.getByInetAddress(ip.get());
        if (card == null) {
            return Optional.empty();
        }
        int mtu = card.getMTU();
        return card.getInterfaceAddresses().stream()
                .filter(own -> own.getAddress().equals(ip.get()))
                .map(own ->
                        new Lan(card.getName().split(":")[0], Subnet.of(address, own.getNetworkPrefixLength()), mtu))
                .findFirst();
    }

    /** Returns the interface in whose subnet each address is, and omits the addresses for which there is none. */
    public static Map<String, String> devicesFor(List<String> addresses) throws IOException {
        Map<String, String> devices = new TreeMap<>();
        List<Route> routes = addresses.isEmpty() ? List.of() : routes();
        for (String address : addresses) {
            routes.stream()
                    .filter(route ->
                            route.gateway().equals("0.0.0.0") && route.target().isHostAddress(address))
                    .filter(route -> NetworkCards.scope(route.device()) != NetworkCards.Scope.INTERNAL)
                    .max(Comparator.comparingInt(route -> route.target().prefix()))
                    .ifPresent(route -> devices.put(address, route.device()));
        }
        return devices;
    }

    /** Returns this host's IPv4 routes, except for default routes and the two halves with which VPNs replace them. */
    public static List<Route> routes() throws IOException {
        return Files.readAllLines(Path.of("/proc/net/route")).stream()
                .skip(1)
                .map(line -> line.split("\\s+"))
                .map(row -> new Route(
                        new Subnet(number(row[1]), Long.bitCount(number(row[7]))),
                        new Subnet(number(row[2]), 32).address(0),
                        row[0]))
                .filter(route -> route.target().prefix() > 1)
                .toList();
    }

    /** Returns the MAC address in the kernel's ARP cache, or empty if no machine has answered for the address. */
    public static Optional<String> neighbour(String address) throws IOException {
        return Files.readAllLines(Path.of("/proc/net/arp")).stream()
                .map(line -> line.split("\\s+"))
                .filter(row -> row[0].equals(address) && row[2].equals("0x2")) // ATF_COM
                .map(row -> row[3])
                .findFirst();
    }

    /** The kernel prints addresses in host byte order, which is little-endian on amd64 and arm64. */
    private static long number(String hex) {
        return Integer.toUnsignedLong(Integer.reverseBytes(Integer.parseUnsignedInt(hex, 16)));
    }
}
