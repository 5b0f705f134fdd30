package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.NodeRole;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices members of etcd that belong to no node, for example because a takeover has forgotten that their nodes were
 * added. They count towards the quorum, so the cluster tolerates fewer failures than it seems to. Not thread-safe.
 */
final class StrayMembers {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(StrayMembers.class);

    /** See {@link Etcd#members}. */
    interface Members {
        List<Etcd.Member> list() throws IOException;
    }

    private final Backoff checks;
    private List<String> suspects = List.of(); // peer URLs
    private Optional<String> problem = Optional.empty();

    /** @param nanos a monotonic clock */
    StrayMembers(LongSupplier nanos) {
        checks = new Backoff(nanos, INTERVAL, INTERVAL);
    }

    /**
     * Returns the problem once a member has been without a node for a minute, because this host can learn of a change
     * later than etcd does. Blocks on etcd once a minute, and in every call while there is a problem.
     */
    Optional<String> check(NodeSpec spec, Members members) {
        if (checks.isDue() || problem.isPresent()) {
            checks.pauseFor(INTERVAL);
            try {
                update(spec, members.list());
            } catch (IOException e) {
                LOG.debug("Cannot list the members of etcd", e);
            }
        }
        return problem;
    }

    private void update(NodeSpec spec, List<Etcd.Member> members) {
        List<String> known = spec.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .map(spec::etcdPeerUrl)
                .toList();
        List<Etcd.Member> strays = members.stream()
                .filter(member -> !member.learner() && !known.contains(member.peerUrl()))
                .toList();
        problem = strays.stream()
                .filter(member -> suspects.contains(member.peerUrl()))
                .findFirst()
                .map(member -> "etcd's member " + member.name() + " is not a node, so fewer failures are tolerated."
                        + " Add its host as a control-plane node again");
        suspects = strays.stream().map(Etcd.Member::peerUrl).toList();
    }
}
