package org.bowline.testkit.kubernetes;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import tools.jackson.databind.JsonNode;

/** The processes and files of a {@link TestApiServer}. The processes exit with this JVM, even if it is killed. */
final class ControlPlaneProcesses implements Closeable {
    /** Replaces the shell with the program, and kills that when its standard input is closed. */
    private static final String WATCHDOG = "exec 3<&0; (read -r _ <&3; kill -9 $$) & exec \"$@\"";

    private final Path directory = Files.createTempDirectory("bowline-api-server");
    private final Map<String, Process> processes = new ConcurrentHashMap<>();

    /** Linux serves all of 127.0.0.0/8. With its own address, a server needs no free ports, and can be restarted. */
    private final String address = "127."
            + ThreadLocalRandom.current()
                    .ints(3, 2, 255)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining("."));

    private final String etcdUrl = "http://" + address + ":12379";

    /** Writes one self-signed certificate that serves as the CA, the server's and the administrator's. */
    ControlPlaneProcesses() throws IOException {
        run(
                "",
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-keyout",
                "key.pem",
                "-out",
                "cert.pem",
                "-subj",
                "/O=system:masters/CN=admin",
                "-addext",
                "subjectAltName=IP:" + address);
        Files.writeString(kubeconfig(), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin}}]
                clusters: [{name: test, cluster: {server: "https://%1$s:16443", certificate-authority-data: %2$s}}]
                users: [{name: admin, user: {client-certificate-data: %2$s, client-key-data: %3$s}}]
                """.formatted(address, base64("cert.pem"), base64("key.pem")));
    }

    Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    String etcdUrl() {
        return etcdUrl;
    }

    void startEtcd() throws IOException {
        start(
                Path.of("etcd"),
                "--data-dir=etcd",
                "--unsafe-no-fsync",
                "--election-timeout=500",
                "--max-txn-ops=100000",
                "--listen-client-urls=" + etcdUrl,
                "--advertise-client-urls=" + etcdUrl,
                "--listen-peer-urls=http://" + address + ":12380");
    }

    void startApiServer(List<String> flags) throws IOException {
        Stream<String> defaults = Stream.of(
                "--etcd-servers=" + etcdUrl,
                "--bind-address=" + address,
                "--secure-port=16443",
                "--advertise-address=" + address,
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.96.0.0/16",
                "--allow-privileged",
                "--tls-cert-file=cert.pem",
                "--tls-private-key-file=key.pem",
                "--client-ca-file=cert.pem",
                "--service-account-issuer=test",
                "--service-account-key-file=cert.pem",
                "--service-account-signing-key-file=key.pem",
                "--disable-admission-plugins=ServiceAccount");
        start(
                TestApiServer.program("kube-apiserver"),
                Stream.concat(defaults, flags.stream()).toArray(String[]::new));
    }

    void startControllerManager(List<String> controllers) throws IOException {
        start(
                TestApiServer.program("kube-controller-manager"),
                "--kubeconfig=kubeconfig",
                "--leader-elect=false",
                "--secure-port=0",
                "--pvclaimbinder-sync-period=1s",
                "--flex-volume-plugin-dir=flex",
                "--controllers=" + String.join(",", controllers));
    }

    /** Throws with the log of a process that has exited. */
    void checkAlive() throws IOException {
        for (var entry : processes.entrySet()) {
            if (!entry.getValue().isAlive()) {
                throw new AssertionError(
                        entry.getKey() + " exited:\n" + Files.readString(directory.resolve(entry.getKey() + ".log")));
            }
        }
    }

    void kill(String name) {
        Objects.requireNonNull(processes.remove(name), name)
                .destroyForcibly()
                .onExit()
                .join();
    }

    void signal(String name, String signal) throws IOException {
        run(
                "",
                "sh",
                "-c",
                "kill -" + signal + " "
                        + Objects.requireNonNull(processes.get(name), name).pid());
    }

    /** Deletes the selected keys of Kubernetes in one transaction. */
    void deleteKeys(Predicate<String> selected) throws IOException {
        String keys = run(
                "",
                "etcdctl",
                "--endpoints=" + etcdUrl,
                "--command-timeout=1m",
                "get",
                "--prefix",
                "--keys-only",
                "/registry/");
        String deletions = keys.lines()
                .filter(key -> !key.isEmpty())
                .filter(selected)
                .map(key -> "del " + key + "\n")
                .collect(Collectors.joining());
        run("\n" + deletions + "\n\n", "etcdctl", "--endpoints=" + etcdUrl, "--command-timeout=1m", "txn");
    }

    /** Returns the selected keys of Kubernetes, with their values in Base64. */
    Map<String, String> readKeys(Predicate<String> selected) throws IOException {
        String json = run(
                "",
                "etcdctl",
                "--endpoints=" + etcdUrl,
                "--command-timeout=1m",
                "get",
                "--prefix",
                "-w",
                "json",
                "/registry/");
        Map<String, String> values = new TreeMap<>();
        for (JsonNode entry : Json.MAPPER.readTree(json).path("kvs")) {
            values.put(
                    new String(entry.path("key").binaryValue(), StandardCharsets.UTF_8),
                    entry.path("value").asString());
        }
        values.keySet().removeIf(selected.negate());
        return values;
    }

    /** Writes the result of {@link #readKeys} in one transaction. */
    void putKeys(Map<String, String> values) throws IOException {
        HexFormat escaped = HexFormat.of().withPrefix("\\x");
        String puts = values.entrySet().stream()
                .map(entry -> "put " + entry.getKey() + " \""
                        + escaped.formatHex(Base64.getDecoder().decode(entry.getValue())) + "\"\n")
                .collect(Collectors.joining());
        run("\n" + puts + "\n\n", "etcdctl", "--endpoints=" + etcdUrl, "--command-timeout=1m", "txn");
    }

    @Override
    public void close() throws IOException {
        List.copyOf(processes.keySet()).forEach(this::kill);
        FileTree.delete(directory);
    }

    private void start(Path program, String... arguments) throws IOException {
        String name = program.getFileName().toString();
        List<String> command = new ArrayList<>(List.of("sh", "-c", WATCHDOG, name, program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile());
        builder.environment().put("GOGC", "400"); // trades memory for CPU time
        processes.put(name, builder.start());
    }

    private String run(String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(command[0] + " failed: " + output);
        }
        return output;
    }

    private String base64(String file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(directory.resolve(file)));
    }
}
