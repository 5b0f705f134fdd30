package org.bowline.rest.http;

import java.io.ByteArrayInputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * A response body that stays in memory until the client has read it. The total size of all such bodies is limited;
 * otherwise clients that request large responses and never read them could exhaust a small heap.
 */
final class BufferedResponse extends ByteArrayInputStream {
    static final int MAX_TOTAL = 16 << 20; // bytes
    private static final Semaphore FREE = new Semaphore(MAX_TOTAL);

    private final AtomicBoolean closed = new AtomicBoolean();
    private final int size;

    private BufferedResponse(byte[] body, int size) {
        super(body);
        this.size = size;
    }

    /**
     * Reserves memory for a body. The caller must close the result. A body larger than the limit reserves all available
     * memory.
     *
     * @throws RefusedException {@code BEING_UPDATED} if not enough memory is free; this code is used because it tells
     *     the client to retry in a second
     */
    static BufferedResponse of(byte[] body) throws RefusedException {
        int size = Math.min(body.length, MAX_TOTAL);
        if (!FREE.tryAcquire(size)) {
            throw new RefusedException(Refusal.BEING_UPDATED, "Too many large responses are waiting for slow clients");
        }
        return new BufferedResponse(body, size);
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            FREE.release(size);
        }
    }
}
