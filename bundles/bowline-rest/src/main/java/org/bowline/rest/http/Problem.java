package org.bowline.rest.http;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.spi.rest.ApiJson;

/**
 * The HTTP encoding of a {@link org.bowline.api.Reason}: RFC 9457's {@code application/problem+json}, extended with a
 * suggested fix.
 *
 * @param type {@code urn:bowline:problem:} followed by the refusal code
 * @param title a human-readable summary, which is the same for every problem of this type
 * @param status the HTTP status
 * @param detail the specific cause of this occurrence
 * @param fix how to resolve the problem
 */
@JsonPropertyOrder({"type", "title", "status", "detail", "fix"})
public record Problem(String type, String title, int status, String detail, String fix) {
    /** The prefix of every problem type. */
    public static final String PREFIX = "urn:bowline:problem:";

    /** The media type of a problem response. */
    public static final String MEDIA_TYPE = "application/problem+json";

    /** Creates the problem for a refusal type. */
    public static Problem of(RefusalType refusal, String detail) {
        return new Problem(PREFIX + refusal.code(), refusal.title(), refusal.status(), detail, refusal.fix());
    }

    /** Creates the problem for a refusal. */
    public static Problem of(RefusedException refused) {
        return of(refused.refusal(), refused.detail());
    }

    /** Returns a copy with a different HTTP status, for protocols that require a specific status code. */
    public Problem withStatus(int other) {
        return new Problem(type, title, other, detail, fix);
    }

    /** Sends this problem as the response. Does nothing if the response is already committed. */
    public void send(HttpServletResponse response) throws IOException {
        if (response.isCommitted()) {
            return;
        }
        response.resetBuffer();
        response.setStatus(status);
        response.setContentType(MEDIA_TYPE);
        if (status == HttpServletResponse.SC_UNAUTHORIZED) {
            response.setHeader("WWW-Authenticate", "Bearer realm=\"bowline\"");
        } else if (status == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
            response.setHeader("Retry-After", "1");
        }
        byte[] body = ApiJson.bytes(this);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
