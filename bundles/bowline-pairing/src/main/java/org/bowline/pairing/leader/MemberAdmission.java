package org.bowline.pairing.leader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.pairing.state.ClusterUsage;
import org.bowline.pairing.state.MovedHost;
import org.bowline.pairing.state.PairingSliceValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes hosts into the group and out of it: each time by one commit, with the preconditions that make it safe. */
public final class MemberAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAdmission.class);

    private final Group group;
    private final ClusterUsage usage;
    private final Slice<PairingSliceValue> facts;
    private final Supplier<List<LinkParticipant>> participants;

    public MemberAdmission(Group group, ClusterUsage usage, Supplier<List<LinkParticipant>> participants) {
        this.group = group;
        this.usage = usage;
        this.facts = group.slice(PairingSliceValue.SLICE, PairingSliceValue.class);
        this.participants = participants;
    }

    /**
     * Admits a host, not yet confirmed, and takes in what it brings.
     *
     * <p>Preconditions: this host still leads, with the very entry that was read; the cluster is as it was, by which it
     * may lead.
     *
     * @param tokenUse what the same commit changes and requires, besides the admission
     */
    Invitation admit(
            HostId host,
            byte[] key,
            HostFacts described,
            Map<String, byte[]> offers,
            Attempt<Optional<Commit>> tokenUse)
            throws IOException {
        Member member = new Member(host, Base64.getEncoder().encodeToString(key), described, 0);
        Attempt.untilFresh(() -> commitAdmission(member, tokenUse.run()));
        Invitation invitation = group.invitation(host);
        try {
            accept(host, offers);
            return invitation;
        } catch (IOException | RuntimeException e) { // else it stays, and nobody confirms it
            expel(host, invitation.link(), Actor.SYSTEM);
            throw new RefusedException(
                    Refusal.PAIRING_INTERRUPTED,
                    "What " + described.name() + " brings could not be taken in: " + e.getMessage(),
                    e);
        }
    }

    /** That the cluster counts on that host, by its link before: under a new one it has no role. */
    Optional<Reason> use(HostId host, String name) {
        return usage.role(host).flatMap(role -> usage.inUse(host, name));
    }

    private long commitAdmission(Member member, Optional<Commit> tokenUse) throws IOException {
        HostId self = group.view().self();
        String leader = PairingSliceValue.leader(self);
        Precondition cluster = usage.unchanged();
        RefusedException.throwIf(use(member.id(), member.facts().name()));
        Entry<PairingSliceValue> leading = facts.get(leader)
                .filter(fact -> usage.leaders().orElse(Set.of(self)).contains(self))
                .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "Token generation was stopped"));
        List<Change> changes = new ArrayList<>(List.of(
                new Change.Admit(member),
                facts.put(PairingSliceValue.joining(member.id()), new PairingSliceValue(member.id())),
                facts.remove(MovedHost.moved(member.id())),
                facts.put(leader, leading.value())));
        List<Precondition> preconditions = new ArrayList<>(List.of(facts.unchanged(leader, leading), cluster));
        tokenUse.ifPresent(use -> {
            changes.addAll(use.changes());
            preconditions.addAll(use.preconditions());
        });
        return group.commit(new Commit(changes, preconditions, Actor.SYSTEM));
    }

    /** What the group already has, by module. */
    Map<String, byte[]> inventories() {
        Map<String, byte[]> inventories = new HashMap<>();
        participants.get().forEach(participant -> inventories.put(participant.module(), participant.inventory()));
        return inventories;
    }

    private void accept(HostId host, Map<String, byte[]> offers) throws IOException {
        Map<String, byte[]> left = new HashMap<>(offers);
        left.values().removeIf(offer -> offer.length == 0);
        List<LinkParticipant> present = participants.get();
        present.forEach(participant -> left.remove(participant.module()));
        if (!left.isEmpty()) {
            throw new IOException("the leader's part for it is away, as during an update");
        }
        for (LinkParticipant participant : present) {
            byte[] offer = offers.get(participant.module());
            if (offer != null) {
                participant.accept(host, offer, Actor.SYSTEM);
            }
        }
    }

    /** The member says that it holds the membership for good; whether that is news. */
    public boolean confirm(HostId host, long link) throws IOException {
        if (!isLinked(host, link)) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, host + " is not a member with link " + link);
        }
        String joining = PairingSliceValue.joining(host);
        if (facts.get(joining).isEmpty()) {
            return false;
        }
        List<Change> changes = new ArrayList<>(List.of(facts.remove(joining)));
        changes.addAll(endRetries(host));
        group.commit(new Commit(changes, List.of(linked(host, link)), Actor.SYSTEM));
        return true;
    }

    /** That host's next link by a reusable token costs a use again. */
    private List<Change> endRetries(HostId host) {
        return facts.all().keySet().stream()
                .filter(key -> key.startsWith(PairingSliceValue.USE) && key.endsWith("/" + host))
                .map(facts::remove)
                .toList();
    }

    /** Whether it is a member by that link number, and not by a later link. */
    public boolean isLinked(HostId host, long link) {
        return group.view().member(host).filter(now -> now.link() == link).isPresent();
    }

    private static Precondition linked(HostId host, long link) {
        return new Precondition(Precondition.MEMBERS, host.value(), link);
    }

    /**
     * Takes a host out.
     *
     * <p>Preconditions: it is a member by that link number; if it is not, there is nothing to do. No cluster has begun
     * to use it.
     *
     * @throws RefusedException {@code IN_USE} if a cluster uses it, {@code NOT_FOLLOWER} if it is one of those who
     *     decide
     */
    public void expel(HostId host, long link, Actor actor) throws IOException {
        Attempt.untilFresh(() -> commitExpulsion(host, link, actor));
        LOG.info("{} is out of the group, by {}", host, actor.name());
    }

    private long commitExpulsion(HostId host, long link, Actor actor) throws IOException {
        Precondition free = usage.unchanged();
        if (usage.cluster().flatMap(cluster -> cluster.node(host)).isPresent()) {
            throw new RefusedException(Refusal.IN_USE, "It is a node of the group's cluster");
        }
        if (group.view().voters().contains(host)) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "A leader cannot be unlinked");
        }
        if (link > 0 && !isLinked(host, link)) {
            return 0;
        }
        List<Change> changes = new ArrayList<>(List.of(
                new Change.Expel(host, link),
                facts.remove(PairingSliceValue.joining(host)),
                facts.remove(MovedHost.moved(host))));
        if (!actor.via().equals(Actor.SYSTEM.via())) { // a person wants it out
            changes.addAll(endRetries(host));
        }
        return group.commit(new Commit(changes, List.of(linked(host, link), free), actor));
    }
}
