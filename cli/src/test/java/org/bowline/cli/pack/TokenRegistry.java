package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.bowline.cli.pack.PackFixture.digest;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;

/** A registry that, like Docker Hub, issues a token in exchange for a password. */
final class TokenRegistry implements AutoCloseable {
    static final String AUTH = Base64.getEncoder().encodeToString("ada:secret".getBytes(UTF_8));

    /** The digests and tags that clients have downloaded. */
    final List<String> served = new CopyOnWriteArrayList<>();

    private final Map<String, byte[]> files = new ConcurrentHashMap<>(); // by digest or tag, for all repositories
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);

    TokenRegistry() throws IOException {
        server.createContext("/", this::serve);
        server.start();
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            boolean login = name.equals("token");
            byte[] body = login ? "{\"token\":\"ticket\"}".getBytes(UTF_8) : files.get(name);
            exchange.getResponseHeaders().add("Connection", "close"); // avoids the delay of Nagle's algorithm
            if (!(login ? "Basic " + AUTH : "Bearer ticket")
                    .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer realm=\"http://" + host() + "/token\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (body == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                served.add(name);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    /** Publishes a Docker manifest list for amd64 and arm64, and returns its digest. Both use the same layers. */
    String put(String tag, byte[]... layers) throws IOException {
        String type = "application/vnd.docker.distribution.manifest";
        List<String> descriptors = new ArrayList<>();
        for (byte[] layer : layers) {
            descriptors.add("{" + blob("application/vnd.docker.image.rootfs.diff.tar.gzip", gzip(layer)) + "}");
        }
        List<String> entries = new ArrayList<>();
        for (String architecture : List.of("amd64", "arm64")) {
            String platform = platform(architecture);
            String manifest = "{\"mediaType\":\"%s.v2+json\",\"config\":{%s},\"layers\":%s}"
                    .formatted(type, blob("application/json", platform.getBytes(UTF_8)), descriptors);
            entries.add("{%s,\"platform\":%s}".formatted(blob(type + ".v2+json", manifest.getBytes(UTF_8)), platform));
        }
        byte[] index = "{\"mediaType\":\"%s.list.v2+json\",\"manifests\":%s}"
                .formatted(type, entries)
                .getBytes(UTF_8);
        files.put(tag, index);
        files.put(digest(index), index);
        return digest(index);
    }

    /** Returns the platform object, which is also the image's configuration. */
    static String platform(String architecture) {
        return "{\"os\":\"linux\",\"architecture\":\"" + architecture + "\"}";
    }

    static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    private String blob(String mediaType, byte[] bytes) {
        files.put(digest(bytes), bytes);
        return "\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%d".formatted(mediaType, digest(bytes), bytes.length);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
