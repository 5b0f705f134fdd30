package org.bowline.group;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Presence;
import org.bowline.group.feed.FeedServer;
import org.bowline.group.state.GroupState;
import org.jspecify.annotations.Nullable;

/** Keeps this host's trust list and presence connections in sync with the group's members. Not thread-safe. */
final class MemberConnections {
    /** After this long without a leader, followers connect directly to each other. */
    private static final Duration MESH_DELAY = Duration.ofSeconds(2);

    /**
     * An extra delay per member. Building a full mesh takes many handshakes in a large group, so larger groups wait
     * longer in case the leader is only restarting.
     */
    private static final Duration MESH_DELAY_PER_MEMBER = Duration.ofMillis(50);

    private final Member self;
    private final Trust trust;
    private final Presence presence;
    private final FeedServer feeds;
    private final UnreachableMemberDialler dialler;
    private final Duration removalGrace;
    private final ConditionTimer leaderless = new ConditionTimer();
    private Set<HostId> dialled = Set.of();
    private Set<HostId> leaders = Set.of(); // as last passed to presence
    private boolean leads; // as last passed to presence
    private boolean unsaved;
    private @Nullable Collection<Member> trusted; // the list instance that was last applied

    /** @param removalGrace how long to wait for a removed host to receive the entry that removes it */
    MemberConnections(
            Member self, Trust trust, Presence presence, FeedServer feeds, Duration removalGrace, LongSupplier nanos) {
        this.self = self;
        this.trust = trust;
        this.presence = presence;
        this.feeds = feeds;
        this.removalGrace = removalGrace;
        this.dialler = new UnreachableMemberDialler(self.id(), presence, feeds::fed, nanos);
    }

    /** Whether any of the given hosts is currently trusted. */
    boolean trustsAny(Collection<HostId> hosts) {
        return hosts.stream().anyMatch(host -> trust.find(host).isPresent());
    }

    /** Updates the trust list and presence to match the membership. */
    void settle(Membership membership) throws IOException {
        GroupState state = membership.state();
        if (state.has(self.id()) || membership.votes()) {
            trust(state.memberList(), state.revision());
        } // a removed host keeps its trust list so that it can still ask former peers whether it is a member
        configurePeers(membership, state);
    }

    /**
     * Sets the trust list to the given members plus this host. A removed host that is still connected is notified of
     * its removal before it is dropped from the list.
     */
    @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
    void trust(Collection<Member> members, long revision) throws IOException {
        if (members != trusted) {
            trusted = null; // cleared until the write succeeds, so that the previous list can be applied again
            replaceTrust(members, revision);
            trusted = members;
        }
    }

    private void replaceTrust(Collection<Member> members, long revision) throws IOException {
        Set<TrustedHost> desired = new HashSet<>();
        members.forEach(member -> desired.add(trusted(member)));
        if (desired.stream().noneMatch(trusted -> trusted.id().equals(self.id()))) {
            desired.add(trusted(self));
        }
        if (!unsaved && desired.equals(new HashSet<>(trust.all()))) {
            return;
        }
        Set<HostId> removed = trust.all().stream().map(TrustedHost::id).collect(Collectors.toSet());
        desired.forEach(host -> removed.remove(host.id()));
        if (!removed.isEmpty()) {
            feeds.flush(removed, revision, removalGrace);
        }
        unsaved = true; // even if saving fails, a removed host stays untrusted until the next start
        trust.replace(List.copyOf(desired), revision);
        unsaved = false;
    }

    private static TrustedHost trusted(Member member) {
        List<Endpoint> endpoints = member.facts().endpoints();
        return new TrustedHost(member.id(), member.key(), endpoints);
    }

    private void configurePeers(Membership membership, GroupState state) {
        boolean votes = membership.votes();
        Set<HostId> dial = new HashSet<>();
        Optional<HostId> leader = membership.leader();
        leaderless.update(!votes && leader.isEmpty());
        if (votes) {
            feeds.updateReachable(reachableHosts());
            dial.addAll(membership.voters());
            dial.addAll(dialler.targets(state, membership.voters().size() > 1));
        } else if (leader.isPresent()) {
            dial.add(leader.get());
        } else if (needsFullMesh(state.memberList().size())) {
            state.memberList().forEach(member -> dial.add(member.id()));
        } else {
            dial.addAll(dialled);
        }
        updatePresence(others(dial, state), others(membership.voters(), state), votes);
    }

    private Set<HostId> reachableHosts() {
        return presence.reports().entrySet().stream()
                .filter(report -> report.getValue().reachable())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the given hosts that are members, excluding this host. */
    private Set<HostId> others(Set<HostId> hosts, GroupState state) {
        Set<HostId> others = new HashSet<>(state.has(self.id()) ? hosts : Set.of());
        others.removeIf(id -> id.equals(self.id()) || !state.has(id));
        return others;
    }

    private void updatePresence(Set<HostId> nextDialled, Set<HostId> nextLeaders, boolean nextLeads) {
        if (!nextDialled.equals(dialled) || !nextLeaders.equals(leaders) || nextLeads != leads) {
            presence.configurePeers(nextDialled, nextLeaders, nextLeads);
            dialled = nextDialled;
            leaders = nextLeaders;
            leads = nextLeads;
        }
    }

    private boolean needsFullMesh(int members) {
        return leaderless.exceeds(MESH_DELAY.plus(MESH_DELAY_PER_MEMBER.multipliedBy(members)));
    }
}
