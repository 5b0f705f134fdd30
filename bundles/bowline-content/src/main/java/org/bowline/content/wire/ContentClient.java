package org.bowline.content.wire;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.base.io.BulkInputStream;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.Digests;

/**
 * The client side of one channel. Requests can be pipelined, and responses arrive in request order. Not thread-safe,
 * except for {@link #close}.
 */
public final class ContentClient implements Closeable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10); // per read
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30); // grace period before MIN_RATE is enforced
    private static final long MIN_RATE = 16 << 10; // bytes per second

    private final Channel channel;
    private final DataInputStream in;
    private final OutputStream out;
    private final Deque<Request> open = new ArrayDeque<>();
    private final TransferRateLimit rate;
    private final LongSupplier nanoTime;
    private volatile boolean closed;
    private int next;
    private long started; // monotonic time when the wait for the current response began
    private long received; // payload bytes of the current response

    /** @param readable the best encoding that the response may use */
    private record Request(int id, ChunkEncoding readable) {}

    /** Thrown when the peer responds far too slowly. */
    public static final class SlowException extends IOException {
        private static final long serialVersionUID = 1L;

        SlowException(String message) {
            super(message);
        }
    }

    /**
     * Aborts a response whose average rate is below 16 KiB/s after the first 30 seconds. A chunk therefore takes at
     * most 64 seconds, even if the peer trickles bytes. The channel's own timeout limits each individual read.
     */
    private final class RateCheckedInput extends BulkInputStream {
        private final InputStream source;

        RateCheckedInput(InputStream source) {
            this.source = source;
        }

        @Override
        public int read(byte[] into, int off, int len) throws IOException {
            long taken = nanoTime.getAsLong() - started;
            if (taken > GRACE_PERIOD.toNanos() && received < taken / 1_000_000 * MIN_RATE / 1000) {
                throw new SlowException("The host sent only " + received + " bytes in " + taken / 1_000_000_000 + " s");
            }
            return source.read(into, off, len);
        }
    }

    /** Receives the payload of a response. */
    public interface Sink {
        /**
         * Called when the response starts or restarts. Any bytes received earlier must be discarded. Only chunk
         * responses can restart.
         */
        default void begin(ChunkEncoding encoding) {}

        /**
         * Reads the next bytes of the response.
         *
         * @throws IOException to abort the response, after which the channel must be closed
         */
        void accept(DataInputStream in, int length) throws IOException;
    }

    public ContentClient(Channel channel, TransferRateLimit rate) throws IOException {
        this(channel, rate, System::nanoTime);
    }

    ContentClient(Channel channel, TransferRateLimit rate, LongSupplier nanoTime) throws IOException {
        this.channel = channel;
        this.rate = rate;
        this.nanoTime = nanoTime;
        this.in = new DataInputStream(new RateCheckedInput(channel.input()));
        this.out = channel.output();
        channel.readTimeout(READ_TIMEOUT);
    }

    public HostId peer() {
        return channel.peer();
    }

    /** See {@link Channel#connectTime}. */
    public Duration connectTime() {
        return channel.connectTime();
    }

    /**
     * Returns whether the channel still appears to be open. Blocks for a millisecond. Call this only when no response
     * is outstanding.
     */
    public boolean isAlive() {
        try {
            channel.readTimeout(MIN_TIMEOUT);
            channel.input().read();
            return false; // end of stream, or an unsolicited response
        } catch (SocketTimeoutException e) {
            return resetTimeout();
        } catch (IOException e) {
            return false;
        }
    }

    private boolean resetTimeout() {
        try {
            channel.readTimeout(READ_TIMEOUT);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the channel is open and has no outstanding responses. */
    public boolean isIdle() {
        return !closed && open.isEmpty();
    }

    public void requestManifest(Digest manifest) throws IOException {
        send(ContentFrame.GET_MANIFEST, 0, Digests.bytes(manifest), ChunkEncoding.RAW);
    }

    /**
     * Requests a chunk.
     *
     * @param readable the best encoding that the response may use
     * @param wait whether the peer should wait a few seconds for a chunk that it does not have yet
     */
    public void requestChunk(Digest chunk, ChunkEncoding readable, boolean wait) throws IOException {
        ByteBuffer digests = ByteBuffer.allocate((1 + readable.bases().size()) * Digests.LENGTH);
        digests.put(Digests.bytes(chunk));
        readable.bases().forEach(base -> digests.put(Digests.bytes(base)));
        int flags = (readable.compressed() ? ContentFrame.COMPRESSED : 0) | (wait ? ContentFrame.WAIT : 0);
        send(ContentFrame.GET_CHUNK, flags, digests.array(), readable);
    }

    /**
     * Requests the next chunks of a running upload, and waits for the response. No other response may be outstanding.
     *
     * @param from the number of chunks that are already known
     * @return a chunk list without a header, or empty if the upload has ended
     */
    public Optional<byte[]> uploadChunks(long number, long from) throws IOException {
        byte[] payload = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(number)
                .putLong(from)
                .array();
        send(ContentFrame.GET_UPLOAD, 0, payload, ChunkEncoding.RAW);
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        boolean complete = take((in, length) -> {
            if (response.size() + length > ContentFrame.MAX_PAYLOAD) {
                throw new IOException("The host sent an oversized chunk list");
            }
            response.write(in.readNBytes(length));
        });
        return complete ? Optional.of(response.toByteArray()) : Optional.empty();
    }

    private void send(int kind, int flags, byte[] payload, ChunkEncoding readable) throws IOException {
        byte[] frame = new byte[ContentFrame.HEAD + payload.length];
        System.arraycopy(payload, 0, frame, ContentFrame.HEAD, payload.length);
        open.add(new Request(next, readable));
        ContentFrame.write(out, frame, kind, flags, next++, payload.length);
    }

    /**
     * Reads the next response. Blocks on network I/O.
     *
     * @return false if the peer does not have the data, although the sink may already have received some bytes
     * @throws SlowException if the response is slower than any usable link would be
     */
    public boolean take(Sink sink) throws IOException {
        Request request = open.element();
        started = nanoTime.getAsLong();
        received = 0;
        ContentFrame last = read(request, sink);
        for (int restarts = 1; last.kind() == ContentFrame.AGAIN; restarts++) {
            if (restarts > ContentFrame.MAX_AGAIN) {
                throw new IOException("The host restarted its response too many times");
            }
            last = read(request, sink);
        }
        open.remove();
        return last.kind() == ContentFrame.DATA;
    }

    /** Reads a response from its start, and returns its final frame. */
    private ContentFrame read(Request request, Sink sink) throws IOException {
        for (boolean first = true; ; first = false) {
            ContentFrame frame = ContentFrame.read(in);
            ChunkEncoding encoding = encoding(frame, request);
            if (frame.kind() != ContentFrame.DATA) {
                in.skipNBytes(frame.length());
                return frame;
            }
            if (first) {
                sink.begin(encoding);
            }
            sink.accept(in, frame.length());
            rate.take(frame.length());
            received += frame.length();
            if (frame.has(ContentFrame.LAST)) {
                return frame;
            }
        }
    }

    private static ChunkEncoding encoding(ContentFrame frame, Request request) throws IOException {
        for (ChunkEncoding encoding : List.of(ChunkEncoding.RAW, ChunkEncoding.COMPRESSED, request.readable())) {
            boolean named = (frame.flags() & ContentFrame.ENCODING) == ContentFrame.flags(encoding);
            if (named && frame.id() == request.id() && request.readable().allows(encoding)) {
                return encoding;
            }
        }
        throw new IOException("The host sent an unexpected response: " + frame);
    }

    @Override
    public void close() {
        closed = true;
        channel.close();
    }
}
