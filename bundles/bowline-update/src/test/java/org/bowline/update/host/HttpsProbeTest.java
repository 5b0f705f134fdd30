package org.bowline.update.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.FileInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the probe against a server with a self-signed certificate. */
class HttpsProbeTest {
    private static final String IP = "127.0.0.1";
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    private static Path folder;

    private static SSLContext context;

    private HttpsServer server;

    @BeforeAll
    static void makeACertificate() throws Exception {
        Path store = folder.resolve("store.p12");
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "any",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=any",
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        new String(PASSWORD),
                        "-keystore",
                        store.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("keytool.log").toFile())
                .start()
                .waitFor();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = new FileInputStream(store.toFile())) {
            keys.load(in, PASSWORD);
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, PASSWORD);
        context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    @Test
    void succeedsIfTheServerReportsReady() throws Exception {
        await().until(serving(200, "{\"ready\": true}")::isRestReady);
    }

    @Test
    void failsIfTheServerIsNotReadyOrUnavailable() throws Exception {
        assertThat(serving(200, "{\"ready\": false}").isRestReady()).isFalse();
        stop();
        assertThat(serving(503, "{\"ready\": true}").isRestReady()).isFalse();
    }

    @Test
    void failsIfTheServerIsDownOrDoesNotRespond() throws Exception {
        int port;
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(IP))) {
            port = silent.getLocalPort();
            assertThat(new HttpsProbe(() -> List.of("127.77.0.9", IP), port).isRestReady())
                    .isFalse();
        }
        assertThat(new HttpsProbe(() -> List.of("127.77.0.9", IP), port).isRestReady())
                .isFalse();
    }

    private HttpsProbe serving(int status, String body) throws Exception {
        server = HttpsServer.create(new InetSocketAddress(IP, 0), 1);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/api/v1/health", exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        return new HttpsProbe(
                () -> List.of("127.77.0.9", IP), server.getAddress().getPort());
    }
}
