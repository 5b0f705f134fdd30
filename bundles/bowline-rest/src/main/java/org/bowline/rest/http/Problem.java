package org.bowline.rest.http;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.spi.rest.ApiJson;

/**
 * A refusal as HTTP tells it: RFC 9457 {@code application/problem+json}, with what to do about it.
 *
 * @param type {@code urn:bowline:problem:} and the refusal's name
 * @param title one sentence for people, the same each time
 * @param status the HTTP status
 * @param detail what exactly was wrong
 * @param fix what to do about it
 */
@JsonPropertyOrder({"type", "title", "status", "detail", "fix"})
public record Problem(String type, String title, int status, String detail, String fix) {
    /** What every type begins with. */
    public static final String PREFIX = "urn:bowline:problem:";

    /** The media type. */
    public static final String MEDIA_TYPE = "application/problem+json";

    /** The problem that tells this refusal. */
    public static Problem of(RefusalType refusal, String detail) {
        return new Problem(PREFIX + refusal.code(), refusal.title(), refusal.status(), detail, refusal.fix());
    }

    /** The problem that tells this refusal. */
    public static Problem of(RefusedException refused) {
        return of(refused.refusal(), refused.detail());
    }

    /** The same with another HTTP status, where a protocol asks for it. */
    public Problem withStatus(int other) {
        return new Problem(type, title, other, detail, fix);
    }

    /** Answers it; no effect if the answer has already begun. */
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
