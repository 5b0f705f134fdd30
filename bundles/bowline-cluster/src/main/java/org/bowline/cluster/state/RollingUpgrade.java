package org.bowline.cluster.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.cluster.UpgradeProgress.Step;
import org.bowline.api.identity.HostId;

/** Decides when each node of a cluster is upgraded. Pure logic, with no clock or threads. */
public final class RollingUpgrade {
    private RollingUpgrade() {}

    /**
     * Starts an upgrade or a rollback, even if another is in progress. A node that is in the middle of an upgrade
     * switches to the target version immediately, because it may be down until it does. Nodes that have not joined yet
     * also switch immediately.
     */
    public static Cluster begin(
            Cluster cluster, Cluster.Provider target, boolean workersFirst, Predicate<HostId> reachable) {
        Optional<HostId> interrupted = cluster.upgrading();
        List<Step> steps = new ArrayList<>();
        interrupted.filter(reachable).ifPresent(host -> steps.add(new Step(host, target)));
        cluster.nodes().stream()
                .filter(node -> node.stage() == Stage.JOINED || node.stage() == Stage.LEAVING)
                .filter(node -> !interrupted.equals(Optional.of(node.host())))
                .sorted(Comparator.comparing(node -> (node.role() == NodeRole.WORKER) != workersFirst))
                .map(node -> new Step(node.host(), cluster.providerOf(node.host())))
                .filter(step -> !step.version().equals(target))
                .forEach(steps::add);
        // Never roll back to a version whose upgrade did not finish.
        Cluster.Provider previous =
                interrupted.map(host -> cluster.upgrade().previous()).orElse(cluster.provider());
        boolean undoing = target.equals(previous);
        UpgradeProgress progress = undoing
                ? UpgradeProgress.NONE.with(steps, List.of(), true)
                : new UpgradeProgress(previous, steps, List.of(), false);
        return nextTurn(cluster.with(target, progress), reachable);
    }

    /**
     * Moves on to the next node once the current one is running the new version. An unreachable node is upgraded when
     * it reconnects. The upgrade pauses if a node becomes unreachable during its turn or fails afterwards, because the
     * new version may be the cause.
     *
     * @param states returns the state of each node's current assignment
     */
    public static Cluster advance(
            Cluster cluster, Function<Node, Optional<RoleState.State>> states, Predicate<HostId> reachable) {
        BiPredicate<HostId, RoleState.State> is = (host, state) ->
                reachable.test(host) && cluster.node(host).flatMap(states).equals(Optional.of(state));
        List<Step> steps = new ArrayList<>(cluster.upgrade().steps());
        List<HostId> done = new ArrayList<>(cluster.upgrade().done());
        boolean undoing = cluster.upgrade().undoing();
        cluster.upgrading()
                .filter(host ->
                        is.test(host, RoleState.State.RUNNING) || (undoing && is.test(host, RoleState.State.FAILED)))
                .ifPresent(host -> {
                    steps.removeIf(step -> step.host().equals(host));
                    done.add(host);
                });
        for (HostId host : cluster.upgrade().done()) {
            if (!undoing && is.test(host, RoleState.State.FAILED)) {
                done.remove(host);
                steps.add(0, new Step(host, cluster.provider()));
            }
        }
        return nextTurn(cluster.with(cluster.provider(), cluster.upgrade().with(steps, done, undoing)), reachable);
    }

    private static Cluster nextTurn(Cluster cluster, Predicate<HostId> reachable) {
        if (cluster.upgrading().isPresent()) {
            return cluster;
        }
        List<Step> steps = new ArrayList<>(cluster.upgrade().steps());
        steps.stream()
                .filter(step -> reachable.test(step.host()))
                .filter(step -> cluster.node(step.host()).orElseThrow().stage() == Stage.JOINED)
                .findFirst()
                .ifPresent(step -> steps.set(steps.indexOf(step), new Step(step.host(), cluster.provider())));
        return cluster.with(cluster.provider(), cluster.upgrade().with(steps));
    }
}
