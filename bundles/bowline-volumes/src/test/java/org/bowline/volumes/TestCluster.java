package org.bowline.volumes;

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
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.HolderReport;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.tree.TestTree;

/** Builds the input of the rules. It starts with four nodes, and one old volume on the first. */
public final class TestCluster {
    public static final HostId A = host("a");
    public static final HostId B = host("b");
    public static final HostId C = host("c");
    public static final HostId D = host("d");
    public static final Instant NOW = Instant.parse("2026-06-15T12:00:00Z");

    public final List<HostId> nodes = new ArrayList<>(List.of(A, B, C, D));
    public final Set<HostId> lost = new HashSet<>();

    /** The nodes that are lost, although presence does not show that yet. */
    public final Set<HostId> justLost = new HashSet<>();

    public final Set<HostId> keyHolders = new HashSet<>(nodes);
    public final Set<HostId> rebooting = new HashSet<>();
    public final Set<HostId> agentDown = new HashSet<>();
    public final Map<HostId, String> stolen = new HashMap<>();
    public final Set<HostId> leaving = new HashSet<>();
    public final Set<HostId> full = new HashSet<>();
    public final Set<HostId> withoutWorkloads = new HashSet<>();

    /** The hosts that have completed none of their copies. The others have completed all. */
    public final Set<HostId> failing = new HashSet<>();

    public final List<Volume> volumes = new ArrayList<>();
    public final List<Snapshot> snapshots = new ArrayList<>();
    public final List<String> excluded = new ArrayList<>();
    public final List<String> autoRestore = new ArrayList<>();
    public final Source data = addVolume("shop/data", A, Use.BOUND);
    public int copies = 2;
    public final Set<String> backedUpKeys = new HashSet<>();

    private static HostId host(String letter) {
        return new HostId(letter.repeat(HostId.LENGTH));
    }

    private static String name(HostId host) {
        return "edge-" + host.value().charAt(0);
    }

    public Source addVolume(String claim, HostId host, Use use) {
        Source source = new Source(claim, "pvc-" + (volumes.size() + 1), host);
        volumes.add(new Volume(source, use, Instant.EPOCH, 100L, 1 << 30, VolumeIndex.Fault.NONE));
        return source;
    }

    /** Makes the first volume so new that its size is unknown. */
    public void createdSecondsAgo(long seconds) {
        volumes.set(0, new Volume(data, Use.BOUND, NOW.minusSeconds(seconds), null, 1 << 30, VolumeIndex.Fault.NONE));
    }

    /** Adds the newest snapshot of the first volume. */
    public Snapshot add(Trigger trigger, long minutesAgo, HostId... holders) {
        return add(data, trigger, minutesAgo, holders);
    }

    /** Adds the newest snapshot, which is named after its age, such as {@code 5m}. */
    public Snapshot add(Source volume, Trigger trigger, long minutesAgo, HostId... holders) {
        long number = snapshots.size() + 1L;
        Digest root = new Digest(Digest.PREFIX + "%064x".formatted(number));
        Snapshot.Contents contents =
                new Snapshot.Contents(root, TestTree.KEY.id(), NOW.minusSeconds(60 * minutesAgo), 1, 0);
        Map<HostId, Long> serials = Stream.of(holders).collect(Collectors.toMap(host -> host, host -> number));
        snapshots.add(
                0, new Snapshot(number, minutesAgo + "m", trigger, volume, contents, serials, holders.length > 1));
        return snapshots.get(0);
    }

    public ClusterVolumes view() {
        Map<HostId, HolderReport> reports = new HashMap<>();
        Map<HostId, String> names = new HashMap<>();
        for (HostId host : List.of(A, B, C, D)) {
            names.put(host, name(host));
            if (!lost.contains(host) && !agentDown.contains(host)) {
                boolean fails = failing.contains(host);
                reports.put(
                        host,
                        new HolderReport(
                                "group",
                                0,
                                fails ? 0 : Long.MAX_VALUE,
                                List.of(),
                                0,
                                0,
                                full.contains(host),
                                fails ? "I/O error" : ""));
            }
        }
        List<Node> all = nodes.stream()
                .map(host -> new Node(
                        "node-" + name(host),
                        host,
                        name(host),
                        "",
                        lost.contains(host) || justLost.contains(host),
                        true,
                        !withoutWorkloads.contains(host),
                        rebooting.contains(host),
                        Optional.empty()))
                .toList();
        Policy policy = new Policy(
                Duration.ofMinutes(15),
                copies,
                24,
                7,
                40,
                Duration.ofSeconds(20),
                excluded,
                autoRestore,
                Duration.ZERO);
        names.keySet().removeAll(stolen.keySet());
        return new ClusterVolumes(
                all,
                leaving,
                names,
                stolen,
                new VolumeIndex(volumes),
                new SnapshotIndex(snapshots),
                new Copies(
                        reports,
                        keyHolders.stream()
                                .collect(Collectors.toMap(host -> host, host -> Set.of(TestTree.MASTER.id()))),
                        backedUpKeys),
                policy);
    }
}
