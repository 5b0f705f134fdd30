package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.scale.ProcessUsage;
import tools.jackson.databind.JsonNode;

/**
 * Measures how an agent's idle cost depends on the size of its cluster. Run it with {@code itests/benchmark
 * controllers}.
 */
public final class ControllerBenchmark {
    private static final String USAGE = """
            Usage: itests/benchmark controllers
            Runs one node in namespaces, as root. Measures the idle agent with the example application, and again with 100 more
            applications that have a namespace, a volume and ten pod objects each. Those pods are never scheduled.""";
    private static final int APPLICATIONS = 100;
    private static final int PODS = 10; // for each application
    private static final int FAILURES = 9;
    private static final int SETTLE_SECONDS = 90; // for the JIT compiler and the first snapshots
    private static final int IDLE_SECONDS = 60;
    private static final Pattern LISTS =
            Pattern.compile("(?m)^apiserver_request_total\\{.*,resource=\"(\\w+)\".*verb=\"LIST\".*} (\\d+)$");

    private final KubernetesSite site;
    private final Agent agent;

    private ControllerBenchmark(KubernetesSite site) {
        this.site = site;
        agent = site.agents().get(0);
    }

    /** Prints the figures. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length > 0) {
            System.out.println(USAGE);
            System.exit(args[0].equals("--help") ? 0 : 2);
        }
        try (KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")))) {
            site.startLinked(1, "");
            site.createClusterWithGuestbook();
            ControllerBenchmark benchmark = new ControllerBenchmark(site);
            double small = benchmark.measureIdle("1 application");
            benchmark.installApplications();
            double large = benchmark.measureIdle((APPLICATIONS + 1) + " applications");
            benchmark.measureFailures();
            // The first measurement can include the JIT compiler's work, which would flatter the ratio.
            benchmark.removeApplications();
            double warm = benchmark.measureIdle("1 application again");
            System.out.printf(Locale.ROOT, "Idle CPU ratio: %.2f%n", large / Math.min(small, warm));
        }
    }

    /** Returns the CPU time of the agent's JVM as a share of one core. */
    private double measureIdle(String title) throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        long pid = site.pid(agent);
        Map<String, Long> listsBefore = listRequests();
        Duration before = cpuTime(pid);
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double share = cpuTime(pid).minus(before).toMillis() / 1000.0 / IDLE_SECONDS;
        Map<String, Long> lists = listRequests();
        lists.replaceAll((resource, count) -> count - listsBefore.getOrDefault(resource, 0L));
        lists.values().removeIf(count -> count == 0);
        long rss = ProcessUsage.rss(pid); // before the garbage collection that the next line causes
        long heap = ProcessUsage.of(pid).heap();
        System.out.printf(
                Locale.ROOT,
                "%s: %.2f %% of a core, RSS %d MiB, live heap %d MiB, LIST requests of all clients: %s%n",
                title,
                share * 100,
                rss >> 10,
                heap >> 10,
                lists);
        return share;
    }

    private static Duration cpuTime(long pid) {
        return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow();
    }

    private Map<String, Long> listRequests() throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        for (var line : LISTS.matcher(site.kubectl("get", "--raw", "/metrics"))
                .results()
                .toList()) {
            counts.merge(line.group(1), Long.parseLong(line.group(2)), Long::sum);
        }
        if (counts.isEmpty()) {
            throw new IOException("the API server's metrics contain no LIST requests, not even those of its start");
        }
        return counts;
    }

    private void installApplications() throws IOException {
        String chart = Inputs.checkout("itests/src/main/charts/unscheduled").toString();
        for (int i = 0; i < APPLICATIONS; i++) {
            site.helm(
                    "install",
                    "app-" + i,
                    chart,
                    "--namespace=app-" + i,
                    "--create-namespace",
                    "--set",
                    "replicas=" + PODS + ",node=" + agent.name());
        }
        Site.await(
                "all pods and volumes exist",
                Site.TIMEOUT,
                () -> agent.rest()
                                        .get("/applications/app-" + (APPLICATIONS - 1))
                                        .path("pods")
                                        .size()
                                == PODS
                        && agent.rest().get("/volumes").path("items").size() > APPLICATIONS);
    }

    private void removeApplications() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("delete", "namespace"));
        for (int i = 0; i < APPLICATIONS; i++) {
            arguments.add("app-" + i);
        }
        site.kubectl(arguments.toArray(String[]::new));
        for (JsonNode volume : agent.rest().get("/volumes").path("items")) {
            String claim = volume.path("claim").asString();
            if (claim.startsWith("app-")) {
                String path = "/volumes/" + claim.replaceFirst("/.*", "") + "/volumes/"
                        + volume.path("volume").asString();
                String body = "{\"confirm\": \"" + claim + "\"}";
                Site.await(
                        "the volume of " + claim + " is erased",
                        Site.TIMEOUT,
                        () -> agent.rest()
                                        .send("DELETE", path, BodyPublishers.ofString(body))
                                        .status()
                                == 200);
            }
        }
    }

    /** The times include kubectl's start and its request, so they are upper bounds. */
    private void measureFailures() throws IOException {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < FAILURES; i++) {
            String application = "app-" + i;
            setReady(application, true);
            long start = System.nanoTime();
            setReady(application, false);
            millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        }
        millis.sort(null);
        System.out.println("A pod's failure is visible over REST after (ms): " + millis);
    }

    /** Reports the state of a pod as a kubelet would, and waits until the agent shows it. */
    private void setReady(String application, boolean ready) throws IOException {
        String patch = "status: {phase: Running, conditions: [{type: Ready, status: '%s'}]}"
                .formatted(ready ? "True" : "False");
        site.kubectl("patch", "pod/web-0", "--namespace=" + application, "--subresource=status", "--patch=" + patch);
        Site.await(
                "the pod's state is shown",
                Site.TIMEOUT,
                () -> agent.rest()
                                .get("/applications/" + application)
                                .at("/pods/0/ready")
                                .asBoolean()
                        == ready);
    }
}
