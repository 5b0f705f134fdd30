package org.bowline.content.wire;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkEncoding;
import org.bowline.content.chunk.Digests;
import org.bowline.content.store.ArrivingChunk;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of one channel, either from disk or by forwarding a chunk as it arrives. It never completes a
 * response whose data does not match the digest. Not thread-safe.
 */
final class ContentResponder {
    private static final Logger LOG = LoggerFactory.getLogger(ContentResponder.class);
    /**
     * The payload size in bytes, which fits into four TLS records. Each host in a chain adds the latency of one such
     * frame.
     */
    private static final int PAYLOAD = 60 << 10;

    private static final int MAX_REQUEST = (1 + ChunkEncoding.MAX_BASES) * Digests.LENGTH; // bytes

    private final DiskContentStore store;
    private final Semaphore memory;
    private final Duration maxWait;
    private final OutputStream out;
    private final LongAdder sentBytes;
    private final ChunkEncoder encoder;
    private final byte[] frame = new byte[ContentFrame.HEAD + PAYLOAD];
    private int id; // the id of the current request

    /**
     * @param memory one permit per chunk that a response holds in memory; without a permit, the chunk is streamed from
     *     disk
     */
    ContentResponder(
            DiskContentStore store, Semaphore memory, Duration maxWait, OutputStream out, LongAdder sentBytes) {
        this.maxWait = maxWait;
        this.store = store;
        this.memory = memory;
        this.out = out;
        this.sentBytes = sentBytes;
        this.encoder = new ChunkEncoder(store);
    }

    /** Reads the payload of a request and sends the response. */
    void respond(ContentFrame request, DataInputStream in) throws IOException {
        id = request.id();
        byte[] bytes = new byte[Math.min(request.length(), MAX_REQUEST)];
        in.readFully(bytes);
        in.skipNBytes(request.length() - bytes.length); // fields added by a later release
        ByteBuffer payload = ByteBuffer.wrap(bytes);
        boolean served = true;
        if (request.kind() == ContentFrame.GET_CHUNK && bytes.length >= Digests.LENGTH) {
            served = chunk(digest(payload), encoding(request, payload), request.has(ContentFrame.WAIT));
        } else if (request.kind() == ContentFrame.GET_MANIFEST && bytes.length >= Digests.LENGTH) {
            served = manifest(digest(payload));
        } else if (request.kind() == ContentFrame.GET_UPLOAD && bytes.length >= 2 * Long.BYTES) {
            served = upload(payload.getLong(), payload.getLong());
        } else {
            write(ContentFrame.UNKNOWN, 0, 0);
        }
        if (!served) {
            write(ContentFrame.NOT_HERE, 0, 0);
        }
    }

    private static Digest digest(ByteBuffer payload) {
        byte[] hash = new byte[Digests.LENGTH];
        payload.get(hash);
        return Digests.from(hash);
    }

    private static ChunkEncoding encoding(ContentFrame request, ByteBuffer payload) {
        List<Digest> bases = new ArrayList<>();
        while (payload.remaining() >= Digests.LENGTH) {
            bases.add(digest(payload));
        }
        return request.has(ContentFrame.COMPRESSED) ? new ChunkEncoding(true, bases) : ChunkEncoding.RAW;
    }

    private boolean upload(long number, long from) throws IOException {
        Optional<byte[]> entries = store.uploadIndex().read(number, from, PAYLOAD / Chunk.ENCODED);
        if (entries.isPresent()) {
            send(entries.get(), 0, entries.get().length, ContentFrame.LAST);
        }
        return entries.isPresent();
    }

    private boolean manifest(Digest digest) throws IOException {
        return store.manifests().verify(digest) && stream(store.manifests().bytes(digest));
    }

    /** @param wait whether to wait for a chunk that has not arrived yet */
    private boolean chunk(Digest digest, ChunkEncoding readable, boolean wait) throws IOException {
        long deadline = deadline();
        for (int restarts = 0; ; ) {
            long seen = store.arriving().changes();
            Optional<ArrivingChunk> arriving =
                    store.arriving().find(digest).filter(chunk -> wait && readable.allows(chunk.encoding()));
            if (arriving.isPresent() && memory.tryAcquire()) {
                if (relay(arriving.get())) {
                    return true;
                }
                if (++restarts > ContentFrame.MAX_AGAIN
                        || store.arriving().find(digest).equals(arriving)) {
                    return false; // the incoming transfer failed too often or has stalled
                }
                write(ContentFrame.AGAIN, 0, 0);
                deadline = deadline();
            } else if (store.chunks().exists(digest)) {
                return stored(digest, readable);
            } else if (!wait || !store.arriving().awaitChange(seen, deadline)) {
                return false;
            }
        }
    }

    private long deadline() {
        return System.nanoTime() + maxWait.toNanos();
    }

    /**
     * Forwards the bytes as they arrive, and releases the permit. Returns false if the chunk did not arrive in full.
     */
    private boolean relay(ArrivingChunk chunk) throws IOException {
        try {
            int flags = ContentFrame.flags(chunk.encoding());
            int sent = 0;
            while (true) {
                int available = chunk.awaitMore(sent, deadline());
                if (chunk.isVerified()) {
                    send(chunk.bytes(), sent, chunk.filled(), flags | ContentFrame.LAST);
                    return true;
                }
                if (available == sent) {
                    return false;
                }
                send(chunk.bytes(), sent, available, flags);
                sent = available;
            }
        } finally {
            memory.release();
        }
    }

    private boolean stored(Digest digest, ChunkEncoding readable) throws IOException {
        ChunkEncoding tried = encoder.next(readable);
        if (tried.compressed() && memory.tryAcquire()) {
            try {
                return encoded(digest, tried);
            } finally {
                memory.release();
            }
        }
        return stream(store.chunks().open(digest));
    }

    private boolean encoded(Digest digest, ChunkEncoding tried) throws IOException {
        Optional<byte[]> chunk = store.chunks().read(digest);
        if (chunk.isEmpty()) {
            return false;
        }
        ChunkEncoder.Encoded best = encoder.encode(chunk.get(), tried);
        send(best.bytes(), 0, best.bytes().length, ContentFrame.LAST | ContentFrame.flags(best.encoding()));
        return true;
    }

    /** Sends a stream and closes it. If it is absent or fails, returns false without sending the final frame. */
    private boolean stream(Optional<? extends InputStream> source) throws IOException {
        if (source.isEmpty()) {
            return false;
        }
        try (InputStream in = source.get()) {
            int length = read(in);
            for (; length == PAYLOAD; length = read(in)) {
                write(ContentFrame.DATA, 0, length);
            }
            if (length >= 0) {
                write(ContentFrame.DATA, ContentFrame.LAST, length);
            }
            return length >= 0;
        }
    }

    /** Reads the next payload, and returns its length, or -1 after a failure. */
    private int read(InputStream in) {
        try {
            return in.readNBytes(frame, ContentFrame.HEAD, PAYLOAD);
        } catch (IOException e) {
            LOG.debug("Cannot read the content that another host requested", e);
            return -1;
        }
    }

    /** Sends the bytes in one or more frames. Only the last one can carry the {@code LAST} flag. */
    private void send(byte[] bytes, int from, int to, int flags) throws IOException {
        int at = from;
        do {
            int length = Math.min(PAYLOAD, to - at);
            System.arraycopy(bytes, at, frame, ContentFrame.HEAD, length);
            at += length;
            write(ContentFrame.DATA, at == to ? flags : flags & ~ContentFrame.LAST, length);
        } while (at < to);
    }

    private void write(int kind, int flags, int length) throws IOException {
        ContentFrame.write(out, frame, kind, flags, id, length);
        sentBytes.add(length);
    }
}
