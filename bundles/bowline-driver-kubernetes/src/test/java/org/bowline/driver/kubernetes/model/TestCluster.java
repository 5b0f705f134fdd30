package org.bowline.driver.kubernetes.model;

import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.node.Recovery;
import org.bowline.driver.kubernetes.recovery.RecoveryRequests;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;

/** The hosts of a healthy cluster with three control-plane nodes and a worker. Tests change its fields. */
public final class TestCluster {
    public static final String ID = "c1";

    public final List<Peer> nodes = new ArrayList<>(List.of(FIRST, SECOND, THIRD, WORKER));
    public final Map<String, String> parameters = new HashMap<>(TestNodes.PARAMETERS);
    public final Set<HostId> leaving = new HashSet<>();
    public final List<Peer> lost = new ArrayList<>();
    public final MemoryGroup.World world = new MemoryGroup.World();
    public final MemoryGroup group = new MemoryGroup(world, member(FIRST));
    public String id = ID;
    public String secret = "";
    public Digest bundle = new Digest("sha256:" + "1".repeat(64));

    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final Map<Peer, NodeReports> reports = new HashMap<>();

    public TestCluster() throws IOException {
        for (Peer node : nodes) {
            if (!node.equals(FIRST)) {
                group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(member(node))));
            }
            report(node, node.equals(WORKER) ? EtcdState.UNKNOWN : EtcdState.FOLLOWER);
        }
        reports(FIRST).publishVirtualIp(TestNodes.VIRTUAL_IP);
    }

    /** The host of node "a" is named "host-a". */
    public static Member member(Peer node) {
        return new Member(node.host(), "a2V5", TestHost.linkableFacts("host-" + node.name()), 0);
    }

    public NodeReports reports(Peer node) {
        return reports.computeIfAbsent(node, key -> new NodeReports(new MemoryPresence(board, key.host(), "boot")));
    }

    /** Reports that all daemons of a node are running, except for the given ones. */
    public void report(Peer node, EtcdState etcd, String... failed) {
        Map<String, ComponentState> states = new HashMap<>();
        Components.of(node.role()).forEach(name -> states.put(name, ComponentState.RUNNING));
        List.of(failed).forEach(name -> states.put(name, ComponentState.FAILED));
        String problem = failed.length == 0 ? "" : failed[0] + " has exited";
        reports(node).publish(new NodeReports.Report(states, etcd, failed.length == 0, problem));
        Map<CheckReport.Check, CheckReport.State> passed = Stream.of(CheckReport.Check.values())
                .collect(Collectors.toMap(check -> check, check -> CheckReport.State.PASSED));
        reports(node)
                .publish(failed.length == 0 ? new CheckReport(passed, "", "", List.of(), false) : CheckReport.NONE);
    }

    public void missHeartbeats(Peer node, Duration silence) {
        board.silentFor(node.host(), silence);
    }

    public void stopAgent(Peer node) {
        board.reachable(node.host(), false);
    }

    public void restartAgent(Peer node) {
        board.reachable(node.host(), true);
    }

    public void powerOff(Peer node) {
        stopAgent(node);
        lost.add(node);
    }

    public NodeSpec spec(Peer self) throws RefusedException {
        List<Peer> all = List.copyOf(nodes);
        Assignment assignment = new Assignment(
                id, "plant", Optional.of(bundle), Map.of(), secret, self.equals(FIRST), self, all, all, parameters);
        ClusterConfig config = ClusterConfig.parse(parameters)
                .withoutHosts(nodes.stream().map(Peer::address).collect(Collectors.toSet()));
        return new NodeSpec(assignment, config, Set.copyOf(leaving), false);
    }

    public ClusterHosts seenFrom(Peer self) throws RefusedException {
        return new ClusterHosts(spec(self), reports(self).snapshot(), group.view(), List.copyOf(lost));
    }

    /** Returns the cluster as the group would store it, with all nodes joined. */
    public Cluster stored() {
        List<Cluster.Node> joined = nodes.stream()
                .map(node -> new Cluster.Node(
                        node.host(),
                        1,
                        node.role(),
                        node.equals(FIRST),
                        Cluster.Stage.JOINED,
                        "",
                        0,
                        node.name(),
                        node.number(),
                        false))
                .toList();
        return new Cluster(
                id,
                "plant",
                new Cluster.Provider("kubernetes", null, "", Map.of()),
                FIRST.host(),
                Cluster.Phase.RUNNING,
                "",
                Instant.EPOCH,
                joined,
                UpgradeProgress.NONE,
                Map.of());
    }

    /** Returns the group of a node that has taken over, without knowing of any other takeover. */
    public MemoryGroup takeOver(Peer node) throws IOException {
        MemoryGroup own = new MemoryGroup(world, member(node));
        own.follow(group.invitation(node.host()));
        own.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        own.takeOver(Actor.SYSTEM);
        return own;
    }

    /** Returns the request of a node that has taken over and recovered on its own. */
    public Recovery recoverAlone(Peer seed) throws IOException {
        RecoveryRequests requests = new RecoveryRequests(takeOver(seed));
        requests.commit(ID, "", Actor.SYSTEM);
        return requests.latest(ID).orElseThrow();
    }
}
