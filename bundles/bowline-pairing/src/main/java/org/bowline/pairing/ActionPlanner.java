package org.bowline.pairing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupReport;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.ActionPlan;
import org.bowline.api.pairing.ActionPlan.Action;
import org.bowline.api.pairing.ActionPlan.Change;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.PairingServices;

/** Describes what an action would change on each host, and what it would leave unchanged. Never blocks. */
record ActionPlanner(PairingServices services, LinkEligibility eligibility) {
    private static final String CONTENT_UNCHANGED = "Every host keeps its content";

    ActionPlan plan(Action action, Optional<HostId> host) throws RefusedException {
        return switch (action) {
            case UNLINK -> unlink(member(host));
            case FORGET -> forget(member(host));
            case TAKE_OVER -> takeOver();
            case YIELD -> yielding();
            case STOP_LEADING -> stopLeading();
            case NEW_IDENTITY -> newIdentity();
        };
    }

    private Member member(Optional<HostId> host) throws RefusedException {
        return services.member(host.orElse(services.self()));
    }

    private ActionPlan unlink(Member member) {
        boolean self = member.id().equals(services.self());
        String name = member.facts().name();
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(name, "leaves the group, becomes standalone and can be linked to another leader"));
        changes.add(new Change("all others", "remove " + name + " from Linked Edge Hosts and stop trusting it"));
        if (!self && !services.groups().reachable(member.id())) {
            changes.add(new Change(name, "is unreachable and will be notified when it reconnects"));
        }
        return new ActionPlan(
                Action.UNLINK,
                changes,
                List.of(name + " keeps its content", "Other hosts and their content are not affected"),
                self ? eligibility.cannotUnlink() : eligibility.cannotUnlink(member));
    }

    private ActionPlan forget(Member member) {
        String name = member.facts().name();
        return new ActionPlan(
                Action.FORGET,
                List.of(
                        new Change("all hosts", "remove " + name + " from Linked Edge Hosts and stop trusting it"),
                        new Change(name, "becomes standalone if it ever reconnects, and does not rejoin")),
                List.of(CONTENT_UNCHANGED),
                eligibility.cannotForget(member, services.groups()));
    }

    private ActionPlan takeOver() {
        GroupView view = eligibility.group();
        long above = view.claim().map(Takeover::generation).orElse(view.generation());
        String self = services.name();
        GroupsInPresence groups = services.groups();
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(self, "becomes the leader of this group in generation " + (above + 1)));
        for (Member member : view.members()) {
            if (!member.id().equals(view.self())) {
                changes.add(new Change(member.facts().name(), takeoverEffect(view, groups, member)));
            }
        }
        return new ActionPlan(
                Action.TAKE_OVER,
                changes,
                List.of(
                        CONTENT_UNCHANGED,
                        "All hosts currently known to " + self + " stay linked",
                        "Changes that exist only on another host are set aside and listed on that host"),
                eligibility.cannotTakeOver());
    }

    private static String takeoverEffect(GroupView view, GroupsInPresence groups, Member member) {
        Optional<GroupReport> reportedGroup = groups.of(member.id());
        if (!groups.reachable(member.id())) {
            return view.voters().contains(member.id())
                    ? "is lost; when it reconnects, it will become a follower or ask its operator to decide"
                    : "is unreachable and will follow the new leader when it reconnects";
        }
        boolean newer = reportedGroup
                .filter(report -> report.id().equals(view.id()))
                .filter(report -> report.revision() > view.revision())
                .isPresent();
        return newer
                ? "follows the new leader and sets aside its newer changes; to keep them, take over on that host"
                : "follows the new leader";
    }

    private ActionPlan yielding() {
        GroupView view = eligibility.group();
        String self = services.name();
        String by = view.claim().map(claim -> view.name(claim.by())).orElse("the new leader");
        return new ActionPlan(
                Action.YIELD,
                List.of(
                        new Change(self, "stops leading and follows " + by),
                        new Change("its followers", "follow " + by + " too")),
                List.of(CONTENT_UNCHANGED, "Changes that exist only on " + self + " are set aside and listed here"),
                view.claim().isPresent()
                        ? Optional.empty()
                        : Optional.of(new Reason(Refusal.NOT_CHALLENGED, "There has been no takeover")));
    }

    private ActionPlan newIdentity() {
        String self = services.name();
        return new ActionPlan(
                Action.NEW_IDENTITY,
                List.of(
                        new Change(
                                self,
                                "gets a new key, restarts its services and becomes standalone;"
                                        + " users must sign in again"),
                        new Change(
                                "all others",
                                "still list the machine that has the old key; if that machine"
                                        + " no longer exists, forget it on the leader")),
                List.of(self + " keeps its content, settings and users"),
                Optional.empty());
    }

    private ActionPlan stopLeading() {
        String self = services.name();
        return new ActionPlan(
                Action.STOP_LEADING,
                List.of(new Change(self, "stops generating tokens; the current token becomes invalid immediately")),
                List.of(CONTENT_UNCHANGED, self + " can be linked to another leader"),
                eligibility.cannotStop());
    }
}
