package org.bowline.peers.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.bowline.api.Reason;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthReport;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ThreadPools;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all {@link HealthCheck}s every five seconds and publishes the result in presence. Owns the thread
 * {@code bowline-health}.
 */
@Component(service = {})
public final class HealthMonitor {
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
    private static final int MAX_LENGTH = 300; // maximum characters in a reason or fix; see Presence.MAX_VALUE

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<HealthCheck> checks = List.of();

    private final Presence presence;
    private final ScheduledThreadPoolExecutor timer = ThreadPools.timer("bowline-health");

    @Activate // wiring only; no threads run until start()
    public HealthMonitor(@Reference Presence presence) {
        this.presence = presence;
    }

    @Activate
    void start() {
        ThreadPools.repeat(timer, this::round, Duration.ZERO, PAUSE);
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
    }

    /** Runs all checks once and publishes the result. */
    void round() {
        try {
            presence.publish(HealthReport.KEY, encode(report()));
        } catch (RuntimeException e) {
            LOG.warn("Cannot run the health checks; retrying in the next round", e);
        }
    }

    private HealthReport report() {
        List<String> reasons = new ArrayList<>();
        List<String> fixes = new ArrayList<>();
        for (HealthCheck check : checks) {
            problem(check).ifPresent(problem -> {
                reasons.add(problem.detail());
                fixes.add(problem.fix());
            });
        }
        if (reasons.isEmpty()) {
            return HealthReport.HEALTHY;
        }
        return new HealthReport(HealthReport.State.UNHEALTHY, join(reasons), join(fixes));
    }

    /**
     * Encodes the report, shortening its text until it fits. A character limit is not enough, because a character may
     * take several bytes.
     */
    private byte[] encode(HealthReport report) {
        byte[] json = Json.bytes(report);
        for (int maxLength = MAX_LENGTH; json.length > Presence.MAX_VALUE; maxLength /= 2) {
            json = Json.bytes(new HealthReport(
                    report.state(), truncate(report.reason(), maxLength), truncate(report.fix(), maxLength)));
        }
        return json;
    }

    private static Optional<Reason> problem(HealthCheck check) {
        try {
            return check.problem();
        } catch (RuntimeException e) {
            LOG.warn("Health check {} threw an exception; reporting this host as Unhealthy", check.name(), e);
            return Optional.of(new Reason(
                    "The health check " + check.name() + " could not run", "See this host's log for details"));
        }
    }

    private static String join(List<String> sentences) {
        return truncate(String.join("; ", sentences), MAX_LENGTH);
    }

    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…";
    }
}
