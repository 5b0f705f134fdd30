package org.bowline.monitoring.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Reason;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.testkit.AwaitDefaults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertReceiversTest {
    private static final AlertMessage MESSAGE = new AlertMessage(
            "$(b) is off", "a", "g", Instant.EPOCH, List.of(Alert.firing("test", "s", "b is off", new Reason("", ""))));
    private static final Duration SHORT = Duration.ofMillis(200);

    @AutoClose
    private final ConnectionDeadlines deadlines = new ConnectionDeadlines("bowline-test");

    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private HttpServer server;
    private volatile int status = 204;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().get("Authorization") + " " + body);
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void post(String path) throws IOException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + path;
        new WebhookReceiver(url, "s3/cr?t", "", AwaitDefaults.LIMIT).deliver(MESSAGE);
    }

    private void run(String script, boolean allowed, Duration limit) throws IOException {
        Path program = Files.writeString(folder.resolve("program"), "#!/bin/sh\ncd " + folder + "\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        new CommandReceiver(program.toString(), allowed, limit, deadlines).deliver(MESSAGE);
    }

    @Test
    void theTokenIsInTheHeaderOrInTheUrl() throws IOException {
        post("/hook");
        post("/hooks/{token}");

        assertThat(requests.get(0)).startsWith("/hook [Bearer s3/cr?t] {\"text\":\"$(b) is off\",\"host\":\"a\"");
        assertThat(requests.get(1)).startsWith("/hooks/s3/cr%3Ft null {");
    }

    @Test
    void aTokenThatIsInvalidInAHeaderIsNotLeaked() {
        AlertReceiver webhook = new WebhookReceiver("http://127.0.0.1:1", "hunter2\r\nX: y", "", SHORT);

        assertThatThrownBy(() -> webhook.deliver(MESSAGE))
                .isInstanceOf(IOException.class)
                .hasNoCause()
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(ints = {307, 401, 404, 500})
    void anotherStatusThanSuccessFailsWithoutTheToken(int answered) {
        status = answered;

        assertThatThrownBy(() -> post("/{token}")).hasMessage("127.0.0.1 responded with status " + answered);
        assertThat(requests).hasSize(1);
    }

    @Test
    void aWebhookThatRespondsByteByByteTimesOut() throws IOException {
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture.runAsync(() -> trickle(slow), work -> new Thread(work).start());
            AlertReceiver webhook = new WebhookReceiver("http://127.0.0.1:" + slow.getLocalPort(), "", "", SHORT);

            assertThatThrownBy(() -> webhook.deliver(MESSAGE)).hasMessage("127.0.0.1 did not respond: timed out");
        }
    }

    /** Sends a response slowly: each byte arrives within the timeout, but the whole response takes far longer. */
    private static void trickle(ServerSocket server) {
        try (Socket client = server.accept()) {
            for (byte next : "HTTP/1.1 200 OK".getBytes(StandardCharsets.US_ASCII)) {
                client.getOutputStream().write(next);
                LockSupport.parkNanos(SHORT.toNanos() * 3 / 4);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aCommandRunsOnlyWhereTheHostAllowsIt() throws IOException {
        String script = "cat >json; printf %s \"$BOWLINE_ALERT_TEXT\" >text";

        assertThatThrownBy(() -> run(script, false, AwaitDefaults.LIMIT)).hasMessageContaining("system.apply is off");
        assertThat(folder.resolve("json")).doesNotExist();

        run(script, true, AwaitDefaults.LIMIT);
        assertThat(folder.resolve("json")).content().contains("\"kind\":\"test\"", "\"status\":\"firing\"");
        assertThat(folder.resolve("text")).hasContent("$(b) is off");
    }

    @Test
    void deliveryFailsIfTheCommandFailsOrHangs() {
        assertThatThrownBy(() -> run("exit 3", true, AwaitDefaults.LIMIT)).hasMessageContaining("exit code 3");
        assertThatThrownBy(() -> run("exec sleep 600", true, SHORT)).hasMessageContaining("did not finish");
    }
}
