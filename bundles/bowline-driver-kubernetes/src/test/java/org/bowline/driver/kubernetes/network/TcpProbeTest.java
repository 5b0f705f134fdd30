package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TcpProbeTest {
    @Test
    void eachTargetGetsItsOwnResult() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            InetSocketAddress open = (InetSocketAddress) server.getLocalSocketAddress();
            InetSocketAddress closed = new InetSocketAddress(open.getAddress(), 1);

            assertThat(TcpProbe.connect(List.of(open, closed, open), Duration.ofMinutes(1)))
                    .containsExactly(TcpProbe.Result.CONNECTED, TcpProbe.Result.REFUSED, TcpProbe.Result.CONNECTED);
        }
    }

    @Test
    void connectionsToOneTargetDoNotArriveAsABurst() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            InetSocketAddress target = (InetSocketAddress) server.getLocalSocketAddress();
            long start = System.nanoTime();

            List<TcpProbe.Result> results = TcpProbe.connect(Collections.nCopies(9, target), Duration.ofSeconds(30));

            assertThat(results).hasSize(9).containsOnly(TcpProbe.Result.CONNECTED);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(TcpProbe.SPACING.multipliedBy(7));
        }
    }
}
