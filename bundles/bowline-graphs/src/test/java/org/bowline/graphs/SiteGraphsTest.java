package org.bowline.graphs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.graphs.source.ApplicationSampler;
import org.bowline.graphs.source.HostSampler;
import org.bowline.graphs.store.GraphStore;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.graphs.store.Range;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.spi.metrics.UsageHistory.Report;
import org.bowline.spi.metrics.UsageHistory.Row;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestServices;
import org.bowline.volumes.api.Volumes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteGraphsTest {
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();

    /** The health of each application, by {@code NAME@NAMESPACE}. */
    private final Map<String, String> applications = new LinkedHashMap<>();

    private final List<Volumes.Volume> volumes = new ArrayList<>();
    private final List<Volumes.SavedData> snapshots = new ArrayList<>();
    private volatile Instant now = Instant.parse("2027-01-03T12:00:01Z");

    @TempDir
    private Path folder;

    private Machine leader;
    private Machine follower;

    private final class Machine {
        final Member member;
        final MemoryGroup group;
        final LoopbackPeers peers;
        final Recorder recorder;
        final SiteGraphs graphs;

        Machine(String name, int usedKiB) throws IOException {
            Path root = folder.resolve(name);
            Files.createDirectories(root.resolve("proc/net"));
            Files.writeString(root.resolve("proc/net/dev"), "");
            Files.writeString(root.resolve("proc/stat"), "cpu  0 0 0 0 0 0 0 0");
            Files.writeString(root.resolve("proc/meminfo"), "MemTotal: " + usedKiB + " kB\nMemAvailable: 0 kB");

            TestIdentity identity = new TestIdentity();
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
            KubernetesAccess kubernetes = TestServices.proxy(
                    KubernetesAccess.class,
                    (self, method, arguments) -> method.getName().equals("state") ? ClusterState.of() : List.of());
            recorder = new Recorder(
                    group,
                    presence,
                    new GraphStore(root.resolve("history.zip"), () -> now),
                    new HostSampler(root, root, System::nanoTime),
                    new ApplicationSampler(kubernetes));
            recorder.round(); // takes only the first reading
            graphs = new SiteGraphs(recorder, group, presence, peers);
            peers.host(graphs);
        }
    }

    @BeforeEach
    void link() throws IOException {
        leader = new Machine("alpha", 1);
        follower = new Machine("beta", 2);
        leader.group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(follower.member)));
        follower.group.follow(leader.group.invitation(follower.member.id()));
        leader.recorder.volumes = TestServices.proxy(
                Volumes.class, (self, method, arguments) -> method.getName().equals("current") ? volumes : snapshots);
        leader.recorder.applicationMetrics = List.of(metrics -> applications.forEach((id, health) -> {
            String[] parts = id.split("@");
            metrics.gauge(
                    "bowline_application_health",
                    "",
                    1,
                    "application",
                    parts[0],
                    "namespace",
                    parts[1],
                    "health",
                    health);
        }));
    }

    @AfterEach
    void close() throws IOException {
        leader.peers.close();
        follower.peers.close();
    }

    private void nextMinute() {
        now = now.plusSeconds(60);
        leader.recorder.round();
        follower.recorder.round();
    }

    private void shopIs(String... healths) {
        for (String health : healths) {
            applications.put("shop@retail", health);
            nextMinute();
        }
    }

    private void volumeOn(Machine host, String id, long bytes) {
        volumes.clear();
        volumes.add(new Volumes.Volume(id, "retail/data", host.member.id(), "", Optional.of(bytes)));
        nextMinute();
    }

    private static List<Double> values(Graph graph, String metric) {
        return graph.series().stream()
                .filter(series -> series.metric().equals(metric))
                .findFirst()
                .orElseThrow()
                .values();
    }

    private static void assertRefused(RefusalType expected, ThrowingCallable call) {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(call)
                .satisfies(refused -> assertThat(refused.refusal().code()).isEqualTo(expected.code()));
    }

    @Test
    void everyHostShowsTheGraphsOfEveryOther() throws IOException {
        nextMinute();

        Graph beta = leader.graphs.ofHost(follower.member.id(), Range.HOUR);
        assertThat(beta).isEqualTo(follower.graphs.ofHost(follower.member.id(), Range.HOUR));
        assertThat(values(beta, "memory")).hasSize(60).endsWith(null, 2048.0);
        assertThat(values(follower.graphs.ofHost(leader.member.id(), Range.MONTH), "memory"))
                .hasSize(360)
                .endsWith(null, 1024.0);
    }

    @Test
    void anApplicationInAnUnknownStateHasAGap() throws IOException {
        shopIs("healthy", "unknown", "down");

        Graph shop = follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR);

        assertThat(shop.id()).isEqualTo("shop@retail");
        assertThat(values(shop, "healthy")).endsWith(100.0, null, 0.0);
        assertThat(values(shop, "down")).endsWith(0.0, null, 100.0);
    }

    @Test
    void anAmbiguousApplicationNeedsItsNamespace() throws IOException {
        applications.put("shop@retail", "healthy");
        applications.put("shop@test", "down");

        assertRefused(Refusal.NOT_FOUND, () -> follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop", Range.HOUR));
        assertThat(values(follower.graphs.ofCluster(SubjectKind.APPLICATION, "shop@test", Range.HOUR), "down"))
                .containsOnlyNulls();
    }

    @Test
    void anApplicationBeyondTheLimitIsReportedAsSuch() {
        for (int number = 100; number <= 300; number++) {
            applications.put("app-" + number + "@default", "healthy");
        }
        nextMinute();

        assertRefused(Recorder.TOO_MANY, () -> follower.graphs.ofCluster(SubjectKind.APPLICATION, "app-300", Range.HOUR));
    }

    @Test
    void aVolumeHasAGapWhileItsHostIsLostAndKeepsItsHistoryAfterARestore() throws IOException {
        volumeOn(follower, "pvc-1", 5000);
        board.reachable(follower.member.id(), false);
        nextMinute();
        volumeOn(leader, "pvc-2", 4000);
        snapshots.add(new Volumes.SavedData("retail/data", "new", Optional.empty(), now));
        snapshots.add(new Volumes.SavedData("retail/logs", "new", Optional.empty(), now.minusSeconds(1)));
        snapshots.add(new Volumes.SavedData("retail/data", "old", Optional.empty(), now.minus(Duration.ofHours(2))));

        Graph graph = leader.graphs.ofCluster(SubjectKind.VOLUME, "retail/data", Range.HOUR);

        assertThat(values(graph, "size")).endsWith(5000.0, null, 4000.0);
        assertThat(graph.snapshots()).containsExactly(now);
    }

    @Test
    void aFailingModuleCostsOnlyItsOwnGraphs() throws IOException {
        leader.recorder.applicationMetrics = List.of(metrics -> {
            throw new IllegalStateException("being updated");
        });
        volumeOn(leader, "pvc-1", 5000);

        assertThat(values(leader.graphs.ofCluster(SubjectKind.VOLUME, "retail/data", Range.HOUR), "size"))
                .endsWith(5000.0);
    }

    @Test
    void theSummaryCoversHostsApplicationsAndVolumes() throws IOException {
        shopIs("healthy", "degraded", "unknown", "pending", "down");
        applications.put("shop@retail", "healthy");
        volumeOn(leader, "pvc-1", 5000);

        Report report = follower.graphs.summarise("day");

        assertThat(report.missing()).isEmpty();
        assertThat(report.items())
                .extracting(Row::name, Row::metric, Row::average)
                .contains(
                        tuple("alpha", "memory", 1024.0),
                        tuple("beta", "memory", 2048.0),
                        tuple("beta", "received", null),
                        tuple("retail/data", "size", 5000.0));
        assertThat(follower.graphs.summarise("hour").items())
                .extracting(Row::name, Row::metric, Row::average)
                .contains(tuple("shop@retail", "availability", 75.0));
    }

    @Test
    void whatAnUnreachableHostRecordsIsReportedAsMissing() throws IOException {
        network.isolate(leader.member.id());
        assertRefused(Refusal.PEER_UNREACHABLE, () -> follower.graphs.ofHost(leader.member.id(), Range.HOUR));

        board.reachable(leader.member.id(), false);
        assertRefused(Refusal.LEADER_UNREACHABLE, () -> follower.graphs.ofCluster(SubjectKind.VOLUME, "a/b", Range.HOUR));
        Report report = follower.graphs.summarise("hour");
        assertThat(report.items()).extracting(Row::name).containsOnly("beta");
        assertThat(report.missing()).hasSize(2).first().asString().contains("alpha");
    }

    @Test
    void unknownRangesHostsAndVolumesAreRefused() {
        assertRefused(Refusal.REQUEST_INVALID, () -> leader.graphs.summarise("year"));
        assertRefused(Refusal.HOST_UNKNOWN, () -> leader.graphs.ofHost(FakeClusters.BETA, Range.HOUR));
        assertRefused(Refusal.NOT_FOUND, () -> follower.graphs.ofCluster(SubjectKind.VOLUME, "no/such", Range.HOUR));
    }
}
