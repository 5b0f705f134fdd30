package org.bowline.pairing;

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
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.pairing.Pairing.Action;
import org.bowline.api.plan.Plan;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.PairingServices;

/** Describes what an action would change on each host, and what it would leave unchanged. Never blocks. */
record ActionPlanner(PairingServices services, LinkEligibility eligibility, List<LinkParticipant> participants) {
    private static final String CONTENT_UNCHANGED = "Every host keeps its content";

    Plan plan(Action action, Optional<HostId> host) throws RefusedException {
        return switch (action) {
            case UNLINK -> unlink(member(host), host.isEmpty());
            case FORGET -> forget(member(host));
            case TAKE_OVER -> takeOver();
            case YIELD -> yielding(eligibility.group());
            case STOP_LEADING -> stopLeading();
            case NEW_IDENTITY -> newIdentity();
        };
    }

    private Member member(Optional<HostId> host) throws RefusedException {
        return services.member(host.orElse(services.self()));
    }

    /** @param self whether this host leaves, as opposed to a leader removing the member */
    private Plan unlink(Member member, boolean self) {
        String name = member.facts().name();
        Plan.Builder plan = Plan.titled("Unlink " + name)
                .change(name, "leaves the group, becomes standalone and can be linked to another leader")
                .change("all others", "remove " + name + " from Linked Edge Hosts and stop trusting it")
                .stays(name + " keeps its content")
                .stays("Other hosts and their content are not affected")
                .basedOn(member.id().value(), String.valueOf(member.link()));
        if (!self && !services.groups().reachable(member.id())) {
            plan.change(name, "is unreachable and will be notified when it reconnects");
        }
        Optional<Reason> refused = self ? eligibility.cannotUnlink() : eligibility.cannotUnlink(member);
        refused.ifPresent(plan::refuse);
        addWarnings(plan, member);
        return plan.build();
    }

    private Plan forget(Member member) {
        String name = member.facts().name();
        Plan.Builder plan = Plan.titled("Forget " + name)
                .change("all hosts", "remove " + name + " from Linked Edge Hosts and stop trusting it")
                .change(name, "becomes standalone if it ever reconnects, and does not rejoin")
                .stays(CONTENT_UNCHANGED)
                .basedOn(member.id().value(), String.valueOf(member.link()));
        eligibility.cannotForget(member, services.groups()).ifPresent(plan::refuse);
        addWarnings(plan, member);
        return plan.build();
    }

    private void addWarnings(Plan.Builder plan, Member leaving) {
        for (LinkParticipant participant : participants) {
            participant.unlinkWarnings(leaving.id()).forEach(plan::warning);
        }
    }

    private Plan takeOver() {
        GroupView view = eligibility.group();
        long above = view.claim().map(Takeover::generation).orElse(view.generation());
        String self = services.name();
        GroupsInPresence groups = services.groups();
        Plan.Builder plan = Plan.titled("Take over the group");
        plan.change(self, "becomes the leader of this group in generation " + (above + 1));
        for (Member member : view.members()) {
            if (!member.id().equals(view.self())) {
                plan.change(member.facts().name(), takeoverEffect(view, groups, member));
            }
        }
        eligibility.cannotTakeOver().ifPresent(plan::refuse);
        if (eligibility.usage().cluster().isPresent()) {
            plan.warning("If a host in this list was removed as stolen while " + self
                    + " was off, remove it as stolen again afterwards");
        }
        if (eligibility
                .usage()
                .cluster()
                .filter(cluster -> cluster.provider().driver().equals("kubernetes"))
                .isPresent()) {
            plan.stays("No volume is erased")
                    .warning(
                            "If " + self
                                    + " has missed a move or a restore of a volume, its claim may be unavailable or return to the earlier volume. Check volume:list afterwards");
        }
        return plan.stays(CONTENT_UNCHANGED)
                .stays("All hosts currently known to " + self + " stay linked")
                .stays("Changes that exist only on another host are set aside and listed on that host")
                .build();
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

    Plan yielding(GroupView view) {
        String self = services.name();
        String by = view.claim().map(claim -> view.name(claim.by())).orElse("the new leader");
        Plan.Builder plan = Plan.titled("Follow " + by)
                .change(self, "stops leading and follows " + by)
                .change("its followers", "follow " + by + " too")
                .stays(CONTENT_UNCHANGED)
                .stays("Changes that exist only on " + self + " are set aside and listed here");
        view.claim()
                .ifPresentOrElse(
                        claim -> plan.basedOn(claim.by().value(), String.valueOf(claim.generation())),
                        () -> plan.refuse(new Reason(Refusal.NOT_CHALLENGED, "There has been no takeover")));
        return plan.build();
    }

    private Plan newIdentity() {
        String self = services.name();
        return Plan.titled("Give " + self + " a new identity")
                .change(self, "gets a new key, restarts its services and becomes standalone; users must sign in again")
                .change(
                        "all others",
                        "still list the machine that has the old key; if that machine"
                                + " no longer exists, forget it on the leader")
                .stays(self + " keeps its content, settings and users")
                .basedOn(services.self().value())
                .build();
    }

    private Plan stopLeading() {
        String self = services.name();
        Plan.Builder plan = Plan.titled("Stop token generation")
                .change(self, "stops generating tokens; the current token becomes invalid immediately")
                .stays(CONTENT_UNCHANGED)
                .stays(self + " can be linked to another leader");
        eligibility.cannotStop().ifPresent(plan::refuse);
        return plan.build();
    }
}
