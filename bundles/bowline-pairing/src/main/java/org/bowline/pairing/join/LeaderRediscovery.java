package org.bowline.pairing.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.membership.MembershipQuery;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.wire.PairingCall;

/**
 * Reconnects a follower to a lost leader, for example after both hosts got new addresses. The operator pastes one of
 * the leader's tokens, this host connects to the address in it, and {@link org.bowline.api.peers.Peers} remembers that
 * address. Nothing else changes, and the token is not consumed.
 */
final class LeaderRediscovery {
    private static final RefusalType REMOVED = RefusalType.of(
            "host-removed",
            409,
            "The leader has removed this host",
            "Wait until this host shows that it is unlinked, which takes up to a minute. Then link it again.");
    private static final RefusalType OTHER_GROUP = RefusalType.of(
            "leader-in-other-group",
            409,
            "The leader is no longer in this host's group",
            "If this host still shows that it is linked, unlink it. Then link it again. A node of a cluster cannot unlink itself. If the whole site was restored with its cluster, link another host to the leader first, and then try again. Otherwise, also after the restore of a single host, take over on this node.");
    private static final RefusalType REPLACED = RefusalType.of(
            "link-replaced",
            409,
            "A clone has replaced this host",
            "Run 'bowline link:new-identity' on the clone. Then unlink this host, and link it again.");

    private final PairingServices services;
    private final LinkEligibility eligibility;

    /** The id of the last token that was pasted while the leader was lost. The leader may have reconnected since. */
    private volatile String pastedWhileLost = "";

    LeaderRediscovery(PairingServices services, LinkEligibility eligibility) {
        this.services = services;
        this.eligibility = eligibility;
    }

    /** Whether the token was issued by this host's leader and pasted while the leader was unreachable. */
    boolean issued(PairingToken token) {
        GroupView view = services.group().view();
        boolean own =
                eligibility.leaders().contains(token.issuer()) || view.voters().contains(token.issuer());
        if (!eligibility.follows() || !own) {
            return false;
        }
        if (view.leaderLost().isPresent()) {
            pastedWhileLost = token.id();
        }
        return token.id().equals(pastedWhileLost);
    }

    /**
     * Connects to the leader at the addresses in its token.
     *
     * @throws RefusedException {@code LEADER_UNREACHABLE}, {@code WRONG_KEY} or {@code PAIRING_INTERRUPTED};
     *     {@code host-removed}, {@code leader-in-other-group} or {@code link-replaced} if this host's membership has
     *     ended
     */
    Endpoint find(PairingToken token) throws IOException {
        GroupView view = services.group().view();
        try (Channel channel = LinkClientChannel.open(services, token)) {
            Endpoint endpoint = channel.remote();
            MembershipStatus status = new PairingCall(() -> channel).membership(view.id());
            requireMembership(view, status, token);
            return endpoint;
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw RetryPolicy.interrupted(e);
        }
    }

    private void requireMembership(GroupView view, MembershipStatus inOwnGroup, PairingToken token) throws IOException {
        // After a takeover, the new group decides. A site restore removes all other hosts from it.
        boolean takenOver = inOwnGroup.state() == MembershipStatus.State.RETIRED;
        MembershipStatus status = takenOver
                ? new PairingCall(() -> LinkClientChannel.open(services, token)).membership(inOwnGroup.groupId())
                : inOwnGroup;
        long ownLink = view.member(view.self()).map(Member::link).orElse(status.revision());
        boolean member = status.state() == MembershipStatus.State.MEMBER;
        boolean linkedAfterTheFork = member && status.revision() < ownLink;
        boolean removed = takenOver
                ? status.state() == MembershipStatus.State.OUT || linkedAfterTheFork
                : MembershipQuery.wasRemoved(view, status, services.group().isRestoring());
        String name = view.name(token.issuer());
        if (removed) {
            throw new RefusedException(REMOVED, name + " no longer lists this host as a member");
        }
        if (status.state() == MembershipStatus.State.OTHER_GROUP) {
            throw new RefusedException(OTHER_GROUP, name + " does not know the group " + view.id());
        }
        if (member && status.revision() > ownLink) {
            throw new RefusedException(REPLACED, name + " has linked another machine with this host's key");
        }
    }

    /** Returns a preview that only shows where the leader was found. */
    LinkPreview preview(PairingToken token) throws IOException {
        Endpoint endpoint = find(token);
        GroupView view = services.group().view();
        return new LinkPreview(
                token.issuer(),
                view.name(token.issuer()),
                endpoint.ip(),
                view.id(),
                view.members().size(),
                Duration.ofSeconds(PairingToken.LIFETIME_SECONDS), // the token's expiry is irrelevant here
                List.of(LinkRules.check(
                        "Leader of this host",
                        "found at " + endpoint + "; only its address will be updated",
                        true,
                        Refusal.LEADER_UNREACHABLE)),
                List.of(),
                List.of());
    }
}
