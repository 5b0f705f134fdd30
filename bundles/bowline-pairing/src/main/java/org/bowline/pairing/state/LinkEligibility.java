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

/** Determines whether this host is standalone, a leader or a follower, and which actions are allowed. Never blocks. */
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
        return group().hasState()
                && facts.get(PairingSliceValue.joining(services.self())).isEmpty();
    }

    public ClusterUsage usage() {
        return usage;
    }

    /** Whether this host is a leader according to the cluster; empty if there is no cluster. */
    private Optional<Boolean> leadsCluster() {
        return usage.leaders().map(leaders -> leaders.contains(services.self()));
    }

    /** Returns this host's leader entry, if any. In a cluster, only control-plane nodes are leaders. */
    public Optional<Entry<PairingSliceValue>> leading() {
        return !follows() && leadsCluster().orElse(true)
                ? facts.get(PairingSliceValue.leader(services.self()))
                : Optional.empty();
    }

    /**
     * Whether this control-plane node still needs to become a leader. A lone host never becomes a leader if its
     * configuration does not allow linking.
     */
    public boolean shouldLead() {
        return !follows()
                && leadsCluster().orElse(false)
                && group().challenge().isEmpty()
                && leading().isEmpty()
                && (!group().hasSingleMember() || unlinkable().isEmpty());
    }

    public boolean leads() {
        return leading().isPresent();
    }

    /** Whether this host is generating tokens, which requires it to be a leader that can currently admit hosts. */
    public boolean issuesTokens() {
        return leads() && cannotLead().isEmpty();
    }

    /** Returns the reason why this host's configuration does not allow linking, if any. */
    private Optional<Reason> unlinkable() {
        return LinkRules.checkConfiguration(services.host().facts());
    }

    /** Returns all leaders. A follower that has not received the feed yet falls back to the voters. */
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

    /** Returns the leader that this host follows. */
    public Optional<HostId> leader() {
        GroupView view = group();
        return view.voter()
                ? Optional.empty()
                : view.leader().or(() -> leaders().stream().sorted().findFirst());
    }

    /** Returns the reason why this host cannot make changes to its group, if any. */
    public Optional<Reason> cannotChange() {
        return group().cannotChange(services.clock().instant());
    }

    /** Like {@link #cannotChange}, but after a takeover it still allows removing the host that took over. */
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
            return reason(
                    Refusal.NOT_FOLLOWER,
                    view.hasSingleMember() ? "This host is standalone" : "This host is already the leader");
        }
        if (lost.isEmpty()) {
            return view.voter()
                    ? reason(
                            Refusal.IN_CLUSTER,
                            "The " + view.voters().size() + " control-plane nodes still have a quorum")
                    : reason(Refusal.LEADER_REACHABLE, leaderName() + " is reachable");
        }
        return lost.get().compareTo(Group.LEADER_LOST_TIMEOUT) >= 0
                ? Optional.empty()
                : reason(
                        Refusal.LEADER_REACHABLE,
                        "%s has been unreachable for %d s; a takeover is allowed after %d s"
                                .formatted(
                                        leaderName(), lost.get().toSeconds(), Group.LEADER_LOST_TIMEOUT.toSeconds()));
    }

    /**
     * Returns the reason why this host cannot forget the member, if any. A reachable member must be unlinked instead.
     */
    public Optional<Reason> cannotForget(Member member, GroupsInPresence groups) {
        String name = member.facts().name();
        Optional<Reason> needed = usage.role(member.id())
                .flatMap(role -> usage.inUse(member.id(), name))
                .or(() -> refuseIfVoter(member));
        if (needed.isPresent()) {
            return needed;
        }
        GroupView view = group();
        if (!view.voter()) {
            return reason(Refusal.USE_THE_LEADER, "Forget " + name + " on " + leaderName());
        }
        boolean reachable = member.id().equals(view.self()) || groups.isReachableIn(member.id(), view.id());
        return cannotExpel(member)
                .or(() -> reachable ? reason(Refusal.HOST_REACHABLE, name + " is reachable") : Optional.empty());
    }

    /** Returns the reason why this host cannot unlink the member, if any. */
    public Optional<Reason> cannotUnlink(Member member) {
        Optional<Reason> needed =
                usage.inUse(member.id(), member.facts().name()).or(() -> refuseIfVoter(member));
        if (needed.isPresent()) {
            return needed;
        }
        GroupView view = group();
        if (view.voter()) {
            return cannotExpel(member);
        }
        return member.id().equals(view.self())
                ? Optional.empty()
                : reason(Refusal.USE_THE_LEADER, "Perform the unlink on " + leaderName() + " or on the host itself");
    }

    /** Returns a refusal if the member is a voter rather than a follower. */
    private Optional<Reason> refuseIfVoter(Member member) {
        GroupView view = group();
        String name = member.facts().name();
        return view.voters().contains(member.id())
                ? reason(
                        Refusal.NOT_FOLLOWER,
                        view.hasSingleMember() ? name + " is standalone" : name + " is the leader")
                : Optional.empty();
    }

    /** Returns the reason why this host cannot generate tokens, if any. */
    public Optional<Reason> cannotLead() {
        return (leads() ? cannotChange() : linked()).or(this::unlinkable);
    }

    public Optional<Reason> cannotStop() {
        Optional<Reason> inUse = inUse();
        if (inUse.isPresent()) {
            return inUse;
        }
        if (!leads()) {
            return reason(Refusal.NOT_LEADING, "This host is not generating tokens");
        }
        GroupView view = group();
        List<String> others = view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .map(member -> member.facts().name())
                .sorted()
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : reason(Refusal.HAS_FOLLOWERS, "Linked followers: " + String.join(", ", others));
    }

    public Optional<Reason> cannotLink() {
        Optional<Reason> inUse = inUse();
        if (inUse.isPresent() && !follows()) {
            return reason(Refusal.HAS_WORKLOAD, inUse.get().detail());
        }
        if (leads()) {
            return reason(Refusal.IS_LEADER, services.name() + " is generating tokens");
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
                        ? "This host is the leader. Unlink its followers, then click \"Stop token generation\""
                        : "This host is standalone");
    }

    /** Returns a refusal if a cluster uses this host. */
    private Optional<Reason> inUse() {
        return usage.inUse(services.self(), services.name());
    }

    private Optional<Reason> linked() {
        boolean othersLead = !leadsCluster().orElse(true); // just left the control plane, but is still a voter
        if (follows() || othersLead) {
            return reason(Refusal.ALREADY_FOLLOWER, "This host is linked to " + leaderName());
        }
        return group().hasSingleMember()
                ? Optional.empty()
                : reason(Refusal.HAS_FOLLOWERS, "Other hosts are linked to this host");
    }

    private String leaderName() {
        return leader().map(group()::name).orElse("a leader");
    }

    private static Optional<Reason> reason(Refusal refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }
}
