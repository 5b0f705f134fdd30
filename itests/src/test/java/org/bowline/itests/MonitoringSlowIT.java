package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests metrics, health checks, logs, alerts and support bundles on three linked hosts. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringSlowIT {
    private static final Path DOCS = Path.of("../bundles/bowline-monitoring/docs");

    /** The alerts that the webhook received. Each entry contains the authorization header, sender, kind and status. */
    private static final List<String> ALERTS = new CopyOnWriteArrayList<>();

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static HttpsServer webhook;
    private static String certificate; // the webhook's certificate, as PEM
    private static Agent leader;
    private static Agent beta;
    private static Agent gamma;

    @BeforeAll
    static void start() throws Exception {
        webhook = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        webhook.setHttpsConfigurator(new HttpsConfigurator(selfSigned()));
        webhook.createContext("/hook", MonitoringSlowIT::receive);
        webhook.start();
        Path root = Files.createDirectory(files.resolve("root"));
        site = TestAgents.site("monitoring");
        leader = site.start(TestAgents.agent("alpha"));
        beta = site.start(TestAgents.agent("beta").with("system: {apply: true, root: " + root + "}"));
        gamma = site.start(TestAgents.agent("gamma"));
        site.awaitReady();
        site.linkAll();
    }

    @AfterAll
    static void stop() {
        webhook.stop(0);
    }

    private static SSLContext selfSigned() throws Exception {
        Path file = files.resolve("webhook.p12");
        String keytool = System.getProperty("java.home") + "/bin/keytool";
        String options = "-genkeypair -keyalg EC -alias hook -dname CN=hook -ext san=ip:127.0.0.1 -storepass secret";
        run(new ProcessBuilder(), List.of(keytool, "-keystore", file.toString()), options.split(" "));
        KeyStore keys = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        certificate = "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----"
                .formatted(Base64.getEncoder()
                        .encodeToString(keys.getCertificate("hook").getEncoded()));
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, "secret".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private static void receive(HttpExchange exchange) throws IOException {
        JsonNode message = Json.MAPPER.readTree(exchange.getRequestBody());
        for (JsonNode alert : message.path("alerts")) {
            ALERTS.add(String.join(
                    " ",
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    message.path("host").asString(),
                    alert.path("kind").asString(),
                    alert.path("status").asString()));
        }
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    private static String scrape(Agent agent) throws IOException {
        return agent.rest().get("/metrics").asString();
    }

    private static double metric(Agent agent, String series) throws IOException {
        return scrape(agent)
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static void promtool(Path input, String... arguments) throws Exception {
        run(new ProcessBuilder().redirectInput(input.toFile()), List.of("promtool", "check"), arguments);
    }

    private static void run(ProcessBuilder builder, List<String> command, String... more) throws Exception {
        Process process = builder.command(
                        Stream.concat(command.stream(), Stream.of(more)).toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    @Order(1)
    void metricsFollowAnUploadAndPromtoolAcceptsThem() throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);

        leader.rest().upload(Files.write(files.resolve("random.bin"), bytes), "random.bin");

        await().atMost(Site.TIMEOUT).untilAsserted(() -> {
            assertThat(metric(beta, "bowline_content_held_bytes")).isEqualTo(bytes.length);
            assertThat(metric(beta, "bowline_content_received_bytes_total")).isGreaterThanOrEqualTo(bytes.length);
            assertThat(metric(leader, "bowline_content_sent_bytes_total")).isGreaterThanOrEqualTo(bytes.length);
            assertThat(metric(leader, "bowline_hosts{state=\"healthy\"}")).isEqualTo(3);
        });
        assertThat(metric(leader, "bowline_raft_is_leader")).isOne();
        assertThat(metric(beta, "bowline_raft_is_leader")).isZero();
        promtool(Files.writeString(files.resolve("scrape"), scrape(leader)), "metrics");
        Path rules = DOCS.resolve("prometheus-alerts.yaml");
        promtool(rules, "rules", rules.toString());
        assertThat(metric(leader, "bowline_hosts{state=\"unreachable\"}")).isZero();
        assertDocumented(scrape(leader));
    }

    /** The documentation lists each metric with its type, and the examples use only metrics that exist. */
    private static void assertDocumented(String scrape) throws IOException {
        assertThat(find("^\\| `(\\w+` \\| (gauge|counter|summary)) ", Files.readString(DOCS.resolve("monitoring.md"))))
                .containsExactlyInAnyOrderElementsOf(find("^# TYPE (.*)", scrape));
        for (String example : List.of("prometheus-alerts.yaml", "grafana-dashboard.json")) {
            assertThat(find("\\b((bowline|jvm|process)_\\w+)", Files.readString(DOCS.resolve(example))))
                    .isNotEmpty()
                    .isSubsetOf(find("^([a-z_]+)", scrape));
        }
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(found -> found.group(1).replace("` | ", " "))
                .toList();
    }

    @Test
    @Order(2)
    void aDamagedFileFailsOnlyTheChecksWithItsTag() throws Exception {
        Path damaged = Files.writeString(beta.base().resolve("data/identity/name.damaged"), "");

        Rest.Response storage = beta.rest().send("GET", "/health/checks?tags=storage", BodyPublishers.noBody());
        Shell.Outcome shown = Shell.run(beta, "", "diag:health", "--tags", "storage");

        assertThat(storage.status()).isEqualTo(503);
        assertThat(storage.body().findValuesAsString("name"))
                .containsExactly("audit-log", "damaged-files", "group-state", "store-space");
        assertThat(shown.exitCode()).isEqualTo(9);
        assertThat(shown.output()).contains("name.damaged");
        assertThat(metric(beta, "bowline_health_check_ok{check=\"damaged-files\"}"))
                .isZero();
        assertThat(Files.readString(DOCS.resolve("monitoring.md")))
                .contains(beta.rest().get("/health/checks?tags=-storage").findValuesAsString("name").stream()
                        .map(name -> "| `" + name + "` |")
                        .toList());
        Files.delete(damaged);
    }

    private static String setupCode(Agent agent) throws IOException {
        String code =
                Files.readString(agent.base().resolve("data/ui/setup-code")).strip();
        assertThat(agent.base().resolve("log/bowline.log")).content().contains(code);
        return code;
    }

    @Test
    @Order(3)
    void theLeaderShowsTheLogOfAFollowerWithoutItsSetupCode() throws Exception {
        String ofBeta = "/logs/" + Site.row(leader, "beta").path("id").asString() + "?lines=1000";

        Shell.Outcome shown = Shell.run(leader, "", "diag:logs", "beta", "-n", "1000");

        for (String log : List.of(shown.output(), leader.rest().get(ofBeta).toString())) {
            assertThat(log).contains("setup code (hidden)").doesNotContain(setupCode(beta));
        }
        assertThat(gamma.rest().send("GET", ofBeta, BodyPublishers.noBody()).refusal())
                .isEqualTo("use-the-leader");
    }

    @Test
    @Order(4)
    void aTestAlertReachesTheWebhookAndRunsTheCommandOnlyWithSystemApply() throws Exception {
        assertThat(Shell.run(leader, "", "diag:health", "--test-alert").errors())
                .contains("No alert receiver is configured");
        Path program = Files.writeString(files.resolve("page"), "#!/bin/sh\ncat >" + files.resolve("paged"));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        String url = "https://127.0.0.1:" + webhook.getAddress().getPort() + "/hook";
        setAlerts(Map.of(
                "webhook", List.of(url),
                "token", List.of("hunter2-hook"),
                "command", List.of(program.toString())));

        assertThat(leader.rest()
                        .post("/alerts/test", Map.of())
                        .at("/items/0/problem")
                        .asString())
                .contains("SSLHandshakeException");
        leader.rest()
                .change("/config/bowline.certificates", "*", Map.of("values", Map.of("pem", List.of(certificate))));

        setAlerts(Map.of("webhook", List.of(url.replace("127.0.0.1", "localhost"))));
        assertThat(leader.rest()
                        .post("/alerts/test", Map.of())
                        .at("/items/0/problem")
                        .asString())
                .contains("matching localhost");
        setAlerts(Map.of("webhook", List.of(url)));

        Shell.Outcome test = Shell.run(leader, "", "diag:health", "--test-alert", "--no-format");

        assertThat(test.exitCode()).isEqualTo(9);
        assertThat(test.output()).contains("webhook\tyes", "command\tno\tsystem.apply is off");
        assertThat(ALERTS).containsExactly("Bearer hunter2-hook alpha test firing");
        assertThat(files.resolve("paged")).doesNotExist();
        await().atMost(Site.TIMEOUT)
                .until(() -> beta.rest()
                        .get("/config/bowline.alerts")
                        .path("revision")
                        .equals(leader.rest().get("/config/bowline.alerts").path("revision")));
        assertThat(beta.rest().post("/alerts/test", Map.of()).findValuesAsString("delivered"))
                .containsExactly("true", "true");
        assertThat(files.resolve("paged")).content().contains("\"kind\":\"test\"");
    }

    private static void setAlerts(Map<String, List<String>> values) throws IOException {
        Rest.Response response = leader.rest().change("/config/bowline.alerts", "*", Map.of("values", values));
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
    }

    private static void awaitAlert(String end) {
        await().atMost(Site.TIMEOUT).untilAsserted(() -> assertThat(ALERTS).anyMatch(alert -> alert.endsWith(end)));
    }

    @Test
    @Order(5)
    void aFollowerAlertsWhenItsLeaderIsLostAndWhenItReturns() throws Exception {
        setAlerts(Map.of("command", List.of(), "delaySeconds", List.of("1")));
        for (Agent follower : List.of(beta, gamma)) {
            await().atMost(Site.TIMEOUT)
                    .until(() -> follower.rest()
                                    .get("/config/bowline.alerts")
                                    .at("/values/delaySeconds/0")
                                    .asInt()
                            == 1);
        }

        leader.kill();

        awaitAlert("leader-lost firing");
        leader.start().awaitReady();
        awaitAlert("leader-lost resolved");
    }

    /** The files of a support bundle, keyed by path with the host IDs removed. */
    private static Map<String, String> unzip(Path archive) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                texts.put(
                        entry.getName().replace("bowline-support/", "").replaceFirst("-\\w{26}/", "/"),
                        new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    @Test
    @Order(6)
    void aSupportBundleContainsNoSecretsAndListsUnreachableHosts() throws Exception {
        Map<String, ?> proxy = Map.of("user", List.of("ann"), "password", List.of("hunter2-hunter2"));
        assertThat(leader.rest()
                        .change("/config/bowline.proxy", "*", Map.of("values", proxy))
                        .status())
                .isEqualTo(200);
        site.awaitSynced();
        await().atMost(Site.TIMEOUT).until(() -> metric(leader, "bowline_hosts{state=\"healthy\"}") == 3);
        gamma.kill();
        Path archive = files.resolve("support.zip");

        Shell.Outcome made = Shell.run(leader, "", "diag:support", "--all", "-y", "-o", archive.toString());

        assertThat(made.exitCode()).as("%s", made).isEqualTo(9);
        Map<String, String> texts = unzip(archive);
        assertThat(texts.get("README.txt")).contains("  gamma ").doesNotContain("  alpha ", "  beta ");
        for (String file : leader.rest().get("/support-bundle/plan").findValuesAsString("file")) {
            for (String text : List.of(texts.get("alpha/" + file), texts.get("beta/" + file))) {
                assertThat(file.endsWith(".json") ? Json.MAPPER.readTree(text).toString() : text)
                        .isNotEmpty();
            }
        }
        assertThat(String.join("\n", texts.values()))
                .doesNotContain(
                        setupCode(leader),
                        setupCode(beta),
                        "hunter2",
                        beta.token(),
                        Sha256.hex(beta.token().getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    @Order(7)
    void theLeaderAlertsAboutAnUnreachableHost() throws Exception {
        await().atMost(Site.TIMEOUT)
                .until(() -> leader.rest().get("/audit?action=alert.send").findValuesAsString("detail").stream()
                        .filter(sent -> sent.contains("gamma is unreachable"))
                        .findFirst() // the newest
                        .filter(sent -> !sent.contains("Resolved: gamma is unreachable"))
                        .isPresent());

        awaitAlert("alpha host-unreachable firing");
        assertThat(ALERTS).noneMatch(alert -> alert.contains("beta host-") || alert.contains("gamma host-"));
    }
}
