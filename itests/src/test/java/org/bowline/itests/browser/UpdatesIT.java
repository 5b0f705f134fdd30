package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.assertj.core.api.Assertions;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.AgentFeatures;
import org.bowline.itests.release.Fault;
import org.bowline.itests.release.JarCopy;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Releases;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** On the Updates page, a user rolls out a release to two packaged agents and then rolls it back. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpdatesIT {
    private static final String PASSWORD = "correct horse battery";
    private static final Path HOME = TestAgents.home();
    private static final String IP = "127.0.0.1";
    private static final Duration TIMEOUT = Site.TIMEOUT;
    private static final Duration ROLLOUT = Duration.ofMinutes(5);

    @TempDir
    private static Path folder;

    @AutoClose
    private static ReleaseSite site;

    private static Agent alpha;
    private static Releases releases;

    @AutoClose
    private static Chromium chromium;

    private static LocalUi a;
    private static LocalUi b;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.releaseSite("browser-updates", folder);
        site.beforeFirstStart(agent -> agent.withShippedTimer("canary").withShippedTimer("watch"));
        releases = site.releases();
        alpha = site.start(TestAgents.agent("alpha", AgentFiles.hash(PASSWORD)));
        Agent beta = site.start(TestAgents.agent("beta", AgentFiles.hash(PASSWORD)));
        site.awaitReady();
        site.link(beta);
        chromium = new Chromium();
        a = chromium.signedIn(alpha, "/updates", PASSWORD);
        b = chromium.signedIn(beta, "/updates", PASSWORD);
    }

    @Test
    @Order(1)
    void aSignedReleaseIsDroppedOnThePage() throws Exception {
        a.see("No releases yet", "2 of 2 hosts are up to date");
        a.look("updates-empty");
        Path jar = folder.resolve("next-ui.jar");
        new JarCopy(new AgentFeatures(HOME).jars("bowline-local-ui").get(0))
                .version("0.1.1")
                .append("ui/index.js", "// the next version")
                .write(jar);

        a.drop(releases.of("0.1.1", 2, jar));

        a.see("uploaded, synced to 2 of 2 hosts");
        a.seeRow("bowline 0.1.1", "local-ui", "0.1.0 → 0.1.1", "hot", "tests", "Ready to roll out");
        a.look("updates-release");
        assertThat(b.button("Upload")).hasAttribute("aria-disabled", "true");
        b.seeRow("bowline 0.1.1", "Blocked", "tests");
    }

    @Test
    @Order(2)
    void aReleaseOfAnUnknownPublisherIsRefused() throws Exception {
        Releases strangers = new Releases(HOME, folder.resolve("strangers"));

        a.upload(strangers.next("bowline-content", "0.1.7", 7));

        a.seeRow("bowline 0.1.7", "Unknown publisher", "Refused", "not signed by a trusted publisher");
        a.seeRow("bowline 0.1.7", "etc/publishers/NAME.pem");
        assertThat(a.button("Roll out bowline 0.1.7")).hasAttribute("aria-disabled", "true");
        a.look("updates-refused");
    }

    @Test
    @Order(3)
    void thePlanCanBeReadAndConfirmedWithOnlyTheKeyboard() {
        a.keys().press(a.button("Roll out bowline 0.1.1"));
        a.see("Roll out bowline 0.1.1?", "Canary", "Wave 1", "Not affected");
        a.look("updates-plan");
        a.lookNarrow("updates-plan");
        a.key("Escape");
        assertThat(a.button("Roll out bowline 0.1.1")).isFocused();

        a.key("Enter");
        a.awaitOpen("Confirm", TIMEOUT);
        a.keys().press(a.button("Confirm"));

        a.see("Started by admin", "Canary", "Rollout: bowline");
    }

    @Test
    @Order(4)
    void aPausedRolloutCanBeResumed() {
        a.press("Pause"); // pause right away: the canary finishes in half a minute
        a.look("updates-rollout-begun");

        a.see(ROLLOUT, "Paused", "no others will start", "1 of 2 hosts done");
        b.see("Paused", "1 of 2 hosts done");
        a.look("updates-paused");
        a.lookNarrow("updates-paused");
        a.menu("Activity");
        a.named(AriaRole.BUTTON, Pattern.compile("^Cancel ")).click();
        a.checkAndDismiss("activity-cancel", "Cancel ");
        a.menu("Updates");

        a.press("Resume");

        a.seeNo("no others will start");
    }

    @Test
    @Order(5)
    void afterTheUpdateOpenPagesOfferToReload() {
        a.see(ROLLOUT, "2 of 2 hosts done", "Current release");
        a.see("Local UI was updated");
        a.look("updates-rollout-done");
        b.see(ROLLOUT, "2 of 2 hosts done", "Local UI was updated");

        String oldScript = a.script();
        a.press("Reload");
        b.press("Reload");

        a.see("2 of 2 hosts done");
        a.see("Current release");
        assertThat(a.button("Reload")).hasCount(0);
        Assertions.assertThat(a.script()).startsWith("/assets/app-").isNotEqualTo(oldScript);
    }

    @Test
    @Order(6)
    void versionsModulesAndHistoryAreShownForEveryHost() {
        a.press("Versions");
        a.seeRow("beta", "Up to date", "0.1.0", "0.1.1");
        a.look("updates-versions");
        a.lookNarrow("updates-versions");
        a.menu("Diagnostics");
        a.pick("Host", "beta");
        a.seeRow("org.bowline.local.ui", "0.1.1", "active", "3 components");
        a.press("Show all components of org.bowline.local.ui");
        a.seeRow("org.bowline.local.ui", "UiServlet", "UiContext");
        a.look("diagnostics-components");
        a.lookNarrow("diagnostics-components");
        a.menu("Updates");
        a.press("History");
        a.seeRow("bowline 0.1.1", "tests", "admin", "rest");
        a.look("updates-history");
        a.lookNarrow("updates-history");
        a.press("Releases");
    }

    @Test
    @Order(7)
    void theRolloutIsRolledBack() {
        a.press("Roll back");
        a.see("Roll back bowline 0.1.1?", "will return to the previous release");
        a.see("0.1.1 → 0.1.0");
        a.look("updates-roll-back");

        a.press("Confirm");

        a.see(ROLLOUT, "rollback of bowline 0.1.1", "2 of 2 hosts done", "Local UI was updated");
        a.press("Reload");
        a.seeRow("bowline 0.1.1", "Ready to roll out");
        a.look("updates-rolled-back");
    }

    @Test
    @Order(8)
    void aReleaseThatThrowsIsRolledBackOnTheCanaryWithTheReason() throws Exception {
        a.upload(releases.bad("bowline-content", "0.1.2", 3, Fault.THROWS, Duration.ZERO));
        a.seeRow("bowline 0.1.2", "Ready to roll out");

        a.press("Roll out bowline 0.1.2");
        a.press("Confirm");

        a.see(ROLLOUT, "Ended", "Rolled back", "bowline.fault", "All hosts are running their previous release");
        a.see("Roll out a corrected release", "wave never started");
        a.look("updates-ended");
        a.lookNarrow("updates-ended");
    }

    @Test
    @Order(9)
    void aStoppedRolloutShowsWhatToFixAndCanBeResumed() throws Exception {
        Path key = alpha.base().resolve("etc/publishers/tests.pem");
        a.upload(releases.next("bowline-content", "0.1.3", 4));
        a.seeRow("bowline 0.1.3", "Ready to roll out");
        a.press("Roll out bowline 0.1.3");
        a.press("Confirm");
        a.see(ROLLOUT, "1 of 2 hosts done");

        Files.move(key, folder.resolve("tests.pem"));

        a.see(ROLLOUT, "Stopped", "Refused", "Fix the problem and click “Resume”");
        a.look("updates-stopped");
        a.lookNarrow("updates-stopped");
        a.menu("Overview");
        a.see("The rollout of bowline 0.1.3 has stopped");
        a.look("overview-stopped");
        a.menu("Updates");
        Files.move(folder.resolve("tests.pem"), key);
        a.press("Resume");
        a.see(ROLLOUT, "2 of 2 hosts done");
    }

    @Test
    @Order(10)
    void everyHostShowsThatUpdatesAreFrozen() {
        a.press("Freeze");
        a.type("Reason", "Audit week");
        a.look("updates-freeze");
        a.press("Confirm");

        a.see("Updates are frozen: Audit week");
        b.see("Updates are frozen: Audit week");
        assertThat(b.button("Unfreeze")).hasAttribute("aria-disabled", "true");
        a.look("updates-frozen");

        a.press("Unfreeze");
        a.see("Unfreeze updates?");
        a.look("updates-unfreeze");
        a.press("Confirm");
        b.seeNo("Updates are frozen");
    }

    @Test
    @Order(11)
    void diagnosticsShowHealthReachabilityAndModules() {
        a.menu("Diagnostics");
        a.seeRow("beta " + IP, "Healthy", "not checked yet");

        a.press("Check all");

        a.seeRow("beta " + IP, " ms", "Healthy");
        a.seeRow("org.bowline.content", "active");
        a.look("diagnostics");
        a.lookNarrow("diagnostics");
        a.pick("Host", "beta");
        a.pick("Show", "All OSGi bundles");
        a.seeRow("org.apache.karaf.features.core", "active");
        a.look("diagnostics-of-beta");
    }

    @Test
    @Order(12)
    void diagnosticsShowTheLogOfAFollowerAndMakeASupportBundle() throws Exception {
        a.menu("Diagnostics");
        a.pick("Read from", "beta");
        a.press("Logs");
        a.see("Logs for beta", "| INFO");
        a.look("diagnostics-logs");
        a.press("Close");

        a.pick("Read from", "All hosts");
        a.press("Support bundle");
        a.see("alpha, beta", "threads.txt", "the setup code");
        a.look("diagnostics-support");

        try (ZipFile zip = new ZipFile(a.download("Download").toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith("/bowline.log")))
                    .hasSize(2);
        }
        a.press("Close");
    }

    @Test
    @Order(13)
    void aFailedTestAlertShowsTheReason() throws Exception {
        a.press("Send test alert");
        a.see("No alert receiver is configured");
        alpha.rest().change("/config/bowline.alerts", "*", Map.of("values", Map.of("command", List.of("/bin/true"))));

        a.press("Send test alert");

        a.see("could not be delivered to the command", "system.apply is off");
        a.look("diagnostics-alerts");
    }

    @Test
    @Order(14)
    void aRebootShowsItsImpactAndWhyItIsRefused() {
        a.menu("This host");
        a.press("Reboot");
        a.checkAndDismiss("reboot-off", "the only leader", "bowline manage-host");
    }
}
