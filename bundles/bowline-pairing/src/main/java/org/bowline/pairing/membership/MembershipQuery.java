package org.bowline.pairing.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether this host is still a member. The check runs when the host is not receiving the feed, or when it is a
 * leader that cannot reach any member. In either case, the host may have been removed, or another host may have taken
 * over the group. Not thread-safe.
 */
public final class MembershipQuery {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipQuery.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final int RANDOM_SAMPLE_SIZE = 3;

    private final PairingServices services;
    private final GroupLeave leaving;
    private final TakeoverAnnouncer takeovers;
    private final Backoff backoff;
    private boolean disconnected;

    public MembershipQuery(PairingServices services, GroupLeave leaving, TakeoverAnnouncer takeovers) {
        this.services = services;
        this.leaving = leaving;
        this.takeovers = takeovers;
        this.backoff = new Backoff(services.nanos(), FIRST_PAUSE, MAX_PAUSE);
    }

    /**
     * Runs one check and returns the delay until the next round. A leader may close its channels before it can notify a
     * removed host, so a query is sent when the feed is disconnected as well as when it is refused.
     */
    public Duration round() {
        GroupView view = services.group().view();
        boolean connected = view.voter() ? hasContact(view) : view.feed() == FeedState.CONNECTED;
        if (connected || (!disconnected && view.feed() != FeedState.REFUSED)) {
            disconnected = !connected;
            backoff.reset();
            return connected ? CHECK_INTERVAL : backoff.recordFailure();
        }
        disconnected = true;
        if (!backoff.isDue()) {
            return backoff.remaining();
        }
        for (HostId host : targets(view)) {
            Optional<MembershipStatus> status = query(view, host);
            if (status.isPresent() && handleResponse(view, host, status.get())) {
                break;
            }
        }
        return backoff.recordFailure();
    }

    /**
     * Returns the hosts to query: the voters, members that report a different group, and a few others at random. If a
     * new leader has forgotten this host, it will not announce its takeover here.
     */
    private Set<HostId> targets(GroupView view) {
        GroupsInPresence groups = services.groups();
        Set<HostId> targets = new LinkedHashSet<>(view.voters());
        List<HostId> rest = new ArrayList<>();
        for (Member member : view.members()) {
            boolean elsewhere = groups.reachable(member.id())
                    && groups.of(member.id())
                            .filter(reportedGroup -> !reportedGroup.id().equals(view.id()))
                            .isPresent();
            (elsewhere ? targets : rest).add(member.id());
        }
        rest.removeAll(targets);
        Collections.shuffle(rest);
        targets.addAll(rest.subList(0, Math.min(RANDOM_SAMPLE_SIZE, rest.size())));
        targets.remove(view.self());
        return targets;
    }

    private Optional<MembershipStatus> query(GroupView view, HostId host) {
        try {
            return Optional.of(PairingCall.toMember(services, host).membership(view.id()));
        } catch (IOException e) {
            LOG.debug("The membership query to {} failed", host, e);
            return Optional.empty();
        }
    }

    /** Whether this leader has no other members or can reach at least one of them. */
    private boolean hasContact(GroupView view) {
        GroupsInPresence groups = services.groups();
        return view.hasSingleMember()
                || view.members().stream()
                        .map(Member::id)
                        .anyMatch(host -> !host.equals(view.self()) && groups.reachable(host));
    }

    /** Acts on a response. Returns true if no further hosts need to be queried. */
    private boolean handleResponse(GroupView view, HostId by, MembershipStatus status) {
        if (status.successor() != null) {
            return acceptTakeover(status.successor(), by);
        }
        if (!view.voters().contains(by)
                || !wasRemoved(view, status, services.group().isRestoring())) {
            return false;
        }
        leaving.leaveAfterRemoval(view);
        return true;
    }

    private boolean acceptTakeover(Takeover successor, HostId by) {
        try {
            takeovers.consider(successor, by);
            return true;
        } catch (IOException e) {
            LOG.debug("Did not accept the takeover that {} reported", by, e);
            return false;
        }
    }

    /**
     * Whether the status shows that this host was removed. The status must refer to this group and be newer than this
     * host's link. A membership with a newer link number also counts as a removal, but only if this host was restored
     * from a backup; any other host may simply not have received its own link entry yet.
     */
    public static boolean wasRemoved(GroupView view, MembershipStatus status, boolean restoring) {
        long link = view.member(view.self()).map(Member::link).orElse(0L);
        boolean restored = status.state() == MembershipStatus.State.MEMBER && restoring;
        return (status.state() == MembershipStatus.State.OUT || restored)
                && view.id().equals(status.groupId())
                && status.revision() > link;
    }
}
