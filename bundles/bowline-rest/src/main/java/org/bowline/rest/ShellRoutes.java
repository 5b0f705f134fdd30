package org.bowline.rest;

import jakarta.servlet.http.HttpServletResponse;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.bowline.api.rest.RemoteShell;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves {@code /api/v1/shell}, which runs one command for {@code bin/bowline --host}. The request and the response are
 * streamed concurrently.
 */
@Component
@RoutePaths("/shell")
public final class ShellRoutes implements Routes {
    private final RemoteShell shell;

    @Activate
    public ShellRoutes(@Reference RemoteShell shell) {
        this.shell = shell;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/shell", Role.VIEWER, exchange -> run(ServletExchange.of(exchange)))
                .describedAs("Runs one command for bowline --host. Each command requires the role of its REST"
                        + " equivalent. The request and the response are concurrent streams of frames.")
                .withBody("application/octet-stream")
                .returns(200, "application/octet-stream"));
    }

    private void run(ServletExchange exchange) throws IOException {
        HttpServletResponse response = exchange.response();
        response.setStatus(HttpServletResponse.SC_OK);
        response.setContentType("application/octet-stream");
        response.setHeader("Connection", "close");
        response.flushBuffer();
        shell.serve(
                        whileSignedIn(exchange),
                        response.getOutputStream(),
                        exchange.actor().name(),
                        exchange.role().label(),
                        exchange.remoteAddress())
                .ifPresent(exchange.client().forbidden());
    }

    /**
     * Ends the input once the client's credentials are revoked. Clients send data every few seconds, so even a command
     * that follows a log stops promptly.
     */
    private static InputStream whileSignedIn(ServletExchange exchange) throws IOException {
        return new FilterInputStream(exchange.input()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return exchange.client().alive().getAsBoolean() ? super.read(bytes, offset, length) : -1;
            }
        };
    }
}
