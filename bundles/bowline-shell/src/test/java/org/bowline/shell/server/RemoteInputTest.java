package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class RemoteInputTest {
    private final RemoteInput input = new RemoteInput(
            new FrameWriter(new StreamChannel(InputStream.nullInputStream(), OutputStream.nullOutputStream())));

    @Test
    void aDisconnectIsNotMistakenForTheEndOfTheInput() {
        input.receive(new byte[] {1, 2});
        input.abort();

        assertThatThrownBy(input::readAllBytes).isInstanceOf(ClientGoneException.class);
    }

    @Test
    void completeInputEndsNormallyAfterADisconnect() throws IOException {
        input.receive(new byte[0]);
        input.abort();

        assertThat(input.read()).isEqualTo(-1);
    }
}
