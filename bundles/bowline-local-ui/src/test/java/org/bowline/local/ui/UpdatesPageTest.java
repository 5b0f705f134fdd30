package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.htmlunit.html.HtmlElement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class UpdatesPageTest extends PageTest {
    @TempDir
    private Path files;

    private void open(String state) throws Exception {
        agent.state.set(state);
        browser.open("/updates");
    }

    /** Modifies the update status that the agent reports. */
    private void change(Consumer<ObjectNode> modification) {
        ObjectNode updates = agent.state.get("updates").deepCopy().asObject();
        modification.accept(updates);
        agent.state.put("updates", updates);
    }

    private void changeRollout(Consumer<ObjectNode> modification) {
        change(updates -> modification.accept(updates.withObjectProperty("rollout")));
    }

    @Test
    void aHostWithoutAPublisherKeyShowsWhereToInstallOne() throws Exception {
        open("standalone");

        browser.see("This host has no trusted publisher", "etc/publishers/NAME.pem");
        browser.see("No releases yet", "bowline sign");
    }

    @Test
    void pointsToTheSettingThatExcludesAllPublishers() throws Exception {
        agent.state.set("updates-follower");
        change(updates -> updates.putArray("publishers"));
        ObjectNode config = agent.state.get("config").deepCopy().asObject();
        ObjectNode setting = config.withArrayProperty("items").addObject();
        setting.put("pid", "bowline.publishers")
                .putObject("values")
                .putArray("keys")
                .add("6d1f");
        agent.state.put("config", config);
        browser.open("/updates");

        browser.see("Check “Trusted publishers” on the Configuration page.");
        browser.seeNo("This host has no trusted publisher");
    }

    @Test
    void aReleaseIsAddedThroughTheUploadQueue() throws Exception {
        open("updates");
        Path file = Files.writeString(files.resolve("bowline-0.1.2.release"), "release");
        browser.see("updates of Bowline itself");

        browser.choose(file);

        browser.see("bowline-0.1.2.release", "uploaded, synced to 4 of 4 hosts", "This is a release of Bowline");
    }

    @Test
    void theListSaysWhoSignedAndWhyAReleaseIsRefused() throws Exception {
        open("updates");

        browser.see("Ready to roll out", "content 0.1.0 → 0.1.1 hot", "and 2 more");
        browser.seeRows("Releases", rows -> rows.element(2).asString().contains("bowline 0.1.1", "harbour-works"));
        browser.seeRows(
                "Releases",
                rows -> rows.element(1)
                        .asString()
                        .contains("no rollback", "Unknown publisher", "Key aa10c2ab7e94", "Refused")
                        .contains("Install the publisher's key as etc/publishers/NAME.pem"));
        assertThat(browser.disabled("Roll out bowline 0.2.0")).isTrue();
        assertThat(browser.why("Roll out bowline 0.2.0")).contains("not signed by a publisher");
        browser.see("For releases, this host trusts harbour-works");
    }

    @Test
    void aReleaseIsPlannedBeforeItIsConfirmed() throws Exception {
        open("updates");

        browser.press("Roll out bowline 0.1.1");
        browser.see("Roll out bowline 0.1.1?", "installed on 4 hosts", "restart automatically");
        browser.see("Canary", "Wave 1", "Unreachable; will install the release when it reconnects.");
        browser.see("site-probe", "1.0.0, hot", "Not affected", "Members, content and settings");
        browser.press("Confirm");

        browser.see("Running", "1 of 4 hosts done", "Installing", "This host’s wave has not started yet.");
        browser.seeNo("Roll out bowline 0.1.1?");
    }

    @Test
    void aRolloutRequestIncludesTheAllowedNumberOfFailures() throws Exception {
        open("updates");
        browser.press("Roll out bowline 0.1.1");
        browser.see("installed on 4 hosts");

        browser.type("Hosts that may fail", "some");
        assertThat(browser.why("Confirm")).contains("number of hosts");
        browser.type("Hosts that may fail", "2");
        browser.press("Confirm");

        browser.see("1 of 4 hosts done");
        assertThat(agent.state.get("ordered").path("maxFailures").asInt()).isEqualTo(2);
    }

    @Test
    void aPlanThatIsRefusedCannotBeConfirmed() throws Exception {
        agent.state.set("updates");
        open("updates-plan-refused");

        browser.press("Roll out bowline 0.1.1");

        browser.see("The content is not on this host yet", "62 % is synced.");
        assertThat(browser.disabled("Confirm")).isTrue();
        assertThat(browser.why("Confirm")).contains("Wait until it is Synced.");
    }

    @Test
    void everyUnfinishedHostShowsTheCauseAndTheFix() throws Exception {
        open("rollout-stopped");

        browser.see("Stopped", "edge-2 rolled back, and no failures are allowed.", "Rolled back");
        browser.see("DiskContentStore failed: cannot read the index (java.io.IOException).");
        browser.see("Click “Resume” to retry, or “Roll back”");
        browser.see("edge-4-warehouse has no publisher key. Fix the problem");
        browser.seeNo(" d ago"); // relative times would depend on another host's clock
    }

    @Test
    void failedHostsOfAFinishedRolloutNeedANewRollout() throws Exception {
        agent.state.set("rollout-stopped");
        changeRollout(rollout -> rollout.put("state", "done").putNull("reason"));
        change(updates -> ((ObjectNode) updates.at("/hosts/1")).put("upToDate", false));
        browser.open("/updates");

        assertThat(browser.why("Resume"))
                .isEqualTo("The rollout has finished, but it failed on edge-2, edge-4-warehouse."
                        + " Fix the reported problems, then roll out the release again.");
        browser.press("Versions");
        browser.seeRows(
                "Versions", rows -> rows.element(2).asString().contains("Out of date", "roll out this release again"));
    }

    @Test
    void aRolloutCanBePausedAndResumed() throws Exception {
        open("rollout");

        browser.press("Pause");
        browser.see("Paused by admin.", "no others will start");
        browser.press("Resume");

        browser.see("Running");
    }

    @Test
    void theSecondClickOfADoubleClickDoesNotUndoTheFirst() throws Exception {
        open("rollout");
        browser.press("Pause");
        browser.see("Paused by admin.");

        browser.pressAgain("Resume");

        assertThat(browser.disabled("Resume")).isFalse();
        browser.see("Paused by admin.");
    }

    @Test
    void anErrorIsClearedWhenTheRolloutChangesState() throws Exception {
        agent.state.set("rollout");
        changeRollout(rollout -> rollout.put("id", "unknown"));
        browser.open("/updates");
        browser.press("Pause");
        browser.see("There is no such rollout");

        changeRollout(rollout -> rollout.put("state", "done"));

        browser.seeNo("There is no such rollout");
    }

    @Test
    void anOpenRollbackDialogKeepsItsTargetWhenAnotherRolloutStarts() throws Exception {
        open("rollout-done");
        browser.press("Roll back");
        browser.see("Roll back bowline 0.1.1?");

        changeRollout(rollout -> rollout.put("id", "4").put("title", "bowline 0.1.2"));

        browser.see("bowline 0.1.2", "Roll back bowline 0.1.1?");
    }

    @Test
    void rollbackTargetsTheLastSuccessfulRollout() throws Exception {
        agent.state.set("rollout-done");
        changeRollout(rollout -> rollout.put("state", "ended").put("title", "bowline 0.1.2"));
        browser.open("/updates");

        browser.press("Roll back");

        browser.see("Roll back bowline 0.1.1?", "0.1.1 → 0.1.0");
    }

    @Test
    void rollbackShowsItsPlanAndThenRuns() throws Exception {
        open("rollout-done");
        assertThat(browser.why("Resume")).contains("finished on every reachable host");

        browser.press("Roll back");
        browser.see("Roll back bowline 0.1.1?", "will return to the previous release");
        browser.see("0.1.1 → 0.1.0");
        browser.press("Confirm");

        browser.see("rollback of bowline 0.1.1", "3 of 3 hosts done");
    }

    @Test
    void anIncompleteReleaseIsShownAsSyncing() throws Exception {
        open("updates-coming");

        browser.see("bowline-agent-0.1.1.tar.gz", "Syncing", "is still syncing to this host");
        browser.seeNo("sequence number");
    }

    @Test
    void aFreezeRequiresAReasonAndShowsItsAuthor() throws Exception {
        open("updates");

        browser.press("Freeze");
        assertThat(browser.why("Confirm")).isEqualTo("Enter a reason.");
        HtmlElement confirm = browser.button("Confirm");
        browser.type("Reason", "Audit week");
        assertThat(browser.disabled("Confirm")).isFalse();
        assertThat(browser.button("Confirm"))
                .as("a new element would lose the focus")
                .isSameAs(confirm);
        browser.press("Confirm");
        browser.see("Updates are frozen: Audit week", "Frozen by night-shift (ui)", "Blocked");

        browser.press("Unfreeze");
        browser.see("Unfreeze updates?");
        assertThat(browser.button("Confirm").getByXPath("ancestor::*[@role='status']"))
                .isEmpty();
        browser.press("Confirm");

        browser.seeNo("Updates are frozen");
    }

    @Test
    void aFrozenRolloutCannotBeResumed() throws Exception {
        open("rollout-frozen");

        assertThat(browser.why("Resume"))
                .isEqualTo("Updates are frozen: Ship in the dock until Friday. Unfreeze them first.");
    }

    @Test
    void anOperatorCannotDeployOrFreeze() throws Exception {
        open("updates-operator");

        assertThat(browser.why("Roll out bowline 0.1.1")).contains("operator", "deployer");
        assertThat(browser.why("Freeze")).contains("Only admins");
    }

    @Test
    void aFollowerDirectsReleasesToItsLeader() throws Exception {
        open("updates-follower");

        assertThat(browser.why("Upload")).contains("leader", "192.0.2.10");
        assertThat(browser.why("Freeze")).contains("Use the leader");
        browser.see("Blocked", "edge-1 leads this group.");
    }

    @Test
    void listsVersionsByHostAndFeature() throws Exception {
        open("rollout-done");

        browser.press("Versions");

        browser.see("5 updated or added features", "desired 0.1.1");
        browser.seeRows(
                "Versions",
                rows -> rows.anySatisfy(row -> assertThat(row).startsWith("edge-2 | Up to date | 0.1.0 | 0.1.1"))
                        .anySatisfy(row -> assertThat(row)
                                .contains("edge-4-warehouse | Out of date")
                                .contains("No response from 192.0.2.13:5082", "built-in")));
    }

    @Test
    void aDesiredAgentVersionAppearsInTheAgentColumn() throws Exception {
        agent.state.set("rollout-done");
        change(updates -> updates.putObject("wanted").put("bowline-agent", "0.2.0"));
        browser.open("/updates");
        browser.see("3 of 4 hosts are up to date (agent 0.2.0).");

        browser.press("Versions");

        browser.seeRows(
                "Versions",
                rows -> rows.first().asString().contains("Agent desired 0.2.0").doesNotContain("| agent"));
    }

    @Test
    void theHistoryShowsWhoSignedAndStartedEachRollout() throws Exception {
        open("rollout-frozen");

        browser.press("History");

        browser.seeRows("History", rows -> rows.element(1).asString().endsWith("Paused"));
        browser.seeRows(
                "History",
                rows -> rows.anySatisfy(row -> assertThat(row)
                                .startsWith("2 | rollback of bowline 0.1.0-rc2 | no signature required")
                                .contains("night-shift shell", "done on 4 of 4 hosts"))
                        .anySatisfy(row -> assertThat(row).contains("3 | bowline 0.1.1 | harbour-works")));
    }

    @Test
    void thePageRecoversAfterItsModuleIsReplaced() throws Exception {
        open("updates-away");
        browser.see("This part of the agent is being updated", "Try again in a moment.");

        agent.state.set("updates");

        browser.see("Ready to roll out");
    }
}
