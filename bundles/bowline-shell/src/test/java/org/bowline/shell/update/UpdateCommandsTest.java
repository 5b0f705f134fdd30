package org.bowline.shell.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatesView;
import org.bowline.shell.FakeContent;
import org.bowline.shell.FakeUpdates;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class UpdateCommandsTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("update");
    private static final Optional<Reason> UNSIGNED =
            Optional.of(new Reason(Refusal.RELEASE_UNSIGNED, "No signature was found."));

    private final FakeUpdates updates = new FakeUpdates();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, updates);
        updates.releases = List.of(
                FakeUpdates.release("a", "0.1.1", Optional.empty()), FakeUpdates.release("b", "0.1.2", UNSIGNED));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void listShowsWhetherEachReleaseIsAccepted() throws Exception {
        assertThat(shell.run("", "update:list", "-c", "version,signed-by,grade,verdict")
                        .out())
                .isEqualTo("""
                        VERSION  SIGNED-BY  GRADE  VERDICT
                        0.1.1    acme       warm   good
                        0.1.2               warm   refused
                        """);
        assertThat(shell.run("", "update:list", "-c", "version,problem", "--no-format")
                        .out())
                .contains("0.1.2\tThe release is not signed: No signature was found.");
        assertThat(json(shell.run("", "update:list", "-o", "json"))
                        .at("/items/1/refused/code")
                        .asString())
                .isEqualTo("release-unsigned");
        assertThat(shell.run("", "update:list", "-o", "wide").out())
                .contains("bowline-content 0.1.0 -> 0.1.1,")
                .contains("bowline-transport-ssh 0.1.1 replacing bowline-transport-tls");
    }

    @Test
    void checkShowsThePlanAndExitsWith5IfItIsRefused() throws Exception {
        Ran good = shell.run("", "update:apply", "--dry-run", "bowline", "0.1.1");
        Ran refused = shell.run("", "update:apply", "--dry-run", "bbbbbb");

        assertThat(good.code()).as(good.error()).isZero();
        assertThat(good.out()).isEqualTo("""
                        bowline 0.1.1
                        bowline-content: 0.1.0 -> 0.1.1
                        bowline-transport-ssh: 0.1.1 replacing bowline-transport-tls
                        Rollout order:
                          Canary: beta (Unreachable)
                          Wave 1: alpha
                        Unchanged: All content.
                        """);
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out()).startsWith("bowline 0.1.2");
        assertThat(refused.error()).startsWith("The release is not signed: No signature was found.");
        Ran json = shell.run("", "update:apply", "--dry-run", "bbbbbb", "-o", "json");
        assertThat(json.code()).isEqualTo(5);
        assertThat(new ObjectMapper()
                        .readTree(json.out())
                        .at("/changes/0/subject")
                        .asString())
                .isEqualTo("bowline-content");
    }

    @Test
    void aReleaseIsFoundByNameAndVersionOrByItsDigest() throws Exception {
        String digest = FakeContent.digest("a").value();
        for (List<String> words : List.of(
                List.of("bowline", "0.1.1"),
                List.of("bowline 0.1.1"),
                List.of("aaaaaa"),
                List.of("sha256:aaaaaa"),
                List.of(digest))) {
            assertThat(check(words).code()).as("%s", words).isZero();
        }
        assertThat(check(List.of()).code()).isEqualTo(2);
        assertThat(check(List.of("aaaaa")).code()).isEqualTo(4);
        assertThat(check(List.of("bowline", "0.1.3")).error())
                .startsWith(Refusal.CONTENT_UNKNOWN.title())
                .contains("bowline 0.1.3");
        assertThat(check(List.of("bowline")).code()).isEqualTo(2);
        assertThat(check(List.of("bowline")).error()).contains("bowline 0.1.1 or bowline 0.1.2");
    }

    private Ran check(List<String> words) throws Exception {
        List<String> line = new ArrayList<>(List.of("update:apply --dry-run"));
        line.addAll(words);
        return shell.run("", line.toArray(String[]::new));
    }

    @Test
    void twoReleasesWithTheSameVersionRequireADigest() throws Exception {
        updates.releases = List.of(
                FakeUpdates.release("a", "0.1.1", Optional.empty()),
                FakeUpdates.release("b", "0.1.1", Optional.empty()));

        Ran result = shell.run("", "update:apply", "bowline", "0.1.1", "-y", "--no-wait");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.error()).contains("longer digest prefix");
        assertThat(updates.acts).isEmpty();
    }

    @Test
    void tabCompletesNamesVersionsAndDigests() throws Exception {
        assertThat(shell.completed("update:apply --dry-run "))
                .contains("update:apply --dry-run bowline")
                .doesNotContain("sha256");
        assertThat(shell.completed("update:apply --dry-run bo")).contains("update:apply --dry-run bowline");
        assertThat(shell.completed("update:apply --dry-run bowline 0")).contains("update:apply --dry-run bowline 0.1.");
        assertThat(shell.completed("update:apply sha256:a")).contains("update:apply " + FakeContent.digest("a"));
    }

    @Test
    void applyShowsThePlanAndRunsAsTheCallerOnceConfirmed() throws Exception {
        assertThat(shell.run("", "update:apply", "aaaaaa").code()).isEqualTo(2);
        assertThat(shell.run("", "update:apply", "aaaaaa", "--dry-run").code()).isZero();
        assertThat(shell.run("", "update:apply", "bbbbbb", "-y", "--no-wait").code())
                .isEqualTo(5);
        assertThat(shell.run("", "update:apply", "aaaaaa", "-y", "--wait", "soon")
                        .code())
                .isEqualTo(2);
        assertThat(updates.acts).isEmpty();

        Ran result = shell.run("", "update:apply", "bowline", "0.1.1", "-y", "--no-wait");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(result.out()).startsWith("bowline 0.1.1").contains("Rollout r1 ", "update:status");
        assertThat(updates.acts).containsExactly("start a by local");
    }

    @Test
    void applyPassesOnTheFailureLimit() throws Exception {
        Ran few = shell.run("", "update:apply", "aaaaaa", "-y", "--no-wait", "--max-failures", "-1");
        Ran some = shell.run("", "update:apply", "aaaaaa", "-y", "--no-wait", "--max-failures", "3");

        assertThat(few.code()).isEqualTo(2);
        assertThat(some.code()).as(some.error()).isZero();
        assertThat(updates.acts).containsExactly("start a by local, may fail on 3");
    }

    @Test
    void statusShowsTheProgressAndVersionsOfEachHost() throws Exception {
        updates.setRollout(
                "r1", RolloutView.State.STOPPED, HostRollout.State.RETURNED, Optional.of("it threw in activate"));
        updates.frozen = Optional.of(new UpdatesView.Freeze(new Actor("ann", "rest"), Instant.EPOCH, "Audit week"));

        assertThat(shell.run("", "update:status", "-c", "wave,host,state,up-to-date,modules")
                        .out())
                .isEqualTo("""
                        bowline 0.1.1: stopped, started by ann at 2026-11-25T04:30:00Z (r1)
                        beta rolled back: it threw in activate
                        Frozen by ann since 1970-01-01T00:00:00Z: Audit week
                        WAVE  HOST   STATE     UP-TO-DATE  MODULES
                        0     beta   returned  unknown     bowline-content 0.1.1, bowline-pairing 0.1.2
                        1     alpha  waiting   yes         bowline-content 0.1.1, bowline-pairing 0.1.2
                        """);
        JsonNode all = json(shell.run("", "update:status", "-o", "json"));
        assertThat(all.at("/rollout/lanes/0/state").asString()).isEqualTo("returned");
        assertThat(all.at("/hosts/1/upToDate").isNull()).isTrue();
    }

    @Test
    void statusWithoutARolloutShowsTheHosts() throws Exception {
        assertThat(shell.run("", "update:status").out())
                .startsWith("There have been no rollouts yet.\n")
                .contains("alpha");
        assertThat(shell.run("", "update:status", "--wait", "1").code()).isEqualTo(5);
        updates.setRollout("r1", RolloutView.State.DONE, HostRollout.State.DONE, Optional.empty());
        assertThat(shell.run("", "update:status", "--wait", "5").code()).isZero();
    }

    @Test
    void onlyASingleCommandIsResumedAfterARestart() throws Exception {
        updates.setRollout("r1", RolloutView.State.DONE, HostRollout.State.DONE, Optional.empty());

        assertThat(shell.resumption("update:status", "--wait", "5", "-o", "json"))
                .isEqualTo("update:status --wait 5 -o json");
        assertThat(shell.resumption("update:status --wait 5; echo next")).isEmpty();
    }

    @Test
    void waitingForOneRolloutPrintsNoTableAndNoticesItsSuccessor() throws Exception {
        updates.setRollout("r2", RolloutView.State.DONE, HostRollout.State.DONE, Optional.empty());

        assertThat(shell.run("", "update:status", "--rollout", "r2", "--wait", "5"))
                .matches(result -> result.code() == 0 && result.out().isEmpty());
        assertThat(shell.run("", "update:status", "--rollout", "r1", "--wait", "5")
                        .code())
                .isEqualTo(9);
    }

    @Test
    void rollbackShowsItsPlanAndRunsAsTheCaller() throws Exception {
        assertThat(shell.run("", "update:rollback", "-y", "--no-wait").code()).isEqualTo(5);
        updates.setRollout("r0", RolloutView.State.DONE, HostRollout.State.DONE, Optional.empty());
        Ran dry = shell.run("", "update:rollback", "--dry-run");
        assertThat(dry.code()).isZero();
        assertThat(dry.out()).startsWith("""
                        back from bowline 0.1.1
                        bowline-transport-ssh: 0.1.1 -> removed
                        bowline-transport-tls: 0.1.0
                        """);
        updates.refused = Optional.of(new Reason(Refusal.NO_WAY_BACK, "The release is irreversible."));
        assertThat(shell.run("", "update:rollback", "-y", "--no-wait").code()).isEqualTo(5);
        assertThat(updates.acts).isEmpty();
        updates.refused = Optional.empty();

        Ran result = shell.run("", "update:rollback", "-y", "--no-wait");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(updates.acts).containsExactly("roll back by local");
    }

    @Test
    void rollbackIsRefusedIfAnotherRolloutStartedAfterThePlan() throws Exception {
        updates.setRollout("r0", RolloutView.State.DONE, HostRollout.State.DONE, Optional.empty());
        updates.planned =
                () -> updates.setRollout("r1", RolloutView.State.RUNNING, HostRollout.State.STAGING, Optional.empty());

        Ran result = shell.run("", "update:rollback", "-y", "--no-wait");

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).startsWith(Refusal.PLAN_CHANGED.title());
        assertThat(updates.acts).isEmpty();
    }

    @Test
    void pauseResumeFreezeAndUnfreezeRunAsTheCaller() throws Exception {
        assertThat(shell.run("", "update:resume").code()).isEqualTo(5);
        assertThat(shell.run("", "update:freeze").code()).isEqualTo(2);
        updates.setRollout("r1", RolloutView.State.RUNNING, HostRollout.State.STAGING, Optional.empty());

        for (String[] words : new String[][] {
            {"update:pause"}, {"update:resume"}, {"update:freeze", "Audit", "week"}, {"update:freeze --off"}
        }) {
            assertThat(shell.run("", words).code()).as(words[0]).isZero();
        }

        assertThat(updates.acts)
                .containsExactly(
                        "pause by local", "resume by local", "freeze 'Audit week' by local", "freeze '' by local");
    }

    @Test
    void historyShowsWhoSignedAndStartedEachRollout() throws Exception {
        updates.history = List.of(
                FakeUpdates.ordered(2, "bowline 0.1.2", ""),
                FakeUpdates.ordered(1, "bowline 0.1.1", "done on 3 hosts"));

        assertThat(shell.run("", "update:status", "--history", "--no-format").out())
                .isEqualTo("""
                        2\tbowline 0.1.2\t2026-11-25T04:30:00Z\tann\tacme\tin progress
                        1\tbowline 0.1.1\t2026-11-25T04:30:00Z\tann\tacme\tdone on 3 hosts
                        """);
        updates.setRollout("r2", RolloutView.State.PAUSED, HostRollout.State.DONE, Optional.empty());
        assertThat(shell.run("", "update:status", "--history", "-c", "outcome", "--no-format")
                        .out())
                .isEqualTo("paused\ndone on 3 hosts\n");
    }

    @Test
    void commandsExitWith7WhileTheModuleIsUnavailable(@TempDir Path other) throws Exception {
        shell.close();
        shell = new TestShell(other);
        shell.install(COMMANDS);

        for (String name : List.of("list", "status", "pause", "rollback", "resume")) {
            assertThat(shell.run("", "update:" + name).code()).as(name).isEqualTo(7);
        }
    }

    private static JsonNode json(Ran result) throws Exception {
        assertThat(result.code()).as(result.error()).isZero();
        return new ObjectMapper().readTree(result.out());
    }
}
