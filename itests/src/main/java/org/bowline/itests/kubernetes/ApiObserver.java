package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.bowline.base.json.Json;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * Polls a control-plane node's API server through one {@code kubectl proxy} on that node. Starting kubectl for each
 * poll would use enough CPU to distort a measurement.
 */
final class ApiObserver implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 2000;
    private static final Duration LIMIT = Duration.ofMinutes(10); // Kubernetes evicts pods after about 6 minutes

    private final Process proxy;
    private final String url;
    private String lastResult = "";

    /**
     * Starts the proxy once the kubeconfig exists. The API server does not have to be running yet.
     *
     * @param kubeconfig the path on the host
     */
    ApiObserver(Lab.Host host, Path kubeconfig) throws IOException {
        String script = "timeout $3 sh -c 'until [ -s \"$0\" ]; do sleep 0.2; done' \"$1\" &&"
                + " exec \"$0\" proxy --kubeconfig \"$1\" --address $2 --port 0 --accept-hosts . --reject-methods '^[^G]'";
        String kubectl = Inputs.program("kubectl").toString();
        proxy = new ProcessBuilder(host.command(
                        "sh", "-c", script, kubectl, kubeconfig.toString(), host.address(), "" + LIMIT.toSeconds()))
                .redirectError(ProcessBuilder.Redirect.DISCARD) // one line for each poll until the server is running
                .start();
        String line = proxy.inputReader().readLine(); // Starting to serve on ADDRESS:PORT
        if (line == null) {
            throw new IOException("kubectl proxy did not start with " + kubeconfig + " on " + host.name());
        }
        url = "http://" + line.substring(line.lastIndexOf(' ') + 1);
    }

    /** Waits until the given number of nodes are Ready, and returns the time at which that was observed. */
    Instant awaitReadyNodes(int count) throws IOException {
        return await(
                count + " Ready nodes",
                "/api/v1/nodes",
                nodes -> nodes.stream().filter(ApiObserver::isReady).count() == count);
    }

    /** Waits until a list of objects satisfies the condition, and returns the time at which that was observed. */
    Instant await(String what, String path, Predicate<List<JsonNode>> condition) throws IOException {
        try {
            Site.await(what, LIMIT, () -> satisfies(path, condition));
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; last result: " + lastResult, e);
        }
        return Instant.now();
    }

    private boolean satisfies(String path, Predicate<List<JsonNode>> condition) throws IOException {
        URLConnection connection = URI.create(url + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Accept", "application/json");
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        List<JsonNode> items = new ArrayList<>();
        try (InputStream body = connection.getInputStream()) {
            Json.checked(() -> Json.MAPPER.readTree(body)).path("items").forEach(items::add);
        } catch (IOException e) { // expected while the server is starting or etcd is electing a leader
            lastResult = e.toString();
            return false;
        }
        lastResult = items.stream()
                .map(item -> item.at("/metadata/name").asString() + (isReady(item) ? " (ready)" : " (not ready)"))
                .toList()
                .toString();
        return condition.test(items);
    }

    /** Whether a node or pod has the Ready condition and is not being deleted. */
    static boolean isReady(JsonNode object) {
        for (JsonNode condition : object.at("/status/conditions")) {
            if (condition.path("type").asString().equals("Ready")) {
                return condition.path("status").asString().equals("True")
                        && !object.path("metadata").has("deletionTimestamp");
            }
        }
        return false;
    }

    @Override
    public void close() {
        proxy.descendants().forEach(ProcessHandle::destroyForcibly); // nsenter does not forward signals
    }
}
