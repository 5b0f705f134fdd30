package org.bowline.base.supervisor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.bowline.base.supervisor.OneShotCommand.Outcome;
import org.bowline.base.supervisor.ProcessSpec.HealthProbe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a process by running its health command periodically. A process without a health command counts as healthy
 * once it has been running for a while.
 */
final class LivenessProbe implements Closeable {
    static final String NAME = "health";

    private static final Logger LOG = LoggerFactory.getLogger(LivenessProbe.class);
    private static final int THRESHOLD = 2; // consecutive failures; a single failure may be caused by high load

    private final ProcessRecords records;
    private final Duration settled;
    private final long began = System.nanoTime();
    private Optional<OneShotCommand> command = Optional.empty();
    private long next = began;
    private boolean everHealthy;
    private boolean healthy;
    private int failures;
    private long failingSince = began;
    private String message = "";
    private boolean cannotStart; // ensures that a failure to start the command is logged only once

    /**
     * @param settled how long a process without a health command must run before it counts as healthy; this time
     *     increases after failures
     */
    LivenessProbe(ProcessRecords records, Duration settled, boolean healthy) {
        this.records = records;
        this.settled = settled;
        this.healthy = healthy;
        this.everHealthy = healthy;
    }

    /**
     * Starts the health command if it is due, and collects the result once it has finished. A failure to start the
     * command (for example, because the disk is full) does not count as a failed check.
     */
    void poll(Optional<HealthProbe> probe, Path folder, String secret) throws IOException {
        long now = System.nanoTime();
        if (probe.isEmpty()) {
            healthy |= now - began >= settled.toNanos();
            return;
        }
        HealthProbe config = probe.get();
        if (command.isPresent()) {
            Optional<Outcome> outcome = command.get().poll();
            if (outcome.isPresent()) {
                command = Optional.empty();
                count(outcome.get(), now);
                next = now + pause(config).toNanos();
            }
        } else if (now - next >= 0) {
            try {
                command = Optional.of(new OneShotCommand(config.command(), folder, records, NAME, secret));
                cannotStart = false;
            } catch (IOException e) {
                if (!cannotStart) {
                    LOG.warn("Cannot start the health command {}; retrying", config.command(), e);
                }
                cannotStart = true;
                message = "its health command cannot be started: " + e.getMessage();
                next = now + pause(config).toNanos();
            }
        }
    }

    /** Checks more often until the process is healthy, because a user may be waiting for it. */
    private Duration pause(HealthProbe config) {
        return healthy || config.every().compareTo(settled) < 0 ? config.every() : settled;
    }

    private void count(Outcome outcome, long now) {
        if (outcome.success()) {
            failures = 0;
            healthy = true;
            everHealthy = true;
            return;
        }
        if (failures == 0 && everHealthy) {
            failingSince = now;
        }
        failures++;
        message = "its health command " + outcome.message();
        healthy &= failures < THRESHOLD;
    }

    boolean isHealthy() {
        return healthy;
    }

    /** Whether the process has become unhealthy, or has failed to become healthy within the given time. */
    boolean isFailing(Duration timeout) {
        return failures >= THRESHOLD && (everHealthy || isUnhealthyFor(timeout));
    }

    /** Whether the process has been continuously unhealthy for the given time. */
    boolean isUnhealthyFor(Duration time) {
        return failures > 0 && System.nanoTime() - failingSince >= time.toNanos();
    }

    /** Returns the reason for the last failed check. */
    String message() {
        return message;
    }

    @Override
    public void close() throws IOException {
        if (command.isPresent()) {
            command.get().close();
            command = Optional.empty();
        }
    }
}
