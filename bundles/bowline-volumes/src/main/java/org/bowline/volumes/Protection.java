package org.bowline.volumes;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.VolumeStatus.State;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;

/**
 * Derives the status of one volume. A pure function of its components.
 *
 * @param failure why the last automatic work in its namespace failed, or an empty string
 */
record Protection(ClusterVolumes cluster, VolumeIndex.Volume volume, String failure, Instant now) {
    private static final Duration FIRST_COPY = Duration.ofMinutes(5);

    VolumeStatus status(String activity) {
        Source source = volume.source();
        State state = state();
        Optional<SnapshotRow> newest = newestWithCopies(1)
                .filter(snapshot -> state != State.REPLACED || snapshot.trigger() == Trigger.RELEASED)
                .map(snapshot -> SnapshotRow.of(snapshot, holders(snapshot), cluster::name));
        return new VolumeStatus(
                source.claim(),
                source.volume(),
                cluster.name(source.host()),
                bytes(),
                state,
                newest,
                problem(state),
                activity);
    }

    private State state() {
        Policy policy = cluster.policy();
        if (!volume.isBound()) {
            return volume.use() == VolumeIndex.Use.REPLACED ? State.REPLACED : State.UNUSED;
        }
        if (cluster.isGone(volume.source().host()) || awaitsBackup()) {
            return State.UNAVAILABLE;
        }
        if (policy.excludes(volume.source().namespace())) {
            return State.EXCLUDED;
        }
        if (newestWithCopies(1).isEmpty()) {
            boolean isNew = Duration.between(volume.created(), now).abs().compareTo(FIRST_COPY) < 0;
            return isNew && failure.isEmpty() && !needsNode() ? State.PENDING : State.UNPROTECTED;
        }
        if (!hasRecentCopies(1)) {
            return State.STALE;
        }
        int possibleCopies = Math.min(policy.copies(), cluster.nodes().size() - 1);
        if (!failure.isEmpty() || !hasRecentCopies(possibleCopies)) {
            return State.DEGRADED;
        }
        return policy.copies() == 0 ? State.LOCAL : State.PROTECTED;
    }

    private long bytes() {
        Long reported = volume.bytes();
        if (reported != null) {
            return reported;
        }
        return cluster.snapshots()
                .newest(volume.source())
                .map(snapshot -> snapshot.contents().bytes())
                .orElse(0L);
    }

    private List<HostId> holders(Snapshot snapshot) {
        boolean ownHostCounts = cluster.policy().copies() == 0 || !volume.isBound();
        return ownHostCounts ? cluster.copies().of(snapshot) : cluster.copies().elsewhere(snapshot);
    }

    private Optional<Snapshot> newestWithCopies(int count) {
        return cluster.snapshots().ofVolume(volume.source().volume()).stream()
                .filter(snapshot -> holders(snapshot).size() >= count)
                .findFirst();
    }

    private boolean hasRecentCopies(int count) {
        return newestWithCopies(count)
                .filter(snapshot -> snapshot.age(now).compareTo(cluster.policy().maxAge()) <= 0)
                .isPresent();
    }

    private boolean awaitsBackup() {
        return cluster.snapshots().newestIs(volume.source(), Trigger.BACKUP);
    }

    private boolean needsNode() {
        return cluster.nodes().size() == 1 && cluster.policy().copies() > 0;
    }

    private Optional<Reason> problem(State state) {
        String host = cluster.name(volume.source().host());
        return switch (state) {
            case UNAVAILABLE -> Optional.of(new Reason(describe("on " + host + " is unavailable"), howToRecover()));
            case UNPROTECTED -> Optional.of(new Reason(describe("is unprotected"), howToProtect()));
            case STALE -> Optional.of(new Reason(describe("has no recent copy"), howToProtect()));
            case DEGRADED -> Optional.of(new Reason(describe("is not fully protected"), howToProtect()));
            default -> Optional.empty();
        };
    }

    private String describe(String condition) {
        List<String> sentences = new ArrayList<>();
        sentences.add("The volume " + volume.source().claim() + " " + condition);
        sentences.add(newestWithCopies(1)
                .map(snapshot -> "Its newest copy is from " + snapshot.time().truncatedTo(ChronoUnit.SECONDS))
                .orElse("No other reachable node has a copy"));
        if (!failure.isEmpty()) {
            sentences.add(failure);
        } else if (!cluster.isGone(volume.source().host())) {
            Copies copies = cluster.copies();
            Optional<Node> failing = cluster.nodes().stream()
                    .filter(node -> !copies.problem(node.host()).isEmpty())
                    .findFirst();
            failing.ifPresent(
                    node -> sentences.add(node.hostName() + " cannot store snapshots: " + copies.problem(node.host())));
        }
        return String.join(". ", sentences);
    }

    private String howToProtect() {
        if (needsNode()) {
            return "Add a node to the cluster. To accept the risk, set the number of copies to 0.";
        }
        String fix = "Check the nodes and their free disk space, and then run volume:snapshot "
                + volume.source().namespace() + ".";
        return cluster.nodes().stream()
                .filter(node -> isBlockedByRecovered(node.host()))
                .findFirst()
                .map(node -> fix + " " + node.hostName() + " is full, and its recovered snapshots never expire.")
                .orElse(fix);
    }

    private boolean isBlockedByRecovered(HostId host) {
        return cluster.copies().isFull(host)
                && !cluster.copies().problem(host).isEmpty()
                && cluster.snapshots().assignedTo(host).stream().anyMatch(Snapshot::isRecovered);
    }

    private String howToRecover() {
        String claim = volume.source().claim();
        if (awaitsBackup()) {
            return "Wait until the volume has been restored from the site backup.";
        }
        if (cluster.copies().isReachable(volume.source().host())) {
            return "Add the host to the cluster again, or run volume:move " + claim + ".";
        }
        if (newestWithCopies(1).isEmpty()) {
            return "Bring the host back.";
        }
        return "Bring the host back, or restore the volume on another node with volume:restore " + claim + ".";
    }
}
