package org.bowline.snapshots;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.snapshots.control.ClusterVolumes;
import org.bowline.snapshots.state.Copies;
import org.bowline.snapshots.state.HolderReport;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Snapshot;

/** Four nodes, and one volume on the first. Every reachable node has completed all of its copies. */
public final class TestCluster {
    public static final HostId A = host("a");
    public static final HostId B = host("b");
    public static final HostId C = host("c");
    public static final HostId D = host("d");
    public static final Policy POLICY = new Policy(
            Duration.ofMinutes(15), 2, 24, 7, 40, Duration.ofSeconds(20), List.of(), List.of(), Duration.ZERO);
    public static final ClusterVolumes.Volume VOLUME =
            new ClusterVolumes.Volume(new Snapshot.Source("shop/data", "pvc-1", A), true, Instant.EPOCH);

    public final List<HostId> nodes = new ArrayList<>(List.of(A, B, C, D));
    public final Set<HostId> lost = new HashSet<>();
    public final Set<HostId> full = new HashSet<>();
    public final List<Snapshot> snapshots = new ArrayList<>();

    private static HostId host(String letter) {
        return new HostId(letter.repeat(HostId.LENGTH));
    }

    /** Adds the newest snapshot. */
    public Snapshot add(Snapshot.Trigger trigger, long minutesAgo, HostId... holders) {
        long number = snapshots.size() + 1L;
        snapshots.add(
                0,
                new Snapshot(
                        number,
                        "s" + number,
                        trigger,
                        VOLUME.source(),
                        new Snapshot.Contents(
                                new Digest(Digest.PREFIX + "0".repeat(64)),
                                Instant.now().minusSeconds(60 * minutesAgo),
                                1,
                                0),
                        Stream.of(holders).collect(Collectors.toMap(host -> host, host -> number)),
                        holders.length > 1));
        return snapshots.get(0);
    }

    public ClusterVolumes view() {
        return new ClusterVolumes(
                nodes.stream()
                        .map(host ->
                                new KubernetesAccess.Node("", host, host.value(), "", lost.contains(host), true, true))
                        .toList(),
                Set.of(),
                List.of(VOLUME),
                new Copies(Stream.of(A, B, C, D)
                        .filter(host -> !lost.contains(host))
                        .collect(Collectors.toMap(
                                host -> host,
                                host -> new HolderReport(
                                        "group", 0, Long.MAX_VALUE, List.of(), 0, 0, full.contains(host), "")))));
    }
}
