package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.bowline.cli.pack.PackFixture.digest;
import static org.bowline.cli.pack.PackFixture.program;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.bowline.base.hash.Sha256;

/**
 * Serves tiny releases under the paths and in the formats of the official servers. Like those, it redirects downloads
 * to a storage server, which rejects the registry's token.
 */
final class ReleaseMirror implements AutoCloseable {
    private static final String REGISTRY = "/registry.k8s.io/v2/";

    /** The files by path. */
    final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** The paths of files whose download breaks off. */
    final Set<String> truncated = ConcurrentHashMap.newKeySet();

    private final HttpServer front = listen();
    private final HttpServer storage = listen();

    ReleaseMirror() throws IOException {
        front.createContext("/", this::redirect);
        front.createContext("/token", ReleaseMirror::issueToken);
        storage.createContext("/", this::serve);
        front.start();
        storage.start();
    }

    private static HttpServer listen() throws IOException {
        return HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    }

    String url() {
        return url(front);
    }

    private static String url(HttpServer server) {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void redirect(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.startsWith(REGISTRY)) {
            String scope = "repository:" + path.substring(REGISTRY.length()).replaceFirst("/\\w+/[^/]+$", ":pull");
            if (!("Bearer " + scope).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                String challenge = "Bearer realm=\"%s/token\",service=\"test\",scope=\"%s\"".formatted(url(), scope);
                exchange.getResponseHeaders().add("WWW-Authenticate", challenge);
                respond(exchange, 401, new byte[0]);
                return;
            }
        }
        exchange.getResponseHeaders().add("Location", url(storage) + path);
        respond(exchange, path.startsWith(REGISTRY) ? 307 : 302, new byte[0]);
    }

    private static void issueToken(HttpExchange exchange) throws IOException {
        String scope = exchange.getRequestURI().getQuery().replaceFirst("scope=(.*)&service=test", "$1");
        respond(exchange, 200, ("{\"token\":\"" + scope + "\"}").getBytes(UTF_8));
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] file = files.get(path);
        if (exchange.getRequestHeaders().containsKey("Authorization")) {
            respond(exchange, 400, new byte[0]);
        } else if (file == null) {
            respond(exchange, 404, new byte[0]);
        } else if (truncated.contains(path)) {
            exchange.sendResponseHeaders(200, file.length);
            exchange.getResponseBody().flush();
            throw new IOException("The server closes the connection of a handler that fails");
        } else {
            respond(exchange, 200, file);
        }
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Connection", "close"); // avoids the delay of Nagle's algorithm
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    /** Publishes Kubernetes, etcd and the pinned versions of the other components. */
    void publish(String kubernetes, String etcd, String arch) throws IOException {
        for (String name : List.of(
                "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl")) {
            String path = "/dl.k8s.io/release/v" + kubernetes + "/bin/linux/" + arch + "/" + name;
            files.put(path, program(name, arch));
            files.put(path + ".sha256", Sha256.hex(program(name, arch)).getBytes(UTF_8));
        }
        String folder = "etcd-v" + etcd + "-linux-" + arch;
        String base = github("etcd-io/etcd", etcd);
        put(base + folder + ".tar.gz", base + "SHA256SUMS", tgz(arch, folder + "/", "etcd", "etcdctl", "etcdutl"));

        String version = Component.CONTAINERD.defaultVersion(kubernetes);
        String path = github("containerd/containerd", version) + "containerd-static-" + version + "-linux-" + arch
                + ".tar.gz";
        put(path, path + ".sha256sum", tgz(arch, "bin/", "containerd", "containerd-shim-runc-v2", "ctr", "stress"));

        base = github("opencontainers/runc", Component.RUNC.defaultVersion(kubernetes));
        put(base + "runc." + arch, base + "runc.sha256sum", program("runc", arch));

        version = Component.CNI.defaultVersion(kubernetes);
        path = github("containernetworking/plugins", version) + "cni-plugins-linux-" + arch + "-v" + version + ".tgz";
        put(path, path + ".sha256", tgz(arch, "./", "bridge", "dhcp", "host-local", "loopback", "portmap"));

        version = Component.TRAEFIK.defaultVersion(kubernetes);
        path = github("traefik/traefik", version) + "traefik_v" + version;
        put(path + "_linux_" + arch + ".tar.gz", path + "_checksums.txt", tgz(arch, "", "traefik"));

        path = "/get.helm.sh/helm-v" + Component.HELM.defaultVersion(kubernetes) + "-linux-" + arch + ".tar.gz";
        put(path, path + ".sha256sum", tgz(arch, "linux-" + arch + "/", "helm"));

        putImage("pause", Component.PAUSE.defaultVersion(kubernetes), "s390x", "amd64", "arm64");
        putImage("coredns/coredns", "v" + Component.COREDNS.defaultVersion(kubernetes), "amd64", "arm64");
    }

    private static String github(String repository, String version) {
        return "/github.com/" + repository + "/releases/download/v" + version + "/";
    }

    /** Adds a file, and a checksum file that has the signature lines and further entries of runc's. */
    private void put(String path, String checksums, byte[] file) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String text = "-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n%s  %s.asc\n%s  %s\n"
                .formatted("0".repeat(64), name, Sha256.hex(file), name);
        files.put(path, file);
        files.put(checksums, text.getBytes(UTF_8));
    }

    private static byte[] tgz(String arch, String folder, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            TarWriter tar = new TarWriter(out);
            tar.addDirectory(folder);
            for (String name : names) {
                tar.addFile(folder + name, program(name, arch));
            }
            tar.finish();
        }
        return bytes.toByteArray();
    }

    static byte[] layer(String repository, String arch) {
        return (repository + " for " + arch).getBytes(UTF_8);
    }

    /** Publishes a Docker manifest list, which is the format that registry.k8s.io uses. */
    void putImage(String repository, String tag, String... architectures) {
        String type = "application/vnd.docker.distribution.manifest";
        String base = REGISTRY + repository;
        List<String> entries = new ArrayList<>();
        for (String arch : architectures) {
            String platform = "{\"os\":\"linux\",\"architecture\":\"" + arch + "\"}";
            String manifest = "{\"mediaType\":\"%s.v2+json\",\"config\":{%s},\"layers\":[{%s}]}"
                    .formatted(
                            type,
                            blob(base + "/blobs/", platform.getBytes(UTF_8)),
                            blob(base + "/blobs/", layer(repository, arch)));
            entries.add(
                    "{%s,\"platform\":%s}".formatted(blob(base + "/manifests/", manifest.getBytes(UTF_8)), platform));
        }
        String index = "{\"mediaType\":\"%s.list.v2+json\",\"manifests\":%s}".formatted(type, entries);
        files.put(base + "/manifests/" + tag, index.getBytes(UTF_8));
    }

    /** Adds a blob, and returns the fields of its descriptor. */
    private String blob(String directory, byte[] bytes) {
        files.put(directory + digest(bytes), bytes);
        return "\"digest\":\"%s\",\"size\":%d".formatted(digest(bytes), bytes.length);
    }

    @Override
    public void close() {
        front.stop(0);
        storage.stop(0);
    }
}
