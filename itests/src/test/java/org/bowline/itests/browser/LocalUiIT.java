package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user operates two packaged agents in the browser, from first-run setup to the last unlink. Signing in, linking and
 * the first unlink use only the keyboard.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalUiIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String LINK = "Link this device to another";
    private static final String IP = "127.0.0.1";

    @TempDir
    private static Path folder;

    @AutoClose
    private static Site site;

    private static Agent alpha;

    @AutoClose
    private static Chromium chromium;

    private static LocalUi a;
    private static LocalUi b;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("browser");
        alpha = site.start(TestAgents.agent("alpha"));
        Agent beta = site.start(TestAgents.agent("beta", AgentFiles.hash(PASSWORD)));
        alpha.awaitReady();
        beta.awaitReady();
        chromium = new Chromium();
        a = chromium.open(alpha.url());
        b = chromium.open(beta.url());
    }

    @Test
    @Order(1)
    void theFirstRunSetupCodeCreatesTheAdmin() throws Exception {
        a.go("/");
        a.see("Set up this host", "alpha", "Key fingerprint");
        a.look("first-run");

        a.type("Setup code", "0000-0000-0000");
        a.type("Password", PASSWORD);
        a.type("Confirm password", PASSWORD);
        a.press("Create admin");
        a.see("The setup code is wrong", "shown on the console");
        a.look("first-run-wrong-code");

        a.type("Setup code", Files.readString(alpha.base().resolve("data/ui/setup-code")));
        a.press("Create admin");
        a.see("Set up your site", "Lead a group");
        a.look("overview");
    }

    @Test
    @Order(2)
    void theProvisionedAdminSignsIn() {
        b.go("/hosts");
        b.see("Sign in", "beta", "Key fingerprint");
        b.look("sign-in");

        b.keys().type(b.field("Name"), AgentFiles.ADMIN);
        b.keys().type(b.field("Password"), "wrong horse battery");
        b.key("Enter");
        b.see("Wrong name or password");
        b.look("sign-in-wrong");

        b.keys().type(b.field("Password"), PASSWORD);
        b.keys().press(b.button("Sign in"));
        b.see("Lead a group", "Join a group");
        b.look("hosts-standalone");

        b.press("Help");
        b.see("valid for two minutes", "link:join TOKEN");
        b.look("help");
        b.press("Close");
    }

    @Test
    @Order(3)
    void generateTokenShowsATokenThatWorksOnce() {
        a.keys().press(a.named(AriaRole.LINK, "Linked Edge Hosts"));
        a.keys().press(a.button("Generate token"));

        a.see("works once", "contains 127.0.0.1 and a one-time password", "Stop token generation");
        assertThat(a.token()).startsWith("eyJ").hasSizeLessThanOrEqualTo(400);
        a.look("hosts-leader-alone");

        a.press("Join tokens");
        a.type("Name", "Rack 7");
        a.press("Create");
        a.see("lower-case letters");
        a.look("join-token-refused");
        a.type("Name", "rack-7");
        a.type("Number of hosts", "40");
        a.press("Create");
        a.see("token: rack-7.", "40 of 40");
        a.look("join-token-created");
        a.press("Revoke rack-7");
        a.look("join-token-revoke");
        a.press("Confirm");
        a.seeNo("40 of 40");
        a.press("Close");
    }

    @Test
    @Order(4)
    void aPastedTokenShowsAPreviewAndConfirmLinksTheHost() {
        b.keys().press(b.button(LINK));
        b.keys().seeFocusOn(b.field("Token"));
        b.key("Escape");
        b.keys().seeFocusOn(b.button(LINK));
        b.key("Enter");
        b.keys().type(b.field("Token"), "not a token");
        b.see("The token is not valid base64");
        assertThat(b.button("Confirm")).hasAttribute("aria-disabled", "true");
        copyAndPaste();
        b.see("Checks", "Same deployment mode");
        assertThat(b.button("Confirm")).not().hasAttribute("aria-disabled", "true");
        b.look("link-preview");

        link();

        b.see("Linked to alpha", "First sync");
        b.look("link-done");
        b.keys().press(b.button("Done"));
        b.keys().seeFocusOn(b.named(AriaRole.HEADING, "Linked Edge Hosts")); // the focused button no longer exists
    }

    /** Links with a freshly copied token, because the page checks use up much of a token's lifetime. */
    private static void link() {
        copyAndPaste();
        b.keys().press(b.button("Confirm"));
        if (!b.seeEither("Linked to alpha", "The leader cannot connect back to this host")) {
            b.key("Escape"); // the leader has three seconds to connect back, and a busy machine may need more
            b.keys().press(b.button(LINK));
            copyAndPaste();
            b.keys().press(b.button("Confirm"));
            b.see("Linked to alpha");
        }
    }

    private static void copyAndPaste() {
        String token = a.token();
        a.seeNo("Copied");
        a.keys().press(a.button("Copy"));
        a.see("Copied");
        b.keys().paste(b.field("Token"));
        assertThat(b.field("Token")).hasValue(token);
    }

    @Test
    @Order(5)
    void bothHostsShowTheSameTable() {
        for (LocalUi ui : new LocalUi[] {a, b}) {
            ui.seeRow("alpha", IP, "Leader", "Ready", "Synced", "Healthy");
            ui.seeRow("beta", IP, "Follower", "Ready", "Synced", "Healthy");
        }
        a.look("hosts-leader");
        b.look("hosts-follower");
        b.lookNarrow("hosts-follower");
        b.keys().press(b.button("Actions for alpha"));
        assertThat(b.entry("Open Local UI")).isFocused();
        b.key("ArrowDown");
        b.key("Enter");
        b.checkAndDismiss("host-details", "alpha");
        b.keys().seeFocusOn(b.button("Actions for alpha"));
    }

    @Test
    @Order(6)
    void aFileUploadedOnTheLeaderIsSyncedToTheFollower() throws Exception {
        byte[] bytes = new byte[20 << 20];
        new Random(1).nextBytes(bytes);
        Path file = Files.write(folder.resolve("site-maps.bin"), bytes);
        a.menu("Content");
        a.see("No content yet");
        a.look("content-empty");

        a.upload(file);

        a.see("uploaded, synced to 2 of 2 hosts");
        a.seeRow("site-maps.bin", "20.0 MiB", "2 of 2 hosts", "by admin on alpha");
        a.look("content-leader");
        a.lookNarrow("content-leader");
        a.press("Matrix");
        a.look("content-matrix");
        a.press("Table");
        a.seeRow("site-maps.bin", "Synced");
        a.look("content-table");
        a.press("site-maps.bin on beta: details");
        a.checkAndDismiss("content-holding", "site-maps.bin on beta");
    }

    @Test
    @Order(7)
    void aFollowerListsTheContentAndSendsUploadsToTheLeader() {
        b.menu("Content");

        b.seeRow("site-maps.bin", "2 of 2 hosts");
        b.see("Upload on the leader (127.0.0.1)");
        assertThat(b.button("Upload")).hasAttribute("aria-disabled", "true");
        b.look("content-follower");
        b.menu("Overview");
        b.see("Linked to alpha", "Topology", "Follower, this host");
        b.look("overview-follower");
    }

    @Test
    @Order(8)
    void theLeaderUnlinksTheFollowerFromTheMenuBesideItsAddress() {
        a.menu("Linked Edge Hosts");
        assertThat(a.button("Stop token generation")).hasAttribute("aria-disabled", "true");
        a.press("Actions for beta");
        a.look("hosts-menu");
        assertThat(a.entry("Unlink")).hasCount(0);
        a.keys().press(a.button("Actions for beta"));
        assertThat(a.entry("Open Local UI")).isFocused();
        List.of("End", "ArrowUp", "Enter").forEach(a::key);
        a.see("Unlink beta?", "keep its content");
        a.look("unlink");

        a.keys().press(a.button("Confirm"));

        a.seeNoRow("beta");
        a.keys().seeFocusOn(a.named(AriaRole.GROUP, "Hosts")); // the focused row no longer exists
        b.menu("Linked Edge Hosts");
        b.see("Lead a group", "Link this device to another");
        b.seeRow("beta", "Standalone", "Ready");
    }

    @Test
    @Order(9)
    void aHostThatLinksAgainShowsItsExistingContent() {
        b.press("Link this device to another");
        b.type("Token", a.token());
        b.see("Added to the group from this host", "site-maps.bin");
        b.look("link-preview-brings");

        link();

        b.press("Done");
        a.seeRow("beta", "Follower", "Ready", "Synced");
    }

    @Test
    @Order(10)
    void removedContentIsGoneOnBothHosts() {
        a.menu("Content");
        b.menu("Content");
        b.seeRow("site-maps.bin", "2 of 2 hosts");

        a.choose("site-maps.bin", "Remove");
        a.see("Remove site-maps.bin?");
        a.look("content-remove");
        a.press("Confirm");

        a.see("No content yet");
        b.see("No content yet");
    }

    @Test
    @Order(11)
    void theFilesOfAFolderAreListedByTheirPaths() throws Exception {
        Path north = Files.createDirectories(folder.resolve("maps/north"));
        Files.writeString(north.resolve("1.txt"), "one");
        Files.writeString(north.resolveSibling("overview.txt"), "all");

        a.upload(north.getParent());

        b.seeRow("maps/north/1.txt", "2 of 2 hosts");
        a.seeRow("maps/overview.txt", "2 of 2 hosts");
        a.look("content-folder");
        a.choose("maps/overview.txt", "Remove folder");
        a.checkAndDismiss("content-remove-folder", "Remove folder maps/?");

        alpha.rest().beginUpload("half.bin", 1000);
        a.press("Discard half.bin");
        a.look("content-drop-upload");
        a.press("Confirm");
        a.seeNo("Uploads from other clients");
    }

    @Test
    @Order(12)
    void theImagesOfAnArchiveAndTheRegistryAreShown() throws Exception {
        byte[] base = TestImages.layer(20_000, 1);
        TestImages images = new TestImages()
                .save("quay.io/team/app:1.0", base, TestImages.layer(3000, 2))
                .save("redis:7", base);

        a.upload(Files.write(folder.resolve("images.tar.gz"), TestImages.gzip(images.tar())));

        a.see("uploaded, synced to 2 of 2 hosts");
        a.look("content-images");
        b.press("quay.io/team/app:1.0, docker.io/library/redis:7");
        b.see("Images in images.tar", "linux/amd64", "Pull by tag");
        b.look("images");
        b.press("Close");
        b.press("Registry");
        b.see("/etc/containerd/certs.d/_default/hosts.toml");
        b.unfold("/etc/containerd/certs.d/_default/hosts.toml");
        b.see("capabilities =", "system.apply is off");
        b.look("registry");
        b.press("Close");
    }

    @Test
    @Order(13)
    void theFollowerUnlinksItselfFromTheUpperRight() {
        a.menu("Linked Edge Hosts");
        b.menu("Linked Edge Hosts");

        b.press("Unlink");
        b.see("Unlink beta?");
        b.look("unlink-this-host");
        b.press("Confirm");

        b.see("Lead a group", "Link this device to another");
        a.seeNoRow("beta");
    }

    @Test
    @Order(14)
    void stopTokenGenerationEndsTheLeaderStatus() {
        a.press("Stop token generation");
        a.see("Stop token generation?");
        a.look("stop-token-generation");

        a.press("Confirm");

        a.see("Lead a group", "Link this device to another");
    }
}
