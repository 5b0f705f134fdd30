package org.bowline.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.io.BulkInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The body of a request, read directly from the container. A read failure is recorded in a request attribute, so that a
 * disconnected client can be distinguished from a failure in a module.
 */
public final class RequestBody extends BulkInputStream {
    private static final Logger LOG = LoggerFactory.getLogger(RequestBody.class);
    private static final String BROKEN = "org.bowline.rest.broken";

    /** The time limit for receiving a JSON body. A slower client is probably trying to tie up a thread. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    /** The idle timeout while a thread is blocked reading a body. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

    private final HttpServletRequest request;
    private final InputStream in;

    RequestBody(HttpServletRequest request) throws IOException {
        this.request = request;
        this.in = request.getInputStream();
    }

    /** Returns whether an attempt to read the request body has failed. */
    static boolean broken(HttpServletRequest request) {
        return request.getAttribute(BROKEN) != null;
    }

    /**
     * Reads the whole body, up to {@code maxBytes}.
     *
     * @throws RefusedException {@code REQUEST_TOO_LARGE}, or {@code REQUEST_TOO_SLOW} if the body takes too long or the
     *     client already has too many slow requests
     */
    static byte[] read(HttpServletRequest request, int maxBytes) throws IOException {
        RequestBody in = new RequestBody(request);
        int length = request.getContentLength();
        if (length >= 0 && length <= maxBytes && in.available() >= length) {
            return in.readNBytes(length); // already received, so this does not block
        }
        if (!BodyReadLimiter.ALL.enter(request)) {
            throw new RefusedException(
                    Refusal.REQUEST_TOO_SLOW, "The server is already waiting for too many request bodies");
        }
        try {
            Runnable restoreTimeout = shortenIdleTimeout(request);
            byte[] body = read(in, maxBytes);
            restoreTimeout.run();
            return body;
        } finally {
            BodyReadLimiter.ALL.leave(request);
        }
    }

    /** Returns a task that restores the connection's previous timeout. */
    private static Runnable shortenIdleTimeout(HttpServletRequest request) {
        if (!(request.getAttribute(Client.CONNECTION) instanceof Client.Connection connection)) {
            return () -> {};
        }
        Duration previous = connection.idleTimeout(IDLE_TIMEOUT);
        return () -> connection.idleTimeout(previous);
    }

    private static byte[] read(InputStream in, int maxBytes) throws IOException {
        byte[] body = new byte[maxBytes + 1];
        long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
        int length = 0;
        for (int read = 0; read >= 0 && length < body.length; length += Math.max(0, read)) {
            if (System.nanoTime() - deadline > 0) {
                throw new RefusedException(
                        Refusal.REQUEST_TOO_SLOW,
                        "The request body was incomplete, with " + length + " bytes received after "
                                + READ_TIMEOUT.toSeconds() + " s");
            }
            read = in.read(body, length, body.length - length);
        }
        if (length > maxBytes) {
            throw new RefusedException(
                    Refusal.REQUEST_TOO_LARGE, "The request body is larger than " + maxBytes + " bytes");
        }
        return Arrays.copyOf(body, length);
    }

    /**
     * Flushes the response, then discards the rest of the request body. This takes up to 10 seconds, plus the time for
     * one read. Most clients send the whole body before they read the response. If a connection is closed with unread
     * data, the response (RFC 9112, section 9.6) or the client's next request can be lost. A client that is waiting for
     * {@code 100 Continue} has sent no body, so there is nothing to discard.
     */
    public static void linger(HttpServletRequest request, HttpServletResponse response) {
        if (request.getHeader("Expect") != null || !BodyReadLimiter.ALL.enter(request)) {
            return;
        }
        long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
        try {
            response.flushBuffer();
            Runnable restoreTimeout = shortenIdleTimeout(request);
            drain(request.getInputStream(), deadline);
            restoreTimeout.run();
        } catch (IOException e) {
            LOG.debug("Cannot discard the rest of a request body: {}", e.toString());
        } finally {
            BodyReadLimiter.ALL.leave(request);
        }
    }

    /** Discards input until the stream ends or the deadline passes. The deadline is a {@code nanoTime} value. */
    static void drain(InputStream in, long deadline) throws IOException {
        byte[] buffer = new byte[16 << 10];
        int read;
        do {
            read = in.read(buffer);
        } while (read >= 0 && System.nanoTime() - deadline < 0);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return in.read(bytes, offset, length);
        } catch (IOException e) {
            request.setAttribute(BROKEN, true);
            throw e;
        }
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }
}
