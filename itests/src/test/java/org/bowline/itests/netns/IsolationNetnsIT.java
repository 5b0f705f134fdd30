package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.kubernetes.Lab;
import org.junit.jupiter.api.Test;

/** Asks the kernel where it would route the addresses of simulated hosts. Sends no packets. */
class IsolationNetnsIT {
    @Test
    void theAddressesOfARemovedLabAreUnreachable() throws IOException {
        List<String> addresses;
        try (Lab lab = new Lab()) {
            addresses = List.of(lab.address(11), lab.addressElsewhere(11));
            assertOnTheSimulatedLan(addresses);
        }

        assertUnreachable(addresses);
    }

    @Test
    void theAddressesOfARemovedVirtualNetworkAreUnreachable() throws IOException {
        List<String> addresses = List.of(VirtualNetwork.address(11), VirtualNetwork.addressElsewhere(11));
        try (VirtualNetwork network = new VirtualNetwork()) {
            assertOnTheSimulatedLan(addresses);
        }

        assertUnreachable(addresses);
    }

    private static void assertOnTheSimulatedLan(List<String> addresses) throws IOException {
        for (String address : addresses) {
            assertThat(route(address)).startsWith(address + " dev bowline");
        }
    }

    private static void assertUnreachable(List<String> addresses) {
        for (String address : addresses) {
            assertThatIOException().isThrownBy(() -> route(address)).withMessageContaining("No route to host");
        }
    }

    private static String route(String address) throws IOException {
        return ExternalProgram.capture(List.of("ip", "route", "get", address));
    }
}
