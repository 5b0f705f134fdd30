package org.bowline.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HalfOpenConnectionsTest {
    private static final int MAX_CONNECTIONS = 8;
    private static final InetAddress MEMBER = address(200);

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger files = new AtomicInteger(1000);
    private final List<String> closed = new ArrayList<>();
    private final HalfOpenConnections<String> connections = new HalfOpenConnections<>(
            MAX_CONNECTIONS, MEMBER::equals, closed::add, nanos::get, () -> files.getAndDecrement() > 0);

    private static InetAddress address(int last) {
        try {
            return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, (byte) last});
        } catch (UnknownHostException e) {
            throw new AssertionError(e); // four bytes are always a valid address
        }
    }

    private void advanceClock(long ms) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private void fillFrom(int addresses) {
        for (int i = 0; i < MAX_CONNECTIONS; i++) {
            assertThat(connections.enter("silent-" + i, address(i % addresses))).isTrue();
        }
    }

    @Test
    void anAddressWithManyConnectionsIsEvictedImmediately() {
        fillFrom(2);

        assertThat(connections.enter("honest", address(100))).isTrue();

        assertThat(closed).containsExactly("silent-0");
    }

    @Test
    void aContinuousFloodDoesNotEvictALegitimateClient() {
        fillFrom(2);
        assertThat(connections.enter("honest", address(100))).isTrue();

        for (int i = 0; i < 1000; i++) {
            connections.enter("again-" + i, address(i % 2));
            advanceClock(2);
        }

        assertThat(closed).doesNotContain("honest");
        assertThat(connections.leave("honest")).isTrue();
    }

    @Test
    void aBurstIsServedInOrderOfArrival() {
        fillFrom(MAX_CONNECTIONS);

        assertThat(connections.enter("next", address(100))).isFalse();
        advanceClock(1001);
        assertThat(connections.enter("next", address(100))).isTrue();

        assertThat(closed).containsExactly("silent-0");
    }

    @Test
    void aKnownAddressHasPriorityOverUnknownOnes() {
        fillFrom(MAX_CONNECTIONS);

        assertThat(connections.enter("member", MEMBER)).isTrue();
        advanceClock(1001);
        assertThat(connections.enter("stranger", address(100))).isTrue();

        assertThat(closed).containsExactly("silent-0", "silent-1");
    }

    @Test
    void aKnownAddressWithManyConnectionsCannotLockOthersOut() {
        for (int i = 0; i < MAX_CONNECTIONS / 2; i++) {
            connections.enter("member-" + i, MEMBER);
            connections.enter("silent-" + i, address(i));
        }

        assertThat(connections.enter("honest", address(100))).isTrue();

        assertThat(closed).containsExactly("member-0");
    }

    @Test
    void oneAddressUsesAtMostHalfOfTheSlots() {
        for (int i = 0; i < MAX_CONNECTIONS / 2; i++) {
            assertThat(connections.enter("silent-" + i, address(1))).isTrue();
        }

        assertThat(connections.enter("more", address(1))).isFalse();
        advanceClock(1001);
        assertThat(connections.enter("more", address(1))).isTrue();

        assertThat(closed).containsExactly("silent-0");
    }

    @Test
    void newConnectionsEvictOldOnesWhenDescriptorsRunOut() {
        files.set(2);
        assertThat(connections.enter("first", address(1))).isTrue();
        assertThat(connections.enter("second", address(1))).isTrue();

        assertThat(connections.enter("third", address(2))).isTrue();
        assertThat(closed).containsExactly("first");

        connections.leave("second");
        connections.leave("third");
        assertThat(connections.enter("fourth", address(3))).isFalse();
    }
}
