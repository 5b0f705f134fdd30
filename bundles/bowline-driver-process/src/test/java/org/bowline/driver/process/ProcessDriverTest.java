package org.bowline.driver.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleState;
import org.bowline.driver.process.provider.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the driver with real processes. */
class ProcessDriverTest {
    private static final String LONG_RUNNING = "start: echo $$ >pid; exec sleep 1000";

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
    void startsTheProcessAndLeavesItRunningWhileNothingChanges() throws Exception {
        Assignment assignment = machine.of(LONG_RUNNING + "\nfacts: {url: \"http://${node.host}\"}");

        assertThat(machine.running(assignment).facts()).isEqualTo(Map.of("url", "http://10.0.0.1"));
        long process = machine.process("pid");
        machine.running(assignment);

        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);
        assertThat(machine.driver.health()).isEmpty();
        assertThat(machine.driver.inspect(assignment.content())).isEqualTo("x 1");
    }

    @Test
    void restartsTheProcessWhenItsCommandChangesButNotWhenItsFilesDo() throws Exception {
        String files = "\nfiles: {nodes: \"${worker.addresses}\"}";
        String names = "\nenv: {NAMES: \"${control-plane.addresses}\"}";
        Assignment before = machine.of(LONG_RUNNING + files + names);
        Assignment fewer = Nodes.assign("c1", before.content(), Nodes.A, List.of(Nodes.A, Nodes.B));
        Assignment fewest = Nodes.assign("c1", before.content(), Nodes.A, List.of(Nodes.A));
        machine.running(before);
        long process = machine.process("pid");
        assertThat(machine.file("nodes")).hasContent("10.0.0.3");

        machine.running(fewer);
        await().atMost(Machine.TIMEOUT).until(() -> Files.size(machine.file("nodes")) == 0);
        assertThat(process).matches(Machine::runs);

        machine.running(fewest);
        Machine.awaitEnd(process);
        machine.awaitOther("pid", process);
    }

    @Test
    void stopTerminatesTheProcessAndErasesDataOnlyOnRequest() throws Exception {
        machine.running(machine.of(LONG_RUNNING));
        long process = machine.process("pid");

        machine.driver.stop(false);
        assertThat(process).matches(pid -> !Machine.runs(pid));
        assertThat(machine.file("pid")).exists();

        machine.driver.stop(true);
        assertThat(machine.file("pid")).doesNotExist();
        assertThat(machine.folder).isDirectoryNotContaining(path -> !path.endsWith("run"));
    }

    @Test
    void killsAProcessThatIgnoresTheSignalAlongWithItsChildren() throws Exception {
        machine.running(machine.of("""
                        start: |
                          trap '' TERM
                          sleep 1000 & echo $! >child
                          setsid sleep 1000 & echo $! >stranger
                          echo $$ >pid
                          wait
                          wait
                        stop: {within: 1s}
                        """));
        List<Long> all = List.of(machine.process("pid"), machine.process("child"), machine.process("stranger"));

        machine.driver.stop(false);

        assertThat(all).noneMatch(Machine::runs);
    }

    @Test
    void killsDaemonisedChildren() throws Exception {
        machine.running(machine.of("""
                        start: |
                          (setsid sh -c 'echo $$ >daemon; exec sleep 1000' &)
                          echo $$ >pid
                          exec sleep 1000
                        """));
        List<Long> all = List.of(machine.process("pid"), machine.process("daemon"));

        machine.driver.stop(false);

        assertThat(all).noneMatch(Machine::runs);
    }

    @Test
    void toleratesRecordsThatAPowerCutLeftEmpty() throws Exception {
        Assignment assignment = machine.of(LONG_RUNNING);
        machine.running(assignment);
        machine.driver.stop(false);
        Files.createFile(machine.folder.resolve("run/process.json"));
        Files.createFile(machine.folder.resolve("run/commands/health.json"));

        machine.replaceAgent();

        machine.running(assignment);
    }

    @Test
    void aDriverThatIsBeingReplacedStartsNothing() throws Exception {
        Assignment assignment = machine.of(LONG_RUNNING);
        machine.driver.close(false);

        assertThatThrownBy(() -> machine.driver.reconcile(assignment))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is being replaced");
    }

    @Test
    void sendsTheStopSignalThatTheProviderSpecifies() throws Exception {
        machine.running(machine.of("""
                        start: |
                          trap 'echo bye >said; exit' USR1
                          echo $$ >pid
                          while :; do sleep 0.1; done
                        stop: {signal: USR1}
                        """));
        machine.process("pid");

        machine.driver.stop(false);

        assertThat(machine.file("said")).hasContent("bye");
    }

    @Test
    void removesTheProcessAndDataOfAnotherCluster() throws Exception {
        Assignment old = machine.of(LONG_RUNNING);
        machine.running(old);
        long process = machine.process("pid");
        machine.replaceAgent();

        machine.running(Nodes.assign("c2", old.content(), Nodes.A, old.nodes()));

        assertThat(process).matches(pid -> !Machine.runs(pid));
        assertThat(machine.file("pid")).doesNotExist();
        assertThat(machine.folder.resolve("nodes/c2")).isDirectory();
    }

    @Test
    void theNextAgentAdoptsTheRunningProcess() throws Exception {
        Assignment assignment = machine.of(Machine.GATED);
        long process = machine.allow(assignment);

        machine.replaceAgent();
        assertThat(machine.driver.reconcile(assignment).state())
                .as("state right after the agent was replaced")
                .isEqualTo(RoleState.State.RUNNING);
        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);

        Machine.kill(process);
        assertThat(machine.failed(assignment).reason()).startsWith("x 1 exited; restarting");
        machine.awaitOther("pid", process);
    }

    @Test
    void theNextAgentCanStopAnAdoptedProcess() throws Exception {
        machine.running(machine.of(LONG_RUNNING));
        long process = machine.process("pid");
        machine.replaceAgent();

        machine.driver.stop(true);

        assertThat(process).matches(pid -> !Machine.runs(pid));
    }

    @Test
    void shuttingDownTheAgentStopsTheProcess() throws Exception {
        machine.running(machine.of(LONG_RUNNING));
        long process = machine.process("pid");

        machine.driver.close(true);

        assertThat(process).matches(pid -> !Machine.runs(pid));
    }

    @Test
    void shutdownWaitsForTheProvidersGracePeriod() throws Exception {
        machine.running(machine.of("""
                        start: |
                          trap 'sleep 11; echo bye >said; exit' TERM
                          echo $$ >pid
                          while :; do sleep 0.1; done
                        stop: {within: 60s}
                        """));
        machine.process("pid");

        machine.driver.close(true);

        assertThat(machine.file("said")).hasContent("bye");
    }

    @ParameterizedTest
    @ValueSource(strings = {"next", "unwell"})
    void switchingToAnotherReleaseLeavesTheProcessRunning(String marker) throws Exception {
        Assignment assignment = machine.of(LONG_RUNNING);
        machine.running(assignment);
        long process = machine.process("pid");
        Files.createFile(Files.createDirectories(data.resolve("releases")).resolve(marker));

        machine.restartAgent();

        machine.running(assignment);
        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);
    }

    @Test
    void aRoleThatTheProviderDoesNotDefineRunsNothing() throws Exception {
        Assignment control = machine.of(LONG_RUNNING);
        machine.running(control);
        long process = machine.process("pid");

        RoleState state = machine.driver.reconcile(machine.of("worker", LONG_RUNNING));

        assertThat(state).isEqualTo(RoleState.running(Map.of()));
        assertThat(process).matches(pid -> !Machine.runs(pid));
    }

    @Test
    void runsTheAdmitAndExpelCommands() throws Exception {
        Assignment assignment = machine.of(LONG_RUNNING
                + "\nadmit: echo ${peer.name} >>admitted"
                + "\nenv: {TOKEN: \"${cluster.secret}\"}"
                + "\nexpel: echo $TOKEN is unknown; exit 3");

        machine.driver.admit(assignment, Nodes.B);

        assertThat(machine.file("admitted")).hasContent("edge-b");
        assertThatThrownBy(() -> machine.driver.expel(assignment, Nodes.B))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not expel edge-b: the command exited with code 3: *** is unknown");
    }

    @Test
    void doesNotRunWithoutAProvider() {
        assertThatThrownBy(() -> machine.driver.inspect(Optional.empty())).hasMessageContaining("Specify a provider");
        assertThatThrownBy(() -> machine.driver.reconcile(Nodes.assign(Optional.empty(), Nodes.A)))
                .hasMessageContaining("Specify a provider");
    }

    @Test
    void returnsExistingCredentialsEvenBeforeTheNextAgentReconciles() throws Exception {
        machine.running(
                machine.of(LONG_RUNNING + "\nfiles: {etc/key: abc}\ncredentials: {admin: etc/key, later: other}"));
        machine.replaceAgent();

        assertThat(machine.driver.credentials()).isEqualTo(Map.of("admin", "abc"));

        Files.write(machine.file("other"), new byte[64 << 10]);
        assertThatThrownBy(machine.driver::credentials).hasMessageContaining("64 KiB");

        machine.driver.stop(true);
        assertThat(machine.driver.credentials()).isEmpty();
    }

    @Test
    void theLogContainsTheOutputOfAFailedPrepareCommandWithTheSecretMasked() throws Exception {
        machine.failed(machine.of("""
                env: {TOKEN: "${cluster.secret}"}
                prepare: echo trying $TOKEN; printf refused; exit 1
                start: x
                """));
        machine.replaceAgent();

        assertThat(machine.driver.logs("", 2, "").lines()).containsExactly("trying ***", "refused");
    }
}
