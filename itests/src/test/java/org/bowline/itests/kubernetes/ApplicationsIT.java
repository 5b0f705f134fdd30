package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.TestAgents;
import org.bowline.itests.browser.GuestbookTour;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Follows the example application through what needs real pods and hosts. Refusals, failures and interruptions are in
 * the applications module's controller tests.
 */
class ApplicationsIT extends ApplicationScenario {
    private static final String SECRET_LINE = "second-line-4f9c1b";
    private static final String LICENCE = "licence: |\n  first-line-77ab20\n  " + SECRET_LINE + "\n";

    private static final String CLAIM = GuestbookDatabase.CLAIM;

    private Agent lost;
    private String oldVolume;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(
                3,
                AgentFiles.hash(PASSWORD),
                agent -> Files.copy(
                        Inputs.application("acme.pem"),
                        Files.createDirectories(agent.base().resolve("etc/publishers/applications"))
                                .resolve("acme.pem")));
    }

    @Test
    @Order(1)
    void aNewClusterHasNoApplications() throws IOException {
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));

        assertThat(rest().get("/applications").required("items")).isEmpty();
    }

    @Test
    @Order(2)
    void theExampleIsInstalledUpgradedAndUninstalledInABrowser() throws Exception {
        try (GuestbookTour tour = new GuestbookTour(edge(2), PASSWORD)) {
            assertThat(tour.install(Inputs.application("guestbook-1.0.0.tar"), "Harbour office"))
                    .anyMatch(link -> link.contains("guestbook.site.internal"))
                    .anyMatch(link -> link.contains(site.virtualIp() + ":8080"));
            assertThat(RequestLoad.get(site.virtualIp(), 8080)).contains("Harbour office", "Leave a message");
            eventually(() -> guestbook("")); // kube-proxy learns of a ready pod slightly later than Helm
            guestbook("first entry");
            assertThat(Files.size(Inputs.application("guestbook-1.1.0.update.tar")))
                    .isLessThan(1_000_000);

            whileServing(() -> {
                tour.upgrade(Inputs.application("guestbook-1.1.0.update.tar"));
                assertThat(tour.upgradeToBrokenVersion(Inputs.application("guestbook-1.2.0.tar")))
                        .contains("exited with code 1", "1.1.0");
            });

            assertThat(RequestLoad.get(site.virtualIp(), 8080)).contains("Harbour office", "Thank you");
            assertThat(helmList()).containsExactly("guestbook guestbook-1.1.0 deployed");
            assertThat(edge(2).rest().get("/audit?most=200").findParents("action"))
                    .filteredOn(line -> line.path("action").asString().equals("application.upgrade"))
                    .extracting(line -> line.path("outcome").asString())
                    .containsExactlyInAnyOrder("done", "failed");
            tour.uninstall();
        }
        assertThat(helmList()).isEmpty();
    }

    @Test
    @Order(3)
    void aScriptGetsTheDataAndThePasswordBack() throws Exception {
        assertThat(shell(0, "app:install guestbook:1.0.0 --set theme=dark -y"))
                .contains("data-guestbook-database-0", "reused");
        eventually(() -> assertThat(guestbook("")).contains("first entry"));
        shell(REFUSED, "app:install guestbook:1.0.0 -y");
        shell(2, "app:configure guestbook --set database.password=on-the-command-line -y");
        assertThat(shell(0, "app:upgrade guestbook --dry-run")) // the upgrade to 1.2.0 has failed
                .contains("1.0.0 -> 1.1.0", "Deployment guestbook-web")
                .doesNotContain("StatefulSet");
        shell(0, "setting:set bowline.publishers requireSignature=true -y --no-wait");
        assertThat(shell(0, "app:configure guestbook -y")).contains("Signed by acme", "snapshotted");
        shell(0, "setting:set bowline.publishers requireSignature=false -y --no-wait");

        assertThat(shell(0, "app:status guestbook"))
                .contains("guestbook 1.0.0", "3 of 3", "http://" + site.virtualIp() + ":8080/");
        assertThat(shell(0, "app:status --history guestbook")).contains("uninstall", "failed");
        assertThat(shell(0, "app:status --events guestbook")).contains("guestbook-web");
        assertThat(shell(0, "app:logs guestbook --search listening"))
                .contains("[guestbook-web-", "[guestbook-database-0/");
        assertThat(shell(0, "app:logs guestbook --failure")).contains("Fatal: cannot read");
        assertThat(shell(0, "app:list")).contains("http://" + site.virtualIp() + "/");
        assertThat(rest().get("/graphs/applications/guestbook").path("id").asString())
                .isEqualTo("guestbook@guestbook");
    }

    @Test
    @Order(4)
    void secretValuesAppearNowhere() throws Exception {
        uploadProbe();

        String output = shell(0, "app:install probe --accept unsigned --values - -y", LICENCE);

        assertThat(output).contains("Not signed", "licence").doesNotContain(SECRET_LINE);
        assertThat(kubectl("logs -n probe probe-0")).contains(SECRET_LINE);
        assertThat(shell(0, "app:logs probe --pod probe"))
                .contains("start 1 with")
                .doesNotContain(SECRET_LINE);
        assertThat(rest().get("/application-packages/probe/form?application=probe")
                        .path("valuesYaml")
                        .asString())
                .contains("licence")
                .doesNotContain(SECRET_LINE);
        assertThat(supportBundle())
                .contains("applications/probe/probe/events.json", "start 1 with")
                .doesNotContain(SECRET_LINE);
        for (Agent agent : site.agents()) {
            String directories = "%1$s/log %1$s/data/group %1$s/data/audit %1$s/data/helm".formatted(agent.base());
            assertThat(filesContaining(agent, "probe", directories)).isNotEmpty();
            assertThat(filesContaining(agent, SECRET_LINE, directories)).isEmpty();
        }
    }

    @Test
    @Order(5)
    void theDataSurvivesAStopAndARollbackUndoesADestructiveMigration() throws Exception {
        String read = "exec -n probe probe-0 -- /bin/busybox cat /data/log";
        shell(0, "app:stop probe -y");
        assertThat(status("probe").path("health").asString()).isEqualTo("stopped");
        assertThat(rest().get("/site-status").toString()).contains("1 stopped").doesNotContain("application/probe");
        shell(0, "app:start probe -y");
        long starts = kubectl(read).lines().count();
        assertThat(shell(0, "app:configure probe --set mode=bad-migration -y")).contains("snapshotted");
        awaitFailure(read, "No such file");

        assertThat(shell(0, "app:rollback probe --with-data -y")).contains("loses the changes since");
        assertThat(kubectl(read).lines().count()).isEqualTo(starts + 1);
    }

    @Test
    @Order(6)
    void aVolumeIsErasedByName() throws Exception {
        shell(2, "app:uninstall probe --delete-volume note -y");
        shell(0, "app:uninstall probe --delete-volume notes -y");
        eventually(() ->
                assertThat(rest().get("/applications").findValuesAsString("id")).containsExactly("guestbook"));
        assertThat(rest().get("/volumes")
                        .path("items")
                        .valueStream()
                        .map(item -> item.path("claim").asString()))
                .containsExactly("guestbook/data-guestbook-database-0");
    }

    @Test
    @Order(11)
    void theLostDatabaseHostIsNamedAsTheCauseAndItsVolumeIsRestored() throws Exception {
        guestbook("copied entry");
        snapshot("guestbook");
        awaitVolume(CLAIM, "protected");
        guestbook("late entry");
        oldVolume = site.volume(CLAIM).path("volume").asString();
        lost = site.agent(status("guestbook").at("/volumes/0/hostName").asString());
        assertThat(rest().get("/health").path("outage").asBoolean()).isFalse();

        HttpServer webhook = HttpServer.create(new InetSocketAddress(site.lab().address(1), 0), 0);
        Queue<String> alerts = new ConcurrentLinkedQueue<>();
        webhook.createContext("/", exchange -> {
            Json.MAPPER
                    .readTree(exchange.getRequestBody())
                    .path("alerts")
                    .forEach(alert -> alerts.add(alert.toString()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        String cause = lost.name() + " is unreachable";
        try {
            shell(0, "setting:set bowline.alerts delaySeconds=1 -y --no-wait webhook=http:/" + webhook.getAddress());

            site.powerOff(lost);

            eventually(() -> assertThat(alerts)
                    .anyMatch(alert -> alert.contains("application/guestbook") && alert.contains(cause))
                    .anyMatch(alert -> alert.contains("volume/" + CLAIM)));
        } finally {
            webhook.stop(0);
        }
        assertThat(status("guestbook").at("/problems/0/detail").asString()).startsWith(cause);

        assertThat(rest().get("/health").path("outage").asBoolean()).isTrue();
        try (InputStream metrics = rest().open("/metrics")) {
            assertThat(metrics)
                    .asString(StandardCharsets.UTF_8)
                    .containsPattern("bowline_application_up\\{application=\"guestbook\".*} 0")
                    .containsPattern("bowline_volume_protected\\{claim=\"guestbook.*} 0");
        }
        shell(9, "app:status guestbook");
        assertThat(shell(9, "status")).contains(cause, "- The application guestbook is down");

        try (GuestbookTour tour = new GuestbookTour(site.running().get(0), PASSWORD)) {
            tour.seeOutage(cause);
            tour.restoreVolume(CLAIM, lost.name());
        }
        eventually(() -> assertThat(guestbook("")).contains("copied entry").doesNotContain("late entry"));
    }

    @Test
    @Order(12)
    void theReturningHostRunsNoSecondWriterAndOffersItsNewerData() throws Exception {
        site.powerOn(lost);
        String newer = awaitOffer(oldVolume);
        awaitHealthy(3);
        assertThat(site.on(lost, "pgrep -x postgres || true")).isEmpty();

        shell(0, "volume:restore guestbook -y --snapshot " + newer);
        eventually(() -> assertThat(guestbook("")).contains("late entry"));
    }

    @Test
    @Order(13)
    void theDatabaseIsRestoredAfterTheLossOfQuorum() throws Exception {
        eventually(() -> guestbook("entry before the loss of quorum"));
        snapshot("guestbook");
        eventually(() -> assertThat(site.volume(CLAIM).at("/newest/copies")).hasSize(2));
        Agent survivor = site.volumeHost(CLAIM) == edge(1) ? edge(2) : edge(1);
        for (Agent agent : controlPlane()) {
            if (agent != survivor) {
                site.powerOff(agent);
            }
        }

        eventually(() -> shell(0, "cluster:recover --dry-run"));
        shell(0, "cluster:recover --confirm edge");
        awaitVolume(CLAIM, "unavailable");
        eventually(() -> shell(0, "volume:restore guestbook --dry-run"));
        shell(0, "volume:restore guestbook -y");

        eventually(() -> assertThat(guestbook("")).contains("first entry", "entry before the loss of quorum"));
    }

    @Test
    @Order(14)
    void theSiteReturnsFromItsBackupOnAnotherSubnet() throws Exception {
        SiteRestoreSteps restore = new SiteRestoreSteps(this);
        eventually(() -> guestbook("last entry"));
        restore.backUp();
        String address = restore.wipeAndRestore(false);

        eventually(() -> assertThat(guestbook(address, "")).contains("first entry", "last entry"));
        assertThat(rest().get("/hosts").path("items")).hasSize(1);
        assertThat(rest().get("/application-packages/guestbook:1.0.0/form?application=guestbook")
                        .path("valuesYaml")
                        .asString())
                .contains("dark");
        awaitVolume(CLAIM, "unprotected");
    }
}
