package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class OverviewTest extends PageTest {
    @Test
    void aHostThatCannotBeLinkedShowsTheCauseAndTheFix() throws Exception {
        agent.state.set("disabled");

        browser.open("/");

        browser.see("Multi-node is not enabled", "Set stylus.enableMultiNode: true");
        assertThat(browser.text()).doesNotContain("Ready to be linked", "Generate a token here");
    }

    @Test
    void reportsAnUnreachableHost() throws Exception {
        agent.state.set("leader");

        browser.open("/");

        browser.see("edge-4-warehouse needs attention", "Unreachable since", "Check that the host is running");
    }

    @Test
    void theTopologyShowsEachHostsStatus() throws Exception {
        agent.state.set("leader");
        browser.open("/");

        browser.see("Topology", "Leader, this host · Healthy", "Follower · Unreachable");
    }

    @Test
    void listsTheChangesSinceTheLastVisit() throws Exception {
        agent.state.set("leader");
        browser.open("/");
        browser.awaitStored("bowline.seen.host");
        assertThat(browser.text()).doesNotContain("Since your last visit");
        browser.open("/404.html"); // a page that does not run the Local UI's script

        ObjectNode hosts = agent.state.get("hosts").deepCopy();
        ((ObjectNode) hosts.path("items").get(1)).put("id", "fifth").put("name", "edge-5");
        agent.state.put("hosts", hosts);
        browser.open("/");

        browser.see("Since your last visit", "Linked: edge-5.", "No longer linked: edge-2.");
    }

    @Test
    void hostsWithAnotherVersionAreNamedIfFewAndCountedIfMany() throws Exception {
        agent.state.set("leader");
        ObjectNode hosts = agent.state.get("hosts").deepCopy();
        ArrayNode items = (ArrayNode) hosts.path("items");
        ((ObjectNode) items.get(0)).put("version", "0.2.0");
        agent.state.put("hosts", hosts);
        browser.open("/");
        browser.see("Differs on edge-2, edge-3, edge-4-warehouse");

        ObjectNode more = hosts.deepCopy();
        ObjectNode fifth = items.get(1).deepCopy();
        ((ArrayNode) more.path("items")).add(fifth.put("id", "fifth").put("name", "edge-5"));
        agent.state.put("hosts", more);

        browser.see("Differs on 4 hosts");
    }
}
