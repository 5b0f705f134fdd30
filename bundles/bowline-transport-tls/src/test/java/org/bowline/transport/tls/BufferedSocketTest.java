package org.bowline.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BufferedSocketTest {
    private final byte[] large = new byte[16 << 10];

    @AutoClose
    private final BufferedSocket socket = new BufferedSocket();

    @AutoClose
    private Socket peer;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            socket.connect(port.getLocalSocketAddress());
            peer = port.accept();
        }
    }

    private void writeThrough(OutputStream tls) throws IOException {
        socket.writeThrough(tls, large, 0, large.length);
    }

    @Test
    void aClosedSocketDropsItsBuffersAndAllocatesNoNewOnes() throws IOException {
        peer.getOutputStream().write(1);
        assertThat(socket.getInputStream().read(large)).isOne();
        writeThrough(socket.getOutputStream());
        assertThat(socket.allocated()).isPositive();

        socket.close();

        assertThat(socket.allocated()).isZero();
        assertThatIOException().isThrownBy(() -> socket.getInputStream().read(large));
        assertThatIOException().isThrownBy(() -> writeThrough(socket.getOutputStream()));
        assertThat(socket.allocated()).isZero();
    }

    @Test
    void closingDuringABatchFailsTheWriteAndDropsTheBuffer() {
        OutputStream closing = new FilterOutputStream(socket.getOutputStream()) {
            @Override
            public void write(byte[] from, int offset, int length) throws IOException {
                out.write(from, offset, length);
                socket.close();
            }
        };

        assertThatIOException().isThrownBy(() -> writeThrough(closing));
        assertThat(socket.allocated()).isZero();
    }
}
