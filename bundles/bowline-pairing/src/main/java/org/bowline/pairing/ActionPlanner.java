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

/** Tells what an action would change on which host, and what stays. Never waits. */
record ActionPlanner(PairingServices services, LinkEligibility eligibility) {
    private static final String CONTENT_STAYS = "All content stays on every host that has it";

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
        changes.add(new Change(name, "leaves the group, is on its own, and may be linked to another leader"));
        changes.add(new Change("all others", "take " + name + " off the table and trust it no more"));
        if (!self && !services.groups().reachable(member.id())) {
            changes.add(new Change(name, "cannot be told now: it learns of it when it returns"));
        }
        return new ActionPlan(
                Action.UNLINK,
                changes,
                List.of(name + " keeps the content that it holds", "The others and their content stay as they are"),
                self ? eligibility.cannotUnlink() : eligibility.cannotUnlink(member));
    }

    private ActionPlan forget(Member member) {
        String name = member.facts().name();
        return new ActionPlan(
                Action.FORGET,
                List.of(
                        new Change("all hosts", "take " + name + " off the table, trust it no more"),
                        new Change(name, "learns that it is out if it ever returns; it never rejoins by" + " itself")),
                List.of(CONTENT_STAYS),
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
                changes.add(new Change(member.facts().name(), joins(view, groups, member)));
            }
        }
        return new ActionPlan(
                Action.TAKE_OVER,
                changes,
                List.of(
                        CONTENT_STAYS,
                        "All hosts stay linked, as " + self + " knows them now",
                        "What another host alone accepted meanwhile is set aside there, and" + " listed"),
                eligibility.cannotTakeOver());
    }

    private static String joins(GroupView view, GroupsInPresence groups, Member member) {
        Optional<GroupReport> heardGroup = groups.of(member.id());
        if (!groups.reachable(member.id())) {
            return view.voters().contains(member.id())
                    ? "is lost; when it returns it follows, or asks its operator"
                    : "cannot be reached now; it follows when it returns";
        }
        boolean newer = heardGroup
                .filter(there -> there.id().equals(view.id()))
                .filter(there -> there.revision() > view.revision())
                .isPresent();
        return newer ? "follows, and sets aside what it holds newer: taking over there would keep it" : "follows";
    }

    private ActionPlan yielding() {
        GroupView view = eligibility.group();
        String self = services.name();
        String by = view.claim().map(claim -> view.name(claim.by())).orElse("who took over");
        return new ActionPlan(
                Action.YIELD,
                List.of(
                        new Change(self, "leads no more and follows " + by),
                        new Change("its followers", "follow " + by + " too")),
                List.of(CONTENT_STAYS, "What " + self + " alone accepted is set aside here, and listed"),
                view.claim().isPresent()
                        ? Optional.empty()
                        : Optional.of(new Reason(Refusal.NOT_CHALLENGED, "Nobody took it over")));
    }

    private ActionPlan newIdentity() {
        String self = services.name();
        return new ActionPlan(
                Action.NEW_IDENTITY,
                List.of(
                        new Change(
                                self,
                                "gets another key, starts its services again, and is on its own;"
                                        + " users sign in again"),
                        new Change(
                                "all others",
                                "keep the machine with the old key in the table; if there is none,"
                                        + " forget its row there")),
                List.of(self + " keeps its content, settings and users"),
                Optional.empty());
    }

    private ActionPlan stopLeading() {
        String self = services.name();
        return new ActionPlan(
                Action.STOP_LEADING,
                List.of(new Change(self, "generates no tokens any more; the one shown now is dead at" + " once")),
                List.of(CONTENT_STAYS, self + " can be linked to another leader"),
                eligibility.cannotStop());
    }
}
