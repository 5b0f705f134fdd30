package org.bowline.driver.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleState.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests switching a cluster to another version of its provider. */
class ProcessUpgradeTest {
    private static final String LONG_RUNNING = "start: echo $$ >pid; exec sleep 1000\n";
    private static final String NO_BACKUP = "backup: echo disk full; test -e space\n";

    @TempDir
    Path data;

    private Machine machine;

    @BeforeEach
    void open() throws IOException {
        machine = new Machine(data);
    }

    @AfterEach
    void close() throws IOException {
        machine.close();
    }

    private Path files(Assignment version) {
        return machine.folder
                .resolve("providers")
                .resolve(version.content().orElseThrow().hex());
    }

    @Test
    void anUpgradeRestartsTheProcessWithItsDataAndWaitsUntilItIsHealthy() throws Exception {
        Assignment first = machine.version(1, Machine.GATED);
        Assignment second = machine.version(2, Machine.GATED);
        long old = machine.allow(first);
        Files.writeString(machine.file("db"), "blue");

        assertThat(machine.driver.reconcile(second).state()).isEqualTo(State.STARTING);
        machine.awaitOther("pid", old);
        long process = machine.process("pid");
        machine.replaceAgent();
        assertThat(machine.driver.reconcile(second).state())
                .as("for the next agent")
                .isEqualTo(State.STARTING);
        Files.createFile(machine.file("good"));
        machine.running(second);

        assertThat(Machine.runs(old)).isFalse();
        assertThat(machine.process("pid")).isEqualTo(process);
        assertThat(machine.file("db")).hasContent("blue");
        assertThat(files(first)).doesNotExist();
    }

    @Test
    void theOldProcessKeepsItsFilesUntilItExitsEvenIfTheAgentIsReplaced() throws Exception {
        Assignment first = machine.version(1, """
                files: {config: one}
                start: |
                  trap 'touch ending; until [ -e go ]; do sleep 0.02; done; exit' TERM
                  echo $$ >pid
                  while :; do sleep 0.02; done
                """);
        Assignment second = machine.version(2, "files: {config: two}\n" + LONG_RUNNING);
        machine.running(first);
        machine.process("pid");

        machine.driver.reconcile(second);
        await().until(() -> Files.exists(machine.file("ending")));
        machine.replaceAgent();
        machine.driver.reconcile(second);
        assertThat(files(first)).isDirectory();
        assertThat(machine.file("config")).hasContent("one");
        Files.createFile(machine.file("go"));
        machine.running(second);

        assertThat(machine.file("config")).hasContent("two");
    }

    @Test
    void oneBackupIsTakenWhileTheOldProcessRuns() throws Exception {
        String role = LONG_RUNNING + "backup: kill -0 $(cat pid) && cat pid >>backups";
        machine.running(machine.version(1, role));
        long old = machine.process("pid");
        Assignment second = machine.version(2, role);

        machine.running(second);
        machine.driver.stop(false);
        machine.running(second);

        assertThat(machine.file("backups")).hasContent(String.valueOf(old));
    }

    @Test
    void aHealthyProcessKeepsRunningUntilTheBackupSucceeds() throws Exception {
        Assignment first = machine.version(1, Machine.GATED);
        Assignment second = machine.version(2, LONG_RUNNING + NO_BACKUP);
        long old = machine.allow(first);

        assertThat(machine.failed(second).reason())
                .contains("old version is still running", "x 2", "code 1: disk full");
        machine.running(first);
        machine.replaceAgent();
        machine.failed(second);
        assertThat(old).matches(Machine::runs);
        assertThat(files(first)).isDirectory();

        Files.createFile(machine.file("space"));
        machine.running(second);
        assertThat(Machine.runs(old)).isFalse();
    }

    @Test
    void anOldVersionThatBecomesUnhealthyIsReplacedWithoutABackup() throws Exception {
        long old = machine.allow(machine.version(1, LONG_RUNNING + "health: {run: test -e good, every: 1s}"));
        Assignment second = machine.version(2, LONG_RUNNING + NO_BACKUP);
        machine.replaceAgent();
        machine.failed(second);

        Files.delete(machine.file("good"));

        machine.running(second);
        assertThat(Machine.runs(old)).isFalse();
    }

    @Test
    void anOldVersionThatIsDeadIsReplacedWithoutABackup() {
        machine.failed(machine.version(1, "start: exit 1"));

        assertThat(machine.running(machine.version(2, LONG_RUNNING + NO_BACKUP)).reason())
                .isEmpty();
    }
}
