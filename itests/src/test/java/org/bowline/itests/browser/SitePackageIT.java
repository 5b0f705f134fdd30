package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user uploads a site package, enters its variables, confirms the plan, and downloads the receipt. */
class SitePackageIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String FILE = """
            name: ferry
            version: 1
            variables:
              server: {type: address, description: The time server}
              token: {type: secret, description: The token for alerts}
            settings:
              bowline.ntp: {servers: '${server}'}
              bowline.alerts: {webhook: 'https://127.0.0.1:1/', token: '${token}'}
            """;

    @Test
    void aPackageIsAppliedWithOneUploadAndOneConfirmation(@TempDir Path files) throws Exception {
        try (Site site = TestAgents.site("browser-site-package");
                Chromium chromium = new Chromium()) {
            Agent alpha = site.start(TestAgents.agent("alpha", AgentFiles.hash(PASSWORD)));
            Path source = Files.writeString(files.resolve("site.yaml"), FILE);
            Path packed = files.resolve("ferry-1.site.tar");
            assertThat(Shell.run(alpha, "", "pack", source.toString(), "-o", packed.toString())
                            .exitCode())
                    .isZero();
            LocalUi ui = chromium.signedIn(alpha.awaitReady(), "/site", PASSWORD);
            ui.see("There are none yet");
            ui.look("site-empty");

            ui.upload(packed);
            ui.named(AriaRole.LINK, "Review and apply").click();
            ui.type("The time server", "192.0.2.7");
            ui.type("The token for alerts", "hunter2");
            ui.look("site-variables");
            ui.press("Review the plan");
            ui.see("192.0.2.7", "No application, data, node or plug-in is removed");
            ui.seeNo("hunter2");
            ui.look("site-plan");
            ui.lookNarrow("site-plan");
            ui.press("Confirm");

            ui.see("ferry 1 has been applied");
            ui.look("site-applied");
            ui.lookNarrow("site-applied");
            Path receipt = ui.download("Download the receipt");
            assertThat(Shell.run(alpha, "", "show", receipt.toString()).output())
                    .contains("ferry 1: completed", "server=192.0.2.7");
        }
    }
}
