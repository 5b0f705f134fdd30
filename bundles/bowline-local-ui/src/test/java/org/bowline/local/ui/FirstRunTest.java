package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FirstRunTest extends PageTest {
    @Test
    void setupCreatesTheFirstAdminAndSignsIn() throws Exception {
        agent.state.set("first-run");
        browser.open("/");
        browser.see("Set up this host", "edge-1", "Key fingerprint");

        browser.type("Setup code", "K7QF-2M4X");
        browser.type("Password", "correct horse battery");
        browser.type("Confirm password", "correct horse battery");
        browser.press("Create admin");

        browser.see("Set up your site", "Lead a group");
    }

    @Test
    void aWrongSetupCodeShowsAnErrorAndTheFix() throws Exception {
        agent.state.set("first-run");
        browser.open("/");

        browser.type("Setup code", "WRONG");
        browser.type("Password", "correct horse battery");
        browser.type("Confirm password", "correct horse battery");
        browser.press("Create admin");

        browser.see("The setup code is wrong", "data/ui/setup-code on the host.");
    }

    @Test
    void switchesToSignInIfSomeoneElseCompletedSetup() throws Exception {
        agent.state.set("first-run");
        browser.open("/");
        browser.type("Setup code", "K7QF-2M4X");
        browser.type("Password", "correct horse battery");
        browser.type("Confirm password", "correct horse battery");
        agent.state.set("set-up");

        browser.press("Create admin");

        browser.seeNo("Set up this host");
        browser.type("Name", "admin");
        browser.type("Password", "correct horse battery");
        browser.press("Sign in");
        browser.see("Set up your site", "Lead a group");
    }

    @Test
    void mismatchedPasswordsAreNotSubmitted() throws Exception {
        agent.state.set("first-run");
        browser.open("/");

        browser.type("Password", "correct horse battery");
        browser.type("Confirm password", "correct horse");

        assertThat(browser.why("Create admin")).isEqualTo("The passwords do not match.");
    }

    @Test
    void signInIdentifiesTheHostAndOpensTheRequestedPage() throws Exception {
        agent.state.set("signed-out");
        browser.open("/hosts");
        browser.see("Sign in", "edge-1", "mzxw6 ytboi");

        browser.type("Name", "admin");
        browser.type("Password", "correct horse battery");
        browser.press("Sign in");

        browser.see("Linked Edge Hosts", "Generate token");
    }

    @Test
    void aWrongPasswordShowsAnErrorAndTheFix() throws Exception {
        agent.state.set("signed-out");
        browser.open("/");

        browser.type("Name", "admin");
        browser.type("Password", "guess");
        browser.press("Sign in");

        browser.see("Wrong name or password", "Try again.");
    }

    @Test
    void showsAWaitingPageUntilSignInIsAvailable() throws Exception {
        agent.state.set("signed-out");
        agent.state.put("away", "/setup");
        browser.open("/");
        browser.see("Waiting for this host", "This part of the agent is being updated");

        agent.state.put("away", "");

        browser.see("Sign in", "Password");
    }

    @Test
    void signOutLeadsBackToSignIn() throws Exception {
        browser.open("/");

        browser.press("User admin");
        browser.press("Sign out");

        browser.see("Sign in", "Password");
    }

    @Test
    void setupAndSignInMentionGroupAccounts() throws Exception {
        agent.state.set("first-run");
        browser.open("/").see("bowline link:join", "site account");

        agent.state.set("set-up");
        agent.state.set("signed-out");
        browser.open("/").see("Add site admin");
    }
}
