package org.bowline.driver.container.podman;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.container.manifest.Pod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one version of one pod running. Podman's infra container holds its network; if that is lost, as after a reboot,
 * the pod is made anew. For one thread.
 */
final class PodSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(PodSupervisor.class);
    private static final String SPEC_LABEL = "org.bowline.spec";

    /** Without empty values, so that a release which supports more fields restarts no pod. */
    private static final ObjectMapper CANONICAL = Json.MAPPER
            .copy()
            .registerModule(new Jdk8Module())
            .setDefaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS));

    private final PodContext context;
    private final Pod pod;
    private final String name; // in podman
    private final String hash;
    private final Backoff pauses = new Backoff(System::nanoTime, Duration.ofSeconds(1), Duration.ofSeconds(30));

    private WatchedProcess infra = WatchedProcess.NONE;
    private List<ContainerSupervisor> containers = List.of();
    private PodStatus status = PodStatus.starting("");

    PodSupervisor(PodContext context, Pod pod) {
        this.context = context;
        this.pod = pod;
        name = context.podName(pod);
        hash = Sha256.hex(CANONICAL
                .valueToTree(List.of(context.folder().toString(), context.address(), pod))
                .toString()
                .getBytes(StandardCharsets.UTF_8));
    }

    Pod pod() {
        return pod;
    }

    String name() {
        return name;
    }

    boolean isLike(PodSupervisor other) {
        return hash.equals(other.hash);
    }

    /** Goes on with this very pod if an earlier agent has left it running; answers whether it has. */
    boolean adopt() throws IOException {
        Optional<Podman.ContainerState> found = context.podman()
                .inspect(name + ".infra")
                .filter(state -> state.label(SPEC_LABEL).equals(hash));
        found.ifPresent(state -> watch(state, true));
        return infra.alive();
    }

    /** Does what is next. */
    PodStatus step() throws IOException {
        if (!infra.alive() && !(pauses.isDue() && create())) {
            return status;
        }
        status = PodStatus.RUNNING;
        for (int i = 0; i < containers.size() && (i > pod.init().size() || status.runs()); i++) {
            status = status.and(containers.get(i).step());
        }
        return status;
    }

    private boolean create() {
        try {
            NodePods.remove(context.podman(), List.of(name));
            context.volumes(pod).create();
            context.podman().run(arguments());
            context.podman().run("start", name + ".infra");
            watch(
                    context.podman().inspect(name + ".infra").orElseThrow(() -> new IOException("it was removed")),
                    false);
            LOG.info("The pod {} has started", pod.name());
            pauses.reset();
            return true;
        } catch (IOException e) {
            status = PodStatus.failed(pod.name() + " cannot start: " + e.getMessage());
            LOG.warn(
                    "{}; it is tried again in {} s",
                    status.reason(),
                    pauses.recordFailure().toSeconds());
            return false;
        }
    }

    private List<String> arguments() {
        List<String> words =
                new ArrayList<>(List.of("pod", "create", "--name=" + name, "--infra-name=" + name + ".infra"));
        words.add("--label=" + PodContext.HOST_LABEL + "=" + context.host());
        words.add("--label=" + SPEC_LABEL + "=" + hash);
        if (pod.hostNetwork()) {
            words.add("--network=host");
            return words;
        }
        words.add("--hostname=" + pod.name());
        words.addAll(hostOptions(pod));
        for (Pod.Port port : pod.ports()) {
            InetAddress bind = NodePods.bindAddress(context.address(), port).getAddress();
            String only = bind.isAnyLocalAddress() ? "" : bind.getHostAddress() + ":";
            words.add("--publish=" + only + port.host() + ":" + port.container() + (port.udp() ? "/udp" : "/tcp"));
        }
        return words;
    }

    /** For the pod if it has a network of its own; else podman takes them only for each container. */
    static List<String> hostOptions(Pod pod) {
        return pod.hosts().entrySet().stream()
                .map(host -> "--add-host=" + host.getKey() + ":" + host.getValue())
                .toList();
    }

    private void watch(Podman.ContainerState state, boolean adopted) {
        String address = state.address().isEmpty() ? context.address() : state.address();
        infra = WatchedProcess.of(state.pid());
        containers = pod.all().stream()
                .map(spec -> new ContainerSupervisor(context, pod, spec, address, adopted))
                .toList();
    }

    /** For the node's row, such as {@code running, 2 restarts, http://10.0.0.7:8080/}. */
    String summary() {
        boolean completed = status.runs() && containers.stream().allMatch(ContainerSupervisor::isFinished);
        List<String> parts = new ArrayList<>(
                List.of(completed ? "completed" : status.state().name().toLowerCase(Locale.ROOT)));
        int restarts =
                containers.stream().mapToInt(ContainerSupervisor::restarts).sum();
        if (restarts > 0) {
            parts.add(restarts + (restarts == 1 ? " restart" : " restarts"));
        }
        String host = context.address().contains(":") ? "[" + context.address() + "]" : context.address();
        pod.ports().stream()
                .limit(2)
                .forEach(port -> parts.add(
                        port.http() && !port.udp() ? "http://" + host + ":" + port.host() + "/" : port.onHost()));
        return String.join(", ", parts);
    }
}
