package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.bowline.api.rest.RemoteShell;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/shell}: carries one command of {@code bin/bowline --host}. Request and response flow at the same time.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/shell")
public final class ShellServlet extends ApiServlet {
    private final RemoteShell shell;

    @Activate
    public ShellServlet(@Reference RemoteShell shell) {
        this.shell = shell;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/shell", Role.ADMIN, this::run).withBody());
    }

    private void run(Exchange exchange) throws IOException {
        HttpServletResponse response = exchange.response();
        response.setContentType("application/octet-stream");
        response.setHeader("Connection", "close");
        response.flushBuffer();
        shell.serve(
                whileSignedIn(exchange),
                response.getOutputStream(),
                exchange.client().name(),
                exchange.request().getRemoteAddr());
    }

    /** A client sends something every few seconds, so a revoked token soon ends a command that follows a log. */
    private static InputStream whileSignedIn(Exchange exchange) throws IOException {
        return new FilterInputStream(exchange.input()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return exchange.client().alive().getAsBoolean() ? super.read(bytes, offset, length) : -1;
            }
        };
    }
}
