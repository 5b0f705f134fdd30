package org.bowline.graphs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.peers.HostResources;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.graphs.source.HostSampler;
import org.bowline.graphs.store.GraphStore;
import org.bowline.kubernetes.client.api.ClusterState;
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
import org.junit.jupiter.api.io.TempDir;

/** Two linked hosts with a clock that the test advances. */
abstract class GraphsScenario {
    final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    final MemoryPresence.Board board = new MemoryPresence.Board();

    /** The health of each application, by {@code NAME@NAMESPACE}. */
    final Map<String, String> applications = new LinkedHashMap<>();

    final List<Volumes.Volume> volumes = new ArrayList<>();
    final List<Volumes.SavedData> snapshots = new ArrayList<>();
    volatile Instant now = Instant.parse("2027-01-03T12:00:01Z");

    @TempDir
    Path folder;

    Machine leader;
    Machine follower;

    final class Machine {
        final Member member;
        final MemoryGroup group;
        final LoopbackPeers peers;
        final MemoryPresence presence;
        final Path root;
        Optional<String> clusterId = Optional.empty();
        Recorder recorder;
        SiteGraphs graphs;

        Machine(String name, int usedKiB) throws IOException {
            root = folder.resolve(name);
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
            presence = new MemoryPresence(board, member.id(), "boot");
            start();
            peers.host(graphs);
        }

        Path file() {
            return root.resolve("graphs/history.zip");
        }

        /** Starts the module. Other hosts keep asking its first instance. */
        void start() {
            KubernetesAccess kubernetes =
                    TestServices.proxy(KubernetesAccess.class, (self, method, arguments) -> switch (method.getName()) {
                        case "state" -> ClusterState.of();
                        case "clusterId" -> clusterId;
                        default -> List.of();
                    });
            recorder = new Recorder(
                    group,
                    presence,
                    new GraphStore(file(), () -> now),
                    new HostSampler(root, root, System::nanoTime),
                    kubernetes);
            recorder.round(); // takes only the first reading
            graphs = new SiteGraphs(recorder, group, presence, peers);
        }

        void report(int cpuPercent, long availableBytes) {
            presence.publish(
                    HostResources.KEY, Json.bytes(new HostResources(2, cpuPercent, 1000, availableBytes, 500, 100)));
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

    void nextMinute() {
        now = now.plusSeconds(60);
        leader.recorder.round();
        follower.recorder.round();
    }

    void shopIs(String... healths) {
        for (String health : healths) {
            applications.put("shop@retail", health);
            nextMinute();
        }
    }

    void volumeOn(Machine host, String id, long bytes) {
        volumes.clear();
        volumes.add(new Volumes.Volume(id, "retail/data", host.member.id(), "", Optional.of(bytes)));
        nextMinute();
    }

    static List<Double> values(Graph graph, String metric) {
        return graph.series().stream()
                .filter(series -> series.metric().equals(metric))
                .findFirst()
                .orElseThrow()
                .values();
    }

    static void assertRefused(RefusalType expected, ThrowingCallable call) {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(call)
                .satisfies(refused -> assertThat(refused.refusal().code()).isEqualTo(expected.code()));
    }
}
