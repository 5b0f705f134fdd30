package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransportListenerTest {
    private final Node node = new Node(new LoopbackNetwork());
    private final Port port = new Port();
    private final TransportListener listening = new TransportListener(port, Channel::close, node.registry);
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream before = System.err;

    @BeforeEach
    void readTheLog() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void end() {
        System.setErr(before);
        listening.close();
        node.close();
    }

    @Test
    void warnsOncePerCauseThatThePortIsUnavailable() {
        port.lastFailure = "in use";
        listening.begin();
        listening.begin();
        listening.begin();
        assertThat(warnings()).hasSize(1).allMatch(line -> line.contains("port 5022"));

        port.lastFailure = "not permitted";
        listening.begin();
        listening.begin();

        assertThat(warnings()).hasSize(2);
        assertThat(warnings()[1]).contains("not permitted");
    }

    private String[] warnings() {
        return log.toString(StandardCharsets.UTF_8).lines().toArray(String[]::new);
    }

    /** A transport whose port is unavailable. */
    private static final class Port implements Transport {
        private volatile String lastFailure = "";

        @Override
        public String name() {
            return "ssh";
        }

        @Override
        public int port() {
            return 5022;
        }

        @Override
        public Channel open(Endpoint to, HostId expected, String protocol, Duration timeout) throws IOException {
            throw new IOException("this transport cannot connect");
        }

        @Override
        public Closeable listen(Acceptor acceptor) throws IOException {
            throw new IOException(lastFailure);
        }
    }
}
