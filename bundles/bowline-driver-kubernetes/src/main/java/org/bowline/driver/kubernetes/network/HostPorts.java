package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the rules of the CNI plug-in {@code portmap}, which writes them only when a pod starts. It repeats that call
 * from the record that containerd's CNI library keeps of each pod.
 */
public final class HostPorts {
    static final String TABLE = "ip cni_hostport";

    private static final Logger LOG = LoggerFactory.getLogger(HostPorts.class);
    private static final Path APPLIED = NodePaths.CONFIG.resolve("host-port-conditions");
    private static final Path RESULTS = Path.of("/var/lib/cni/results");
    private static final String CALL =
            "CNI_COMMAND=ADD CNI_IFNAME=eth0 CNI_PATH=/ CNI_CONTAINERID=$1 CNI_NETNS=$2 PATH=$4 \"$0\" <\"$3\"";

    /** @param config the network's configuration when the pod started */
    private record Attachment(
            String containerId, String netns, byte[] config, Map<String, Object> capabilityArgs, Object result) {}

    private record Network(String name, String cniVersion, List<Map<String, Object>> plugins) {}

    private HostPorts() {}

    /**
     * Returns the matches that limit host ports. Versions before 1.9 lack the first, and load balancers own their
     * addresses.
     */
    public static String conditions(ClusterConfig config) {
        List<String> floating = config.floatingAddresses();
        return "fib daddr type local"
                + (floating.isEmpty() ? "" : " ip daddr != { " + String.join(", ", floating) + " }");
    }

    /** Makes the next {@link #update} write the rules, even after a restart of the agent. */
    static void markAsLost() throws IOException {
        Files.deleteIfExists(APPLIED);
    }

    /**
     * Writes the rules if they were lost or the conditions have changed. Blocks on one call for each pod with a host
     * port.
     */
    static void update(NodePaths paths, ClusterConfig config) throws IOException {
        String conditions = conditions(config);
        if (Files.exists(APPLIED) && Files.readString(APPLIED).equals(conditions)) {
            return;
        }
        boolean cleared = false;
        for (Path file : FileTree.children(RESULTS)) {
            try {
                Optional<Attachment> pod = read(file);
                if (pod.isPresent() && !cleared) { // the plug-in would add a second copy of each rule
                    HostPrograms.run("nft", "add table " + TABLE + "; delete table " + TABLE);
                    cleared = true;
                }
                if (pod.isPresent()) {
                    add(paths, pod.get(), conditions);
                }
            } catch (IOException e) { // usually, the pod has just stopped
                LOG.warn(
                        "Cannot restore the host ports in {}. If that pod still runs, restart it: {}",
                        file,
                        e.toString());
            }
        }
        NodePaths.writeConfig(APPLIED.getFileName().toString(), conditions);
    }

    /** Returns empty unless the file describes a running pod of this cluster with a host port. */
    private static Optional<Attachment> read(Path file) throws IOException {
        if (!file.getFileName().toString().startsWith("bowline-")) {
            return Optional.empty();
        }
        return Optional.of(Json.read(Files.readAllBytes(file), Attachment.class))
                .filter(pod -> pod.capabilityArgs().containsKey("portMappings") && Files.exists(Path.of(pod.netns())));
    }

    private static void add(NodePaths paths, Attachment pod, String conditions) throws IOException {
        Network network = Json.read(pod.config(), Network.class);
        for (Map<String, Object> plugin : network.plugins()) {
            if ("portmap".equals(plugin.get("type"))) {
                Map<String, Object> input = new HashMap<>(plugin);
                input.putAll(Map.of("name", network.name(), "cniVersion", network.cniVersion()));
                input.putAll(Map.of("prevResult", pod.result(), "runtimeConfig", pod.capabilityArgs()));
                input.put("conditionsV4", List.of(conditions));
                NodePaths.writeConfig("portmap.json", new String(Json.bytes(input), StandardCharsets.UTF_8));
                HostPrograms.run(
                        "sh",
                        "-c",
                        CALL,
                        paths.bin().resolve("portmap"),
                        pod.containerId(),
                        pod.netns(),
                        NodePaths.CONFIG.resolve("portmap.json"),
                        HostPrograms.PATH);
            }
        }
    }
}
