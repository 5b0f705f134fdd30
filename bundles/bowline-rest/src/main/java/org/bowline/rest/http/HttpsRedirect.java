package org.bowline.rest.http;

import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;

/**
 * Turns every request that did not arrive over TLS into a redirect to HTTPS, before any handler sees it. A customizer
 * cannot respond itself, so it throws {@link Redirect}, and {@link ProblemPages} writes the response.
 *
 * @param isOwnName whether a host name or address belongs to this host; no redirect leads anywhere else
 */
record HttpsRedirect(Predicate<String> isOwnName) implements HttpConfiguration.Customizer {

    /**
     * Sent with status 307, because browsers cache a permanent redirect, and the port may later serve something else.
     */
    static final class Redirect extends HttpException.RuntimeException {
        private static final long serialVersionUID = 1L;

        final String location;

        Redirect(String location) {
            super(HttpStatus.BAD_REQUEST_400); // Jetty accepts only an error status here
            this.location = location;
        }
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable headers) {
        if (request.getConnectionMetaData().isSecure()) {
            return request;
        }
        throw new Redirect("https://" + authority(request) + target(request.getHttpURI()));
    }

    /** Returns the host name and port that the client used. Behind a tunnel, they differ from the listener's. */
    private String authority(Request request) {
        HttpURI uri = request.getHttpURI();
        String name = uri.getHost();
        int port = Request.getLocalPort(request);
        if (name != null && name.matches("[\\w.-]+|\\[[\\p{XDigit}:.]+]") && isOwnName.test(name)) {
            return name + ":" + (uri.getPort() > 0 ? uri.getPort() : port);
        }
        return Request.getLocalAddr(request).replaceFirst("%[^]]*", "") + ":" + port; // a URL has no IPv6 zone
    }

    /** Returns the path and query. The result always starts with a slash, so it cannot extend the authority. */
    private static String target(HttpURI uri) {
        String target = uri.getPathQuery();
        return target != null && target.matches("/[!-~]*") ? target : "/";
    }
}
