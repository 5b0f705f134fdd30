package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.model.Templates;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how this node's etcd starts:
 *
 * <ul>
 *   <li>With data, it continues as the member that it was.
 *   <li>Without data, it creates the cluster if it is the first node, and otherwise joins as a learner.
 *   <li>After a {@link Recovery}, the seed becomes the only member, and the others set their data aside.
 * </ul>
 *
 * <p>Each step can be repeated after a crash. Confined to the reconcile thread, except for {@link #isCurrent}.
 */
final class EtcdMember {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdMember.class);
    private static final Duration JOIN_RETRY = Duration.ofSeconds(10);

    /** Far more revisions than a cluster writes between two snapshots, so that clients discard their caches. */
    private static final long REVISION_BUMP = 1_000_000_000;

    private final NodePaths paths;
    private final Path data;
    private final StateFile stateFile;
    private final ControlPlaneClient controlPlane;
    private final Backoff joins = new Backoff(System::nanoTime, JOIN_RETRY, JOIN_RETRY);
    private volatile State state;

    /**
     * @param epoch the last recovery that was carried out
     * @param forceNewCluster whether etcd still has to drop the other members
     */
    private record State(long epoch, boolean forceNewCluster) {}

    EtcdMember(NodePaths paths, ControlPlaneClient controlPlane) throws IOException {
        this.paths = paths;
        this.controlPlane = controlPlane;
        data = paths.node().resolve("etcd");
        stateFile = new StateFile(paths.node().resolve("etcd.json"));
        state = stateFile
                .read(bytes -> Json.MAPPER.readValue(bytes, State.class))
                .orElse(new State(0, false));
    }

    boolean hasData() {
        return Files.isDirectory(data.resolve("member/wal"));
    }

    boolean needs(Recovery recovery) {
        return recovery.epoch() > state.epoch();
    }

    /** Returns whether this member has completed the recovery, and so may admit other members. */
    boolean isCurrent(Optional<Recovery> recovery) {
        return !state.forceNewCluster() && recovery.filter(this::needs).isEmpty();
    }

    /** Carries out a recovery. etcd must be stopped. The previous data is kept in {@code etcd.before-recovery-N}. */
    void recover(NodeSpec spec, Recovery recovery, Bundles.Programs programs, EtcdSnapshots snapshots)
            throws IOException {
        boolean seed = recovery.seed().equals(spec.self().host());
        boolean keepsData = seed && recovery.snapshot().isEmpty();
        Path aside = data.resolveSibling("etcd.before-recovery-" + recovery.epoch());
        if (!keepsData) {
            if (Files.exists(data) && !Files.exists(aside)) {
                AtomicFiles.move(data, aside);
            }
            FileTree.delete(data);
        }
        if (seed && !keepsData) {
            String url = spec.etcdPeerUrl(spec.self());
            List<Object> arguments = new ArrayList<>(List.of(
                    "snapshot",
                    "restore",
                    snapshots.file(recovery.snapshot()),
                    "--data-dir",
                    data,
                    "--name",
                    spec.self().name(),
                    "--initial-cluster",
                    spec.self().name() + "=" + url,
                    "--initial-advertise-peer-urls",
                    url,
                    "--initial-cluster-token",
                    recovery.cluster() + recovery.epoch()));
            Path program = programs.directory()
                    .resolve(programs.manifest().programs().containsKey("etcdutl") ? "etcdutl" : "etcdctl");
            if (HostPrograms.run(program, "snapshot", "restore", "--help").contains("--bump-revision")) {
                arguments.addAll(List.of("--bump-revision", REVISION_BUMP, "--mark-compacted"));
            }
            HostPrograms.run(program, arguments.toArray());
        }
        save(new State(recovery.epoch(), keepsData));
        joins.reset();
        LOG.warn("Recovering etcd: {}", seed ? "this node is now the only member" : "this node will join again");
    }

    /**
     * Writes the configuration with which etcd will next start.
     *
     * @throws NotReadyException if the node has no data and has not been admitted yet
     */
    void configure(NodeSpec spec, Daemon daemon) throws IOException {
        String self = spec.self().name() + "=" + spec.etcdPeerUrl(spec.self());
        if (hasData()) {
            write(spec, self, "existing");
        } else if (spec.bootstraps() && state.epoch() == 0) {
            write(spec, self, "new");
        } else if (!daemon.supervisor().isRunning() && joins.isDue()) {
            daemon.stop(); // it must not start with an outdated member list while it is being admitted
            write(spec, controlPlane.call(spec, Operation.ADD_MEMBER, "", String.class), "existing");
            joins.pauseFor(JOIN_RETRY);
        }
    }

    /** Completes a join or a recovery, and returns why the member cannot serve an API server yet. */
    Optional<String> advance(NodeSpec spec, EtcdState now) throws IOException {
        if (now == EtcdState.LEARNER) {
            try {
                controlPlane.call(spec, Operation.PROMOTE_MEMBER, "", Boolean.class);
            } catch (NotReadyException e) {
                LOG.debug("etcd cannot be promoted yet", e);
            }
        } else if (now == EtcdState.LEADER && state.forceNewCluster()) {
            write(spec, spec.self().name() + "=" + spec.etcdPeerUrl(spec.self()), "existing", false);
            save(new State(state.epoch(), false));
        }
        return Optional.of(
                        switch (now) {
                            case LEADER, FOLLOWER -> "";
                            case LEARNER -> "it is catching up with the other members";
                            case NO_QUORUM -> "it has no quorum";
                            case ALARM -> "it has raised an alarm, usually because its database is full";
                            case UNKNOWN -> "it does not respond";
                        })
                .filter(problem -> !problem.isEmpty());
    }

    private void write(NodeSpec spec, String initialCluster, String initialState) throws IOException {
        write(spec, initialCluster, initialState, state.forceNewCluster());
    }

    private void write(NodeSpec spec, String initialCluster, String initialState, boolean force) throws IOException {
        NodePaths.writeConfig(
                "etcd.yaml",
                Templates.render(
                        "etcd.yaml",
                        Map.of(
                                "name",
                                spec.self().name(),
                                "node",
                                paths.node(),
                                "config",
                                NodePaths.CONFIG,
                                "cluster",
                                spec.assignment().cluster(),
                                "peerUrl",
                                spec.etcdPeerUrl(spec.self()),
                                "initialCluster",
                                initialCluster,
                                "initialState",
                                initialState,
                                "forceNewCluster",
                                force)));
    }

    private void save(State next) throws IOException {
        stateFile.write(Json.bytes(next));
        state = next;
    }
}
