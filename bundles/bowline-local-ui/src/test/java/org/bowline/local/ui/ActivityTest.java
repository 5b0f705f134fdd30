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
    void showsTheOperationsAboveTheAuditLog() throws Exception {
        browser.open("/");
        browser.press("Activity");

        browser.see("Host admitted edge-2 at 192.0.2.11", "by admin (rest) on edge-1 · link.admit");
        browser.see("Linked to edge-1 at 192.0.2.10.", "by maria (shell) on edge-2");
        browser.see("Refused: token-expired", "Failed: store-full");
        browser.see("Link to 192.0.2.10", "The token was already used");
        assertThat(browser.text())
                .containsSubsequence(
                        "Link to 192.0.2.10",
                        "Audit log",
                        "but a cluster uses it.",
                        "edge-2 at 192.0.2.11 was admitted",
                        "Generates tokens from now on.",
                        "the store is full.");
    }

    @Test
    void anOperationShowsTheStepsOfEachHost() throws Exception {
        browser.open("/activity");
        browser.see("Rollout: bowline-content 0.1.1", "Paused", "Too many hosts rolled back.");

        browser.press("Steps of Rollout: bowline-content 0.1.1");

        browser.see("edge-2: Failed", "Rolled back: the store did not open", "edge-1: Pending");
    }

    @Test
    void aFinishedOperationIsUpdatedAutomatically() throws Exception {
        browser.open("/activity");
        browser.see("Too many hosts rolled back.");

        agent.state.set("cancelled");
        agent.state.set("rollout-done"); // triggers the event

        browser.seeNo("Too many hosts rolled back.");
    }

    @Test
    void cancellingAnOperationShowsTheConsequencesFirst() throws Exception {
        browser.open("/activity");
        browser.see("Link to 192.0.2.10");
        assertThat(browser.has("Cancel Link to 192.0.2.10")).isFalse();

        browser.press("Cancel Rollout: bowline-content 0.1.1");
        browser.see("Cancel Rollout: bowline-content 0.1.1?");
        browser.see("Rolls all hosts back to their previous release.");
        browser.press("Confirm");

        browser.seeNo("Too many hosts rolled back.");
        assertThat(browser.has("Cancel Rollout: bowline-content 0.1.1")).isFalse();
    }

    @Test
    void listsHostsWhoseEntriesAreMissing() throws Exception {
        browser.open("/activity");

        browser.see("This list is incomplete");
        browser.see("Entries from edge-4-warehouse are missing: no response from 192.0.2.13:5082");
    }

    @Test
    void loadsOlderEntriesOnDemand() throws Exception {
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
        browser.pick("Action", "All link actions");
        browser.seeNo("From 192.0.2.77");
        browser.see("Linked to edge-1 at 192.0.2.10.", "Refused: token-expired");
        browser.press("Show all");
        browser.pick("Host", "edge-2");
        browser.seeNo("Generates tokens");
        browser.see("From 192.0.2.77");
    }

    @Test
    void theExportUsesTheCurrentFilter() throws Exception {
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
    void verifyReportsAnIntactLogOrListsItsProblems() throws Exception {
        browser.open("/activity");

        browser.press("Verify the log of edge-1");
        browser.see("Intact", "Entries 1 to 412");
        browser.press("Verify the log of edge-2");
        browser.see("2 problems", "Entry 30 does not match the hash of entry 29.");
        browser.press("Verify the log of edge-4-warehouse");
        browser.see("Not verified", "No response from 192.0.2.13:5082");
    }

    @Test
    void anEntryShowsItsNumberAndHashOnDemand() throws Exception {
        browser.open("/activity");

        browser.press("Details of entry 411 on edge-1");

        browser.see("411 on edge-1", "Hash");
    }

    @Test
    void aViewerSeesWhyTheAuditLogIsHidden() throws Exception {
        agent.state.set("viewer");
        browser.open("/activity");

        browser.see("Your role cannot view the audit log", "Ask an admin.");
        browser.see("Link to 192.0.2.10");
        assertThat(browser.has("Export")).isFalse();
        assertThat(browser.why("Cancel Rollout: bowline-content 0.1.1")).contains("viewer", "deployer");
    }
}
