package org.bowline.driver.process.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.bowline.driver.process.run.ProcessRecords.Kept;
import org.bowline.driver.process.run.ProcessSpec.HealthProbe;
import org.bowline.driver.process.run.ProcessSpec.Stop;

/** The process that is kept running, from its start, or from when it was found again. */
final class RunningProcess {
    private final DetachedProcess process;
    private final LivenessProbe probe;
    private final long logged;
    private final long since = System.nanoTime();
    private Kept kept;
    private boolean ending;
    private long killAt; // by System.nanoTime

    /** @param logged bytes that were in its log before it wrote anything */
    RunningProcess(DetachedProcess process, Kept kept, LivenessProbe probe, long logged) {
        this.process = process;
        this.kept = kept;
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
        return spec.mark().equals(kept.mark());
    }

    /** Whether that spec is of another version of the provider. */
    boolean isReplacedBy(ProcessSpec spec) {
        return !spec.content().value().equals(kept.content());
    }

    /** How its own version is asked whether it does its work. */
    Optional<HealthProbe> health() {
        return Optional.ofNullable(kept.health());
    }

    /** Notes that it has become healthy. Until then, the next agent must not say that it runs. */
    void markReady(ProcessSpec spec, ProcessRecords records) throws IOException {
        if (!kept.ready()) {
            Kept ready = Kept.of(process.fingerprint(), spec, true);
            records.write(records.kept(), ready);
            kept = ready;
        }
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
        Stop stop = kept.stop();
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
