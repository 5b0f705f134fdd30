package org.bowline.pairing.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.membership.GroupLeave;
import org.bowline.pairing.membership.LeaveNotice;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the leader that this host has stored its membership. Without that the leader removes it again. */
final class JoinAcknowledgement {
    private static final Logger LOG = LoggerFactory.getLogger(JoinAcknowledgement.class);
    private static final Duration DIALLING = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private final PairingServices services;
    private final GroupLeave leaving;
    private final CountDownLatch closed;
    private final Slice<PairingSliceValue> facts;

    JoinAcknowledgement(PairingServices services, GroupLeave leaving, CountDownLatch closed) {
        this.services = services;
        this.leaving = leaving;
        this.closed = closed;
        this.facts = services.group().slice(PairingSliceValue.SLICE, PairingSliceValue.class);
    }

    /** Confirms until the leader has it; if that cannot be, this host goes back to where it was. */
    void confirm(HostId leader, Endpoint endpoint, Invitation invitation) throws IOException {
        RetryPolicy retry = new RetryPolicy(services, closed);
        while (true) {
            try {
                tell(leader, List.of(endpoint), invitation.groupId(), invitation.link());
                return;
            } catch (IOException e) {
                boolean out = e instanceof RefusedException refused && refused.refusal() == Refusal.HOST_UNKNOWN;
                if (out || !retry.isNextDue()) {
                    if (closed.getCount() > 0) { // if the agent stops, its next start confirms
                        leaving.leave(LeaveNotice.to(invitation, services.self()));
                    }
                    throw RetryPolicy.interrupted(e);
                }
            }
        }
    }

    /** Confirms what the agent's end kept from being confirmed; answers the time until the next try. */
    Duration round() {
        GroupView view = services.group().view();
        Optional<Member> self = view.member(view.self());
        boolean open = facts.get(PairingSliceValue.joining(view.self())).isPresent();
        if (view.voter() || !open || self.isEmpty()) {
            return ReconcileLoop.IDLE;
        }
        for (HostId voter : view.voters()) {
            List<Endpoint> endpoints = view.member(voter)
                    .map(Member::facts)
                    .map(HostFacts::endpoints)
                    .orElse(List.of());
            try {
                tell(voter, endpoints, view.id(), self.get().link());
                return AGAIN; // unless the feed says by then that it is known
            } catch (IOException e) {
                LOG.debug("{} does not take the confirmation", voter, e);
            }
        }
        return AGAIN;
    }

    private void tell(HostId leader, List<Endpoint> endpoints, String group, long link) throws IOException {
        PairingCall.to(services, leader, endpoints, DIALLING).tell("confirm", new PairingMessages.Member(group, link));
    }
}
