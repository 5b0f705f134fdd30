package org.bowline.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.HostRow.Cell;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.plan.Approval;
import org.bowline.api.transport.Channel;
import org.bowline.base.trust.TrustRule;
import org.bowline.cluster.plan.ProviderTrust;
import org.bowline.cluster.query.NodeQueryHandler;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.ModuleThreads;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** A host with the cluster module and a fake driver. All other services are in-memory fakes. */
final class TestAgent implements Closeable {
    static final Actor ADMIN = new Actor("admin", "rest");
    private static final Cell SYNCED = new Cell("synced", 100, "", "");

    ProviderTrust trust;
    final TestIdentity identity = new TestIdentity();
    final FakeDriver driver = new FakeDriver();
    final MemoryGroup group;
    final MemoryAudit audit = new MemoryAudit(identity.id());
    final Map<HostId, Cell> content = new ConcurrentHashMap<>();
    private final Fleet fleet;
    final TestHost host;
    private final MemoryPresence presence;
    private final LoopbackPeers peers;
    private GroupClusters clusters;
    private final ModuleThreads threads = new ModuleThreads("bowline-cluster");
    private volatile boolean on;
    private final ThreadLocal<Action> duringNextPlan = ThreadLocal.withInitial(() -> () -> {});

    /** An action that a test runs concurrently with a change. */
    interface Action {
        void run() throws IOException;
    }

    TestAgent(Fleet fleet, String name, Path data) throws IOException {
        this.fleet = fleet;
        MemoryTrust trust = new MemoryTrust();
        Endpoint endpoint = fleet.network.reserve();
        host = TestHost.linkable(name, data, endpoint);
        group = new MemoryGroup(fleet.world, new Member(identity.id(), identity.key(), host.facts(), 0), trust);
        presence = new MemoryPresence(fleet.board, identity.id(), "boot");
        peers = new LoopbackPeers(fleet.network.join(endpoint, identity, trust), trust);
        start();
    }

    /** Starts the module. If it was stopped earlier, it reloads its state from disk. */
    void start() throws IOException {
        trust = new ProviderTrust(host, fleet.catalog, fleet.catalog.store);
        trust.bindSettings(fleet.settings);
        clusters = new GroupClusters(
                host.data().resolve("cluster"),
                Duration.ofSeconds(60),
                group,
                peers,
                presence,
                fleet.catalog,
                trust,
                this::rows,
                audit,
                fleet::nanos);
        clusters.drivers = List.of(driver);
        peers.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return "cluster/1";
            }

            @Override
            public void handle(Channel channel) throws IOException {
                if (!on) {
                    throw new IOException(name() + " is off");
                }
                clusters.handle(channel);
            }
        });
        peers.host(new NodeQueryHandler(group, List.of(driver)));
        on = true;
        group.setOffline(false);
        fleet.board.reachable(id(), true);
        threads.track(clusters::start);
    }

    private void stopClusters() {
        clusters.stop();
        threads.awaitEnd();
    }

    /** Stops the agent and makes it unreachable from the other hosts. */
    void stop() {
        stopClusters();
        on = false;
        fleet.board.reachable(id(), false);
        group.setOffline(true);
    }

    boolean isOn() {
        return on;
    }

    HostId id() {
        return identity.id();
    }

    String name() {
        return host.facts().name();
    }

    void follow(TestAgent leader) throws IOException {
        Member self = new Member(id(), identity.key(), host.facts(), 0);
        leader.group.commit(Commit.of(ADMIN, new Change.Admit(self)));
        group.follow(leader.group.invitation(id()));
    }

    /** Renames the host, and records the new name in the group through the given leader. */
    void rename(String name, TestAgent leader) throws IOException {
        host.rename(name);
        long link = group.view().member(id()).orElseThrow().link();
        leader.group.commit(
                Commit.of(ADMIN, new Change.Describe(new Member(id(), identity.key(), host.facts(), link))));
    }

    ClusterView view() {
        return clusters.view();
    }

    Snapshot snapshot() {
        return new ClusterSlices(group).snapshot();
    }

    Peers peers() {
        return peers;
    }

    GroupClusters clusters() {
        return clusters;
    }

    void change(ClusterChange change) throws IOException {
        clusters.change(change, Approval.accepting(TrustRule.UNSIGNED), ADMIN, view -> {});
    }

    void create(Map<HostId, NodeRole> nodes) throws IOException {
        change(new ClusterChange.Create("edge", FakeDriver.NAME, Optional.empty(), nodes, Map.of()));
    }

    /** Schedules the action to run during the planning phase of the calling thread's next change. */
    void duringNextPlan(Action other) {
        duringNextPlan.set(other);
    }

    /** Stands in for the pairing module by building the table of linked hosts. */
    private List<HostRow> rows() {
        Action other = duringNextPlan.get();
        duringNextPlan.remove();
        try {
            other.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<HostId, PresenceReport> reports = presence.reports();
        return group.view().members().stream()
                .map(member -> row(member, reports))
                .toList();
    }

    private HostRow row(Member member, Map<HostId, PresenceReport> reports) {
        PresenceReport report = reports.get(member.id());
        boolean reachable = report != null && report.reachable();
        return new HostRow(
                member.id(),
                member.facts().name(),
                List.of("127.0.0.1"),
                5080,
                false,
                Optional.empty(),
                HostRow.Status.READY,
                content.getOrDefault(member.id(), SYNCED),
                reachable ? new Cell("healthy", 100, "", "") : new Cell("unreachable", 0, "", ""),
                "0.1.0",
                Optional.empty(),
                member.id().equals(id()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public void close() throws IOException {
        stopClusters();
        peers.close();
    }
}
