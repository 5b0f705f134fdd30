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
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.GroupView;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How this host leaves a group that it follows: because an operator wants it to, or because it was taken out. The
 * notice for the leaders is on the disk before anyone is told, so that a crash in between does not undo it.
 */
public final class GroupLeave {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLeave.class);

    /** Why a leader does not let a host go; the others may be asked in vain. */
    private static final Set<Refusal> FINAL =
            EnumSet.of(Refusal.IN_USE, Refusal.HAS_WORKLOAD, Refusal.NOT_FOLLOWER, Refusal.HOST_COPIED);

    /** How long it may take to tell the leaders, all of their endpoints together. */
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(3);

    /** The same for each later try, for which nobody waits. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private final PairingServices services;
    private final PendingLeaveNotices notices;
    private final Map<LeaveNotice, Backoff> retries = new HashMap<>(); // used by the rounds alone

    /** Held while this host leaves: that it unlinks and that it was taken out must not cross. */
    private final Object leaving = new Object();

    public GroupLeave(PairingServices services, PendingLeaveNotices notices) {
        this.services = services;
        this.notices = notices;
    }

    /**
     * Unlinks this host.
     *
     * @throws RefusedException if it follows nobody, or if a leader says that it may not go now
     */
    public void unlink(Actor actor) throws IOException {
        GroupView view = services.group().view();
        if (view.voter()) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, services.name() + " follows nobody");
        }
        LOG.info("This host leaves group {}, by {}", view.id(), actor.name());
        leave(LeaveNotice.to(view));
    }

    /** Leaves, or stays away if this host was admitted only; sees to it that the leaders learn of it now or later. */
    public void leave(LeaveNotice notice) throws IOException {
        synchronized (leaving) {
            notices.add(notice);
            boolean told;
            try {
                told = tell(notice, 0, FIRST_TIMEOUT);
            } catch (RefusedException e) {
                notices.remove(notice);
                throw e;
            }
            if (notice.means(services.group().view())) {
                services.group().leave();
            }
            if (told) {
                notices.remove(notice);
            } else {
                LOG.warn("No leader of group {} answered; it is told when one does", notice.group());
            }
        }
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        Duration next = ReconcileLoop.IDLE;
        List<LeaveNotice> open = notices.open();
        retries.keySet().retainAll(open);
        for (LeaveNotice notice : open) {
            Duration left = retry(notice);
            next = ReconcileLoop.sooner(left, next);
        }
        return next;
    }

    private Duration retry(LeaveNotice notice) {
        Backoff backoff =
                retries.computeIfAbsent(notice, key -> new Backoff(services.nanos(), FIRST_PAUSE, LONGEST_PAUSE));
        if (!backoff.isDue()) {
            return backoff.left();
        }
        try {
            if (notice.means(services.group().view())) {
                finish(notice);
            } else if (tell(notice, first(backoff.failures()), RETRY_TIMEOUT)) {
                notices.remove(notice);
                LOG.info("Group {} knows now that this host has left", notice.group());
                return ReconcileLoop.IDLE;
            }
        } catch (IOException e) {
            LOG.debug("Group {} does not take the leave notice", notice.group(), e);
        }
        return backoff.failed();
    }

    /** Those who decide have every second try; the others share the rest, two in each. */
    private static int first(int failures) {
        return failures % 2 == 0 ? 0 : failures + 1;
    }

    /** The agent was stopped while it left; unless it leaves just now. */
    private void finish(LeaveNotice notice) throws IOException {
        synchronized (leaving) {
            if (notices.open().contains(notice)) {
                leave(notice);
            }
        }
    }

    /**
     * Tells those who decide in that group, one after the other, until one acknowledges. They share the time, but each
     * gets half of it as long as there is any: little would be in vain.
     *
     * @param first how many to leave for the end, so that each has its turn though those before it are off
     * @return whether nobody is left who must learn of it
     * @throws RefusedException if this host may not go
     */
    private boolean tell(LeaveNotice notice, int first, Duration limit) throws RefusedException {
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
                        .tell("leave", leave);
                return true;
            } catch (RefusedException e) {
                if (FINAL.contains(e.refusal())) {
                    throw e;
                }
                unknown += e.refusal() == Refusal.HOST_UNKNOWN ? 1 : 0;
                LOG.debug("{} does not take the leave notice", host.id(), e);
            } catch (IOException e) {
                LOG.debug("{} cannot be told", host.id(), e);
            }
        }
        return unknown == hosts.size();
    }

    /** The group has taken this host out. */
    void leaveAsOut(GroupView asked) {
        synchronized (leaving) {
            GroupView now = services.group().view();
            if (!LeaveNotice.to(asked).means(now)) {
                return;
            }
            try {
                services.group().leave();
                LOG.info("Group {} has taken this host out; it is on its own now", asked.id());
                String detail = "Taken out of group " + asked.id();
                services.audit().record(AuditEvent.done(Actor.SYSTEM, "link.out", "", detail));
            } catch (IOException e) {
                LOG.warn("Group {} has taken this host out; it leaves later", asked.id(), e);
            }
        }
    }
}
