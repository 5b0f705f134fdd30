package org.bowline.cluster.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.state.ClusterSlices.Snapshot;

/** Plans key rotations, and the part of a removal that concerns what a stolen host has on its disk. */
public record KeyPlans(Snapshot snapshot, ClusterChangeChecks checks, RoleDrivers drivers) {
    public static final RefusalType UNSUPPORTED = RefusalType.of(
            "key-rotation-unsupported",
            409,
            "The cluster cannot rotate its keys",
            "To get a new cluster secret, delete the cluster and create it again.");
    public static final RefusalType BUSY = RefusalType.of(
            "cluster-busy",
            409,
            "Another change of the cluster has not finished",
            "Wait until cluster:status shows that it has finished, or remove the node that it is waiting for.");
    public static final RefusalType NEEDED_FOR_QUORUM = RefusalType.of(
            "stolen-host-needed",
            409,
            "The group has no quorum without the stolen host",
            "Start the other control-plane nodes. If there are none, disconnect the stolen host, recover the cluster on this host, and try again.");

    /**
     * Refuses the changes that restart nodes while a rotation does. An upgrade that delays a rotation may continue, and
     * a failed node may be restarted, because the rotation may be waiting for it.
     */
    Optional<Reason> conflict(Cluster cluster, ClusterChange change) {
        boolean rotating = cluster.rotation().running()
                || (cluster.rotation().requested() && cluster.upgrading().isEmpty());
        boolean allowed = change instanceof ClusterChange.Add
                || change instanceof ClusterChange.Departure
                || (change instanceof ClusterChange.Restart restart && checks.hasFailed(cluster, restart.node()));
        return rotating && !allowed
                ? Optional.of(new Reason(BUSY, "The keys of " + cluster.name() + " are being rotated"))
                : Optional.empty();
    }

    Plan rotation(Cluster cluster) throws RefusedException {
        Plan.Builder plan = Plan.titled("");
        Optional<Plan> keys = driverPlan(cluster);
        if (keys.isEmpty()) {
            return plan.refuse(new Reason(
                            UNSUPPORTED, "The " + cluster.provider().driver() + " driver cannot rotate keys"))
                    .build();
        }
        if (!cluster.rotation().running()) {
            unfinishedChange(cluster).ifPresent(change -> plan.refuse(new Reason(BUSY, change)));
        }
        plan.change("The cluster secret", "is replaced").include(keys.get());
        for (Node node : cluster.nodes()) {
            if (!checks.reachable(node.host())) {
                plan.warning(
                        snapshot.name(node.host())
                                + " is unreachable, and gets the new keys when it reconnects. If it was stolen, remove it as stolen instead");
            }
        }
        return plan.stays("Every node keeps its data and its role")
                .warning(
                        "Each host keeps its own key. Someone with a copy of its disk or of its backup can still pose as that host until you remove it as stolen")
                .warning("A rotation cannot be cancelled")
                .build();
    }

    private Optional<Plan> driverPlan(Cluster cluster) throws RefusedException {
        return drivers.get(cluster.provider().driver()).planKeyRotation();
    }

    private Optional<String> unfinishedChange(Cluster cluster) {
        if (cluster.upgrading().isPresent()) {
            return Optional.of("The upgrade to " + cluster.provider().title() + " has not finished");
        }
        for (Node node : cluster.nodes()) {
            if (node.role() == NodeRole.WORKER) {
                continue; // a worker only delays the rotation, and must not be able to prevent it
            }
            if (node.stage() != Stage.JOINED) {
                return Optional.of(snapshot.name(node.host())
                        + (node.stage() == Stage.LEAVING ? " is still leaving" : " is still joining"));
            }
            if (checks.isStarting(cluster, node)) {
                return Optional.of(snapshot.name(node.host()) + " is starting, or is applying new parameters");
            }
        }
        return Optional.empty();
    }

    StolenHost stolenHost(Cluster cluster, HostId host) throws RefusedException {
        return new StolenHost(
                host, snapshot.name(host), cluster.id(), driverPlan(cluster).isPresent());
    }

    /** Only the loss of the quorum refuses this plan, because nothing else should delay the unlink. */
    Plan theft(Cluster cluster, StolenHost stolen) throws RefusedException {
        Plan.Builder plan = Plan.titled("").basedOn(stolen.host().value());
        cannotUnlink(stolen).ifPresent(reason -> plan.missing(stolen.name(), reason));
        plan.change(
                stolen.name(),
                "is unlinked immediately without being contacted, and can never be linked again with its key. You cannot cancel this");
        plan.change("All join tokens", "are revoked");
        Optional<Plan> keys = driverPlan(cluster);
        if (keys.isPresent()) {
            boolean isNode = cluster.node(stolen.host()).isPresent();
            String when = isNode ? " after " + stolen.name() + " has left the cluster" : "";
            plan.change("The cluster secret", "is replaced" + when);
            plan.changes(keys.get().changes());
            keys.get().warnings().forEach(plan::warning);
            keys.get()
                    .missing()
                    .forEach(one -> plan.warning(
                            "The key rotation may have to wait: " + one.reason().detail()));
            if (cluster.upgrading().isPresent()) {
                plan.warning("The keys are rotated only after the upgrade has finished or has been rolled back");
            }
        }
        for (Member member : snapshot.view().members()) {
            if (!member.id().equals(stolen.host()) && !checks.reachable(member.id())) {
                plan.warning("%s is unreachable, and trusts %s until it reconnects"
                        .formatted(member.facts().name(), stolen.name()));
            }
        }
        plan.section("What you must do yourself");
        manualSteps(cluster, List.of(stolen)).forEach(step -> plan.change("", step));
        return plan.build();
    }

    private Optional<Reason> cannotUnlink(StolenHost stolen) {
        GroupView view = snapshot.view();
        if (stolen.host().equals(view.self())) {
            return Optional.of(new Reason(
                    Refusal.USE_THE_LEADER, "A host cannot remove itself as stolen. Use another control-plane node"));
        }
        if (view.member(stolen.host()).isEmpty()) {
            return Optional.of(new Reason(
                    Refusal.HOST_UNKNOWN,
                    stolen.name()
                            + " is not linked. If it once was, run cluster:rotate-keys and revoke the join tokens"));
        }
        // Raft removes a voter only with a quorum of the old voters, and an unlinked host cannot vote.
        long others = view.voters().stream()
                .filter(voter -> !voter.equals(stolen.host()) && checks.reachable(voter))
                .count();
        if (2 * others <= view.voters().size()) {
            return Optional.of(new Reason(
                    NEEDED_FOR_QUORUM,
                    "Without %s, only %d of %d voters would be reachable"
                            .formatted(stolen.name(), others, view.voters().size())));
        }
        return Optional.empty();
    }

    /** Lists what Bowline cannot change after the theft of these hosts. */
    public static List<String> manualSteps(Cluster cluster, List<StolenHost> stolen) {
        if (stolen.isEmpty()) {
            return List.of();
        }
        String hosts = stolen.stream().map(StolenHost::name).sorted().collect(Collectors.joining(", "));
        List<String> keySteps = keySteps(cluster, stolen);
        String keys = keySteps.isEmpty() ? "" : "can use the cluster's keys until they are replaced, and ";
        List<String> steps = new ArrayList<>();
        steps.add("Disconnect " + hosts + " from the network. A connected host " + keys
                + "can keep the site's addresses");
        steps.addAll(keySteps);
        steps.addAll(List.of(
                "Change the passwords, tokens and keys of your applications, including those in Kubernetes Secrets. Treat their data as disclosed",
                "Change the passwords of the site's users, and any that were also used on " + hosts
                        + ". The disk has their hashes",
                "Change the secret settings, such as the proxy's password and the token for alerts",
                "Revoke any certificate or other credential that you installed on " + hosts
                        + ", such as the Local UI's certificate",
                "Create new join tokens if you use them, and make a new site backup"));
        return steps;
    }

    /** A cluster that was bootstrapped again after a theft has keys that the stolen host never saw. */
    private static List<String> keySteps(Cluster cluster, List<StolenHost> stolen) {
        List<StolenHost> withKeys = stolen.stream()
                .filter(host -> host.cluster().equals(cluster.id()))
                .toList();
        if (withKeys.isEmpty()) {
            return List.of();
        }
        if (!withKeys.stream().allMatch(StolenHost::rotated)) {
            return List.of(
                    "If a stolen host has ever been a node, delete the cluster after the other steps and create it again. Its driver cannot rotate keys, so the stolen cluster secret stays valid");
        }
        return List.of(
                "After the key rotation, import the site's new CA on your computers, and remove the old one there",
                "After the key rotation, create new kubeconfigs, and restart the pods that use the Kubernetes API");
    }
}
