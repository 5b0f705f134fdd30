package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActivityTest extends PageTest {
    @BeforeEach
    void start() throws Exception {
        agent.state.set("activity");
    }

    @Test
    void theMainMenuLeadsToActsAndOperationsOnOneTimeLine() throws Exception {
        browser.open("/");
        browser.press("Activity");

        browser.see("Host admitted edge-2 at 192.0.2.11", "by admin (rest) on edge-1 · link.admit");
        browser.see("Linked to edge-1 at 192.0.2.10.", "by maria (shell) on edge-2");
        browser.see("Refused: token-expired", "Failed: store-full");
        browser.see("Link to 192.0.2.10", "The token was already used");
        assertThat(browser.text())
                .containsSubsequence(
                        "but a cluster uses it.",
                        "edge-2 at 192.0.2.11 was admitted",
                        "Generates tokens from now on.",
                        "Link to 192.0.2.10",
                        "the store is full.");
    }

    @Test
    void anOperationShowsWhatEachHostDidForIt() throws Exception {
        browser.open("/activity");
        browser.see("Rollout: bowline-content 0.1.1", "Paused", "More hosts went back than may.");

        browser.press("Steps of Rollout: bowline-content 0.1.1");

        browser.see("edge-2: Failed", "It went back: the store did not open", "edge-1: Pending");
    }

    @Test
    void anOperationThatEndedIsShownSoWithoutAClick() throws Exception {
        browser.open("/activity");
        browser.see("More hosts went back than may.");

        agent.state.set("cancelled");
        agent.state.set("rollout-done"); // the event

        browser.seeNo("More hosts went back than may.");
    }

    @Test
    void anOperationIsCancelledOnceItWasToldWhatThatDoes() throws Exception {
        browser.open("/activity");
        browser.see("Link to 192.0.2.10");
        assertThat(browser.has("Cancel Link to 192.0.2.10")).isFalse();

        browser.press("Cancel Rollout: bowline-content 0.1.1");
        browser.see("Cancel Rollout: bowline-content 0.1.1?");
        browser.see("Brings all hosts back to what they had before.");
        browser.press("Confirm");

        browser.seeNo("More hosts went back than may.");
        assertThat(browser.has("Cancel Rollout: bowline-content 0.1.1")).isFalse();
    }

    @Test
    void hostsWhoseLinesAreMissingAreNamed() throws Exception {
        browser.open("/activity");

        browser.see("Not all hosts are in this list");
        browser.see("Lines of edge-4-warehouse are missing: no answer at 192.0.2.13:5082");
    }

    @Test
    void olderLinesComeOnDemand() throws Exception {
        browser.open("/activity");
        browser.see("Generates tokens");
        assertThat(browser.text()).doesNotContain("provider-k3s");

        browser.press("Show older");

        browser.see("provider-k3s-1.34.tar was uploaded.", "From 192.0.2.99");
        browser.see("Generates tokens");
        assertThat(browser.has("Show older")).isFalse();
    }

    @Test
    void filtersNarrowTheListByActionActorOutcomeAndHost() throws Exception {
        browser.open("/activity");
        browser.see("Generates tokens");

        browser.pick("Outcome", "Refused");
        browser.seeNo("Generates tokens");
        browser.see("Refused: in-use", "Refused: token-expired");
        browser.press("Show all");
        browser.pick("Actor", "maria");
        browser.seeNo("Generates tokens");
        browser.see("Linked to edge-1 at 192.0.2.10.");
        browser.press("Show all");
        browser.pick("Action", "leader.start");
        browser.seeNo("From 192.0.2.77");
        browser.see("Generates tokens");
        browser.press("Show all");
        browser.pick("Action", "all of link");
        browser.seeNo("From 192.0.2.77");
        browser.see("Linked to edge-1 at 192.0.2.10.", "Refused: token-expired");
        browser.press("Show all");
        browser.pick("Host", "edge-2");
        browser.seeNo("Generates tokens");
        browser.see("From 192.0.2.77");
    }

    @Test
    void theExportIsTheListAsItIsFiltered() throws Exception {
        browser.open("/activity");
        browser.see("Generates tokens");
        browser.pick("Outcome", "Refused");
        browser.seeNo("Generates tokens");

        assertThat(browser.button("Export").getAttribute("href"))
                .isEqualTo("/api/v1/audit?format=jsonl&host=all&outcome=refused");
        browser.press("Show all");
        browser.pick("Host", "edge-2");
        browser.seeNo("Generates tokens");
        assertThat(browser.button("Export").getAttribute("href"))
                .matches("/api/v1/audit\\?format=jsonl&host=[a-z2-7]{26}");
    }

    @Test
    void aLogThatIsWholeSaysSoAndOneThatIsNotNamesItsFaults() throws Exception {
        browser.open("/activity");

        browser.press("Verify the log of edge-1");
        browser.see("Whole", "Lines 1 to 412");
        browser.press("Verify the log of edge-2");
        browser.see("2 faults", "Line 30 names another hash than line 29 has.");
        browser.press("Verify the log of edge-4-warehouse");
        browser.see("Not verified", "No answer at 192.0.2.13:5082");
    }

    @Test
    void aLineShowsItsNumberAndHashOnDemand() throws Exception {
        browser.open("/activity");

        browser.press("Details of line 411 of edge-1");

        browser.see("number 411 of edge-1", "Hash");
    }

    @Test
    void aRoleThatMayNotReadTheLogIsToldSo() throws Exception {
        agent.state.set("viewer");
        browser.open("/activity");

        browser.see("The audit log is not shown to your role", "Ask an admin.");
        browser.see("Link to 192.0.2.10");
        assertThat(browser.has("Export")).isFalse();
        assertThat(browser.why("Cancel Rollout: bowline-content 0.1.1"))
                .isEqualTo("The role viewer cancels nothing. Ask a deployer or an admin.");
    }
}
