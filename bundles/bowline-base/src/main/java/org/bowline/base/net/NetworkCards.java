package org.bowline.base.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which of this machine's addresses may be advertised to other hosts. The address of a container bridge is
 * usually the same on every host, and a floating address moves between hosts, so neither identifies this host.
 *
 * <p>Thread-safe. Reads {@code /sys/class/net} and causes no network traffic.
 */
public final class NetworkCards {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkCards.class);
    private static final Path SYSFS = Path.of("/sys/class/net");

    /** The default interface names used by container engines, CNI plug-ins, libvirt and keepalived. */
    private static final Pattern INTERNAL_NAME =
            Pattern.compile("docker(\\d+|_gwbridge)|br-\\p{XDigit}{12}|cni\\d+|cni-.+"
                    + "|(podman|nerdctl|virbr|lxcbr|lxdbr|incusbr|cbr)\\d+|kube-.+|flannel.+|cali\\p{XDigit}{11}|.+\\.calico|tunl0"
                    + "|cilium_.+|weave|ovn-k8s-.+|antrea-.+|nodelocaldns|vrrp6?\\..+");

    /** These interfaces are usually either the host side of a container's link or the holder of a service address. */
    private static final Pattern VIRTUAL_NAME = Pattern.compile("(veth|dummy).*");

    /** If the host is itself a container, its uplink is a veth that can be recognised only by its name. */
    private static final Pattern UPLINK_NAME = Pattern.compile("(eth|en|bond|team|host).*");

    private static final int MAX_DEPTH = 4; // bridge, VLAN, bond, card

    /**
     * The /32 addresses that were seen as additions to a subnet address. They stay floating if the interface later
     * loses its own address, for example while it waits for a new DHCP lease.
     */
    private static final Set<InetAddress> FLOATING = ConcurrentHashMap.newKeySet();

    private NetworkCards() {}

    /** The network that an interface connects to. */
    public enum Scope {
        /** The interface connects to other machines. */
        LAN,
        /**
         * The interface probably connects only to guests, as is the case for a bridge without an uplink. Advertise it
         * only as a last resort.
         */
        UNCERTAIN,
        /** The interface connects to containers or virtual machines on this host. Never advertise it. */
        INTERNAL
    }

    /** @param prefix the subnet prefix length in bits */
    record Address(InetAddress ip, int prefix) {
        boolean isSingle() {
            return prefix == ip.getAddress().length * Byte.SIZE;
        }

        boolean isSameFamily(Address other) {
            return ip.getClass() == other.ip.getClass();
        }

        boolean isSameIpv4Subnet(Address other) {
            byte[] own = ip.getAddress();
            if (own.length != Integer.BYTES || !isSameFamily(other) || prefix != other.prefix) {
                return false;
            }
            int difference = ByteBuffer.wrap(own).getInt()
                    ^ ByteBuffer.wrap(other.ip.getAddress()).getInt();
            return Integer.numberOfLeadingZeros(difference) >= prefix;
        }
    }

    /** Returns the scope of the given interface. */
    public static Scope scope(NetworkInterface card) {
        return scope(card.getName());
    }

    /** Returns the scope of the interface with the given name, which need not have an address. */
    public static Scope scope(String name) {
        return scope(SYSFS, name);
    }

    static Scope scope(Path sysfs, String name) {
        Path card = sysfs.resolve(name);
        boolean bridge = Files.isDirectory(card.resolve("bridge"));
        if (bridge && hasUplink(card, MAX_DEPTH)) {
            return Scope.LAN;
        }
        if (INTERNAL_NAME.matcher(name).matches()) {
            return Scope.INTERNAL;
        }
        return bridge || VIRTUAL_NAME.matcher(name).matches() ? Scope.UNCERTAIN : Scope.LAN;
    }

    /** The kernel exposes the ports of a bridge or bond, and the parent of a VLAN, as {@code lower_NAME} links. */
    private static boolean hasUplink(Path card, int depth) {
        try (Stream<Path> entries = Files.list(card)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(entry -> entry.startsWith("lower_"))
                    .map(entry -> entry.substring("lower_".length()))
                    .anyMatch(port -> UPLINK_NAME.matcher(port).matches()
                            || Files.exists(card.resolveSibling(port).resolve("device"))
                            || (depth > 1 && hasUplink(card.resolveSibling(port), depth - 1)));
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot list the ports of {}; it may have just been removed", card, e);
            return false;
        }
    }

    /**
     * Returns the addresses that identify this host on an interface, oldest first. Loopback, link-local and floating
     * addresses are omitted, and so are all addresses of an {@link Scope#INTERNAL} interface.
     */
    public static List<InetAddress> addresses(NetworkInterface card) {
        List<Address> all = new ArrayList<>();
        card.getInterfaceAddresses()
                .forEach(address -> all.add(new Address(address.getAddress(), address.getNetworkPrefixLength())));
        Collections.reverse(all); // Java lists the newest first
        List<InetAddress> fixed = fixed(all, FLOATING);
        return fixed.isEmpty() || scope(card) == Scope.INTERNAL ? List.of() : fixed;
    }

    /**
     * Filters out floating addresses, which Linux does not mark as such. keepalived and kube-vip add a /32 or /128
     * address alongside the interface's own address, and Pacemaker adds a secondary address in the same subnet.
     *
     * @param known the /32 addresses that earlier calls identified as floating; this call adds to them
     */
    static List<InetAddress> fixed(List<Address> oldestFirst, Set<InetAddress> known) {
        List<Address> unicast = oldestFirst.stream()
                .filter(address -> !address.ip().isLinkLocalAddress()
                        && !address.ip().isLoopbackAddress()
                        && !address.ip().isMulticastAddress())
                .toList();
        List<Address> fixed = new ArrayList<>();
        for (Address address : unicast) {
            if (address.isSingle()
                    && address.ip() instanceof Inet4Address
                    && fixed.stream().anyMatch(older -> address.isSameFamily(older) && !older.isSingle())) {
                known.add(address.ip());
            }
            boolean floating = address.isSingle()
                    ? known.contains(address.ip())
                            || fixed.stream().anyMatch(address::isSameFamily)
                            || unicast.stream().anyMatch(other -> address.isSameFamily(other) && !other.isSingle())
                    : fixed.stream().anyMatch(address::isSameIpv4Subnet);
            if (!floating) {
                fixed.add(address);
            }
        }
        return fixed.stream().map(Address::ip).toList();
    }
}
