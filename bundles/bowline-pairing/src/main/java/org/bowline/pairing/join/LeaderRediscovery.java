package org.bowline.pairing.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.token.PairingToken;

/**
 * Finds a lost leader again, as after both hosts got new addresses. A token of that leader says where it is now. It is
 * dialled there, and {@link org.bowline.api.peers.Peers} remembers the address. Nothing else changes, and the token is
 * not used up.
 */
final class LeaderRediscovery {
    private final PairingServices services;
    private final LinkEligibility eligibility;

    /** Names the last token that was pasted while the leader was lost: by now it may be back. */
    private volatile String pastedWhileLost = "";

    LeaderRediscovery(PairingServices services, LinkEligibility eligibility) {
        this.services = services;
        this.eligibility = eligibility;
    }

    /** Whether that token was made by the leader that this host follows and has lost. */
    boolean made(PairingToken token) {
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
     * Dials the leader where its token says that it is.
     *
     * @throws RefusedException {@code LEADER_UNREACHABLE} or {@code WRONG_KEY}
     */
    Endpoint find(PairingToken token) throws IOException {
        try (Channel channel = LinkClientChannel.open(services, token)) {
            return channel.remote();
        }
    }

    /** What there is to confirm: that the leader is there. */
    LinkPreview preview(PairingToken token) throws IOException {
        Endpoint there = find(token);
        GroupView view = services.group().view();
        return new LinkPreview(
                token.issuer(),
                view.name(token.issuer()),
                there.ip(),
                view.id(),
                view.members().size(),
                Duration.ofSeconds(PairingToken.LIFE), // whether it still lives makes no difference
                List.of(LinkRules.check(
                        "Leader of this host",
                        "found at " + there + "; nothing but its address changes here",
                        true,
                        Refusal.LEADER_UNREACHABLE)),
                List.of(),
                List.of());
    }
}
