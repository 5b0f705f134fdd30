package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DocsTest extends PageTest {
    @BeforeEach
    void signIn() {
        agent.state.set("leader");
    }

    @Test
    void everyDocumentHasAPage() throws Exception {
        browser.open("/docs/quick-start");

        for (Path document : documents()) {
            String title = Files.readAllLines(document).get(0).replace("# ", "");
            String name = document.getFileName().toString().replace(".md", "");
            browser.press(title);
            browser.seeHeading(title);
            assertThat(browser.attribute(".docs nav a[aria-current]", "href")).isEqualTo("/docs/" + name);
        }
    }

    private static List<Path> documents() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../../docs"))) {
            return files.filter(file -> file.toString().endsWith(".md") && !file.endsWith("README.md"))
                    .toList();
        }
    }

    @Test
    void linksBetweenDocumentsLeadToTheirPages() throws Exception {
        browser.open("/docs/concepts");

        browser.press("limits on all input");

        browser.seeHeading("Limits");
        assertThat(browser.attribute(".docs nav a[aria-current]", "href")).isEqualTo("/docs/limits");
    }

    @Test
    void searchFindsThePagesOfTheAgentAndOfItsModules() throws Exception {
        agent.install("acme", Map.of("docs/acme.md", "# Acme anvils\n\nAn anvil is never quarantined."));
        browser.open("/docs/quick-start");

        browser.type("Search the documentation", "QUARANTINE");
        browser.see("Acme anvils", "Troubleshooting", "An anvil is never quarantined");
        browser.seeNo("Quick start");

        browser.type("Search the documentation", "quarantine anvil");
        browser.see("Matching pages: 1");
        browser.seeNo("Troubleshooting");

        browser.press("Acme anvils");
        browser.seeHeading("Acme anvils");
    }

    @Test
    void screenshotsAreServed() throws Exception {
        browser.open("/docs/linking");
        browser.seeHeading("Link and unlink hosts");

        URI image = URI.create(agent.url()).resolve(browser.attribute(".docs img", "src"));

        try (InputStream served = image.toURL().openStream()) {
            assertThat(served.readAllBytes()).isEqualTo(Files.readAllBytes(Path.of("../../docs/hosts.png")));
        }
    }

    @Test
    void theSettingsReferenceListsTheFormsOfTheAgent() throws Exception {
        browser.open("/docs/settings-reference");

        browser.see("The NTP servers that the hosts use to set their clocks.", "IP addresses or names.");
    }

    @Test
    void theRestReferenceListsTheRoutesOfTheAgent() throws Exception {
        browser.open("/docs/rest-api");

        browser.see("POST /anvils", "deployer", "Drops an anvil.");
    }

    @Test
    void theHelpOfAPageLeadsToItsDocument() throws Exception {
        browser.open("/cluster");
        browser.press("Help");

        browser.press("Read the documentation");

        browser.seeHeading("Run a cluster");
        assertThat(browser.attribute(".docs nav a[aria-current]", "href")).isEqualTo("/docs/workloads");
        browser.seeNo("About this page");
    }
}
