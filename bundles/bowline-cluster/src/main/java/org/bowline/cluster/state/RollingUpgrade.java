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
import org.bowline.api.cluster.Cluster.Provider;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.cluster.UpgradeProgress.Step;
import org.bowline.api.identity.HostId;

/** Decides which node of a cluster gets a new version when: the rules alone, without a clock or a thread. */
public final class RollingUpgrade {
    private RollingUpgrade() {}

    /**
     * Begins an upgrade or a rollback, also while another one is under way. A node that was just being upgraded changes
     * at once, since it may be down until it does. So do nodes that have not joined yet.
     */
    public static Cluster begin(Cluster cluster, Provider target, boolean workersFirst, Predicate<HostId> reachable) {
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
        // A version whose upgrade never ended is nothing to go back to.
        Provider previous =
                interrupted.map(host -> cluster.upgrade().previous()).orElse(cluster.provider());
        boolean undoing = target.equals(previous);
        UpgradeProgress progress = new UpgradeProgress(undoing ? null : previous, steps, List.of(), undoing);
        return nextTurn(cluster.with(target, progress), reachable);
    }

    /**
     * Ends the turn of a node that runs the new version, and gives the next one its turn. A node that cannot be reached
     * gets it when it returns. One that is lost in its turn is waited for: the new version may be the reason. One that
     * fails after its turn has the turn again, so the upgrade stops.
     *
     * @param states how the nodes are with what they are to run now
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
                        is.test(host, RoleState.State.RUNNING) || undoing && is.test(host, RoleState.State.FAILED))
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
        return nextTurn(
                cluster.with(
                        cluster.provider(),
                        new UpgradeProgress(cluster.upgrade().previous(), steps, done, undoing)),
                reachable);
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
