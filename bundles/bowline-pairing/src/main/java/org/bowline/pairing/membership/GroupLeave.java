package org.bowline.pairing.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.GroupView;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes this follower from its group, either at an operator's request or because a leader removed it. The leave
 * notice is written to disk before it is sent, so that it survives a crash.
 */
public final class GroupLeave {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLeave.class);

    /** Refusals that every leader would give, so there is no point in trying another leader. */
    private static final Set<Refusal> FINAL =
            EnumSet.of(Refusal.IN_USE, Refusal.HAS_WORKLOAD, Refusal.NOT_FOLLOWER, Refusal.HOST_COPIED);

    /** The total timeout for the first attempt to notify the leaders, across all of their endpoints. */
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(3);

    /** The total timeout for each background retry. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final PairingServices services;
    private final PendingLeaveNotices notices;
    private final Supplier<List<LinkParticipant>> participants;
    private final Map<LeaveNotice, Backoff> retries = new HashMap<>(); // accessed only by the reconcile thread

    /** Held while this host is leaving, so that an unlink cannot race with a removal by the leader. */
    private final Object leaving = new Object();

    public GroupLeave(
            PairingServices services, PendingLeaveNotices notices, Supplier<List<LinkParticipant>> participants) {
        this.services = services;
        this.notices = notices;
        this.participants = participants;
    }

    /**
     * Unlinks this host.
     *
     * @throws RefusedException if this host is not a follower, or a leader refuses to let it leave
     */
    public void unlink(Actor actor) throws IOException {
        GroupView view = services.group().view();
        if (view.voter()) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, services.name() + " is not a follower");
        }
        LOG.info("Leaving group {}, as requested by {}", view.id(), actor.name());
        leave(LeaveNotice.to(view));
    }

    /** Leaves the group, or abandons an unfinished join, and ensures that a leader is notified now or later. */
    public void leave(LeaveNotice notice) throws IOException {
        synchronized (leaving) {
            notices.add(notice);
            boolean delivered;
            try {
                delivered = deliver(notice, 0, FIRST_TIMEOUT);
            } catch (RefusedException e) {
                notices.remove(notice);
                throw e;
            }
            if (notice.appliesTo(services.group().view())) {
                becomeStandalone();
            }
            if (delivered) {
                notices.remove(notice);
            } else {
                LOG.warn("No leader of group {} is reachable; the leave notice will be sent later", notice.group());
            }
        }
    }

    /** Moves this host to a group of its own, and waits until the modules have added their data to it. */
    private void becomeStandalone() throws IOException {
        services.group().leave();
        for (LinkParticipant participant : participants.get()) {
            try {
                participant.onUnlink();
            } catch (IOException | RuntimeException e) { // the unlink cannot be reverted at this point
                LOG.warn("The {} module cannot add its data after the unlink, and will retry", participant.module(), e);
            }
        }
    }

    /** Retries the pending notices and returns the delay until the next round. */
    public Duration round() {
        Duration next = ReconcileLoop.IDLE;
        List<LeaveNotice> open = notices.open();
        retries.keySet().retainAll(open);
        for (LeaveNotice notice : open) {
            Duration left = retry(notice);
            next = ReconcileLoop.min(left, next);
        }
        return next;
    }

    private Duration retry(LeaveNotice notice) {
        Backoff backoff = retries.computeIfAbsent(notice, key -> new Backoff(services.nanos(), FIRST_PAUSE, MAX_PAUSE));
        if (!backoff.isDue()) {
            return backoff.remaining();
        }
        try {
            if (notice.appliesTo(services.group().view())) {
                finish(notice);
            } else if (deliver(notice, first(backoff.failures()), RETRY_TIMEOUT)) {
                notices.remove(notice);
                LOG.info("Group {} has acknowledged that this host left", notice.group());
                return ReconcileLoop.IDLE;
            }
        } catch (IOException e) {
            LOG.debug("Cannot deliver the leave notice to group {}", notice.group(), e);
        }
        return backoff.recordFailure();
    }

    /**
     * Returns the index of the first target to try. Alternate attempts start with the voters, and the remaining
     * attempts rotate through the other members two at a time.
     */
    private static int first(int failures) {
        return failures % 2 == 0 ? 0 : failures + 1;
    }

    /** Finishes a leave that was interrupted by an agent shutdown, unless another thread has just finished it. */
    private void finish(LeaveNotice notice) throws IOException {
        synchronized (leaving) {
            if (notices.open().contains(notice)) {
                leave(notice);
            }
        }
    }

    /**
     * Sends the notice to each of its targets in turn until one acknowledges it. The targets share the timeout, but
     * each gets at least half of it while time remains, because a very short attempt would be useless.
     *
     * @param first the number of targets to move to the end of the list, so that unreachable targets cannot starve the
     *     rest
     * @return true if the notice no longer needs to be delivered
     * @throws RefusedException if this host is not allowed to leave
     */
    private boolean deliver(LeaveNotice notice, int first, Duration limit) throws RefusedException {
        PairingMessages.Member leave = new PairingMessages.Member(notice.group(), notice.link());
        long end = services.nanos().getAsLong() + limit.toNanos();
        List<LeaveNotice.Target> hosts = new ArrayList<>(notice.hosts());
        Collections.rotate(hosts, -first);
        int untried = hosts.size();
        int unknown = 0;
        for (LeaveNotice.Target host : hosts) {
            long left = end - services.nanos().getAsLong();
            if (left <= 0) {
                break;
            }
            long share = Math.min(left, Math.max(left / untried--, limit.toNanos() / 2));
            try {
                PairingCall.to(services, host.id(), host.endpoints(), Duration.ofNanos(share))
                        .send("leave", leave);
                return true;
            } catch (RefusedException e) {
                if (FINAL.contains(e.refusal())) {
                    throw e;
                }
                unknown += e.refusal() == Refusal.HOST_UNKNOWN ? 1 : 0;
                LOG.debug("{} refused the leave notice", host.id(), e);
            } catch (IOException e) {
                LOG.debug("Cannot send the leave notice to {}", host.id(), e);
            }
        }
        return unknown == hosts.size();
    }

    /** Leaves the group after learning that a leader has removed this host. */
    void leaveAfterRemoval(GroupView view) {
        synchronized (leaving) {
            GroupView now = services.group().view();
            if (!LeaveNotice.to(view).appliesTo(now)) {
                return;
            }
            try {
                becomeStandalone();
                LOG.info("This host was removed from group {} and is now standalone", view.id());
                String detail = "Removed from group " + view.id();
                services.audit().record(AuditEvent.done(Actor.SYSTEM, "link.out", "", detail));
            } catch (IOException e) {
                LOG.warn("This host was removed from group {} but cannot leave it yet; will retry", view.id(), e);
            }
        }
    }
}
