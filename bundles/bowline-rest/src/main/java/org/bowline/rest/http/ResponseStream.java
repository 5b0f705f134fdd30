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
 * Streams a potentially large response body without blocking a thread on a slow client. The container calls back, from
 * one thread at a time, whenever the connection can accept more data.
 */
final class ResponseStream implements WriteListener {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseStream.class);
    private static final int BUFFER = 64 << 10;

    private final InputStream in;
    private final AsyncContext async;
    private final ServletOutputStream out;
    private final byte[] buffer;
    private int filled; // buffered bytes that have not been written yet
    private long remaining; // bytes that have not been read yet

    private ResponseStream(ServletExchange exchange, InputStream in, long length) throws IOException {
        this.in = in;
        this.remaining = length;
        this.buffer = new byte[(int) Math.min(BUFFER, length)];
        fill(); // read early, while a failure can still be sent as an error response
        this.out = exchange.response().getOutputStream();
        this.async = exchange.request().startAsync();
    }

    /**
     * Starts sending {@code length} bytes and returns immediately. The input is closed when the last byte has been
     * sent, when the client disconnects, or when this method throws.
     */
    static void send(ServletExchange exchange, InputStream in, long length) throws IOException {
        ResponseStream stream;
        try {
            stream = new ResponseStream(exchange, in, length);
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
        stream.async.setTimeout(0); // rely on the connection's idle timeout
        stream.out.setWriteListener(stream);
    }

    private void fill() throws IOException {
        filled = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining));
        remaining -= filled;
        if (filled < buffer.length && remaining > 0) {
            throw new EOFException("the response body ended " + remaining + " bytes early");
        }
    }

    @Override
    public void onWritePossible() throws IOException {
        while (out.isReady()) {
            if (filled == 0 && remaining > 0 && !refill()) {
                return;
            }
            if (filled == 0) {
                end();
                return;
            }
            int length = filled;
            filled = 0;
            out.write(buffer, 0, length); // the buffer can be reused once isReady() returns true
        }
    }

    /**
     * Reads the next block. If that fails, the response is shorter than its Content-Length, so Jetty closes the
     * connection.
     */
    private boolean refill() {
        try {
            fill();
            return true;
        } catch (IOException e) {
            LOG.error("Aborting a response because the rest of its body cannot be read", e);
            end();
            return false;
        }
    }

    @Override
    public void onError(Throwable cause) {
        LOG.debug("The client disconnected during a response", cause);
        end();
    }

    private void end() {
        try {
            in.close();
        } catch (IOException e) {
            LOG.debug("Cannot close the source of a response body", e);
        }
        try {
            async.complete();
        } catch (IllegalStateException e) {
            LOG.debug("The container has already completed the response", e);
        }
    }
}
