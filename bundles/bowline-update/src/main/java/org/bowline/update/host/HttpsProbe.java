package org.bowline.update.host;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.base.connection.AcceptAnyCertificate;

/**
 * Probes this host's own REST API and Local UI over HTTPS. The requests are unauthenticated and only check that the
 * server responds, so the certificate is not verified.
 */
public final class HttpsProbe {
    private static final int TIMEOUT = 3000; // milliseconds
    private static final int MAX_BODY_SIZE = 4096; // bytes

    private final Supplier<List<String>> addresses;
    private final int port;

    /** @param facts supplies this host's current addresses, some of which may be reachable only from other hosts */
    public HttpsProbe(Supplier<HostFacts> facts) {
        this(
                () -> Stream.concat(
                                Stream.of("127.0.0.1", "::1"),
                                facts.get().endpoints().stream().map(Endpoint::ip))
                        .distinct()
                        .toList(),
                facts.get().uiPort());
    }

    HttpsProbe(Supplier<List<String>> addresses, int port) {
        this.addresses = addresses;
        this.port = port;
    }

    /** Returns whether the REST API reports that it is ready. Blocks for up to a few seconds. */
    public boolean isRestReady() {
        return get("/api/v1/health").anyMatch(body -> body.replaceAll("\\s", "").contains("\"ready\":true"));
    }

    /** Returns whether the Local UI serves its start page. Blocks for up to a few seconds. */
    public boolean servesUi() {
        return get("/").findAny().isPresent();
    }

    /** Returns the bodies of all 200 responses. Addresses are queried lazily. */
    private Stream<String> get(String path) {
        return addresses.get().stream().map(ip -> get(ip, path)).flatMap(Optional::stream);
    }

    /** Returns the start of the response body, or empty if the status is not 200. */
    private Optional<String> get(String ip, String path) {
        try {
            HttpsURLConnection request = (HttpsURLConnection)
                    new URI("https", null, ip, port, path, null, null).toURL().openConnection(Proxy.NO_PROXY);
            request.setSSLSocketFactory(trustAllContext().getSocketFactory());
            request.setHostnameVerifier((name, session) -> true);
            request.setConnectTimeout(TIMEOUT);
            request.setReadTimeout(TIMEOUT);
            request.setInstanceFollowRedirects(false);
            request.setRequestProperty("Accept", "*/*");
            request.setRequestProperty("Connection", "close");
            try {
                return request.getResponseCode() == HttpsURLConnection.HTTP_OK
                        ? Optional.of(
                                new String(request.getInputStream().readNBytes(MAX_BODY_SIZE), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                request.disconnect();
            }
        } catch (IOException | URISyntaxException | GeneralSecurityException e) {
            return Optional.empty(); // the server is not ready yet
        }
    }

    private static SSLContext trustAllContext() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AcceptAnyCertificate()}, null);
        return context;
    }
}
