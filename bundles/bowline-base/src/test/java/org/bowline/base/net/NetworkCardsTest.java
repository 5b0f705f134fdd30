package org.bowline.base.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.base.net.NetworkCards.Scope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkCardsTest {
    private final Set<InetAddress> floating = new HashSet<>();

    @ParameterizedTest
    @CsvSource({
        "eth0, eth0/device, LAN",
        "eth0, eth0, LAN", // a veth in a container
        "wg0, wg0, LAN",
        "br0, br0/bridge br0/lower_nic0 br0/lower_vnet0 nic0/device vnet0, LAN",
        "vmbr0, vmbr0/bridge vmbr0/lower_up.7 up.7/lower_up up/lower_nic0 nic0/device, LAN",
        "br0, br0/bridge br0/lower_eth0 eth0, LAN",
        "docker0, docker0/bridge docker0/lower_nic0 nic0/device, LAN",
        "cni0, cni0/bridge cni0/lower_veth12 veth12, INTERNAL",
        "cni-bowline, cni-bowline/bridge cni-bowline/lower_veth12 veth12, INTERNAL",
        "docker0, docker0/bridge, INTERNAL",
        "br-0123456789ab, br-0123456789ab/bridge, INTERNAL",
        "flannel.1, flannel.1, INTERNAL",
        "kube-ipvs0, kube-ipvs0, INTERNAL",
        "pods, pods/bridge pods/lower_veth12 veth12, UNCERTAIN",
        "veth0, veth0, UNCERTAIN"
    })
    void anInterfaceIsClassifiedByItsPortsAndItsName(String name, String entries, Scope expected, @TempDir Path sysfs)
            throws IOException {
        for (String entry : entries.split(" ")) {
            Files.createDirectories(sysfs.resolve(entry));
        }

        assertThat(NetworkCards.scope(sysfs, name)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.7/24 192.0.2.100/32, 192.0.2.7",
        "192.0.2.100/32 192.0.2.7/24, 192.0.2.7",
        "192.0.2.7/24 192.0.2.100/24, 192.0.2.7",
        "192.0.2.7/25 192.0.2.200/25, 192.0.2.7 192.0.2.200",
        "192.0.2.7/32 192.0.2.100/32, 192.0.2.7",
        "192.0.2.7/24 fe80::1/64 2001:db8::7/128, 192.0.2.7 2001:db8:0:0:0:0:0:7",
        "2001:db8::7/64 2001:db8::100/128 127.0.0.1/8, 2001:db8:0:0:0:0:0:7"
    })
    void floatingAddressesAreLeftOut(String oldestFirst, String expected) throws IOException {
        assertThat(fixed(oldestFirst)).containsExactly(expected.split(" "));
    }

    @Test
    void aVirtualIpStaysFloatingWhileTheInterfaceHasNoOtherAddress() throws IOException {
        fixed("192.0.2.7/24 192.0.2.100/32");

        assertThat(fixed("192.0.2.100/32")).isEmpty();
        assertThat(fixed("192.0.2.100/24")).containsExactly("192.0.2.100");
    }

    @Test
    void aHostsOwnSingleAddressIsUsedAgainAfterATemporaryAddressIsRemoved() throws IOException {
        fixed("192.0.2.7/32 198.51.100.7/24");

        assertThat(fixed("192.0.2.7/32")).containsExactly("192.0.2.7");
    }

    private List<String> fixed(String oldestFirst) throws IOException {
        List<NetworkCards.Address> addresses = new ArrayList<>();
        for (String address : oldestFirst.split(" ")) {
            String[] parts = address.split("/");
            addresses.add(new NetworkCards.Address(InetAddress.getByName(parts[0]), Integer.parseInt(parts[1])));
        }
        return NetworkCards.fixed(addresses, floating).stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }
}
