package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first interface has the same address on every host; the second is on the LAN. */
class AddressOrderTest {
    private static final String SHARED = "10.0.2.15";
    private static final String LAN = "192.0.2.7";
    private static final String SECOND_LAN = "198.51.100.7";
    private static final List<String> ALL = List.of(SHARED, LAN, SECOND_LAN);
    private static final Map<String, String> ROUTES =
            Map.of("192.0.2.8", LAN, "198.51.100.8", SECOND_LAN, "203.0.113.1", SHARED);

    @TempDir
    Path data;

    private AddressOrder first;
    private long now; // nanoseconds

    @BeforeEach
    void start() throws IOException {
        first = new AddressOrder(data, now);
    }

    @Test
    void theAddressThatReachesPeersComesFirstEvenAfterARestart() throws IOException {
        assertThat(first.inOrder(ALL)).isEqualTo(ALL);

        connectTo(ALL, "192.0.2.8");

        assertThat(first.inOrder(ALL)).containsExactly(LAN, SHARED, SECOND_LAN);
        start();
        assertThat(first.inOrder(ALL)).containsExactly(LAN, SHARED, SECOND_LAN);
    }

    @Test
    void thePrimaryAddressIsKeptWhileInUseAndForAGracePeriod() throws IOException {
        connectTo(ALL, "198.51.100.8");

        for (int i = 0; i < 9; i++) {
            now += Duration.ofMinutes(9).toNanos();
            connectTo(ALL, "192.0.2.8", "198.51.100.8");
        }
        now += Duration.ofMinutes(9).toNanos();
        connectTo(ALL, "192.0.2.8");
        connectTo(ALL);
        assertThat(first.inOrder(ALL)).startsWith(SECOND_LAN);

        now += Duration.ofMinutes(2).toNanos();
        connectTo(ALL);
        assertThat(first.inOrder(ALL)).startsWith(SECOND_LAN);
        connectTo(ALL, "192.0.2.8");
        assertThat(first.inOrder(ALL)).startsWith(LAN);
    }

    @Test
    void aLostPrimaryAddressIsReplacedImmediately() throws IOException {
        connectTo(ALL, "192.0.2.8");
        List<String> moved = List.of(SHARED, SECOND_LAN);
        assertThat(first.inOrder(moved)).isEqualTo(moved);

        connectTo(moved, "192.0.2.8", "198.51.100.8");

        assertThat(first.inOrder(moved)).startsWith(SECOND_LAN);
    }

    private void connectTo(List<String> own, String... others) throws IOException {
        first.review(own, List.of(others), ip -> Optional.ofNullable(ROUTES.get(ip)), now);
    }
}
