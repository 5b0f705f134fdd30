package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import tools.jackson.databind.JsonNode;

/**
 * Measures how long Bowline and kubeadm take to create a cluster, and how long Bowline's cluster takes to recover from
 * the loss of a host. Run it with {@code itests/benchmark kubernetes}.
 */
public final class KubernetesBenchmark {
    private static final String USAGE = """
            Usage: itests/benchmark kubernetes [kubeadm] [create] [failover]
            Runs three control-plane nodes and a worker in namespaces, as root. Runs all parts unless you name some.

              kubeadm    time from the start of the image import until four nodes are Ready
              create     time from POST /cluster, with the bundle already synced, until four nodes are Ready
              failover   powers off a random host 20 times; time until requests to a Service at the virtual IP stop
                         failing, and until the host's pod runs elsewhere

            KUBERNETES_BUNDLES names the output directory of itests/kubernetes-bundles
            (default ~/.cache/bowline/kubernetes).""";
    private static final List<String> PARTS = List.of("kubeadm", "create", "failover");
    private static final int NODES = 4;
    private static final int POWER_CUTS = 20;
    private static final String PODS = "/api/v1/namespaces/default/pods?labelSelector=app%3Dhello";

    /** Long enough that a Service which still has one dead endpoint in four cannot pass by chance. */
    private static final Duration STABLE = Duration.ofSeconds(10);

    /**
     * The times from the start of a cluster's creation.
     *
     * @param nodesReady until the API server lists all nodes as Ready
     * @param finished until, in addition, all kubeadm commands have exited or Bowline reports all nodes as running
     */
    record CreateTimes(Duration nodesReady, Duration finished) {
        @Override
        public String toString() {
            return NODES + " nodes Ready after " + seconds(nodesReady) + ", finished after " + seconds(finished);
        }
    }

    private final KubernetesSite site;

    private KubernetesBenchmark(KubernetesSite site) {
        this.site = site;
    }

    /** Runs the parts that the arguments name, or all parts. */
    public static void main(String[] args) throws IOException {
        List<String> parts = args.length == 0 ? PARTS : List.of(args);
        if (!PARTS.containsAll(parts)) {
            System.out.println(USAGE);
            System.exit(parts.contains("--help") ? 0 : 2);
        }
        CreateTimes kubeadm = parts.contains("kubeadm") ? createWithKubeadm() : null;
        if (!parts.contains("create") && !parts.contains("failover")) {
            return;
        }
        KubernetesSite site = new KubernetesSite(Path.of(System.getProperty("bowline.home")));
        try {
            KubernetesBenchmark benchmark = new KubernetesBenchmark(site);
            CreateTimes bowline = benchmark.create();
            if (kubeadm != null) {
                double ratio = (double) bowline.nodesReady().toMillis()
                        / kubeadm.nodesReady().toMillis();
                System.out.printf(Locale.ROOT, "Ratio of Bowline to kubeadm, until the nodes are Ready: %.2f%n", ratio);
            }
            if (parts.contains("failover")) {
                benchmark.loseRandomHosts();
            }
        } catch (IOException e) {
            System.err.println(site.diagnostics());
            throw e;
        } finally {
            site.close();
        }
    }

    private static CreateTimes createWithKubeadm() throws IOException {
        try (Lab lab = new Lab()) {
            KubeadmCluster cluster = new KubeadmCluster(lab, NODES);
            ExternalProgram.run("sync"); // earlier writes would slow down etcd
            CreateTimes times = cluster.create();
            System.out.println("kubeadm: " + times);
            return times;
        }
    }

    private CreateTimes create() throws IOException {
        site.startLinked(NODES, "");
        Map<String, Object> request = site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION)));
        Agent first = site.agents().get(0);
        ExternalProgram.run("sync");
        Instant start = Instant.now();
        first.rest().post("/cluster", request);
        Instant ready;
        try (ApiObserver api = observer(first)) {
            ready = api.awaitReadyNodes(NODES);
        }
        site.awaitSettled();
        CreateTimes times = new CreateTimes(Duration.between(start, ready), Duration.between(start, Instant.now()));
        System.out.println("Bowline: " + times);
        return times;
    }

    private void loseRandomHosts() throws IOException {
        site.fetchKubeconfig();
        site.upload(Inputs.busybox());
        site.installHello(NODES);
        List<Agent> agents = site.agents();
        List<Duration> outages = new ArrayList<>();
        while (outages.size() < POWER_CUTS) {
            Agent lost = agents.get(ThreadLocalRandom.current().nextInt(NODES));
            try (ApiObserver api = observer(agents.get(lost == agents.get(0) ? 1 : 0))) {
                spreadPods(api);
                outages.add(lose(lost, api));
            }
            site.powerOn(lost);
            site.awaitSettled();
        }
        Collections.sort(outages);
        System.out.printf(
                "Last failed request in %d power cuts: median %s, maximum %s%n",
                POWER_CUTS, seconds(outages.get(POWER_CUTS / 2)), seconds(outages.get(POWER_CUTS - 1)));
    }

    /** Ensures that each node has one pod. Kubernetes does not move pods back to a node that has returned. */
    private void spreadPods(ApiObserver api) throws IOException {
        api.await(
                "all nodes accept pods",
                "/api/v1/nodes",
                nodes -> nodes.stream()
                                .filter(node -> ApiObserver.isReady(node)
                                        && node.at("/spec/taints").isEmpty())
                                .count()
                        == NODES);
        site.kubectl("rollout", "restart", "deployment/hello");
        site.kubectl("rollout", "status", "deployment/hello");
        api.await(
                "one pod on each node",
                PODS,
                pods -> pods.size() == NODES
                        && pods.stream()
                                        .filter(ApiObserver::isReady)
                                        .map(KubernetesBenchmark::hostAddress)
                                        .distinct()
                                        .count()
                                == NODES);
    }

    /** Returns the time until the last failed request. */
    private Duration lose(Agent lost, ApiObserver api) throws IOException {
        String address = site.host(lost).address();
        String role = site.agents().indexOf(lost) < 3 ? "control plane" : "worker";
        try (RequestLoad load = new RequestLoad(site.virtualIp(), 80)) {
            load.awaitNoFailuresFor(STABLE);
            int earlierFailures = load.failures().size();
            boolean holder = site.virtualIpHolders().contains(lost);
            Instant off = Instant.now();
            site.powerOff(lost);
            Instant moved = api.await(
                    NODES + " ready pods on the other hosts",
                    PODS,
                    pods -> pods.stream()
                                    .filter(pod -> ApiObserver.isReady(pod)
                                            && !hostAddress(pod).equals(address))
                                    .count()
                            >= NODES);
            load.awaitNoFailuresFor(STABLE);
            System.out.printf(
                    "Power off %s (%s%s): %d requests failed, the last after %s; pod replaced after %s%n",
                    lost.name(),
                    role,
                    holder ? ", virtual IP" : "",
                    load.failures().size() - earlierFailures,
                    seconds(load.failingAfter(off)),
                    seconds(Duration.between(off, moved)));
            return load.failingAfter(off);
        }
    }

    private ApiObserver observer(Agent controlPlane) throws IOException {
        return new ApiObserver(site.host(controlPlane), controlPlane.base().resolve("data/kubernetes/admin.conf"));
    }

    private static String hostAddress(JsonNode pod) {
        return pod.at("/status/hostIP").asString();
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
