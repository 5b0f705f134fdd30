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
 * The body of a request, straight from the container. It remembers on the request that it broke off, so that a client
 * who went away is told from a module that failed.
 */
public final class RequestBody extends BulkInputStream {
    private static final Logger LOG = LoggerFactory.getLogger(RequestBody.class);
    private static final String BROKEN = "org.bowline.rest.broken";

    /** Longer than this nobody takes to send a body of JSON, except to keep a thread busy. */
    private static final Duration LONGEST = Duration.ofSeconds(10);

    /** Of a sender for whom a thread waits. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(5);

    private final HttpServletRequest request;
    private final InputStream in;

    RequestBody(HttpServletRequest request) throws IOException {
        this.request = request;
        this.in = request.getInputStream();
    }

    /** Whether the body of that request broke off. */
    static boolean broken(HttpServletRequest request) {
        return request.getAttribute(BROKEN) != null;
    }

    /**
     * The whole body, if it has no more than so many bytes.
     *
     * @throws RefusedException {@code REQUEST_TOO_LARGE}; {@code REQUEST_TOO_SLOW} if it takes too long, or too many of
     *     this client's do already
     */
    static byte[] read(HttpServletRequest request, int most) throws IOException {
        RequestBody in = new RequestBody(request);
        int length = request.getContentLength();
        if (length >= 0 && length <= most && in.available() >= length) {
            return in.readNBytes(length); // nobody waits for it
        }
        if (!BodyReadLimiter.ALL.enter(request)) {
            throw new RefusedException(Refusal.REQUEST_TOO_SLOW, "Other bodies are waited for already");
        }
        Object attribute = request.getAttribute(Client.CONNECTION);
        Duration usual = attribute instanceof Client.Connection connection
                ? connection.idleTimeout(LONGEST_SILENCE)
                : Duration.ZERO;
        try {
            byte[] body = read(in, most);
            if (attribute instanceof Client.Connection connection) {
                connection.idleTimeout(usual);
            }
            return body;
        } finally {
            BodyReadLimiter.ALL.leave(request);
        }
    }

    private static byte[] read(InputStream in, int most) throws IOException {
        byte[] body = new byte[most + 1];
        long end = System.nanoTime() + LONGEST.toNanos();
        int length = 0;
        for (int read = 0; read >= 0 && length < body.length; length += Math.max(0, read)) {
            if (System.nanoTime() - end > 0) {
                throw new RefusedException(
                        Refusal.REQUEST_TOO_SLOW,
                        "The body had " + length + " bytes after " + LONGEST.toSeconds() + " s");
            }
            read = in.read(body, length, body.length - length);
        }
        if (length > most) {
            throw new RefusedException(Refusal.REQUEST_TOO_LARGE, "The body has more than " + most + " bytes");
        }
        return Arrays.copyOf(body, length);
    }

    /**
     * Sends the answer, then reads what is still on its way; for some 10 seconds, and as long as one read may take.
     * Most clients send a whole body before they look at the answer, and a connection that is closed under unread bytes
     * takes the answer with it (RFC 9112, section 9.6), or the request that the client sends next. Who waits for
     * {@code 100 Continue} has sent nothing.
     */
    public static void linger(HttpServletRequest request, HttpServletResponse response) {
        if (request.getHeader("Expect") != null || !BodyReadLimiter.ALL.enter(request)) {
            return;
        }
        long end = System.nanoTime() + LONGEST.toNanos();
        try {
            response.flushBuffer();
            drain(request.getInputStream(), end);
        } catch (IOException e) {
            LOG.debug("Who was answered sends and reads no more: {}", e.toString());
        } finally {
            BodyReadLimiter.ALL.leave(request);
        }
    }

    /** Reads to the end, or until that nanoTime. */
    static void drain(InputStream in, long end) throws IOException {
        byte[] buffer = new byte[16 << 10];
        int read;
        do {
            read = in.read(buffer);
        } while (read >= 0 && System.nanoTime() - end < 0);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return in.read(bytes, offset, length);
        } catch (IOException e) {
            request.setAttribute(BROKEN, Boolean.TRUE);
            throw e;
        }
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }
}
