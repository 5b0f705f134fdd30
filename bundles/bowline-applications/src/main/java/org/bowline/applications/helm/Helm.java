package org.bowline.applications.helm;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.Host;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;
import org.bowline.applications.values.Values;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.yaml.YamlException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the Helm 4 of the Kubernetes bundle. Thread-safe. Calls block until Helm exits, and throw a
 * {@link HelmException} if it fails.
 */
@Component(service = Helm.class)
public final class Helm {
    private static final Duration RENDER_LIMIT = Duration.ofSeconds(30); // large public charts take under 3 s
    private static final int MAX_HISTORY = 45; // 20 previous versions, each followed by a failure and its rollback

    /**
     * Helm 4's default wait gives up as soon as a pod of a StatefulSet is crashing, even if that is the pod that the
     * operation replaces, or one that is only waiting for its database.
     */
    private static final String APPLY = "--server-side=true --force-conflicts --wait=legacy --wait-for-jobs";

    private static final String REPLACE = APPLY + " --history-max=" + MAX_HISTORY;
    private static final Pattern IMAGE = Pattern.compile("[\\w./:-]+");

    /** Called every second while Helm runs. If it throws, Helm is killed. */
    public interface Watcher {
        void check() throws IOException;
    }

    /**
     * What to install.
     *
     * @param chart the chart archive
     * @param digests the digest to append to each image reference, keyed by the reference as the chart writes it
     */
    public record Input(ReleaseName release, byte[] chart, Values values, Map<String, Digest> digests) {}

    private final KubernetesAccess kubernetes;
    private final Path directory;
    private final Semaphore rendering = new Semaphore(2, true); // bounds the heap that the output needs

    @Activate
    public Helm(@Reference KubernetesAccess kubernetes, @Reference Host host) throws IOException {
        this.kubernetes = kubernetes;
        directory = host.data().toAbsolutePath().resolve("helm");
        FileTree.delete(directory);
    }

    /** Renders a chart against the cluster, without changing anything. */
    public Rendered render(Input input, boolean upgrade) throws IOException {
        rendering.acquireUninterruptibly();
        try (MemoryBudget budget = MemoryBudget.open("The rendered chart")) {
            String arguments = "template --skip-tests" + (upgrade ? " --is-upgrade" : "");
            byte[] output;
            try {
                output = run(arguments + " --dry-run=server", input, RENDER_LIMIT, () -> {});
            } catch (HelmException e) {
                if (!e.getMessage().contains("ensure CRDs are installed first")) {
                    throw e;
                }
                output = renderOffline(arguments, input, e);
            }
            return Rendered.parse(
                    new InputStreamReader(new ByteArrayInputStream(output), StandardCharsets.UTF_8),
                    input.release().namespace(),
                    budget);
        } catch (YamlException e) {
            throw new HelmException("The rendered chart cannot be read: " + e.getMessage());
        } finally {
            rendering.release();
        }
    }

    /** The server cannot validate a custom resource whose definition is in the chart's own {@code crds} directory. */
    private byte[] renderOffline(String arguments, Input input, HelmException original) throws IOException {
        String version = kubernetes.client().get("/version").path("gitVersion").asText();
        List<String> groups = kubernetes.client().get("/apis").findValuesAsText("groupVersion");
        byte[] output = run(
                arguments + " --include-crds --kube-version=" + version + " --api-versions=" + String.join(",", groups),
                input,
                RENDER_LIMIT,
                () -> {});
        if (!new String(output, StandardCharsets.ISO_8859_1).contains("CustomResourceDefinition")) {
            throw original;
        }
        return output;
    }

    /** Installs a release, and waits for its hooks and until its resources are ready. A failed attempt is replaced. */
    public void install(Input input, Duration timeout, Watcher watcher) throws IOException {
        run("install --replace --create-namespace " + APPLY + timeout(timeout), input, limit(timeout), watcher);
    }

    /** Like {@link #install}, but for an existing release. */
    public void upgrade(Input input, Duration timeout, Watcher watcher) throws IOException {
        run("upgrade --reset-values " + REPLACE + timeout(timeout), input, limit(timeout), watcher);
    }

    /** Like {@link #upgrade}, but applies an earlier revision. */
    public void rollback(
            ReleaseName release, int revision, boolean hooks, Values values, Duration timeout, Watcher watcher)
            throws IOException {
        run(
                "rollback " + release.name() + " " + revision + " --no-hooks=" + !hooks + " " + REPLACE
                        + timeout(timeout),
                release,
                values,
                limit(timeout),
                watcher);
    }

    /** Deletes a release and its resources. Has no effect if there is no such release. */
    public void uninstall(ReleaseName release, boolean hooks, Values values, Duration timeout, Watcher watcher)
            throws IOException {
        String arguments =
                "uninstall " + release.name() + " --ignore-not-found --wait --cascade=foreground --no-hooks=" + !hooks;
        run(arguments + timeout(timeout), release, values, limit(timeout), watcher);
    }

    private static String timeout(Duration timeout) {
        return " --timeout=" + timeout.toSeconds() + "s";
    }

    /** Helm applies its timeout separately to the hooks before, the resources, and the hooks after. */
    private static Duration limit(Duration timeout) {
        return timeout.multipliedBy(3).plus(RENDER_LIMIT);
    }

    private byte[] run(String arguments, Input input, Duration limit, Watcher watcher) throws IOException {
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "run");
        try {
            Path chart = Files.write(work.resolve("chart.tgz"), input.chart());
            ProcessBuilder helm = command(arguments, input.release(), work);
            helm.command().addAll(List.of(input.release().name(), chart.toString(), "--values=-"));
            if (!input.digests().isEmpty()) {
                writePostRenderer(Files.createDirectories(work.resolve("pin")), input.digests());
                helm.command().add("--post-renderer=pin");
            }
            // Jackson's byte output escapes surrogate pairs, which Helm's YAML parser rejects.
            byte[] values = input.values().unmasked().toString().getBytes(StandardCharsets.UTF_8);
            return HelmProcess.run(helm, values, limit, watcher, redactor(input.values()));
        } finally {
            FileTree.delete(work);
        }
    }

    private void run(String arguments, ReleaseName release, Values values, Duration limit, Watcher watcher)
            throws IOException {
        Path work = Files.createDirectories(directory.resolve("no-plugins"));
        HelmProcess.run(command(arguments, release, work), new byte[0], limit, watcher, redactor(values));
    }

    private static Redactor redactor(Values values) {
        return new Redactor(values.secrets().values());
    }

    private ProcessBuilder command(String arguments, ReleaseName release, Path work) {
        ProcessBuilder helm = new ProcessBuilder(kubernetes.helm().toString()).directory(work.toFile());
        helm.command().addAll(List.of(arguments.split(" ")));
        helm.command().add("--namespace=" + release.namespace());
        helm.environment().clear();
        helm.environment()
                .putAll(Map.of(
                        "PATH",
                        "/usr/bin:/bin",
                        "HOME",
                        directory.toString(),
                        "HELM_PLUGINS",
                        work.toString(),
                        "KUBECONFIG",
                        kubernetes.kubeconfig().toString(),
                        // A schema can refer to URLs. The API server is on the loopback address, which bypasses
                        // proxies.
                        "HTTP_PROXY",
                        "http://127.0.0.1:1",
                        "HTTPS_PROXY",
                        "http://127.0.0.1:1"));
        return helm;
    }

    /**
     * Writes a plugin that appends a digest to each image. A tag could be overridden by a later upload, which would
     * bypass the signature, and make a rollback run the new image.
     */
    private static void writePostRenderer(Path plugin, Map<String, Digest> digests) throws IOException {
        Path script = Files.writeString(plugin.resolve("pin.sed"), sedScript(digests));
        Map<String, Object> sed = Map.of("command", "sed", "args", List.of("-E", "-f", script.toString()));
        Files.write(
                plugin.resolve("plugin.yaml"),
                Json.bytes(Map.of(
                        "apiVersion", "v1",
                        "type", "postrenderer/v1",
                        "name", "pin",
                        "version", "1.0.0",
                        "runtime", "subprocess",
                        "runtimeConfig", Map.of("platformCommand", List.of(sed)))));
    }

    private static String sedScript(Map<String, Digest> digests) {
        return digests.entrySet().stream()
                .filter(image -> IMAGE.matcher(image.getKey()).matches())
                .map(image -> "s#(\\bimage[\"']?: *[\"']?%s)([\"', }]|$)#\\1@%s\\2#g\n"
                        .formatted(image.getKey().replace(".", "\\."), image.getValue()))
                .collect(Collectors.joining());
    }
}
