package org.bowline.rest.http;

import java.nio.ByteBuffer;
import org.bowline.api.Refusal;
import org.bowline.spi.rest.ApiJson;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Handles the errors that Jetty raises before a request reaches a servlet. They are rendered as problem responses,
 * never as HTML pages with a cause or stack trace. A 404 under the REST path becomes a 503, because it means that the
 * servlet is briefly unavailable while a module is being replaced.
 */
final class ProblemPages extends ErrorHandler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (response.getStatus() == 404 && Request.getPathInContext(request).startsWith(RestContext.PATH + "/")) {
            response.setStatus(503);
            response.getHeaders().put(HttpHeader.RETRY_AFTER, 1);
        }
        Problem problem = problem(response.getStatus());
        if (request.getAttribute(ERROR_EXCEPTION) instanceof HttpsRedirect.Redirect redirect) {
            response.setStatus(307);
            response.getHeaders().put(HttpHeader.LOCATION, redirect.location);
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
            problem = Problem.of(Refusal.REQUEST_INVALID, "This port serves only HTTPS. Use " + redirect.location)
                    .withStatus(response.getStatus());
        }
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, Problem.MEDIA_TYPE);
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.getHeaders().put("X-Content-Type-Options", "nosniff");
        response.write(true, ByteBuffer.wrap(ApiJson.bytes(problem)), callback);
        return true;
    }

    private static Problem problem(int status) {
        Refusal refusal = switch (status) {
            case 404 -> Refusal.NOT_FOUND;
            case 405 -> Refusal.METHOD_NOT_ALLOWED;
            case 413, 414, 431 -> Refusal.REQUEST_TOO_LARGE;
            case 503 -> Refusal.STARTING;
            default -> status < 500 ? Refusal.REQUEST_INVALID : Refusal.INTERNAL;
        };
        return Problem.of(refusal, "HTTP status " + status).withStatus(status);
    }
}
