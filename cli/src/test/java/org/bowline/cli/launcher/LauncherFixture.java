package org.bowline.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the agent's launcher with a shell script in place of the JVM. */
@Execution(ExecutionMode.CONCURRENT) // the tests spend most of their time waiting
abstract class LauncherFixture {
    private static final Path SCRIPTS = Path.of("src/main/sh");
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * The fake JVM. It waits for the launcher to write its process id, creates a populated Karaf cache, and appends its
     * arguments to {@code starts}. It then acts on the next line of {@code steps}:
     *
     * <ul>
     *   <li>a number: exit with this code
     *   <li>{@code healthy}, {@code kept}, {@code kept CODE}, {@code unwell REASON}: report this for the release on
     *       trial
     *   <li>{@code ignore-term}: ignore SIGTERM
     *   <li>{@code slow}: take 13 s to exit after SIGTERM
     *   <li>no line: run until SIGTERM
     * </ul>
     *
     * <p>Child processes close descriptor 9, since a real JVM does not pass the agent's lock on to children.
     */
    private static final String JAVA = """
            #!/bin/sh
            case "$*" in
            *-XshowSettings*) printf ' java.%s.version = 25\\n' vm specification >&2; exit 0 ;;
            esac
            trap 'echo TERM $(ls "$FAKE/base/data/releases" | grep -x restart) >>"$FAKE/signals"; exit 143' TERM
            until [ "$(cat "$FAKE/base/run/agent.pid" 2>/dev/null)" = $$ ]; do sleep 0.05 9>&-; done
            state=$(echo "$*" | sed 's/.*-Dkaraf.data=\\([^ ]*\\).*/\\1/')/cache/bundle19/data
            mkdir -p "$state" && echo '{}' >"$state/state.json" && echo '{}' >"$state/digraph.json"
            step=$(head -n 1 "$FAKE/steps")
            sed -i 1d "$FAKE/steps"
            trial=$(echo "$*" | sed 's/.*-Dbowline.trial=\\([^ ]*\\).*/\\1/')
            releases=$FAKE/base/data/releases
            echo "$LC_ALL" >>"$FAKE/locales"
            echo "$*" >>"$FAKE/starts"
            case "$step" in
            healthy) echo "$trial" >"$releases/healthy" ;;
            kept) echo "$trial" >"$releases/healthy"; echo "$trial" >"$releases/kept" ;;
            kept*) echo "$trial" >"$releases/kept"; exit "${step#kept }" ;;
            unwell*) echo "$trial ${step#unwell }" >"$releases/unwell"; exit 75 ;;
            ignore-term) trap '' TERM ;;
            slow) trap 'sleep 13 9>&-; exit 143' TERM; touch "$FAKE/slow" ;;
            ?*) exit "$step" ;;
            esac
            while :; do sleep 5 9>&- & wait $!; done
            """;

    @TempDir
    Path folder;

    private final List<Process> launchers = new ArrayList<>();

    @BeforeEach
    void createInstallation() throws IOException {
        createInstallation(folder.resolve("home"));
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        installScript(Files.writeString(folder.resolve("java.sh"), JAVA), java);
        scriptJvm();
    }

    /** Creates an installation directory that contains the launcher scripts. */
    final void createInstallation(Path home) throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("etc"));
        Files.writeString(home.resolve("etc/bowline.yaml.dist"), "name: test\n");
        for (String script : List.of("bowline-agent", "bowline-jvm")) {
            installScript(SCRIPTS.resolve(script), home.resolve("bin").resolve(script));
        }
    }

    /**
     * Lets another process write the script. Linux refuses to execute a file that is open for writing, and any process
     * that a concurrent test starts briefly inherits the open files of this JVM.
     */
    static void installScript(Path source, Path target) throws IOException {
        Process install = new ProcessBuilder("install", "-m", "700", source.toString(), target.toString()).start();
        assertThat(install.onExit().join().exitValue()).isZero();
    }

    @AfterEach
    void killAll() {
        for (Process launcher : launchers) {
            List<ProcessHandle> all = launcher.descendants().toList();
            launcher.destroyForcibly();
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /**
     * Starts the launcher with default signal handling, as a terminal would. This is needed because a build that runs
     * in the background ignores SIGINT and SIGHUP.
     */
    final Process launch() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "env",
                "--default-signal=INT,HUP",
                folder.resolve("home/bin/bowline-agent").toString(),
                "--base",
                folder.resolve("base").toString());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("FAKE", folder.toString());
        builder.environment().put("LC_ALL", "C"); // the locale used by cron and containers
        builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("output").toFile()));
        Process launcher = builder.start();
        launchers.add(launcher);
        return launcher;
    }

    /** Sets the behaviour of the fake JVM for subsequent runs, one step per run. */
    final void scriptJvm(String... steps) throws IOException {
        Files.write(folder.resolve("steps"), List.of(steps));
    }

    final void stop(Process launcher) throws Exception {
        launcher.destroy();
        exitCode(launcher);
    }

    static int exitCode(Process launcher) throws InterruptedException {
        assertThat(launcher.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return launcher.exitValue();
    }

    final void awaitStarts(int count) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(lines("starts"))
                        .as("the launcher printed %s", lines("output"))
                        .hasSize(count));
    }

    final List<String> lines(String file) throws IOException {
        Path path = folder.resolve(file);
        return Files.exists(path) ? Files.readAllLines(path) : List.of();
    }

    final ProcessHandle jvm() throws IOException {
        String pid = Files.readString(folder.resolve("base/run/agent.pid")).strip();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }
}
