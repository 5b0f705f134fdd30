package org.bowline.api.pairing;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * The effects of linking with a token, shown before the user confirms. A preview neither uses up the token nor changes
 * anything.
 *
 * @param leader the id of the host that generated the token
 * @param leaderName the leader's name
 * @param leaderAddress the address at which the leader responded
 * @param groupId the id of the group that this host would join
 * @param members the current number of hosts in that group
 * @param left the time until the token expires, according to the leader's clock
 * @param checks the pre-flight checks, in the order in which they are run
 * @param brings descriptions of what this host would add to the group, one per line
 * @param givesWay descriptions of the local data that the group's data would override, one per line
 */
public record LinkPreview(
        HostId leader,
        String leaderName,
        String leaderAddress,
        String groupId,
        int members,
        @JsonIgnore Duration left,
        List<Check> checks,
        List<String> brings,
        List<String> givesWay) {
    public LinkPreview {
        checks = List.copyOf(checks);
        brings = List.copyOf(brings);
        givesWay = List.copyOf(givesWay);
    }

    /** Returns the number of seconds until the token expires. */
    @JsonProperty
    public double leftSeconds() {
        return left.toMillis() / 1000.0;
    }

    /** Returns whether all checks passed. */
    @JsonProperty
    public boolean passed() {
        return checks.stream().allMatch(check -> check.failed().isEmpty());
    }

    /**
     * The result of one pre-flight check.
     *
     * @param title the name of the check, such as {@code Same deployment mode}
     * @param detail the values that were found
     * @param failed why the check failed; empty if it passed
     */
    public record Check(String title, String detail, Optional<Reason> failed) {}
}
