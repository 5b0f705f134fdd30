package org.bowline.rest.http;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bytes of an answer that may be long. No thread waits for a slow reader: the container calls back whenever the
 * connection takes more, by one thread at a time.
 */
final class AnswerStream implements WriteListener {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerStream.class);
    private static final int BUFFER = 64 << 10;

    private final InputStream in;
    private final AsyncContext async;
    private final ServletOutputStream out;
    private final byte[] buffer;
    private int filled; // bytes in the buffer that nobody was given yet
    private long left; // bytes that were not read yet

    private AnswerStream(ServletExchange exchange, InputStream in, long length) throws IOException {
        this.in = in;
        this.left = length;
        this.buffer = new byte[(int) Math.min(BUFFER, length)];
        fill(); // while a failure can still be told
        this.out = exchange.response().getOutputStream();
        this.async = exchange.request().startAsync();
    }

    /**
     * Begins to send so many bytes and returns; they are closed when the last is sent, when the reader goes away, or
     * when this throws.
     */
    static void send(ServletExchange exchange, InputStream in, long length) throws IOException {
        AnswerStream stream;
        try {
            stream = new AnswerStream(exchange, in, length);
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
        stream.async.setTimeout(0); // the connection's own counts
        stream.out.setWriteListener(stream);
    }

    private void fill() throws IOException {
        filled = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
        left -= filled;
        if (filled < buffer.length && left > 0) {
            throw new EOFException("it ends " + left + " bytes early");
        }
    }

    @Override
    public void onWritePossible() throws IOException {
        while (out.isReady()) {
            if (filled == 0 && left > 0 && !refill()) {
                return;
            }
            if (filled == 0) {
                end();
                return;
            }
            int length = filled;
            filled = 0;
            out.write(buffer, 0, length); // the buffer is free again when out is ready again
        }
    }

    /** If it cannot, what was sent is shorter than announced, so Jetty closes. */
    private boolean refill() {
        try {
            fill();
            return true;
        } catch (IOException e) {
            LOG.error("An answer broke off, as the rest of it cannot be read", e);
            end();
            return false;
        }
    }

    @Override
    public void onError(Throwable gone) {
        LOG.debug("The reader went away", gone);
        end();
    }

    private void end() {
        try {
            in.close();
        } catch (IOException e) {
            LOG.debug("What was read to its end does not close", e);
        }
        try {
            async.complete();
        } catch (IllegalStateException e) {
            LOG.debug("The container ended this answer first", e);
        }
    }
}
