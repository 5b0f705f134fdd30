package org.bowline.update.leader;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.update.HostRollout;
import org.bowline.base.json.Json;
import org.bowline.update.host.HostReport;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.Rollout;

/**
 * The hosts as this leader sees them: who can be reached, for how long who cannot, and what each reports. Only the
 * thread of the leader uses it.
 */
final class RolloutHosts {
    /** How long a rollout waits for a host that cannot be reached. */
    static final Duration AWAY_AFTER = Duration.ofSeconds(30);

    /**
     * For so long a canary that cannot be reached may come back: with a release that hangs, a host is back after the
     * time of an installation and a start of the agent.
     */
    static final Duration LOST_AFTER = Duration.ofMinutes(4);

    /** How long a rollout waits for a host that may begin and does nothing, not even fetch. */
    static final Duration IDLE_AFTER = Duration.ofMinutes(5);

    /** A host reports once a second. */
    private static final Duration REPORTS = Duration.ofSeconds(2);

    private final Presence presence;
    private final HostId self;
    private final ToLongFunction<Digest> listed;
    private final LongSupplier nanos;
    private final Map<HostId, Long> lostSince = new HashMap<>();
    private final Map<HostId, Long> idleSince = new HashMap<>();
    private final Map<HostId, Long> installsSince = new HashMap<>();
    private Map<HostId, PresenceReport> heard = Map.of();
    private long now; // by nanos, as of the last look

    /** @param listed the revision since which the group lists a release; 0 if it does not */
    RolloutHosts(Presence presence, HostId self, ToLongFunction<Digest> listed, LongSupplier nanos) {
        this.presence = presence;
        this.self = self;
        this.listed = listed;
        this.nanos = nanos;
    }

    /** Looks again at the hosts of that rollout. */
    void look(Rollout run) {
        now = nanos.getAsLong(); // before it listens: what passes afterwards was not seen yet
        heard = presence.heard();
        for (HostRolloutValue lane : run.lanes()) {
            HostId host = lane.host();
            boolean here = reachable(host);
            note(lostSince, host, !here);
            note(installsSince, host, saysThatItInstalls(host));
            boolean may = here && lane.released();
            note(idleSince, host, may && !begins(host, run) && !fetches(host, run));
        }
    }

    private void note(Map<HostId, Long> since, HostId host, boolean holds) {
        if (holds) {
            since.putIfAbsent(host, now);
        } else {
            since.remove(host);
        }
    }

    /** Whether it is further than to get the release; a host whose module is dead says nothing. */
    private boolean begins(HostId host, Rollout run) {
        return report(host, run)
                .filter(said -> said.state() != HostRollout.State.STAGING)
                .isPresent();
    }

    /** Whether what it is to come to is on its way to it. */
    private boolean fetches(HostId host, Rollout run) {
        return Optional.ofNullable(heard.get(host))
                .flatMap(said -> said.text(ContentReport.KEY))
                .flatMap(text -> Json.parse(text, ContentReport.class))
                .filter(report -> run.set().releases().anyMatch(one -> fetches(report, one)))
                .isPresent();
    }

    /** A release that the report omits for lack of space has the state of all content together. */
    private boolean fetches(ContentReport said, Digest release) {
        HostContentStatus named = said.missing().get(release.value());
        return named != null
                ? named.state() == HostContentStatus.State.SYNCING
                : said.state() == HostContentStatus.State.SYNCING && !said.holds(release, listed.applyAsLong(release));
    }

    boolean reachable(HostId host) {
        PresenceReport said = heard.get(host);
        return host.equals(self) || said != null && said.reachable();
    }

    /**
     * Whether it replaces something now, by whichever rollout; its agent may end for that. One that has said so for
     * long is stuck, and decides like any other.
     */
    boolean installs(HostId host) {
        return saysThatItInstalls(host) && !isPast(installsSince, host, LOST_AFTER);
    }

    private boolean saysThatItInstalls(HostId host) {
        return HostReport.of(heard.get(host))
                .filter(said -> said.state() == HostRollout.State.INSTALLING)
                .isPresent();
    }

    /** When it looked last, by a clock that only goes forward, in nanoseconds. */
    long lookedAt() {
        return now;
    }

    /** Whether it was heard of a moment ago. */
    boolean reports(HostId host) {
        PresenceReport said = heard.get(host);
        boolean fresh = said != null && said.age().compareTo(REPORTS) <= 0;
        return host.equals(self) || fresh && reachable(host);
    }

    /** Whether it need not be waited for any longer. */
    boolean away(HostId host) {
        PresenceReport said = heard.get(host);
        boolean silent = said != null && said.age().compareTo(AWAY_AFTER) >= 0;
        return !reachable(host) && (silent || isPast(lostSince, host, AWAY_AFTER));
    }

    /** Whether it has been away for so long that it will hardly come back by itself. */
    boolean lost(HostId host) {
        return !reachable(host) && isPast(lostSince, host, LOST_AFTER);
    }

    /** Whether it has not begun for so long that nobody need wait for it. */
    boolean idle(HostId host) {
        return isPast(idleSince, host, IDLE_AFTER);
    }

    private boolean isPast(Map<HostId, Long> since, HostId host, Duration limit) {
        return now - since.getOrDefault(host, now) >= limit.toNanos();
    }

    /** What it says of this attempt of that rollout. */
    Optional<HostReport> report(HostId host, Rollout run) {
        return HostReport.of(heard.get(host)).filter(said -> said.isOf(run.id(), run.attempt()));
    }
}
