package org.bowline.itests.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bowline.base.json.Json;
import org.bowline.base.release.Pem;
import org.bowline.itests.ExternalProgram;

/** An admission webhook that denies every request. It runs in this JVM, because busybox cannot serve TLS. */
final class DenyingWebhook implements AutoCloseable {
    static final String MESSAGE = "denied-by-the-test";
    private static final String PASSWORD = "webhook";

    private final HttpsServer server;
    private final Map<String, String> variables;

    DenyingWebhook(Lab lab) throws IOException, GeneralSecurityException {
        String address = lab.address(1);
        Path file = lab.directory().resolve("webhook.p12");
        List<String> keytool = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString()));
        String options = "-genkeypair -alias webhook -keyalg EC -dname CN=webhook -storepass %s -ext san=ip:%s";
        keytool.addAll(List.of(options.formatted(PASSWORD, address).split(" ")));
        ExternalProgram.capture(keytool);
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        String pem = Pem.text("CERTIFICATE", store.getCertificate("webhook").getEncoded());

        server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", DenyingWebhook::deny);
        server.start();
        String url = "https://" + address + ":" + server.getAddress().getPort() + "/";
        variables = Map.of("url", url, "ca", Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)));
    }

    /** The variables of {@code webhook.yaml}. */
    Map<String, String> variables() {
        return variables;
    }

    private static void deny(HttpExchange exchange) throws IOException {
        try (exchange) {
            String uid = Json.MAPPER
                    .readTree(exchange.getRequestBody().readAllBytes())
                    .at("/request/uid")
                    .asString();
            Object response = Map.of("uid", uid, "allowed", false, "status", Map.of("message", MESSAGE));
            byte[] body = Json.MAPPER.writeValueAsBytes(
                    Map.of("apiVersion", "admission.k8s.io/v1", "kind", "AdmissionReview", "response", response));
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
