package org.bowline.local.ui;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LivePagesTest extends PageTest {
    @Test
    void aChangeOnAnotherHostAppearsAutomatically() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone");

        agent.state.set("leader");

        browser.see("edge-2", "edge-3", "edge-4-warehouse");
    }

    @Test
    void aHiddenTabClosesItsStreamAndCatchesUpWhenShown() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone", "Live");

        browser.hide(true);
        browser.seeStreams(0);
        agent.state.set("leader");
        assertThat(browser.text()).contains("Standalone", "Live");
        browser.hide(false);

        browser.see("edge-2", "edge-3", "Live");
        browser.seeStreams(1);
    }

    @Test
    void aReactivatedTabDoesNotShowADeadHostAsLive() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone", "Live");
        browser.hide(true);
        browser.seeStreams(0);

        agent.close();
        browser.hide(false);

        browser.see("Reconnecting");
    }

    @Test
    void aReactivatedTabDetectsADifferentUser() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone", "Live");
        browser.hide(true);
        browser.seeStreams(0);

        ObjectNode session = agent.state.get("session").deepCopy().asObject();
        agent.state.put("session", session.put("user", "benedict"));
        browser.hide(false);

        browser.press("User benedict");
    }

    @Test
    void typingKeepsTheSessionAlive() throws Exception {
        browser.open("/hosts");
        browser.press("Link this device to another");
        agent.state.put("attended", "");

        browser.type("Token", "hello, world");

        await().untilAsserted(
                        () -> assertThat(agent.state.get("attended").asString()).isEqualTo("yes"));
    }

    @Test
    void anOpenPageOffersToReloadAfterAnUpdate() throws Exception {
        browser.open("/hosts");
        browser.see("Live");
        assertThat(browser.has("Reload")).isFalse();

        browser.updateTo("<head></head><script defer src=\"/assets/app-NEWER.js\"></script>");
        agent.state.end();

        browser.see("Local UI was updated", "Live");
        assertThat(browser.has("Reload")).isTrue();
    }

    @Test
    void anOpenPageOffersToReloadEvenIfItsStreamStaysOpen() throws Exception {
        agent.state.set("rollout");
        browser.open("/updates");
        browser.see("Running");

        browser.updateTo("<head></head><script defer src=\"/assets/app-NEWER.js\"></script>");
        agent.state.set("rollout-done");

        browser.see("Local UI was updated");
        assertThat(browser.has("Reload")).isTrue();
    }

    @Test
    void theClockFollowsAJumpInTheHostsTime() throws Exception {
        ZonedDateTime later = ZonedDateTime.now(UTC).plusMinutes(7).withSecond(5);
        browser.open("/hosts");
        browser.see("Live");

        browser.setClock(later.toInstant());
        agent.state.set("updates"); // triggers a request, as a ping would

        browser.see(DateTimeFormatter.ofPattern(":mm:").format(later));
    }

    @Test
    void actionsStillWorkAfterASignInInAnotherTab() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone");
        agent.state.set("signed-in-again");

        browser.press("Generate token");

        browser.see("Leader");
    }

    @Test
    void theDataAgeHasTheTimerRoleSoScreenReadersDoNotRepeatIt() throws Exception {
        browser.open("/hosts");
        browser.see("Live");

        agent.close();
        browser.skip(Duration.ofSeconds(40)); // the event stream's timeout

        browser.see("Reconnecting", "· updated");
        assertThat(browser.attribute(".live .age", "role")).isEqualTo("timer");
    }

    @Test
    void aFailedSignOutIsReported() throws Exception {
        browser.open("/hosts");
        browser.see("Standalone");
        browser.unplug();

        browser.press("User admin");
        browser.press("Sign out");

        browser.see("You are still signed in", "This host is unreachable");
    }

    @Test
    void anExpiredSessionReturnsToSignIn() throws Exception {
        browser.open("/hosts");
        browser.see("Live");

        agent.state.set("signed-out");
        agent.state.end();

        browser.see("Sign in", "Password");
    }
}
