package org.bowline.local.ui;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.node.ObjectNode;

/** Gives each test its own browser and fake agent. The tests share no state, so they run in parallel. */
@Execution(ExecutionMode.CONCURRENT)
abstract class PageTest {
    FakeAgent agent;
    Browser browser;

    @BeforeEach
    final void startAgentAndBrowser() throws Exception {
        agent = new FakeAgent(0);
        browser = new Browser(agent.url());
    }

    @AfterEach
    final void closeBrowserAndAgent() throws Exception {
        browser.close();
        agent.close();
    }

    /** Changes the signed-in user's role. Call this after setting the state. */
    void signInAs(String role) {
        ObjectNode session = agent.state.get("session").deepCopy().asObject();
        agent.state.put("session", session.put("role", role));
    }
}
