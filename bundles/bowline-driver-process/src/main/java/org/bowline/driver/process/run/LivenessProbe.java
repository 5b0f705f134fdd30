package org.bowline.driver.process.run;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.bowline.driver.process.run.OneShotCommand.Outcome;
import org.bowline.driver.process.run.ProcessSpec.HealthProbe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a process that runs does its work: its health command is run again and again. Without one it is healthy once
 * it has lived for a while.
 */
final class LivenessProbe implements Closeable {
    static final String NAME = "health";

    private static final Logger LOG = LoggerFactory.getLogger(LivenessProbe.class);
    private static final int THRESHOLD = 2; // failures in a row; one may be due to a busy machine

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
    private boolean cannotStart; // the command; logged once

    /** @param settled after so long a process without a health command is healthy; longer for what has failed before */
    LivenessProbe(ProcessRecords records, Duration settled, boolean healthy) {
        this.records = records;
        this.settled = settled;
        this.healthy = healthy;
        this.everHealthy = healthy;
    }

    /**
     * Starts the command if it is due, and takes its outcome if there is one. That it cannot be started, as when the
     * disk is full, says nothing about the process.
     */
    void poll(Optional<HealthProbe> probe, Path folder, String secret) throws IOException {
        long now = System.nanoTime();
        if (probe.isEmpty()) {
            healthy |= now - began >= settled.toNanos();
            return;
        }
        HealthProbe how = probe.get();
        if (command.isPresent()) {
            Optional<Outcome> outcome = command.get().poll();
            if (outcome.isPresent()) {
                command = Optional.empty();
                count(outcome.get(), now);
                next = now + pause(how).toNanos();
            }
        } else if (now - next >= 0) {
            try {
                command = Optional.of(new OneShotCommand(how.command(), folder, records, NAME, secret));
                cannotStart = false;
            } catch (IOException e) {
                if (!cannotStart) {
                    LOG.warn("The health command of the process cannot be started; trying again", e);
                }
                cannotStart = true;
                message = "its health command cannot be started: " + e.getMessage();
                next = now + pause(how).toNanos();
            }
        }
    }

    /** Until it is healthy, it is asked more often: somebody waits for it. */
    private Duration pause(HealthProbe how) {
        return healthy || how.every().compareTo(settled) < 0 ? how.every() : settled;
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

    /** Whether it was healthy before and is not any more, or has not become healthy for that long. */
    boolean isFailing(Duration patience) {
        return failures >= THRESHOLD && (everHealthy || isUnhealthyFor(patience));
    }

    /** Whether it has not been healthy for that long in one go. */
    boolean isUnhealthyFor(Duration time) {
        return failures > 0 && System.nanoTime() - failingSince >= time.toNanos();
    }

    /** Why it was not healthy the last time. */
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
