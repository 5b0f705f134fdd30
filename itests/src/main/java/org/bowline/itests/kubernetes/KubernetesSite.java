package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * Packaged agents that run as root on the hosts of a {@link Lab}. This process acts as the operator's laptop. Each
 * agent has its own PID namespace, so use the methods of this class to stop it, not those of {@link Agent}. Closing the
 * site removes all files, including the logs, so call {@link #diagnostics} first after a failure. Not thread-safe,
 * except for {@link #close}.
 */
public final class KubernetesSite extends Site {
    private static final int VIRTUAL_IP = 100;
    private static final int LOG_LINES = 40;
    private static final Duration SETTLE = Duration.ofMinutes(10);

    private final Lab lab;
    private final Map<Agent, Lab.Host> hosts = new HashMap<>();

    /** @param home the installation directory */
    public KubernetesSite(Path home) throws IOException {
        this(home, new Lab());
    }

    private KubernetesSite(Path home, Lab lab) {
        super(home, lab.directory().resolve("agents"));
        this.lab = lab;
    }

    /**
     * Starts the hosts {@code edge-1} to {@code edge-COUNT} in parallel, links them to the first, and waits until they
     * are Synced.
     *
     * @param adminHash the hash of the admin's password; empty if no admin is provisioned
     */
    public void startLinked(int count, String adminHash) throws IOException {
        for (int i = 1; i <= count; i++) {
            startHost("edge-" + i, adminHash);
        }
        awaitReady();
        linkAll();
    }

    /** Adds a host and starts its agent, without waiting for it or linking it. */
    public Agent startHost(String name, String adminHash) throws IOException {
        Lab.Host host = lab.add(name);
        Agent agent = add(
                new AgentFiles(name, host.address(), 5080, 5082, adminHash, AgentFiles.secret(), "bind: 0.0.0.0\n"));
        hosts.put(agent, host);
        return agent.inside(host.command().toArray(String[]::new)).start();
    }

    public Lab lab() {
        return lab;
    }

    public Lab.Host host(Agent agent) {
        return Objects.requireNonNull(hosts.get(agent), agent.name());
    }

    /** The agents that are running. */
    public List<Agent> running() {
        return agents().stream().filter(Agent::alive).toList();
    }

    /** An unused address on the hosts' subnet. */
    public String virtualIp() {
        return lab.address(VIRTUAL_IP);
    }

    /** The hosts that are powered on and have the {@link #virtualIp}. A healthy cluster has exactly one. */
    public List<Agent> virtualIpHolders() throws IOException {
        List<Agent> holders = new ArrayList<>();
        for (Agent agent : agents()) {
            if (host(agent).isRunning()
                    && !on(agent, "ip -o addr show to " + virtualIp()).isBlank()) {
                holders.add(agent);
            }
        }
        return holders;
    }

    /** Uploads a file to the first running host, waits until all running hosts have it, and returns its digest. */
    public String upload(Path file) throws IOException {
        String digest = rest().upload(file, file.getFileName().toString())
                .path("digest")
                .asString();
        for (Agent agent : running()) {
            // A host reports Synced until it learns of the new item, so check its catalog first.
            await(
                    file.getFileName() + " is synced to " + agent.name(),
                    TIMEOUT,
                    () -> agent.rest()
                                    .get("/content")
                                    .findValuesAsString("digest")
                                    .contains(digest)
                            && synced(row(agent, agent.name())));
        }
        return digest;
    }

    /**
     * Returns the body of a {@code POST /cluster} request, once the first control-plane host would accept it.
     *
     * @param bundle the digest of a Kubernetes bundle
     * @param parameters cluster parameters, such as {@code virtual-ip}
     */
    public Map<String, Object> planCluster(
            String bundle, List<Agent> controlPlane, List<Agent> workers, Map<String, String> parameters)
            throws IOException {
        Agent by = controlPlane.get(0);
        Map<String, Object> request = new HashMap<>(ClusterCalls.createRequest(by, "", controlPlane, workers));
        request.putAll(Map.of("driver", "kubernetes", "content", bundle, "parameters", parameters));
        ClusterCalls.awaitPreconditions(by, "/cluster", request);
        return request;
    }

    /** Like {@link #planCluster(String, List, List, Map)}, for three control-plane nodes that run workloads. */
    public Map<String, Object> planCluster(String bundle) throws IOException {
        List<Agent> all = agents();
        return planCluster(
                bundle,
                all.subList(0, 3),
                all.subList(3, all.size()),
                Map.of("virtual-ip", virtualIp(), "control-plane-workloads", "true"));
    }

    /** Creates a planned cluster on the first running host, waits until it has settled, and fetches a kubeconfig. */
    public void createCluster(Map<String, Object> request) throws IOException {
        rest().post("/cluster?accept=unsigned", request);
        awaitSettled();
        fetchKubeconfig();
    }

    /** Makes all hosts control-plane nodes, and installs the example application. */
    public void createClusterWithGuestbook() throws IOException {
        rest().post("/leader", Map.of());
        String bundle = upload(Inputs.bundle(Inputs.VERSION));
        createCluster(planCluster(bundle, agents(), List.of(), Map.of("virtual-ip", virtualIp())));
        upload(Inputs.application("guestbook-1.0.0.tar"));
        complete("/applications?accept=unsigned", Map.of("source", "guestbook"));
    }

    /** Waits until the first running host reports that the cluster and all of its nodes are running. */
    public void awaitSettled() throws IOException {
        await("the cluster and all its nodes are running", SETTLE, () -> {
            JsonNode cluster = rest().get("/cluster").path("cluster");
            boolean settled = cluster.path("state").asString().equals("running");
            for (JsonNode node : cluster.path("nodes")) {
                settled &= node.path("state").asString().equals("running");
            }
            return settled;
        });
    }

    /** Writes a new personal kubeconfig to {@link #kubeconfig}, and returns its ID. */
    public String fetchKubeconfig() throws IOException {
        JsonNode issued = rest().post("/cluster/kubeconfigs", Map.of("name", "laptop"));
        Files.writeString(kubeconfig(), issued.required("kubeconfig").asString());
        return issued.required("id").asString();
    }

    /** The file that {@link #kubectl} and {@link #helm} use. */
    public Path kubeconfig() {
        return lab.directory().resolve("kubeconfig");
    }

    /** Runs kubectl on the laptop and returns its standard output; fails if the exit code is not zero. */
    public String kubectl(String... arguments) throws IOException {
        return ExternalProgram.capture(laptopCommand("kubectl", arguments));
    }

    /** Runs Helm on the laptop and returns its standard output; fails if the exit code is not zero. */
    public String helm(String... arguments) throws IOException {
        return ExternalProgram.capture(laptopCommand("helm", arguments));
    }

    /** The command line for kubectl or Helm, for callers that manage the process. It is stopped after ten minutes. */
    public List<String> laptopCommand(String program, String... arguments) throws IOException {
        Stream<String> prefix = Stream.of(
                "env",
                "HOME=" + lab.directory(), // for caches
                "KUBECONFIG=" + kubeconfig(),
                "NO_PROXY=*",
                "timeout",
                "--foreground",
                "600",
                Inputs.program(program).toString());
        return Stream.concat(prefix, Stream.of(arguments)).toList();
    }

    /**
     * Installs {@code examples/charts/hello} as the release {@code hello}, and waits until it responds on port 80 of
     * the virtual IP. Upload {@link Inputs#busybox} first.
     */
    public void installHello(int replicas) throws IOException {
        String chart = Inputs.checkout("examples/charts/hello").toString();
        helm("install", "hello", chart, "--wait", "--set", "image=" + Inputs.BUSYBOX_IMAGE + ",replicas=" + replicas);
        try (RequestLoad load = new RequestLoad(virtualIp(), 80)) {
            load.awaitNoFailuresFor(Duration.ofSeconds(1));
        }
    }

    /** Starts an operation on the first running host, and waits until it has completed. */
    public void complete(String path, Object request) throws IOException {
        String operation = "/operations/"
                + rest().post(path, request).required("operation").asString();
        await(
                path + " has finished",
                SETTLE,
                () -> rest().get(operation + "?wait=10")
                        .path("status")
                        .asString()
                        .matches("completed|failed"));
        if (rest().get(operation).hasNonNull("reason")) {
            throw new IOException(path + " failed: "
                    + rest().get(operation).at("/reason/detail").asString());
        }
    }

    /** Returns the status of the volume that a claim uses. */
    public JsonNode volume(String claim) throws IOException {
        return rest().get("/volumes")
                .path("items")
                .valueStream()
                .filter(one -> one.path("claim").asString().equals(claim))
                .findFirst()
                .orElseThrow(() -> new IOException(claim + " has no volume"));
    }

    public Agent volumeHost(String claim) throws IOException {
        return agent(volume(claim).path("hostName").asString());
    }

    /** Returns the directory of a claim's files on its host. */
    public String volumePath(String claim) throws IOException {
        return "/var/lib/bowline-volumes/" + volume(claim).path("volume").asString() + "/data";
    }

    /** Runs a shell command on a host and returns its standard output; fails if the exit code is not zero. */
    public String on(Agent agent, String shellCommand) throws IOException {
        return host(agent).run(shellCommand);
    }

    /** Cuts the power of the agent's host. */
    public void powerOff(Agent agent) throws IOException {
        host(agent).powerOff();
        awaitExit(agent);
    }

    /** Powers the hosts on, and waits until their agents are ready. */
    public void powerOn(Agent... agents) throws IOException {
        for (Agent agent : agents) {
            host(agent).powerOn();
        }
        startAgent(agents);
    }

    /** The ID of the agent's JVM in this machine's PID namespace. */
    @Override
    public long pid(Agent agent) throws IOException {
        String pattern = "[-]Dbowline.base=" + agent.base() + " ";
        return Long.parseLong(
                ExternalProgram.run("pgrep", "--oldest", "--full", pattern).strip());
    }

    /** Kills the launcher and the JVM with SIGKILL. The host's other processes keep running. */
    public void killAgent(Agent agent) throws IOException {
        signal(agent, "kill -KILL $launcher $jvm");
    }

    /** Stops the agent with SIGTERM, as systemd does. */
    public void stopAgent(Agent agent) throws IOException {
        signal(agent, "kill -TERM $launcher");
    }

    private void signal(Agent agent, String kill) throws IOException {
        on(
                agent,
                "cd %s/run && jvm=$(cat agent.pid) && launcher=$(ps -o ppid= $jvm) && %s && flock -w 180 agent.lock true"
                        .formatted(agent.base(), kill));
        awaitExit(agent);
    }

    private static void awaitExit(Agent agent) throws IOException {
        await(agent.name() + " has exited", TIMEOUT, () -> !agent.alive());
    }

    /** Starts agents on running hosts, and waits until they are ready. */
    public void startAgent(Agent... agents) throws IOException {
        for (Agent agent : agents) {
            agent.start();
        }
        for (Agent agent : agents) {
            agent.awaitReady();
        }
    }

    /**
     * Gives a running or powered-off host another address; see {@link Lab#address} and {@link Lab#addressElsewhere}.
     */
    public void changeAddress(Agent agent, String address) throws IOException {
        host(agent).changeAddress(address);
        agent.movedTo(address);
    }

    /** Describes each host's view of the cluster, and the end of its agent's and components' logs. */
    public String diagnostics() {
        StringBuilder text = new StringBuilder();
        for (Agent agent : agents()) {
            text.append("%n===== %s (%s) =====%n"
                    .formatted(agent.name(), host(agent).isRunning() ? "on" : "off"));
            if (agent.alive()) {
                Rest rest = new Rest(agent.url(), agent.token(), Duration.ofSeconds(10));
                text.append(describe(() -> rest.get("/hosts").path("items")));
                text.append(describe(() -> rest.get("/cluster").path("cluster")));
                text.append(describe(() -> rest.get("/cluster/status")));
            }
            String tail = "cd \"$0\"; for log in log/console.log log/bowline.log data/kubernetes/node/daemons/*/log; do"
                    + " [ ! -e $log ] || tail -v -n " + LOG_LINES + " $log; done | cut -c -500";
            text.append(describe(() -> ExternalProgram.capture(
                    List.of("sh", "-c", tail, agent.base().toString()))));
        }
        return text.toString();
    }

    private interface Source {
        Object read() throws IOException;
    }

    private static String describe(Source source) {
        try {
            return source.read() + "\n";
        } catch (IOException e) {
            return "Unavailable: " + e + "\n";
        }
    }

    private Rest rest() {
        return running().get(0).rest();
    }

    /** Removes all hosts with their processes and files. */
    @Override
    public void close() {
        lab.close();
    }
}
