package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests the pages for a lost leader, a takeover, and set-aside changes. */
class LeaderLostTest extends PageTest {
    @Test
    void aFollowerReportsALostLeaderAndCannotTakeOverImmediately() throws Exception {
        agent.state.set("leader-lost");
        browser.open("/hosts");

        browser.see("Linked to edge-1", "edge-1 has been unreachable for");
        assertThat(browser.disabled("Take over")).isTrue();
        assertThat(browser.why("Take over")).contains("lost for 30 s");
        assertThat(browser.disabled("Unlink")).isFalse();
    }

    @Test
    void takeOverShowsItsPlanAndMakesThisHostTheLeader() throws Exception {
        agent.state.set("leader-gone");
        browser.open("/hosts");
        browser.see("2 min");

        browser.press("Take over");
        browser.see("Take over this group?", "Becomes the leader in generation 2");
        browser.see("Becomes a follower of edge-2 when it returns.", "Not affected");
        browser.press("Confirm");

        browser.see("This host is a leader", "Stop token generation");
        assertThat(browser.has("Take over")).isFalse();
    }

    @Test
    void anOperatorCannotChangeTheLeader() throws Exception {
        agent.state.set("leader-gone");
        signInAs("operator");
        browser.open("/hosts");

        assertThat(browser.why("Take over")).contains("admin");
        assertThat(browser.why("Paste leader’s token")).contains("admin");
        assertThat(browser.disabled("Unlink")).isFalse();
    }

    @Test
    void aTokenOfTheLostLeaderCanBePasted() throws Exception {
        agent.state.set("leader-lost");
        browser.open("/hosts");

        browser.press("Paste leader’s token");

        browser.see("Find the leader at its new address", "Copy the token from the leader");
    }

    @Test
    void theWarningDisappearsWhenTheLeaderReturns() throws Exception {
        agent.state.set("leader-gone");
        browser.open("/hosts");
        browser.see("edge-1 has been unreachable for");

        agent.state.set("follower");

        browser.seeNo("has been unreachable for");
    }

    @Test
    void aChallengedLeaderShowsTheNewLeaderAndItsFollowerCount() throws Exception {
        agent.state.set("challenged");
        browser.open("/hosts");

        browser.see(
                "edge-2 has taken over this group (generation 2): 1 of 3 hosts follow it.",
                "This host refuses changes",
                "Token generation is paused until this host follows");
        browser.press("Take over");
        browser.see("Take over this group?", "new generation (after 2)");
        browser.press("Cancel");
        browser.press("Follow edge-2");
        browser.see("Follow edge-2?", "2 changes that only it accepted are set aside.");
        browser.press("Confirm");

        browser.see("Linked to edge-2");
        assertThat(browser.has("Take over")).isFalse();
    }

    @Test
    void aLeaderWithoutQuorumExplainsWhyItHasNoToken() throws Exception {
        agent.state.set("leader");
        ObjectNode link = agent.state.get("link").deepCopy().asObject();
        agent.state.put("link", link.put("leaderLostSeconds", 42));

        browser.open("/hosts");

        browser.see("Token generation is paused until quorum is restored");
        assertThat(browser.text()).doesNotContain("works once");
    }

    @Test
    void setAsideChangesAreListedUntilDeleted() throws Exception {
        agent.state.set("yielded");
        browser.open("/hosts");

        browser.see("Set-aside changes", "site-maps.bin (3.21 GiB)", "by admin on edge-1");
        browser.see("edge-9 was admitted", "by maria on edge-1");
        assertThat(browser.button("site-maps.bin").getAttribute("href"))
                .startsWith("/api/v1/content/sha256:34b6852c")
                .endsWith("/data");
        browser.press("Delete");
        browser.see("2 changes from generation 1 will be permanently deleted");
        browser.press("Confirm");

        browser.seeNo("Set-aside changes");
    }

    @Test
    void nonAdminsSeeOnlyTheNumberOfSetAsideChanges() throws Exception {
        agent.state.set("yielded-operator");
        browser.open("/hosts");

        browser.see("Set-aside changes", "2 changes.", "Only admins can view");
        assertThat(browser.text()).doesNotContain("site-maps.bin (3.21 GiB)");
        assertThat(browser.why("Delete")).contains("Only admins");
    }

    @Test
    void theOverviewReportsALostLeader() throws Exception {
        agent.state.set("leader-gone");
        browser.open("/");

        browser.see("edge-1 is unreachable", "another host takes over");
    }

    @Test
    void anIsolatedControlPlaneNodeListsTheUnreachableNodes() throws Exception {
        agent.state.set("leader-gone");
        ObjectNode link = agent.state.get("link").deepCopy().asObject();
        agent.state.put("link", link.put("follower", false));
        ObjectNode leader = agent.state.get("leader").deepCopy().asObject();
        leader.put("leading", true)
                .putObject("cannotStart")
                .put("code", "majority-lost")
                .put("detail", "edge-1 and edge-3 have not answered since 17:35 UTC");
        agent.state.put("leader", leader);
        browser.open("/");
        browser.see("This host has lost quorum", "this host takes over");
        browser.see("edge-1 and edge-3 have not answered since 17:35 UTC.");

        browser.open("/hosts");

        browser.see("The control-plane majority has been unreachable for");
        browser.see("edge-1 and edge-3 have not answered since 17:35 UTC.");
    }

    @Test
    void pastLinksAreListedWithTheirCause() throws Exception {
        agent.state.set("past-links");
        browser.open("/hosts");

        browser.see("Linking history", "Link to edge-1", "Completed", "Failed");
        browser.see("edge-3 was linked with it 40 s ago.");
        browser.press("Steps of the link to edge-1");
        browser.see("Prove the token");
    }
}
