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
 * The order of hosts: the chosen ones, or else one canary, a follower that is well if there is one; all other followers
 * together; then the leaders one by one, the one that orders changes now the very last.
 */
public final class RolloutSequence {
    private RolloutSequence() {}

    /** A host and its wave. */
    public record Slot(HostId host, String name, int wave) {}

    /**
     * @param well whether a host can be reached and does not complain
     * @param first the hosts that a person has chosen to go first; may be empty
     */
    public static List<Slot> of(GroupView view, Predicate<HostId> well, Set<HostId> first) {
        List<Member> order = new ArrayList<>(view.members());
        order.sort(Comparator.comparing((Member member) -> rank(view, member.id()))
                .thenComparing(member -> !well.test(member.id()))
                .thenComparing(member -> member.facts().name())
                .thenComparing(Member::id));
        List<Member> canaries = first.isEmpty()
                ? List.of(order.stream()
                        .filter(member -> well.test(member.id()))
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
        boolean decides = view.leader().filter(host::equals).isPresent();
        return decides ? 2 : 1;
    }
}
