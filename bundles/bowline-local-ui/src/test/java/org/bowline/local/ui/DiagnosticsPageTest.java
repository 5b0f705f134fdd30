package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class DiagnosticsPageTest extends PageTest {
    @Test
    void showsEachHostsHealthAndTheFix() throws Exception {
        agent.state.set("leader");
        browser.open("/diagnostics");

        browser.see("Health and reachability");
        browser.seeRows(
                "Health and reachability",
                rows -> rows.anySatisfy(row -> assertThat(row).contains("edge-1 this host", "Healthy", "now"))
                        .anySatisfy(row -> assertThat(row)
                                .contains("edge-4-warehouse", "Unreachable since")
                                .contains("Check that the host is running")));
    }

    @Test
    void aCheckTestsEachAddressOfAHost() throws Exception {
        agent.state.set("leader");
        browser.open("/diagnostics");
        assertThat(browser.why("Run check on edge-1")).contains("already connected");

        browser.press("Run check on edge-4-warehouse");

        browser.see("192.0.2.13:5082 unreachable", "Connection timed out.");
        browser.see("198.51.100.13:5082 in 4 ms", "follows edge-1 in generation 1");
    }

    @Test
    void checkAllCoversMoreHostsThanItsConcurrencyLimit() throws Exception {
        agent.state.set("leader");
        ObjectNode hosts = agent.state.get("hosts").deepCopy().asObject();
        for (int i = 5; i <= 9; i++) {
            ObjectNode host = hosts.at("/items/1").deepCopy().asObject();
            hosts.withArray("items").add(host.put("id", "edge-" + i).put("name", "edge-" + i));
        }
        agent.state.put("hosts", hosts);
        browser.open("/diagnostics");

        browser.press("Check all");

        browser.seeRows(
                "Health and reachability",
                rows -> rows.filteredOn(row -> row.contains("in 4 ms")).hasSize(8));
        assertThat(browser.disabled("Check all")).isFalse();
    }

    @Test
    void checkAllIsDisabledOnAStandaloneHost() throws Exception {
        browser.open("/diagnostics");

        assertThat(browser.why("Check all")).isEqualTo("No other hosts are linked.");
    }

    @Test
    void changesThePreferredTransportAfterConfirmation() throws Exception {
        agent.state.set("leader");
        browser.open("/diagnostics");
        browser.see("This host prefers TLS");
        browser.seeRows(
                "Transport",
                rows -> rows.contains("edge-2 | TLS", "edge-3 | SSH and TLS")
                        .contains("edge-4-warehouse | not connected"));

        browser.press("Prefer SSH");
        browser.see("Prefer SSH?", "All hosts stay linked");
        browser.press("Confirm");

        browser.see("This host prefers SSH");
        browser.seeRows("Transport", rows -> rows.contains("edge-2 | SSH", "edge-3 | SSH"));
        assertThat(browser.has("Prefer TLS")).isTrue();
    }

    @Test
    void aDisabledTransportShowsHowToEnableIt() throws Exception {
        browser.open("/diagnostics");

        assertThat(browser.why("Prefer SSH"))
                .contains("SSH is not enabled", "transports: [tls, ssh]", "restart the agent");
    }

    @Test
    void theStateDumpIsForAdmins() throws Exception {
        browser.open("/diagnostics");
        browser.see("State dump");
        assertThat(browser.attribute("a[download]", "href")).isEqualTo("/api/v1/diagnostics/state");

        agent.state.set("viewer");
        browser.open("/diagnostics");

        assertThat(browser.why("State dump")).contains("Only admins");
    }

    @Test
    void everyOsgiBundleAndComponentShowsItsState() throws Exception {
        agent.state.set("updates");
        browser.open("/diagnostics");

        browser.see("9 OSGi bundles with 9 components, 2 with problems; 5 shown.");
        browser.see("DiskContentStore failed", "cannot read the index", "Check the host’s log");
        browser.see("GroupCatalog unsatisfied", "starts automatically");
        browser.pick("Show", "All OSGi bundles");
        browser.see("org.apache.felix.framework", "Either an OSGi fragment");
        browser.type("Name contains", "EventHub");
        browser.seeNo("org.apache.felix.framework");
        browser.press("Show all components of org.bowline.rest");
        browser.see("EventHub active");
    }

    @Test
    void theOsgiViewShowsAnErrorForAnUnreachableHost() throws Exception {
        agent.state.set("updates");
        browser.open("/diagnostics");
        browser.see("9 OSGi bundles");

        browser.pick("Host", "edge-4-warehouse");

        browser.see("The host cannot be reached", "Check that the host is running");
        browser.seeNo("9 OSGi bundles");
    }
}
