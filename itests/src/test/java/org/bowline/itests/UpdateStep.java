package org.bowline.itests;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A step in a host's update, as indicated by the files in its {@code data/update} directory. */
enum UpdateStep {
    /** The release is being verified and staged. */
    STAGING,
    /** The install request has been written, and the installer may already have read it. */
    ORDERED,
    /** Karaf's features service is installing the release. */
    INSTALLING,
    /** The release is installed and must pass its health checks. */
    GATE,
    /** The release is healthy, and the host is checking that it can still reach its peers. */
    INSTALLED,
    /** The release has been accepted, and is being monitored for another minute. */
    KEPT,
    /** The release failed and is being rolled back. */
    RETURNING;

    private static final long LIMIT = TimeUnit.SECONDS.toNanos(180);

    /**
     * Kills a host as soon as its next update reaches this step, to simulate a power cut. Returns the phase that the
     * installer had recorded by then.
     *
     * @param before the ID of the host's previous install request; see {@link #order}
     */
    String kill(Agent victim, String before) throws IOException {
        ProcessHandle jvm = ProcessHandle.of(victim.pid()).orElseThrow();
        Path folder = victim.base().resolve("data/update");
        for (long end = System.nanoTime() + LIMIT; !reached(folder, before); ) {
            if (System.nanoTime() > end) {
                throw new IOException(victim.name() + " never reached " + this);
            }
            rest();
        }
        jvm.destroyForcibly(); // kill the JVM first for exact timing; the launcher is next
        victim.kill();
        Properties state = read(folder, "state.properties");
        String order = order(victim); // during staging, this is still the previous update's request
        boolean taken = !order.equals(before) && state.getProperty("order", "").equals(order);
        return taken ? state.getProperty("phase", "") : "not taken";
    }

    private static void rest() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** The ID of the host's current install request; empty if there is none. */
    static String order(Agent agent) throws IOException {
        return read(agent.base().resolve("data/update"), "order.properties").getProperty("id", "");
    }

    private boolean reached(Path folder, String before) throws IOException {
        if (this == STAGING) {
            try (Stream<Path> inside = Files.list(folder.resolve("tmp"))) {
                return inside.anyMatch(Files::isDirectory);
            } catch (NoSuchFileException e) {
                return false;
            }
        }
        String order = read(folder, "order.properties").getProperty("id", "");
        if (order.equals(before)) {
            return false;
        }
        Properties state = read(folder, "state.properties");
        boolean taken = state.getProperty("order", "").equals(order);
        String phase = taken ? state.getProperty("phase", "") : "";
        return switch (this) {
            case STAGING, ORDERED -> true;
            case INSTALLING -> !phase.isEmpty(); // this phase may end between two polls
            case GATE -> !phase.isEmpty() && !phase.equalsIgnoreCase(INSTALLING.name());
            case INSTALLED, RETURNING -> phase.equalsIgnoreCase(name());
            case KEPT ->
                read(folder, "verdict.properties").getProperty("order", "").equals(order);
        };
    }

    private static Properties read(Path folder, String name) throws IOException {
        Properties file = new Properties();
        try (Reader in = new StringReader(Files.readString(folder.resolve(name)))) {
            file.load(in);
        } catch (NoSuchFileException e) {
            return file; // not written yet
        }
        return file;
    }
}
