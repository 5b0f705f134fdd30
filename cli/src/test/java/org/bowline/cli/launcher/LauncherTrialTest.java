package org.bowline.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the launcher runs a release on trial, and then keeps it or rolls it back. */
class LauncherTrialTest extends LauncherFixture {
    private Path releases;

    @BeforeEach
    void makeRelease() throws IOException {
        releases = Files.createDirectories(folder.resolve("base/data/releases"));
        createInstallation(releases.resolve("2.0/home"));
    }

    @Test
    void aKeptReleaseRunsFromThenOn() throws Exception {
        scriptJvm("75", "kept 75", "3");
        request("7 2.0 90");

        int code = exitCode(launch());

        assertThat(code).isEqualTo(3);
        assertThat(started()).containsExactly("2.0 7", "2.0 7", "2.0 ");
        assertThat(file("current")).isEqualTo("2.0");
        assertThat(file("previous")).isEqualTo("own");
        assertThat(onTrial()).isEmpty();
    }

    @Test
    void theLauncherExitsWhenAKeptReleaseExits() throws Exception {
        scriptJvm("kept 4", "3");
        request("7 2.0 90");

        assertThat(exitCode(launch())).isEqualTo(4);
        assertThat(exitCode(launch())).isEqualTo(3);

        assertThat(started()).containsExactly("2.0 7", "2.0 ");
    }

    @Test
    void aReleaseStartsFromItsOwnDirectoryWithAnEmptyCache() throws Exception {
        Path old = Files.createDirectories(releases.resolve("2.0/karaf/cache/old"));
        request("7 2.0 90");

        Process launcher = launch();
        awaitStarts(1);

        assertThat(old).doesNotExist();
        assertThat(lines("starts").get(0))
                .contains("-Dkaraf.home=" + releases.toRealPath().resolve("2.0/home") + " ")
                .contains("-Dkaraf.data=" + releases.toRealPath().resolve("2.0/karaf") + " ")
                .contains("-Dbowline.home.own=" + folder.toRealPath().resolve("home") + " ")
                .contains("-Dbowline.data=" + releases.toRealPath().getParent() + " ");
        stop(launcher);
    }

    @Test
    void aReleaseIsRolledBackAfterTwoCrashes() throws Exception {
        scriptJvm("1", "1");
        request("7 2.0 90");

        Process launcher = launch();
        awaitStarts(3);

        assertThat(started()).containsExactly("2.0 7", "2.0 7", "own ");
        assertThat(file("returned")).startsWith("7 the agent exited 2 times");
        assertThat(onTrial()).isEmpty();
        assertThat(releases.resolve("current")).doesNotExist();
        stop(launcher);
    }

    @Test
    void aSingleCrashIsTolerated() throws Exception {
        scriptJvm("1", "kept 75");
        request("7 2.0 90");

        Process launcher = launch();
        awaitStarts(3);

        assertThat(started()).containsExactly("2.0 7", "2.0 7", "2.0 ");
        stop(launcher);
    }

    @Test
    void aReleaseThatReportsAFailureIsRolledBackImmediately() throws Exception {
        scriptJvm("unwell a bundle is not active");
        request("7 2.0 90");

        Process launcher = launch();
        awaitStarts(2);

        assertThat(started()).containsExactly("2.0 7", "own ");
        assertThat(file("returned")).isEqualTo("7 a bundle is not active");
        stop(launcher);
    }

    @Test
    void aHangingReleaseIsRolledBackAfterTheTimeLimit() throws Exception {
        request("7 2.0 10");

        Process launcher = launch();
        awaitStarts(2);

        assertThat(started()).containsExactly("2.0 7", "own ");
        assertThat(file("returned")).startsWith("7 ").endsWith("within 10 s");
        stop(launcher);
    }

    @Test
    void aReleaseThatIgnoresSigtermIsKilled() throws Exception {
        scriptJvm("ignore-term");
        request("7 2.0 10");

        Process launcher = launch();
        awaitStarts(2);

        assertThat(started()).containsExactly("2.0 7", "own ");
        stop(launcher);
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy", "kept"})
    void theTimeLimitEndsWhenTheReleaseIsHealthy(String report) throws Exception {
        scriptJvm(report);
        request("7 2.0 10");

        Process launcher = launch();
        awaitStarts(1);

        await().during(Duration.ofSeconds(12))
                .atMost(TIMEOUT)
                .until(() -> lines("starts").size() == 1 && jvm().isAlive());
        stop(launcher);
    }

    @Test
    void theTrialOutlivesALauncherThatIsKilled() throws Exception {
        request("7 2.0 90");
        Process launcher = launch();
        awaitStarts(1);
        kill(launcher);

        scriptJvm("", "kept 75");
        Process second = launch();
        awaitStarts(2);
        kill(second);
        scriptJvm("0");

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("2.0 7", "2.0 7", "own ");
        assertThat(file("returned")).startsWith("7 the agent exited 2 times");
    }

    @Test
    void aHangingReleaseIsStoppedEvenIfTheLauncherWasKilled() throws Exception {
        request("7 2.0 10");
        Process launcher = launch();
        awaitStarts(1);
        await().atMost(TIMEOUT).until(() -> launcher.children().count() == 2); // the JVM and its watchdog
        launcher.destroyForcibly().waitFor();

        awaitFreeLock();
        scriptJvm("0");

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("2.0 7", "own ");
    }

    @Test
    void aKeptReleaseStaysCurrentEvenIfTheLauncherWasKilled() throws Exception {
        scriptJvm("kept");
        request("7 2.0 90");
        Process launcher = launch();
        awaitStarts(1);
        awaitKept("7");
        kill(launcher);

        scriptJvm("0");

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("2.0 7", "2.0 ");
        assertThat(file("current")).isEqualTo("2.0");
    }

    @Test
    void aStopByTheOperatorDoesNotCountAsAFailedStart() throws Exception {
        request("7 2.0 90");
        for (int i = 1; i <= 3; i++) {
            Process launcher = launch();
            awaitStarts(i);
            stop(launcher);
        }

        scriptJvm("kept 0");

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsOnly("2.0 7").hasSize(4);
    }

    @Test
    void aStoppedReleaseMayTakeLongerThanItsTimeLimit() throws Exception {
        scriptJvm("slow", "kept 0");
        request("7 2.0 10");
        Process launcher = launch();
        await().atMost(TIMEOUT).until(() -> Files.exists(folder.resolve("slow")));

        stop(launcher);

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("2.0 7", "2.0 7");
    }

    @Test
    void returningToTheOriginalInstallationIsAlsoATrial() throws Exception {
        Files.writeString(releases.resolve("current"), "2.0\n");
        Path old = Files.createDirectories(folder.resolve("base/data/karaf/cache/old"));
        scriptJvm("1", "1", "75", "0");
        request("8 own 90");

        assertThat(exitCode(launch())).isZero();
        assertThat(old).doesNotExist();
        assertThat(started()).containsExactly("own 8", "own 8", "2.0 ", "2.0 ");
        assertThat(file("current")).isEqualTo("2.0");

        scriptJvm("kept 75", "0");
        request("9 own 90");

        assertThat(exitCode(launch())).isZero();
        assertThat(file("current")).isEqualTo("own");
        assertThat(file("previous")).isEqualTo("2.0");
    }

    @Test
    void theOriginalInstallationRunsIfAReleaseIsMissing() throws Exception {
        Files.writeString(releases.resolve("current"), "3.0\n");
        scriptJvm("75", "0");
        request("7 4.0 90");

        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("own ", "own ");
        assertThat(file("returned")).startsWith("7 ").endsWith("is missing");
    }

    @Test
    void theNextRequestEndsTheTrialOfAKeptRelease() throws Exception {
        createInstallation(releases.resolve("3.0/home"));
        scriptJvm("kept", "kept 0");
        request("7 2.0 90");
        Process launcher = launch();
        awaitStarts(1);
        awaitKept("7");

        request("8 3.0 90");
        jvm().destroyForcibly();

        assertThat(exitCode(launcher)).isEqualTo(137);
        assertThat(exitCode(launch())).isZero();
        assertThat(started()).containsExactly("2.0 7", "3.0 8");
        assertThat(file("current")).isEqualTo("2.0");
    }

    private void awaitKept(String request) {
        await().atMost(TIMEOUT)
                .until(() ->
                        Files.exists(releases.resolve("kept")) && file("kept").equals(request));
    }

    private void request(String line) throws IOException {
        Files.writeString(releases.resolve("next"), line + "\n");
    }

    private String file(String name) throws IOException {
        return Files.readString(releases.resolve(name)).strip();
    }

    private List<Path> onTrial() throws IOException {
        try (var files = Files.list(releases)) {
            return files.filter(file -> List.of("next", "trial", "healthy", "kept", "unwell")
                            .contains(file.getFileName().toString()))
                    .toList();
        }
    }

    /** Returns one {@code RELEASE REQUEST_ID} line for each time the JVM was started. */
    private List<String> started() throws IOException {
        return lines("starts").stream()
                .map(line -> line.replaceFirst(".*-Dbowline.release=(\\S+) -Dbowline.trial=(\\S*).*", "$1 $2"))
                .collect(Collectors.toList());
    }

    private void kill(Process launcher) throws Exception {
        ProcessHandle jvm = jvm();
        launcher.destroyForcibly().waitFor();
        jvm.destroyForcibly();
        awaitFreeLock();
    }

    /** The launcher and the JVM both hold the lock. */
    private void awaitFreeLock() {
        String lock = folder.resolve("base/run/agent.lock").toString();
        await().atMost(TIMEOUT)
                .until(() ->
                        new ProcessBuilder("flock", "-n", lock, "true").start().waitFor() == 0);
    }
}
