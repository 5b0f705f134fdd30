package org.bowline.pairing.state;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;

/** Whether this host is alone, leads or follows, and what that keeps it from. Never waits. */
public final class LinkEligibility {
    private final PairingServices services;
    private final ClusterUsage usage;
    private final Slice<PairingSliceValue> facts;

    public LinkEligibility(PairingServices services) {
        this.services = services;
        this.usage = new ClusterUsage(services.group());
        this.facts = services.group().slice(PairingSliceValue.SLICE, PairingSliceValue.class);
    }

    public GroupView group() {
        return services.group().view();
    }

    public boolean follows() {
        return !group().voter();
    }

    public boolean isConfirmed() {
        return group().known()
                && facts.get(PairingSliceValue.joining(services.self())).isEmpty();
    }

    public ClusterUsage usage() {
        return usage;
    }

    /** Whether the group's cluster, if there is one, has this host lead. */
    private Optional<Boolean> leadsCluster() {
        return usage.leaders().map(leaders -> leaders.contains(services.self()));
    }

    /** The entry by which this host leads; in a cluster its control-plane nodes alone do. */
    public Optional<Entry<PairingSliceValue>> leading() {
        return !follows() && leadsCluster().orElse(true)
                ? facts.get(PairingSliceValue.leader(services.self()))
                : Optional.empty();
    }

    /**
     * Whether this host is to lead as a control-plane node, and does not yet. One that is alone and can be linked to
     * nobody has nobody to lead.
     */
    public boolean isToLead() {
        return !follows()
                && leadsCluster().orElse(false)
                && group().challenge().isEmpty()
                && leading().isEmpty()
                && (!group().alone() || unlinkable().isEmpty());
    }

    public boolean leads() {
        return leading().isPresent();
    }

    /** Whether it generates tokens: not where it could admit nobody, nor if none may link. */
    public boolean issuesTokens() {
        return leads() && cannotLead().isEmpty();
    }

    /** What of its own description keeps this host from any link. */
    private Optional<Reason> unlinkable() {
        return LinkRules.alone(services.host().facts());
    }

    /** All who lead; a follower that was not fed yet knows only who decides. */
    public Set<HostId> leaders() {
        GroupView view = group();
        Optional<Set<HostId>> ofCluster = usage.leaders();
        if (ofCluster.isPresent()) {
            return ofCluster.get();
        }
        Set<HostId> named = facts.all().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(PairingSliceValue.LEADER))
                .map(entry -> entry.getValue().value().host())
                .filter(host -> view.member(host).isPresent())
                .collect(Collectors.toSet());
        return named.isEmpty() && !view.voter() ? view.voters() : named;
    }

    /** The leader that this host follows. */
    public Optional<HostId> leader() {
        GroupView view = group();
        return view.voter()
                ? Optional.empty()
                : view.leader().or(() -> leaders().stream().sorted().findFirst());
    }

    /** Why this host can change nothing in its group. */
    public Optional<Reason> cannotChange() {
        return group().cannotChange(services.clock().instant());
    }

    /** The same for taking out a member: a host that took the group over cannot keep itself in. */
    private Optional<Reason> cannotExpel(Member member) {
        GroupView view = group();
        boolean tookOver = view.challenge()
                .filter(takeover -> takeover.by().equals(member.id()))
                .isPresent();
        return (tookOver ? view.unchallenged() : view)
                .cannotChange(services.clock().instant());
    }

    public Optional<Reason> cannotTakeOver() {
        GroupView view = group();
        Optional<Duration> lost = view.leaderLost();
        if (view.claim().isPresent()) {
            return Optional.empty();
        }
        if (view.voter() && view.voters().size() == 1) {
            return reason(Refusal.NOT_FOLLOWER, view.alone() ? "It is on its own" : "It leads this group itself");
        }
        if (lost.isEmpty()) {
            return view.voter()
                    ? reason(
                            Refusal.IN_CLUSTER,
                            "A majority of its " + view.voters().size() + " control-plane nodes answers")
                    : reason(Refusal.LEADER_REACHABLE, leaderName() + " answers");
        }
        return lost.get().compareTo(Group.LOST) >= 0
                ? Optional.empty()
                : reason(
                        Refusal.LEADER_REACHABLE,
                        "%s has not answered for %d s; after %d s it counts as lost"
                                .formatted(leaderName(), lost.get().toSeconds(), Group.LOST.toSeconds()));
    }

    /** Why a member cannot be forgotten here: among others because it answers, and would learn. */
    public Optional<Reason> cannotForget(Member member, GroupsInPresence groups) {
        String name = member.facts().name();
        Optional<Reason> needed = usage.role(member.id())
                .flatMap(role -> usage.inUse(member.id(), name))
                .or(() -> decides(member));
        if (needed.isPresent()) {
            return needed;
        }
        GroupView view = group();
        if (!view.voter()) {
            return reason(Refusal.USE_THE_LEADER, "Forget it on " + leaderName());
        }
        boolean answers = member.id().equals(view.self()) || groups.answers(member.id(), view.id());
        return cannotExpel(member)
                .or(() -> answers ? reason(Refusal.HOST_REACHABLE, name + " answers") : Optional.empty());
    }

    /** Why a member cannot be unlinked here. */
    public Optional<Reason> cannotUnlink(Member member) {
        Optional<Reason> needed =
                usage.inUse(member.id(), member.facts().name()).or(() -> decides(member));
        if (needed.isPresent()) {
            return needed;
        }
        GroupView view = group();
        if (view.voter()) {
            return cannotExpel(member);
        }
        return member.id().equals(view.self())
                ? Optional.empty()
                : reason(Refusal.USE_THE_LEADER, "Unlink it on " + leaderName() + ", or on the host itself");
    }

    /** That a member is no follower, but one of those who decide. */
    private Optional<Reason> decides(Member member) {
        GroupView view = group();
        String name = member.facts().name();
        return view.voters().contains(member.id())
                ? reason(Refusal.NOT_FOLLOWER, view.alone() ? name + " is on its own" : name + " is the leader")
                : Optional.empty();
    }

    /** Why this host generates no tokens, or is not to begin. */
    public Optional<Reason> cannotLead() {
        return (leads() ? cannotChange() : linked()).or(this::unlinkable);
    }

    public Optional<Reason> cannotStop() {
        Optional<Reason> inUse = inUse();
        if (inUse.isPresent()) {
            return inUse;
        }
        if (!leads()) {
            return reason(Refusal.NOT_LEADING, "It generates no tokens");
        }
        GroupView view = group();
        List<String> others = view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .map(member -> member.facts().name())
                .sorted()
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : reason(Refusal.HAS_FOLLOWERS, "Linked to it: " + String.join(", ", others));
    }

    public Optional<Reason> cannotLink() {
        Optional<Reason> inUse = inUse();
        if (inUse.isPresent() && !follows()) {
            return reason(Refusal.HAS_WORKLOAD, inUse.get().detail());
        }
        if (leads()) {
            return reason(Refusal.IS_LEADER, services.name() + " generates tokens");
        }
        return linked().or(this::unlinkable);
    }

    public Optional<Reason> cannotUnlink() {
        if (follows()) {
            return inUse();
        }
        return reason(
                Refusal.NOT_FOLLOWER,
                leads()
                        ? "It is the leader: unlink its followers, then press Stop token generation"
                        : "It is on its own");
    }

    /** That a cluster uses this host. */
    private Optional<Reason> inUse() {
        return usage.inUse(services.self(), services.name());
    }

    private Optional<Reason> linked() {
        boolean othersLead = !leadsCluster().orElse(true); // it left the control plane a moment ago, and still decides
        if (follows() || othersLead) {
            return reason(Refusal.ALREADY_FOLLOWER, "It is linked to " + leaderName());
        }
        return group().alone() ? Optional.empty() : reason(Refusal.HAS_FOLLOWERS, "Other hosts are linked to it");
    }

    private String leaderName() {
        return leader().map(group()::name).orElse("a leader");
    }

    private static Optional<Reason> reason(Refusal refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }
}
