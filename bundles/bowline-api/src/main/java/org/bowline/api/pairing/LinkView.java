package org.bowline.api.pairing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;

/**
 * This host's follower status and its link attempts.
 *
 * @param follower whether this host is linked to a leader
 * @param leader the leader; empty unless this host is a follower
 * @param cannotLink why "Link this device to another" is disabled; empty if it is allowed
 * @param cannotUnlink why "Unlink" is disabled; empty if it is allowed
 * @param leaderLostSeconds how long the leader has been unreachable; empty if it is reachable or this host is not a
 *     follower
 * @param last the current or most recent link attempt; empty if there has been none since the agent started
 * @param operations up to 20 link attempts since the agent started, newest first
 */
public record LinkView(
        boolean follower,
        Optional<HostId> leader,
        Optional<Reason> cannotLink,
        Optional<Reason> cannotUnlink,
        Optional<Long> leaderLostSeconds,
        Optional<Operation> last,
        List<Operation> operations) {
    public LinkView {
        operations = List.copyOf(operations);
    }

    /**
     * A link attempt, as seen by the joining host.
     *
     * @param id the operation id
     * @param leader the leader's name, or its address until the name is known
     * @param status the current status
     * @param steps the steps, in order
     * @param reason why the link failed; empty if it has not failed
     */
    public record Operation(String id, String leader, Status status, List<Step> steps, Optional<Reason> reason) {
        public Operation {
            steps = List.copyOf(steps);
        }
    }

    /**
     * One step of a link attempt.
     *
     * @param title a description of the step
     * @param status the current status
     * @param at when the step reached this status, according to this host's clock
     */
    public record Step(String title, Status status, Instant at) {}
}
