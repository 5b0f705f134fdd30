package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.ComponentFlags;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.FlagReport;
import org.bowline.driver.kubernetes.model.FlagReport.Stage;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.spi.shell.CommandOutput;
import org.jspecify.annotations.Nullable;

/**
 * Decides which additional flags this node runs with. The nodes try a change one at a time, because it restarts their
 * components. A node that does not work with the new flags reverts them, and no further node tries them.
 *
 * <pre>
 * WAITING -> TRYING -> APPLIED
 *                   -> REVERTED, until the flags change again
 * </pre>
 *
 * <p>A trial is not stored, so a restarted agent returns to the previous flags and tries again. Not thread-safe.
 */
final class FlagRollout {
    static final Duration STABLE = Duration.ofSeconds(15); // how long the node must work
    static final Duration CRASHING = Duration.ofSeconds(30); // others may exit while a component restarts
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** @param reverted the desired flags if they have broken this node; otherwise null */
    private record State(ComponentFlags applied, @Nullable ComponentFlags reverted, String cause) {}

    /**
     * @param repair whether the node had another problem, so that only the affected components can be expected to run
     * @param began in nanoseconds
     * @param since when the trial began, or when the node last began or ceased to pass it
     */
    private record Trial(ComponentFlags flags, boolean repair, long began, boolean passing, long since) {}

    /** Finds flags that the programs do not accept, without restarting anything. */
    interface Parser {
        Optional<String> problem(ComponentFlags flags) throws IOException;
    }

    private final StateFile file;
    private final Path database;
    private final NodeReports reports;
    private final Repairs repairs;
    private final LongSupplier nanos;
    private State state;
    private @Nullable Trial trial;
    private boolean works;
    private @Nullable Long failingSince; // nanoseconds
    private @Nullable Long lastAlarm; // outside a trial
    private @Nullable Long abandonedAt; // of a trial; null once the node works again
    private Optional<String> pending = Optional.empty();

    /** @param nanos a monotonic clock */
    FlagRollout(NodePaths paths, NodeReports reports, Repairs repairs, LongSupplier nanos) throws IOException {
        this.reports = reports;
        this.repairs = repairs;
        this.nanos = nanos;
        database = paths.etcd().resolve(EtcdMember.DATABASE);
        file = new StateFile(paths.node().resolve("flags.json"));
        state = file.readOrSetAside(bytes -> Json.read(bytes, State.class))
                .orElse(new State(ComponentFlags.NONE, null, ""));
    }

    /** Returns the flags that the node runs with. */
    ComponentFlags current() {
        return trial == null ? state.applied() : trial.flags();
    }

    /** Returns the kubelet's new flags if a node that worked before is trying them. */
    Optional<List<String>> kubeletTrial() {
        return Optional.ofNullable(trial)
                .filter(running -> !running.repair())
                .map(running -> running.flags().of("kubelet"))
                .filter(flags -> !flags.equals(state.applied().of("kubelet")));
    }

    /** Returns what the node is waiting for, or empty if it has finished with the desired flags. */
    Optional<String> pending() {
        return pending;
    }

    /** Returns why the desired flags were reverted on this node. */
    Optional<String> reversion() {
        return state.reverted() == null ? Optional.empty() : Optional.of(state.cause());
    }

    /** Begins a trial if it is this node's turn, and publishes the stage. Call it before the daemons are run. */
    void advance(NodeSpec spec, Parser parser) throws IOException {
        ComponentFlags desired = spec.config().flags();
        if (trial != null && !trial.flags().equals(desired)) {
            trial = null;
            works = false; // the components restart with the previous flags
            abandonedAt = nanos.getAsLong();
        }
        if (desired.etcdQuota() > state.applied().etcdQuota() && Files.notExists(database)) {
            // A new member that receives more than its quota would make all members refuse changes.
            save(new State(state.applied().withEtcdQuotaOf(desired), state.reverted(), state.cause()));
        }
        if (state.reverted() != null && !state.reverted().equals(desired)) {
            save(new State(state.applied(), null, ""));
        }
        pending = Optional.empty();
        if (trial == null && state.reverted() == null && !desired.equals(state.applied())) {
            beginIfDue(spec, parser);
        }
        if (trial != null) {
            pending = Optional.of("The node is trying the new flags");
        }
        reports.publish(new FlagReport(desired.fingerprint(), stage(desired), state.cause()));
    }

    private Stage stage(ComponentFlags desired) {
        if (trial != null || (abandonedAt != null && nanos.getAsLong() - abandonedAt < TIMEOUT.toNanos())) {
            return Stage.TRYING;
        }
        if (state.reverted() != null) {
            return Stage.REVERTED;
        }
        return desired.equals(state.applied()) ? Stage.APPLIED : Stage.WAITING;
    }

    private void beginIfDue(NodeSpec spec, Parser parser) throws IOException {
        ComponentFlags desired = spec.config().flags();
        NodeReports.Snapshot nodes = reports.snapshot();
        if (spec.nodes().stream().anyMatch(node -> stageOf(node, spec, nodes) == Stage.REVERTED)) {
            return;
        }
        boolean componentFails =
                hasFailedFor(CRASHING) && !nodes.of(spec.self()).problem().isEmpty();
        if (componentFails && desired.addsNothingTo(state.applied())) {
            ComponentFlags fewer = checkQuota(desired).isEmpty() ? desired : desired.withEtcdQuotaOf(state.applied());
            if (!fewer.equals(state.applied())) {
                save(new State(fewer, null, "")); // the removed flags may be what prevents a quorum
                return;
            }
        }
        // An alarm that Bowline has just cleared is about to return.
        boolean etcdIsFull = lastAlarm != null && nanos.getAsLong() - lastAlarm < TIMEOUT.toNanos();
        boolean repair = hasFailedFor(TIMEOUT) || etcdIsFull;
        if (!works && !repair) {
            return; // the status reports why
        }
        pending = obstacle(spec, nodes).map(cause -> "The new flags are waiting for " + cause);
        if (pending.isEmpty()) {
            Optional<String> rejection = findRejection(desired, parser);
            if (rejection.isPresent()) {
                revert(desired, rejection.get());
            } else {
                trial = new Trial(desired, repair, nanos.getAsLong(), false, nanos.getAsLong());
            }
        }
    }

    private Optional<String> findRejection(ComponentFlags flags, Parser parser) throws IOException {
        Optional<String> ofQuota = checkQuota(flags);
        return ofQuota.isPresent() ? ofQuota : parser.problem(flags);
    }

    private Optional<String> checkQuota(ComponentFlags flags) throws IOException {
        long size = Files.exists(database) ? Files.size(database) : 0;
        if (flags.etcdQuota() < state.applied().etcdQuota() && flags.etcdQuota() <= size) {
            return Optional.of("etcd's database has %s, so it would be full with the new quota"
                    .formatted(CommandOutput.size(size)));
        }
        return Optional.empty();
    }

    private boolean hasFailedFor(Duration time) {
        return failingSince != null && nanos.getAsLong() - failingSince >= time.toNanos();
    }

    private Optional<String> obstacle(NodeSpec spec, NodeReports.Snapshot nodes) {
        ComponentFlags desired = spec.config().flags();
        for (Peer node : spec.nodes()) {
            Stage stage = stageOf(node, spec, nodes);
            boolean goesFirst = node.number() < spec.self().number() && stage != Stage.APPLIED;
            boolean mayBeTryingEarlierFlags = node.role() == NodeRole.CONTROL_PLANE
                    && !node.equals(spec.self())
                    && nodes.reportsOtherFlags(node, desired);
            if (nodes.isReachable(node) && (goesFirst || stage == Stage.TRYING || mayBeTryingEarlierFlags)) {
                return Optional.of("the node " + node.name());
            }
        }
        boolean restartsEtcd = spec.isControlPlane()
                && !desired.of("etcd").equals(state.applied().of("etcd"));
        return restartsEtcd && UpgradeRules.restartCostsQuorum(spec, nodes.running(spec, "etcd"))
                ? Optional.of("the other control-plane nodes, because etcd could lose its quorum")
                : Optional.empty();
    }

    private static Stage stageOf(Peer node, NodeSpec spec, NodeReports.Snapshot nodes) {
        return node.equals(spec.self())
                ? Stage.WAITING
                : nodes.flagsOf(node, spec.config().flags())
                        .map(FlagReport::stage)
                        .orElse(Stage.WAITING);
    }

    /**
     * Ends the trial if its outcome is clear. Call it after the daemons have been run.
     *
     * @param problem why the node does not work
     * @param crashing whether the problem is unlikely to pass, because a daemon has exited or a pod was displaced
     * @param upToDate matches the components that are healthy with the current flags
     */
    void observe(NodeSpec spec, Optional<String> problem, boolean crashing, Predicate<String> upToDate)
            throws IOException {
        long now = nanos.getAsLong();
        works = problem.isEmpty();
        boolean alarm = reports.snapshot().of(spec.self()).etcd() == EtcdState.ALARM;
        if (works) {
            failingSince = null;
            abandonedAt = null;
        } else if (failingSince == null) {
            failingSince = now;
        }
        if (trial != null) {
            ComponentFlags flags = trial.flags();
            boolean affectedRun = Components.of(spec.self().role()).stream()
                    .filter(component ->
                            !flags.of(component).equals(state.applied().of(component)))
                    .allMatch(upToDate);
            if (alarm && !trial.repair()) {
                revert(flags, "etcd has raised an alarm");
            } else {
                evaluate(trial, works || (trial.repair() && affectedRun), problem, crashing);
            }
        } else if (alarm) {
            lastAlarm = now;
        }
    }

    private void evaluate(Trial before, boolean passing, Optional<String> problem, boolean crashing)
            throws IOException {
        long now = nanos.getAsLong();
        ComponentFlags flags = before.flags();
        long since = passing == before.passing() ? before.since() : now;
        trial = new Trial(flags, before.repair(), before.began(), passing, since);
        boolean keepsCrashing = crashing && now - since >= CRASHING.toNanos();
        if (passing && now - since >= STABLE.toNanos()) {
            save(new State(flags, null, ""));
            trial = null;
        } else if (!passing && (keepsCrashing || now - before.began() >= TIMEOUT.toNanos())) {
            String timeout = "The node did not work within " + TIMEOUT.toMinutes() + " minutes. ";
            revert(flags, (keepsCrashing ? "" : timeout) + problem.orElseThrow());
        }
    }

    private void revert(ComponentFlags flags, String cause) throws IOException {
        save(new State(state.applied(), flags, cause));
        abandonedAt = null;
        trial = null;
        repairs.record("flags", "Reverted the new flags on this node: " + cause);
    }

    private void save(State next) throws IOException {
        file.write(Json.bytes(next));
        state = next;
    }
}
