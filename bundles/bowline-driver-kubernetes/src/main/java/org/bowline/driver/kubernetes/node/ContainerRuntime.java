package org.bowline.driver.kubernetes.node;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.file.MountPoints;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.process.ProcessTable;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops this node's containers and removes their traces, without touching those of another containerd. */
record ContainerRuntime(NodePaths paths) {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerRuntime.class);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30); // the default of Kubernetes
    private static final long POLL_INTERVAL = 100; // ms

    static final Path SOCKET = NodePaths.RUNTIME.resolve("containerd.sock");

    private static final Pattern SHIM_ID = Pattern.compile(" -id (\\S+)");

    /** The part of runc's state that identifies a container's first process. */
    private record InitProcess(
            @JsonProperty("init_process_pid") long pid,
            @JsonProperty("init_process_start") long started) {}

    static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /**
     * Discards containerd's data once after each boot; images are pulled again from this host's registry. A power cut
     * can leave empty files in an image, which no pull repairs. And if the clock is now earlier, the sandboxes of the
     * previous boot look newer than the running ones, so the kubelet would kill every container in a loop.
     */
    void prepare() throws IOException {
        if (!Files.isDirectory(NodePaths.RUNTIME)) {
            FileTree.delete(paths.node().resolve("containerd"));
            releasePodAddresses();
            Files.createDirectories(NodePaths.RUNTIME);
        }
    }

    /**
     * Frees the addresses of the previous pods, but lets the new ones continue after them. Services still lead to the
     * old addresses for a while, so a pod that reused one would receive another application's connections.
     */
    void releasePodAddresses() throws IOException {
        FileTree.deleteSiblings(paths.lastPodAddress());
    }

    Optional<String> problem() {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(SOCKET))) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("its socket does not accept connections");
        }
    }

    /** Sends SIGTERM to every container, and waits until all have exited or the grace period has passed. */
    void terminate() throws IOException {
        List<Long> pids = new ArrayList<>();
        for (Path container : FileTree.children(NodePaths.RUNC)) {
            try {
                InitProcess init = Json.read(Files.readAllBytes(container.resolve("state.json")), InitProcess.class);
                ProcessTable.row(init.pid())
                        .filter(row -> row.started() == init.started())
                        .ifPresent(row -> pids.add(row.pid()));
            } catch (NoSuchFileException e) {
                LOG.debug("The container {} has just exited", container.getFileName());
            }
        }
        pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
        long end = System.nanoTime() + GRACE_PERIOD.toNanos();
        while (System.nanoTime() - end < 0
                && pids.stream().flatMap(pid -> ProcessTable.row(pid).stream()).anyMatch(ProcessTable.Row::alive)) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL));
        }
    }

    /** Kills all containers and their shims. The kubelet and containerd must be stopped. Can be repeated. */
    void kill() throws IOException {
        for (Path container : FileTree.children(NodePaths.RUNC)) {
            HostPrograms.run(
                    paths.bin().resolve("runc"),
                    "--root",
                    NodePaths.RUNC,
                    "delete",
                    "--force",
                    container.getFileName());
        }
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Optional<Path> socket = process.info().commandLine().flatMap(ContainerRuntime::shimSocket);
            if (socket.isPresent()) {
                Files.deleteIfExists(socket.get()); // first, because only the process identifies it
                process.destroyForcibly();
            }
        }
        for (Path result : FileTree.children(Path.of("/var/lib/cni/results"))) {
            if (result.getFileName().toString().matches("bowline-\\p{XDigit}{64}-.*")) {
                Files.deleteIfExists(result.resolveSibling(
                        result.getFileName().toString().replaceFirst("bowline(-\\w+)-.*", "cni-loopback$1-lo")));
                Files.delete(result);
            }
        }
        unmount(paths.node());
        unmount(NodePaths.RUNTIME);
        FileTree.delete(NodePaths.RUNTIME);
    }

    /**
     * Returns the socket of the shim with this command line, or empty if it is not one of this node's shims. containerd
     * names the socket after a hash of its own address, the namespace and the sandbox. A task's directory records the
     * socket too, but a shim can outlive all of its tasks.
     */
    static Optional<Path> shimSocket(String commandLine) {
        Matcher id = SHIM_ID.matcher(commandLine);
        if (!commandLine.contains("containerd-shim") || !commandLine.contains(" " + SOCKET) || !id.find()) {
            return Optional.empty();
        }
        String key = SOCKET + "/k8s.io/" + id.group(1);
        return Optional.of(Path.of("/run/containerd/s", Sha256.hex(key.getBytes(StandardCharsets.UTF_8))));
    }

    /** Removes the kubelet's files and cgroups. Volumes are unmounted first, so their data is never deleted. */
    void erase() throws IOException {
        for (Path directory : List.of(NodePaths.KUBELET, Path.of("/var/log/pods"), Path.of("/var/log/containers"))) {
            unmount(directory);
            for (Path child : FileTree.children(directory)) {
                FileTree.delete(child);
            }
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    && MountPoints.within(directory).isEmpty()) {
                Files.delete(directory);
            }
        }
        Path cgroups = Path.of("/sys/fs/cgroup");
        if (hasSystemd() && Files.exists(cgroups.resolve("kubepods.slice"))) {
            HostPrograms.run("systemctl", "stop", "kubepods.slice");
        }
        deleteCgroup(cgroups.resolve("kubepods"));
        for (Path controller : FileTree.children(cgroups)) { // cgroup v1
            deleteCgroup(controller.resolve("kubepods"));
        }
    }

    private static void deleteCgroup(Path cgroup) throws IOException {
        if (Files.isDirectory(cgroup)) {
            for (Path child : FileTree.children(cgroup)) {
                deleteCgroup(child);
            }
            Files.delete(cgroup);
        }
    }

    private static void unmount(Path directory) throws IOException {
        while (Files.isDirectory(directory)) {
            Optional<String> mount = MountPoints.below(directory);
            if (mount.isEmpty()) {
                return;
            }
            HostPrograms.run("umount", "--lazy", mount.get());
        }
    }
}
