package org.bowline.driver.kubernetes.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ThreadPools;
import org.bowline.driver.kubernetes.api.KubernetesClient;
import org.bowline.driver.kubernetes.model.NodePaths;

/**
 * A small client for the JSON APIs of Kubernetes and etcd, which authenticates with one of this node's certificates.
 * Thread-safe. Requests block for up to 15 s, and throw an {@link IOException} with the server's message if they fail.
 */
public final class JsonClient implements KubernetesClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(4);
    private static final int PAGE_SIZE = 100; // objects; a page must fit easily in the agent's heap

    private final String base;
    private final HttpClient http;

    /**
     * @param base the URL that paths are relative to
     * @param ca the file name of the server's CA certificate
     * @param certificate the file name of the client certificate
     */
    public JsonClient(String base, String ca, String certificate) throws IOException {
        this.base = base;
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(PROBE_TIMEOUT)
                .sslContext(NodeHttpClient.tls(NodePaths.CONFIG, ca, certificate))
                .executor(ThreadPools.queued("bowline-kubernetes-http", 2))
                .build();
    }

    @Override
    public JsonNode get(String path) throws IOException {
        return parse(send(request(path)), 404);
    }

    @Override
    public String text(String path) throws IOException {
        HttpResponse<byte[]> response = send(request(path));
        if (response.statusCode() != 200) {
            throw failure(response);
        }
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @Override
    public void forEach(String path, ItemConsumer consumer) throws IOException {
        forEach(path, "application/json", consumer);
    }

    @Override
    public void forEachMetadata(String path, ItemConsumer consumer) throws IOException {
        forEach(path, "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1", consumer);
    }

    private void forEach(String path, String mediaType, ItemConsumer consumer) throws IOException {
        String next = "";
        do {
            String query = "limit=" + PAGE_SIZE + "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
            JsonNode page = parse(
                    send(request(path + (path.contains("?") ? "&" : "?") + query)
                            .header("Accept", mediaType)),
                    0);
            for (JsonNode item : page.path("items")) {
                consumer.accept(item);
            }
            next = page.at("/metadata/continue").asText();
        } while (!next.isEmpty());
    }

    @Override
    public JsonNode post(String path, Object body) throws IOException {
        return parse(
                send(request(path).header("Content-Type", "application/json").POST(json(body))), 409);
    }

    /** Posts an empty request to etcd, and waits only as long as {@link #probe}. */
    public JsonNode query(String path) throws IOException {
        return parse(send(request(path).timeout(PROBE_TIMEOUT).POST(json(Map.of()))), 0);
    }

    @Override
    public void patch(String path, Object patch) throws IOException {
        parse(
                send(request(path)
                        .header("Content-Type", "application/strategic-merge-patch+json")
                        .method("PATCH", json(patch))),
                404);
    }

    @Override
    public void delete(String path) throws IOException {
        parse(send(request(path).DELETE()), 404);
    }

    /**
     * Calls the listener, which must not block, whenever an object in a list changes. The future completes when the
     * watch ends; cancel it to end the watch.
     */
    public CompletableFuture<?> watch(String path, Runnable changed) {
        return http.sendAsync(
                request(path + "?watch=true").build(),
                BodyHandlers.ofByteArrayConsumer(bytes -> bytes.ifPresent(event -> changed.run())));
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(target.startsWith("/") ? base + target : target))
                .timeout(TIMEOUT);
    }

    private static HttpRequest.BodyPublisher json(Object body) {
        return HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body));
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException {
        try {
            return http.send(request.build(), BodyHandlers.ofByteArray());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + base);
        } catch (ConnectException | HttpTimeoutException e) {
            throw new IOException(base + " does not respond", e);
        }
    }

    private static JsonNode parse(HttpResponse<byte[]> response, int toleratedStatus) throws IOException {
        int status = response.statusCode();
        if (status == toleratedStatus) {
            return MissingNode.getInstance();
        }
        if (status / 100 == 2) {
            return Json.MAPPER.readTree(response.body());
        }
        throw failure(response);
    }

    private static IOException failure(HttpResponse<byte[]> response) {
        return new IOException(Json.parse(new String(response.body(), StandardCharsets.UTF_8), JsonNode.class)
                .map(error -> error.path("message").asText())
                .filter(message -> !message.isEmpty())
                .orElse(response.uri() + " responded with status " + response.statusCode()));
    }
}
