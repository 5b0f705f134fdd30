package org.bowline.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.jspecify.annotations.Nullable;

/**
 * This host's group and its role in that group, stored as one JSON object in {@code group/current}.
 *
 * <pre>{@code
 * {"format":1,"group":"k3x7…","generation":1,"voter":false,"voters":["aaaa…"],"link":12,
 *  "members":[{"id":"aaaa…","key":"…","facts":{…},"link":1}],
 *  "origin":{…},"left":["a4c2…"],"challenge":{…}}
 * }</pre>
 *
 * @param format the file format version, currently 1
 * @param group the group id: 16 random base32 characters
 * @param generation starts at 1 and increases with every takeover
 * @param voter whether this host is a voter
 * @param voters the last known voters
 * @param link this host's link number; 0 before its first entry
 * @param members the last known members, shown until the group state has been loaded
 * @param origin the takeover that created this group; null if there was none or it is unknown
 * @param left the groups that this host left because they were taken over, oldest first
 * @param challenge a takeover of this group that this voter has not accepted; null if there is none
 */
record CurrentGroup(
        int format,
        String group,
        long generation,
        boolean voter,
        Set<HostId> voters,
        long link,
        List<Member> members,
        @Nullable Takeover origin,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> left,
        @Nullable Takeover challenge) {
    static final int FORMAT = 1;

    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int ID_LENGTH = 16;

    CurrentGroup {
        voters = Collections.unmodifiableSet(new TreeSet<>(voters));
        members = List.copyOf(members);
        left = List.copyOf(Objects.requireNonNullElse(left, List.of())); // omitted from the JSON when empty
        if (format != FORMAT) {
            throw new IllegalArgumentException("group/current has unsupported format " + format);
        }
        if (!isId(group)) {
            throw new IllegalArgumentException("not a group id: " + group);
        }
    }

    /** Whether the string is a valid group id. */
    static boolean isId(String group) {
        return group.matches("[a-z2-7]{16}");
    }

    /** Generates a random group id. */
    static String newId() {
        StringBuilder id = new StringBuilder();
        new SecureRandom().ints(ID_LENGTH, 0, ALPHABET.length()).forEach(letter -> id.append(ALPHABET.charAt(letter)));
        return id.toString();
    }

    /** Creates a new group with the given host as its only member. */
    static CurrentGroup founded(Member self) {
        return new CurrentGroup(FORMAT, newId(), 1, true, Set.of(self.id()), 0, List.of(self), null, List.of(), null);
    }

    /** Returns the group that this host has been invited to join as a follower. */
    static CurrentGroup following(Invitation invitation) {
        return new CurrentGroup(
                FORMAT,
                invitation.groupId(),
                invitation.generation(),
                false,
                invitation.voters(),
                invitation.link(),
                invitation.members(),
                null,
                List.of(),
                null);
    }

    /** Returns the group that this host moves to as a result of the takeover. */
    CurrentGroup succeededBy(Takeover takeover, long newLink, List<Member> newMembers, HostId self) {
        List<String> all = new ArrayList<>(left);
        all.add(group);
        return new CurrentGroup(
                FORMAT,
                takeover.group(),
                takeover.generation(),
                takeover.by().equals(self),
                Set.of(takeover.by()),
                newLink,
                newMembers,
                takeover,
                all,
                null);
    }

    /** Returns a placeholder state with revision 0, which is shown until the real state is available. */
    GroupState seed() {
        GroupState seed = GroupState.EMPTY;
        for (Member member : members) {
            seed = seed.withMember(member);
        }
        return seed;
    }

    /** Whether the host is a member or a voter of this group. */
    boolean knows(HostId host) {
        return voters.contains(host)
                || members.stream().anyMatch(member -> member.id().equals(host));
    }

    /**
     * Returns the hosts that receive heartbeats directly from the voter: the other voters or, if there are none, all
     * other members.
     */
    Set<HostId> listeners(HostId voter) {
        Set<HostId> others = new TreeSet<>(voters);
        if (voters.size() <= 1) {
            members.forEach(member -> others.add(member.id()));
        }
        others.remove(voter);
        return others;
    }

    /** Whether this group replaced the given group through a takeover. */
    boolean hasRetired(String other) {
        return origin != null
                && (left.contains(other)
                        || origin.ancestors().stream().anyMatch(a -> a.group().equals(other)));
    }

    /** Returns a copy with a different role for this host. */
    CurrentGroup as(boolean newVoter, Set<HostId> newVoters) {
        return new CurrentGroup(
                format,
                group,
                generation,
                newVoter,
                newVoters,
                link,
                members,
                origin,
                left,
                newVoter ? challenge : null);
    }

    /** Returns a copy with updated membership details. */
    CurrentGroup withMembership(
            Set<HostId> newVoters, long newLink, List<Member> newMembers, @Nullable Takeover newOrigin) {
        return new CurrentGroup(
                format, group, generation, voter, newVoters, newLink, newMembers, newOrigin, left, challenge);
    }

    /** Returns a copy with the given challenge; null clears the challenge. */
    CurrentGroup challengedBy(@Nullable Takeover takeover) {
        return new CurrentGroup(format, group, generation, voter, voters, link, members, origin, left, takeover);
    }
}
