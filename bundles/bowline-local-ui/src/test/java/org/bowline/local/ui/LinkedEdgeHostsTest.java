package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class LinkedEdgeHostsTest extends PageTest {
    @Test
    void aStandaloneHostListsOnlyItself() throws Exception {
        browser.open("/");

        browser.press("Linked Edge Hosts");

        browser.see("Lead a group", "Join a group", "This host");
        browser.seeRows(
                "This host",
                rows -> rows.hasSize(2)
                        .last()
                        .isEqualTo("192.0.2.10 | edge-1 this host | Standalone | Ready | Synced | Healthy"
                                + " | 0.1.0 | now"));
    }

    @Test
    void generateTokenShowsATokenToCopyUntilItIsStopped() throws Exception {
        browser.open("/hosts");

        browser.press("Generate token");

        browser.see("eyJ2IjoxLCJpcCI6", "Copy", "works once", "contains 192.0.2.10", "expires");
        browser.press("Stop token generation");
        browser.see("Stop token generation?", "invalid immediately");
        browser.press("Confirm");
        browser.see("Lead a group", "Link this device to another");
        assertThat(browser.text()).doesNotContain("eyJ2IjoxLCJpcCI6");
    }

    @Test
    void copyFetchesAFreshTokenShortlyBeforeExpiry() throws Exception {
        agent.state.set("leader-alone");
        ObjectNode late = agent.state.get("leader").deepCopy().asObject();
        ObjectNode fresh = late.get("token").deepCopy().asObject();
        ((ObjectNode) late.get("token")).put("leftSeconds", 29);
        agent.state.put("leader", late);
        agent.state.put("leader/token", fresh.put("text", "the-fresh-one"));
        browser.open("/hosts");
        browser.see("eyJ2IjoxLCJpcCI6");

        browser.press("Copy");

        browser.see("Copied");
        assertThat(browser.attribute("html", "data-copied")).isEqualTo("the-fresh-one");
    }

    @Test
    void stopTokenGenerationIsRedAndSaysWhyItIsDisabled() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");

        assertThat(browser.button("Stop token generation").getAttribute("class"))
                .contains("danger");
        assertThat(browser.disabled("Stop token generation")).isTrue();
        assertThat(browser.why("Stop token generation"))
                .contains("The leader still has followers", "Unlink all followers first.");
    }

    @Test
    void bothLinkButtonsAreDisabledWhenMultiNodeIsOff() throws Exception {
        agent.state.set("disabled");
        browser.open("/hosts");

        for (String button : new String[] {"Generate token", "Link this device to another"}) {
            assertThat(browser.disabled(button)).isTrue();
            assertThat(browser.why(button)).contains("Multi-node is not enabled", "Set stylus.enableMultiNode: true");
        }
    }

    @Test
    void aLeaderWithMultiNodeOffExplainsWhyItHasNoToken() throws Exception {
        agent.state.set("disabled");
        JsonNode reason = agent.state.get("leader").path("cannotStart");
        agent.state.set("leader");
        ObjectNode leader = agent.state.get("leader").deepCopy().asObject();
        agent.state.put("leader", leader.putNull("token").set("cannotStart", reason));

        browser.open("/hosts");

        browser.see("Stop token generation", "Multi-node is not enabled");
        assertThat(browser.text()).doesNotContain("Generating the next token");
    }

    @Test
    void theLeaderShowsEachHostsProblemsAndTheJoiningHosts() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");

        browser.see("Joining now", "edge-5", "InProgress", "edge-6", "Failed");
        browser.seeRows(
                "Hosts",
                rows -> rows.hasSize(5)
                        .anySatisfy(row -> assertThat(row).contains("edge-2", "Syncing 83 %"))
                        .anySatisfy(row -> assertThat(row).contains("edge-3", "Worker", "In-Use"))
                        .anySatisfy(row -> assertThat(row)
                                .contains("edge-4", "Not Synced", "The store is full")
                                .contains("Unreachable", "Check that the host is running")));
    }

    @Test
    void theLeaderUnlinksAFollowerFromTheMenuBesideItsAddress() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");

        browser.press("Actions for edge-2");
        browser.press("Unlink");
        browser.see("Unlink edge-2?", "keep its content");
        browser.press("Confirm");

        browser.seeNo("edge-2");
        assertThat(browser.disabled("Stop token generation")).isFalse();
    }

    @Test
    void aHostInUseCannotBeUnlinkedAndTheMenuSaysWhy() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");

        browser.press("Actions for edge-3");

        assertThat(browser.disabled("Unlink")).isTrue();
        assertThat(browser.why("Unlink")).contains("Scale down the cluster first.");
    }

    @Test
    void aFollowerUnlinksItselfFromTheUpperRight() throws Exception {
        agent.state.set("follower");
        browser.open("/hosts");
        browser.see("Linked to edge-1", "edge-3");
        assertThat(browser.has("Stop token generation")).isFalse();

        browser.press("Unlink");
        browser.see("Unlink edge-2?");
        browser.press("Confirm");

        browser.see("Lead a group", "Link this device to another");
    }

    @Test
    void aFollowerCannotUnlinkOtherHosts() throws Exception {
        agent.state.set("follower");
        browser.open("/hosts");

        browser.press("Actions for edge-3");

        assertThat(browser.why("Unlink")).contains("The leader is edge-1 at 192.0.2.10.");
    }

    @Test
    void aReachableHostNeverShowsAnOldLastContact() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");

        browser.seeRows(
                "Hosts",
                rows -> rows.anySatisfy(row -> assertThat(row).contains("edge-2", "Healthy", "| now"))
                        .anySatisfy(
                                row -> assertThat(row).contains("Unreachable").doesNotContain("| now")));
    }
}
