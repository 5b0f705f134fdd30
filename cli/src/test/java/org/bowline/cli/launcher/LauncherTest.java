package org.bowline.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LauncherTest extends LauncherFixture {
    /** Runs an agent that exits successfully right away. */
    private void runOnce() throws Exception {
        scriptJvm("0");
        assertThat(exitCode(launch())).isZero();
    }

    @Test
    void theLauncherReturnsTheExitCodeOfTheJvm() throws Exception {
        scriptJvm("3");

        assertThat(exitCode(launch())).isEqualTo(3);
        assertThat(lines("starts")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"3, quarantined", "134, quarantined", "137, parsing"})
    void onlyACrashOfTheJvmQuarantinesTheContentThatItWasParsing(int code, String state) throws Exception {
        Path store = folder.resolve("base/data/store");
        write(store.resolve("parsing/digest"), "");
        Files.createDirectories(store.resolve("quarantined"));
        scriptJvm(Integer.toString(code));

        assertThat(exitCode(launch())).isEqualTo(code);

        assertThat(store.resolve(state).resolve("digest")).exists();
    }

    @Test
    void exitCode75RestartsTheJvm() throws Exception {
        scriptJvm("75", "75", "0");

        assertThat(exitCode(launch())).isZero();
        assertThat(lines("starts")).hasSize(3);
    }

    @Test
    void sigusr1RestartsTheAgentAndMarksTheStopAsARestart() throws Exception {
        Process launcher = launch();
        awaitStarts(1);

        assertThat(exitCode(new ProcessBuilder("sh", "-c", "kill -USR1 " + launcher.pid()).start()))
                .isZero();
        awaitStarts(2);
        stop(launcher);

        assertThat(lines("signals")).containsExactly("TERM restart", "TERM");
    }

    @Test
    void stagedFilesReplaceTheListedDirectoriesAndAreMergedIntoOthers() throws Exception {
        Path base = folder.resolve("base");
        runOnce();
        for (String file :
                List.of("data/ui/users.json", "data/group/current", "data/store/refs/own", "data/staged/ready")) {
            write(base.resolve(file), "machine");
        }
        for (String file : List.of("data/group/current", "data/store/refs/other", "etc/bowline.yaml.restored")) {
            write(base.resolve("data/staged/files").resolve(file), "backup");
        }
        write(base.resolve("data/staged/clear"), "data/ui\ndata/group\ndata/missing\n");

        runOnce();

        assertThat(base.resolve("data/ui")).isEmptyDirectory();
        assertThat(base.resolve("data/group/current")).hasContent("backup");
        assertThat(base.resolve("data/store/refs").toFile().list()).containsExactlyInAnyOrder("own", "other");
        assertThat(base.resolve("etc/bowline.yaml")).hasContent("name: test");
        assertThat(base.resolve("etc/bowline.yaml.restored")).hasContent("backup");
        assertThat(base.resolve("data/staged/ready")).doesNotExist();
        assertThat(base.resolve("data/staged/done")).exists();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void theCacheIsDeletedOnlyOnRequest() throws Exception {
        Path data = folder.resolve("base/data");
        runOnce();
        Path cached = Files.createFile(data.resolve("karaf/bundle"));
        scriptJvm("75");
        Process launcher = launch();
        awaitStarts(3);
        assertThat(cached).exists();
        stop(launcher);

        Files.createFile(Files.createDirectories(data.resolve("update")).resolve("clean-cache"));
        runOnce();

        assertThat(cached).doesNotExist();
        assertThat(data.resolve("update")).isEmptyDirectory();
    }

    /** The cache refers to the jars of the old installation. */
    @Test
    void anUpgradeInPlaceDeletesTheCache() throws Exception {
        Path startup = folder.resolve("home/etc/startup.properties");
        Files.writeString(startup, "mvn\\:org.bowline/bowline-api/0.1.0 = 30\n");
        runOnce();
        Path cached = Files.createFile(folder.resolve("base/data/karaf/bundle"));

        Files.writeString(startup, "mvn\\:org.bowline/bowline-api/0.2.0 = 30\n");
        runOnce();

        assertThat(cached).doesNotExist();
    }

    @Test
    void anInterruptedFirstStartDeletesTheCache() throws Exception {
        runOnce();
        Path half = folder.resolve("base/data/karaf/cache/bundle19");
        Files.delete(half.resolve("data/state.json"));
        Path left = Files.createFile(half.resolve("bundle.info"));

        runOnce();

        assertThat(left).doesNotExist();
    }

    /** Karaf rewrites both files whenever it stops, and its features service cannot start if either is truncated. */
    @ParameterizedTest
    @ValueSource(strings = {"state.json", "digraph.json"})
    void aTruncatedStateFileDeletesTheCache(String file) throws Exception {
        runOnce();
        Path half = folder.resolve("base/data/karaf/cache/bundle19");
        Files.writeString(half.resolve("data").resolve(file), "");
        Path left = Files.createFile(half.resolve("bundle.info"));

        runOnce();
        assertThat(left).doesNotExist();

        Files.createFile(left);
        runOnce();
        assertThat(left).exists();
    }

    @Test
    void theReasonForNotStartingIsReportedInThreePlaces() throws Exception {
        Path data =
                Files.createFile(Files.createDirectories(folder.resolve("base")).resolve("data"));

        assertThat(exitCode(launch())).isEqualTo(4);

        assertThat(lines("output")).singleElement().asString().contains("cannot create " + data, "run as");
        assertThat(lines("base/log/bowline.log")).singleElement().asString().contains(data + " ");
        assertThat(lines("base/run/refused")).singleElement().asString().contains(data + " ");
        Files.delete(data);
        runOnce();
        assertThat(folder.resolve("base/run/refused")).doesNotExist();
    }

    @Test
    void theConfigurationSurvivesAnUpgradeInPlace() throws Exception {
        runOnce();
        Path set = folder.resolve("base/etc/bowline.yaml");
        assertThat(set).hasContent("name: test");
        Files.writeString(set, "name: gate-7\n");

        Files.writeString(folder.resolve("home/etc/bowline.yaml.dist"), "name: newer\n");
        runOnce();

        assertThat(set).hasContent("name: gate-7");
    }

    @Test
    void anUnsupportedJavaVersionIsReported() throws Exception {
        Files.writeString(folder.resolve("jdk/bin/java"), "#!/bin/sh\necho ' java.specification.version = 21' >&2\n");

        assertThat(exitCode(launch())).isEqualTo(1);

        assertThat(lines("output")).anyMatch(line -> line.contains("java is Java 21"));
    }

    @Test
    void theJvmAlwaysGetsAUtf8Locale() throws Exception {
        runOnce();

        assertThat(lines("locales")).containsExactly("C.UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT", "HUP"})
    void aSignalReachesTheJvmOnceAsSigterm(String signal) throws Exception {
        Process launcher = launch();
        awaitStarts(1);
        ProcessHandle jvm = jvm();

        new ProcessBuilder("kill", "-" + signal, Long.toString(launcher.pid()))
                .start()
                .waitFor();

        assertThat(exitCode(launcher)).isEqualTo(143);
        assertThat(lines("signals")).containsExactly("TERM");
        assertThat(jvm.isAlive()).isFalse();
    }

    @Test
    void thePidFileNamesTheJvmAndTheJvmKnowsItsLauncher() throws Exception {
        Process launcher = launch();
        awaitStarts(1);

        assertThat(launcher.children()).containsExactly(jvm());
        assertThat(lines("starts").get(0)).contains("-Dbowline.launcher=" + launcher.pid() + " ");
        stop(launcher);
    }

    @Test
    void aJvmWithoutItsLauncherStillBlocksASecondAgent() throws Exception {
        Process launcher = launch();
        awaitStarts(1);
        ProcessHandle jvm = jvm();
        launcher.destroyForcibly().waitFor();

        assertThat(exitCode(launch())).isEqualTo(5);

        jvm.destroyForcibly();
        scriptJvm("0");
        await().atMost(TIMEOUT).until(() -> exitCode(launch()) == 0);
    }
}
