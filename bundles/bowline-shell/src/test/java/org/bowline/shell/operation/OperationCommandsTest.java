package org.bowline.shell.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.Refusal;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.plan.Plan;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.OperationCommand;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.FakeOperations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class OperationCommandsTest {
    private final FakeOperations first = new FakeOperations();
    private final FakeOperations second = new FakeOperations();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(TestShell.commands("op"), first, second);
        first.setStatus("a", Status.FAILED, "beta went back");
        first.setStatus("b", Status.IN_PROGRESS, "");
        second.setStatus("c", Status.COMPLETED, "");
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    private Ran run(String line) {
        try {
            return shell.run("", line.split(" "));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void listIncludesTheOperationsOfAllModules() throws Exception {
        Ran result = run("op:list -c title,status,steps,id,problem");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(result.out().lines())
                .anyMatch(line -> line.matches("Work a +Failed +0 of 1 +a +beta .*"))
                .anyMatch(line -> line.matches("Work b +InProgress +0 of 1 +b *"))
                .anyMatch(line -> line.matches("Work c +Completed +1 of 1 +c *"));
        assertThat(new ObjectMapper().readTree(run("op:list -o json").out()).path("items"))
                .hasSize(3);
    }

    @Test
    void showPrintsEachStep() throws Exception {
        Ran result = run("op:status a");

        assertThat(result.out())
                .startsWith("Work a: Failed\n")
                .contains("Problem   beta went back. Check beta.")
                .contains("beta  Failed");
        assertThat(new ObjectMapper().readTree(run("op:status b -o json").out()).path("cancelling"))
                .hasToString("\"Reverts the change.\"");
        assertThat(run("op:status none").code()).isEqualTo(4);
        assertThat(run("op:status").code()).isEqualTo(2);
    }

    @Test
    void watchFollowsAnOperationUntilItFinishes() throws Exception {
        CompletableFuture<Ran> following = CompletableFuture.supplyAsync(() -> run("op:status b --wait 60"));
        await().until(() -> !first.watchers.isEmpty());

        first.setStatus("b", Status.COMPLETED, "");

        Ran result = following.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(result.out()).isEqualTo("Work b: Completed\n");
        assertThat(result.error()).contains("beta Completed");
        assertThat(result.code()).isZero();
        assertThat(run("op:status a --wait 60").code()).isEqualTo(5);
        first.setStatus("b", Status.PAUSED, "beta is unreachable");
        assertThat(run("op:status b --wait 60").code()).isEqualTo(9);
        first.setStatus("b", Status.IN_PROGRESS, "");
        Ran running = run("op:status b --wait 1");
        assertThat(running.error()).contains("beta InProgress");
        assertThat(running.code()).isEqualTo(8);
    }

    @Test
    void watchShowsTheLastErrorOnceWhileAnOperationIsRetried() {
        first.setStatus("b", Status.IN_PROGRESS, "The disk is full");

        assertThat(run("op:status b --wait 1").error()).containsOnlyOnce("The disk is full");
    }

    @Test
    void twoStepsWithTheSameHostAndTitleAreEachReportedOnce() throws Exception {
        first.step("b", FakeClusters.BETA, "beta", Status.COMPLETED);

        Ran result = run("op:status b --wait 1");

        assertThat(result.error().lines().filter(line -> line.contains("beta")))
                .containsExactly("  beta InProgress ", "  beta Completed ");
    }

    @Test
    void twoHostsWithTheSameNameAreEachReportedOnce() throws Exception {
        first.step("b", FakeClusters.GAMMA, "beta", Status.COMPLETED);

        Ran result = run("op:status b --wait 1");

        assertThat(result.error().lines().filter(line -> line.contains("beta")))
                .containsExactly("  beta InProgress ", "  beta Completed ");
    }

    @Test
    void cancelRequiresConfirmation() throws Exception {
        assertThat(run("op:cancel b").error()).contains("Cancel Work b?", " -y ");
        assertThat(first.cancelled).isEmpty();

        Ran result = run("op:cancel b -y");

        assertThat(result.out()).startsWith("Reverts the change.\n");
        assertThat(result.code()).isZero();
        assertThat(first.cancelled).containsExactly("b by local");
        Ran ended = run("op:cancel c -y");
        assertThat(ended.code()).isEqualTo(4);
        assertThat(ended.error()).contains("finished");
    }

    @Service
    @Command(scope = "test", name = "start")
    public static final class StartCommand extends OperationCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Plan plan = Plan.titled("Work").build();
            return confirmAndRun(out, plan, "Start?", approval -> follow(out, "work-7", Refusal.NOT_FOUND));
        }
    }

    @Test
    void aCommandThatDoesNotWaitNamesItsOperationInEveryFormat() {
        shell.install(List.of(StartCommand.class));

        Ran text = run("test:start -y --no-wait");
        assertThat(text.out()).contains("work-7");
        assertThat(text.error()).isEmpty();

        Ran json = run("test:start -y --no-wait -o json");
        assertThat(json.out()).startsWith("{").endsWith("}\n");
        assertThat(json.error()).contains("work-7");
    }

    @Test
    void tabCompletesOperationIds() throws Exception {
        second.setStatus("rollout-7", Status.IN_PROGRESS, "");

        assertThat(shell.completed("op:status roll")).contains("op:status rollout-7");
    }
}
