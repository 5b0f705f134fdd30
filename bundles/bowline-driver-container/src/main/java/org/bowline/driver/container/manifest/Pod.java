package org.bowline.driver.container.manifest;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A pod with everything filled in that it takes from other objects of its manifest.
 *
 * @param name that of its Pod, Deployment or DaemonSet
 * @param ports of the host that lead to it
 * @param hosts addresses by the names of Services
 * @param init containers that run to their end first, one after the other
 * @param volumes by their names
 */
public record Pod(
        String name,
        boolean hostNetwork,
        List<Port> ports,
        SortedMap<String, String> hosts,
        List<Container> init,
        List<Container> containers,
        SortedMap<String, Volume> volumes,
        Lifecycle lifecycle) {

    /** Its init containers, and then the others. */
    public List<Container> all() {
        return Stream.concat(init.stream(), containers.stream()).toList();
    }

    Pod with(List<Port> otherPorts, SortedMap<String, String> otherHosts) {
        return new Pod(name, hostNetwork, otherPorts, otherHosts, init, containers, volumes, lifecycle);
    }

    /**
     * @param restartPolicy {@code Always}, {@code OnFailure} or {@code Never}
     * @param grace between SIGTERM and SIGKILL
     * @param minReady for which a container has to run before it counts as ready
     * @param deadline after which one that is not ready counts as failed
     */
    public record Lifecycle(String restartPolicy, Duration grace, Duration minReady, Duration deadline) {}

    /**
     * @param http whether it looks like the port of a web server
     * @param line of the manifest
     */
    public record Port(
            int host,
            int container,
            boolean udp,
            @JsonIgnore boolean http,
            @JsonIgnore int line) {
        /** Such as {@code 8080/tcp}. */
        public String onHost() {
            return host + (udp ? "/udp" : "/tcp");
        }
    }

    /**
     * @param image as the manifest names it, with the digest for which that stands if it is known
     * @param line of the image
     * @param options for {@code podman run}: entrypoint, user, limits and the like
     * @param portNames numbers by the names that probes and Services may use
     */
    public record Container(
            String name,
            String image,
            @JsonIgnore int line,
            List<String> options,
            List<String> arguments,
            SortedMap<String, String> env,
            List<Mount> mounts,
            Map<String, Integer> portNames,
            Optional<Probe> startup,
            Optional<Probe> readiness,
            Optional<Probe> liveness) {}

    /** @param subPath within the volume; empty for all of it */
    public record Mount(String volume, String subPath, String path, boolean readOnly) {}

    /**
     * Runs a command in the container if it has one. Else it connects to the port, and sends the request if it has one.
     *
     * @param request the head of an HTTP request
     * @param delay after the container's start
     * @param threshold failures in a row that count
     */
    public record Probe(
            List<String> command,
            int port,
            String request,
            Duration delay,
            Duration period,
            Duration timeout,
            int threshold) {}

    /** Where the files of a volume are. */
    public sealed interface Volume {}

    /** A folder that stays as long as the host is a node. */
    public record Claim(String name) implements Volume {}

    /** A folder that is empty when the pod starts. */
    public record EmptyDir() implements Volume {}

    /** @param create whether a folder is made if nothing is there */
    public record HostPath(String path, boolean create) implements Volume {}

    /**
     * The files of a ConfigMap or a Secret.
     *
     * @param base64 their bytes, by their paths
     * @param mode of each
     * @param group that owns each; -1 for that of the agent
     */
    public record ConfigFiles(SortedMap<String, String> base64, int mode, int group) implements Volume {}
}
