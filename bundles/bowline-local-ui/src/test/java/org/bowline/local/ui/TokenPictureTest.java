package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class TokenPictureTest extends PageTest {
    @Test
    void eachTokenLoadsItsOwnQrCode() throws Exception {
        agent.state.set("leader");
        browser.open("/hosts");
        browser.see("works once");
        String first = browser.attribute("img.qr", "src");
        ObjectNode leader = agent.state.get("leader").deepCopy().asObject();
        ((ObjectNode) leader.path("token")).put("text", "the next one").put("expiresAt", "2026-11-24T18:00:00Z");

        agent.state.put("leader", leader);

        browser.see("the next one");
        assertThat(first).startsWith("/api/v1/leader/token.svg?until=");
        assertThat(browser.attribute("img.qr", "src"))
                .startsWith("/api/v1/leader/token.svg?until=")
                .isNotEqualTo(first);
    }
}
