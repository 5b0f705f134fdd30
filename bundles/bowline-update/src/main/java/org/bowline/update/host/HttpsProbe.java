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
 * This host's own REST and Local UI over HTTPS. It asks as a stranger would, and believes nothing of what it hears but
 * that somebody answered; so no certificate is looked at.
 */
public final class HttpsProbe {
    private static final int LIMIT = 3000; // milliseconds
    private static final int LONGEST = 4096; // bytes

    private final Supplier<List<String>> addresses;
    private final int port;

    /**
     * @param facts of this host; its addresses may change, and others may reach it at some that it does not reach
     *     itself
     */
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

    /** Whether REST says that it is ready; waits for it, some seconds at most. */
    public boolean answers() {
        return get("/api/v1/health")
                .anyMatch(answer -> answer.replaceAll("\\s", "").contains("\"ready\":true"));
    }

    /** Whether the Local UI sends its first page; waits as long. */
    public boolean servesUi() {
        return get("/").findAny().isPresent();
    }

    /** The bodies of the answers with status 200; an address is asked only when its answer is needed. */
    private Stream<String> get(String path) {
        return addresses.get().stream().map(ip -> get(ip, path)).flatMap(Optional::stream);
    }

    /** The beginning of the body; empty unless the status is 200. */
    private Optional<String> get(String ip, String path) {
        try {
            HttpsURLConnection request = (HttpsURLConnection)
                    new URI("https", null, ip, port, path, null, null).toURL().openConnection(Proxy.NO_PROXY);
            request.setSSLSocketFactory(anyone().getSocketFactory());
            request.setHostnameVerifier((name, session) -> true);
            request.setConnectTimeout(LIMIT);
            request.setReadTimeout(LIMIT);
            request.setInstanceFollowRedirects(false);
            request.setRequestProperty("Accept", "*/*");
            request.setRequestProperty("Connection", "close");
            try {
                return request.getResponseCode() == HttpsURLConnection.HTTP_OK
                        ? Optional.of(new String(request.getInputStream().readNBytes(LONGEST), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                request.disconnect();
            }
        } catch (IOException | URISyntaxException | GeneralSecurityException e) {
            return Optional.empty(); // not yet
        }
    }

    private static SSLContext anyone() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AcceptAnyCertificate()}, null);
        return context;
    }
}
