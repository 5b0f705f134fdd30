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
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.volumes.VolumeStatus.State;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.control.VolumeIndex;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Policy;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of one volume. A pure function of its components.
 *
 * @param failure why the last automatic work in its namespace failed, or an empty string
 */
record Protection(ClusterVolumes cluster, VolumeIndex.Volume volume, String failure, Instant now) {
    private static final String WAIT = "The volume is being restored. Wait until that has finished.";
    private static final Duration FIRST_COPY = Duration.ofMinutes(5);

    /** The Overview's checklist asks for backups only after the first application, so a new site needs some time. */
    private static final Duration FIRST_BACKUP = Duration.ofHours(1);

    /** @param job the job that is running in the volume's namespace, or null */
    VolumeStatus status(@Nullable Job job) {
        Verdict verdict = switch (volume.use()) {
            case BOUND ->
                switching(job)
                        .or(() -> unavailability().map(fault -> restores(job) ? fault.withFix(WAIT) : fault))
                        .orElseGet(() -> checkKey(blameLostNode(protection())));
            case UNUSED -> unavailability().orElseGet(this::unused);
            case REPLACED -> Verdict.expected(State.REPLACED, describeReplaced());
            case UNRECORDED -> unrecorded();
        };
        return status(verdict, newest(), job == null ? "" : job.activity());
    }

    private boolean restores(@Nullable Job job) {
        return job != null
                && job.type() == Job.Type.RESTORE
                && job.phase() != Job.Phase.REVERTING
                && job.claims().contains(volume.source().claim());
    }

    /** A restore, a move or a reset makes the new volume current just before it binds the claim to it. */
    private Optional<Verdict> switching(@Nullable Job job) {
        return Optional.ofNullable(job)
                .filter(one -> volume.fault() == VolumeIndex.Fault.MISBOUND && one.type() != Job.Type.REBIND)
                .filter(one -> one.hasSwitched()
                        && one.claims().contains(volume.source().claim()))
                .map(one -> Verdict.expected(State.UNAVAILABLE, one.activity()));
    }

    /** Returns the status while the Kubernetes API cannot confirm which claims exist. */
    VolumeStatus unconfirmed(Reason cause) {
        if (!volume.isCurrent()) {
            return status(null);
        }
        String detail = "The protection of the volume " + volume.source().claim() + " is unknown. " + cause.detail();
        return status(
                Verdict.problem(State.UNKNOWN, detail, cause.fix()).causedBy(SharedCause.NO_KUBERNETES),
                Optional.empty(),
                "");
    }

    private VolumeStatus status(Verdict verdict, Optional<Snapshot> newest, String activity) {
        Source source = volume.source();
        return new VolumeStatus(
                source.claim(),
                source.volume(),
                hostName(),
                bytes(),
                volume.capacity(),
                verdict.state(),
                volume.isBound(),
                verdict.note(),
                newest.map(snapshot -> SnapshotRow.of(snapshot, holders(snapshot), cluster.copies(), cluster::name)),
                verdict.problem(),
                activity);
    }

    private Optional<Snapshot> newest() {
        return switch (volume.use()) {
            case BOUND, UNUSED -> newestWithCopies(1);
            case REPLACED -> newestWithCopies(1).filter(snapshot -> snapshot.trigger() == Trigger.RELEASED);
            case UNRECORDED -> cluster.snapshots().ofUnrecorded(volume.source()).filter(cluster.copies()::isAvailable);
        };
    }

    private Optional<Verdict> unavailability() {
        if (cluster.awaitsBackup(volume.source())) {
            return unavailable("is unavailable", howToGetBackup());
        }
        String claim = volume.source().claim();
        return switch (volume.fault()) {
            case MISSING -> unavailable("has lost its files", howToReplaceFiles());
            case SUPERSEDED ->
                unavailable(
                        "was replaced by a volume that this site has no record of",
                        "Bring back the hosts that are offline. Then choose the data to use from snapshot:list, and run volume:restore "
                                + claim + " --snapshot NAME.");
            case BLOCKED ->
                unavailable(
                        "cannot be mounted",
                        "Check that the host's disk is writable and has free space, and read its agent's log.");
            case MISBOUND ->
                unavailable(
                        "is not in use, because its claim refers to an earlier volume",
                        "Wait until the claim has been bound again; see op:list.");
            case NONE ->
                volume.isBound() && cluster.isGone(volume.source().host())
                        ? unavailable("is unavailable", howToRecover()).map(this::blameOwnHost)
                        : Optional.empty();
        };
    }

    private Optional<Verdict> unavailable(String condition, String fix) {
        return Optional.of(Verdict.problem(State.UNAVAILABLE, describe("on " + hostName() + " " + condition), fix));
    }

    private Verdict blameOwnHost(Verdict verdict) {
        return cluster.isOffline(volume.source().host()) ? verdict.causedBy(SharedCause.LOST_HOST) : verdict;
    }

    /** Attributes missing copies to a lost node, unless a snapshot or a copy has also failed. */
    private Verdict blameLostNode(Verdict verdict) {
        Copies copies = cluster.copies();
        List<HostId> hosts = cluster.nodes().stream().map(Node::host).toList();
        boolean otherCause = !failure.isEmpty()
                || hosts.stream()
                        .filter(copies::isReachable)
                        .anyMatch(host -> !copies.problem(host).isEmpty());
        return otherCause || hosts.stream().allMatch(copies::isReachable)
                ? verdict
                : verdict.causedBy(SharedCause.LOST_HOST);
    }

    private Verdict protection() {
        Policy policy = cluster.policy();
        if (policy.excludes(volume.source().namespace())) {
            return Verdict.expected(State.UNPROTECTED, "The settings exclude this namespace");
        }
        if (newestWithCopies(1).isEmpty()) {
            return isYoungerThan(FIRST_COPY) && failure.isEmpty() && !needsNode()
                    ? Verdict.expected(State.UNPROTECTED, "The first copy is pending")
                    : Verdict.problem(State.UNPROTECTED, describe("is unprotected"), howToProtect());
        }
        if (!hasRecentCopies(1)) {
            return Verdict.problem(State.UNPROTECTED, describe("has no recent copy"), howToProtect());
        }
        int possibleCopies = Math.min(policy.copies(), cluster.nodes().size() - 1);
        boolean complete = hasRecentCopies(possibleCopies);
        if (!complete && failure.isEmpty() && isYoungerThan(FIRST_COPY) && allNodesCanStore()) {
            return Verdict.expected(State.UNPROTECTED, "The first copies are pending");
        }
        if (!failure.isEmpty() || !complete) {
            return Verdict.problem(State.DEGRADED, describe("is not fully protected"), howToProtect());
        }
        return policy.copies() == 0
                ? Verdict.expected(State.UNPROTECTED, "The settings ask for local snapshots only")
                : Verdict.expected(State.PROTECTED, "");
    }

    /** The copies of an otherwise protected volume are useless if its host is lost together with their only key. */
    private Verdict checkKey(Verdict ofCopies) {
        if (ofCopies.state() != State.PROTECTED) {
            return ofCopies;
        }
        Snapshot newest = newestWithCopies(1).orElseThrow();
        List<HostId> keyHolders = cluster.copies().reachableKeyHolders(newest);
        if (keyHolders.size() > 1) {
            return ofCopies;
        }
        HostId only = keyHolders.get(0);
        if (cluster.copies().hasBackedUpKey(newest)) { // Bowline cannot check that the file is still usable
            return Verdict.expected(
                    State.PROTECTED,
                    "If " + cluster.name(only) + " is lost, a restore needs the last site backup and its key");
        }
        String cause = "Only " + cluster.name(only) + " has the key of the copies";
        String advice = cause
                + ". Back up the site to another machine or disk, so that they can be restored if that host is lost";
        if (!only.equals(volume.source().host())) {
            return Verdict.expected(State.PROTECTED, advice);
        }
        if (isYoungerThan(FIRST_BACKUP)) {
            return Verdict.expected(State.DEGRADED, advice);
        }
        Reason reason = new Reason(
                SnapshotRefusals.KEY_NOT_BACKED_UP, cause + ", so they cannot be restored if that host is lost");
        return new Verdict(State.DEGRADED, "", Optional.of(reason));
    }

    private boolean allNodesCanStore() {
        return cluster.nodes().stream()
                .allMatch(node -> cluster.copies().problem(node.host()).isEmpty());
    }

    private boolean isYoungerThan(Duration age) {
        return Duration.between(volume.created(), now).abs().compareTo(age) < 0;
    }

    private boolean lacksKey() {
        return cluster.snapshots()
                .newest(volume.source())
                .filter(newest -> !cluster.copies().hasKey(newest))
                .isPresent();
    }

    private Verdict unused() {
        Source source = volume.source();
        boolean saved = cluster.snapshots()
                .newest(source)
                .filter(last ->
                        last.trigger() == Trigger.RELEASED && cluster.copies().isAvailable(last))
                .isPresent();
        if (!saved && lacksKey()) {
            return Verdict.problem(
                    State.UNUSED,
                    describe("has no readable snapshot of its last state"),
                    SnapshotRefusals.NO_KEY.fix());
        }
        if (!saved && !cluster.policy().excludes(source.namespace())) {
            return failure.isEmpty() && cluster.copies().isReachable(source.host())
                    ? Verdict.expected(State.UNUSED, "The last snapshot is pending")
                    : Verdict.problem(
                            State.UNUSED,
                            describe("has no reachable snapshot of its last state"),
                            "Check " + hostName() + " and its free disk space. The snapshot is retried automatically.");
        }
        boolean outside = !cluster.nodes().isEmpty() && cluster.isGone(source.host());
        String condition =
                outside ? ", once " + hostName() + " is a working node or you move or restore the volume" : "";
        return Verdict.expected(State.UNUSED, "A new claim with this name gets this data" + condition);
    }

    private String describeReplaced() {
        if (!cluster.names().containsKey(volume.source().host())) {
            return "Its host is no longer linked. To remove it from the list, use volume:delete";
        }
        if (!volume.hasFiles()) {
            return "Its host has not reported any files";
        }
        return newest().isPresent()
                ? "Has the last data from before it was replaced, which you can restore. Kept until you delete it"
                : "Kept until you delete it";
    }

    private Verdict unrecorded() {
        Source source = volume.source();
        String toUse = newest().map(
                        snapshot -> "run volume:restore " + source.claim() + " --snapshot " + snapshot.name())
                .orElse("wait for its snapshot, and restore that");
        return Verdict.problem(
                State.UNRECORDED,
                hostName() + " has a volume of " + source.claim()
                        + " that this site has no record of. It may contain newer data",
                "To use its data, " + toUse + ". Once you no longer need it, run volume:delete " + source.volume()
                        + ".");
    }

    private String hostName() {
        return cluster.name(volume.source().host());
    }

    private Optional<Long> bytes() {
        return Optional.ofNullable(volume.bytes())
                .or(() -> cluster.snapshots()
                        .newest(volume.source())
                        .map(snapshot -> snapshot.contents().bytes()));
    }

    private List<HostId> holders(Snapshot snapshot) {
        boolean ownHostCounts =
                cluster.policy().copies() == 0 || !volume.isBound() || volume.fault() == VolumeIndex.Fault.MISSING;
        return ownHostCounts ? cluster.copies().of(snapshot) : cluster.copies().elsewhere(snapshot);
    }

    private Optional<Snapshot> newestWithCopies(int count) {
        return cluster.snapshots().ofVolume(volume.source().volume()).stream()
                .filter(snapshot ->
                        holders(snapshot).size() >= count && cluster.copies().hasKey(snapshot))
                .findFirst();
    }

    private boolean hasRecentCopies(int count) {
        return newestWithCopies(count)
                .filter(snapshot -> snapshot.age(now).compareTo(cluster.policy().maxAge()) <= 0)
                .isPresent();
    }

    private boolean needsNode() {
        return cluster.nodes().size() == 1 && cluster.policy().copies() > 0;
    }

    private String describe(String condition) {
        List<String> sentences = new ArrayList<>();
        sentences.add("The volume " + volume.source().claim() + " " + condition);
        sentences.add(newestWithCopies(1)
                .map(snapshot -> "Its newest copy is from " + snapshot.time().truncatedTo(ChronoUnit.SECONDS))
                .orElse(
                        lacksKey()
                                ? "No reachable host has the key of its snapshots"
                                : "No other reachable node has a copy"));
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
        boolean full = failure.contains(SnapshotRefusals.FULL_DETAIL)
                || cluster.nodes().stream().map(Node::host).anyMatch(this::lacksSpace);
        String firstStep = full
                ? "After a key rotation, a move or a restore, a volume needs space for a second full copy. Free disk space or raise diskPercent in the settings bowline.snapshots"
                : "Check the nodes and their free disk space";
        String fix =
                firstStep + ", and then run snapshot:create " + volume.source().namespace() + ".";
        return cluster.nodes().stream()
                .filter(node -> isBlockedByRecovered(node.host()))
                .findFirst()
                .map(node -> fix + " " + node.hostName() + " is full, and its recovered snapshots never expire.")
                .orElse(fix);
    }

    private boolean lacksSpace(HostId host) {
        return cluster.copies().isFull(host) && !cluster.copies().problem(host).isEmpty();
    }

    private boolean isBlockedByRecovered(HostId host) {
        return lacksSpace(host) && cluster.snapshots().assignedTo(host).stream().anyMatch(Snapshot::isRecovered);
    }

    private String howToGetBackup() {
        Snapshot imported = cluster.snapshots().newest(volume.source()).orElseThrow();
        if (cluster.copies().isAvailable(imported) || !cluster.copies().isSettled(imported)) {
            return "Wait until the volume has been restored from the site backup.";
        }
        return "No reachable host has an intact copy from the site backup. Bring back any host that is offline."
                + " Otherwise, restore the site again from a file that passes bowline backup verify,"
                + " or start without this data with volume:reset "
                + volume.source().claim() + ".";
    }

    private String howToReplaceFiles() {
        String claim = volume.source().claim();
        return "Check that the disk with the volumes is mounted. If the files are lost, "
                + (newestWithCopies(1).isPresent()
                        ? "run volume:restore " + claim
                        : "start without them with volume:reset " + claim)
                + ".";
    }

    private String howToRecover() {
        String claim = volume.source().claim();

        if (cluster.stolen().containsKey(volume.source().host())) {
            return newestWithCopies(1).isEmpty()
                    ? "Start a host that has a copy, or start without the data with volume:reset " + claim + "."
                    : "Check on the Cluster page whether the volume is being restored. If not, run volume:restore "
                            + claim + ".";
        }
        if (!cluster.isOffline(volume.source().host())) {
            return "Add the host to the cluster again, or run volume:move " + claim + ".";
        }
        if (newestWithCopies(1).isEmpty()) {
            return "Bring the host back.";
        }
        return cluster.isRebooting(volume.source().host())
                ? "Check the reboot on the Activity page. If the host does not return, run volume:restore " + claim
                        + "."
                : "Bring the host back, or restore the volume on another node with volume:restore " + claim + ".";
    }
}
