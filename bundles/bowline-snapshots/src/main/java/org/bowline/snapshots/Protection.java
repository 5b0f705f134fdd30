package org.bowline.snapshots;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.identity.HostId;
import org.bowline.snapshots.VolumeStatus.State;
import org.bowline.snapshots.control.ClusterVolumes;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Snapshot;

/**
 * Derives the status of one volume. Does not block.
 *
 * @param snapshots the volume's snapshots, newest first
 * @param failure why the last automatic work in its namespace failed, or an empty string
 */
record Protection(
        ClusterVolumes cluster,
        Policy policy,
        ClusterVolumes.Volume volume,
        List<Snapshot> snapshots,
        String failure,
        Function<HostId, String> names) {
    private static final Duration FIRST_COPY = Duration.ofMinutes(5);

    VolumeStatus status(long bytes, String activity) {
        Snapshot.Source source = volume.source();
        State state = state();
        Optional<SnapshotRow> newest = newest(1)
                .filter(one -> state != State.REPLACED || one.trigger() == Snapshot.Trigger.RELEASED)
                .map(one -> SnapshotRow.of(one, holders(one), names));
        String age =
                newest.map(one -> "Its newest copy is from " + one.time()).orElse("No other reachable node has a copy");
        String problem = switch (state) {
            case UNAVAILABLE -> "on " + names.apply(source.host()) + " is unavailable";
            case UNPROTECTED -> "is unprotected";
            case STALE -> "has no recent copy";
            case DEGRADED -> "is not fully protected";
            default -> "";
        };
        return new VolumeStatus(
                source.claim(),
                source.volume(),
                names.apply(source.host()),
                bytes,
                state,
                newest,
                problem.isEmpty() ? "" : "The volume %s %s. %s%s".formatted(source.claim(), problem, age, cause()),
                problem.isEmpty() ? "" : fix(state),
                activity);
    }

    private List<HostId> holders(Snapshot snapshot) {
        return policy.copies() == 0 || !volume.bound()
                ? cluster.copies().of(snapshot)
                : cluster.copies().elsewhere(snapshot);
    }

    private Optional<Snapshot> newest(int copies) {
        return snapshots.stream().filter(one -> holders(one).size() >= copies).findFirst();
    }

    private boolean isRecent(int copies) {
        return newest(copies)
                .filter(one -> one.age().compareTo(policy.maxAge()) <= 0)
                .isPresent();
    }

    private boolean isFromBackup() {
        return !snapshots.isEmpty() && snapshots.get(0).trigger() == Snapshot.Trigger.BACKUP;
    }

    private State state() {
        if (!volume.bound()) {
            return cluster.replaced().contains(volume.source()) ? State.REPLACED : State.UNUSED;
        }
        if (cluster.isGone(volume.source().host()) || isFromBackup()) {
            return State.UNAVAILABLE;
        }
        if (policy.excluded().contains(volume.source().namespace())) {
            return State.EXCLUDED;
        }
        if (newest(1).isEmpty()) {
            return failure.isEmpty()
                            && Duration.between(volume.created(), Instant.now())
                                            .abs()
                                            .compareTo(FIRST_COPY)
                                    < 0
                            && !needsNode()
                    ? State.PENDING
                    : State.UNPROTECTED;
        }
        if (!isRecent(1)) {
            return State.STALE;
        }
        if (!failure.isEmpty()
                || !isRecent(Math.min(policy.copies(), cluster.nodes().size() - 1))) {
            return State.DEGRADED;
        }
        return policy.copies() == 0 ? State.LOCAL : State.PROTECTED;
    }

    private boolean needsNode() {
        return cluster.nodes().size() == 1 && policy.copies() > 0;
    }

    private String cause() {
        return !failure.isEmpty()
                ? ". " + failure
                : cluster.nodes().stream()
                        .filter(node -> !cluster.copies().problem(node.host()).isEmpty()
                                && !cluster.isGone(volume.source().host()))
                        .map(node -> ". " + node.hostName() + " cannot store snapshots: "
                                + cluster.copies().problem(node.host()))
                        .findFirst()
                        .orElse("");
    }

    private String fix(State state) {
        String claim = volume.source().claim();
        if (state != State.UNAVAILABLE) {
            return needsNode()
                    ? "Add a node to the cluster. To accept the risk, set the number of copies to 0."
                    : "Check the nodes and their free disk space, and then run volume:snapshot "
                            + volume.source().namespace() + ".";
        }
        if (isFromBackup()) {
            return "Wait until the volume has been restored from the site backup.";
        }
        if (cluster.copies().isReachable(volume.source().host())) {
            return "Add the host to the cluster again, or run volume:move " + claim + ".";
        }
        return newest(1).isEmpty()
                ? "Bring the host back."
                : "Bring the host back, or restore the volume on another node with volume:restore " + claim + ".";
    }
}
