package org.bowline.volumes.control;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.testkit.safety.SafetyTarget;
import org.bowline.volumes.TestSite;
import tools.jackson.databind.JsonNode;

/**
 * Three hosts with an in-memory group and one real API server. It simulates the group and cluster modules, and derives
 * the quorums from the hosts' faults. Only one thread may change it.
 */
final class NodelessSite implements AutoCloseable {
    private static final int HOSTS = SafetyTarget.HOSTS;
    private static final Optional<Duration> LOST = Optional.of(Group.LEADER_LOST_TIMEOUT);

    final TestApiServer server;
    final MemoryGroup.World world = new MemoryGroup.World();
    final MemoryPresence.Board board = new MemoryPresence.Board();
    final LoopbackNetwork network = new LoopbackNetwork();
    final MemorySettings settings = TestSite.defaultSettings();
    final List<NodelessHost> hosts = new CopyOnWriteArrayList<>();
    final List<NodelessHost> nodes = new CopyOnWriteArrayList<>();
    final Set<NodelessHost> etcdMembers = ConcurrentHashMap.newKeySet();
    final Set<NodelessHost> leaving = new HashSet<>();
    final NodelessDatabase database;

    private final Path directory;
    private final Map<NodelessHost, List<Change>> stateWhenStopped = new HashMap<>();
    private volatile boolean restoringEtcd;
    private volatile int clusters;
    private int hostsCreated;

    NodelessSite(TestApiServer server, Path directory) {
        this.server = server;
        this.directory = directory;
        database = new NodelessDatabase(this);
    }

    Optional<String> clusterId() {
        return nodes.isEmpty() ? Optional.empty() : Optional.of("cluster-" + clusters);
    }

    boolean hasApi() {
        return !restoringEtcd
                && 2 * etcdMembers.stream().filter(NodelessHost::isConnected).count() > etcdMembers.size();
    }

    List<NodelessHost> hosts(Predicate<NodelessHost> filter) {
        return hosts.stream().filter(filter).toList();
    }

    /** Returns a host that accepts changes. */
    NodelessHost leader() throws IOException {
        return hosts(host -> host.hasAgent()
                        && host.group.view().cannotChange(Instant.now()).isEmpty())
                .stream()
                .findFirst()
                .orElseThrow(() -> new IOException("The group has no quorum"));
    }

    /** Returns a group through which the site changes the state, even without a quorum. */
    private MemoryGroup group() {
        return hosts(host -> host.group.view().voter()).get(0).group;
    }

    void commit(List<Change> changes) throws IOException {
        group().commit(new Commit(changes, List.of(), Actor.SYSTEM));
    }

    /** Tells all agents which hosts are running. */
    void refresh() {
        int running =
                hosts(host -> host.hasAgent() && host.group.view().voter()).size();
        boolean quorum = 2 * running > group().view().voters().size();
        for (NodelessHost host : hosts) {
            host.group.setOffline(!host.hasAgent());
            host.group.loseLeader(quorum ? Optional.empty() : LOST);
        }
        database.wake();
    }

    void killAgent(NodelessHost host) throws IOException {
        host.halt();
        host.stopAgent();
        stateWhenStopped.putIfAbsent(host, saveState());
        refresh();
    }

    void powerOff(List<NodelessHost> victims) throws IOException {
        victims.forEach(NodelessHost::halt);
        for (NodelessHost host : victims) {
            host.powered = false;
            database.stopOn(host);
        }
        for (NodelessHost host : victims) {
            killAgent(host);
        }
    }

    void start(List<NodelessHost> selected) throws IOException {
        for (NodelessHost host : selected) {
            host.powered = true;
            host.isolated = false;
            if (!host.hasAgent()) {
                stateWhenStopped.remove(host);
                host.startAgent();
                refresh();
            }
        }
    }

    /** Ends all faults, and replaces the hosts that were destroyed. */
    void endFaults() throws IOException {
        while (hosts.size() < HOSTS) {
            String name = "edge-" + ++hostsCreated;
            NodelessHost host = new NodelessHost(this, name, directory.resolve(name));
            if (!hosts.isEmpty()) {
                commit(List.of(new Change.Admit(host.member())));
                host.group.follow(group().invitation(host.id));
            }
            hosts.add(host);
        }
        hosts.forEach(host -> host.diskFull = false);
        start(hosts);
    }

    /** Makes all hosts control-plane nodes, of a new cluster if there is none. */
    void completeCluster() throws IOException {
        if (nodes.size() < HOSTS
                || etcdMembers.size() < HOSTS
                || !leaving.isEmpty()
                || group().view().voters().size() < HOSTS) {
            if (nodes.isEmpty()) {
                clusters++;
            }
            leaving.clear();
            nodes.addAll(hosts(host -> !nodes.contains(host)));
            etcdMembers.addAll(hosts);
            group().setDesiredVoters(hosts.stream().map(host -> host.id).collect(Collectors.toSet()));
            saveCluster();
        }
    }

    /** @param staying remains a voter even if it is among the removed nodes */
    void removeNodes(List<NodelessHost> removed, NodelessHost staying) throws IOException {
        Set<HostId> voters = new HashSet<>(group().view().voters());
        for (NodelessHost host : removed) {
            etcdMembers.remove(host);
            database.stopOn(host);
            leaving.remove(host);
            voters.remove(host.id);
        }
        nodes.removeAll(removed);
        voters.add(staying.id);
        group().setDesiredVoters(voters);
        saveCluster();
    }

    void saveCluster() throws IOException {
        Slice<Cluster> slice = group().slice(Cluster.SLICE, Cluster.class);
        List<Cluster.Node> stored = new ArrayList<>();
        for (NodelessHost node : nodes) {
            Cluster.Stage stage = leaving.contains(node) ? Cluster.Stage.LEAVING : Cluster.Stage.JOINED;
            stored.add(new Cluster.Node(
                    node.id,
                    1,
                    NodeRole.CONTROL_PLANE,
                    stored.isEmpty(),
                    stage,
                    "",
                    0,
                    node.name,
                    stored.size(),
                    false));
        }
        commit(List.of(clusterId()
                .map(id -> slice.put(Cluster.KEY, TestSite.cluster(id, stored)))
                .orElse(slice.remove(Cluster.KEY))));
        refresh();
    }

    /** Returns the changes that lead from an empty state to the group's current one. */
    List<Change> saveState() {
        MemoryGroup group = group();
        while (true) {
            long revision = group.view().revision();
            List<Change> changes = new ArrayList<>();
            for (String name : group.slices()) {
                Slice<JsonNode> slice = group.slice(name, JsonNode.class);
                slice.all().forEach((key, entry) -> changes.add(slice.put(key, entry.value())));
            }
            if (group.view().revision() == revision) {
                return changes;
            }
        }
    }

    /** Powers off the other hosts. A survivor whose agent was stopped knows only the state from that time. */
    void takeOver(NodelessHost survivor) throws IOException {
        powerOff(hosts(host -> host != survivor));
        foundGroup(survivor);
        if (!survivor.hasAgent()) {
            restoreState(stateWhenStopped.get(survivor));
        }
        start(List.of(survivor));
    }

    /** Starts a new generation of the group, which all hosts follow. */
    void foundGroup(NodelessHost leader) throws IOException {
        // Nobody can take over from itself, so a host that does not exist represents the lost voters.
        group().setDesiredVoters(Set.of(leader.id, new TestIdentity().id()));
        leader.group.loseLeader(LOST);
        Takeover takeover = leader.group.takeOver(Actor.SYSTEM);
        for (NodelessHost host : hosts(host -> host != leader)) {
            host.group.loseLeader(LOST);
            host.group.onTakeover(takeover, leader.id);
        }
        refresh();
    }

    /** Replaces the group's state with a saved one. No agent may be running. */
    void restoreState(List<Change> state) throws IOException {
        List<Change> changes = new ArrayList<>();
        for (Change current : saveState()) {
            changes.add(new Change.Remove(((Change.Put) current).slice(), ((Change.Put) current).key()));
        }
        commit(changes);
        commit(state);
        stateWhenStopped.replaceAll((host, old) -> state); // they have all followed
        saveCluster();
    }

    /** Stops the reachable pods, and replaces the Kubernetes objects while the agents see an outage of the API. */
    void restoreEtcd(Map<String, String> backup) throws IOException {
        stopApi();
        server.restoreObjects(backup);
        restoringEtcd = false;
        refresh();
    }

    /** Begins the outage that {@link #restoreEtcd} ends. */
    void stopApi() {
        restoringEtcd = true;
        hosts(NodelessHost::isConnected).forEach(database::stopOn);
        refresh();
    }

    @Override
    public void close() throws IOException {
        database.close();
        powerOff(hosts);
    }
}
