package org.bowline.driver.process.run;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/**
 * A process that does not end with whoever started it.
 *
 * @param fingerprint by which it is found again
 * @param own what tells its exit code; only an agent that started a process itself learns that. Nobody waits for it by
 *     a callback, which would keep the classes of a bundle that was replaced
 */
record DetachedProcess(ProcessFingerprint fingerprint, Optional<Process> own) {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /**
     * Waits for a line before it becomes the program. Whoever starts it records first what it started; if the agent
     * dies in between, the line never comes, and no process runs that nobody knows.
     */
    private static final String GATE = "read -r go && exec \"$@\" </dev/null";

    /** Keeps in a file what was started. */
    interface Recorder {
        void record(ProcessFingerprint fingerprint) throws IOException;
    }

    /**
     * Starts a program in a session of its own, so that all that it starts can be ended.
     *
     * @param folder where it runs, and its home
     * @param output takes what it writes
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
        environment.clear(); // the agent's own is nobody else's business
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

    boolean alive() {
        return own.map(Process::isAlive).orElseGet(fingerprint::alive);
    }

    /** The exit code of one that has ended, if this agent knows. */
    OptionalInt exitCode() {
        return own.stream().mapToInt(Process::exitValue).findFirst();
    }

    /** Sends a signal to those processes. */
    static void signal(String name, List<Long> pids) throws IOException {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$@\"", "bowline"));
        words.add(name);
        pids.forEach(pid -> words.add(pid.toString()));
        new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(new File("/dev/null"))
                .start();
    }

    /** Kills it and all that it started, also what it starts at this very moment; all of it is gone a moment later. */
    void kill() throws IOException {
        Set<Long> killed = new HashSet<>();
        List<Long> left = fingerprint.descendants();
        while (killed.addAll(left)) {
            left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
            left = fingerprint.descendants();
        }
    }
}
