package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.identity.IpLiteral;
import org.bowline.identity.host.LocalMachine.Card;
import org.junit.jupiter.api.Test;

class LocalMachineTest {
    private static final Card ETHERNET = card(2, "2001:db8:0:0:0:0:0:7", "192.0.2.7");
    private static final Card SECOND = card(5, "203.0.113.1");

    private final LocalMachine machine = new LocalMachine();
    private long now; // nanoseconds

    @Test
    void olderInterfacesAreListedFirst() {
        assertThat(addresses(SECOND, ETHERNET)).containsExactly("192.0.2.7", "203.0.113.1", "2001:db8:0:0:0:0:0:7");
    }

    @Test
    void aBridgeWithoutAnUplinkIsUsedOnlyAsALastResort() {
        Card bridge = new Card(1, List.of(ip("10.88.0.1")), false, () -> true);

        assertThat(addresses(bridge)).containsExactly("10.88.0.1");
        assertThat(addresses(bridge, SECOND)).containsExactly("203.0.113.1");
    }

    @Test
    void anInterfaceThatDisappearsDoesNotAffectTheOthers() {
        Card removed = new Card(1, List.of(ip("198.51.100.1")), true, () -> {
            throw new SocketException("No such device");
        });

        assertThat(addresses(removed, ETHERNET)).containsExactly("192.0.2.7", "2001:db8:0:0:0:0:0:7");
    }

    @Test
    void anAddressKeepsItsPositionWhileTheLinkIsDown() {
        Card unplugged = new Card(2, ETHERNET.addresses(), true, () -> false);
        Card neverPlugged = new Card(1, List.of(ip("198.51.100.1")), true, () -> false);
        List<String> before = addresses(SECOND, ETHERNET, neverPlugged);

        now += Duration.ofDays(1).toNanos();

        assertThat(addresses(SECOND, unplugged, neverPlugged)).isEqualTo(before).startsWith("192.0.2.7");
    }

    @Test
    void anAddressThatDisappearsIsKeptForAGracePeriod() {
        List<String> before = addresses(SECOND, ETHERNET);

        now += Duration.ofMinutes(9).toNanos();
        assertThat(addresses(SECOND)).isEqualTo(before);
        assertThat(addresses(SECOND, card(2, "2001:db8:0:0:0:0:0:7"))).isEqualTo(before);

        now += Duration.ofMinutes(9).toNanos();
        assertThat(addresses(SECOND)).containsExactly("203.0.113.1", "2001:db8:0:0:0:0:0:7");
    }

    @Test
    void aReplacedAddressIsDroppedImmediately() {
        addresses(SECOND, ETHERNET);

        assertThat(addresses(SECOND, card(2, "192.0.2.8"))).startsWith("192.0.2.8", "203.0.113.1");
    }

    @Test
    void findsTheSourceAddressForAPeer() {
        assertThat(machine.sourceAddress("127.0.0.9")).contains("127.0.0.1");
    }

    @Test
    void fallsBackToLoopback() {
        assertThat(addresses()).containsExactly("127.0.0.1");
    }

    private List<String> addresses(Card... cards) {
        return machine.addresses(List.of(cards), now);
    }

    /** Creates an interface with the given addresses, oldest first. */
    private static Card card(int index, String... addresses) {
        return new Card(index, Stream.of(addresses).map(LocalMachineTest::ip).toList(), true, () -> true);
    }

    private static InetAddress ip(String literal) {
        return IpLiteral.parse(literal).orElseThrow();
    }
}
