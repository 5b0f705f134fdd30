package org.bowline.driver.process.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
     * Sends its signal to it and, unless they stay, to its children, and kills what is left after a while. Does what is
     * next each time.
     *
     * @return whether all of these have ended
     */
    boolean end() throws IOException {
        Stop stop = kept.stop();
        boolean first = !ending;
        if (first) {
            ending = true;
            killAt = System.nanoTime() + stop.within().toNanos();
            probe.close();
        }
        List<Long> left = left();
        if (!process.alive() && left.isEmpty()) {
            return true;
        }
        if (first) {
            DetachedProcess.signal(stop.signal(), left);
        } else if (System.nanoTime() - killAt >= 0) {
            kill(left);
        }
        return false;
    }

    private List<Long> left() throws IOException {
        ProcessFingerprint main = process.fingerprint();
        if (kept.stop().childrenStay()) {
            return main.alive() ? List.of(main.pid()) : List.of();
        }
        return main.descendants();
    }

    private void kill(List<Long> left) throws IOException {
        if (kept.stop().childrenStay()) {
            left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        } else {
            process.kill();
        }
    }
}
