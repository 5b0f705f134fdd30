package org.bowline.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.apache.sshd.common.io.nio2.Nio2Session;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.transport.TransportContract;
import org.junit.jupiter.api.Test;

class SshTransportTest extends TransportContract {
    SshTransportTest() {
        super(new SshFactory());
    }

    @Override
    protected String blockingStackFrame() {
        return "wait";
    }

    @Test
    void theClientReportsTheTcpConnectTime() throws Exception {
        assertReportsConnectTime();
    }

    @Test
    void bothSidesEnableKeepAlive() throws Exception {
        try (Channel dialled = left.dial(right, "raft/1");
                Channel accepted = right.accepted()) {
            for (Channel channel : List.of(dialled, accepted)) {
                NetworkChannel raw = ((Nio2Session) ((SshChannel) channel).session.getIoSession()).getSocket();
                assertThat(raw.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
                assertThat(raw.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(60);
            }
        }
    }
}
