package org.bowline.base.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.bowline.base.process.ProcessTable;
import org.bowline.base.process.ProcessTable.Row;
import org.bowline.base.supervisor.ProcessRecords.SavedProcess;
import org.bowline.base.supervisor.ProcessSpec.Stop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessSupervisorTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String WITH_CHILD = "env -i sleep 100 & echo $! >>children; echo up; exec sleep 100";

    private final List<ProcessSupervisor> supervisors = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stopEverything() throws IOException {
        for (ProcessSupervisor supervisor : supervisors) {
            supervisor.detach();
        }
        supervisor().end();
        children().forEach(ProcessSupervisorTest::kill);
    }

    @Test
    void aProcessWithoutHealthCommandOrSecretRunsAndLogs() throws Exception {
        ProcessSupervisor supervisor = supervisor();
        assertThat(supervisor.isRunning()).isFalse();

        until(() -> supervisor.run(spec(false)).equals(RoleState.running(Map.of())));

        assertThat(supervisor.isRunning()).isTrue();
        until(() -> supervisor.logs(10, "", "").lines().equals(List.of("up")));
    }

    @Test
    void anAdoptedProcessIsRunningAndCanBeStoppedWithoutASpec() throws Exception {
        start(false).detach();
        long main = mainPid();
        ProcessSupervisor next = supervisor();
        assertThat(next.isRunning()).isTrue();

        next.stop();

        assertThat(next.isRunning()).isFalse();
        assertThat(List.of(main, children().get(0))).noneMatch(ProcessSupervisorTest::alive);
    }

    @Test
    void childrenWithoutTheMarkAreStoppedWhenAnAdoptedProcessDies() throws Exception {
        start(false).detach();
        supervisor().run(spec(false));

        kill(mainPid());

        until(() -> children().size() == 2);
        assertThat(alive(children().get(0))).isFalse();
    }

    @Test
    void theExitOfAnAdoptedProcessIsExplainedOnlyByOutputSinceItsAdoption() throws Exception {
        ProcessSupervisor first = start(false);
        until(() -> first.logs(10, "", "").lines().equals(List.of("up")));
        first.detach();
        SupervisionPolicy slowRestart = new SupervisionPolicy(SHORT, MINUTE, MINUTE, MINUTE, 1 << 20);
        ProcessSupervisor next = new ProcessSupervisor(folder, slowRestart, lines -> Optional.of("cause in " + lines));
        supervisors.add(next);
        next.run(spec(false));

        Files.writeString(folder.resolve("log"), "disk full\n", StandardOpenOption.APPEND);
        kill(mainPid());

        until(() -> next.problem().isPresent());
        assertThat(next.problem().orElseThrow().detail()).contains("cause in [disk full]");
    }

    @Test
    void theOutputOfAKilledProcessIsNotReportedAsTheCause() throws Exception {
        SupervisionPolicy slowRestart = new SupervisionPolicy(SHORT, MINUTE, MINUTE, MINUTE, 1 << 20);
        ProcessSupervisor supervisor = new ProcessSupervisor(folder, slowRestart, lines -> Optional.of("unrelated"));
        supervisors.add(supervisor);
        supervisor.run(spec(false));
        until(() -> supervisor.logs(10, "", "").lines().equals(List.of("up")));

        kill(mainPid());

        until(() -> supervisor.problem().isPresent());
        assertThat(supervisor.problem().orElseThrow().detail())
                .contains("signal 9")
                .doesNotContain("unrelated");
    }

    @Test
    void aDeadProcessIsRestartedNextToChildrenThatStay() throws Exception {
        ProcessSupervisor first = start(true);
        kill(mainPid());
        until(() -> children().size() == 2);

        first.detach();
        kill(mainPid());
        until(() -> !first.isRunning());
        ProcessSupervisor next = supervisor();
        assertThat(next.isRunning()).isFalse();
        next.run(spec(true));

        until(() -> children().size() == 3);
        assertThat(next.problem()).isEmpty();
        assertThat(children()).allMatch(ProcessSupervisorTest::alive);
    }

    @Test
    void aStaleRecordDoesNotMatchAnUnrelatedSessionWithTheSameId() throws Exception {
        Process daemon = new ProcessBuilder("setsid", "sh", "-c", "sleep 100 & echo $! >children")
                .directory(folder.toFile())
                .start();
        assertThat(daemon.waitFor()).isZero();
        ProcessRecords records = new ProcessRecords(folder);
        ProcessFingerprint stale = new ProcessFingerprint(daemon.pid(), ProcessTable.bootId(), 1, "old");
        records.write(records.processFile(), SavedProcess.of(stale, spec(false), true));
        records.write(records.ofCommand("old"), stale);

        supervisor().stop();

        assertThat(ProcessTable.row(children().get(0)).filter(Row::alive).map(Row::session))
                .contains(daemon.pid());
    }

    @Test
    void anIncompleteRecordCountsAsCorrupt() throws Exception {
        ProcessRecords records = new ProcessRecords(folder);
        Files.writeString(records.processFile(), "{}");

        assertThat(records.read()).isEmpty();
    }

    @Test
    void aProcessThatWasStartedAfterTheSupervisorWasCreatedIsAdopted() throws Exception {
        ProcessSupervisor next = supervisor();
        start(false).detach();
        long main = mainPid();

        next.run(spec(false));

        assertThat(next.isRunning()).isTrue();
        assertThat(mainPid()).isEqualTo(main);
    }

    private ProcessSupervisor start(boolean childrenStay) throws IOException {
        ProcessSupervisor supervisor = supervisor();
        supervisor.run(spec(childrenStay));
        until(() -> children().size() == 1);
        return supervisor;
    }

    private ProcessSupervisor supervisor() throws IOException {
        supervisors.add(new ProcessSupervisor(folder, new SupervisionPolicy(SHORT, SHORT, SHORT, MINUTE, 1 << 20)));
        return supervisors.get(supervisors.size() - 1);
    }

    private ProcessSpec spec(boolean childrenStay) {
        return new ProcessSpec(
                "daemon",
                new Digest("sha256:" + "0".repeat(64)),
                folder,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                new PreparedCommand(List.of("sh", "-c", WITH_CHILD), Map.of(), MINUTE),
                Optional.empty(),
                new Stop("TERM", Duration.ofSeconds(1), childrenStay),
                Map.of(),
                "");
    }

    private long mainPid() throws IOException {
        return new ProcessRecords(folder).read().orElseThrow().fingerprint().pid();
    }

    private List<Long> children() throws IOException {
        Path file = folder.resolve("children");
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Long::valueOf).toList()
                : List.of();
    }

    private static boolean alive(long pid) {
        return ProcessTable.row(pid).filter(Row::alive).isPresent();
    }

    private static void kill(long pid) {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(SHORT).until(condition);
    }
}
