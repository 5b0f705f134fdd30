package org.bowline.itests;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bowline.base.connection.AcceptAnyCertificate;
import org.bowline.base.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A client for one agent's REST API that authenticates with an API token. It trusts any certificate, so use it only for
 * agents that this process started.
 *
 * <p>Thread-safe. Every call blocks until the response arrives. The default timeout is two minutes. Each MiB of a
 * request's body adds a second.
 */
public final class Rest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final HttpClient client;
    private final URI base;
    private final String token;
    private final Duration limit;

    /**
     * @param url the agent's URL, such as {@code https://127.0.0.1:5080}
     * @param token an API token; empty for none
     */
    public Rest(String url, String token) {
        this(url, token, LIMIT);
    }

    /**
     * Returns a client with a different timeout.
     *
     * @param limit the timeout for each response
     */
    public Rest(String url, String token, Duration limit) {
        this.base = URI.create(url + "/api/v1");
        this.token = token;
        this.limit = limit;
        this.client = HttpClient.newBuilder()
                .sslContext(trusting())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    /** A raw response. */
    public record Response(int status, JsonNode body, java.net.http.HttpHeaders headers) {
        /** The refusal code, such as {@code token-expired}; empty if the request was not refused. */
        public String refusal() {
            return body.path("type").asString().replace("urn:bowline:problem:", "");
        }
    }

    /** Thrown when the agent refuses a request. */
    public static final class RefusedResponse extends IOException {
        private static final long serialVersionUID = 1L;

        private final String refusal;

        RefusedResponse(String asked, Response answer) {
            super(asked + ": " + answer.status() + " " + answer.body());
            this.refusal = answer.refusal();
        }

        /** The refusal code, such as {@code use-the-leader}. */
        public String refusal() {
            return refusal;
        }

        /** Whether the module is temporarily unavailable because it is being replaced. */
        public boolean isTransient() {
            return refusal.equals("being-updated") || refusal.equals("starting");
        }
    }

    public JsonNode get(String path) throws IOException {
        return ok("GET", path, BodyPublishers.noBody());
    }

    public JsonNode post(String path, Object body) throws IOException {
        return ok("POST", path, json(body));
    }

    public JsonNode delete(String path) throws IOException {
        return ok("DELETE", path, BodyPublishers.noBody());
    }

    /** Streams a file to the agent in a single request. */
    public JsonNode upload(Path file, String name) throws IOException {
        return ok("PUT", "/uploads/" + name, BodyPublishers.ofFile(file));
    }

    /** Opens a content item for reading. The caller must close the stream. */
    public InputStream download(String digest) throws IOException {
        return open("/content/" + digest + "/data");
    }

    /** Opens a non-JSON response. The caller must close the stream. */
    public InputStream open(String path) throws IOException {
        HttpResponse<InputStream> response =
                exchange(request("GET", path, BodyPublishers.noBody()), BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            try (InputStream body = response.body()) {
                throw new IOException(
                        response.statusCode() + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return response.body();
    }

    /** Sends a request and returns the response, even if it is a refusal. */
    public Response send(String method, String path, BodyPublisher body) throws IOException {
        HttpResponse<byte[]> response = exchange(request(method, path, body), BodyHandlers.ofByteArray());
        return new Response(response.statusCode(), read(response.body()), response.headers());
    }

    /**
     * Sends a conditional request and returns the response, even if it is a refusal.
     *
     * @param match the expected ETag, or {@code *} for any
     */
    public Response change(String path, String match, Object body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(request("PUT", path, json(body)), (name, value) -> true)
                .header("If-Match", match)
                .build();
        HttpResponse<byte[]> response = exchange(request, BodyHandlers.ofByteArray());
        return new Response(response.statusCode(), read(response.body()), response.headers());
    }

    /** Starts a resumable upload of the given size without sending any data. */
    public void beginUpload(String name, long length) throws IOException {
        String encoded = Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(
                        request("POST", "/uploads", BodyPublishers.noBody()), (header, value) -> true)
                .headers(
                        "Tus-Resumable",
                        "1.0.0",
                        "Upload-Length",
                        "" + length,
                        "Upload-Metadata",
                        "filename " + encoded)
                .build();
        HttpResponse<String> response = exchange(request, BodyHandlers.ofString());
        if (response.statusCode() != 201) {
            throw new IOException("the upload did not start: " + response.body());
        }
    }

    /** Creates a JSON request body. */
    public static BodyPublisher json(Object body) throws IOException {
        return BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(body));
    }

    private JsonNode ok(String method, String path, BodyPublisher body) throws IOException {
        Response answer = send(method, path, body);
        if (answer.status() >= 400) {
            throw new RefusedResponse(method + " " + base + path, answer);
        }
        return answer.body();
    }

    private HttpRequest request(String method, String path, BodyPublisher body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(limit.plusSeconds(Math.max(0, body.contentLength()) >> 20))
                .header("Accept", "application/json")
                .header("Content-Type", contentType(method))
                .method(method, body);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return request.build();
    }

    private static String contentType(String method) {
        return switch (method) {
            case "PUT" -> "application/octet-stream";
            case "PATCH" -> "application/offset+octet-stream";
            default -> "application/json";
        };
    }

    private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> handler) throws IOException {
        try {
            return client.send(request, handler);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static JsonNode read(byte[] body) {
        try {
            return body.length == 0 ? Json.MAPPER.nullNode() : Json.MAPPER.readTree(body);
        } catch (JacksonException e) {
            return Json.MAPPER.getNodeFactory().stringNode(new String(body, StandardCharsets.UTF_8));
        }
    }

    /** Trusts any certificate. Use it only for agents that this process started. */
    public static SSLContext trusting() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AcceptAnyCertificate()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }
}
