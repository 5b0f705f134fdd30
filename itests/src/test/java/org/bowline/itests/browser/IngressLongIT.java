package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.kubernetes.Inputs;
import org.bowline.itests.kubernetes.KubernetesSite;
import org.bowline.itests.kubernetes.RequestLoad;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Opens two applications by name in a browser that trusts the site's CA, on three control-plane nodes. It needs root.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IngressLongIT {
    private static final String PASSWORD = "a long enough password";
    private static final String GUESTBOOK = "guestbook.site.internal";
    private static final String SECOND = "second.site.internal";

    @AutoClose
    private KubernetesSite site;

    private Path home; // of the user's browser

    private Rest rest() {
        return site.running().get(0).rest();
    }

    private String shell(int exitCode, String... command) throws Exception {
        Shell.Outcome outcome = Shell.run(site.running().get(0), "", command);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        return outcome.output() + outcome.errors();
    }

    private static void eventually(ThrowingRunnable assertions) {
        Awaitility.await()
                .atMost(Site.TIMEOUT)
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertions);
    }

    /** Returns the text of a page, and fails with a certificate error unless the browser trusts it. */
    private String browse(String url) {
        try (Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))) {
            Page page = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(Path.of(Chromium.EXECUTABLE))
                            .setEnv(Map.of("HOME", home.toString()))
                            .setArgs(List.of(
                                    "--no-sandbox",
                                    "--no-proxy-server",
                                    "--host-resolver-rules=MAP *.internal " + site.virtualIp())))
                    .newPage();
            page.navigate(url);
            return page.innerText("body");
        }
    }

    private String curl(String host, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "--silent",
                "--show-error",
                "--fail",
                "--noproxy",
                "*",
                "--max-time",
                "5",
                "--resolve",
                host + ":443:" + site.virtualIp()));
        command.addAll(List.of(options));
        return ExternalProgram.capture(command);
    }

    private String withSiteCa(String host, String path) throws IOException {
        return curl(host, "--cacert", home.resolve("site-ca.crt").toString(), "https://" + host + path);
    }

    @Test
    @Order(1)
    void twoApplicationsOpenWithoutAWarningOnceTheCaIsTrusted() throws Exception {
        site = TestAgents.kubernetesSite(3, AgentFiles.hash(PASSWORD), agent -> {});
        home = Files.createDirectories(site.lab().directory().resolve("user"));
        site.createClusterWithGuestbook();
        site.upload(Inputs.busybox());
        site.helm(
                "package",
                Inputs.checkout("itests/src/test/resources/org/bowline/itests/browser/second")
                        .toString(),
                "--destination",
                home.toString());
        site.upload(home.resolve("second-1.0.0.tgz"));
        shell(0, "app:install", "second", "--accept", "unsigned", "-y");
        assertThatThrownBy(() -> browse("https://" + GUESTBOOK)).hasMessageContaining("ERR_CERT_AUTHORITY_INVALID");

        Files.writeString(home.resolve("site-ca.crt"), shell(0, "ingress:certificate --ca"));
        String store = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
        ExternalProgram.run("certutil", "-d", store, "-N", "--empty-password");
        ExternalProgram.run(
                "certutil",
                "-d",
                store,
                "-A",
                "-t",
                "C,,",
                "-n",
                "site",
                "-i",
                home.resolve("site-ca.crt").toString());

        assertThat(browse("https://" + GUESTBOOK)).contains("Guestbook");
        assertThat(browse("https://" + SECOND)).contains("Second");
        assertThat(browse("http://" + site.virtualIp())).contains("Guestbook");
        assertThatIOException()
                .as("another name must not open the application at the address")
                .isThrownBy(() -> curl("gone.site.internal", "--insecure", "https://gone.site.internal"))
                .withMessageContaining("404");
        assertThat(withSiteCa(SECOND, "/cgi-bin/client")).contains(site.lab().address(1));
        assertThat(rest().get("/applications/guestbook").findValuesAsString("url"))
                .contains("https://" + GUESTBOOK + "/");
    }

    @Test
    @Order(2)
    void onlyTheGuestbooksWebServersReachItsDatabase() throws IOException {
        String connect = "nc -w 2 guestbook-database.guestbook 5432 </dev/null && echo open || echo closed";

        assertThat(site.kubectl("exec", "--namespace=second", "deployment/second", "--", "sh", "-c", connect))
                .contains("closed");
        assertThat(curl(GUESTBOOK, "--insecure", "--data", "an entry", "https://" + GUESTBOOK + "/cgi-bin/entries"))
                .contains("an entry");
    }

    @Test
    @Order(3)
    void aSecondApplicationWithTheSameNameIsRefused() throws Exception {
        assertThat(shell(5, "app:configure", "second", "--set", "host=" + GUESTBOOK, "--accept", "unsigned", "-y"))
                .contains("guestbook/guestbook");

        assertThat(withSiteCa(SECOND, "/")).contains("Second");
    }

    @Test
    @Order(4)
    void theSiteAnswersOnlyForItsDomain() throws Exception {
        String lookup = "busybox nslookup -type=a %s " + site.virtualIp() + " 2>&1 || true";
        Agent any = site.agents().get(0);

        shell(0, "setting:set", "bowline.ingress", "dns=true", "-y", "--no-wait");

        eventually(() -> assertThat(ExternalProgram.capture(List.of("sh", "-c", lookup.formatted(SECOND))))
                .containsPattern(SECOND + "\\s+Address: " + site.virtualIp()));
        for (String other : List.of("kubernetes.default.svc.cluster.local", "example.com")) {
            // Each CoreDNS pod opens the port at its own next reload.
            eventually(() -> assertThat(ExternalProgram.capture(List.of("sh", "-c", lookup.formatted(other))))
                    .contains("REFUSED"));
        }
        eventually(() ->
                assertThat(any.rest().get("/cluster/status").path("problems")).isEmpty());
    }

    /** Returns a self-signed certificate, and writes its key beside it. */
    private Path selfSigned(String name) throws IOException {
        Path certificate = home.resolve(name + ".crt");
        ExternalProgram.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=" + name,
                "-addext",
                "subjectAltName=DNS:" + SECOND,
                "-out",
                certificate.toString(),
                "-keyout",
                home.resolve(name + ".key").toString());
        return certificate;
    }

    @Test
    @Order(5)
    void anOwnCertificateIsInstalledAndRemovedInTheBrowser() throws Exception {
        Path own = selfSigned("own");
        selfSigned("other");
        assertThat(shell(2, "ingress:certificate", "@" + own, "@" + home.resolve("other.key")))
                .contains("does not belong");
        assertThat(rest().get("/ingress").path("certificates")).isEmpty();

        try (Chromium chromium = new Chromium()) {
            LocalUi ui = chromium.signedIn(site.agents().get(1), "/applications", PASSWORD);
            ui.press("Install a certificate");
            ui.type("Certificate chain (server certificate first)", Files.readString(own));
            ui.type("Private key", Files.readString(home.resolve("own.key")));
            ui.look("ingress-certificate");
            ui.press("Confirm");
            eventually(() -> assertThat(curl(SECOND, "--cacert", own.toString(), "https://" + SECOND))
                    .contains("Second"));
            ui.see("Installed certificate");
            ui.look("ingress");

            ui.press("Remove the certificate for " + SECOND);
            ui.press("Confirm");
            eventually(() -> assertThat(withSiteCa(SECOND, "/")).contains("Second"));
        }
    }

    @Test
    @Order(6)
    void theApplicationsSurviveTheLossOfEachHost() throws IOException {
        for (Agent host : site.agents()) {
            eventually(() -> assertThat(rest().get("/applications").findValuesAsString("health"))
                    .containsOnly("healthy"));

            String holder = site.virtualIpHolders().contains(host) ? ", the holder of the virtual IP" : "";
            try (RequestLoad load = new RequestLoad(site.virtualIp(), 80)) { // through Traefik to the guestbook
                load.awaitNoFailuresFor(Duration.ofSeconds(2));
                Instant cut = Instant.now();
                site.powerOff(host);
                load.awaitNoFailuresFor(Duration.ofSeconds(10));
                System.out.printf(
                        "Requests failed for %d ms after the loss of %s%s%n",
                        load.failingAfter(cut).toMillis(), host.name(), holder);
                assertThat(load.failingAfter(cut))
                        .as("Traefik must not wait for the API server of the lost host: %s", load.failures())
                        .isLessThan(Duration.ofSeconds(20));
            }
            assertThat(withSiteCa(GUESTBOOK, "/")).contains("Guestbook");
            assertThat(withSiteCa(SECOND, "/")).contains("Second");
            site.powerOn(host);
            site.awaitSettled();
            eventually(() ->
                    assertThat(rest().get("/cluster/status").path("problems")).isEmpty());
        }
    }

    @Test
    @Order(7)
    void switchingItOffFreesThePortsAndIsReported() throws Exception {
        shell(0, "setting:set", "bowline.ingress", "enabled=false", "-y", "--no-wait");

        eventually(() -> assertThat(site.kubectl("get", "services,pods", "--namespace=kube-system"))
                .doesNotContain("traefik", "site-dns"));
        eventually(() -> assertThat(
                        rest().get("/applications/second").path("problems").toString())
                .contains("gets no traffic"));
    }
}
