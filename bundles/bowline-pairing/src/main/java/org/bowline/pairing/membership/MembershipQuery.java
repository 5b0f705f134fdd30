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
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks whether this host is still a member while nobody feeds it, or as a leader nobody is heard of: it may have been
 * taken out, or another host may have taken the group over. Used by one thread.
 */
public final class MembershipQuery {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipQuery.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);
    private static final int SOME = 3;

    private final PairingServices services;
    private final GroupLeave leaving;
    private final TakeoverAnnouncer takeovers;
    private final Backoff backoff;
    private boolean troubled;

    public MembershipQuery(PairingServices services, GroupLeave leaving, TakeoverAnnouncer takeovers) {
        this.services = services;
        this.leaving = leaving;
        this.takeovers = takeovers;
        this.backoff = new Backoff(services.nanos(), FIRST_PAUSE, LONGEST_PAUSE);
    }

    /**
     * One round; answers the time until the next is due. A leader that took this host out may close its channels before
     * it can say so, so a feed that finds nobody is asked about too.
     */
    public Duration round() {
        GroupView view = services.group().view();
        boolean fed = view.voter() ? isHeard(view) : view.feed() == FeedState.CONNECTED;
        if (fed || !troubled && view.feed() != FeedState.REFUSED) {
            troubled = !fed;
            backoff.reset();
            return fed ? LOOK_AGAIN : backoff.failed();
        }
        troubled = true;
        if (!backoff.isDue()) {
            return backoff.left();
        }
        for (HostId host : whom(view)) {
            Optional<MembershipStatus> status = ask(view, host);
            if (status.isPresent() && settles(view, host, status.get())) {
                break;
            }
        }
        return backoff.failed();
    }

    /**
     * Those who decide here, members that say they are in another group, and a few of the rest: who took over may have
     * forgotten this host, and then does not say so by itself.
     */
    private Set<HostId> whom(GroupView view) {
        GroupsInPresence groups = services.groups();
        Set<HostId> whom = new LinkedHashSet<>(view.voters());
        List<HostId> rest = new ArrayList<>();
        for (Member member : view.members()) {
            boolean elsewhere = groups.reachable(member.id())
                    && groups.of(member.id())
                            .filter(heardGroup -> !heardGroup.id().equals(view.id()))
                            .isPresent();
            (elsewhere ? whom : rest).add(member.id());
        }
        rest.removeAll(whom);
        Collections.shuffle(rest);
        whom.addAll(rest.subList(0, Math.min(SOME, rest.size())));
        whom.remove(view.self());
        return whom;
    }

    private Optional<MembershipStatus> ask(GroupView view, HostId host) {
        try {
            return Optional.of(PairingCall.toMember(services, host).membership(view.id()));
        } catch (IOException e) {
            LOG.debug("{} does not say whether this host is a member", host, e);
            return Optional.empty();
        }
    }

    /** Whether this leader is alone, or any other member was heard of lately. */
    private boolean isHeard(GroupView view) {
        GroupsInPresence groups = services.groups();
        return view.alone()
                || view.members().stream()
                        .map(Member::id)
                        .anyMatch(host -> !host.equals(view.self()) && groups.reachable(host));
    }

    /** Acts on what was answered; whether that leaves nothing to ask. */
    private boolean settles(GroupView view, HostId by, MembershipStatus status) {
        if (status.successor() != null) {
            return follows(status, by);
        }
        if (!view.voters().contains(by) || !isOut(view, status)) {
            return false;
        }
        leaving.leaveAsOut(view);
        return true;
    }

    private boolean follows(MembershipStatus status, HostId by) {
        try {
            takeovers.consider(status.successor(), by);
            return true;
        } catch (IOException e) {
            LOG.debug("The takeover that {} follows is not followed here", by, e);
            return false;
        }
    }

    /**
     * An "out" counts if it is about this group, and newer than this host's link. So does a newer link if this host was
     * restored from a backup. Any other host may just not have received its own link yet.
     */
    private boolean isOut(GroupView view, MembershipStatus status) {
        long link = view.member(view.self()).map(Member::link).orElse(0L);
        boolean restored = status.state() == MembershipStatus.State.MEMBER
                && services.group().isRestoring();
        return (status.state() == MembershipStatus.State.OUT || restored)
                && view.id().equals(status.groupId())
                && status.revision() > link;
    }
}
