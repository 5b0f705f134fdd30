package org.bowline.local.ui;

import org.junit.jupiter.api.Test;

class HelpTest {
    @Test
    void helpDescribesEachPageAndListsEquivalentCommands() throws Exception {
        try (FakeAgent agent = new FakeAgent(0);
                Browser browser = new Browser(agent.url())) {
            agent.state.set("leader");
            browser.open("/content");

            browser.press("Help");
            browser.see("Each host verifies the digest", "content:add FILE", "sync status of each host");
            browser.press("Close");
            browser.seeNo("Each host verifies the digest");

            browser.press("Linked Edge Hosts");
            browser.press("Help");
            browser.see("valid for two minutes", "link:join TOKEN");
        }
    }
}
