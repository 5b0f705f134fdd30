package org.bowline.rest;

import jakarta.servlet.http.HttpServletResponse;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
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
    /**
     * How long output may continue after a revocation. This lets a client that revokes its own token see the result.
     */
    private static final Duration OUTPUT_GRACE = Duration.ofSeconds(2);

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
                .onAnyHost()
                .returns(200, "application/octet-stream"));
    }

    private void run(ServletExchange exchange) throws IOException {
        HttpServletResponse response = exchange.response();
        response.setStatus(HttpServletResponse.SC_OK);
        response.setContentType("application/octet-stream");
        response.setHeader("Connection", "close");
        response.flushBuffer();
        BooleanSupplier signedIn = exchange.client().alive();
        InputStream in = whileSignedIn(exchange.input(), signedIn);
        OutputStream out = whileSignedIn(response.getOutputStream(), signedIn, OUTPUT_GRACE);
        shell.serve(
                        in,
                        out,
                        exchange.actor().name(),
                        exchange.account(),
                        exchange.role().label(),
                        exchange.remoteAddress())
                .ifPresent(exchange.client().forbidden());
    }

    /** Ends the input once the client's credentials are revoked, even if that happens during a blocking read. */
    static InputStream whileSignedIn(InputStream request, BooleanSupplier signedIn) {
        return new FilterInputStream(request) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = signedIn.getAsBoolean() ? super.read(bytes, offset, length) : -1;
                return signedIn.getAsBoolean() ? count : -1;
            }
        };
    }

    /** Also ends the output after a revocation, because a client that is following a log may never send more input. */
    static OutputStream whileSignedIn(OutputStream response, BooleanSupplier signedIn, Duration grace) {
        return new FilterOutputStream(response) {
            private boolean revoked;
            private long deadline; // nanoTime

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!revoked && !signedIn.getAsBoolean()) {
                    revoked = true;
                    deadline = System.nanoTime() + grace.toNanos();
                }
                if (revoked && System.nanoTime() - deadline >= 0) {
                    throw new IOException("the client's credentials were revoked");
                }
                response.write(bytes, offset, length);
            }
        };
    }
}
