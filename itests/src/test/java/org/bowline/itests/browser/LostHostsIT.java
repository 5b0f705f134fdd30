package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the "Activity" page and the "Run check", "Forget" and "Take over" actions in the browser. Two of the three
 * packaged agents are lost during the test.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LostHostsIT {
    private static final String PASSWORD = "correct horse battery";
    private static final Duration LINK = Site.TIMEOUT;
    private static final Duration LOST = Site.TIMEOUT.plusSeconds(30); // the 30 s timeout, plus time to display it

    @AutoClose
    private static Site site;

    private static Agent alpha;
    private static Agent beta;
    private static Agent gamma;

    @AutoClose
    private static Chromium chromium;

    private static LocalUi a;
    private static LocalUi b;
    private static LocalUi c;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("browser-lost");
        alpha = site.start(files("alpha"));
        beta = site.start(files("beta"));
        gamma = site.start(files("gamma"));
        for (Agent agent : site.agents()) {
            agent.awaitReady();
        }
        Site.link(beta, Site.token(alpha), LINK);
        Site.link(gamma, Site.token(alpha), LINK);
        chromium = new Chromium();
        a = chromium.signedIn(alpha, "/hosts", PASSWORD);
        b = chromium.signedIn(beta, "/hosts", PASSWORD);
        c = chromium.signedIn(gamma, "/hosts", PASSWORD);
    }

    private static AgentFiles files(String name) throws Exception {
        return TestAgents.agent(name, AgentFiles.hash(PASSWORD));
    }

    @Test
    @Order(1)
    void activityShowsWhatWasDoneOnEveryHost() {
        a.menu("Activity");

        a.seeRefreshed("link.join", "leader.start", "session.open");
        a.seeRefreshed("on alpha", "on beta", "on gamma");
        a.press("Verify the log of alpha");
        a.press("Verify the log of gamma");
        a.see("Intact");
        a.look("activity");
    }

    @Test
    @Order(2)
    void aFollowersActivityHasItsOwnLinkWithItsSteps() {
        b.menu("Activity");

        b.see("Link to alpha", "Completed");
        b.press("Steps of Link to alpha");
        b.look("activity-follower");
        b.menu("Linked Edge Hosts");
        b.see("Linking history");
    }

    @Test
    @Order(3)
    void aReachableHostCanBeCheckedButNotForgotten() {
        a.menu("Linked Edge Hosts");
        a.choose("gamma", "Run check");
        a.see("Connection check for gamma");
        a.seePressing("Check again", "responded in", "Reported state");
        a.look("check-reachable");
        a.press("Close");

        a.press("Actions for gamma");
        assertThat(a.entry("Forget")).hasAttribute("aria-disabled", "true");
        a.see("The host is still reachable");
        a.press("Actions for gamma");
    }

    @Test
    @Order(4)
    void aHostThatWillNotReturnIsForgotten() throws Exception {
        gamma.kill();
        a.seeRow("gamma", "Unreachable since");
        a.choose("gamma", "Run check");
        a.see("gamma did not respond.");
        a.look("check-unreachable");
        a.press("Close");

        a.choose("gamma", "Forget");
        a.see("Forget gamma?", "Planned changes", "Not affected");
        a.look("forget");
        a.press("Confirm");

        a.seeNoRow("gamma");
        b.seeNoRow("gamma");
    }

    @Test
    @Order(5)
    void aForgottenHostThatReturnsShowsThatItIsUnlinked() throws Exception {
        gamma.start().awaitReady();
        c.go("/hosts");
        c.signInAgain(PASSWORD);

        c.see("Lead a group", "Link this device to another");
        a.seeNoRow("gamma");
    }

    @Test
    @Order(6)
    void aFollowerWhoseLeaderIsLostTakesOver() throws Exception {
        Site.link(
                gamma, Site.token(alpha), LINK); // a member that follows no leader, so that alpha must ask the operator
        b.seeRow("gamma", "Follower");
        gamma.kill();
        alpha.kill();
        a.press("User admin");
        a.entry("Sign out").click();
        a.checkAndDismiss("still-signed-in", "You are still signed in");
        b.see("Linked to alpha", "alpha has been unreachable for");
        b.look("leader-lost");

        b.awaitOpen("Take over", LOST);
        b.press("Take over");
        b.see("Take over this group?", "Planned changes", "Not affected");
        b.look("take-over");
        b.press("Confirm");

        b.see("This host is a leader", "Stop token generation");
        b.seeRow("beta", "Leader");
        b.seeRow("alpha", "Follower", "Unreachable since");
        b.look("took-over");
    }

    @Test
    @Order(7)
    void theOldLeaderAsksTheOperatorAndSetsAsideUnreplicatedChanges() throws Exception {
        beta.kill();
        alpha.start().awaitReady();
        alpha.rest().send("PUT", "/uploads/alone.txt", BodyPublishers.ofString("only on alpha"));
        beta.start().awaitReady();
        b.go("/hosts").signInAgain(PASSWORD);
        a.go("/hosts").signInAgain(PASSWORD);

        a.see("beta has taken over this group");
        a.look("challenged");
        a.press("Take over");
        a.checkAndDismiss("challenged-take-over", "Planned changes");
        a.press("Follow beta");
        a.see("Planned changes");
        a.look("challenged-follow");
        a.press("Confirm");

        a.see("Linked to beta");
        a.seeRow("beta", "Leader", "Healthy");
        b.seeRow("alpha", "Follower", "Healthy");
        a.see("Set-aside changes", "alone.txt");
        a.look("old-leader");
        a.press("Delete");
        a.checkAndDismiss("aside-delete", "Planned changes");
    }

    @Test
    @Order(8)
    void activityShowsForgetAndTakeover() {
        b.menu("Activity");

        b.seeRefreshed("leader.takeover", "link.forget");
        b.look("activity-takeover");
    }
}
