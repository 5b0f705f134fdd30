package org.bowline.volumes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.settings.Settings;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemorySettings;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.volumes.node.LocalStore;
import org.bowline.volumes.node.Replicator;
import org.bowline.volumes.node.SnapshotOffers;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotSettings;
import org.bowline.volumes.tree.TestTree;

/** Linked hosts that store snapshots on disk, and copy them over an in-memory network. All are control-plane nodes. */
public final class TestSite implements AutoCloseable {
    public final MemoryPresence.Board board = new MemoryPresence.Board();
    public final MemorySettings settings = defaultSettings();
    public final LoopbackNetwork network = new LoopbackNetwork();
    public final List<Agent> agents = new ArrayList<>();
    private final MemoryGroup.World world = new MemoryGroup.World();

    public TestSite(Path directory, String... names) throws IOException {
        for (String name : names) {
            agents.add(new Agent(name, directory.resolve(name)));
        }
        MemoryGroup leader = agents.get(0).group;
        for (Agent agent : agents.subList(1, agents.size())) {
            leader.commit(Commit.of(Actor.SYSTEM, new Change.Admit(agent.member)));
            agent.group.follow(leader.invitation(agent.id));
        }
        leader.setDesiredVoters(agents.stream().map(agent -> agent.id).collect(Collectors.toSet()));
        setLeaving(Set.of());
        for (Agent agent : agents) {
            agent.store.keys().add(List.of(TestTree.MASTER));
            agent.store.keys().publish();
        }
    }

    public static MemorySettings defaultSettings() {
        MemorySettings settings = new MemorySettings();
        Map<String, List<String>> defaults = new HashMap<>();
        for (var field : SnapshotSettings.Config.class.getDeclaredMethods()) {
            defaults.put(
                    field.getName(),
                    field.getDefaultValue() instanceof Integer number ? List.of(number.toString()) : List.of());
        }
        settings.put("bowline.snapshots", defaults);
        return settings;
    }

    public static Cluster cluster(String id, List<Cluster.Node> nodes) {
        Cluster.Provider provider = new Cluster.Provider("kubernetes", null, "Kubernetes", Map.of());
        return new Cluster(
                id,
                "edge",
                provider,
                nodes.get(0).host(),
                Cluster.Phase.RUNNING,
                "",
                Instant.EPOCH,
                nodes,
                UpgradeProgress.NONE,
                Map.of());
    }

    public void set(String field, String value) throws IOException {
        settings.change("bowline.snapshots", Map.of(field, List.of(value)), Settings.ANY_REVISION, Actor.SYSTEM);
    }

    /** Sets the nodes that are being removed from the cluster. */
    public void setLeaving(Set<HostId> leaving) throws IOException {
        List<Cluster.Node> nodes = new ArrayList<>();
        for (Agent agent : agents) {
            Cluster.Stage stage = leaving.contains(agent.id) ? Cluster.Stage.LEAVING : Cluster.Stage.JOINED;
            nodes.add(new Cluster.Node(
                    agent.id,
                    1,
                    NodeRole.CONTROL_PLANE,
                    nodes.isEmpty(),
                    stage,
                    "",
                    0,
                    agent.name,
                    nodes.size(),
                    false));
        }
        Agent leader = agents.get(0);
        Cluster cluster = cluster("cluster-1", nodes);
        leader.group.commit(Commit.of(
                Actor.SYSTEM, leader.group.slice(Cluster.SLICE, Cluster.class).put(Cluster.KEY, cluster)));
    }

    @Override
    public void close() throws IOException {
        for (Agent agent : agents) {
            agent.stop();
            agent.peers.close();
        }
    }

    /** One host. */
    public final class Agent {
        public final String name;
        public final HostId id;
        public final MemoryGroup group;
        public final MemoryPresence presence;
        public final SnapshotCatalog catalog;
        public LocalStore store;
        public Replicator replicator;
        public SnapshotOffers offers;
        public final TestHost host;
        private final Member member;
        public final LoopbackPeers peers;

        private Agent(String name, Path data) throws IOException {
            this.name = name;
            TestIdentity identity = new TestIdentity();
            Endpoint endpoint = network.reserve();
            host = TestHost.linkable(name, data, endpoint);
            MemoryTrust trust = new MemoryTrust();
            id = identity.id();
            member = new Member(id, identity.key(), host.facts(), 0);
            group = new MemoryGroup(world, member, trust);
            presence = new MemoryPresence(board, id, host.bootId());
            peers = new LoopbackPeers(network.join(endpoint, identity, trust), trust);
            catalog = new SnapshotCatalog(group, presence);
            start();
        }

        /** Starts the components, which must be stopped. */
        public void start() {
            store = new LocalStore(new PrivateChunkStores(), host, group, settings, new SnapshotSettings(), catalog);
            replicator = new Replicator(group, peers, catalog, store);
            offers = new SnapshotOffers(group, peers, catalog, store);
            peers.host(replicator);
            peers.host(offers);
        }

        public void stop() throws IOException {
            offers.close();
            replicator.close();
            store.close();
        }

        /** Takes the group over, as the recovery from a lost quorum does. */
        public Takeover takeOver() throws IOException {
            group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
            return group.takeOver(Actor.SYSTEM);
        }
    }
}
