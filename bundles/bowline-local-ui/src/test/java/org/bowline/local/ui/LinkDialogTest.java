package org.bowline.local.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class LinkDialogTest extends PageTest {
    @BeforeEach
    void start() throws Exception {
        browser.open("/hosts");
        browser.press("Link this device to another");
    }

    private static String token(String key) {
        String json = "{\"v\":1,\"ip\":[\"192.0.2.10\"],\"key\":\"" + key + "\"}";
        return Base64.getEncoder().encodeToString(json.getBytes(UTF_8));
    }

    @Test
    void aValidTokenShowsAPreviewAndThenTheProgress() throws Exception {
        browser.type("Token", token("good"));
        browser.see("edge-1 at 192.0.2.10:5082");
        browser.see("Same OS", "2 items, 214 MiB: site-photos.tar, notes.txt", "s left");

        browser.press("Confirm");

        browser.see("Reach the leader", "Wait for admission", "InProgress");
        agent.state.set("follower");
        browser.see("Linked to edge-1", "First sync");
        browser.press("Done");
        browser.seeNo("First sync");
        browser.seeRows("Hosts", rows -> rows.hasSize(4));
    }

    @Test
    void acceptsATokenWithLineBreaks() throws Exception {
        browser.type("Token", " " + token("good").replaceAll("(.{20})", "$1\n  "));
        browser.see("Checks");

        browser.press("Confirm");

        browser.see("Reach the leader");
    }

    @Test
    void thePreviewIsRetriedWhileTheModuleIsUnavailable() throws Exception {
        agent.state.put("away", "/link/preview");
        browser.type("Token", token("good"));
        browser.see("This part of the agent is being updated");

        agent.state.put("away", "");

        browser.see("Checks");
        browser.seeNo("This part of the agent is being updated");
    }

    @Test
    void thePreviewIsRetriedUntilTheLeaderCanConnectBack() throws Exception {
        JsonNode reached = agent.state.get("preview");
        JsonNode unreached = reached.deepCopy();
        ((ObjectNode) unreached.at("/checks/1"))
                .putObject("failed")
                .put("code", "follower-unreachable")
                .put("title", "The leader cannot reach this host back")
                .put("detail", "192.0.2.11:5082: timed out")
                .put("fix", "Check this host's addresses, ports and firewall.");
        agent.state.put("preview", unreached);
        browser.type("Token", token("good"));
        browser.see("192.0.2.11:5082: timed out");
        assertThat(browser.disabled("Confirm")).isTrue();

        agent.state.put("preview", reached);

        browser.seeNo("192.0.2.11:5082: timed out");
        browser.press("Confirm");
        browser.see("Reach the leader");
    }

    @Test
    void aRefusedLinkShowsTheCauseAndThatNothingChanged() throws Exception {
        browser.type("Token", token("good"));
        browser.see("Checks");
        browser.press("Confirm");
        browser.see("Reach the leader"); // otherwise the request could overwrite the next state

        agent.state.set("link-failed");

        browser.see("The token was already used", "Nothing was changed on either host.");
    }

    @Test
    void aFailureAfterTheTokenWasUsedDoesNotClaimThatNothingChanged() throws Exception {
        browser.type("Token", token("good"));
        browser.see("Checks");
        browser.press("Confirm");
        browser.see("Reach the leader");
        agent.state.set("link-failed");
        browser.see("Nothing was changed on either host.");

        ObjectNode link = agent.state.get("link").deepCopy().asObject();
        ((ObjectNode) link.at("/operations/0/steps/2")).put("status", "failed");
        agent.state.put("link", link);

        browser.seeNo("Nothing was changed on either host.");
        browser.see("Prove the one-time password");
    }

    @Test
    void aFailedLinkIsShownEvenIfANewerAttemptExists() throws Exception {
        browser.type("Token", token("good"));
        browser.see("Checks");
        browser.press("Confirm");
        browser.see("Linking continues");

        ObjectNode link = agent.state.get("link").deepCopy().asObject();
        ((ObjectNode) link.at("/operations/0")).put("status", "failed");
        ((ObjectNode) link.at("/last")).put("id", "op2");
        agent.state.put("link", link);

        browser.seeNo("Linking continues");
    }

    @Test
    void changingTheTokenClearsTheError() throws Exception {
        browser.type("Token", token("late"));
        browser.see("Checks");
        browser.press("Confirm");
        browser.see("The token has expired");

        browser.type("Token", token("good"));

        browser.seeNo("The token has expired");
        browser.see("Checks");
    }

    @Test
    void anExpiredTokenShowsWhenItExpiredAndCannotBeConfirmed() throws Exception {
        browser.type("Token", token("expired"));

        browser.see("The token has expired", "The token expired 12 s ago.");
        browser.see("Use the token that the leader shows now.");
        assertThat(browser.why("Confirm")).contains("The token has expired");
    }

    @Test
    void aCheckThatFailsKeepsConfirmDisabledWithItsReason() throws Exception {
        browser.type("Token", token("other"));

        browser.see("edge-1 runs debian 12, this host ubuntu 24.04.");
        assertThat(browser.disabled("Confirm")).isTrue();
        assertThat(browser.why("Confirm")).contains("The hosts run different operating systems");
    }

    @Test
    void aMalformedTokenShowsAnError() throws Exception {
        browser.type("Token", "hello, world");

        browser.see("This is not a token: it is not base64", "Copy the whole token again.");
        assertThat(browser.disabled("Confirm")).isTrue();
    }

    @Test
    void confirmIsDisabledWithoutAToken() {
        assertThat(browser.why("Confirm")).isEqualTo("Paste a token first.");
    }
}
