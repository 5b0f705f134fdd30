package org.bowline.driver.process.run;

import java.io.IOException;
import java.time.Duration;
import org.bowline.driver.process.run.ProcessSpec.Stop;

/** The process that is kept running, from its start, or from when it was found again. */
final class RunningProcess {
    private final DetachedProcess process;
    private final String mark;
    private final Stop stop;
    private final LivenessProbe probe;
    private final long logged;
    private final long since = System.nanoTime();
    private boolean ending;
    private long killAt; // by System.nanoTime

    /**
     * @param mark of the spec that it fulfils
     * @param logged bytes that were in its log before it wrote anything
     */
    RunningProcess(DetachedProcess process, String mark, Stop stop, LivenessProbe probe, long logged) {
        this.process = process;
        this.mark = mark;
        this.stop = stop;
        this.probe = probe;
        this.logged = logged;
    }

    DetachedProcess process() {
        return process;
    }

    LivenessProbe probe() {
        return probe;
    }

    long logged() {
        return logged;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - since);
    }

    boolean matches(ProcessSpec spec) {
        return spec.mark().equals(mark);
    }

    boolean isEnding() {
        return ending;
    }

    /**
     * Sends its signal to it and to all that it started, and kills what is left after a while. Does what is next each
     * time.
     *
     * @return whether nothing of it is left
     */
    boolean end() throws IOException {
        boolean first = !ending;
        if (first) {
            ending = true;
            killAt = System.nanoTime() + stop.within().toNanos();
            probe.close();
        }
        if (!process.alive() && process.fingerprint().descendants().isEmpty()) {
            return true;
        }
        if (first) {
            process.signal(stop.signal());
        } else if (System.nanoTime() - killAt >= 0) {
            process.kill();
        }
        return false;
    }
}
