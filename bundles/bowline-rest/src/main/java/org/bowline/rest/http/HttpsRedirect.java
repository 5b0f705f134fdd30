package org.bowline.rest.http;

import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;

/**
 * Redirects plain HTTP requests to HTTPS before any handler sees them. A customizer cannot send a response itself, so
 * this one throws {@link Redirect}, and {@link ProblemPages} writes the response.
 *
 * @param isOwnName tests whether a host name or address belongs to this host; clients are never redirected to another
 *     host
 */
record HttpsRedirect(Predicate<String> isOwnName) implements HttpConfiguration.Customizer {

    /**
     * A redirect to HTTPS. It uses status 307, because browsers cache permanent redirects and the port may later be
     * used for something else.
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

    /**
     * Returns the host name and port that the client used. These differ from the listener's if the client connects
     * through a tunnel.
     */
    private String authority(Request request) {
        HttpURI uri = request.getHttpURI();
        String name = uri.getHost();
        int port = Request.getLocalPort(request);
        if (name != null && name.matches("[\\w.-]+|\\[[\\p{XDigit}:.]+]") && isOwnName.test(name)) {
            return name + ":" + (uri.getPort() > 0 ? uri.getPort() : port);
        }
        return Request.getLocalAddr(request).replaceFirst("%[^]]*", "") + ":" + port; // strips the IPv6 zone
    }

    /**
     * Returns the path and query. The result always starts with a slash, so it cannot be parsed as part of the
     * authority.
     */
    private static String target(HttpURI uri) {
        String target = uri.getPathQuery();
        return target != null && target.matches("/[!-~]*") ? target : "/";
    }
}
