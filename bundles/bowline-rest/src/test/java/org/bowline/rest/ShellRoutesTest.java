package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that revoking a client's credentials ends both directions of a remote command. */
class ShellRoutesTest {
    private final AtomicBoolean signedIn = new AtomicBoolean(true);
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();

    @Test
    void inputThatArrivesAfterARevocationIsDiscarded() throws IOException {
        InputStream request = new ByteArrayInputStream(new byte[4]) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                signedIn.set(false);
                return super.read(bytes, offset, length);
            }
        };
        InputStream in = ShellRoutes.whileSignedIn(request, signedIn::get);

        assertThat(in.read(new byte[4], 0, 4)).isEqualTo(-1);
    }

    @Test
    void outputEndsAfterARevocationEvenIfTheClientSendsNothing() throws IOException {
        OutputStream out = ShellRoutes.whileSignedIn(response, signedIn::get, Duration.ZERO);
        out.write(new byte[3]);
        signedIn.set(false);

        assertThatThrownBy(() -> out.write(new byte[4])).isInstanceOf(IOException.class);
        assertThat(response.size()).isEqualTo(3);
    }

    @Test
    void outputContinuesDuringTheGracePeriod() throws IOException {
        OutputStream out = ShellRoutes.whileSignedIn(response, signedIn::get, Duration.ofHours(1));
        signedIn.set(false);

        out.write(new byte[3]);

        assertThat(response.size()).isEqualTo(3);
    }
}
