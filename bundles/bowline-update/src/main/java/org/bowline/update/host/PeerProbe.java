package org.bowline.update.host;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;

/**
 * Checks connectivity after an installation. At least one previously reachable peer must have sent a report since the
 * installation. After an agent restart, this host's REST API must also respond. If the Local UI was responding before
 * the installation, it must still respond. Used only by the {@code bowline-update} thread.
 */
public final class PeerProbe {
    /** How long to wait for a report from a peer. */
    static final Duration PEER_TIMEOUT = Duration.ofSeconds(15);

    /** How long to wait for the Local UI, whose web server may restart. The installer waits 30 s for a verdict. */
    static final Duration UI_TIMEOUT = Duration.ofSeconds(22);

    /** How long to wait after an agent restart. This is longer because peers back off between connection attempts. */
    static final Duration RESTART_TIMEOUT = Duration.ofSeconds(40);

    private final Presence presence;
    private final BooleanSupplier rest;
    private final BooleanSupplier ui;
    private final HostId self;
    private final LongSupplier nanos;
    private final Duration steady;
    private String requestId = "";
    private long since;

    /** @param steady the installer's stabilisation period; reports received during that period are accepted too */
    public PeerProbe(Presence presence, ThisHost host, HostId self, LongSupplier nanos, Duration steady) {
        this.presence = presence;
        this.rest = host.rest();
        this.ui = host.ui();
        this.self = self;
        this.nanos = nanos;
        this.steady = steady;
    }

    /** Returns the peers that are currently reachable. */
    List<HostId> reached() {
        return presence.reports().entrySet().stream()
                .filter(each -> !each.getKey().equals(self) && each.getValue().reachable())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns whether the Local UI currently responds. */
    boolean servesUi() {
        return ui.getAsBoolean();
    }

    /**
     * Returns the problem found after the attempt. The result is an empty string if all checks passed, or an empty
     * {@code Optional} if the outcome is not known yet.
     */
    Optional<String> problem(UpdateAttempt last) {
        if (!last.order().equals(requestId)) {
            requestId = last.order();
            since = nanos.getAsLong();
        }
        Duration elapsed = Duration.ofNanos(nanos.getAsLong() - since);
        if (!last.peers().isEmpty() && !anyPeerReported(last, elapsed)) {
            return failIfTimedOut(last, elapsed, PEER_TIMEOUT, "All previously reachable hosts are now unreachable");
        }
        if (last.replacesAgent() && !rest.getAsBoolean()) {
            return failIfTimedOut(last, elapsed, PEER_TIMEOUT, "The host's REST API is not responding");
        }
        return last.ui() && !servesUi()
                ? failIfTimedOut(last, elapsed, UI_TIMEOUT, "The host's Local UI is no longer responding")
                : Optional.of("");
    }

    private static Optional<String> failIfTimedOut(
            UpdateAttempt last, Duration elapsed, Duration usual, String reason) {
        Duration timeout = last.replacesAgent() ? RESTART_TIMEOUT : usual;
        return elapsed.compareTo(timeout) < 0 ? Optional.empty() : Optional.of(reason);
    }

    private boolean anyPeerReported(UpdateAttempt last, Duration elapsed) {
        Map<HostId, PresenceReport> reports = presence.reports();
        return last.peers().stream()
                .map(reports::get)
                .anyMatch(report ->
                        report != null && report.reachable() && report.age().compareTo(elapsed.plus(steady)) <= 0);
    }
}
