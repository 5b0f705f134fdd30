package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;

/**
 * The group's cluster as this host knows it, and what can be made of its hosts.
 *
 * @param cluster the one there is; empty if there is none
 * @param hosts every linked host that has no role, with why it could not get one now
 * @param providers what a new cluster could run
 * @param cannotCreate why Create cluster is disabled here; empty if it is allowed
 * @param cannotChange why nodes cannot be added or removed here; empty if they can
 * @param cannotDelete why Delete is disabled here; empty if it is allowed
 */
public record ClusterView(
        Optional<Running> cluster,
        List<Candidate> hosts,
        List<Choice> providers,
        Optional<Reason> cannotCreate,
        Optional<Reason> cannotChange,
        Optional<Reason> cannotDelete) {
    public ClusterView {
        hosts = List.copyOf(hosts);
        providers = List.copyOf(providers);
    }

    /**
     * Whether no node comes, goes, starts or is upgraded any more. One that cannot be reached is not waited for, unless
     * it has its turn in an upgrade.
     */
    public boolean rests() {
        return cluster.stream().allMatch(Running::rests) && hosts.stream().noneMatch(Candidate::leaves);
    }

    /**
     * A cluster.
     *
     * @param state how far it is
     * @param provider title of what its roles run
     * @param driver name of what runs it
     * @param content the content bundle that it runs; empty if it needs none
     * @param previous title of the version to which a rollback goes; empty if there is none
     * @param by the host that created it, or that deletes it
     * @param warning what its number of control-plane nodes costs; empty if that is odd
     */
    public record Running(
            String id,
            String name,
            State state,
            String provider,
            String driver,
            Optional<Digest> content,
            Optional<String> previous,
            HostId by,
            Instant since,
            String warning,
            List<Node> nodes) {
        public Running {
            nodes = List.copyOf(nodes);
        }

        private boolean rests() {
            return state == State.UPGRADE_STOPPED
                    || state == State.RUNNING && nodes.stream().noneMatch(node -> node.state() == NodeState.STARTING);
        }
    }

    /** How far a cluster is. */
    public enum State {
        /** Its first nodes come up. */
        @JsonProperty("forming")
        FORMING,
        /** All nodes have joined. */
        @JsonProperty("running")
        RUNNING,
        /** Nodes come or go. */
        @JsonProperty("scaling")
        SCALING,
        /** Its nodes change to another version. */
        @JsonProperty("upgrading")
        UPGRADING,
        /** The new version does not run on one node; the others wait until it does, or for another version. */
        @JsonProperty("upgrade-stopped")
        UPGRADE_STOPPED,
        /** Its hosts go back to Ready. */
        @JsonProperty("deleting")
        DELETING
    }

    /**
     * A node of the cluster.
     *
     * @param host its id
     * @param name what people call the host
     * @param address at which the others reach it
     * @param role what it is
     * @param state how it is
     * @param reason why it does not run; empty if it does
     * @param fix what to do about it; empty if nothing has to be done
     * @param facts what its role publishes
     * @param outdated title of the version that it runs until its turn in an upgrade; empty if it has the cluster's
     * @param deciding whether it takes part in decisions already: control-plane nodes do
     * @param cannotRemove why it cannot be scaled down here; empty if it can
     */
    public record Node(
            HostId host,
            String name,
            String address,
            NodeRole role,
            NodeState state,
            String reason,
            String fix,
            Map<String, String> facts,
            Optional<String> outdated,
            boolean deciding,
            Optional<Reason> cannotRemove) {
        public Node {
            facts = Map.copyOf(facts);
        }
    }

    /** How a node is. */
    public enum NodeState {
        /** Others join before it. */
        @JsonProperty("waiting")
        WAITING,
        /** It starts what its role runs. */
        @JsonProperty("joining")
        JOINING,
        /** It has joined before, and starts what its role runs again. */
        @JsonProperty("starting")
        STARTING,
        /** It changes to the cluster's version. */
        @JsonProperty("upgrading")
        UPGRADING,
        /** Its role runs. */
        @JsonProperty("running")
        RUNNING,
        /** Its role does not run. */
        @JsonProperty("failed")
        FAILED,
        /** It cannot be reached. */
        @JsonProperty("away")
        AWAY,
        /** It goes back to Ready. */
        @JsonProperty("leaving")
        LEAVING
    }

    /**
     * A host that could get a role.
     *
     * @param host its id
     * @param name what people call it
     * @param address at which the others reach it
     * @param self whether it is this host, which has to be a control-plane node of a new cluster
     * @param unfit why it cannot get one now; empty if it can
     */
    public record Candidate(HostId host, String name, String address, boolean self, Optional<Reason> unfit) {
        /** Whether it still ends its part of a cluster. */
        boolean leaves() {
            return unfit.filter(reason -> reason.refusal() == Refusal.IN_USE).isPresent();
        }
    }

    /**
     * Something that roles can run.
     *
     * @param driver name of its {@link RoleDriver}
     * @param content the content bundle; empty if the driver needs none
     * @param title for people
     * @param unfit why it cannot be run; empty if it can
     */
    public record Choice(String driver, Optional<Digest> content, String title, Optional<Reason> unfit) {}
}
