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
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.StolenHost;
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

/** Adds hosts to the group and removes them. Each change is a single commit, guarded by preconditions. */
public final class MemberAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAdmission.class);
    private static final RefusalType STOLEN = RefusalType.of(
            "host-stolen",
            409,
            "The host was removed as stolen",
            "Erase its disk and install it again, so that it gets a new key.");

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
     * Admits a host as an unconfirmed member and imports the data that it offers.
     *
     * <p>The commit requires that this host's leader entry and the cluster are both unchanged, so that this host is
     * still entitled to admit members.
     *
     * @param tokenUse additional changes and preconditions for the same commit
     */
    Invitation admit(
            HostId host,
            byte[] key,
            HostFacts described,
            Map<String, byte[]> offers,
            Attempt<Optional<Commit>> tokenUse)
            throws IOException {
        Member member = new Member(host, Base64.getEncoder().encodeToString(key), described, 0);
        Attempt.retryOnConflict(() -> commitAdmission(member, tokenUse));
        Invitation invitation = group.invitation(host);
        try {
            accept(host, offers);
            return invitation;
        } catch (IOException | RuntimeException e) { // otherwise an unconfirmed member would remain
            expel(host, invitation.link(), Actor.SYSTEM);
            throw new RefusedException(
                    Refusal.PAIRING_INTERRUPTED,
                    "Cannot import the data from " + described.name() + ": " + e.getMessage(),
                    e);
        }
    }

    /**
     * Refuses a stolen host, and one that still has a cluster role from an earlier link, because relinking would
     * invalidate the role.
     */
    Optional<Reason> use(HostId host, String name) {
        if (group.slice(StolenHost.SLICE, StolenHost.class).get(host.value()).isPresent()) {
            return Optional.of(new Reason(STOLEN, "The group no longer accepts the key of " + name));
        }
        return usage.role(host).flatMap(role -> usage.inUse(host, name));
    }

    private long commitAdmission(Member member, Attempt<Optional<Commit>> token) throws IOException {
        HostId self = group.view().self();
        String leader = PairingSliceValue.leader(self);
        Precondition cluster = usage.unchanged(); // read first, because a theft changes it and revokes the token
        Optional<Commit> tokenUse = token.run();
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

    /** Returns each module's inventory of the data that the group already has. */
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
            throw new IOException("a required module is unavailable on the leader, possibly due to an update");
        }
        for (LinkParticipant participant : present) {
            byte[] offer = offers.get(participant.module());
            if (offer != null) {
                participant.accept(host, offer, Actor.SYSTEM);
            }
        }
    }

    /** Records that the member has stored its membership. Returns false if it had already confirmed. */
    public boolean confirm(HostId host, long link) throws IOException {
        if (!isLinked(host, link)) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, host + " is not a member with link number " + link);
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

    /** Revokes the host's right to retry, so that its next link with a reusable token counts as a new use. */
    private List<Change> endRetries(HostId host) {
        return facts.all().keySet().stream()
                .filter(key -> key.startsWith(PairingSliceValue.USE) && key.endsWith("/" + host))
                .map(facts::remove)
                .toList();
    }

    /** Whether the host is a member with the given link number, rather than a later one. */
    public boolean isLinked(HostId host, long link) {
        return group.view().member(host).filter(now -> now.link() == link).isPresent();
    }

    private static Precondition linked(HostId host, long link) {
        return new Precondition(Precondition.MEMBERS, host.value(), link);
    }

    /**
     * Removes a host from the group.
     *
     * <p>Does nothing unless the host is a member with the given link number. The commit succeeds only if no cluster
     * has started using the host in the meantime.
     *
     * @throws RefusedException {@code IN_USE} if the host is a cluster node, {@code NOT_FOLLOWER} if it is a voter
     */
    public void expel(HostId host, long link, Actor actor) throws IOException {
        Attempt.retryOnConflict(() -> commitExpulsion(host, link, actor));
        LOG.info("Removed {} from the group, as requested by {}", host, actor.name());
    }

    private long commitExpulsion(HostId host, long link, Actor actor) throws IOException {
        Precondition free = usage.unchanged();
        if (usage.cluster().flatMap(cluster -> cluster.node(host)).isPresent()) {
            throw new RefusedException(Refusal.IN_USE, "The host is a node in the site's cluster");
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
        if (!actor.via().equals(Actor.SYSTEM.via())) { // a user requested the removal
            changes.addAll(endRetries(host));
        }
        return group.commit(new Commit(changes, List.of(linked(host, link), free), actor));
    }
}
