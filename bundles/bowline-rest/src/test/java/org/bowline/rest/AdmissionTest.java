package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.rest.http.HttpsListener;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the server enforces for a module whose routes take no precautions. */
class AdmissionTest {
    @RoutePaths("/careless")
    private static final class CarelessRoutes implements Routes {
        private static final String BYTES = "application/octet-stream";
        private static final String LARGE = "x".repeat(1 << 20);

        final AtomicInteger started = new AtomicInteger();

        @Override
        public List<Route> routes() {
            return List.of(
                    route("leader", this::count).withBody(BYTES),
                    route("any", this::count).withBody(BYTES).onAnyHost(),
                    route("undeclared", this::count),
                    route(
                            "endless",
                            exchange -> exchange.stream(BYTES, out -> {
                                while (true) {
                                    out.write(new byte[8192]);
                                }
                            })),
                    route("text", exchange -> exchange.respond("text/plain", new byte[] {'a'})),
                    route("large", exchange -> exchange.respond(LARGE)));
        }

        private static Route route(String name, Route.Handler handler) {
            return Route.of("POST", "/careless/" + name, Role.OPERATOR, handler).describedAs("A test.");
        }

        private void count(Exchange exchange) throws IOException {
            started.incrementAndGet();
            exchange.respond(exchange.input().readAllBytes().length);
        }
    }

    private final CarelessRoutes routes = new CarelessRoutes();
    private final List<Socket> sockets = new ArrayList<>();
    private TestApi api;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
        api.add(routes);
    }

    @AfterEach
    void stop() throws Exception {
        disconnect();
        api.close();
    }

    @Test
    void runningExportsDoNotBlockAResponseThatIsAlreadyInMemory() throws Exception {
        for (int i = 0; i < 8; i++) {
            assertThat(status(sendHead("operator", "endless", 0))).isEqualTo("HTTP/1.1 200");
        }

        assertThat(status(sendHead("operator", "endless", 0))).isEqualTo("HTTP/1.1 429");
        assertThat(post("operator", "text", 0).body()).isEqualTo("a");
    }

    @Test
    void bufferingAHugeBodyIsRefusedAndReleasesItsMemory() throws Exception {
        assertThat(TestApi.problem(post("operator", "any", 50 << 20))).isEqualTo("input-too-large");
        assertThat(post("operator", "any", 20_000_000).body()).isEqualTo("20000000");
    }

    @Test
    void aRouteCannotReadABodyThatItHasNotDeclared() throws Exception {
        assertThat(TestApi.problem(post("operator", "undeclared", 0))).isEqualTo("internal");
    }

    @Test
    void aBodyForTheLeaderIsNotAwaitedWhileLeadershipIsUnknown() throws Exception {
        assertThat(post("operator", "leader", 3).body()).isEqualTo("3");
        api.servlet.group = null;

        assertThat(status(sendHead("operator", "leader", 3))).isEqualTo("HTTP/1.1 503");
        assertThat(post("operator", "any", 3).body()).isEqualTo("3");
    }

    @Test
    void stalledBodiesOfOneUserLeaveThreadsForOthers() throws Exception {
        for (int i = 0; i < 8; i++) {
            sendHead("operator", "any", 1);
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> routes.started.get() == 8);

        for (int i = 0; i < HttpsListener.MAX_THREADS; i++) {
            assertThat(status(sendHead("operator", "any", 1))).isEqualTo("HTTP/1.1 429");
        }
        assertThat(status(sendHead("viewer", "any", 1))).isEqualTo("HTTP/1.1 403");
        assertThat(post("deployer", "any", 3).body()).isEqualTo("3");

        disconnect();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> post("operator", "any", 0).statusCode() == 200);
    }

    @Test
    void clientsThatDoNotReadAreDisconnectedWhenThreadsRunOut() throws Exception {
        for (int i = 0; i <= HttpsListener.MAX_THREADS; i++) {
            assertThat(status(sendHead("operator", "large", 0))).isEqualTo("HTTP/1.1 200");
        }
    }

    private HttpResponse<String> post(String role, String name, int length) throws Exception {
        return api.sendUnchecked(api.as(role, "/careless/" + name).POST(BodyPublishers.ofByteArray(new byte[length])));
    }

    private Socket sendHead(String role, String name, int length) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setSoTimeout(20_000); // Jetty closes an idle connection after 30 s
        socket.setReceiveBufferSize(4 << 10);
        socket.connect(new InetSocketAddress("127.0.0.1", api.port()));
        String head =
                "POST /api/v1/careless/%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
                        .formatted(name, TestRestSettings.token(role), length);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }

    private void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
