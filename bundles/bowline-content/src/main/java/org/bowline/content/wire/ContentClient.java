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
 * The asking side of one channel. Several questions may be asked before the first answer is taken; the answers come in
 * the order of the questions. One thread at a time, but any thread may call {@link #close}.
 */
public final class ContentClient implements Closeable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10); // for the next bytes
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration FREE_TIME = Duration.ofSeconds(30); // in which an answer may be as slow as it likes
    private static final long MIN_RATE = 16 << 10; // bytes a second

    private final Channel channel;
    private final DataInputStream in;
    private final OutputStream out;
    private final Deque<Question> open = new ArrayDeque<>();
    private final TransferRateLimit rate;
    private final LongSupplier nanoTime;
    private volatile boolean closed;
    private int next;
    private long started; // nano time at which the current answer was awaited
    private long received; // bytes of its payload

    /** @param readable the best encoding that the answer may have */
    private record Question(int id, ChunkEncoding readable) {}

    /** The peer answers, but far too slowly. */
    public static final class SlowException extends IOException {
        private static final long serialVersionUID = 1L;

        SlowException(String message) {
            super(message);
        }
    }

    /**
     * Gives an answer up that comes too slowly: after 30 s it must have brought 16 KiB a second on average. So a chunk
     * takes 64 s at most, even if a byte comes now and then. The channel's own timeout limits each single read.
     */
    private final class RateCheckedInput extends BulkInputStream {
        private final InputStream source;

        RateCheckedInput(InputStream source) {
            this.source = source;
        }

        @Override
        public int read(byte[] into, int off, int len) throws IOException {
            long taken = nanoTime.getAsLong() - started;
            if (taken > FREE_TIME.toNanos() && received < taken / 1_000_000 * MIN_RATE / 1000) {
                throw new SlowException(received + " bytes of an answer in " + taken / 1_000_000_000 + " s");
            }
            return source.read(into, off, len);
        }
    }

    /** Takes the bytes of an answer. */
    public interface Sink {
        /** The answer begins, or begins anew: bytes that came before do not count. Only that of a chunk may. */
        default void begin(ChunkEncoding encoding) {}

        /**
         * The next bytes of the answer.
         *
         * @throws IOException to give the answer up: the channel must then be closed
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
     * Whether the peer has not closed the channel, as far as this host knows. Waits a millisecond; call it only while
     * no answer is awaited.
     */
    public boolean isAlive() {
        try {
            channel.readTimeout(MIN_TIMEOUT);
            channel.input().read();
            return false; // closed, or an answer that nobody asked for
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

    /** Whether it is open, and every question was answered to its end. */
    public boolean isIdle() {
        return !closed && open.isEmpty();
    }

    public void askManifest(Digest manifest) throws IOException {
        ask(ContentFrame.GET_MANIFEST, 0, Digests.bytes(manifest), ChunkEncoding.RAW);
    }

    /**
     * Asks for a chunk.
     *
     * @param readable the best encoding that the answer may have
     * @param wait whether the peer is to wait some seconds for a chunk that it does not have yet
     */
    public void askChunk(Digest chunk, ChunkEncoding readable, boolean wait) throws IOException {
        ByteBuffer digests = ByteBuffer.allocate((1 + readable.bases().size()) * Digests.LENGTH);
        digests.put(Digests.bytes(chunk));
        readable.bases().forEach(base -> digests.put(Digests.bytes(base)));
        int flags = (readable.compressed() ? ContentFrame.COMPRESSED : 0) | (wait ? ContentFrame.WAIT : 0);
        ask(ContentFrame.GET_CHUNK, flags, digests.array(), readable);
    }

    /**
     * Asks for the next chunks of a running upload, and waits for the answer. No other answer may be outstanding.
     *
     * @param from how many of its chunks are known already
     * @return a bare list of chunks; empty if the upload has ended
     */
    public Optional<byte[]> uploadChunks(long number, long from) throws IOException {
        byte[] payload = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(number)
                .putLong(from)
                .array();
        ask(ContentFrame.GET_UPLOAD, 0, payload, ChunkEncoding.RAW);
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        boolean complete = take((in, length) -> {
            if (answer.size() + length > ContentFrame.MAX_PAYLOAD) {
                throw new IOException("an answer that is too long");
            }
            answer.write(in.readNBytes(length));
        });
        return complete ? Optional.of(answer.toByteArray()) : Optional.empty();
    }

    private void ask(int kind, int flags, byte[] payload, ChunkEncoding readable) throws IOException {
        byte[] frame = new byte[ContentFrame.HEAD + payload.length];
        System.arraycopy(payload, 0, frame, ContentFrame.HEAD, payload.length);
        open.add(new Question(next, readable));
        ContentFrame.write(out, frame, kind, flags, next++, payload.length);
    }

    /**
     * Takes the next answer; waits for the peer.
     *
     * @return false if the peer does not have it; the sink may have taken some bytes all the same
     * @throws SlowException if it takes longer than any usable link needs
     */
    public boolean take(Sink sink) throws IOException {
        Question question = open.element();
        started = nanoTime.getAsLong();
        received = 0;
        ContentFrame last = read(question, sink);
        for (int again = 1; last.kind() == ContentFrame.AGAIN; again++) {
            if (again > ContentFrame.MAX_AGAIN) {
                throw new IOException("an answer that begins anew too often");
            }
            last = read(question, sink);
        }
        open.remove();
        return last.kind() == ContentFrame.DATA;
    }

    /** Reads an answer from its beginning; returns the frame that ended it. */
    private ContentFrame read(Question question, Sink sink) throws IOException {
        for (boolean first = true; ; first = false) {
            ContentFrame frame = ContentFrame.read(in);
            ChunkEncoding encoding = encoding(frame, question);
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

    private static ChunkEncoding encoding(ContentFrame frame, Question question) throws IOException {
        for (ChunkEncoding encoding : List.of(ChunkEncoding.RAW, ChunkEncoding.COMPRESSED, question.readable())) {
            boolean named = (frame.flags() & ContentFrame.ENCODING) == ContentFrame.flags(encoding);
            if (named && frame.id() == question.id() && question.readable().allows(encoding)) {
                return encoding;
            }
        }
        throw new IOException("an answer that was not asked for: " + frame);
    }

    @Override
    public void close() {
        closed = true;
        channel.close();
    }
}
