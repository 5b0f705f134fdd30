package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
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
}
