package org.bowline.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.net.ExtendedSocketOptions;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.transport.TransportContract;
import org.bowline.testkit.transport.TransportHost;
import org.junit.jupiter.api.Test;

class TlsTransportTest extends TransportContract {
    TlsTransportTest() {
        super(new TlsFactory());
    }

    @Override
    protected String blockingStackFrame() {
        return "NioSocketImpl";
    }

    @Test
    void bothSidesEnableKeepAlive() throws Exception {
        try (Channel dialled = left.dial(right, "raft/1");
                Channel accepted = right.accepted()) {
            for (Channel channel : List.of(dialled, accepted)) {
                Socket raw = ((TlsChannel) channel).raw;
                assertThat(raw.getKeepAlive()).isTrue();
                assertThat(raw.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(60);
            }
        }
    }

    @Test
    void theClientReportsTheTcpConnectTime() throws Exception {
        assertReportsConnectTime();
    }

    @Test
    void aFailureToStartAThreadDoesNotBlockLaterConnections() throws Exception {
        try (TransportHost busy = new TransportHost(new TlsFactory(), Map.of("connections_per_source", 1))) {
            TransportHost.link(left, busy);
            ((TlsListener) busy.listener).handshakes.setThreadFactory(failingOnce());
            assertThatThrownBy(() -> left.dial(busy, "feed/1")).isInstanceOf(IOException.class);

            left.dial(busy, "feed/1");

            assertThat(busy.accepted().peer()).isEqualTo(left.id());
        }
    }

    /** Returns a factory that fails to create its first thread, as on a machine at its thread limit. */
    private static ThreadFactory failingOnce() {
        AtomicBoolean failed = new AtomicBoolean();
        return work -> {
            if (failed.compareAndSet(false, true)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(work);
        };
    }
}
