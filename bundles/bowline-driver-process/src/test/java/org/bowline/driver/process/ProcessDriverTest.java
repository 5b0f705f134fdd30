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

/** Real processes, good and bad ones. */
class ProcessDriverTest {
    private static final String STAYS = "start: echo $$ >pid; exec sleep 1000";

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
    void runsWhatIsOrderedAndLeavesItAloneWhileNothingChanges() throws Exception {
        Assignment wanted = machine.of(STAYS + "\nfacts: {url: \"http://${node.host}\"}");

        assertThat(machine.running(wanted).facts()).isEqualTo(Map.of("url", "http://10.0.0.1"));
        long process = machine.process("pid");
        machine.running(wanted);

        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);
        assertThat(machine.driver.health()).isEmpty();
        assertThat(machine.driver.inspect(wanted.content())).isEqualTo("x 1");
    }

    @Test
    void startsItAgainWhenItsCommandChangesAndNotWhenItsFilesDo() throws Exception {
        String files = "\nfiles: {nodes: \"${worker.addresses}\"}";
        String names = "\nenv: {NAMES: \"${control-plane.addresses}\"}";
        Assignment before = machine.of(STAYS + files + names);
        Assignment fewer = Nodes.assign("c1", before.content(), Nodes.A, List.of(Nodes.A, Nodes.B));
        Assignment fewest = Nodes.assign("c1", before.content(), Nodes.A, List.of(Nodes.A));
        machine.running(before);
        long process = machine.process("pid");
        assertThat(machine.file("nodes")).hasContent("10.0.0.3");

        machine.running(fewer);
        await().atMost(Machine.SOON).until(() -> Files.size(machine.file("nodes")) == 0);
        assertThat(process).matches(Machine::runs);

        machine.running(fewest);
        Machine.awaitEnd(process);
        machine.awaitOther("pid", process);
    }

    @Test
    void endsAllOfItWhenItStopsAndErasesOnlyWhatItShall() throws Exception {
        machine.running(machine.of(STAYS));
        long process = machine.process("pid");

        machine.driver.stop(false);
        assertThat(process).matches(gone -> !Machine.runs(gone));
        assertThat(machine.file("pid")).exists();

        machine.driver.stop(true);
        assertThat(machine.file("pid")).doesNotExist();
        assertThat(machine.folder).isDirectoryNotContaining(path -> !path.endsWith("run"));
    }

    @Test
    void killsWhatDoesNotHearWithAllThatItStarted() throws Exception {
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
    void killsWhatWentItsOwnWay() throws Exception {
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
    void notesThatAPowerCutEmptiedAreNoHindrance() throws Exception {
        Assignment wanted = machine.of(STAYS);
        machine.running(wanted);
        machine.driver.stop(false);
        Files.createFile(machine.folder.resolve("run/process.json"));
        Files.createFile(machine.folder.resolve("run/commands/health.json"));

        machine.replaceAgent();

        machine.running(wanted);
    }

    @Test
    void whoIsBeingReplacedStartsNothing() throws Exception {
        Assignment wanted = machine.of(STAYS);
        machine.driver.close(false);

        assertThatThrownBy(() -> machine.driver.reconcile(wanted))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is being replaced");
    }

    @Test
    void asksInTheWayThatTheProviderNames() throws Exception {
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
    void endsAnotherClustersProcessAndItsData() throws Exception {
        Assignment old = machine.of(STAYS);
        machine.running(old);
        long process = machine.process("pid");
        machine.replaceAgent();

        machine.running(Nodes.assign("c2", old.content(), Nodes.A, old.nodes()));

        assertThat(process).matches(gone -> !Machine.runs(gone));
        assertThat(machine.file("pid")).doesNotExist();
        assertThat(machine.folder.resolve("nodes/c2")).isDirectory();
    }

    @Test
    void theNextAgentGoesOnWithWhatRuns() throws Exception {
        Assignment wanted = machine.of(Machine.GATED);
        long process = machine.allow(wanted);

        machine.replaceAgent();
        assertThat(machine.driver.reconcile(wanted).state())
                .as("as if nothing had happened")
                .isEqualTo(RoleState.State.RUNNING);
        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);

        Machine.kill(process);
        assertThat(machine.failed(wanted).reason()).startsWith("x 1 ended; it is started again");
        machine.awaitOther("pid", process);
    }

    @Test
    void theNextAgentEndsWhatNobodyWantsAnyMore() throws Exception {
        machine.running(machine.of(STAYS));
        long process = machine.process("pid");
        machine.replaceAgent();

        machine.driver.stop(true);

        assertThat(process).matches(gone -> !Machine.runs(gone));
    }

    @Test
    void anAgentThatIsStoppedEndsWhatItRuns() throws Exception {
        machine.running(machine.of(STAYS));
        long process = machine.process("pid");

        machine.driver.close(true);

        assertThat(process).matches(gone -> !Machine.runs(gone));
    }

    @Test
    void anAgentThatIsStoppedWaitsAsLongAsTheProviderSays() throws Exception {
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
    void anAgentThatMovesToAnotherHomeLeavesItRunning(String word) throws Exception {
        Assignment wanted = machine.of(STAYS);
        machine.running(wanted);
        long process = machine.process("pid");
        Files.createFile(Files.createDirectories(data.resolve("releases")).resolve(word));

        machine.restartAgent();

        machine.running(wanted);
        assertThat(process).matches(Machine::runs);
        assertThat(machine.process("pid")).isEqualTo(process);
    }

    @Test
    void aRoleWithoutAWordRunsNothing() throws Exception {
        Assignment control = machine.of(STAYS);
        machine.running(control);
        long process = machine.process("pid");

        RoleState state = machine.driver.reconcile(machine.of("worker", STAYS));

        assertThat(state).isEqualTo(RoleState.running(Map.of()));
        assertThat(process).matches(gone -> !Machine.runs(gone));
    }

    @Test
    void doesWhatIsDueBeforeAnotherNodeComes() throws Exception {
        Assignment wanted = machine.of(STAYS
                + "\nadmit: echo ${peer.name} >>admitted"
                + "\nenv: {TOKEN: \"${cluster.secret}\"}"
                + "\nexpel: echo $TOKEN is unknown; exit 3");

        machine.driver.admit(wanted, Nodes.B);

        assertThat(machine.file("admitted")).hasContent("edge-b");
        assertThatThrownBy(() -> machine.driver.expel(wanted, Nodes.B))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not expel edge-b: its command ended with exit code 3: *** is unknown");
    }

    @Test
    void doesNotRunWithoutAProvider() {
        assertThatThrownBy(() -> machine.driver.inspect(Optional.empty()))
                .hasMessageContaining("A provider has to be named");
        assertThatThrownBy(() -> machine.driver.reconcile(Nodes.assign(Optional.empty(), Nodes.A)))
                .hasMessageContaining("A provider has to be named");
    }

    @Test
    void givesOutTheCredentialsThatAreThereAlsoBeforeTheNextAgentReconciles() throws Exception {
        machine.running(machine.of(STAYS + "\nfiles: {etc/key: abc}\ncredentials: {admin: etc/key, later: other}"));
        machine.replaceAgent();

        assertThat(machine.driver.credentials()).isEqualTo(Map.of("admin", "abc"));

        Files.write(machine.file("other"), new byte[64 << 10]);
        assertThatThrownBy(machine.driver::credentials).hasMessageContaining("more than 64 KiB");

        machine.driver.stop(true);
        assertThat(machine.driver.credentials()).isEmpty();
    }

    @Test
    void theLogHasWhatAFailedPreparationWroteWithoutTheSecret() throws Exception {
        machine.failed(machine.of("""
                env: {TOKEN: "${cluster.secret}"}
                prepare: echo trying $TOKEN; printf refused; exit 1
                start: x
                """));
        machine.replaceAgent();

        assertThat(machine.driver.logs(2, "").lines()).containsExactly("trying ***", "refused");
    }

    @Test
    void theAddressOfTheRegistryStaysWhileItsModuleIsAway() throws Exception {
        Assignment wanted = machine.of("start: echo ${registry} >address; echo $$ >pid; exec sleep 1000");
        assertThatThrownBy(() -> machine.driver.reconcile(wanted))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("needs the registry");
        machine.driver.registries = List.of(new FakeRegistry("127.0.0.1:5081"));
        machine.running(wanted);
        long process = machine.process("pid");

        machine.replaceAgent();

        machine.running(wanted);
        assertThat(process).matches(Machine::runs);
        assertThat(machine.file("address")).hasContent("127.0.0.1:5081");
    }

    @Test
    void childrenMayStayUntilTheCleanupWhichTheNextAgentKnowsAndWhichMayFail() throws Exception {
        machine.running(machine.of("""
                start: sleep 1000 & echo $! >child; trap '' TERM; echo $$ >pid; wait
                stop: {children: stay, within: 1s}
                cleanup: kill $(cat child); exit 1
                """));
        long process = machine.process("pid");
        long child = machine.process("child");

        machine.driver.stop(false);
        assertThat(Machine.runs(process)).isFalse();
        assertThat(child).matches(Machine::runs);

        machine.replaceAgent();
        machine.driver.stop(true);
        Machine.awaitEnd(child);
        assertThat(machine.file("child")).doesNotExist();
    }
}
