package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class OverviewTest extends PageTest {
    @Test
    void aHostThatCannotBeLinkedShowsTheCauseAndTheFix() throws Exception {
        agent.state.set("disabled");

        browser.open("/");

        browser.see("Multi-node is not enabled", "Set stylus.enableMultiNode: true");
        assertThat(browser.text()).doesNotContain("Generate a token here");
    }

    @Test
    void aRunningOperationShowsItsProgressAndStepsOnAnyPage() throws Exception {
        agent.state.set("leader");
        agent.state.put("operations", new ObjectMapper().readTree("""
                {"items": [{"id": "1", "kind": "application", "title": "Roll back shop", "status": "in-progress",
                  "since": "2026-11-24T17:00:00Z", "ended": null, "reason": null, "cancelling": null, "steps": [
                    {"title": "Save the logs", "status": "completed", "at": "2026-11-24T17:00:00Z", "message": ""},
                    {"title": "Wait for pods", "status": "in-progress", "at": "2026-11-24T17:00:09Z", "message": ""}]}]}
                """));
        browser.open("/content");

        browser.press("Roll back shop: Wait for pods");

        browser.see("Save the logs", "Wait for pods");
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

        ObjectNode hosts = agent.state.get("hosts").deepCopy().asObject();
        ((ObjectNode) hosts.path("items").get(1)).put("id", "fifth").put("name", "edge-5");
        agent.state.put("hosts", hosts);
        browser.open("/");

        browser.see("Since your last visit", "Linked: edge-5.", "No longer linked: edge-2.");
    }

    private void reportAreas(String state, String label) {
        ObjectNode status = agent.state.get("site-status").deepCopy().asObject();
        status.put("state", state)
                .withArrayProperty("areas")
                .removeAll()
                .addObject()
                .put("area", "data-protection")
                .put("state", state)
                .put("figure", "2 volumes")
                .put("label", label)
                .put("detail", "shop/data");
        agent.state.put("site-status", status);
    }

    private void makeAllHostsHealthy() {
        ObjectNode hosts = agent.state.get("hosts").deepCopy().asObject();
        hosts.path("items").forEach(host -> ((ObjectNode) host.path("health")).put("state", "healthy"));
        agent.state.put("hosts", hosts);
    }

    @Test
    void anAreaThatNeedsAttentionRemovesTheAllClear() throws Exception {
        agent.state.set("follower");
        makeAllHostsHealthy();
        reportAreas("ok", "Protected");
        browser.open("/").see("No action is needed", "Data protection", "2 volumes", "Protected");

        reportAreas("warning", "1 degraded");
        browser.open("/").see("1 degraded", "shop/data");

        assertThat(browser.text()).doesNotContain("No action is needed");
        assertThat(browser.attribute("[aria-label='Summary: Data protection'] a", "href"))
                .isEqualTo("/volumes");
    }

    @Test
    void incidentsReplaceTheAllClear() throws Exception {
        agent.state.set("follower");
        browser.open("/").see("No action is needed");

        ObjectNode status = agent.state.get("site-status").deepCopy().asObject();
        for (String name : List.of("shop", "wiki")) {
            status.withArrayProperty("incidents")
                    .addObject()
                    .put("subject", name)
                    .put("title", "The " + name + " has a problem")
                    .put("detail", "It began at 2026-11-24T17:00:00Z")
                    .put("fix", "Act soon.")
                    .put("page", "/applications/" + name)
                    .put("action", "Repair the " + name)
                    .put("outage", name.equals("shop"))
                    .putArray("effects")
                    .add("Users of the " + name + " wait");
        }
        agent.state.put("site-status", status);

        browser.open("/").see("The shop has a problem", "Users of the shop wait.", "The wiki has a problem");
        assertThat(browser.text()).doesNotContain("No action is needed", "T17:00:00Z");
        assertThat(browser.attribute("[aria-label='Incident: shop']", "class")).contains("alarm");
        assertThat(browser.attribute("[aria-label='Incident: wiki']", "class")).contains("caution");
        assertThat(browser.attribute("[aria-label='Incident: shop'] a", "href"))
                .isEqualTo("https://192.0.2.10:5080/applications/shop");
    }

    @Test
    void resourcesAreShownUnlessTheyAreMissingOrStale() throws Exception {
        agent.state.set("leader");
        ObjectNode hosts = agent.state.get("hosts").deepCopy().asObject();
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
        browser.open("/host");

        browser.see("applies only to edge-1", "12 % of 4 cores", "300 B free of 900 B", "200 B free of 800 B");
        browser.press("Linked Edge Hosts");
        browser.press("Actions for edge-4-warehouse");
        browser.press("Details");
        browser.see("Key fingerprint", "Unknown");
        assertThat(browser.text()).doesNotContain("4 cores");
    }

    @Test
    void aLeaderWithoutGroupUsersOffersToAddAGroupAdmin() throws Exception {
        agent.state.set("leader");
        ObjectNode users = agent.state.get("hosts").deepCopy().asObject();
        users.putArray("items").addObject().put("name", "admin").put("scope", "host");
        agent.state.put("users", users);
        browser.open("/");

        browser.press("Add site admin");

        browser.see("Add a user", "The first site user must be an admin.");
    }
}
