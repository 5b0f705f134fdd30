package org.bowline.base.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellFrameTest {
    private SocketChannel sender;
    private SocketChannel receiver;

    @BeforeEach
    void connect(@TempDir Path directory) throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(address);
            sender = SocketChannel.open(address);
            receiver = server.accept();
        }
    }

    @AfterEach
    void disconnect() throws IOException {
        sender.close();
        receiver.close();
    }

    @Test
    void framesSurviveARoundTrip() throws IOException {
        new ShellFrame(ShellFrame.OUT, "hällo".getBytes(StandardCharsets.UTF_8)).write(sender);
        new ShellFrame(ShellFrame.DATA, new byte[0]).write(sender);
        ShellFrame.exit(130).write(sender);
        sender.close();

        ShellFrame first = ShellFrame.read(receiver).orElseThrow();
        assertThat(first.type()).isEqualTo('O');
        assertThat(first.bytes()).asString(StandardCharsets.UTF_8).isEqualTo("hällo");
        assertThat(ShellFrame.read(receiver).orElseThrow().bytes()).isEmpty();
        assertThat(ShellFrame.read(receiver).orElseThrow().bytes()).containsExactly(0, 0, 0, 130);
        assertThat(ShellFrame.read(receiver)).isEqualTo(Optional.empty());
    }

    @Test
    void aTruncatedFrameIsAnError() throws IOException {
        sender.write(ByteBuffer.wrap(new byte[] {'D', 0, 0, 0, 9, 1, 2}));
        sender.close();

        assertThatThrownBy(() -> ShellFrame.read(receiver)).isInstanceOf(EOFException.class);
    }

    @Test
    void anOversizedLengthIsRejectedBeforeAllocating() throws IOException {
        sender.write(ByteBuffer.wrap(new byte[] {'D', 127, 0, 0, 0}));

        assertThatThrownBy(() -> ShellFrame.read(receiver))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("expected at most");
    }
}
