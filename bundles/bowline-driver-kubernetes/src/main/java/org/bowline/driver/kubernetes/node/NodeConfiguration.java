package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;
import org.bowline.driver.kubernetes.network.HostPorts;
import org.bowline.driver.kubernetes.network.Lan;
import org.bowline.driver.kubernetes.network.PodNetwork;

/**
 * The configuration of a node's daemons.
 *
 * @param values the variables of the daemons' templates
 * @param containerd the text of containerd's configuration file
 * @param kubelet the text of the kubelet's configuration file
 */
record NodeConfiguration(Map<String, Object> values, Resolvers resolvers, String containerd, String kubelet) {
    private static final int CAP_SYS_RESOURCE = 24; // see capabilities(7)
    private static final int OOM_SCORE = -999; // the kubelet's default; pods are killed before daemons

    // For the agent and the daemons. Each is half of the least memory that HostChecks asks for.
    private static final String RESERVED_ON_CONTROL_PLANE = "{cpu: 250m, memory: 1Gi, pid: '2000'}";
    private static final String RESERVED_ON_WORKER = "{cpu: 100m, memory: 512Mi, pid: '2000'}";

    /**
     * Returns the current configuration. Called in every round, because the inputs include the host's name servers and
     * MTU.
     *
     * @param registry the address of this host's registry
     */
    static NodeConfiguration of(NodeSpec spec, NodePaths paths, Lan lan, SystemImages images, String registry)
            throws IOException {
        boolean mayLowerOomScore = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .anyMatch(line -> line.startsWith("CapEff:")
                        && new BigInteger(line.substring(7).strip(), 16).testBit(CAP_SYS_RESOURCE));
        Resolvers resolvers = Resolvers.ofHost();
        Map<String, Object> values = new HashMap<>();
        values.putAll(Map.of(
                "node", paths.node(), "bin", paths.bin(), "config", NodePaths.CONFIG, "runtime", NodePaths.RUNTIME));
        values.putAll(Map.of(
                "name",
                spec.self().name(),
                "address",
                spec.self().address(),
                "host",
                spec.self().host(),
                "hostLabel",
                NodeSpec.REGISTRATION_LABEL));
        values.putAll(Map.of(
                "podRange",
                spec.config().pods(),
                "serviceRange",
                spec.config().services(),
                "dnsAddress",
                spec.config().dnsAddress()));
        values.putAll(Map.of(
                "podSubnet", spec.config().podSubnet(spec.self()), "bridge", PodNetwork.BRIDGE, "mtu", lan.mtu()));
        values.putAll(Map.of("pauseImage", images.pause(), "registry", registry));
        values.put("auditLog", paths.auditLog());
        values.put("systemReserved", spec.isControlPlane() ? RESERVED_ON_CONTROL_PLANE : RESERVED_ON_WORKER);
        values.put(
                "leaderElection",
                spec.nodes().stream()
                                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                                .count()
                        > 1);
        values.put("nodeGracePeriod", spec.nodeGracePeriod().toSeconds() + "s");
        values.put("hostPortConditions", HostPorts.conditions(spec.config()));
        values.put("cluster", spec.assignment().cluster());
        values.put("peerUrl", spec.etcdPeerUrl(spec.self()));
        values.put("systemd", ContainerRuntime.hasSystemd());
        values.put("cgroupDriver", ContainerRuntime.hasSystemd() ? "systemd" : "cgroupfs");
        values.put("restrictOomScore", !mayLowerOomScore);
        values.put(
                "oomScore",
                mayLowerOomScore
                        ? OOM_SCORE
                        : Files.readAllLines(Path.of("/proc/self/oom_score_adj"))
                                .get(0));
        values.put("disableAppArmor", HostPrograms.find("apparmor_parser").isEmpty());
        values.put("resolvConf", resolvers.servers().isEmpty() ? "" : NodePaths.CONFIG.resolve("resolv.conf"));
        String containerd = Templates.render("containerd.toml", values);
        return new NodeConfiguration(values, resolvers, containerd, Templates.render("kubelet.yaml", values));
    }

    /**
     * Writes the files that contain no keys, if they are missing or differ.
     *
     * @param plugins the names of the CNI plug-ins that follow the upstream ones
     */
    void write(List<String> plugins) throws IOException {
        NodePaths.writeConfig("resolv.conf", resolvers.resolvConf());
        NodePaths.writeForDns(resolvers.corefile());
        NodePaths.writeConfig("containerd.toml", containerd);
        NodePaths.writeConfig("kubelet.yaml", kubelet);
        for (String name : List.of("admission.yaml", "audit-policy.yaml")) {
            NodePaths.writeConfig(name, Templates.render(name, values));
        }
        NodePaths.writeConfig("registries/_default/hosts.toml", Templates.render("hosts.toml", values));
        Map<String, Object> network = new HashMap<>(values);
        network.put(
                "modulePlugins",
                plugins.stream()
                        .map(name -> ",\n    {\"type\": \"" + name + "\"}")
                        .collect(Collectors.joining()));
        NodePaths.writeConfig("cni/10-bowline.conflist", Templates.render("cni.json", network));
    }
}
