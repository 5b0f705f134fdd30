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
 * The leader's view of the hosts in a rollout: their reachability, their reports, and how long each state has lasted.
 * Used only by the {@code bowline-update-lead} thread.
 */
final class RolloutHosts {
    /** How long a rollout waits for an unreachable host. */
    static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(30);

    /**
     * How long to wait for an unreachable canary. If a release hangs the agent, recovery takes the full installation
     * timeout plus the time needed to restart the agent.
     */
    static final Duration LOST_AFTER = Duration.ofMinutes(4);

    /**
     * How long a rollout waits for a host that has been cleared to update but is neither fetching nor installing the
     * release.
     */
    static final Duration IDLE_AFTER = Duration.ofMinutes(5);

    /** The maximum age of a report that still counts as recent. Hosts report once a second. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(2);

    private final Presence presence;
    private final HostId self;
    private final ToLongFunction<Digest> catalogRevision;
    private final LongSupplier nanos;
    private final Map<HostId, Long> lostSince = new HashMap<>();
    private final Map<HostId, Long> idleSince = new HashMap<>();
    private final Map<HostId, Long> installsSince = new HashMap<>();
    private Map<HostId, PresenceReport> reports = Map.of();
    private long now; // the monotonic time of the last refresh

    /**
     * @param catalogRevision returns the revision at which a release was added to the catalog, or 0 if it is not in the
     *     catalog
     */
    RolloutHosts(Presence presence, HostId self, ToLongFunction<Digest> catalogRevision, LongSupplier nanos) {
        this.presence = presence;
        this.self = self;
        this.catalogRevision = catalogRevision;
        this.nanos = nanos;
    }

    /** Refreshes the state of the hosts in the given rollout. */
    void refresh(Rollout run) {
        now = nanos.getAsLong(); // read the clock first, so that unobserved time is not counted
        reports = presence.reports();
        for (HostRolloutValue lane : run.lanes()) {
            HostId host = lane.host();
            boolean here = reachable(host);
            track(lostSince, host, !here);
            track(installsSince, host, reportsInstalling(host));
            boolean eligible = here && lane.released();
            track(idleSince, host, eligible && !hasStarted(host, run) && !fetches(host, run));
        }
    }

    private void track(Map<HostId, Long> since, HostId host, boolean holds) {
        if (holds) {
            since.putIfAbsent(host, now);
        } else {
            since.remove(host);
        }
    }

    /** Returns whether the host is past the staging phase. A host whose update module is down reports nothing. */
    private boolean hasStarted(HostId host, Rollout run) {
        return report(host, run)
                .filter(status -> status.state() != HostRollout.State.STAGING)
                .isPresent();
    }

    /** Returns whether the host is fetching one of the rollout's releases. */
    private boolean fetches(HostId host, Rollout run) {
        return Optional.ofNullable(reports.get(host))
                .flatMap(status -> status.text(ContentReport.KEY))
                .flatMap(text -> Json.parse(text, ContentReport.class))
                .filter(report -> run.set().releases().anyMatch(one -> fetches(report, one)))
                .isPresent();
    }

    /**
     * Returns whether the release is syncing. Falls back to the host's overall sync state if the release was omitted
     * from the report to save space.
     */
    private boolean fetches(ContentReport status, Digest release) {
        HostContentStatus named = status.missing().get(release.value());
        return named != null
                ? named.state() == HostContentStatus.State.SYNCING
                : status.state() == HostContentStatus.State.SYNCING
                        && !status.contains(release, catalogRevision.applyAsLong(release));
    }

    boolean reachable(HostId host) {
        PresenceReport status = reports.get(host);
        return host.equals(self) || (status != null && status.reachable());
    }

    /**
     * Returns whether the host is installing a release from any rollout and may therefore restart soon. A host that has
     * been installing for too long is considered stuck and counts towards the quorum again.
     */
    boolean installs(HostId host) {
        return reportsInstalling(host) && !isPast(installsSince, host, LOST_AFTER);
    }

    private boolean reportsInstalling(HostId host) {
        return HostReport.of(reports.get(host))
                .filter(status -> status.state() == HostRollout.State.INSTALLING)
                .isPresent();
    }

    /** Returns the monotonic time of the last refresh, in nanoseconds. */
    long refreshedAt() {
        return now;
    }

    /** Returns whether the host has reported within the last two seconds. */
    boolean reportedRecently(HostId host) {
        PresenceReport status = reports.get(host);
        boolean fresh = status != null && status.age().compareTo(MAX_REPORT_AGE) <= 0;
        return host.equals(self) || (fresh && reachable(host));
    }

    /** Returns whether the host has been unreachable long enough for the rollout to skip it. */
    boolean timedOut(HostId host) {
        PresenceReport status = reports.get(host);
        boolean stale = status != null && status.age().compareTo(UNREACHABLE_AFTER) >= 0;
        return !reachable(host) && (stale || isPast(lostSince, host, UNREACHABLE_AFTER));
    }

    /** Returns whether the host has been unreachable for so long that it is unlikely to recover automatically. */
    boolean lost(HostId host) {
        return !reachable(host) && isPast(lostSince, host, LOST_AFTER);
    }

    /** Returns whether the host has been idle long enough for the rollout to stop waiting for it. */
    boolean idle(HostId host) {
        return isPast(idleSince, host, IDLE_AFTER);
    }

    private boolean isPast(Map<HostId, Long> since, HostId host, Duration limit) {
        return now - since.getOrDefault(host, now) >= limit.toNanos();
    }

    /** Returns the host's report for the current attempt of the given rollout. */
    Optional<HostReport> report(HostId host, Rollout run) {
        return HostReport.of(reports.get(host)).filter(status -> status.isOf(run.id(), run.attempt()));
    }
}
