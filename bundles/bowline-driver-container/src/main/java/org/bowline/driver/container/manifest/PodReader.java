package org.bowline.driver.container.manifest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;

/**
 * Reads the spec of a pod.
 *
 * @param fields the values that a {@code fieldRef} may name
 * @param images digests for the names of images
 */
record PodReader(ConfigSources sources, Map<String, String> fields, Map<String, Digest> images) {
    /** Podman separates the parts of a mount by colons. */
    static final Pattern ABSOLUTE = Pattern.compile("/[^:\\p{Cntrl}]{0,1000}");

    static final Pattern RELATIVE = Pattern.compile("(?!/|(.*/)?\\.\\.(/|$))[^:\\p{Cntrl}]{1,250}");
    static final String RELATIVE_RULE = "a relative path without ..";

    /** An agent that is stopped waits for its pods, and systemd waits 90 s for the agent. */
    private static final int MAX_GRACE = 60; // seconds

    /** @param controller the spec of its Deployment or DaemonSet; missing for a Pod */
    Pod read(String name, ManifestField spec, ManifestField controller) {
        spec.accept(
                "tolerations",
                "imagePullSecrets",
                "automountServiceAccountToken",
                "enableServiceLinks",
                "dnsPolicy",
                "schedulerName",
                "priority",
                "preemptionPolicy");
        spec.acceptWithWarning(
                "serviceAccountName", "serviceAccount", "priorityClassName", "topologySpreadConstraints");
        spec.get("affinity").accept("podAntiAffinity"); // a node runs one replica at most anyway
        boolean hostNetwork = spec.get("hostNetwork").flag(false);
        int group = spec.get("securityContext").get("fsGroup").number(0, Integer.MAX_VALUE, -1);
        spec.get("securityContext").accept("fsGroupChangePolicy");
        SortedMap<String, Pod.Volume> volumes = new TreeMap<>();
        spec.get("volumes")
                .list()
                .forEach(one -> volumes.put(
                        one.get("name").text(ManifestReader.LABEL, ManifestReader.NAME_RULE), volume(one, group)));
        ContainerReader reader = new ContainerReader(this, volumes.keySet(), spec.get("securityContext"));
        List<ManifestField> containers = spec.get("containers").list();
        if (containers.isEmpty()) {
            spec.get("containers").refuse("is missing");
        }
        return new Pod(
                name,
                hostNetwork,
                containers.stream()
                        .flatMap(container -> ports(container, hostNetwork))
                        .toList(),
                new TreeMap<>(),
                spec.get("initContainers").list().stream().map(reader::read).toList(),
                containers.stream().map(reader::read).toList(),
                volumes,
                lifecycle(spec, controller));
    }

    private static Pod.Lifecycle lifecycle(ManifestField spec, ManifestField controller) {
        ManifestField grace = spec.get("terminationGracePeriodSeconds");
        long seconds = grace.seconds(0, 30).toSeconds();
        if (seconds > MAX_GRACE) {
            grace.warn("is cut to " + MAX_GRACE);
        }
        return new Pod.Lifecycle(
                spec.get("restartPolicy").oneOf("Always", "OnFailure", "Never"),
                Duration.ofSeconds(Math.min(seconds, MAX_GRACE)),
                controller.get("minReadySeconds").seconds(0, 5),
                controller.get("progressDeadlineSeconds").seconds(1, 120));
    }

    private static Stream<Pod.Port> ports(ManifestField container, boolean hostNetwork) {
        List<Pod.Port> ports = new ArrayList<>();
        for (ManifestField entry : container.get("ports").list()) {
            int inside = ContainerReader.port(entry.get("containerPort"), Map.of());
            Pod.Port port = port(entry, entry.get("hostPort").number(1, 65_535, inside), inside, hostNetwork);
            if (hostNetwork || entry.get("hostPort").exists()) {
                ports.add(port);
            }
        }
        return ports.stream();
    }

    /** @param entry of a container's or a Service's ports */
    static Pod.Port port(ManifestField entry, int host, int container, boolean hostNetwork) {
        if (hostNetwork && host != container) {
            entry.refuse("%d and %d have to be the same, since the pod has hostNetwork".formatted(host, container));
        }
        boolean http = entry.get("name").text("").matches("(http|web)(-.*)?") || container == 80 || container == 8080;
        return new Pod.Port(
                host, container, entry.get("protocol").oneOf("TCP", "UDP").equals("UDP"), http, entry.line());
    }

    /** One of an unknown type is refused by its field, which is not read. */
    private Pod.Volume volume(ManifestField volume, int group) {
        ManifestField claim = volume.get("persistentVolumeClaim");
        if (claim.exists()) {
            claim.get("readOnly").oneOf("false");
            return new Pod.Claim(claim.get("claimName").text(ManifestReader.SUBDOMAIN, ManifestReader.NAME_RULE));
        }
        ManifestField host = volume.get("hostPath");
        if (host.exists()) {
            String type = host.get("type")
                    .oneOf("", "DirectoryOrCreate", "Directory", "File", "Socket", "CharDevice", "BlockDevice");
            return new Pod.HostPath(
                    host.get("path").text(ABSOLUTE, "an absolute path"), type.equals("DirectoryOrCreate"));
        }
        if (volume.get("configMap").exists()) {
            return files("ConfigMap", volume.get("configMap"), "name", group);
        }
        if (volume.get("secret").exists()) {
            return files("Secret", volume.get("secret"), "secretName", group);
        }
        volume.get("emptyDir").acceptWithWarning("medium", "sizeLimit");
        return new Pod.EmptyDir();
    }

    private Pod.Volume files(String kind, ManifestField reference, String name, int group) {
        SortedMap<String, byte[]> files = new TreeMap<>(sources.all(kind, reference, name));
        reference.findings().spend(files.size());
        if (reference.get("items").exists()) {
            files.clear();
        }
        for (ManifestField item : reference.get("items").list()) {
            String path = item.get("path").text(RELATIVE, RELATIVE_RULE);
            sources.value(kind, reference, name, item.get("key")).ifPresent(bytes -> files.put(path, bytes));
        }
        SortedMap<String, String> base64 = new TreeMap<>();
        files.forEach((path, bytes) -> {
            reference.findings().spend(path.length() + 2 * bytes.length);
            base64.put(path, Base64.getEncoder().encodeToString(bytes));
        });
        int mode = reference.get("defaultMode").number(0, 0777, 0644);
        return new Pod.ConfigFiles(base64, group < 0 ? mode : mode | 0440, group);
    }
}
