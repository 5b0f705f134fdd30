package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.client.HostPrograms;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how this node's etcd starts:
 *
 * <ul>
 *   <li>With data, it continues as the member that it was. If etcd has removed that member, or the data is damaged, it
 *       sets the data aside.
 *   <li>Without data, it creates the cluster if it is the first node, and otherwise joins as a learner.
 *   <li>After a {@link Recovery}, all members set their data aside, and the seed restores its database or a backup as
 *       the only member. The seed neither serves an API server nor admits a member until it has fenced the replaced
 *       volumes.
 * </ul>
 *
 * <p>Each step can be repeated after a crash. Confined to the reconcile thread, except for {@link #isCurrent} and
 * {@link #hasCompleteData}.
 */
final class EtcdMember {
    /** The database file, relative to etcd's data directory. */
    static final String DATABASE = "member/snap/db";

    /** The name of the {@link ConfigFile}. */
    static final String ENVIRONMENT = "etcd.env";

    private static final Logger LOG = LoggerFactory.getLogger(EtcdMember.class);
    private static final String LOG_DIRECTORY = "member/wal";
    private static final Duration JOIN_RETRY = Duration.ofSeconds(10);

    /**
     * Far more revisions than a cluster writes between two backups, so that clients discard their caches. The revision
     * can still go back if the restored data predates an earlier recovery.
     */
    private static final long REVISION_BUMP = 1_000_000_000;

    private final Path data;
    private final Path attempts;
    private final StateFile stateFile;
    private final ControlPlaneClient controlPlane;
    private final ConfigFile config;
    private final Backoff joins = new Backoff(System::nanoTime, JOIN_RETRY, JOIN_RETRY);
    private final Backoff removalChecks = new Backoff(System::nanoTime, JOIN_RETRY, JOIN_RETRY);
    private volatile State state;
    private boolean removed; // whether the last check has confirmed the removal of the current data's member

    /**
     * @param epoch the last recovery that was carried out
     * @param joining whether the member has been admitted, but may not have received the cluster's data yet
     * @param unfenced whether the recovered objects may still lead to replaced volumes
     * @param earlier the epochs that this member has left
     * @param id etcd's id of the member; null until it has been admitted or has responded
     */
    private record State(
            long epoch,
            boolean joining,
            boolean unfenced,
            List<Long> earlier,
            @Nullable String id) {}

    /** The shell script that sets the environment of etcd when it starts. */
    interface ConfigFile {
        void write(String script) throws IOException;
    }

    EtcdMember(NodePaths paths, ControlPlaneClient controlPlane, ConfigFile config) throws IOException {
        this.controlPlane = controlPlane;
        this.config = config;
        data = paths.etcd();
        attempts = data.resolveSibling("etcd.restored");
        stateFile = new StateFile(paths.node().resolve("etcd.json"));
        state = stateFile
                .read(bytes -> Json.read(bytes, State.class))
                .orElse(new State(0, false, false, List.of(), null));
    }

    private boolean hasData() {
        return Files.isDirectory(data.resolve(LOG_DIRECTORY)) || hasDatabase();
    }

    /** etcd creates its database before its log, so a database alone counts only if the member has responded. */
    private boolean hasDatabase() {
        return !state.joining() && state.id() != null && Files.exists(data.resolve(DATABASE));
    }

    /**
     * Returns whether the member can be a seed. One that is joining has a log and a database, but both may be empty. So
     * is the database that etcd creates after its files were deleted.
     */
    boolean hasCompleteData() throws IOException {
        return hasData() && !state.joining() && databaseHasObjects();
    }

    private boolean databaseHasObjects() throws IOException {
        try (InputStream in = Files.newInputStream(data.resolve(DATABASE))) {
            for (byte[] part = in.readNBytes(1 << 20); part.length > 0; part = in.readNBytes(1 << 20)) {
                if (new String(part, StandardCharsets.ISO_8859_1).contains("/registry/")) { // the prefix of all keys
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns whether a member that has worked has a database, but no file of its write-ahead log. */
    boolean hasLostItsLog() throws IOException {
        return hasDatabase()
                && FileTree.children(data.resolve(LOG_DIRECTORY)).stream()
                        .noneMatch(file -> file.toString().endsWith(".wal"));
    }

    boolean isJoining() {
        return state.joining();
    }

    /** Returns the last recovery that the member has carried out, or 0. */
    long epoch() {
        return state.epoch();
    }

    /** A takeover can bring an earlier recovery back. Its seed would create a second etcd by repeating it. */
    boolean needs(Recovery recovery) {
        return Epochs.replaces(recovery.epoch(), state.epoch())
                && !state.earlier().contains(recovery.epoch());
    }

    /**
     * Returns a problem if the group has forgotten this member's recovery. The member may have the newest data or the
     * only quorum, so it keeps running until an admin decides.
     *
     * @param group has no recovery that this member {@linkplain #needs needs}
     */
    Optional<String> checkForgotten(RecoveryState group) {
        long own = state.epoch();
        if (own == 0 || own == group.epoch() || !group.hasReached(own)) {
            return Optional.empty();
        }
        return Optional.of("A takeover has forgotten this node's etcd recovery. On the node with the data to keep,"
                + " run backup:etcd --create and then cluster:recover --backup NAME");
    }

    /** Returns whether this member has completed exactly that recovery, and so may admit a node that knows of it. */
    boolean isCurrent(long epoch) {
        State now = state;
        return now.epoch() == epoch && !now.unfenced();
    }

    /**
     * Carries out a recovery. etcd must be stopped. Data is set aside only once its replacement is known to exist.
     *
     * @throws NotReadyException until the seed has admitted this node
     */
    void recover(NodeSpec spec, Recovery recovery, Bundles.Programs programs, EtcdBackups backups) throws IOException {
        Path source = recovery.backup().isEmpty() ? database(recovery) : backups.file(recovery.backup());
        boolean seed =
                EtcdRules.becomesSeed(recovery, spec.self().host(), Files.isRegularFile(source), state.joining());
        String id = null;
        if (seed) {
            Path restored = FileTree.startAttempt(attempts); // the restore of a previous agent may still be running
            try {
                restore(spec, recovery, programs, source, restored);
                // Saved first, so that the restored data never serves unfenced, and a failure sets nothing aside.
                save(new State(state.epoch(), state.joining(), true, state.earlier(), null));
                setAside(aside(recovery));
                AtomicFiles.move(restored, data);
            } finally {
                FileTree.delete(attempts); // a failed attempt may have filled the disk
            }
        } else {
            FileTree.delete(attempts);
            Etcd.Admission admission = requestAdmission(spec, recovery.epoch());
            setAside(aside(recovery));
            write(admission.initialCluster(), "existing");
            id = admission.memberId();
        }
        List<Long> earlier = new ArrayList<>(state.earlier());
        earlier.add(state.epoch());
        save(new State(recovery.epoch(), !seed, seed, earlier, id));
        joins.pauseFor(JOIN_RETRY);
        LOG.warn("Recovering etcd: {}", seed ? "this node is now the only member" : "this node is joining again");
    }

    /** Returns the member's database, which an interrupted recovery may have set aside. The file may not exist. */
    private Path database(Recovery recovery) {
        boolean setAside = !hasData() && Files.exists(aside(recovery));
        return (setAside ? aside(recovery) : data).resolve(DATABASE);
    }

    private Path aside(Recovery recovery) {
        return data.resolveSibling("etcd.before-recovery-" + recovery.epoch());
    }

    /** Moves the data to the given path, with a number appended if that path is taken. */
    private void setAside(Path preferred) throws IOException {
        Path aside = preferred;
        for (int number = 2; Files.exists(aside); number++) {
            aside = preferred.resolveSibling(preferred.getFileName() + "." + number);
        }
        if (Files.exists(data)) {
            AtomicFiles.move(data, aside);
        }
        removed = false;
    }

    /**
     * Creates a cluster of one member from a backup or a database. etcd's {@code --force-new-cluster} is not an
     * alternative: after a power cut, it drops log entries that the database has applied, so members that join by
     * replaying the log get other data (etcd issue 14009).
     */
    private static void restore(NodeSpec spec, Recovery recovery, Bundles.Programs programs, Path source, Path target)
            throws IOException {
        String name = spec.self().name();
        String url = spec.etcdPeerUrl(spec.self());
        List<Object> arguments = new ArrayList<>(List.of("snapshot", "restore", source, "--data-dir=" + target));
        arguments.addAll(List.of("--name=" + name, "--initial-cluster=" + name + "=" + url));
        arguments.add("--initial-advertise-peer-urls=" + url);
        arguments.add("--initial-cluster-token=" + recovery.cluster() + recovery.epoch());
        if (recovery.backup().isEmpty()) {
            arguments.add("--skip-hash-check"); // only a backup ends with a hash
        }
        Path program = programs.directory()
                .resolve(programs.manifest().programs().containsKey("etcdutl") ? "etcdutl" : "etcdctl");
        if (HostPrograms.run(program, "snapshot", "restore", "--help").contains("--bump-revision")) {
            arguments.addAll(List.of("--bump-revision", REVISION_BUMP, "--mark-compacted"));
        }
        HostPrograms.runWithin(EtcdBackups.timeoutFor(source), program, arguments.toArray());
    }

    /**
     * Asks a node with a quorum whether etcd has removed this member, which then exits whenever it starts. That happens
     * if a takeover has forgotten the removal, or if the host kept its data and was added again. An earlier
     * confirmation does not count, because this node's data is needed if the other nodes are lost.
     *
     * @param failed whether etcd has exited. If so, this blocks on other nodes every ten seconds; after a confirmation,
     *     on every call
     */
    void checkRemoval(NodeSpec spec, boolean failed) {
        // Without its data, a node that may still bootstrap would create a second etcd.
        boolean mayRejoin = hasData() && !spec.bootstraps() && !spec.isLeaving(spec.self());
        boolean due = removed || (failed && removalChecks.isDue());
        removed = false;
        if (mayRejoin && due) {
            try {
                Etcd.Member[] members = controlPlane.call(spec, Operation.MEMBERS, state.epoch(), Etcd.Member[].class);
                removed = Stream.of(members).noneMatch(member -> mayBeThisMember(spec, member));
            } catch (NotReadyException e) {
                LOG.debug("Cannot check whether this node is still a member of etcd", e);
            }
            removalChecks.pauseFor(JOIN_RETRY);
        }
    }

    /** The peer URL is only a fallback, because a successor can have the same one. */
    private boolean mayBeThisMember(NodeSpec spec, Etcd.Member member) {
        return state.id() == null
                ? member.peerUrl().equals(spec.etcdPeerUrl(spec.self()))
                : member.id().equals(state.id());
    }

    /** Returns the result of the last {@link #checkRemoval}. */
    boolean isRemoved() {
        return removed;
    }

    /**
     * Replaces this member with a new one, which gets its data from the other members. etcd must be stopped.
     *
     * @param aside the name of the directory that keeps the old data
     * @throws NotReadyException until this node has been admitted; its data stays in place until then
     */
    void rejoin(NodeSpec spec, String aside) throws IOException {
        Etcd.Admission admission = requestAdmission(spec, state.epoch());
        setAside(data.resolveSibling(aside));
        startJoining(admission);
    }

    private Etcd.Admission requestAdmission(NodeSpec spec, long epoch) throws NotReadyException {
        return controlPlane.call(spec, Operation.ADD_MEMBER, epoch, Etcd.Admission.class);
    }

    private void startJoining(Etcd.Admission admission) throws IOException {
        save(new State(state.epoch(), true, state.unfenced(), state.earlier(), admission.memberId()));
        write(admission.initialCluster(), "existing");
        joins.pauseFor(JOIN_RETRY);
    }

    /**
     * Writes the configuration with which etcd will next start.
     *
     * @throws NotReadyException if the node has no data and has not been admitted yet
     */
    void configure(NodeSpec spec, Daemon daemon) throws IOException {
        if (Files.exists(attempts)) { // from a restore that has outlived its agent
            FileTree.delete(attempts);
        }
        String self = spec.self().name() + "=" + spec.etcdPeerUrl(spec.self());
        boolean beginsAgain = spec.bootstraps() && hasLostItsLog() && !databaseHasObjects();
        EtcdRules.Start start = EtcdRules.start(spec, hasData() && !beginsAgain, state.epoch());
        if (start == EtcdRules.Start.CONTINUE) {
            write(self, "existing");
        } else if (start == EtcdRules.Start.BOOTSTRAP) {
            write(self, "new");
        } else if (!daemon.supervisor().isRunning() && joins.isDue()) {
            daemon.stop(); // it must not start with an outdated member list while it is being admitted
            startJoining(requestAdmission(spec, state.epoch()));
        }
    }

    /** Records the id that the running member reports. A first node and a seed have no other source for it. */
    void recordId(String id) throws IOException {
        if (!id.equals(state.id())) {
            save(new State(state.epoch(), state.joining(), state.unfenced(), state.earlier(), id));
        }
    }

    /** Completes a join or a recovery, and returns why the member cannot serve an API server yet. */
    Optional<String> advance(NodeSpec spec, EtcdState now, StorageFence fence) throws IOException {
        boolean voter = now == EtcdState.LEARNER ? promote(spec) : now.hasQuorum();
        if (voter && state.joining()) {
            save(new State(state.epoch(), false, state.unfenced(), state.earlier(), state.id()));
        }
        if (now.hasQuorum() && state.unfenced()) {
            try {
                fence.apply(state.epoch());
            } catch (IOException e) {
                String cause = now == EtcdState.ALARM
                        ? "An etcd alarm blocks all writes. Restore an earlier etcd backup with cluster:recover --backup. "
                        : "";
                return Optional.of("the replaced volumes are not fenced yet. " + cause + e.getMessage());
            }
            save(new State(state.epoch(), false, false, state.earlier(), state.id()));
        }
        return switch (now) {
            case LEADER, FOLLOWER, ALARM -> Optional.empty(); // reads still work after an alarm
            case LEARNER -> Optional.of("it is catching up with the other members");
            case NO_QUORUM -> Optional.of("it has no quorum");
            case DAMAGED, UNKNOWN -> Optional.of("it does not respond");
        };
    }

    /** Asks another node to make this learner a voter, and returns whether it has. */
    private boolean promote(NodeSpec spec) throws IOException {
        try {
            return controlPlane.call(spec, Operation.PROMOTE_MEMBER, state.epoch(), Boolean.class);
        } catch (NotReadyException e) {
            LOG.debug("etcd cannot be promoted yet", e);
            return false;
        }
    }

    private void write(String initialCluster, String initialState) throws IOException {
        config.write("export ETCD_INITIAL_CLUSTER='%s' ETCD_INITIAL_CLUSTER_STATE=%s\n"
                .formatted(initialCluster.replace("'", ""), initialState));
    }

    private void save(State next) throws IOException {
        stateFile.write(Json.bytes(next));
        state = next;
    }
}
