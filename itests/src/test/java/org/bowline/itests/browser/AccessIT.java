package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.FakeSystemd;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * An admin manages users, sessions, API tokens and the certificate on the Access page, then reboots and restores the
 * host.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AccessIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String OTHER = "another long password";
    private static final String HOST_NAME = "Type the name of this host to confirm";
    private static final Path PEM = Path.of("../bundles/bowline-rest/src/test/resources/certificates");

    @TempDir
    private static Path system;

    @AutoClose
    private static Site site;

    @AutoClose
    private static Chromium chromium;

    private static Agent alpha;
    private static LocalUi ui;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("browser-access");
        alpha = site.start(TestAgents.agent("alpha", AgentFiles.hash(PASSWORD))
                .with("transports: [tls, ssh]")
                .with("system: {apply: true, root: " + system + "}"));
        chromium = new Chromium();
        ui = chromium.signedIn(alpha.awaitReady(), "/access", PASSWORD);
    }

    private static void typeTwice(String password) {
        ui.type("New password", password);
        ui.type("Confirm new password", password);
    }

    private static Rest.Response signIn(String name, String password) throws IOException {
        return new Rest(alpha.url(), "")
                .send("POST", "/session", Rest.json(Map.of("name", name, "password", password)));
    }

    @Test
    @Order(1)
    void aUserIsAddedChangedAndSignedOut() throws IOException {
        ui.press("Add user");
        ui.type("Name", "bob");
        typeTwice("short");
        ui.key("Enter");
        ui.see("The password is too weak");
        ui.look("access-add-user");
        typeTwice(PASSWORD);
        ui.press("Add");
        ui.seeRow("bob", "viewer", "This host");

        ui.choose("bob", "Change role");
        ui.pick("Role", "operator: can also link hosts and manage content");
        ui.look("access-role");
        ui.press("Change");
        ui.seeRow("bob", "operator");

        ui.choose("bob", "Reset password");
        typeTwice(OTHER);
        ui.look("access-reset");
        ui.press("Reset");
        ui.seeNo("Reset the password for bob");
        assertThat(signIn("bob", OTHER).status()).isEqualTo(200);

        ui.go("/access").press("End bob’s session");
        ui.look("access-end-session");
        ui.press("Confirm");
        ui.seeNo("End bob’s session?");
        assertThat(alpha.rest().get("/sessions").findValuesAsString("user")).containsExactly("admin");
    }

    @Test
    @Order(2)
    void aTokenIsShownOnceAndACertificateIsInstalled() throws IOException {
        ui.press("Create token");
        ui.type("Name", "backup");
        ui.look("access-make-token");
        ui.press("Create");
        ui.see("It will not be shown again", "bowline_");
        ui.look("access-token");
        ui.press("Done");
        ui.seeNo("bowline_");

        ui.press("Install certificate");
        ui.type("Certificate chain (server certificate first)", Files.readString(PEM.resolve("edge.crt")));
        ui.type("Private key", Files.readString(PEM.resolve("edge.key")));
        ui.look("access-certificate");
        ui.press("Install");
        ui.see("*.hosts.site.test");
        ui.seeNo("Install a certificate");
        ui.look("access");
        ui.lookNarrow("access");
        ui.press("Remove certificate");
        ui.checkAndDismiss("access-remove-certificate", "self-signed");

        ui.press("Revoke backup");
        ui.look("access-revoke");
        ui.press("Confirm");
        ui.seeNoRow("backup");
        ui.choose("bob", "Remove");
        ui.look("access-remove-user");
        ui.press("Confirm");
        ui.seeNoRow("bob");
    }

    @Test
    @Order(3)
    void aRebootMustBeConfirmedWithTheHostName() throws IOException {
        FakeSystemd systemd = new FakeSystemd(system);
        ui.menu("This host");
        ui.see("Resources", "free of");
        ui.look("this-host");
        ui.lookNarrow("this-host");
        ui.press("Shut down");
        ui.checkAndDismiss("power-off", "Shut down alpha?", "cannot power the machine back on");

        ui.press("Reboot");
        ui.see("Reboot alpha?");
        ui.type(HOST_NAME, "beta");
        assertThat(ui.button("Confirm").isEnabled()).isFalse();
        ui.type(HOST_NAME, "alpha");
        systemd.refuse("Access denied");
        ui.press("Confirm");
        ui.see("Access denied", "runs as root");
        ui.look("reboot-refused");

        systemd.accept();
        ui.press("Confirm");
        ui.see("alpha will go down in 5 seconds");
        ui.look("reboot");
        assertThat(systemd.calls()).singleElement().asString().endsWith("systemctl reboot");
    }

    @Test
    @Order(4)
    void theOtherPagesPassTheChecksToo() {
        ui.menu("Diagnostics");
        ui.press("Prefer SSH");
        ui.checkAndDismiss("transport", "Prefer SSH?");
        ui.press("Support bundle");
        ui.see("The zip archive contains these files");
        ui.key("Escape");
        ui.press("Help");
        ui.see("diag:ping HOST", "diag:logs HOST"); // from two modules
        ui.go("/host").press("Help");
        ui.see("host:reboot");
        ui.go("/backups").press("Help");
        ui.see("backup:create --this-host");
        ui.go("/docs/backup").see("Restore a group");
        ui.go("/docs/configuration").see("Keys of bowline.yaml");
        ui.look("docs");
        ui.go("/docs/none").see("Main Menu");
        ui.look("not-found");
        ui.go("/none.txt").see("no page or file at this address");
        ui.look("no-file");
        ui.withoutRest(() -> {
            ui.go("/").see("Waiting for this host");
            ui.look("away");
        });
        ui.see("Standalone");
    }

    @Test
    @Order(5)
    void aUserStaysSignedInAfterAPasswordChangeButNotAfterAReset() throws Exception {
        ui.press("User admin");
        ui.entry("Change password").click();
        ui.type("Current password", PASSWORD);
        typeTwice(OTHER);
        ui.look("access-own-password");
        ui.press("Change");
        ui.seeNo("Change your password");
        assertThat(signIn("admin", OTHER).status()).isEqualTo(200);
        ui.go("/").see("Main Menu", "Standalone");

        assertThat(Shell.run(alpha, PASSWORD, "user:configure --reset-password").exitCode())
                .isZero();

        ui.see("Key fingerprint");
    }

    @Test
    @Order(6)
    void aBackupKeyThatWasNeverShownIsNotActivated() throws IOException {
        ui.go("/backups").signInAgain(PASSWORD);
        ui.press("Back up this host");

        assertThat(ui.pressAndEscape("Create key", "/backups/keys")).isBetween(200, 299);

        assertThat(alpha.rest().get("/backups/status").required("publicKeys")).isEmpty();
        ui.press("Back up this host");
        ui.see("not encrypted", "Create key");
    }

    @Test
    @Order(7)
    void aBackupIsDownloadedAndRestored() throws IOException {
        ui.go("/backups").signInAgain(PASSWORD);
        ui.press("Back up this host");
        ui.see("Back up alpha", "not encrypted");
        ui.press("Create key");
        String key = ui.find("dialog code").textContent();
        assertThat(alpha.rest().get("/backups/status").path("publicKeys")).isEmpty();
        ui.type("Stored key", key);
        ui.press("Activate key");
        ui.seeNo("not encrypted");
        ui.checkAndDismiss("backup-host", "Back up alpha");
        ui.go("/backups?setup");
        ui.type("Directory", system.toString());
        ui.press("Save");
        ui.checkAndDismiss("backup-schedule", "not a writable directory on a separately mounted disk");
        ui.press("Back up now");
        Path backup = Files.copy(ui.download("Download"), system.resolve("site.backup.tar.gz.age"));
        ui.checkAndDismiss("backup", "Back up the site", "were sent");
        ui.look("backups");
        alpha.rest().post("/users", Map.of("name", "later", "role", "viewer", "password", PASSWORD));
        long pid = alpha.pid();

        ui.upload(PEM.resolve("edge.crt"));
        ui.checkAndDismiss("restore-refused", "not a complete backup");
        ui.upload(backup);
        ui.see("Restore the site on this host?", "cannot be decrypted");
        ui.type("Private key", key);
        ui.see("becomes the only leader");
        ui.look("restore");
        ui.press("Confirm");

        ui.see("The agent is restarting as alpha");
        Site.await(
                "the agent restarts", Site.TIMEOUT, () -> ProcessHandle.of(pid).isEmpty());
        alpha.awaitReady();
        assertThat(signIn("later", PASSWORD).status()).isEqualTo(401);
        ui.go("/hosts").signInAgain(PASSWORD);
        ui.see("This host is not linked to any other host");
        Site.await(
                "the site restore has ended",
                Site.TIMEOUT,
                () -> alpha.rest()
                        .get("/operations")
                        .at("/items/0/status")
                        .asString()
                        .equals("completed"));
    }
}
