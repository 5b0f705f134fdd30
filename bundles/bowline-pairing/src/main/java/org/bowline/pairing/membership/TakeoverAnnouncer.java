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
 * How a takeover becomes known: who took over shows it to every member that does not follow yet; the leader of before
 * asks its members whom they follow, and follows too if it was down and most of them do. Its rounds wait for other
 * hosts; the rest does not.
 */
public final class TakeoverAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverAnnouncer.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);
    private static final Duration REFUSED_PAUSE = Duration.ofMinutes(5);
    private static final Duration COUNT_AGAIN = Duration.ofSeconds(2);
    private static final int MOST_REFUSALS = 1000;
    private static final Duration SAID_HOLDS = Duration.ofMinutes(1);

    /** So long a round may ask other hosts, for the rest of its thread's work waits. */
    private static final Duration BUDGET = Duration.ofSeconds(5);

    private final PairingServices services;
    private final GroupLeave leaving;
    private final Runnable changed;

    // Used by the rounds alone.
    private final Map<HostId, Backoff> shown = new HashMap<>();
    private final Map<HostId, Long> said = new HashMap<>(); // which hosts follow the challenger, and since when
    private long countedAt;

    private final Set<Integer> refusals = ConcurrentHashMap.newKeySet(); // hashes of the recorded
    private volatile int following;

    /** @param changed called when {@link #following} changed; must not block */
    public TakeoverAnnouncer(PairingServices services, GroupLeave leaving, Runnable changed) {
        this.services = services;
        this.leaving = leaving;
        this.changed = changed;
    }

    /** How many members follow who challenges this host, as they said a moment ago. */
    public int following() {
        return following;
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        GroupView view = services.group().view();
        Duration next = ReconcileLoop.IDLE;
        if (view.claim().isPresent()) {
            next = count(view, view.claim().get());
        } else {
            following(0);
            said.clear();
        }
        if (view.challenge().isPresent()) {
            shown.clear();
            return next;
        }
        return ReconcileLoop.sooner(next, lead(services.group().view()));
    }

    private Duration lead(GroupView view) {
        GroupsInPresence groups = services.groups();
        List<HostId> others = others(view, groups);
        if (view.origin().isPresent() && view.voter()) {
            List<HostId> missing = others.stream()
                    .filter(host -> !groups.follows(host, view.id()))
                    .toList();
            return show(missing, view.origin().get());
        }
        shown.clear();
        return ReconcileLoop.IDLE;
    }

    /** Shows the takeover to those who do not follow yet; whom presence reaches comes first. */
    private Duration show(List<HostId> others, Takeover takeover) {
        shown.keySet().retainAll(others);
        long end = services.nanos().getAsLong() + BUDGET.toNanos();
        Duration next = others.isEmpty() ? ReconcileLoop.IDLE : FIRST_PAUSE;
        for (HostId host : others) {
            Backoff backoff =
                    shown.computeIfAbsent(host, key -> new Backoff(services.nanos(), FIRST_PAUSE, LONGEST_PAUSE));
            if (backoff.isDue() && services.nanos().getAsLong() < end) {
                show(host, takeover, backoff);
            }
            next = ReconcileLoop.sooner(backoff.left(), next);
        }
        return next;
    }

    /** Until its presence says that it follows; who refuses for good is left alone for a while. */
    private void show(HostId host, Takeover takeover, Backoff backoff) {
        backoff.failed();
        try {
            PairingCall.toMember(services, host).tell("takeover", new PairingMessages.Shown(takeover));
        } catch (RefusedException e) {
            LOG.debug("{} does not follow the takeover: {}", host, e.detail());
            if (e.refusal() != Refusal.LEADER_REACHABLE) {
                backoff.pauseFor(REFUSED_PAUSE);
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be shown the takeover", host, e);
        }
    }

    /** All other members, those whom presence reaches first, the rest in turns. */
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
        Duration pause = view.challenge().isPresent() ? COUNT_AGAIN : LONGEST_PAUSE;
        if (now - countedAt < pause.toNanos() && countedAt != 0) {
            return COUNT_AGAIN;
        }
        countedAt = now;
        List<HostId> others = others(view, services.groups());
        said.values().removeIf(at -> now - at > SAID_HOLDS.toNanos());
        for (HostId host : others) {
            if (services.nanos().getAsLong() - now < BUDGET.toNanos() && follows(host, view.id(), challenge.group())) {
                said.put(host, now);
            }
            if (followsAutomatically(view, challenge, others)) {
                yieldTo(challenge, Actor.SYSTEM, said.size() + " of " + others.size() + " members follow it");
                return COUNT_AGAIN;
            }
        }
        following(said.size());
        return COUNT_AGAIN;
    }

    /**
     * Whether this leader follows without asking its operator. A majority of the members is not enough: whoever holds a
     * join token can link any number of hosts. This host must also have been down, or another leader must vouch for the
     * takeover. One of several leaders was not missed while the others had a quorum.
     */
    private boolean followsAutomatically(GroupView view, Takeover challenge, List<HostId> others) {
        said.keySet().retainAll(others);
        boolean leaderFollows = said.keySet().stream().anyMatch(view.voters()::contains);
        boolean noQuorum = view.leaderLost()
                .filter(lost -> lost.compareTo(Group.LOST) >= 0)
                .isPresent();
        boolean wasDown =
                services.group().wasDownFor(challenge.by()) && (view.voters().size() == 1 || noQuorum);
        return said.size() * 2 > others.size() && (wasDown || leaderFollows);
    }

    private boolean follows(HostId host, String group, String successor) {
        try {
            return PairingCall.toMember(services, host)
                    .membership(group)
                    .groupId()
                    .equals(successor);
        } catch (IOException e) {
            LOG.debug("{} does not say whom it follows", host, e);
            return false;
        }
    }

    private void following(int now) {
        if (following != now) {
            following = now;
            changed.run();
        }
    }

    private void yieldTo(Takeover challenge, Actor actor, String why) {
        try {
            follow(challenge, actor, why);
        } catch (IOException e) {
            LOG.warn("This host cannot follow {} now and tries again", challenge.by(), e);
        }
    }

    /** On a challenged leader: follows who took over. */
    public void follow(Takeover challenge, Actor actor, String why) throws IOException {
        String detail = "It follows in generation " + challenge.generation() + ": " + why;
        services.audit()
                .run(
                        actor,
                        "leader.yield",
                        challenge.by().value(),
                        detail,
                        () -> services.group().yieldTo(challenge));
        LOG.info("This host leads no more and follows {}: {}", challenge.by(), why);
    }

    /** Another host shows a takeover. */
    public void consider(Takeover takeover, HostId from) throws IOException {
        Group group = services.group();
        GroupView before = group.view();
        try {
            group.consider(takeover, from);
        } catch (RefusedException e) {
            boolean member = before.member(from).isPresent();
            boolean later = e.refusal() == Refusal.LEADER_REACHABLE; // it may do in a moment
            if (refusals.size() > MOST_REFUSALS) {
                refusals.clear();
            }
            if (member && !later && refusals.add(Objects.hash(from, takeover.group()))) {
                Actor actor = PairingServices.actor(from);
                String subject = takeover.by().value();
                services.audit().record(AuditEvent.failed(actor, "group.follow", subject, e));
            }
            if (e.refusal() == Refusal.HOST_UNKNOWN && isLost(before, from)) {
                leaving.leaveAsOut(before);
            }
            throw e;
        }
        if (isKnown(before, takeover)) {
            return;
        }
        String generation = "generation " + takeover.generation() + " of group " + before.id();
        String action = before.voter() ? "leader.challenged" : "group.follow";
        String detail = (before.voter() ? "Taken over as " : "It follows in ") + generation;
        if (before.voter()) {
            LOG.warn("{} has taken over; see Linked Edge Hosts", takeover.by());
        } else {
            LOG.info("This host follows {} now: {}", takeover.by(), generation);
        }
        Actor actor = PairingServices.actor(from);
        services.audit().record(AuditEvent.done(actor, action, takeover.by().value(), detail));
    }

    /** What a group makes of it cannot be seen afterwards: a voter may have yielded by then. */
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
                        || lost.filter(since -> since.compareTo(Group.LOST) >= 0)
                                .isPresent());
    }
}
