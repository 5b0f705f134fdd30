package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    /** An endless body that delivers one byte per millisecond. */
    private static final class SlowBody extends InputStream {
        private long bytesRead;

        @Override
        public int read() {
            throw new UnsupportedOperationException("only bulk reads are supported");
        }

        @Override
        public int read(byte[] into, int off, int len) {
            long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1);
            while (System.nanoTime() - until < 0) {
                Thread.onSpinWait();
            }
            bytesRead++;
            return 1;
        }
    }

    @Test
    void drainingABodyStopsAtTheDeadline() throws IOException {
        SlowBody body = new SlowBody();

        RequestBody.drain(body, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(20));

        assertThat(body.bytesRead).isBetween(1L, 20L);
    }
}
