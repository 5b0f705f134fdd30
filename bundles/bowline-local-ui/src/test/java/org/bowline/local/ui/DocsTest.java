package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        browser.open("/docs/operating");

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
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    @Test
    void linksBetweenDocumentsLeadToTheirPages() throws Exception {
        browser.open("/docs/operating");

        browser.press("limits.md");

        browser.seeHeading("What others may send, and how much of it");
        assertThat(browser.attribute(".docs nav a[aria-current]", "href")).isEqualTo("/docs/limits");
    }

    @Test
    void theHelpOfAPageLeadsToItsDocument() throws Exception {
        browser.open("/cluster");
        browser.press("Help");

        browser.press("Read the documentation");

        browser.seeHeading("Clusters and what they run");
        assertThat(browser.attribute(".docs nav a[aria-current]", "href")).isEqualTo("/docs/workloads");
        browser.seeNo("About this page");
    }
}
