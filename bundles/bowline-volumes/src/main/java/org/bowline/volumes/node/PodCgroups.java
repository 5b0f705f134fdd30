package org.bowline.volumes.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.base.process.FileTree;

/** Finds and stops the pods of a volume through the kernel, which works while the Kubernetes API is down. */
final class PodCgroups {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
    static final boolean V2 = Files.exists(CGROUPS.resolve("cgroup.controllers"));
    private static final Pattern MOUNT =
            Pattern.compile("/pods/([0-9a-f-]{36})/volumes/kubernetes\\.io~local-volume/(\\S+) ");
    private static final String LIMIT = "pids.max";

    /**
     * Has a file for each stopped volume. Like the cgroups, it needs no disk space and lasts until the host restarts.
     */
    private static final Path STOPPED = Path.of("/run/bowline-stopped-volumes");

    private interface Action {
        void run(Path cgroup) throws IOException;
    }

    private PodCgroups() {}

    /** Returns the uids of the pods that have mounted one of the volumes. */
    static Set<String> mounting(Set<String> volumes) throws IOException {
        return MOUNT.matcher(String.join(
                        "\n", Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1)))
                .results()
                .filter(mount -> volumes.contains(mount.group(2)))
                .map(mount -> mount.group(1))
                .collect(Collectors.toSet());
    }

    /** Returns those cgroups of the pods that exist. */
    static Set<Path> of(Set<String> pods, String controller) {
        Path top = V2 ? CGROUPS : CGROUPS.resolve(controller);
        Set<Path> found = new HashSet<>();
        for (String pod : pods) {
            for (String qos : List.of("", "burstable", "besteffort")) { // the kubelet's names with cgroupfs and systemd
                String slice = qos.isEmpty() ? "kubepods" : "kubepods-%1$s.slice/kubepods-%1$s".formatted(qos);
                found.add(top.resolve("kubepods").resolve(qos).resolve("pod" + pod));
                found.add(top.resolve("kubepods.slice/" + slice + "-pod" + pod.replace('-', '_') + ".slice"));
            }
        }
        found.removeIf(Files::notExists);
        return found;
    }

    /**
     * Kills the pods of a volume, and forbids them new processes, so that the kubelet cannot restart them. Unlike a
     * frozen pod, they can still be deleted. Repeat the call to catch new pods.
     */
    static void stop(String volume) throws IOException {
        try {
            Files.write(Files.createDirectories(STOPPED).resolve(volume), new byte[0]);
        } finally {
            forEachPod(volume, pod -> {
                Files.writeString(pod.resolve(LIMIT), "0");
                kill(pod);
            });
        }
    }

    private static void kill(Path cgroup) throws IOException {
        for (String process : Files.readAllLines(cgroup.resolve("cgroup.procs"))) {
            ProcessHandle.of(Long.parseLong(process)).ifPresent(ProcessHandle::destroyForcibly);
        }
        for (Path child : FileTree.children(cgroup)) {
            if (Files.isDirectory(child)) {
                unlessDeleted(child, PodCgroups::kill);
            }
        }
    }

    static boolean isStopped(String volume) {
        return Files.exists(STOPPED.resolve(volume));
    }

    /** Lets the kubelet restart the pods of a volume. */
    static void allow(String volume) throws IOException {
        forEachPod(volume, pod -> Files.writeString(pod.resolve(LIMIT), "max"));
        Files.deleteIfExists(STOPPED.resolve(volume));
    }

    private static void forEachPod(String volume, Action action) throws IOException {
        for (Path pod : of(mounting(Set.of(volume)), "pids")) {
            unlessDeleted(pod, action);
        }
    }

    private static void unlessDeleted(Path cgroup, Action action) throws IOException {
        try {
            action.run(cgroup);
        } catch (IOException e) {
            if (Files.exists(cgroup)) {
                throw e;
            }
        }
    }
}
