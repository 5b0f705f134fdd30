package org.bowline.applications.helm;

import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.Host;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ChartObject;
import org.bowline.base.operation.StepAttempt;
import org.bowline.base.process.FileTree;
import org.bowline.base.yaml.YamlDocuments.Handler;
import org.bowline.base.yaml.YamlException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the Helm 4 of the Kubernetes bundle. Thread-safe. Calls block until Helm exits, and throw a
 * {@link HelmException} if it fails. A {@link StepAttempt} is checked every second, and Helm is killed if that throws.
 */
@Component(service = Helm.class)
public final class Helm {
    /** The name under which Helm owns the fields that it applies. */
    public static final String FIELD_MANAGER = "helm";

    private static final Duration RENDER_LIMIT = Duration.ofSeconds(30); // large public charts take under 3 s
    private static final int MAX_HISTORY = 45; // 20 previous versions, each followed by a failure and its rollback

    /**
     * Helm 4's default wait gives up as soon as a pod of a StatefulSet is crashing, even if that is the pod that the
     * operation replaces, or one that is only waiting for its database. When uninstalling, it sometimes fails at once
     * because an object is still terminating.
     */
    private static final String APPLY = "--server-side=true --force-conflicts --wait=legacy --wait-for-jobs";

    /**
     * Helm would parse an OpenAPI document for each object, only to find that the API server validates it. That took
     * two thirds of the CPU time for rendering the example application.
     */
    private static final String NO_OPENAPI = "--disable-openapi-validation";

    private static final String TEMPLATE = "template --is-upgrade=";
    private static final String REPLACE = APPLY + " --history-max=" + MAX_HISTORY;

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

    /** Renders a chart's templates against the cluster, without changing anything. */
    public Rendered render(Input input, boolean upgrade) throws IOException {
        return render(TEMPLATE + upgrade, input, null);
    }

    /**
     * Like {@link #render}, but the result starts with the objects in the chart's {@code crds} directories.
     *
     * @param inspector receives each object, in the same order; it delays other renderings
     */
    public Rendered renderWithDefinitions(Input input, boolean upgrade, Handler<ChartObject> inspector)
            throws IOException {
        // Helm would otherwise refuse the definitions that exist, because no release owns them.
        return render(TEMPLATE + upgrade + " --include-crds --take-ownership", input, inspector);
    }

    private Rendered render(String arguments, Input input, @Nullable Handler<ChartObject> inspector)
            throws IOException {
        rendering.acquireUninterruptibly();
        try (MemoryBudget budget = MemoryBudget.open("The rendered chart")) {
            byte[] output = template(arguments, input, budget);
            // A separate pass rejects a malformed or oversized chart before the inspector sends any request.
            Rendered rendered = Rendered.parse(reader(output), input.release().namespace(), budget);
            if (inspector != null) {
                ChartObject.forEachExceptTests(reader(output), input.release().namespace(), budget, inspector);
            }
            return rendered;
        } catch (YamlException e) {
            throw new HelmException("The rendered chart cannot be read: " + e.getMessage());
        } finally {
            rendering.release();
        }
    }

    private static Reader reader(byte[] output) {
        return new InputStreamReader(new ByteArrayInputStream(output), StandardCharsets.UTF_8);
    }

    private byte[] template(String arguments, Input input, MemoryBudget budget) throws IOException {
        try {
            return run(arguments + " --dry-run=server", input, null, RENDER_LIMIT, () -> {}, budget);
        } catch (HelmException e) {
            if (!e.getMessage().contains("ensure CRDs are installed first")) {
                throw e;
            }
            return renderOffline(arguments, input, budget);
        }
    }

    /** Helm cannot render against the server while the definition of a custom resource is missing. */
    private byte[] renderOffline(String arguments, Input input, MemoryBudget budget) throws IOException {
        KubernetesClient api = kubernetes.api();
        String version = ApiCalls.get(api::getKubernetesVersion).getGitVersion();
        List<String> groups = ApiCalls.get(api::getApiGroups).getGroups().stream()
                .flatMap(group -> group.getVersions().stream())
                .map(GroupVersionForDiscovery::getGroupVersion)
                .toList();
        String capabilities = " --kube-version=" + version + " --api-versions=" + String.join(",", groups);
        return run(arguments + capabilities, input, null, RENDER_LIMIT, () -> {}, budget);
    }

    /**
     * Installs a release without its {@code crds} directories, and waits for its hooks and until its resources are
     * ready. A failed attempt is replaced.
     *
     * @param guard receives every object and hook, except for tests, before any is applied, and throws to prevent that
     */
    public void install(Input input, Handler<ChartObject> guard, Duration timeout, StepAttempt attempt)
            throws IOException {
        run(
                "install --replace --create-namespace --skip-crds " + APPLY + timeout(timeout),
                input,
                guard,
                limit(timeout),
                attempt);
    }

    /** Like {@link #install}, but for an existing release. */
    public void upgrade(Input input, Handler<ChartObject> guard, Duration timeout, StepAttempt attempt)
            throws IOException {
        run("upgrade --reset-values " + REPLACE + timeout(timeout), input, guard, limit(timeout), attempt);
    }

    /** Like {@link #upgrade}, but applies an earlier revision. */
    public void rollback(
            ReleaseName release, int revision, boolean hooks, Values values, Duration timeout, StepAttempt attempt)
            throws IOException {
        run(
                "rollback " + release.name() + " " + revision + " --no-hooks=" + !hooks + " " + REPLACE
                        + timeout(timeout),
                release,
                values,
                limit(timeout),
                attempt);
    }

    /** Deletes a release and its resources. Has no effect if there is no such release. */
    public void uninstall(ReleaseName release, boolean hooks, Values values, Duration timeout, StepAttempt attempt)
            throws IOException {
        String arguments = "uninstall " + release.name()
                + " --ignore-not-found --wait=legacy --cascade=foreground --no-hooks=" + !hooks;
        run(arguments + timeout(timeout), release, values, limit(timeout), attempt);
    }

    private static String timeout(Duration timeout) {
        return " --timeout=" + timeout.toSeconds() + "s";
    }

    /**
     * Returns how long Helm may run. It applies its timeout separately to the hooks before, the resources, and the
     * hooks after.
     */
    public static Duration limit(Duration timeout) {
        return timeout.multipliedBy(3).plus(RENDER_LIMIT);
    }

    private void run(String arguments, Input input, Handler<ChartObject> guard, Duration limit, StepAttempt attempt)
            throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("Helm's output")) {
            run(arguments, input, guard, limit, attempt, budget);
        }
    }

    private byte[] run(
            String arguments,
            Input input,
            @Nullable Handler<ChartObject> guard,
            Duration limit,
            StepAttempt attempt,
            MemoryBudget budget)
            throws IOException {
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "run");
        try {
            Path chart = Files.write(work.resolve("chart.tgz"), input.chart());
            ProcessBuilder helm = command(arguments, input.release(), work);
            helm.command().addAll(List.of(input.release().name(), chart.toString(), "--values=-", NO_OPENAPI));
            // Jackson's byte output escapes surrogate pairs, which Helm's YAML parser rejects.
            byte[] values = input.values().unmasked().toString().getBytes(StandardCharsets.UTF_8);
            if (input.digests().isEmpty() && guard == null) {
                return HelmProcess.run(helm, values, limit, attempt, redactor(input.values()), budget);
            }
            helm.command().add("--post-renderer=" + PostRenderer.NAME);
            PostRenderer.Check check = guard == null
                    ? PostRenderer.Check.NONE
                    : (manifests, part) -> ChartObject.forEachExceptTests(
                            new StringReader(manifests), input.release().namespace(), part, guard);
            try (PostRenderer pinning = new PostRenderer(work, input.digests(), check)) {
                StepAttempt both = () -> {
                    pinning.check();
                    attempt.check();
                };
                return HelmProcess.run(helm, values, limit, both, redactor(input.values()), budget);
            }
        } finally {
            FileTree.delete(work);
        }
    }

    private void run(String arguments, ReleaseName release, Values values, Duration limit, StepAttempt attempt)
            throws IOException {
        Path work = Files.createDirectories(directory.resolve("no-plugins"));
        try (MemoryBudget budget = MemoryBudget.open("Helm's output")) {
            HelmProcess.run(command(arguments, release, work), new byte[0], limit, attempt, redactor(values), budget);
        }
    }

    private static Redactor redactor(Values values) {
        return new Redactor(values.secrets().values());
    }

    private ProcessBuilder command(String arguments, ReleaseName release, Path work) {
        ProcessBuilder helm = new ProcessBuilder(kubernetes.helm().toString()).directory(work.toFile());
        helm.command().addAll(List.of(arguments.split(" ")));
        helm.command().add("--namespace=" + release.namespace());
        if (!arguments.startsWith("template")) {
            helm.redirectOutput(ProcessBuilder.Redirect.DISCARD); // the chart's notes
        }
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
}
