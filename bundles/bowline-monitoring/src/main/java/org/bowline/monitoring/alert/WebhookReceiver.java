package org.bowline.monitoring.alert;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bowline.base.json.Json;

/** Posts messages to a URL. Does not use a proxy or follow redirects. Thread-safe. */
final class WebhookReceiver implements AlertReceiver {
    private static final String PLACEHOLDER = "{token}";

    private final String url;
    private final String token;
    private final String authorities;
    private final Duration limit;

    /**
     * Creates a receiver.
     *
     * @param authorities the PEM-encoded certificates that the group trusts in addition to Java's defaults; may be
     *     empty
     * @param limit the time allowed for connecting and receiving the response status
     */
    WebhookReceiver(String url, String token, String authorities, Duration limit) {
        this.url = url;
        this.token = token;
        this.authorities = authorities;
        this.limit = limit;
    }

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public void deliver(AlertMessage message) throws IOException {
        HttpRequest request = request(message);
        String host = request.uri().getHost();
        HttpClient client = newClient();
        HttpResponse<InputStream> response;
        try {
            response = client.send(request, BodyHandlers.ofInputStream());
            response.body().close(); // discard the body, to save memory and time
        } catch (IOException | IllegalArgumentException e) { // the latter is thrown for some malformed headers
            throw new IOException(
                    host + " did not respond: " + (e instanceof HttpTimeoutException ? "timed out" : e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + host);
        } finally {
            client.shutdownNow(); // close would wait for a server that does not respond
        }
        if (response.statusCode() / 100 != 2) {
            throw new IOException(host + " responded with status " + response.statusCode());
        }
    }

    private HttpRequest request(AlertMessage message) throws IOException {
        String encoded = URLEncoder.encode(token, StandardCharsets.UTF_8)
                .replace("%2F", "/")
                .replace("+", "%20");
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url.replace(PLACEHOLDER, encoded)))
                    .timeout(limit)
                    .headers("User-Agent", "Bowline", "Content-Type", "application/json")
                    .POST(BodyPublishers.ofByteArray(Json.bytes(message)));
            if (!token.isEmpty() && !url.contains(PLACEHOLDER)) {
                request.header("Authorization", "Bearer " + token);
            }
            return request.build();
        } catch (IllegalArgumentException e) { // omit the cause, whose message contains the token
            throw new IOException("The webhook URL or token contains characters that are not allowed in HTTP");
        }
    }

    private HttpClient newClient() throws IOException {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(trusting())
                .build();
    }

    private SSLContext trusting() throws IOException {
        try {
            List<Certificate> all = new ArrayList<>(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII))));
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init((KeyStore) null);
            all.addAll(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate authority : all) {
                store.setCertificateEntry(String.valueOf(store.size()), authority);
            }
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("The CA certificates cannot be used: " + e.getMessage(), e);
        }
    }
}
