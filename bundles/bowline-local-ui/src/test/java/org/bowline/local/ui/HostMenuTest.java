package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests the rows of the host table and the three-dot menu beside each IP address. */
class HostMenuTest extends PageTest {
    @BeforeEach
    void start() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");
    }

    @Test
    void aHostThatMovedShowsItsOldAndItsNewAddress() throws Exception {
        browser.see("changed");

        browser.seeRows(
                "Hosts",
                rows -> rows.anySatisfy(row ->
                        assertThat(row).startsWith("192.0.2.41 → 192.0.2.11").contains("edge-2", "same key")));
        browser.press("Actions for edge-2");
        browser.press("Details");
        browser.see("key is unchanged");
    }

    @Test
    void anUnreachableHostShowsWhenItWasLastSeen() {
        browser.see("Unreachable since", "Check that the host is running");
        assertThat(browser.text()).as("the time is shown only once").doesNotContain("since 20");
        assertThat(browser.attribute("tbody tr:last-child .chip:not(.accent)", "class"))
                .as("the last known status")
                .isEqualTo("chip calm");
    }

    @Test
    void unlinkShowsItsPlanForEachHost() throws Exception {
        browser.press("Actions for edge-2");
        browser.press("Unlink");

        browser.see("Unlink edge-2?", "Planned changes", "Becomes standalone", "Not affected");
        browser.see("edge-3 and edge-4-warehouse stay linked.");
        browser.press("Cancel");
        assertThat(browser.text()).contains("edge-2");
    }

    @Test
    void aPlanThatHasChangedIsShownAgainBeforeItIsExecuted() throws Exception {
        browser.press("Actions for edge-2");
        browser.press("Unlink");
        browser.see("Becomes standalone");
        ObjectNode plans = agent.state.get("plans").deepCopy().asObject();
        plans.withObject("/unlink")
                .put("fingerprint", "new")
                .withArray("changes")
                .addObject()
                .put("subject", "edge-2")
                .put("what", "Is notified later");
        agent.state.put("plans", plans);

        browser.press("Confirm");

        browser.see("The plan has changed", "Is notified later");
        browser.press("Confirm");
        await().until(() -> agent.state.get("hosts").path("items").size() == 1);
    }

    @Test
    void anActionWhosePlanIsRefusedCannotBeConfirmed() throws Exception {
        agent.state.set("plan-refused");
        browser.press("Actions for edge-2");
        browser.press("Unlink");

        browser.see("The host is in use by a cluster", "Scale down the cluster first.");
        assertThat(browser.disabled("Confirm")).isTrue();
        assertThat(browser.why("Confirm")).contains("Scale down the cluster first.");
    }

    @Test
    void forgetExplainsTheConsequencesBeforeRemovingTheHost() throws Exception {
        browser.press("Actions for edge-4-warehouse");
        browser.press("Forget");

        browser.see("Forget edge-4-warehouse?", "will be permanently removed");
        browser.see("edge-4-warehouse keeps its content.", "with a new");
        browser.press("Confirm");

        browser.seeNo("192.0.2.13 ");
        browser.seeRows("Hosts", rows -> rows.noneMatch(row -> row.contains("edge-4-warehouse")));
    }

    @Test
    void aReachableHostCannotBeForgotten() throws Exception {
        browser.press("Actions for edge-2");

        assertThat(browser.disabled("Forget")).isTrue();
        assertThat(browser.why("Forget")).contains("The host can be reached", "Unlink it instead");
    }

    @Test
    void runCheckShowsEachAddressWithItsTimeErrorAndFix() throws Exception {
        browser.press("Actions for edge-4-warehouse");
        browser.press("Run check");

        browser.see("Connection check for edge-4-warehouse", "192.0.2.13:5082", "Connection timed out.");
        browser.see("Failed after 3004 ms", "Check that the host is running", "responded in 4 ms");
        browser.see("edge-4-warehouse follows edge-1 in generation 1");
    }

    @Test
    void runCheckTriesTheNewAddressOfAnUnreachableHost() throws Exception {
        browser.press("Actions for edge-4-warehouse");
        browser.press("Run check");
        browser.see("responded in 4 ms");

        browser.type("New address", "198.51.100.13");
        browser.press("Check again");

        browser.see("198.51.100.13:5082");
    }

    @Test
    void detailsShowTheHostsTransports() throws Exception {
        browser.press("Actions for edge-3");
        browser.press("Details");

        browser.see("Connected over", "SSH and TLS");
    }

    @Test
    void aHostCannotRunACheckOnItself() throws Exception {
        browser.press("Actions for edge-1");

        assertThat(browser.disabled("Run check")).isTrue();
        assertThat(browser.why("Run check")).contains("already connected");
    }

    @Test
    void joiningNowShowsUnconfirmedHostsAndTheirChecks() throws Exception {
        browser.see("edge-7", "Pending", "waiting for confirmation", "edge-6", "Failed");
        assertThat(browser.text()).doesNotContain("192.0.2.11:5082");

        browser.press("Checks for edge-6");

        browser.see("Reachable from the leader", "edge-6 ubuntu 24.04.");
    }
}
