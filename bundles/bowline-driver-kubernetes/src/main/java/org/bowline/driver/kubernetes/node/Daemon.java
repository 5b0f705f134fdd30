package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.cluster.RoleState;
import org.bowline.base.hash.Sha256;
import org.bowline.base.supervisor.ExitCause;
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.base.supervisor.ProcessSpec;
import org.bowline.base.supervisor.ProcessSupervisor;
import org.bowline.base.supervisor.SupervisionPolicy;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.jspecify.annotations.Nullable;

/** One supervised Kubernetes program. Confined to the reconcile thread, except for {@link #supervisor}. */
final class Daemon {
    private static final SupervisionPolicy POLICY = new SupervisionPolicy(
            Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(15), Duration.ofMinutes(1), 4 << 20);

    /** Containers outlive containerd, and the kubelet's mount helpers outlive the kubelet. */
    private static final ProcessSpec.Stop STOP = new ProcessSpec.Stop("TERM", Duration.ofSeconds(20), true);

    /** A daemon whose dependencies are healthy is restarted after failing its check for this long. */
    private static final Duration HUNG = Duration.ofMinutes(10);

    /** Sets what a daemon must not inherit from the agent. */
    private static final String WRAPPER = "umask 022; echo \"$0\" >/proc/self/oom_score_adj; exec \"$@\"";

    /**
     * kube-proxy empties the chain of a removed endpoint, and deletes it only at a later sync. Since Kubernetes pull
     * request 130119, a new process assumes that an existing chain has its rules, so an endpoint that has returned
     * would never get traffic. This is part of the command, so that it also runs after a crash.
     *
     * <p>An empty chain that a Service already uses cannot be deleted. Only then are all rules dropped, because
     * Services accept no new connections until kube-proxy has reached the API.
     */
    private static final String DELETE_EMPTY_CHAINS = """
            nft list table ip kube-proxy 2>/dev/null |
                sed -n '/chain endpoint-/{N;s/^\\s*chain \\(\\S*\\) {\\n\\s*}$/delete chain ip kube-proxy \\1/p}' |
                nft -f - || nft delete table ip kube-proxy
            """;

    private static final Map<String, String> PREPARATIONS = Map.of(
            "kube-proxy", DELETE_EMPTY_CHAINS, "etcd", ". " + NodePaths.CONFIG.resolve(EtcdMember.ENVIRONMENT) + "; ");

    private final String name;
    private final Repairs repairs;
    private final Path folder;
    private final ProcessSupervisor supervisor;
    private ComponentState state = ComponentState.WAITING;
    private String problem = "";
    private long since = System.nanoTime(); // when it was last healthy, or could not be expected to be
    private @Nullable Probe lastProbe;
    private boolean held; // whether it may still have an earlier command line

    /** A health check, which may block for a few seconds. */
    interface Probe {
        /** Returns the problem as a clause, or empty if the daemon is healthy. */
        Optional<String> problem() throws IOException;
    }

    Daemon(NodePaths paths, String name, Repairs repairs) throws IOException {
        this.repairs = repairs;
        this.name = name;
        folder = paths.node().resolve("daemons").resolve(name);
        supervisor =
                new ProcessSupervisor(folder, POLICY, name.equals("etcd") ? EtcdLog::causeOfExit : ExitCause.LAST_LINE);
    }

    /**
     * Starts the daemon, or restarts it if its program, arguments or configuration have changed.
     *
     * @param configuration the text of the files that the daemon reads only when it starts
     * @return whether the daemon is healthy
     */
    boolean run(CommandLines commands, String configuration, Probe probe) throws IOException {
        held = false;
        Map<String, Object> values = commands.values();
        String oomScore = Objects.requireNonNull(values.get("oomScore")).toString();
        List<String> words =
                new ArrayList<>(List.of("/bin/sh", "-c", PREPARATIONS.getOrDefault(name, "") + WRAPPER, oomScore));
        words.addAll(commands.launcherOf(name));
        words.addAll(commands.of(name));
        Map<String, String> environment = Map.of(
                "PATH",
                values.get("bin") + ":" + HostPrograms.PATH,
                "BOWLINE_CONFIGURATION",
                Sha256.hex(configuration.getBytes(StandardCharsets.UTF_8)),
                // An idle connection to a lost API server is reset only when something is sent on it.
                "HTTP2_READ_IDLE_TIMEOUT_SECONDS",
                "2");
        PreparedCommand start = new PreparedCommand(words, environment, Duration.ZERO);
        RoleState process = supervisor.run(new ProcessSpec(
                name,
                commands.programs().content(),
                folder,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                start,
                Optional.empty(),
                STOP,
                Map.of(),
                ""));
        if (process.state() != RoleState.State.RUNNING) {
            state = process.state() == RoleState.State.FAILED ? ComponentState.FAILED : ComponentState.STARTING;
            problem = process.reason();
            since = System.nanoTime();
        } else if (!check(probe) && !name.equals("etcd") && System.nanoTime() - since > HUNG.toNanos()) {
            stop(); // restarting etcd would not give it a quorum
            repairs.record(name, "Restarted " + name + " after " + HUNG.toMinutes() + " minutes: " + problem);
        }
        return state == ComponentState.RUNNING;
    }

    /** Leaves the daemon as it is, because something that it needs is not ready. */
    void hold(Probe probe) throws IOException {
        held = true;
        if (supervisor.isRunning()) {
            check(probe);
            since = System.nanoTime();
        } else {
            state = ComponentState.WAITING;
            problem = "";
        }
    }

    /** Keeps the state current in a round that failed before it got to this daemon. */
    void checkAgain() throws IOException {
        if (lastProbe != null && state != ComponentState.FAILED) {
            hold(lastProbe);
        }
    }

    private boolean check(Probe probe) throws IOException {
        lastProbe = probe;
        Optional<String> found = probe.problem();
        if (found.isEmpty()) {
            state = ComponentState.RUNNING;
            since = System.nanoTime();
        } else {
            boolean wasHealthy = state == ComponentState.RUNNING || state == ComponentState.UNHEALTHY;
            state = wasHealthy ? ComponentState.UNHEALTHY : ComponentState.STARTING;
            problem = name + (wasHealthy ? " is unhealthy: " : " is starting: ") + found.get();
        }
        return found.isEmpty();
    }

    void stop() throws IOException {
        supervisor.stop();
        state = ComponentState.WAITING;
    }

    /** Returns whether the daemon is healthy, and has the command line of the last round. */
    boolean isUpToDate() {
        return state == ComponentState.RUNNING && !held;
    }

    ComponentState state() {
        return state;
    }

    /** Returns why the daemon is not running, as a sentence that names it. */
    String problem() {
        return problem;
    }

    ProcessSupervisor supervisor() {
        return supervisor;
    }
}
