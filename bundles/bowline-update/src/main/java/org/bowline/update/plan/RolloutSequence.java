package org.bowline.update.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;

/**
 * Determines the order in which hosts are updated. The hosts chosen by the user go first. If none were chosen, a single
 * canary goes first, preferably a healthy follower. The remaining followers form one wave. The leaders are then updated
 * one at a time, with the Raft leader last.
 */
public final class RolloutSequence {
    private RolloutSequence() {}

    /** A host and the wave in which it is updated. */
    public record Slot(HostId host, String name, int wave) {}

    /**
     * @param healthy tests whether a host is reachable and healthy
     * @param first the hosts that the user chose to update first; may be empty
     */
    public static List<Slot> of(GroupView view, Predicate<HostId> healthy, Set<HostId> first) {
        List<Member> order = new ArrayList<>(view.members());
        order.sort(Comparator.comparingInt((Member member) -> rank(view, member.id()))
                .thenComparing(member -> !healthy.test(member.id()))
                .thenComparing(member -> member.facts().name())
                .thenComparing(Member::id));
        List<Member> canaries = first.isEmpty()
                ? List.of(order.stream()
                        .filter(member -> healthy.test(member.id()))
                        .findFirst()
                        .orElse(order.get(0)))
                : order.stream().filter(member -> first.contains(member.id())).toList();
        List<Slot> slots = new ArrayList<>();
        canaries.forEach(
                member -> slots.add(new Slot(member.id(), member.facts().name(), 0)));
        order.removeAll(canaries);
        int wave = 0;
        boolean followers = false;
        for (Member member : order) {
            boolean voter = view.voters().contains(member.id());
            if (voter || !followers) {
                wave++;
            }
            followers = !voter;
            slots.add(new Slot(member.id(), member.facts().name(), wave));
        }
        return List.copyOf(slots);
    }

    private static int rank(GroupView view, HostId host) {
        if (!view.voters().contains(host)) {
            return 0;
        }
        boolean raftLeader = view.leader().filter(host::equals).isPresent();
        return raftLeader ? 2 : 1;
    }
}
