package org.bowline.driver.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.RoleState.State;
import org.bowline.driver.process.provider.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every kind of process failure is reported and retried. */
class BadProcessTest {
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

    @Test
    void reportsWhyTheProcessExitedWithoutRevealingTheSecret() throws Exception {
        Assignment assignment = machine.of("""
                        env: {TOKEN: "${cluster.secret}"}
                        start: |
                          echo x >>starts
                          echo first
                          echo "no entry with $TOKEN"
                          exit 4
                        """);

        RoleState state = machine.failed(assignment);

        assertThat(state.reason()).startsWith("x 1 exited with code 4: no entry with ***; restarting");
        assertThat(state.fix()).contains(machine.folder.resolve("run/log").toString());
        await("a health problem, which clears briefly on each restart")
                .until(() -> machine.driver
                        .health()
                        .filter(now -> now.detail().startsWith("x 1 exited with"))
                        .isPresent());
        await("repeated restarts").atMost(Machine.TIMEOUT).until(() -> Files.size(machine.file("starts")) >= 6);
    }

    @Test
    void reportsAMissingProgram() {
        RoleState state = machine.failed(machine.of("start: [no-such-program]"));

        assertThat(state.reason()).contains("code 127").contains("no-such-program");
    }

    @Test
    void restartsAProcessThatWasKilledExternally() throws Exception {
        Assignment assignment = machine.of(Machine.GATED.replace("start: ", "start: echo unrelated; "));
        long process = machine.allow(assignment);

        Machine.kill(process);

        assertThat(machine.failed(assignment).reason()).contains("signal 9").doesNotContain("unrelated");
        machine.awaitOther("pid", process);
    }

    @Test
    void reportsAPrepareCommandThatFailsOrHangs() {
        RoleState failed = machine.failed(machine.of("prepare: echo no disk; exit 1\nstart: x"));
        assertThat(failed.reason()).contains("x 1", "prepare command", "code 1: no disk");
        assertThat(failed.fix()).contains("prepare.log");

        RoleState hung = machine.failed(machine.of("prepare: {run: echo $$ >pid; sleep 1000, within: 1s}\nstart: y"));
        assertThat(hung.reason()).contains("prepare command timed out after 1 s");
        Machine.awaitEnd(machine.process("pid"));
    }

    @Test
    void reportsRunningOnlyWhenHealthyAndStopsAProcessThatStaysUnhealthy() throws Exception {
        Assignment assignment = machine.of("""
                        start: echo $$ >pid; exec sleep 1000
                        health: {run: "echo not yet; test -e good", every: 1s, patience: 10s}
                        """);
        assertThat(machine.driver.reconcile(assignment).state()).isEqualTo(State.STARTING);
        long process = machine.process("pid");

        Files.createFile(machine.file("good"));
        machine.running(assignment);
        assertThat(machine.process("pid")).isEqualTo(process);

        Files.delete(machine.file("good"));
        assertThat(machine.failed(assignment).reason()).contains("code 1: not yet");
        Machine.awaitEnd(process);
    }

    @Test
    void aHealthCommandThatHangsIsKilled() throws Exception {
        Assignment assignment = machine.of("""
                        start: exec sleep 1000
                        health: {run: "echo $$ >pid; sleep 1000", every: 1s, within: 1s, patience: 2s}
                        """);

        machine.driver.reconcile(assignment);
        Machine.awaitEnd(machine.process("pid"));

        assertThat(machine.failed(assignment).reason()).contains("timed out after 1 s");
    }

    @Test
    void theProcessKeepsRunningIfItsHealthCommandCannotBeStarted() throws Exception {
        Assignment assignment = machine.of("start: exec sleep 1000\nhealth: {run: \"true\", every: 1s}");
        machine.running(assignment);

        Path next = machine.folder.resolve("run/commands/health.json.new");
        await().ignoreExceptions() // the path briefly exists as a file
                .until(() -> Files.isDirectory(Files.createDirectory(next)));
        awaitHealthCheck();
        awaitHealthCheck();

        assertThat(machine.driver.reconcile(assignment).state()).isEqualTo(State.RUNNING);
        assertThat(machine.driver.health()).isEmpty();
    }

    /** Waits for the next health check attempt, which deletes the previous output. */
    private void awaitHealthCheck() throws IOException {
        Path output = machine.folder.resolve("run/commands/health.log");
        Files.writeString(output, "old output");
        await().atMost(Machine.TIMEOUT).until(() -> output.toFile().length() == 0);
    }

    @Test
    void aLogFloodIsReportedAndDoesNotFillTheDisk() throws Exception {
        Assignment assignment = machine.of("start: while :; do echo much ado about nothing; done");
        machine.running(assignment);

        await().atMost(Machine.TIMEOUT).until(() -> machine.driver.health().isPresent());

        assertThat(machine.driver.health().orElseThrow().detail()).contains("flooding");
        assertThat(machine.running(assignment).state()).isEqualTo(State.RUNNING);
        machine.driver.stop(false);
        assertThat(machine.folder.resolve("run/log.1")).hasSize(Machine.LOG);
    }

    @Test
    void aCommandWithTooMuchOutputIsKilled() {
        Assignment assignment = machine.of("start: x\nadmit: yes");

        assertThatThrownBy(() -> machine.driver.admit(assignment, Nodes.B))
                .hasMessageContaining("wrote more than 1 MiB");
    }
}
