package org.bowline.volumes.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.base.process.FileTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses pods with the cgroup freezer, and runs their hooks. A separate process resumes them when the agent exits or
 * exceeds the time limit. If that process is killed too, the next agent runs its script.
 *
 * <p>Not thread-safe. The owner must close it.
 */
final class PodFreezer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PodFreezer.class);
    private static final Path SCRIPTS = Path.of("/run/bowline-snapshots");
    private static final boolean V2 = PodCgroups.V2;
    private static final String CONTROL = V2 ? "cgroup.freeze" : "freezer.state";
    private static final String THAWED = V2 ? "0" : "THAWED";

    private static final int HOOK_TIMEOUT = 60; // seconds
    private static final int MAX_OUTPUT = 1 << 20; // bytes; the script prints at most 150 for each hook

    /** The command lines to run before and after the pause. An empty one is skipped. */
    record Hook(List<String> before, List<String> after) {}

    private final Collection<Path> cgroups;
    private final List<Hook> hooks;
    private final Duration limit;
    private final Process watchdog;
    private long frozenAt;

    PodFreezer(Collection<Path> cgroups, List<Hook> hooks, Duration limit) throws IOException {
        this.cgroups = cgroups;
        this.hooks = hooks;
        this.limit = limit;
        List<String> resume = new ArrayList<>();
        cgroups.forEach(cgroup -> resume.add(
                "echo " + THAWED + " >" + quote(cgroup.resolve(CONTROL).toString())));
        hooks.forEach(hook -> resume.add(script(hook.after())));
        resume.add("rm -f \"$0\"");
        Path script = Files.write(Files.createTempFile(Files.createDirectories(SCRIPTS), "resume", ""), resume);
        watchdog = shell("trap '' HUP INT TERM; read frozen && timeout -s KILL %d cat; exec sh %s"
                .formatted(limit.toSeconds(), script));
    }

    /** Resumes the pods that an earlier agent has left paused. Does not wait for their hooks. */
    static void resumeAll() throws IOException {
        for (Path script : Files.isWritable(SCRIPTS) ? FileTree.children(SCRIPTS) : List.<Path>of()) {
            shell("exec sh " + script).getOutputStream().close();
        }
    }

    /** Returns the cgroups of the pods that have mounted one of the volumes, or empty if one has none yet. */
    static Optional<Set<Path>> findPods(Set<String> volumes) throws IOException {
        Set<String> pods = PodCgroups.mounting(volumes);
        Set<Path> found = PodCgroups.of(pods, "freezer");
        return Optional.of(found).filter(all -> all.size() >= pods.size());
    }

    /** Runs the hooks, and returns when every process has stopped or the time limit has passed. */
    void freeze() throws IOException {
        for (Hook hook : hooks) {
            await(shell(script(hook.before())), "pre-snapshot");
        }
        frozenAt = System.nanoTime(); // before the watchdog's timer starts, so this one expires first
        watchdog.getOutputStream().write('\n');
        watchdog.getOutputStream().flush();
        for (Path cgroup : cgroups) {
            do { // with v1, a process that is forking can miss the request
                Files.writeString(cgroup.resolve(CONTROL), V2 ? "1" : "FROZEN");
                LockSupport.parkNanos(1_000_000);
            } while (!isFrozen(cgroup) && !hasExpired());
        }
    }

    private static boolean isFrozen(Path cgroup) throws IOException {
        return Files.readAllLines(cgroup.resolve(V2 ? "cgroup.events" : CONTROL))
                .contains(V2 ? "frozen 1" : "FROZEN");
    }

    /** Returns whether all pods have stayed paused. */
    boolean isFrozen() throws IOException {
        for (Path cgroup : cgroups) {
            if (!isFrozen(cgroup)) {
                return false;
            }
        }
        return !hasExpired();
    }

    Duration pause() {
        return cgroups.isEmpty() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - frozenAt);
    }

    boolean hasExpired() {
        return pause().compareTo(limit) >= 0;
    }

    /** Resumes the pods, and waits for their hooks. */
    @Override
    public void close() throws IOException {
        try {
            for (Path cgroup : cgroups) {
                Files.writeString(cgroup.resolve(CONTROL), THAWED); // the watchdog may have run too early
            }
        } finally {
            await(watchdog, "post-snapshot");
        }
    }

    /** Returns a script that runs a hook, and prints the end of its output only if it fails. */
    private static String script(List<String> command) {
        String words = command.stream().map(PodFreezer::quote).collect(Collectors.joining(" "));
        return command.isEmpty() ? ":" : """
                { timeout -s KILL %d %s 2>&1 </dev/null; echo "(exit code $?)"; } |
                    tail -c 150 | tr '\\n' ' ' | grep -av '(exit code 0) $'
                """.formatted(HOOK_TIMEOUT, words);
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    private static Process shell(String script) throws IOException {
        return new ProcessBuilder("setsid", "sh", "-c", script)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void await(Process process, String hook) throws IOException {
        process.getOutputStream().close();
        String failure = new String(process.getInputStream().readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8).strip();
        if (!failure.isEmpty()) {
            LOG.warn(
                    "A {} hook printed: {}",
                    hook,
                    DisplayName.sanitise(failure, 300)); // viewers see the exception, and the output may be secret
            throw new IOException("the " + hook + " hook failed. Its output is in the agent's log on that host");
        }
    }
}
