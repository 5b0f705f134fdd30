package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;

/** The example application's life in a browser. The Kubernetes tests run it, because they have a cluster. */
public final class GuestbookTour implements AutoCloseable {
    private static final String NAME = "guestbook";

    private final Chromium chromium = new Chromium();
    private final LocalUi ui;
    private final ApplicationsPage page;

    public GuestbookTour(Agent agent, String password) {
        ui = chromium.signedIn(agent, "/applications", password);
        page = new ApplicationsPage(ui);
    }

    /** Returns the application's links. */
    public List<String> install(Path file, String title) {
        page.upload(file);
        page.install(NAME, "1.0.0", Map.of("title", title), "Signed by acme", "database.password");
        page.awaitHealthy(NAME, "1.0.0");
        ui.look("applications");
        assertThat(page.searchLogs(NAME, "Listening"))
                .content()
                .contains("Listening")
                .doesNotContain("PostgreSQL");
        ui.look("application");
        return page.links(NAME);
    }

    public void upgrade(Path file) {
        page.upload(file);
        page.upgrade(
                NAME,
                "1.1.0",
                Map.of(),
                Duration.ofMinutes(3),
                "example.com/guestbook/web",
                "Deployment guestbook-web");
        page.awaitHealthy(NAME, "1.1.0");
    }

    /** Returns the explanation of the failure. */
    public String upgradeToBrokenVersion(Path file) {
        page.upload(file);
        page.seeDialogFor(NAME, "1.2.0", "Upgrade " + NAME);
        page.upgrade(NAME, "1.2.0", Map.of(), Duration.ofSeconds(20));
        String failure = page.awaitFailure(NAME);
        ui.look("application-failed");
        page.seeFailureLog(NAME, "Fatal: cannot read");
        page.awaitHealthy(NAME, "1.1.0");
        return failure;
    }

    public void uninstall() {
        page.uninstall(NAME);
    }

    /** Waits until both the Overview and the Applications page name the cause of an outage. */
    public void seeOutage(String cause) {
        ui.menu("Overview");
        ui.see("The application guestbook is down", cause);
        ui.see("Restore the volume");
        assertThat(ui.find(".next-step:is(.alarm, .caution) h2").allInnerTexts())
                .containsExactly(cause);
        ui.look("overview-outage");
        ui.lookNarrow("overview-outage");
        page.awaitStatus(NAME, "Down", cause);
        page.open(NAME);
        ui.look("application-down");
    }

    /** Restores the database's volume after its host was lost. */
    public void restoreVolume(String claim, String host) {
        ui.menu("Volumes");
        ui.see("Unavailable");
        ui.look("volumes");
        ui.go("/volumes?claim=" + claim);
        ui.see("Before a change");
        ui.look("volume");
        downloadFromASnapshot();
        ui.menu("Overview");
        ui.named(AriaRole.LINK, "Restore the volume").click();
        ui.see("loses the changes since", "If " + host + " returns");
        assertThat(ui.find("dialog option").allTextContents()).doesNotContain(host);
        ui.look("volume-restore");
        ui.press("Confirm");
        ui.see(Duration.ofMinutes(3), "Restore " + claim + ": completed");
    }

    private void downloadFromASnapshot() {
        ui.find("tr:not(:has-text('No reachable host')) button[aria-label^='Files of']")
                .first()
                .click();
        ui.press("Open postgresql");
        assertThat(ui.download("Download PG_VERSION")).content().matches("\\d+\n");
        ui.checkAndDismiss("snapshot-files", "pg_wal");
    }

    @Override
    public void close() {
        chromium.close();
    }
}
