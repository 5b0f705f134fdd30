package org.bowline.time;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.SystemProgram;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine's clock. It saves the time regularly, so that it can detect a clock that was reset while the machine was
 * off. Programs are resolved against {@code system.root} rather than the PATH, so that tests cannot set the real clock.
 *
 * <p>Confined to one thread, except for {@link #read} and {@link #millis}.
 */
final class HostClock {
    /**
     * The state of a clock, as sent to other hosts.
     *
     * @param time ms since 1970
     * @param lost see {@link Sample#lost}
     */
    record Reading(long time, boolean ntp, long lost) {
        private static final long YEAR_10000 = 253_402_300_800_000L;

        Reading {
            if (time < 0 || time > YEAR_10000 || lost < 0 || lost > YEAR_10000) {
                throw new IllegalArgumentException("the time is out of range");
            }
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(HostClock.class);
    private static final long SAVE_INTERVAL = Duration.ofHours(1).toMillis();

    private final Path root;
    private final StateFile file;
    private final InstantSource wall;
    private final Slew slew;
    private boolean slewing;
    private long saved; // ms since 1970
    private volatile long lostAt; // the saved time if the clock was earlier at startup; otherwise 0
    private volatile boolean ntp;

    HostClock(Path root, Path data, InstantSource wall, Slew slew) throws IOException {
        this.slew = slew;
        this.root = root;
        this.wall = wall;
        file = new StateFile(Files.createDirectories(data.resolve("time")).resolve("last-seen"));
        saved = file.readOrDelete(bytes -> Json.read(bytes, Long.class)).orElse(0L);
        lostAt = wall.millis() < saved ? saved : 0;
    }

    long millis() {
        return wall.millis();
    }

    Reading read() {
        long reached = lostAt; // read first, so that a time from before a step is never reported as valid
        long now = wall.millis();
        return new Reading(now, ntp, Math.max(0, reached - now));
    }

    /** Declares the current time valid, even if it is earlier than the saved time. */
    void accept() {
        lostAt = 0;
    }

    /** Saves the time if that is due. A jump while the agent is running counts as deliberate. */
    void save() throws IOException {
        long now = wall.millis();
        if (now >= lostAt) {
            accept();
            if (now < saved || now - saved >= SAVE_INTERVAL) {
                file.write(Json.bytes(now));
                saved = now;
            }
        }
    }

    /** Asks the system whether an NTP daemon has synchronised the clock. */
    boolean checkNtp() {
        try {
            ntp = run("usr/bin/timedatectl", "show", "--property=NTPSynchronized", "--value")
                    .equals("yes");
        } catch (IOException e) { // timedatectl needs systemd and D-Bus
            LOG.debug("Cannot run timedatectl; checking only for systemd-timesyncd: {}", e.toString());
            ntp = Files.exists(root.resolve("run/systemd/timesync/synchronized"));
        }
        return ntp;
    }

    /**
     * Moves the clock by the given number of ms. The step is relative, so a slow start of the program adds no error.
     */
    void step(long offset) throws IOException {
        stopSlewing();
        run("bin/date", "-u", "-s", (offset < 0 ? "" : "+") + BigDecimal.valueOf(offset, 3) + " seconds");
        if (Files.exists(root.resolve("sbin/hwclock"))) {
            try {
                run("sbin/hwclock", "--systohc");
            } catch (IOException e) {
                LOG.warn("Cannot set the hardware clock; the time may be wrong after a reboot: {}", e.getMessage());
            }
        }
    }

    /** Moves the clock gradually by the given number of ms, instead of by what remains of an earlier call. */
    void slew(long offset) throws IOException {
        slew.start(offset);
        slewing = true;
    }

    boolean isSlewing() {
        return slewing;
    }

    void stopSlewing() throws IOException {
        if (slewing) {
            slew.start(0);
            slewing = false;
        }
    }

    private String run(String program, String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add(0, root.resolve(program).toString());
        String output = SystemProgram.query("/" + program, line, code -> false);
        return output.substring(output.lastIndexOf('\n') + 1); // warnings may precede the result
    }
}
