package org.bowline.driver.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.driver.process.provider.Archive;
import org.bowline.driver.process.provider.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code examples/providers/k3s}, packed by its own script, with a stand-in for k3s. */
class K3sProviderTest {
    private static final String PAUSE = "docker.io/rancher/mirrored-pause:3.6";
    private static final List<Peer> PEERS = List.of(
            peer("a", 1, NodeRole.CONTROL_PLANE),
            peer("b", 2, NodeRole.CONTROL_PLANE),
            peer("c", 3, NodeRole.CONTROL_PLANE),
            peer("d", 4, NodeRole.WORKER));

    @TempDir
    Path folder;

    private Path shared;
    private final Map<Peer, Machine> machines = new LinkedHashMap<>();

    private static Peer peer(String letter, int number, NodeRole role) {
        return new Peer(new HostId(letter.repeat(HostId.LENGTH)), "edge-" + number, "10.0.0." + number, role, 0);
    }

    @BeforeEach
    void share() throws IOException {
        shared = Files.createDirectory(folder.resolve("shared"));
        Files.writeString(folder.resolve("k3s-images.txt"), PAUSE + "\n");
    }

    @AfterEach
    void close() throws IOException {
        for (Machine machine : machines.values()) {
            machine.close();
        }
        Path refused = shared.resolve("refused");
        assertThat(Files.exists(refused) ? Files.readString(refused) : "")
                .as("calls that k3s would refuse")
                .isEmpty();
    }

    private byte[] pack(String version, String images) throws Exception {
        String standIn = Files.readString(Path.of("src/test/resources/k3s-stand-in.sh"));
        Files.writeString(
                folder.resolve("k3s"), standIn.replace("@VERSION@", version).replace("@SHARED@", shared.toString()));
        Process pack = new ProcessBuilder(
                        Path.of("../../examples/providers/k3s/pack.sh")
                                .toAbsolutePath()
                                .toString(),
                        "k3s",
                        images)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(pack.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(pack.waitFor()).as(said).isZero();
        return Files.readAllBytes(folder.resolve(said));
    }

    private Machine add(Peer peer) throws IOException {
        Machine machine = new Machine(folder.resolve(peer.name()));
        machine.driver.registries = List.of(new FakeRegistry("127.0.0.1:5081"));
        machines.put(peer, machine);
        return machine;
    }

    private Assignment assignment(Peer peer, byte[] provider) {
        List<Peer> nodes = List.copyOf(machines.keySet());
        Optional<Digest> content = Optional.of(machines.get(peer).store.put(provider));
        return new Assignment(
                "c1", "site", content, Map.of(), Nodes.SECRET, peer.equals(PEERS.get(0)), peer, nodes, nodes, Map.of());
    }

    private void create(byte[] provider) throws IOException {
        Peer first = PEERS.get(0);
        for (Peer peer : PEERS) {
            if (!peer.equals(first)) {
                machines.get(first).driver.admit(assignment(first, provider), peer);
            }
            add(peer).running(assignment(peer, provider));
        }
    }

    /** What happened in the cluster since the last call; a node is named by its letter. */
    private List<String> events() throws IOException {
        List<String> events = Files.readAllLines(shared.resolve("events"));
        Files.writeString(shared.resolve("events"), "");
        return events.stream().map(line -> line.replaceAll("(.)\\1{25}", "$1")).toList();
    }

    @Test
    void threeServersAndAnAgentJoinAndAreUpgradedAfterSnapshotsWhileTheirPodsRun() throws Exception {
        create(pack("1.30.2+k3s1", "k3s-images.txt"));
        Machine second = machines.get(PEERS.get(1));
        Machine worker = machines.get(PEERS.get(3));
        long pod = worker.process("pod");

        assertThat(events())
                .containsExactly(
                        "server 10.0.0.1 begins",
                        "server 10.0.0.2 https://10.0.0.1:6443",
                        "server 10.0.0.3 https://10.0.0.1:6443",
                        "agent 10.0.0.4 https://10.0.0.1:6443");
        assertThat(shared.resolve("token")).hasContent(Nodes.SECRET);
        assertThat(worker.file("registries.yaml")).content().contains("http://127.0.0.1:5081");
        assertThat(second.driver.credentials().get("kubeconfig")).contains("server: https://10.0.0.2:6443");
        assertThat(worker.driver.credentials()).isEmpty();

        byte[] next = pack("1.31.0+k3s1", "k3s-images.txt");
        for (Peer peer : PEERS) {
            machines.get(peer).running(assignment(peer, next));
            assertThat(shared.resolve("node-" + peer.host().value())).hasContent("v1.31.0+k3s1 Ready=True");
        }

        assertThat(events())
                .containsExactly(
                        "snapshot a 1.30.2+k3s1",
                        "snapshot b 1.30.2+k3s1",
                        "snapshot c 1.30.2+k3s1",
                        "agent 10.0.0.4 https://10.0.0.1:6443");
        assertThat(pod).matches(Machine::runs);
    }

    @Test
    void nodesLeaveKubernetesAndEtcdAndNothingOfThemStaysOnTheirHosts() throws Exception {
        byte[] provider = pack("1.30.2+k3s1", "k3s-images.txt");
        create(provider);
        Peer server = PEERS.get(0);
        Peer agent = PEERS.get(3);
        Peer acting = PEERS.get(1);
        Machine leaving = machines.get(server);
        long pod = leaving.process("pod");
        events();

        for (Peer peer : List.of(server, server)) { // it may be asked again
            machines.get(acting).driver.expel(assignment(acting, provider), peer);
        }
        leaving.driver.stop(false);
        assertThat(leaving.failed(assignment(server, provider)).reason()).contains("was removed from etcd");
        machines.get(agent).driver.stop(false);
        machines.get(agent).running(assignment(agent, provider));
        machines.get(acting).driver.expel(assignment(acting, provider), agent);
        leaving.driver.stop(true);

        assertThat(events())
                .containsExactly(
                        "drain a",
                        "remove a",
                        "delete a",
                        "agent 10.0.0.4 https://10.0.0.2:6443",
                        "drain d",
                        "delete d");
        Machine.awaitEnd(pod);
        assertThat(leaving.folder.resolve("nodes")).doesNotExist();
        assertThat(Files.readAllLines(shared.resolve("host-" + server.host().value())))
                .contains("umount -l /run/k3s/rootfs", "ip link delete cni0", "-A INPUT -j OWN")
                .anyMatch(line -> line.startsWith("rm -rf /run/k3s"))
                .noneMatch(line -> line.contains("KUBE-") || line.contains("/var/lib/other"));
    }

    @Test
    void thePlanNamesMissingImagesASkippedVersionAndThatThereIsNoSimpleWayBack() throws Exception {
        String manifest =
                "[{\"RepoTags\": [\"app:1\", \"app:2\"]}, {\"RepoTags\":[\"%s\"],\"Layers\":[]}]".formatted(PAUSE);
        Files.write(
                folder.resolve("images.tar"),
                new Archive().file("manifest.json", manifest).bytes());
        Peer self = PEERS.get(0);
        Machine machine = add(self);
        Digest old = machine.store.put(pack("1.30.2+k3s1", "k3s-images.txt"));
        Digest next = machine.store.put(pack("1.32.0+k3s1", "images.tar"));

        Preflight found = machine.driver.check(
                new Placement(next, Map.of(), Optional.of(old), self, List.of(self), Map.of(), false));

        assertThat(found.missing())
                .filteredOn(reason -> reason.refusal() != Refusal.HOST_UNFIT) // as the machine of this test is
                .extracting(Reason::detail)
                .containsExactly(
                        "No uploaded archive contains app:2",
                        "No uploaded archive contains " + PAUSE,
                        "There is no upgrade path between k3s 1.30.2+k3s1 and k3s 1.32.0+k3s1,"
                                + " which supports upgrades only from 1.31, 1.32");
        assertThat(found.warnings()).singleElement().asString().startsWith("k3s has no simple way back.");
    }
}
