package org.bowline.driver.container.podman;

import java.nio.file.Path;
import org.bowline.api.identity.HostId;
import org.bowline.driver.container.manifest.Pod;

/**
 * What all pods of one cluster on this host have in common.
 *
 * @param host this host's id, by which its pods are told from others: several agents may share a podman
 * @param address at which other nodes reach this host
 * @param folder of the cluster on this host
 */
record PodContext(Podman podman, ImagePuller images, HostId host, String address, Path folder) {
    static final String HOST_LABEL = "org.bowline.host";

    /** What podman calls that pod. */
    String podName(Pod pod) {
        return "bowline_" + host.value().substring(0, 6) + "_" + pod.name();
    }

    PodVolumes volumes(Pod pod) {
        return new PodVolumes(pod, folder.resolve("pods").resolve(pod.name()), folder.resolve("volumes"));
    }

    ContainerLogs logs() {
        return new ContainerLogs(folder);
    }
}
