package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Rest;
import org.bowline.itests.TestAgents;
import org.bowline.itests.browser.GuestbookTour;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Follows the example application and a misbehaving chart from their upload to their removal. */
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
                        Files.createDirectories(agent.base().resolve("etc/publishers"))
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
                    .contains(site.virtualIp() + ":8080");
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
                    .filteredOn(line -> line.path("action").asText().equals("application.upgrade"))
                    .extracting(line -> line.path("outcome").asText())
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
        shell(2, "app:upgrade guestbook --set database.password=on-the-command-line -y");
        shell(2, "app:upgrade guestbook --set replicas=0 -y");
        shell(REFUSED, "app:rollback guestbook -y");

        assertThat(shell(0, "app:upgrade guestbook --to 1.1.0 -y"))
                .contains("Deployment guestbook-web")
                .doesNotContain("StatefulSet");
        shell(0, "app:rollback guestbook -y");

        assertThat(shell(0, "app:status guestbook")).contains("guestbook 1.0.0", "3 of 3");
        assertThat(shell(0, "app:history guestbook")).contains("rollback", "failed");
        assertThat(shell(0, "app:events guestbook")).contains("guestbook-web");
        assertThat(shell(0, "app:logs guestbook --pod guestbook-web")).contains("Listening");
        assertThat(shell(0, "app:list")).contains("http://" + site.virtualIp() + ":8080/");
    }

    @Test
    @Order(4)
    void secretValuesAppearNowhere() throws Exception {
        site.upload(Inputs.busybox());
        Path chart = Inputs.checkout("itests/src/test/resources/org/bowline/itests/kubernetes/probe");
        site.helm(
                "package",
                chart.toString(),
                "--destination",
                site.lab().directory().toString());
        site.upload(site.lab().directory().resolve("probe-1.0.0.tgz"));

        String output = shell(0, "app:install probe --values - -y", LICENCE);

        assertThat(output).contains("Not signed", "licence").doesNotContain(SECRET_LINE);
        assertThat(kubectl("logs -n probe probe-0")).contains(SECRET_LINE);
        assertThat(shell(0, "app:logs probe --pod probe"))
                .contains("start 1 with")
                .doesNotContain(SECRET_LINE);
        assertThat(rest().get("/application-packages/probe/form?application=probe")
                        .path("valuesYaml")
                        .asText())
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
    void badPackagesAndValuesAreRefused() throws Exception {
        FutureTask<Rest.Response> endless = new FutureTask<>(() -> upgrade(edge(2), "probe", probe("mode: endless")));
        new Thread(endless).start();
        byte[] whole = Files.readAllBytes(Inputs.application("guestbook-1.0.0.tar"));
        int packages = rest().get("/application-packages").path("items").size();
        assertThat(addPackage(Arrays.copyOf(whole, whole.length / 2)).refusal()).isEqualTo("package-truncated");
        whole[whole.length / 2] ^= 1;
        assertThat(addPackage(whole).refusal()).isEqualTo("package-corrupt");
        assertThat(rest().get("/application-packages").path("items")).hasSize(packages);

        assertThat(upgrade(edge(1), "probe", probe("mode: sideways")).refusal())
                .isEqualTo("application-values-invalid");
        assertThat(upgrade(edge(1), "probe", probe("mode: [")).refusal()).isEqualTo("application-values-invalid");
        assertThat(upgrade(edge(1), "probe", probe("image: example.com/absent:1"))
                        .refusal())
                .isEqualTo("application-images-missing");
        assertThat(upgrade(edge(1), "probe", probe("mode: huge")).refusal()).isEqualTo("application-chart-invalid");

        assertThat(endless.get().refusal()).isEqualTo("application-chart-invalid");

        shell(0, "site:config-set bowline.applications requireSignature=true -y");
        assertThat(upgrade(edge(1), "probe", probe("")).refusal()).isEqualTo("application-untrusted");
        assertThat(shell(0, "app:upgrade guestbook --to 1.1.0 --dry-run")).contains("Signed by acme");
        shell(0, "site:config-set bowline.applications requireSignature=false -y");
        assertThat(status("probe").path("revision").asInt()).isOne();
    }

    private Rest.Response addPackage(byte[] bytes) throws IOException {
        return rest().send("POST", "/application-packages", BodyPublishers.ofByteArray(bytes));
    }

    @Test
    @Order(6)
    void ofTwoSimultaneousUpgradesOneRunsAndItsFailingHookIsRolledBack() throws Exception {
        FutureTask<Rest.Response> other =
                new FutureTask<>(() -> upgrade(edge(2), "probe", probe("mode: failing-hook")));
        new Thread(other).start();
        List<Rest.Response> responses = Stream.of(upgrade(edge(3), "probe", probe("mode: failing-hook")), other.get())
                .sorted(Comparator.comparing(Rest.Response::status))
                .toList();

        assertThat(responses.get(1).refusal()).isEqualTo("application-busy");
        assertThat(awaitOperation(operation(responses.get(0)), "failed")).contains("migrate");
        assertThat(shell(0, "app:logs probe --failure")).contains("cannot migrate");
        assertThat(status("probe").path("health").asText()).isEqualTo("healthy");
    }

    /** The broken pod also blocks its StatefulSet, so the rollback has to delete it. */
    @Test
    @Order(7)
    void otherNodesFinishAnUpgradeAndItsRollbackWhenAgentsAreKilled() throws Exception {
        String id = operation(upgrade(edge(3), "probe", probe("mode: crash")));
        awaitHelm(edge(3), "upgrade");
        eventually(() -> assertThat(helmList()).contains("probe probe-1.0.0 pending-upgrade"));

        site.killAgent(edge(3));
        awaitHelm(edge(1), "upgrade");
        assertThat(site.on(edge(3), "pgrep -x helm || true")).isEmpty();
        site.startAgent(edge(3));
        shell(0, "op:cancel " + id + " -y");
        awaitHelm(edge(1), "rollback");
        site.killAgent(edge(1));

        assertThat(awaitOperation(id, "failed")).contains("Cancelled", "Rolled back");
        site.startAgent(edge(1));
        assertThat(helmList()).contains("probe probe-1.0.0 deployed");
        eventually(() -> assertThat(status("probe").path("health").asText()).isEqualTo("healthy"));
    }

    private void awaitHelm(Agent agent, String command) throws IOException {
        String wait = "until pgrep -f '^[^ ]*/helm %s '; do sleep 0.1; done".formatted(command);
        assertThat(site.on(agent, "timeout 200 sh -c \"" + wait + "\"")).isNotEmpty();
    }

    @Test
    @Order(8)
    void aRollbackWithDataUndoesADestructiveMigration() throws Exception {
        String read = "exec -n probe probe-0 -- /bin/busybox cat /data/log";
        long starts = kubectl(read).lines().count();
        assertThat(shell(0, "app:upgrade probe --set mode=bad-migration -y")).contains("snapshotted");
        awaitFailure(read, "No such file");

        assertThat(shell(0, "app:rollback probe --with-data -y")).contains("loses the changes since");
        assertThat(kubectl(read).lines().count()).isEqualTo(starts + 1);
    }

    @Test
    @Order(9)
    void aVolumeSurvivesItsClaimUntilItIsErasedByName() throws Exception {
        String before = shell(0, "app:logs probe --pod probe").replaceFirst("(?s).*start (\\d+).*", "$1");
        String id = operation(edge(3).rest().send("POST", "/applications/probe/uninstall", Rest.json(Map.of())));
        site.killAgent(edge(3));
        awaitOperation(id, "completed");
        site.startAgent(edge(3));

        shell(0, "app:install probe --set mode=normal -y");
        assertThat(shell(0, "app:logs probe --pod probe")).contains("start " + (Integer.parseInt(before) + 1));
        assertThat(kubectl("logs -n probe probe-0")).contains(SECRET_LINE);

        shell(2, "app:uninstall probe --delete-volume note -y");
        shell(0, "app:uninstall probe --delete-volume notes -y");
        eventually(() ->
                assertThat(rest().get("/applications").findValuesAsText("id")).containsExactly("guestbook"));
        assertThat(rest().get("/kubernetes/volumes").findValuesAsText("claim"))
                .containsExactly("guestbook/data-guestbook-database-0");
    }

    @Test
    @Order(10)
    void packagesOfOldVersionsAreRemoved() throws Exception {
        shell(0, "site:config-set bowline.applications keepVersions=1 -y");
        Path manifest = save(
                "note.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}, data: {text: '{{ kept }}'}}");
        for (int version = 1; version <= 3; version++) {
            Path file = site.lab().directory().resolve("note.tar");
            shell(
                    0,
                    "pack %s --name note --version %d.0.0 --helm %s -o %s"
                            .formatted(manifest, version, Inputs.program("helm"), file));
            site.on(
                    edge(1),
                    "cat %s | %s/bin/bowline --base %s app:add".formatted(file, edge(1).home(), edge(1).base()));
            shell(0, version == 1 ? "app:install note -y" : "app:upgrade note --to %d.0.0 -y".formatted(version));
            Files.delete(file);
        }

        assertThat(get("configmap note -n note").at("/data/text").asText()).isEqualTo("{{ kept }}");
        eventually(() -> assertThat(rest().get("/application-packages").findValuesAsText("file"))
                .filteredOn(file -> file.startsWith("note"))
                .containsExactly("note-3.0.0.tar", "note-2.0.0.tar"));
    }

    @Test
    @Order(11)
    void theLostDatabaseHostIsNamedAsTheCauseAndItsVolumeIsRestored() throws Exception {
        guestbook("copied entry");
        snapshot("guestbook");
        awaitVolume(CLAIM, "protected");
        guestbook("late entry");
        oldVolume = site.volume(CLAIM).path("volume").asText();
        lost = site.agent(status("guestbook").at("/volumes/0/hostName").asText());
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
            shell(0, "site:config-set bowline.alerts delaySeconds=1 -y webhook=http:/" + webhook.getAddress());

            site.powerOff(lost);

            eventually(() -> assertThat(alerts)
                    .anyMatch(alert -> alert.contains("application/guestbook") && alert.contains(cause))
                    .anyMatch(alert -> alert.contains("volume/" + CLAIM)));
        } finally {
            webhook.stop(0);
        }
        assertThat(status("guestbook").at("/problems/0/detail").asText()).startsWith(cause);

        assertThat(rest().get("/health").path("outage").asBoolean()).isTrue();
        try (InputStream metrics = rest().open("/metrics")) {
            assertThat(metrics)
                    .asString(StandardCharsets.UTF_8)
                    .containsPattern("bowline_application_up\\{application=\"guestbook\".*} 0")
                    .containsPattern("bowline_volume_protected\\{claim=\"guestbook.*} 0");
        }
        shell(9, "app:status guestbook");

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

        eventually(() -> shell(0, "kubernetes:recover --dry-run"));
        shell(0, "kubernetes:recover --confirm edge");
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
        String address = restore.wipeAndRestore();

        eventually(() -> assertThat(guestbook(address, "")).contains("first entry", "last entry"));
        assertThat(rest().get("/hosts").path("items")).hasSize(1);
        assertThat(rest().get("/application-packages/guestbook:1.0.0/form?application=guestbook")
                        .path("valuesYaml")
                        .asText())
                .contains("dark");
        awaitVolume(CLAIM, "unprotected");
    }
}
