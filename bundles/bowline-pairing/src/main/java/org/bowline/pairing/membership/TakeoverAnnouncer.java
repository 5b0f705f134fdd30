package org.bowline.pairing.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Propagates a takeover. The new leader announces the takeover to every member that is not yet a follower. The former
 * leader polls its members, and steps down if it was offline and most members follow the new leader. Only
 * {@link #round} blocks on network I/O.
 */
public final class TakeoverAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverAnnouncer.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);
    private static final Duration RECOUNT_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_REFUSALS = 1000;
    private static final Duration REPORT_TTL = Duration.ofMinutes(1);

    /** The maximum time per round for calls to other hosts, since these calls delay the thread's other work. */
    private static final Duration BUDGET = Duration.ofSeconds(5);

    private final PairingServices services;
    private final GroupLeave leaving;
    private final Runnable changed;

    // Accessed only by the reconcile thread.
    private final Map<HostId, Backoff> announcements = new HashMap<>();
    private final Map<HostId, Long> supporters =
            new HashMap<>(); // when each host last reported following the challenger
    private long countedAt;

    private final Set<Integer> refusals = ConcurrentHashMap.newKeySet(); // hashes of audited refusals
    private volatile int following;

    /** @param changed called when {@link #following} changes; must not block */
    public TakeoverAnnouncer(PairingServices services, GroupLeave leaving, Runnable changed) {
        this.services = services;
        this.leaving = leaving;
        this.changed = changed;
    }

    /** Returns how many members recently reported that they follow this host's challenger. */
    public int following() {
        return following;
    }

    /** Runs once and returns the delay until the next round. */
    public Duration round() {
        GroupView view = services.group().view();
        Duration next = ReconcileLoop.IDLE;
        if (view.claim().isPresent()) {
            next = count(view, view.claim().get());
        } else {
            following(0);
            supporters.clear();
        }
        if (view.challenge().isPresent()) {
            announcements.clear();
            return next;
        }
        return ReconcileLoop.min(next, lead(services.group().view()));
    }

    private Duration lead(GroupView view) {
        GroupsInPresence groups = services.groups();
        List<HostId> others = others(view, groups);
        if (view.origin().isPresent() && view.voter()) {
            List<HostId> missing = others.stream()
                    .filter(host -> !groups.follows(host, view.id()))
                    .toList();
            return announce(missing, view.origin().get());
        }
        announcements.clear();
        return ReconcileLoop.IDLE;
    }

    /** Announces the takeover to the members that do not follow this host yet, starting with the reachable ones. */
    private Duration announce(List<HostId> others, Takeover takeover) {
        announcements.keySet().retainAll(others);
        long end = services.nanos().getAsLong() + BUDGET.toNanos();
        Duration next = others.isEmpty() ? ReconcileLoop.IDLE : FIRST_PAUSE;
        for (HostId host : others) {
            Backoff backoff =
                    announcements.computeIfAbsent(host, key -> new Backoff(services.nanos(), FIRST_PAUSE, MAX_PAUSE));
            if (backoff.isDue() && services.nanos().getAsLong() < end) {
                announce(host, takeover, backoff);
            }
            next = ReconcileLoop.min(backoff.remaining(), next);
        }
        return next;
    }

    /** Announces the takeover to one host. A refusal is retried like a failure, because the host's state can change. */
    private void announce(HostId host, Takeover takeover, Backoff backoff) {
        backoff.recordFailure();
        try {
            PairingCall.toMember(services, host).send("takeover", new PairingMessages.TakeoverNotice(takeover));
        } catch (RefusedException e) {
            LOG.debug("{} refused the takeover: {}", host, e.detail());
        } catch (IOException e) {
            LOG.debug("Cannot announce the takeover to {}", host, e);
        }
    }

    /** Returns all other members in random order, with the reachable ones first. */
    private static List<HostId> others(GroupView view, GroupsInPresence groups) {
        List<HostId> others = new ArrayList<>();
        view.members().forEach(member -> others.add(member.id()));
        others.remove(view.self());
        Collections.shuffle(others);
        others.sort(Comparator.comparing(host -> !groups.reachable(host)));
        return others;
    }

    private Duration count(GroupView view, Takeover challenge) {
        long now = services.nanos().getAsLong();
        Duration pause = view.challenge().isPresent() ? RECOUNT_INTERVAL : MAX_PAUSE;
        if (now - countedAt < pause.toNanos() && countedAt != 0) {
            return RECOUNT_INTERVAL;
        }
        countedAt = now;
        List<HostId> others = others(view, services.groups());
        supporters.values().removeIf(at -> now - at > REPORT_TTL.toNanos());
        for (HostId host : others) {
            if (services.nanos().getAsLong() - now < BUDGET.toNanos() && follows(host, view.id(), challenge.group())) {
                supporters.put(host, now);
            }
            if (followsAutomatically(view, challenge, others)) {
                yieldTo(
                        challenge,
                        Actor.SYSTEM,
                        supporters.size() + " of " + others.size() + " members follow the new leader");
                return RECOUNT_INTERVAL;
            }
        }
        following(supporters.size());
        return RECOUNT_INTERVAL;
    }

    /**
     * Whether this leader should step down without asking its operator. It is not enough that most members follow the
     * challenger, because anyone with a join token can link any number of hosts. In addition, either this host must
     * have been down or another leader must vouch for the takeover. With several leaders, one leader's downtime does
     * not count if the others still had a quorum.
     */
    private boolean followsAutomatically(GroupView view, Takeover challenge, List<HostId> others) {
        supporters.keySet().retainAll(others);
        boolean leaderFollows = supporters.keySet().stream().anyMatch(view.voters()::contains);
        boolean noQuorum = view.leaderLost()
                .filter(lost -> lost.compareTo(Group.LEADER_LOST_TIMEOUT) >= 0)
                .isPresent();
        boolean wasDown =
                services.group().wasDownFor(challenge.by()) && (view.voters().size() == 1 || noQuorum);
        return supporters.size() * 2 > others.size() && (wasDown || leaderFollows);
    }

    private boolean follows(HostId host, String group, String successor) {
        try {
            return PairingCall.toMember(services, host)
                    .membership(group)
                    .groupId()
                    .equals(successor);
        } catch (IOException e) {
            LOG.debug("Cannot determine which leader {} follows", host, e);
            return false;
        }
    }

    private void following(int now) {
        if (following != now) {
            following = now;
            changed.run();
        }
    }

    private void yieldTo(Takeover challenge, Actor actor, String reason) {
        try {
            follow(challenge, actor, reason);
        } catch (IOException e) {
            LOG.warn("Cannot follow the new leader {} yet; will retry", challenge.by(), e);
        }
    }

    /** Makes this challenged leader a follower of the host that took over. */
    public void follow(Takeover challenge, Actor actor, String reason) throws IOException {
        String detail = "Became a follower in generation " + challenge.generation() + ": " + reason;
        services.audit()
                .run(
                        actor,
                        "leader.yield",
                        challenge.by().value(),
                        detail,
                        () -> services.group().yieldTo(challenge));
        LOG.info("This host has stepped down and now follows {}: {}", challenge.by(), reason);
    }

    /** Handles a takeover that another host announced. */
    public void consider(Takeover takeover, HostId from) throws IOException {
        Group group = services.group();
        GroupView before = group.view();
        try {
            group.onTakeover(takeover, from);
        } catch (RefusedException e) {
            boolean member = before.member(from).isPresent();
            boolean temporary = e.refusal() == Refusal.LEADER_REACHABLE; // a retry may succeed shortly
            if (refusals.size() > MAX_REFUSALS) {
                refusals.clear();
            }
            if (member && !temporary && refusals.add(Objects.hash(from, takeover.group()))) {
                Actor actor = PairingServices.actor(from);
                String subject = takeover.by().value();
                services.audit().record(AuditEvent.failed(actor, "group.follow", subject, e));
            }
            if (e.refusal() == Refusal.HOST_UNKNOWN && isLost(before, from)) {
                leaving.leaveAfterRemoval(before);
            }
            throw e;
        }
        if (isKnown(before, takeover)) {
            return;
        }
        String generation = "generation " + takeover.generation() + " of group " + before.id();
        String action = before.voter() ? "leader.challenged" : "group.follow";
        String detail = (before.voter() ? "Superseded by " : "Now following ") + generation;
        if (before.voter()) {
            LOG.warn("{} has taken over; see the Linked Edge Hosts page", takeover.by());
        } else {
            LOG.info("This host now follows {}: {}", takeover.by(), generation);
        }
        Actor actor = PairingServices.actor(from);
        services.audit().record(AuditEvent.done(actor, action, takeover.by().value(), detail));
    }

    /** Whether the takeover was already known. Uses the earlier view, because a voter may have stepped down since. */
    private static boolean isKnown(GroupView before, Takeover takeover) {
        return takeover.group().equals(before.id())
                || before.claim()
                        .filter(noted -> Takeover.RANK.compare(takeover, noted) <= 0)
                        .isPresent();
    }

    private static boolean isLost(GroupView view, HostId from) {
        Optional<Duration> lost = view.leaderLost();
        return !view.voter()
                && (view.voters().contains(from)
                        || lost.filter(since -> since.compareTo(Group.LEADER_LOST_TIMEOUT) >= 0)
                                .isPresent());
    }
}
