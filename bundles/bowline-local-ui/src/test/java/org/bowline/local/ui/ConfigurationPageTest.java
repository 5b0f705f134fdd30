package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ConfigurationPageTest extends PageTest {
    private void open(String state) throws IOException {
        agent.state.set(state);
        browser.open("/config");
    }

    @Test
    void everySettingShowsItsScopeAndWhereItIsApplied() throws Exception {
        open("config");

        browser.see("Time servers", "Whole site", "192.0.2.1", "This host", "edge-1");
        browser.see("Failed on edge-2", "No space left on device", "Fix the problem on that host");
        browser.see("Pending on edge-3", "when it reconnects");
        browser.see("Not applied on any host", "Set system.apply: true");
        browser.see("Settings that failed on some hosts: Time servers.");
    }

    @Test
    void aChangeIsShownAsADiffBeforeItIsApplied() throws Exception {
        open("config");

        browser.press("Change Time servers");
        browser.type("NTP servers", "192.0.2.1\n192.0.2.7\n");
        browser.press("Review");
        browser.see("Planned changes", "192.0.2.2", "192.0.2.7", "edge-1, edge-2, edge-3");
        browser.press("Apply");

        browser.seeNo("Planned changes");
        browser.see("192.0.2.7");
        assertThat(agent.state.get("config").at("/items/0/values/servers/1").asString())
                .isEqualTo("192.0.2.7");
    }

    @Test
    void theFormStaysOpenUntilTheResponseArrives() throws Exception {
        open("config");
        browser.press("Change Time servers");
        browser.type("NTP servers", "192.0.2.7");
        browser.press("Review");
        browser.see("Planned changes");
        agent.state.put("slow", "PUT /config/bowline.ntp");

        browser.press("Apply");

        browser.seeDisabled("Close");
        browser.seeDisabled("Back");
        agent.state.put("slow", "");
        browser.seeNo("Planned changes");
    }

    @Test
    void aConfirmationDialogStaysOpenUntilTheResponseArrives() throws Exception {
        open("config");
        browser.press("Journal");
        browser.press("Revert Tags");
        browser.see("recorded in the journal");
        browser.seeEnabled("Confirm"); // the plan has arrived; its request has the same path
        String revert = "/config/journal/4/revert";
        agent.state.put("slow", "POST " + revert);
        browser.press("Confirm");
        browser.seeDisabled("Cancel");
        agent.state.put("away", revert);

        agent.state.put("slow", "");

        browser.see("Revert the change to Tags?", "This part of the agent is being updated");
        assertThat(browser.disabled("Cancel")).isFalse();
    }

    @Test
    void loadingTheJournalAndRevertPlansIsRetried() throws Exception {
        agent.state.put("away", "/config/journal");
        open("config");
        browser.press("Journal");
        browser.see("This part of the agent is being updated");
        agent.state.put("away", "/config/journal/4/revert");
        browser.press("Revert Tags");
        browser.see("This part of the agent is being updated");

        agent.state.put("away", "");

        browser.see("recorded in the journal");
        browser.press("Confirm");
        browser.seeNo("Revert the change to Tags?");
    }

    @Test
    void aConcurrentChangeIsShownAndNotOverwritten() throws Exception {
        open("config");
        browser.press("Change Time servers");
        browser.type("NTP servers", "192.0.2.7");
        browser.press("Review");
        ObjectNode others = agent.state.get("config").deepCopy().asObject();
        ((ObjectNode) others.at("/items/0")).put("revision", 9);
        ((ObjectNode) others.at("/items/0/values")).putArray("servers").add("198.51.100.1");
        agent.state.put("config", others);

        browser.press("Apply");

        browser.see("Someone else changed this", "198.51.100.1", "192.0.2.7");
        browser.press("Review");
        browser.press("Apply");
        browser.seeNo("Someone else changed this");
        browser.see("192.0.2.7");
    }

    @Test
    void aSecretIsNeverShownAndIsKeptUnlessReplaced() throws Exception {
        open("config");

        browser.press("Change Proxy");
        assertThat(browser.attribute("input[type=password]", "placeholder")).contains("keep");
        browser.type("User", "other");
        browser.press("Review");

        browser.see("Planned changes", "other");
        String page = browser.text();
        assertThat(page.substring(page.indexOf("Planned changes")))
                .contains("User")
                .doesNotContain("Password");
    }

    @Test
    void aFormListsOptionsAndExplainsReadOnlyFields() throws Exception {
        open("config");

        browser.press("Change Log");
        browser.pick("Level", "Debug");
        browser.press("Review");
        browser.see("debug");
        browser.press("Back");
        browser.press("Cancel");
        browser.press("Change This host");

        browser.see("Set ports in etc/bowline.yaml on this host and restart the agent.");
    }

    @Test
    void theJournalListsChangesAndRevertsThem() throws Exception {
        open("config");

        browser.press("Journal");
        browser.see("ann", "on edge-1", "192.0.2.2");
        browser.seeRows(
                "Journal",
                rows -> rows.element(1).asString().contains("Tags", "default", "berlin", "Applied on all 4 hosts"));
        browser.see("Failed on edge-", "Superseded");
        browser.press("Revert Tags");
        browser.see("Revert the change to Tags?", "recorded in the journal");
        browser.press("Confirm");

        browser.seeNo("Revert the change to Tags?");
        browser.see("admin");
        browser.seeRows("Journal", rows -> rows.hasSize(6));
        assertThat(browser.disabled("Revert Time servers")).isTrue();
        assertThat(browser.why("Revert Time servers")).contains("changed again since");
    }

    @Test
    void aFollowerCanChangeOnlyHostLocalSettings() throws Exception {
        open("config-follower");

        assertThat(browser.disabled("Change Time servers")).isTrue();
        assertThat(browser.why("Change Time servers")).contains("Use the leader https://192.0.2.10");
        assertThat(browser.disabled("Change This host")).isFalse();
    }

    @Test
    void aViewerCannotChangeSettings() throws Exception {
        agent.state.set("config");
        ObjectNode viewer = agent.state.get("session").deepCopy().asObject();
        agent.state.put("session", viewer.put("role", "viewer"));

        browser.open("/config");

        assertThat(browser.why("Change Tags")).contains("Only admins");
    }

    @Test
    void showsTheBannerBeforeSignInAndTagsOnTheOverview() throws Exception {
        agent.state.set("config");
        browser.open("/");
        browser.see("berlin", "line=4");

        ObjectNode setup = agent.state.get("setup").deepCopy().asObject();
        agent.state.put("setup", setup.put("banner", "Authorized staff only."));
        agent.state.set("signed-out");
        browser.open("/");

        browser.see("Sign in", "Authorized staff only.");
    }

    @Test
    void aLinkOpensTheFormOfItsSettingOnlyForAUserWhoCanChangeIt() throws Exception {
        agent.state.set("config");
        browser.open("/config?setting=bowline.ntp").see("Review", "Enter one per line");

        signInAs("viewer");
        browser.open("/config?setting=bowline.ntp").see("Time servers");
        assertThat(browser.has("Review")).isFalse();
    }
}
