package org.bowline.local.ui;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A browser before a fake agent, both new for each test. Tests share nothing, and so run in parallel. */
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
    final void endBoth() throws Exception {
        browser.close();
        agent.close();
    }

    /** Gives the signed-in user that role; call it after the state is set. */
    void signInAs(String role) {
        ObjectNode session = agent.state.get("session").deepCopy();
        agent.state.put("session", session.put("role", role));
    }
}
