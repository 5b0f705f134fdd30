package org.bowline.api.group;

import java.util.List;
import java.util.Set;
import org.bowline.api.identity.HostId;

/**
 * The data that a host needs to become a follower. A leader creates it after admitting the host, and the pairing module
 * delivers it.
 *
 * @param groupId the id of the group to join
 * @param generation the generation of that group
 * @param link the joining host's link number
 * @param voters the hosts from which the joining host can receive the feed
 * @param members all members at that revision, including the joining host
 */
public record Invitation(String groupId, long generation, long link, Set<HostId> voters, List<Member> members) {
    public Invitation {
        voters = Set.copyOf(voters);
        members = List.copyOf(members);
        if (link < 1 || generation < 1 || voters.isEmpty()) {
            throw new IllegalArgumentException("an invitation requires a link number, a generation and voters");
        }
    }
}
