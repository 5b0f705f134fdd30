package org.bowline.base.supervisor;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/** A process that outlives the agent that started it. Thread-safe. */
final class DetachedProcess {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /**
     * A shell wrapper that waits for a line on stdin before it executes the program. The agent sends the line only
     * after it has recorded the process, so a crash in between cannot leave an untracked process running.
     */
    private static final String GATE = "read -r go && exec \"$@\" </dev/null";

    /**
     * How long after its last sighting a PID is assumed not to have been reused. The kernel assigns PIDs cyclically.
     */
    private static final Duration PID_REUSE_TIME = Duration.ofSeconds(30);

    private final ProcessFingerprint fingerprint;

    /**
     * The handle that provides the exit code; present only if this agent started the process. No exit callback is
     * registered on it, because that would keep the classes of a replaced module loaded.
     */
    private final Optional<Process> own;

    private volatile long trustedUntil; // a System.nanoTime value

    private DetachedProcess(ProcessFingerprint fingerprint, Optional<Process> own) {
        this.fingerprint = fingerprint;
        this.own = own;
        this.trustedUntil = System.nanoTime() + (own.isPresent() ? PID_REUSE_TIME.toNanos() : 0);
    }

    /** Returns a process that a previous agent recorded. The process may have exited long ago. */
    static DetachedProcess adopt(ProcessFingerprint fingerprint) {
        return new DetachedProcess(fingerprint, Optional.empty());
    }

    /** Persists the fingerprint of a new process. */
    interface Recorder {
        void record(ProcessFingerprint fingerprint) throws IOException;
    }

    /**
     * Starts a program in its own session, so that all of its descendants can be stopped later.
     *
     * @param folder the working directory, which is also used as {@code HOME}
     * @param output the destination of stdout and stderr
     */
    static DetachedProcess start(PreparedCommand command, Path folder, Redirect output, Recorder recorder)
            throws IOException {
        List<String> words = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            words.add(SETSID.toString());
        }
        words.addAll(List.of("/bin/sh", "-c", GATE, "bowline"));
        words.addAll(command.words());
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output);
        Map<String, String> environment = builder.environment();
        environment.clear(); // do not leak the agent's environment
        environment.putAll(Map.of("PATH", PreparedCommand.PATH, "HOME", folder.toString(), "LANG", "C.UTF-8"));
        environment.putAll(command.environment());
        String mark = UUID.randomUUID().toString();
        environment.put(ProcessFingerprint.VARIABLE, mark);
        Process process = builder.start();
        try (OutputStream gate = process.getOutputStream()) {
            ProcessFingerprint fingerprint = ProcessFingerprint.of(process.pid(), mark);
            recorder.record(fingerprint);
            gate.write('\n');
            return new DetachedProcess(fingerprint, Optional.of(process));
        }
    }

    ProcessFingerprint fingerprint() {
        return fingerprint;
    }

    boolean alive() {
        boolean alive = own.map(Process::isAlive).orElseGet(fingerprint::alive);
        if (alive) {
            trustedUntil = System.nanoTime() + PID_REUSE_TIME.toNanos();
        }
        return alive;
    }

    /** Returns the PIDs of this process and of the processes that it started, as far as they are still alive. */
    List<Long> descendants() throws IOException {
        boolean trusted = alive() || System.nanoTime() - trustedUntil < 0;
        List<Long> found = fingerprint.descendants(trusted);
        if (trusted && !found.isEmpty()) {
            trustedUntil = System.nanoTime() + PID_REUSE_TIME.toNanos();
        }
        return found;
    }

    /** Returns the exit code of the finished process, or empty if the process was started by a previous agent. */
    OptionalInt exitCode() {
        return own.stream().mapToInt(Process::exitValue).findFirst();
    }

    /** Sends a signal to the given processes. */
    static void signal(String name, List<Long> pids) throws IOException {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$@\"", "bowline"));
        words.add(name);
        pids.forEach(pid -> words.add(pid.toString()));
        new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(new File("/dev/null"))
                .start();
    }

    /** Kills the process and all its descendants, even those forked during this call, without waiting for them. */
    void kill() throws IOException {
        Set<Long> killed = new HashSet<>();
        List<Long> left = descendants();
        while (killed.addAll(left)) {
            left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
            left = descendants();
        }
    }
}
