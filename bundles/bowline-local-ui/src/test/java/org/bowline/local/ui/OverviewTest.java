package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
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

    @Test
    void anAlarmLooksDifferentFromTheAllClear() throws Exception {
        agent.state.set("leader");
        browser.open("/").see("needs attention");
        assertThat(browser.attribute("[aria-label='Next step']", "class")).contains("alarm");

        ObjectNode hosts = agent.state.get("hosts").deepCopy();
        hosts.path("items").forEach(host -> ((ObjectNode) host.path("health")).put("state", "healthy"));
        agent.state.put("hosts", hosts);

        browser.seeNo("needs attention");
        assertThat(browser.attribute("[aria-label='Next step']", "class")).doesNotContain("alarm");
    }

    @Test
    void siteProblemsReplaceTheAllClear() throws Exception {
        agent.state.set("follower");
        ObjectNode hosts = agent.state.get("hosts").deepCopy();
        hosts.path("items").forEach(host -> ((ObjectNode) host.path("health")).put("state", "healthy"));
        agent.state.put("hosts", hosts);
        browser.open("/").see("No action is needed");

        ObjectNode problems = hosts.objectNode();
        for (String name : List.of("shop", "wiki")) {
            problems.withArrayProperty("items")
                    .addObject()
                    .put("subject", name)
                    .put("page", "/applications/" + name)
                    .put("outage", name.equals("shop"))
                    .putObject("reason")
                    .put("detail", "The " + name + " has a problem")
                    .put("fix", "Repair the " + name);
        }
        agent.state.put("site-problems", problems);

        browser.see("The shop has a problem", "Repair the shop", "The wiki has a problem");
        assertThat(browser.text()).doesNotContain("No action is needed");
        assertThat(browser.attribute("[aria-label='shop']", "class")).contains("alarm");
        assertThat(browser.attribute("[aria-label='wiki']", "class")).contains("caution");
        assertThat(browser.attribute("[aria-label='shop'] a", "href")).isEqualTo("/applications/shop");
    }

    @Test
    void resourcesAreShownUnlessTheyAreMissingOrStale() throws Exception {
        agent.state.set("leader");
        ObjectNode hosts = agent.state.get("hosts").deepCopy();
        for (int index : new int[] {0, 3}) {
            ((ObjectNode) hosts.path("items").get(index))
                    .putObject("resources")
                    .put("cpus", 4)
                    .put("cpuPercent", 12)
                    .put("memoryBytes", 900)
                    .put("memoryAvailableBytes", 300)
                    .put("diskBytes", 800)
                    .put("diskFreeBytes", 200);
        }
        agent.state.put("hosts", hosts);
        browser.open("/");

        browser.seeRows(
                "Resources",
                rows -> rows.contains(
                        "edge-1 | 12 % of 4 cores | 300 B free of 900 B | 200 B free of 800 B",
                        "edge-2 | Unknown | Unknown | Unknown", "edge-4-warehouse | Unknown | Unknown | Unknown"));
        browser.press("This host");
        browser.see("applies only to edge-1", "12 % of 4 cores");
    }

    @Test
    void aLeaderWithoutGroupUsersOffersToAddAGroupAdmin() throws Exception {
        agent.state.set("leader");
        ObjectNode users = agent.state.get("hosts").deepCopy();
        users.putArray("items").addObject().put("name", "admin").put("scope", "host");
        agent.state.put("users", users);
        browser.open("/");

        browser.press("Add group admin");

        browser.see("Add a user", "The first group user must be an admin.");
    }
}
