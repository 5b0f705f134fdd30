package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Site;
import org.bowline.itests.netns.ContainerSite;
import org.junit.jupiter.api.Test;

/** Follows the README's "Run containers" tour in a browser. Has the same requirements as {@link ContainerSite}. */
class ContainerTourIT {
    private static final String PASSWORD = "correct horse battery";

    @Test
    void anApplicationIsDeployedFromTwoFilesAndUpgraded() throws Exception {
        try (ContainerSite site = new ContainerSite("browser-containers", AgentFiles.hash(PASSWORD));
                Chromium chromium = new Chromium()) {
            Agent alpha = site.agents().get(0);
            for (Agent follower : site.agents().subList(1, 3)) {
                Site.link(follower, Site.token(alpha), Site.TIMEOUT);
            }
            LocalUi ui = chromium.signedIn(alpha, "/content", PASSWORD);

            drop(ui, site.example(1, "tar"), site.example(1, "yaml"));
            create(ui);
            String application = ui.row("beta").getByRole(AriaRole.LINK).getAttribute("href");
            chromium.open(application).go("").see("Hello from version 1 on beta");
            ui.choose("beta", "Logs");
            ui.see("Version 1 starts on beta");
            ui.look("containers-logs");
            ui.press("Close");

            drop(ui, site.example(2, "tar"), site.example(2, "yaml"));
            upgrade(ui, "hello 2", "containers-upgrade");
            ui.seeRow("gamma", "Still on hello 1");
            ui.look("containers-upgrading");
            ClusterCalls.awaitRunning(alpha, 3);
            chromium.open(application).go("").see("Hello from version 1 on beta", "Hello from version 2 on beta");

            stopAndRollBack(ui, site);
            ui.press("Delete");
            ui.press("Confirm");
            ui.see("No cluster yet");
            for (Agent agent : site.agents()) {
                ClusterCalls.awaitReady(alpha, agent);
                assertThat(site.podman(agent, "ps", "-aq")).isEmpty();
            }
        }
    }

    private static void drop(LocalUi ui, Path... files) throws IOException {
        ui.menu("Content");
        ui.see("Registry");
        for (Path file : files) {
            ui.drop(file);
            ui.seeRow(file.getFileName().toString(), "3 of 3 hosts");
        }
        ui.menu("Cluster");
    }

    private static void create(LocalUi ui) {
        ui.press("Create cluster");
        ui.tick("hello 1");
        ui.look("containers-what");
        ui.press("Next");
        ui.pick("Role of beta", "Worker");
        ui.pick("Role of gamma", "Worker");
        ui.press("Next");
        ui.see("Pods: hello");
        ui.press("Create");
        ui.seeRow("beta", "Running", "running, http://");
        ui.seeRow("gamma", "Running");
        ui.look("containers-running");
        ui.lookNarrow("containers-running");
    }

    private static void upgrade(LocalUi ui, String version, String picture) {
        ui.press("Upgrade");
        ui.tick(version);
        ui.see("to " + version + ". Pods");
        ui.look(picture);
        ui.press("Confirm");
    }

    private static void stopAndRollBack(LocalUi ui, ContainerSite site) throws IOException {
        Path bad = site.example(3, "yaml");
        Files.writeString(bad, Files.readString(bad).replace("trap exit TERM", "echo out of order; exit 3"));
        drop(ui, site.example(3, "tar"), bad);
        upgrade(ui, "hello 3", "containers-upgrade-choice");
        ui.see("The upgrade to hello 3 has stopped");
        ui.look("containers-stopped");
        ui.press("Roll back");
        ui.look("containers-roll-back");
        ui.press("Confirm");
        ui.seeRow("alpha", "Running");
    }
}
