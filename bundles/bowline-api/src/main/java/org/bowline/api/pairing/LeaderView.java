package org.bowline.api.pairing;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;

/**
 * This host's leader status and the related actions that are available.
 *
 * @param leading whether this host is a leader
 * @param token the current token; present on a leader unless blocked by {@code cannotStart} or {@code challenge}
 * @param cannotStart why "Generate token" is disabled; empty if it is allowed
 * @param cannotStop why "Stop token generation" is disabled; empty if it is allowed
 * @param cannotTakeOver why "Take over" is disabled; empty if it is allowed
 * @param challenge a takeover of this group by another host; empty if there is none
 * @param joining the hosts that are linking to this leader, or that finished linking in the last few minutes
 */
public record LeaderView(
        boolean leading,
        Optional<TokenView> token,
        Optional<Reason> cannotStart,
        Optional<Reason> cannotStop,
        Optional<Reason> cannotTakeOver,
        Optional<Challenge> challenge,
        List<Joining> joining) {
    public LeaderView {
        joining = List.copyOf(joining);
    }

    /**
     * A link attempt, as seen by the leader.
     *
     * @param host the id of the joining host
     * @param name the name that the joining host reported
     * @param address the joining host's IP address
     * @param status the status of the link; pending if the host has only requested a preview
     * @param checks the results of the pre-flight checks on both hosts
     * @param reason why the link failed; empty if it has not failed
     */
    public record Joining(
            HostId host,
            String name,
            String address,
            Status status,
            List<LinkPreview.Check> checks,
            Optional<Reason> reason) {
        public Joining {
            checks = List.copyOf(checks);
        }
    }

    /**
     * A takeover of the group that this host leads. This host follows the takeover automatically only if it was down
     * and most members already follow the new leader. Otherwise an operator decides. Until then, {@code cannotStart}
     * shows whether this host refuses changes.
     *
     * @param by the id of the host that took over
     * @param name the name of that host
     * @param address the last known address of that host
     * @param generation the generation of the new group
     * @param following the number of members that report following the new leader
     * @param members the number of members, excluding this host
     */
    public record Challenge(HostId by, String name, String address, long generation, int following, int members) {}
}
