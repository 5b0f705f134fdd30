package org.bowline.content.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.Digests;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.Test;

class ContentClientTest {
    private final AtomicLong now = new AtomicLong();

    /** Builds a response to the first request, consisting of the given number of full frames. */
    private static byte[] response(int frames) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] frame = new byte[ContentFrame.HEAD + ContentFrame.MAX_PAYLOAD];
        for (int i = 1; i <= frames; i++) {
            int last = i == frames ? ContentFrame.LAST : 0;
            ContentFrame.write(bytes, frame, ContentFrame.DATA, last, 0, ContentFrame.MAX_PAYLOAD);
        }
        return bytes.toByteArray();
    }

    /**
     * Reads a response over a slow link, where each read returns at most {@code maxRead} bytes and takes the given
     * time.
     */
    private int take(byte[] response, int maxRead, Duration each) throws IOException {
        InputStream slow = new FilterInputStream(new ByteArrayInputStream(response)) {
            @Override
            public int read(byte[] into, int off, int len) throws IOException {
                now.addAndGet(len == ContentFrame.HEAD && maxRead > 1 ? 0 : each.toNanos());
                return in.read(into, off, Math.min(len, maxRead));
            }
        };
        int[] taken = new int[1];
        ContentClient client = new ContentClient(new ScriptedChannel(slow), TransferRateLimit.unlimited(), now::get);
        client.requestChunk(Digests.digest(new byte[0], 0, 0), ChunkEncoding.RAW, false);
        client.take((in, n) -> {
            in.readFully(new byte[n]);
            taken[0] += n;
        });
        return taken[0];
    }

    @Test
    void aTrickleIsAbortedEvenIfNoSingleReadTimesOut() throws IOException {
        byte[] response = response(1);

        assertThatThrownBy(() -> take(response, 1, Duration.ofSeconds(9)))
                .isInstanceOf(ContentClient.SlowException.class);

        assertThat(Duration.ofNanos(now.get())).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    void aTrickleAfterAFullFrameIsAlsoAborted() throws IOException {
        byte[] response = response(8);

        assertThatThrownBy(() -> take(response, 64 << 10, Duration.ofSeconds(5)))
                .isInstanceOf(ContentClient.SlowException.class);

        assertThat(Duration.ofNanos(now.get())).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    void aLargeResponseMayTakeLongIfItMeetsTheMinimumRate() throws IOException {
        int frames = 50;

        int taken = take(response(frames), ContentFrame.MAX_PAYLOAD, Duration.ofSeconds(6));

        assertThat(taken).isEqualTo(frames * ContentFrame.MAX_PAYLOAD);
        assertThat(Duration.ofNanos(now.get())).isGreaterThan(Duration.ofMinutes(1));
    }
}
