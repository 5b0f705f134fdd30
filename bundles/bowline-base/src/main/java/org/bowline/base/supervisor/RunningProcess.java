package org.bowline.base.supervisor;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.base.supervisor.ProcessRecords.SavedProcess;
import org.bowline.base.supervisor.ProcessSpec.HealthProbe;
import org.bowline.base.supervisor.ProcessSpec.Stop;

/** The supervised process, either started by this agent or adopted from a previous one. */
final class RunningProcess {
    private final DetachedProcess process;
    private final LivenessProbe probe;
    private final long logged;
    private final long since = System.nanoTime();
    private SavedProcess saved;
    private boolean stopping;
    private long killAt; // a System.nanoTime value

    /** @param logged the size of the log in bytes when the process started */
    RunningProcess(DetachedProcess process, SavedProcess saved, LivenessProbe probe, long logged) {
        this.process = process;
        this.saved = saved;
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
        return spec.mark().equals(saved.mark());
    }

    /** Whether the spec belongs to a different version of the content. */
    boolean isReplacedBy(ProcessSpec spec) {
        return !spec.content().value().equals(saved.content());
    }

    /** Returns the health check of the version that is running. */
    Optional<HealthProbe> health() {
        return Optional.ofNullable(saved.health());
    }

    /**
     * Records on disk that the process has become healthy. Until then, a restarted agent must not report the process as
     * running.
     */
    void markReady(ProcessSpec spec, ProcessRecords records) throws IOException {
        if (!saved.ready()) {
            SavedProcess ready = SavedProcess.of(process.fingerprint(), spec, true);
            records.write(records.processFile(), ready);
            saved = ready;
        }
    }

    boolean isStopping() {
        return stopping;
    }

    /**
     * Stops the process without blocking; call this repeatedly. The first call sends the stop signal to the process and
     * to its children, unless they are configured to keep running. Later calls kill any of these processes that remain
     * after the grace period.
     *
     * @return whether all of these processes have exited
     */
    boolean end() throws IOException {
        Stop stop = saved.stop();
        boolean first = !stopping;
        if (first) {
            stopping = true;
            killAt = System.nanoTime() + stop.within().toNanos();
            probe.close();
        }
        List<Long> remaining = remaining();
        if (!process.alive() && remaining.isEmpty()) {
            return true;
        }
        if (first) {
            DetachedProcess.signal(stop.signal(), remaining);
        } else if (System.nanoTime() - killAt >= 0) {
            kill(remaining);
        }
        return false;
    }

    /** Whether there is anything left to supervise or stop. */
    boolean exists() throws IOException {
        return !remaining().isEmpty();
    }

    private List<Long> remaining() throws IOException {
        ProcessFingerprint main = process.fingerprint();
        if (saved.stop().childrenStay()) {
            return main.alive() ? List.of(main.pid()) : List.of();
        }
        return process.descendants();
    }

    private void kill(List<Long> remaining) throws IOException {
        if (saved.stop().childrenStay()) {
            remaining.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        } else {
            process.kill();
        }
    }
}
