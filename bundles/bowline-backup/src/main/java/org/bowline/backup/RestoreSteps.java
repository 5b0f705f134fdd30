package org.bowline.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.plan.Approval;
import org.bowline.backup.RestoreState.Phase;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.base.process.FileTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a site restore: takes over the group, and removes the other hosts. The owners of the {@code SITE} parts
 * restore the cluster and the volumes, and then empty their directories.
 */
record RestoreSteps(Path data, Group group, Presence presence, Pairing pairing, Clusters clusters)
        implements StepAction<RestoreState> {
    static final String VIRTUAL_IP = "virtual-ip";

    private static final Logger LOG = LoggerFactory.getLogger(RestoreSteps.class);
    private static final String SURVIVOR =
            "Another host of the site is running, so the cluster and the volumes are not restored from the backup";

    @Override
    public Outcome<RestoreState> perform(Run<RestoreState> run, StepAttempt attempt) throws IOException {
        attempt.await(() -> group.view().hasState());
        RestoreState state = run.state();
        return switch (state.phase()) {
            case READING -> Outcome.next(state.withLostHosts(group.view()).in(Phase.TAKING_OVER));
            case TAKING_OVER -> takeOver(state, run.actor(), attempt);
            case REMOVING_HOSTS -> removeHosts(run, attempt);
            case CHANGING_ADDRESS -> changeAddress(state, run.actor(), attempt);
            case IMPORTING -> awaitImport(state, attempt);
            case ABANDONING -> abandon(state);
        };
    }

    private Outcome<RestoreState> takeOver(RestoreState state, Actor actor, StepAttempt attempt) throws IOException {
        attempt.await(() -> hasSurvivor(state) || group.view().voter() || canTakeOver());
        if (hasSurvivor(state)) {
            return Outcome.next(state.in(Phase.ABANDONING));
        }
        if (!group.view().voter()) {
            pairing.takeOver(Approval.ANY, actor);
        }
        return Outcome.next(state.in(Phase.REMOVING_HOSTS));
    }

    private boolean canTakeOver() throws IOException {
        return pairing.plan(Pairing.Action.TAKE_OVER, Optional.empty())
                .refused()
                .isEmpty();
    }

    private boolean hasSurvivor(RestoreState state) {
        GroupView view = group.view();
        Map<HostId, PresenceReport> reports = presence.reports();
        return !view.leads()
                && state.remaining(view).stream()
                        .map(reports::get)
                        .anyMatch(report -> report != null && report.reachable());
    }

    /** Makes one change, and continues in the same phase until no lost host remains. */
    private Outcome<RestoreState> removeHosts(Run<RestoreState> run, StepAttempt attempt) throws IOException {
        RestoreState state = run.state();
        attempt.await(() -> group.view().leader().isPresent() || hasSurvivor(state));
        if (hasSurvivor(state)) {
            return Outcome.next(state.in(Phase.ABANDONING));
        }
        List<HostId> remaining = state.remaining(group.view());
        if (!remaining.isEmpty()) {
            unlink(remaining.get(0), state, run.actor());
            attempt.await(() -> !state.remaining(group.view()).contains(remaining.get(0)));
            return Outcome.next(state);
        }
        Optional<Cluster.Node> node = cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(one -> group.view().member(one.host()).isEmpty())
                .findFirst();
        if (node.isEmpty()) {
            BackupSeries.currentOrNew(group, run.id()); // the hosts that link later have no record of this restore
            ManualBackup manual = state.manual();
            if (manual != null) {
                manual.record(group);
            }
            return Outcome.next(state.in(Phase.CHANGING_ADDRESS));
        }
        HostId host = node.get().host();
        // An evacuation waits for its host until the node is removed again.
        if (node.get().stage() != Cluster.Stage.LEAVING || node.get().evacuating()) {
            clusters.change(new ClusterChange.Remove(host), run.actor());
        }
        attempt.await(() -> node(host).isEmpty());
        return Outcome.next(state);
    }

    /**
     * A node is unlinked before it has left the cluster, which pairing would refuse. It may have been stolen since the
     * backup, and would otherwise be given the cluster's new keys.
     */
    private void unlink(HostId host, RestoreState state, Actor actor) throws IOException {
        if (node(host).isEmpty()) {
            pairing.forget(host, Approval.ANY, actor);
        } else {
            group.commit(Commit.of(
                    actor,
                    new Change.Expel(host, Objects.requireNonNull(state.lost().get(host)))));
        }
    }

    /** A refused address is retried and reported until the operator has set another one. */
    private Outcome<RestoreState> changeAddress(RestoreState state, Actor actor, StepAttempt attempt)
            throws IOException {
        if (!state.virtualIp().equals(state.oldVirtualIp())) {
            attempt.check();
            Optional<String> current =
                    cluster().map(cluster -> cluster.parameters().get(VIRTUAL_IP));
            if (current.equals(Optional.of(state.oldVirtualIp()))) {
                clusters.change(new ClusterChange.Configure(Map.of(VIRTUAL_IP, state.virtualIp())), actor);
            }
        }
        return Outcome.next(state.in(Phase.IMPORTING));
    }

    private Outcome<RestoreState> awaitImport(RestoreState state, StepAttempt attempt) throws IOException {
        Path confirmation = data.resolve(BackupPart.SITE_LOST);
        Files.writeString(confirmation, group.view().id()); // written again after a restart
        for (String name : state.directories()) {
            Path directory = data.resolve(name);
            attempt.await(() ->
                    Files.notExists(directory) || FileTree.children(directory).isEmpty());
        }
        Files.deleteIfExists(confirmation);
        return Outcome.finished(state);
    }

    /** A host that has survived may have newer data, so only this host is restored. */
    private Outcome<RestoreState> abandon(RestoreState state) throws IOException {
        LOG.error(SURVIVOR);
        for (String directory : state.directories()) {
            AtomicFiles.deleteTree(data.resolve(directory));
        }
        return Outcome.failed(SURVIVOR);
    }

    private Optional<Cluster> cluster() {
        return group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).map(Entry::value);
    }

    private Optional<Cluster.Node> node(HostId host) {
        return cluster().flatMap(cluster -> cluster.node(host));
    }
}
