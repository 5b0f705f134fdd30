package org.bowline.driver.kubernetes.client;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bowline.base.json.Json;
import org.bowline.base.release.Pem;
import org.bowline.base.thread.ThreadPools;
import org.jspecify.annotations.Nullable;

/**
 * Sends health probes and the requests of etcd, and authenticates with one of this node's certificates. It lets a
 * worker check its daemons without loading the Kubernetes client.
 *
 * <p>Thread-safe. Failed requests throw an {@link IOException} with the server's message. The owner closes the client.
 */
public final class NodeHttpClient implements Closeable {
    /** The checks of the API server that fail during every start, one after another. */
    private static final Pattern STARTUP_CHECK =
            Pattern.compile("poststarthook/.*|informer-sync|autoregister-completion");

    static final Duration TIMEOUT = Duration.ofSeconds(15);
    static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);

    private static final int MAX_RESPONSE = 3 << 20; // bytes; more than etcd's largest object in Base64

    private record Response(URI uri, int statusCode, String body) {}

    private record Failure(@Nullable String message) {}

    private final URI base;

    // The JDK keeps this module's class loader while the client is reachable, so no static field may lead to it.
    private final HttpClient http;

    /**
     * @param base the URL that paths are relative to
     * @param directory contains the certificates and {@code node.key}
     * @param ca the file name of the CA certificates that are accepted for the server
     * @param certificate the file name of the client certificate
     */
    public NodeHttpClient(String base, Path directory, String ca, String certificate) throws IOException {
        this.base = URI.create(base);
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(PROBE_TIMEOUT)
                .sslContext(tls(directory, ca, certificate))
                .executor(ThreadPools.queued("bowline-kubernetes-probe", 2))
                .build();
    }

    private static SSLContext tls(Path directory, String ca, String certificate) throws IOException {
        try {
            byte[] key = Pem.read(directory.resolve("node.key"), "PRIVATE KEY");
            KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would spend a second on deriving keys
            store.load(null, null);
            for (Certificate authority : certificates(directory.resolve(ca))) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            PrivateKey privateKey = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
            store.setKeyEntry("client", privateKey, new char[0], certificates(directory.resolve(certificate)));
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load the certificate " + certificate, e);
        }
    }

    private static Certificate[] certificates(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(in)
                    .toArray(Certificate[]::new);
        }
    }

    /**
     * Calls a health endpoint, and waits up to 4 s.
     *
     * @param target a path or an absolute URL
     * @return the problem as a clause, or empty if the endpoint responds with 200
     */
    public Optional<String> probe(String target) {
        return probe(target, body -> Optional.empty());
    }

    /** Like {@link #probe(String)}, but also looks for a problem in the body of a successful response. */
    public Optional<String> probe(String target, Function<String, Optional<String>> problemInBody) {
        Response response;
        try {
            response = send(request(target, PROBE_TIMEOUT));
        } catch (IOException e) {
            return Optional.of("it does not respond");
        }
        if (response.statusCode() == 200) {
            return problemInBody.apply(response.body());
        }
        List<String> failing = response.body()
                .lines()
                .filter(line -> line.startsWith("[-]"))
                .map(line -> line.substring(3).split(" ", 2)[0])
                .toList();
        String otherwise =
                failing.isEmpty() ? "it responds with status " + response.statusCode() : "it is initialising";
        return Optional.of(failing.stream()
                .filter(check -> !STARTUP_CHECK.matcher(check).matches())
                .map(check -> "its check " + check + " fails")
                .findFirst()
                .orElse(otherwise));
    }

    /** Returns a JSON resource, or empty if it does not exist. Blocks for up to 15 s. */
    public <T> Optional<T> get(String path, Class<T> type) throws IOException {
        Response response = send(request(path, TIMEOUT));
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(parse(response, type));
    }

    <T> T post(String path, Object body, Class<T> type, Duration timeout) throws IOException {
        HttpRequest.Builder request = request(path, timeout)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
        return parse(send(request), type);
    }

    private HttpRequest.Builder request(String target, Duration timeout) {
        return HttpRequest.newBuilder(base.resolve(target)).timeout(timeout);
    }

    private Response send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                String text = new String(body.readNBytes(MAX_RESPONSE), StandardCharsets.UTF_8);
                return new Response(response.uri(), response.statusCode(), text);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + base);
        } catch (ConnectException | HttpTimeoutException e) {
            throw new IOException(base + " does not respond", e);
        }
    }

    private static <T> T parse(Response response, Class<T> type) throws IOException {
        if (response.statusCode() == 200) {
            return Json.read(response.body().getBytes(StandardCharsets.UTF_8), type);
        }
        throw new IOException(Json.parse(response.body(), Failure.class)
                .map(Failure::message)
                .orElse(response.uri() + " responded with status " + response.statusCode()));
    }

    /** Lets running requests finish, without waiting for them. Later requests throw an {@link IOException}. */
    @Override
    public void close() {
        http.shutdown();
    }
}
