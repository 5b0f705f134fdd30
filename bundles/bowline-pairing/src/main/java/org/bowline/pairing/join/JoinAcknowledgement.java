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

/** Confirms to the leader that this host has stored its membership. The leader removes hosts that do not confirm. */
final class JoinAcknowledgement {
    private static final Logger LOG = LoggerFactory.getLogger(JoinAcknowledgement.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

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

    /** Retries until the leader accepts the confirmation. If it never does, this host leaves the group. */
    void confirm(HostId leader, Endpoint endpoint, Invitation invitation) throws IOException {
        RetryPolicy retry = new RetryPolicy(services, closed);
        while (true) {
            try {
                sendConfirmation(leader, List.of(endpoint), invitation.groupId(), invitation.link());
                return;
            } catch (IOException e) {
                boolean removed = e instanceof RefusedException refused && refused.refusal() == Refusal.HOST_UNKNOWN;
                if (removed || !retry.awaitNextAttempt()) {
                    if (closed.getCount() > 0) { // if the agent is stopping, confirm after the restart instead
                        leaving.leave(LeaveNotice.to(invitation, services.self()));
                    }
                    throw RetryPolicy.interrupted(e);
                }
            }
        }
    }

    /** Resends a confirmation that was interrupted by an agent shutdown. Returns the delay until the next attempt. */
    Duration round() {
        GroupView view = services.group().view();
        Optional<Member> self = view.member(view.self());
        boolean unconfirmed = facts.get(PairingSliceValue.joining(view.self())).isPresent();
        if (view.voter() || !unconfirmed || self.isEmpty()) {
            return ReconcileLoop.IDLE;
        }
        for (HostId voter : view.voters()) {
            List<Endpoint> endpoints = view.member(voter)
                    .map(Member::facts)
                    .map(HostFacts::endpoints)
                    .orElse(List.of());
            try {
                sendConfirmation(voter, endpoints, view.id(), self.get().link());
                return RETRY_DELAY; // check again until the confirmation appears in the feed
            } catch (IOException e) {
                LOG.debug("Cannot confirm the link to {}", voter, e);
            }
        }
        return RETRY_DELAY;
    }

    private void sendConfirmation(HostId leader, List<Endpoint> endpoints, String group, long link) throws IOException {
        PairingCall.to(services, leader, endpoints, CONNECT_TIMEOUT)
                .send("confirm", new PairingMessages.Member(group, link));
    }
}
