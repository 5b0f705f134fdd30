package org.bowline.driver.container.podman;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Images;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.base.process.FileTree;
import org.bowline.driver.container.manifest.Pod;
import org.bowline.registry.api.ImageRegistry;
import org.jspecify.annotations.Nullable;

/**
 * Brings the pods of this host to those that are wanted. They do not end with this object: the next one finds them in
 * podman, by their labels. Safe for use by any thread; calls wait for podman and for each other.
 */
public final class NodePods {
    private static final String FIX = "Look at the logs of this node. It is tried again.";

    private final Podman podman;
    private final ImagePuller images;
    private final HostId host;
    private final Path clusters;

    // Guarded by this.
    private List<Pod> wanted = List.of();
    private volatile List<PodSupervisor> running = List.of(); // also read without the lock
    private @Nullable List<PodSupervisor> next; // take the place of those that run, once their images are here
    private @Nullable PodContext context;
    private boolean imagesPruned; // whether images of other versions were removed
    private boolean closed;

    /** @param folder of its own */
    public NodePods(
            Podman podman, Images images, Supplier<Optional<ImageRegistry.View>> registry, HostId host, Path folder) {
        this.podman = podman;
        this.images = new ImagePuller(podman, images, registry, folder.resolve("images"));
        this.host = host;
        this.clusters = folder.resolve("clusters");
    }

    /** Ports are opened on all addresses. But agents on loopback share a machine, so each keeps to its own. */
    public static InetSocketAddress bindAddress(String nodeAddress, Pod.Port port) {
        return IpLiteral.parse(nodeAddress)
                .filter(address -> address.isLoopbackAddress() && address instanceof Inet4Address)
                .map(address -> new InetSocketAddress(address, port.host()))
                .orElseGet(() -> new InetSocketAddress(port.host()));
    }

    /**
     * Does what is next. The pods of the version before keep running until all new images are pulled, and those that
     * have not changed keep running after that.
     *
     * @param cluster its id, which is safe as the name of a folder
     * @param address at which other nodes reach this host
     */
    public synchronized RoleState reconcile(String cluster, String address, List<Pod> pods) throws IOException {
        if (closed) {
            return RoleState.starting("This part of the agent is being replaced");
        }
        PodContext now = new PodContext(podman, images, host, address, clusters.resolve(cluster));
        if (!now.equals(context) || !pods.equals(wanted)) {
            prepare(now, pods);
        }
        PodStatus status = next == null ? PodStatus.RUNNING : replace(next);
        Map<String, String> facts = new TreeMap<>();
        for (PodSupervisor pod : running) {
            PodStatus own = pod.step();
            status = next == null ? status.and(own) : status; // how the old version is does not decide an upgrade
            facts.put(pod.pod().name(), pod.summary());
        }
        if (status.runs() && !imagesPruned) {
            images.keepOnly(imageNames(running));
            imagesPruned = true;
        }
        return new RoleState(
                status.state(), status.reason(), status.state() == RoleState.State.FAILED ? FIX : "", facts);
    }

    private void prepare(PodContext now, List<Pod> pods) throws IOException {
        images.forgetAll();
        List<PodSupervisor> all = new ArrayList<>();
        List<PodSupervisor> kept = new ArrayList<>(running);
        for (Pod pod : pods) {
            PodSupervisor fresh = new PodSupervisor(now, pod);
            Optional<PodSupervisor> same =
                    running.stream().filter(fresh::isLike).findFirst();
            if (same.isEmpty() && fresh.adopt()) {
                kept.add(fresh);
            }
            all.add(same.orElse(fresh));
        }
        if (!pods.isEmpty()) {
            Files.createDirectories(now.folder());
        }
        running = kept;
        next = all;
        wanted = pods;
        context = now;
        imagesPruned = false;
    }

    private PodStatus replace(List<PodSupervisor> all) throws IOException {
        PodStatus pulled = PodStatus.RUNNING;
        for (String image :
                imageNames(all.stream().filter(pod -> !running.contains(pod)).toList())) {
            pulled = pulled.runs() ? images.pull(image) : pulled;
        }
        if (pulled.runs()) {
            List<String> old = new ArrayList<>(names());
            all.stream().filter(running::contains).map(PodSupervisor::name).forEach(old::remove);
            remove(podman, old); // all of them first: a new pod may want the port of another old one
            running = all;
            next = null;
        }
        return pulled;
    }

    private static List<String> imageNames(List<PodSupervisor> pods) {
        return pods.stream()
                .flatMap(pod -> pod.pod().all().stream())
                .map(Pod.Container::image)
                .distinct()
                .toList();
    }

    /** A node that never had a pod needs no podman. */
    private List<String> names() throws IOException {
        return !Files.isDirectory(clusters)
                ? List.of()
                : podman.run("pod", "ps", "--filter=label=" + PodContext.HOST_LABEL + "=" + host, "--format={{.Name}}")
                        .lines()
                        .toList();
    }

    /** Each container gets its grace period. */
    static void remove(Podman podman, List<String> pods) throws IOException {
        List<Podman.Call> calls = new ArrayList<>();
        for (String pod : pods) {
            calls.add(podman.start(List.of("pod", "rm", "--force", "--ignore", pod)));
        }
        for (Podman.Call call : calls) {
            call.await(Duration.ofMinutes(2));
        }
    }

    /** Removes all pods; with {@code erase} their volumes, logs and images too. */
    public synchronized void stop(boolean erase) throws IOException {
        images.forgetAll();
        context = null;
        running = List.of();
        next = null;
        remove(podman, names());
        if (erase) {
            images.keepOnly(List.of());
            FileTree.delete(clusters);
        }
    }

    /** Nothing is started any more; with {@code stop} the pods end, else they run on. */
    public synchronized void close(boolean stop) throws IOException {
        closed = true;
        images.forgetAll();
        if (stop) {
            stop(false);
        }
    }

    /** Those that run or are being started; does not wait. */
    public List<Pod> current() {
        return running.stream().map(PodSupervisor::pod).toList();
    }

    /** Does not wait for podman. See {@link org.bowline.api.cluster.RoleDriver#logs}. */
    public LogPage logs(String cluster, int lines, String after) throws IOException {
        return new ContainerLogs(clusters.resolve(cluster)).read(lines, after);
    }
}
