package org.bowline.pairing.membership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;

/**
 * A notice that this host has left a group. It is sent to current and potential voters until one acknowledges it. It
 * cannot be forged, because the channel's handshake authenticates this host's key.
 *
 * @param group the id of the group
 * @param link this host's link number, so that the notice cannot affect a later link to the same group
 * @param hosts the hosts that the notice can be sent to
 */
public record LeaveNotice(String group, long link, List<Target> hosts) {
    private static final int MAX_TARGETS = 20;

    /** A recipient and its endpoints. */
    public record Target(HostId id, List<Endpoint> endpoints) {
        public Target {
            endpoints = List.copyOf(endpoints);
        }
    }

    public LeaveNotice {
        hosts = List.copyOf(hosts);
    }

    /** Creates a notice for the group that this host currently follows. */
    public static LeaveNotice to(GroupView view) {
        long link = view.member(view.self()).map(Member::link).orElse(0L);
        return new LeaveNotice(view.id(), link, targets(view.voters(), view.members(), view.self()));
    }

    /** Creates a notice for a group that admitted this host but that the host will not join after all. */
    public static LeaveNotice to(Invitation invitation, HostId self) {
        return new LeaveNotice(
                invitation.groupId(), invitation.link(), targets(invitation.voters(), invitation.members(), self));
    }

    /** Lists the voters first, and then other members, which may be voters by the time the notice is delivered. */
    private static List<Target> targets(Collection<HostId> voters, List<Member> members, HostId self) {
        List<Member> others = new ArrayList<>(members);
        others.removeIf(member -> member.id().equals(self));
        Collections.shuffle(others);
        return others.stream()
                .sorted(Comparator.comparing(member -> !voters.contains(member.id())))
                .limit(MAX_TARGETS)
                .map(member -> new Target(member.id(), member.facts().endpoints()))
                .toList();
    }

    /** Whether this notice applies to the membership in the given view. */
    boolean appliesTo(GroupView view) {
        return !view.voter()
                && view.id().equals(group)
                && view.member(view.self()).filter(self -> self.link() != link).isEmpty();
    }
}
