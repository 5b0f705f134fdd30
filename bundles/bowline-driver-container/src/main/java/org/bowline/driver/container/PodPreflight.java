package org.bowline.driver.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.content.Images;
import org.bowline.base.process.LocalPorts;
import org.bowline.driver.container.manifest.KubernetesManifest;
import org.bowline.driver.container.manifest.Pod;
import org.bowline.driver.container.podman.NodePods;
import org.bowline.driver.container.podman.Podman;
import org.bowline.registry.api.ImageRegistry;

/** Finds out for a plan what this host lacks to run its pods. Changes nothing; waits for the disk and for podman. */
record PodPreflight(Podman podman, Images images, Optional<ImageRegistry.View> registry, String address) {
    private static final Pattern TOO_OLD = Pattern.compile("([0-3]\\.|4\\.[0-2]\\.).*");
    private static final List<String> FOLDERS = List.of(
            "/usr/sbin",
            "/usr/bin",
            "/sbin",
            "/usr/local/sbin",
            "/usr/local/bin",
            "/usr/libexec/podman",
            "/usr/lib/podman",
            "/usr/local/libexec/podman",
            "/usr/local/lib/podman");

    /** @param before the pods that these would replace, whose ports come free */
    List<Reason> missing(KubernetesManifest manifest, List<Pod> pods, List<Pod> before) throws IOException {
        List<Reason> missing = new ArrayList<>();
        if (!pods.isEmpty()) {
            engineProblem().ifPresent(problem -> missing.add(new Reason(Refusal.HOST_UNFIT, problem)));
        }
        for (Pod.Container container : manifest.containers()) {
            if (!container.image().contains("@")) { // no digest was found for it; nothing runs by its tag alone
                missing.add(at(
                        container.line(), Refusal.IMAGE_MISSING, "No uploaded archive contains " + container.image()));
            } else if (pods.stream().anyMatch(pod -> pod.all().contains(container))) {
                images.cannotRun(container.image())
                        .ifPresent(why -> missing.add(at(container.line(), why.refusal(), why.detail())));
            }
        }
        missing.addAll(takenPorts(
                ports(pods), ports(before).stream().map(Pod.Port::onHost).toList()));
        return missing;
    }

    private static List<Pod.Port> ports(List<Pod> pods) {
        return pods.stream().flatMap(pod -> pod.ports().stream()).toList();
    }

    private Optional<String> engineProblem() {
        try {
            String version = podman.version();
            if (TOO_OLD.matcher(version).matches()) {
                return Optional.of("It has podman " + version + ", and needs 4.3 or newer");
            }
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return registry.isEmpty()
                ? Optional.of("Its registry is not running")
                : registry.get().problem();
    }

    private List<Reason> takenPorts(List<Pod.Port> ports, List<String> comingFree) throws IOException {
        List<Reason> taken = new ArrayList<>();
        Map<String, Pod.Port> seen = new HashMap<>();
        for (Pod.Port port : ports) {
            Pod.Port other = seen.putIfAbsent(port.onHost(), port);
            if (other != null) {
                taken.add(at(
                        port.line(),
                        Refusal.PORT_TAKEN,
                        port.onHost() + " is also used in line " + other.line()
                                + ". Change one, or move one pod to another node with nodeName"));
            } else if (!comingFree.contains(port.onHost())) {
                LocalPorts.problem(NodePods.bindAddress(address, port), port.udp())
                        .ifPresent(why -> taken.add(
                                at(port.line(), Refusal.PORT_TAKEN, port.onHost() + " cannot be opened: " + why)));
            }
        }
        return taken;
    }

    private static Reason at(int line, RefusalType refusal, String detail) {
        return new Reason(refusal, "Line " + line + ": " + detail);
    }

    /** Podman can be set up to do without the programs that are looked for, so they forbid nothing. */
    List<String> warnings(List<Pod> pods, List<Pod> before) {
        List<String> warnings = new ArrayList<>();
        claims(before)
                .filter(claim -> claims(pods).noneMatch(claim::equals))
                .forEach(claim -> warnings.add("The claim " + claim
                        + " is no longer used on this node. Its data stays here, and does not move with a pod"));
        if (!pods.isEmpty() && !"root".equals(System.getProperty("user.name"))) {
            warnings.add("The agent does not run as root. Containers require root: run bowline manage-host");
        }
        if (!pods.isEmpty() && !isInstalled("catatonit")) {
            warnings.add("catatonit was not found. Podman needs it for pods");
        }
        if (!pods.stream().allMatch(Pod::hostNetwork) && !isInstalled("iptables") && !isInstalled("nft")) {
            warnings.add("iptables was not found. Podman needs it for the network of a pod");
        }
        return warnings;
    }

    private static Stream<String> claims(List<Pod> pods) {
        return pods.stream()
                .flatMap(pod -> pod.volumes().values().stream())
                .flatMap(volume -> volume instanceof Pod.Claim claim ? Stream.of(claim.name()) : Stream.empty())
                .distinct();
    }

    private static boolean isInstalled(String program) {
        return FOLDERS.stream().anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
