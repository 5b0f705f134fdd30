package org.bowline.monitoring.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterHealth;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.monitoring.health.SiteProblems;
import org.bowline.monitoring.health.TestSiteProblems;
import org.bowline.monitoring.shell.StatusCommand;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.monitoring.SiteStatus;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestRows;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteStatusReaderTest {
    private static final HostRow HOST = TestRows.withContent(
            CommandRunner.pairingWith(FakeClusters.BETA, "beta").hosts().get(0), "synced", "");

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final FakeClusters clusters = new FakeClusters();

    @TempDir
    private Path folder;

    private Machine leader;
    private Machine follower;

    private final class Machine {
        final TestIdentity identity = new TestIdentity();
        final Member member;
        final MemoryGroup group;
        final LoopbackPeers peers;
        final SiteProblems problems;
        final SiteStatusReader reader;

        Machine(String name) throws IOException {
            Endpoint endpoint = network.reserve();
            MemoryTrust trust = new MemoryTrust();
            member = new Member(
                    identity.id(),
                    identity.key(),
                    TestHost.linkable(name, folder, endpoint).facts(),
                    0);
            peers = new LoopbackPeers(network.join(endpoint, identity, trust), trust);
            group = new MemoryGroup(world, member, trust);
            MemoryPresence presence = new MemoryPresence(board, member.id(), "boot");
            problems = new SiteProblems(group, presence);
            reader = new SiteStatusReader(group, peers, problems);
            reader.clusters = clusters;
            reader.pairing = TestServices.proxy(Pairing.class, (self, method, arguments) -> List.of(HOST));
            peers.host(reader);
        }
    }

    private record Reporting(AreaSummary area) implements SiteCheck {
        Reporting(Area area, State state) {
            this(new AreaSummary(area, state, "figure", "label", "detail"));
        }

        @Override
        public List<Finding> problems() {
            return List.of();
        }

        @Override
        public Optional<AreaSummary> summary() {
            return Optional.of(area);
        }
    }

    @BeforeEach
    void link() throws IOException {
        leader = new Machine("alpha");
        follower = new Machine("beta");
        leader.group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(follower.member)));
        follower.group.follow(leader.group.invitation(follower.member.id()));
        TestSiteProblems.run(
                leader.problems,
                List.of(
                        new Reporting(Area.APPLICATIONS, State.OK),
                        new Reporting(Area.DATA_PROTECTION, State.OK),
                        new Reporting(Area.BACKUPS, State.NONE)));
    }

    @AfterEach
    void close() throws IOException {
        leader.peers.close();
        follower.peers.close();
    }

    private static CommandRunner.Result status(Machine machine) throws Exception {
        return new CommandRunner(List.of(StatusCommand.class), machine.reader).run("site:status");
    }

    @Test
    void aFollowerShowsWhatTheLeaderShows() throws Exception {
        assertThat(follower.reader.read()).isEqualTo(leader.reader.read());
        assertThat(follower.reader.read().areas()).extracting(AreaSummary::area).containsExactly(Area.values());
        assertThat(status(follower).code()).isZero();
        assertThat(status(follower).out()).startsWith("The site is healthy.");
    }

    @Test
    void aFollowerThatCannotReachALeaderDoesNotReportAHealthySite() throws Exception {
        network.isolate(leader.member.id());

        assertThat(follower.reader.read().state()).isEqualTo(State.UNKNOWN);
        assertThat(status(follower).code()).isEqualTo(9);
    }

    @Test
    void aHostThatIsRestoringTheSiteReportsOnlyThatUntilItLeads() {
        Reason restoring = SharedCause.SITE_RESTORE.reason("The site is being restored", "");
        SiteCheck check = () -> List.of(
                new SiteCheck.Finding("backup", new Reason("Only a voter can check this", ""), "/backups", true),
                new SiteCheck.Finding("site-restore", restoring, "/cluster", true));
        TestSiteProblems.run(follower.problems, List.of(check));
        HostRow lost = TestRows.withHealth(HOST, "unreachable", "");
        follower.reader.pairing = TestServices.proxy(Pairing.class, (self, method, arguments) -> List.of(lost));
        network.isolate(leader.member.id());

        assertThat(follower.reader.read().incidents())
                .extracting(SiteStatus.Incident::title)
                .containsExactly("The site is being restored");
    }

    @Test
    void aHostThatAModuleHasFoundToBeLostIsUnreachableBeforeTheTableOfHostsShowsIt() {
        Reason reason = SharedCause.LOST_HOST.reason("The data is on a lost host", "");
        List<SiteCheck> checks = new ArrayList<>(leader.problems.checks());
        checks.add(new SiteCheck() {
            @Override
            public List<Finding> problems() {
                return List.of(
                        new Finding("application/shop", reason, "/applications", true),
                        new Finding("volume/db", reason, "/volumes", false));
            }

            @Override
            public Set<HostId> lostHosts() {
                return Set.of(HOST.id());
            }
        });
        TestSiteProblems.run(leader.problems, checks);

        for (Machine machine : List.of(leader, follower)) {
            SiteStatus status = machine.reader.read();
            assertThat(status.incidents())
                    .extracting(SiteStatus.Incident::title)
                    .containsExactly(HOST.name() + " is unreachable");
            assertThat(status.areas())
                    .filteredOn(area -> area.area() == Area.HOSTS)
                    .extracting(AreaSummary::state)
                    .containsExactly(State.DOWN);
        }
    }

    @Test
    void aRestartIsPlannedOnlyWhileALeaderCanGiveUpOnIt() {
        HostRow down = TestRows.withHealth(HOST, "unreachable", "");
        follower.reader.pairing = TestServices.proxy(Pairing.class, (self, method, arguments) -> List.of(down));
        follower.reader.restarts = List.of(() -> Set.of(down.id()));
        assertThat(follower.reader.read().incidents()).isEmpty();

        network.isolate(leader.member.id());

        assertThat(follower.reader.read().incidents()).hasSize(1);
    }

    @Test
    void aPlannedChangeExplainsOnlyTheWarningsOfAreasThatNeedNodes() {
        assertThat(duringPlannedChange(Area.APPLICATIONS, State.WARNING)).isEqualTo(State.BUSY);

        assertThat(duringPlannedChange(Area.APPLICATIONS, State.DOWN)).isEqualTo(State.DOWN);
        assertThat(duringPlannedChange(Area.APPLICATIONS, State.UNKNOWN)).isEqualTo(State.UNKNOWN);
        assertThat(duringPlannedChange(Area.BACKUPS, State.WARNING)).isEqualTo(State.WARNING);
        assertThat(duringPlannedChange(Area.CLUSTER, State.DOWN)).isEqualTo(State.UNKNOWN);
    }

    private static State duringPlannedChange(Area area, State state) {
        return SiteStatusReader.duringPlannedChange(new Reporting(area, state).area())
                .state();
    }

    @Test
    void anOutageReachesAFollowerEvenBehindAThousandOtherProblems() {
        Reason reason = new Reason("Something is wrong", "");
        List<SiteCheck.Finding> findings = new ArrayList<>();
        for (int number = 0; number <= 1000; number++) {
            findings.add(new SiteCheck.Finding("volume/" + number, reason, "/volumes", number == 1000));
        }

        assertThat(new SiteStatusReader.Summaries(List.of(), findings, Set.of())
                        .shortened()
                        .problems())
                .hasSize(300)
                .endsWith(findings.get(1000));
    }

    @Test
    void theAreaOfAModuleThatIsNotRunningIsUnknown() {
        TestSiteProblems.run(leader.problems, leader.problems.checks().subList(1, 3));

        assertThat(leader.reader.read().areas())
                .filteredOn(area -> area.state() == State.UNKNOWN)
                .extracting(AreaSummary::area)
                .containsExactly(Area.APPLICATIONS);
    }

    @Test
    void aProblemCountsOnEveryHostEvenIfNoAreaReportsIt() throws Exception {
        List<SiteCheck> checks = new ArrayList<>(leader.problems.checks());
        checks.add(() -> List.of(new SiteCheck.Finding("dns", new Reason("DNS is slow", "Wait."), "/cluster", false)));
        TestSiteProblems.run(leader.problems, checks);

        assertThat(leader.reader.read().state()).isEqualTo(State.WARNING);
        assertThat(follower.reader.read()).isEqualTo(leader.reader.read());
        assertThat(status(follower).out()).contains("DNS is slow\n  Wait.");
    }

    @Test
    void theWorstConditionOfAnyHostDecides() {
        HostRow syncing = TestRows.withContent(HOST, "syncing", "");
        HostRow older = TestRows.withVersion(HOST, "0.0.9");
        HostRow unhealthy = TestRows.withHealth(HOST, "unhealthy", "The disk is full");
        HostRow unreachable = TestRows.withHealth(HOST, "unreachable", "");

        assertThat(GroupSummaries.hosts(List.of(HOST, syncing), false, Set.of()).state())
                .isEqualTo(State.BUSY);
        assertThat(GroupSummaries.hosts(List.of(syncing, older), false, Set.of())
                        .label())
                .isEqualTo("Versions differ");
        assertThat(GroupSummaries.hosts(List.of(older, unhealthy), false, Set.of())
                        .label())
                .isEqualTo("1 unhealthy");
        assertThat(GroupSummaries.hosts(List.of(unhealthy, unreachable), false, Set.of()))
                .isEqualTo(new AreaSummary(Area.HOSTS, State.DOWN, "2 hosts", "1 unreachable", "No contact with beta"));
    }

    @Test
    void aChangeOfTheClusterIsNoAlarmUnlessANodeFails() throws IOException {
        Map<HostId, NodeRole> nodes =
                Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE, FakeClusters.BETA, NodeRole.WORKER);
        clusters.change(
                new ClusterChange.Create("demo", "roles-only", Optional.empty(), nodes, Map.of()), Actor.SYSTEM);

        assertThat(clusterState(ClusterView.State.FORMING, ClusterView.NodeState.JOINING))
                .isEqualTo(State.BUSY);
        assertThat(clusterState(ClusterView.State.FORMING, ClusterView.NodeState.FAILED))
                .isEqualTo(State.WARNING);
        assertThat(clusterState(ClusterView.State.RUNNING, ClusterView.NodeState.AWAY))
                .isEqualTo(State.WARNING);
        assertThat(clusterState(ClusterView.State.RUNNING, ClusterView.NodeState.RUNNING))
                .isEqualTo(State.OK);
    }

    private State clusterState(ClusterView.State state, ClusterView.NodeState worker) {
        clusters.setState(state, worker, "");
        return GroupSummaries.cluster(clusters.view()).state();
    }

    @Test
    void versionsMayDifferDuringARollout() {
        List<HostRow> hosts = List.of(HOST, TestRows.withVersion(HOST, "0.0.9"));

        assertThat(GroupSummaries.hosts(hosts, true, Set.of()).state()).isEqualTo(State.BUSY);
        assertThat(GroupSummaries.hosts(hosts, false, Set.of()).state()).isEqualTo(State.WARNING);
    }

    @Test
    void anUpgradeDoesNotHideThatTheApiIsDown() {
        assertThat(GroupSummaries.cluster(withoutApi(ClusterView.State.UPGRADING))
                        .state())
                .isEqualTo(State.DOWN);
        assertThat(GroupSummaries.cluster(withoutApi(ClusterView.State.FORMING)).state())
                .isEqualTo(State.BUSY);
    }

    private static ClusterView.Details withoutApi(ClusterView.State state) {
        ClusterHealth down = new ClusterHealth(ClusterHealth.State.DOWN, "etcd has no quorum");
        return new ClusterView.Details(
                "id",
                "demo",
                state,
                "Kubernetes",
                "kubernetes",
                Optional.empty(),
                Optional.empty(),
                FakeClusters.ALPHA,
                Instant.EPOCH,
                "",
                List.of(),
                Map.of(),
                List.of(),
                false,
                Optional.of(down),
                List.of(),
                List.of());
    }

    @Test
    void aHostThatIsRestartedOnPurposeIsBusyRatherThanDown() {
        List<HostRow> hosts = List.of(TestRows.withHealth(HOST, "unreachable", ""));

        assertThat(GroupSummaries.hosts(hosts, false, Set.of(HOST.id())).state())
                .isEqualTo(State.BUSY);
        assertThat(GroupSummaries.hosts(hosts, false, Set.of(FakeClusters.ALPHA))
                        .state())
                .isEqualTo(State.DOWN);
    }
}
