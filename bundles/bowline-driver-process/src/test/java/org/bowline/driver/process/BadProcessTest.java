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

/** Whatever a process does wrong is named, and tried again. */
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
    void sayWhyItEndedWithoutItsSecrets() throws Exception {
        Assignment wanted = machine.of("""
                        env: {TOKEN: "${cluster.secret}"}
                        start: |
                          echo x >>starts
                          echo first
                          echo "no entry with $TOKEN"
                          exit 4
                        """);

        RoleState state = machine.failed(wanted);

        assertThat(state.reason()).startsWith("x 1 ended with exit code 4: no entry with ***; it is started again");
        assertThat(state.fix()).contains(machine.folder.resolve("run/log").toString());
        await("a complaint, but while it lives for a moment")
                .until(() -> machine.driver
                        .health()
                        .filter(now -> now.reason().startsWith("x 1 ended with"))
                        .isPresent());
        await("it is started again and again")
                .atMost(Machine.SOON)
                .until(() -> Files.size(machine.file("starts")) >= 6);
    }

    @Test
    void namesAProgramThatIsNotThere() {
        RoleState state = machine.failed(machine.of("start: [no-such-program]"));

        assertThat(state.reason()).contains("exit code 127").contains("no-such-program");
    }

    @Test
    void startsAgainWhatWasKilledFromOutside() throws Exception {
        Assignment wanted = machine.of(Machine.GATED);
        long process = machine.allow(wanted);

        Machine.kill(process);

        assertThat(machine.failed(wanted).reason()).startsWith("x 1 was ended by signal 9; it");
        machine.awaitOther("pid", process);
    }

    @Test
    void aPreparationThatFailsOrHangsIsNamed() {
        RoleState failed = machine.failed(machine.of("prepare: echo no disk; exit 1\nstart: x"));
        assertThat(failed.reason()).startsWith("x 1 cannot start, its preparation ended with exit code 1: no disk");
        assertThat(failed.fix()).contains("prepare.log");

        RoleState hung = machine.failed(machine.of("prepare: {run: echo $$ >pid; sleep 1000, within: 1s}\nstart: y"));
        assertThat(hung.reason()).contains("preparation took longer than 1 s");
        Machine.awaitEnd(machine.process("pid"));
    }

    @Test
    void runsOnlyOnceItIsWellAndIsStartedAgainWhenItIsNotForLong() throws Exception {
        Assignment wanted = machine.of("""
                        start: echo $$ >pid; exec sleep 1000
                        health: {run: "echo not yet; test -e good", every: 1s, patience: 10s}
                        """);
        assertThat(machine.driver.reconcile(wanted).state()).isEqualTo(State.STARTING);
        long process = machine.process("pid");

        Files.createFile(machine.file("good"));
        machine.running(wanted);
        assertThat(machine.process("pid")).isEqualTo(process);

        Files.delete(machine.file("good"));
        assertThat(machine.failed(wanted).reason()).contains("ended with exit code 1: not yet");
        Machine.awaitEnd(process);
    }

    @Test
    void aHealthCommandThatHangsIsEnded() throws Exception {
        Assignment wanted = machine.of("""
                        start: exec sleep 1000
                        health: {run: "echo $$ >pid; sleep 1000", every: 1s, within: 1s, patience: 2s}
                        """);

        machine.driver.reconcile(wanted);
        Machine.awaitEnd(machine.process("pid"));

        assertThat(machine.failed(wanted).reason()).contains("took longer than 1 s");
    }

    @Test
    void whatCannotBeAskedRunsOn() throws Exception {
        Assignment wanted = machine.of("start: exec sleep 1000\nhealth: {run: \"true\", every: 1s}");
        machine.running(wanted);

        Path next = machine.folder.resolve("run/commands/health.json.new");
        await().ignoreExceptions() // now and then it is there, as a file
                .until(() -> Files.isDirectory(Files.createDirectory(next)));
        awaitAsked();
        awaitAsked();

        assertThat(machine.driver.reconcile(wanted).state()).isEqualTo(State.RUNNING);
        assertThat(machine.driver.health()).isEmpty();
    }

    /** What a health command said is thrown away when it is to start again. */
    private void awaitAsked() throws IOException {
        Path said = machine.folder.resolve("run/commands/health.log");
        Files.writeString(said, "it said");
        await().atMost(Machine.SOON).until(() -> said.toFile().length() == 0);
    }

    @Test
    void aFloodDoesNotFillTheDiskAndIsNamed() throws Exception {
        Assignment wanted = machine.of("start: while :; do echo much ado about nothing; done");
        machine.running(wanted);

        await().atMost(Machine.SOON).until(() -> machine.driver.health().isPresent());

        assertThat(machine.driver.health().orElseThrow().reason()).contains("floods its log");
        assertThat(machine.running(wanted).state()).isEqualTo(State.RUNNING);
        machine.driver.stop(false);
        assertThat(machine.folder.resolve("run/log.1")).hasSize(Machine.LOG);
    }

    @Test
    void aCommandThatFloodsIsEnded() {
        Assignment wanted = machine.of("start: x\nadmit: yes");

        assertThatThrownBy(() -> machine.driver.admit(wanted, Nodes.B)).hasMessageContaining("wrote more than 1 MiB");
    }
}
