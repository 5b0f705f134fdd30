package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

class HttpsListenerTest {
    @TempDir
    Path data;

    private final TestIdentity identity = new TestIdentity();
    private final AtomicReference<Dictionary<?, ?>> pushed = new AtomicReference<>();

    private final JettyTuning tuning = new JettyTuning();
    private ServerKeys keys;

    private HttpsListener listener() throws IOException {
        Configuration configuration = fake(Configuration.class, (method, args) -> {
            pushed.set(args == null ? null : (Dictionary<?, ?>) args[0]);
            return method.equals("delete") ? null : true;
        });
        ConfigurationAdmin admin = fake(ConfigurationAdmin.class, (method, args) -> configuration);
        keys = new ServerKeys(TestHost.linkable("edge-1", data), identity, tuning);
        return new HttpsListener(admin, keys);
    }

    private interface Stub {
        Object to(String method, Object[] args);
    }

    private static <T> T fake(Class<T> type, Stub stub) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> stub.to(method.getName(), args)));
    }

    private String pushed(String key) {
        return String.valueOf(pushed.get().get(key));
    }

    @Test
    void listensOnlyForHttpsOnTheConfiguredAddress() throws Exception {
        listener().start(TestRestSettings.fresh(5443));

        assertThat(pushed("org.apache.felix.http.name")).isEqualTo("bowline");
        assertThat(pushed("org.apache.felix.http.enable")).isEqualTo("false");
        assertThat(pushed("org.apache.felix.https.enable")).isEqualTo("true");
        assertThat(pushed("org.osgi.service.http.port.secure")).isEqualTo("5443");
        assertThat(pushed("org.apache.felix.http.host")).isEqualTo("127.0.0.1");
        assertThat((String[]) pushed.get().get("org.apache.felix.https.jetty.protocols.included"))
                .containsExactly("TLSv1.3");
    }

    @Test
    void stopsListeningWhenDeactivated() throws Exception {
        HttpsListener listener = listener();
        listener.start(TestRestSettings.fresh(5443));

        listener.stop();

        assertThat(pushed.get()).isNull();
    }

    @Test
    void theKeyFileIsPrivateAndSurvivesARestart() throws Exception {
        listener().start(TestRestSettings.fresh(5443));
        Path keys = Path.of(pushed("org.apache.felix.https.keystore"));
        String password = pushed("org.apache.felix.https.keystore.password");
        byte[] first = Files.readAllBytes(keys);

        listener().start(TestRestSettings.fresh(5443));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)))
                .isEqualTo("rw-------");
        assertThat(Files.readAllBytes(keys)).isEqualTo(first);
        assertThat(pushed("org.apache.felix.https.keystore.password")).isEqualTo(password);
    }

    @Test
    void recreatesADamagedKeyFile() throws Exception {
        listener().start(TestRestSettings.fresh(5443));
        Path keys = Path.of(pushed("org.apache.felix.https.keystore"));
        for (Path file : List.of(keys, Path.of(keys + ".copy"))) {
            Files.write(file, new byte[100]);
        }

        listener().start(TestRestSettings.fresh(5443));

        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(keys)) {
            store.load(in, pushed("org.apache.felix.https.keystore.password").toCharArray());
        }
        assertThat(store.getCertificate("host")).isEqualTo(identity.certificate());
    }

    @Test
    void usesTheHostsOwnKeyForAnyHostName() throws Exception {
        try (Tls tls = new Tls()) {
            try (SSLSocket socket = tls.connect("TLSv1.3")) {
                socket.startHandshake();
                assertThat(socket.getSession().getPeerCertificates()[0]).isEqualTo(identity.certificate());

                String response = send(socket, "GET /hello HTTP/1.1\r\nHost: 192.0.2.99:5080\r\n");

                assertThat(response).startsWith("HTTP/1.1 200").contains("hello");
                assertThat(response).doesNotContain("Server:");
            }
        }
    }

    @Test
    void servesTheSitesCertificateWithoutClosingConnectionsAndAfterARestart() throws Exception {
        try (Tls tls = new Tls();
                SSLSocket before = tls.connect("TLSv1.3")) {
            before.startHandshake();

            keys.install(TestPem.of("edge.crt", "ca.crt", "edge.key"));

            assertThat(tls.chain())
                    .hasSize(2)
                    .isEqualTo(keys.site().orElseThrow().chain());
            assertThat(send(before, "GET /hello HTTP/1.1\r\nHost: a\r\n")).startsWith("HTTP/1.1 200");
        }
        try (Tls tls = new Tls()) {
            assertThat(tls.chain()).hasSize(2);
            keys.remove();
            assertThat(tls.chain()).containsExactly(identity.certificate());
        }
    }

    @Test
    void sendsJettysOwnErrorsAsProblems() throws Exception {
        try (Tls tls = new Tls();
                SSLSocket socket = tls.connect("TLSv1.3")) {
            String header = "X-Long: " + "a".repeat(40_000) + "\r\n";

            String response = send(socket, "GET /hello HTTP/1.1\r\nHost: a\r\n" + header);

            assertThat(response).startsWith("HTTP/1.1 431").contains("request-too-large");
            assertThat(response).contains("application/problem+json").doesNotContain("<html");
        }
    }

    @Test
    void rejectsOlderTlsVersions() throws Exception {
        try (Tls tls = new Tls();
                SSLSocket socket = tls.connect("TLSv1.2")) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLException.class);
        }
    }

    @Test
    void redirectsPlainHttpOnlyToThisHostAndServesNothing() throws Exception {
        tuning.redirectTo("edge-1"::equals);
        try (Tls tls = new Tls()) {
            String address = "https://127.0.0.1:" + tls.port();
            Map<String, String> locations = Map.of(
                    "GET /hello?a=%20 HTTP/1.1\r\nHost: edge-1:8443", "https://edge-1:8443/hello?a=%20",
                    "POST /hello HTTP/1.1\r\nHost: edge-1", "https://edge-1:" + tls.port() + "/hello",
                    "GET /hello HTTP/1.1\r\nHost: evil.example:443", address + "/hello",
                    "GET https://evil.example/hello HTTP/1.1\r\nHost: evil.example", address + "/hello",
                    "GET /hello HTTP/1.0\r\nX-Forwarded-Proto: https", address + "/hello");
            for (var expected : locations.entrySet()) {
                try (Socket plain = new Socket("127.0.0.1", tls.port())) {
                    assertThat(send(plain, expected.getKey() + "\r\n"))
                            .startsWith("HTTP/1.1 307")
                            .contains("\r\nLocation: " + expected.getValue() + "\r\n");
                }
            }
        }
    }

    @Test
    void connectionsStillCountAfterTheirProtocolIsDetected() throws Exception {
        try (Tls tls = new Tls();
                IdleConnections idle = new IdleConnections(tls.port());
                SSLSocket first = tls.connect("TLSv1.3")) {
            first.startHandshake();
            first.setSoTimeout(20_000); // less than the idle timeout

            idle.fill(0, 1);
            idle.fill(); // only other addresses can evict a connection during its grace period

            assertThat(first.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void idleConnectionsDoNotBlockNewClients() throws Exception {
        try (Tls tls = new Tls();
                IdleConnections idle = new IdleConnections(tls.port())) {
            idle.fill();

            try (SSLSocket socket = tls.connect("TLSv1.3")) {
                assertThat(send(socket, "GET /hello HTTP/1.1\r\nHost: a\r\n")).contains("hello");
            }
        }
    }

    @Test
    void anAuthenticatedConnectionIsNotEvicted() throws Exception {
        try (Tls tls = new Tls();
                IdleConnections idle = new IdleConnections(tls.port());
                SSLSocket socket = tls.connect("TLSv1.3")) {
            String signedIn = "GET /hello?anna HTTP/1.1\r\nHost: a\r\n\r\n";
            socket.getOutputStream().write(signedIn.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo('H');

            idle.fill();

            assertThat(send(socket, "GET /hello HTTP/1.1\r\nHost: a\r\n")).contains("hello");
        }
    }

    /** Opens more idle connections than the limit allows, from several addresses. */
    private static final class IdleConnections implements AutoCloseable {
        private final int port;
        private final List<Socket> open = new ArrayList<>();

        IdleConnections(int port) {
            this.port = port;
        }

        void fill() throws IOException {
            fill(100, 8);
        }

        /** Connects from the given number of loopback addresses, starting after 127.0.0.{@code offset}. */
        void fill(int offset, int addresses) throws IOException {
            for (int i = 0; i < 2 * ConnectionCap.MAX_ANONYMOUS; i++) {
                Socket socket = new Socket();
                open.add(socket);
                socket.bind(new InetSocketAddress("127.0.0." + (offset + 1 + i % addresses), 0));
                socket.connect(new InetSocketAddress("127.0.0.1", port));
            }
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    private static String send(Socket socket, String head) throws IOException {
        socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        try (InputStream in = socket.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A Jetty server built from the listener's configuration, just as Felix would build it. */
    private final class Tls implements AutoCloseable {
        private final Server server = new Server();

        Tls() throws Exception {
            listener().start(TestRestSettings.fresh(5443));
            SslContextFactory.Server ssl = new SslContextFactory.Server();
            ssl.setKeyStorePath(pushed("org.apache.felix.https.keystore"));
            ssl.setKeyStoreType(pushed("org.apache.felix.https.keystore.type"));
            ssl.setKeyStorePassword(pushed("org.apache.felix.https.keystore.password"));
            ssl.setIncludeProtocols("TLSv1.3");
            HttpConfiguration http = new HttpConfiguration();
            http.setSendServerVersion(false);
            http.setRequestHeaderSize(16 << 10);
            http.addCustomizer(new SecureRequestCustomizer());
            var connector = new ServerConnector(
                    server, new SslConnectionFactory(ssl, "http/1.1"), new HttpConnectionFactory(http));
            connector.setHost("127.0.0.1");
            server.addConnector(connector);
            ServletContextHandler context = new ServletContextHandler("/");
            context.addServlet(new ServletHolder(new Hello()), "/hello");
            server.setHandler(context);
            server.start();
            tuning.createConnector(server);
        }

        int port() {
            return ((ServerConnector) server.getConnectors()[0]).getLocalPort();
        }

        List<Certificate> chain() throws Exception {
            try (SSLSocket socket = connect("TLSv1.3")) {
                return List.of(socket.getSession().getPeerCertificates());
            }
        }

        SSLSocket connect(String protocol) throws Exception {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAll()}, null);
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port());
            socket.setEnabledProtocols(new String[] {protocol});
            return socket;
        }

        @Override
        public void close() throws Exception {
            server.stop();
        }
    }

    private static final class Hello extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            if (request.getQueryString() != null) {
                ((Client.Connection) request.getAttribute(Client.CONNECTION)).signedIn(request.getQueryString());
            }
            response.getWriter().write("hello");
        }
    }

    private static final class TrustAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
