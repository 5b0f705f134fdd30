package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.bowline.itests.release.AgentFeatures;
import org.bowline.itests.release.JarCopy;
import org.bowline.itests.release.ReleaseSite;
import org.bowline.itests.release.Rollouts;
import org.bowline.itests.release.TinyPlugin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests third-party plug-ins: building against the API, signing, deploying and removing. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PluginSlowIT {
    static final Path JAR = Path.of(System.getProperty("bowline.plugin"));
    private static final Path TRANSPORT_JAR = Path.of(System.getProperty("bowline.plugin.transport"));
    private static final String NAME = "com.example.hello";
    private static final String TRANSPORT = "com.example.tls";
    private static final String REPLACED = "org.bowline.transport.tls";
    private static final String PATH = "/hello/";
    private static final Duration ROLLOUT = Duration.ofMinutes(5);
    private static final List<String> MAY_SEE = List.of(
            "java.",
            "javax.net.ssl",
            "org.bowline.spi.",
            "org.bowline.api",
            "org.apache.felix.hc.api",
            "org.apache.karaf.shell.api.action",
            "org.jspecify.");

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent a;
    private static Agent b;
    private static Rollouts rollouts;

    @BeforeAll
    static void twoHostsThatTrustItsPublisher() throws Exception {
        site = TestAgents.releaseSite("plugin", files, "alpha", "beta");
        a = site.agent("alpha");
        b = site.agent("beta");
        rollouts = new Rollouts(a, ROLLOUT);
        run("keygen", files.resolve("acme").toString());
        for (Agent agent : site.group()) {
            Path keys = agent.base().resolve("etc/publishers");
            Files.copy(files.resolve("acme.pem"), keys.resolve("acme.pem"));
        }
    }

    @Test
    @Order(1)
    void pluginsImportOnlyTheApi() throws Exception {
        for (Path plugin : List.of(JAR, TRANSPORT_JAR)) {
            try (JarFile jar = new JarFile(plugin.toFile())) {
                String imports = jar.getManifest().getMainAttributes().getValue("Import-Package");
                String bare = Pattern.compile("\"[^\"]*\"").matcher(imports).replaceAll("");

                assertThat(Stream.of(bare.split(",")))
                        .allMatch(name -> MAY_SEE.stream().anyMatch(name::startsWith));
            }
        }
    }

    @Test
    @Order(2)
    void aPluginIsDeployedWithOneCommandAndRespondsOnEveryHost() throws Exception {
        addEarlier("hello");

        deploy("--name", "hello", JAR.toString());

        JsonNode release = a.rest().get("/updates").at("/releases/0");
        assertThat(release.path("sequence").asInt()).isEqualTo(5);
        assertThat(release.path("version").asString()).matches("1\\.0\\.0\\.\\d{14}");
        assertThat(site.versionMismatch(NAME, release.path("version").asString()))
                .isEmpty();
        awaitHello(a, "beta");
        awaitHello(b, "alpha");
        assertItsHealthCheckCounts();
    }

    /** The plug-in registers a Felix health check that depends on a built-in health check. */
    private static void assertItsHealthCheckCounts() throws Exception {
        assertThat(b.rest().get("/health/checks?tags=example").findValuesAsString("name"))
                .containsExactly("hello");

        Path damaged = Files.writeString(b.base().resolve("data/identity/name.damaged"), "");

        await().atMost(Site.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                Site.row(a, "beta").at("/health/reason").asString())
                        .contains("hello: The greeting may be damaged"));
        Files.delete(damaged);
        await().atMost(Site.TIMEOUT)
                .until(() -> Site.row(a, "beta").at("/health/state").asString().equals("healthy"));
    }

    @Test
    @Order(3)
    void aClusterRunsOnADriverFromAPlugin() throws Exception {
        await().atMost(Site.TIMEOUT).until(() -> drivers(a).contains("hello"));
        site.awaitSynced(a);

        run(("cluster:create greeters --provider hello --control-plane alpha --worker beta" + " --wait 60 -y")
                .split(" "));

        await().atMost(Site.TIMEOUT)
                .untilAsserted(() -> assertThat(ClusterCalls.current(b).findValuesAsString("greeting"))
                        .containsExactlyInAnyOrder("hello from alpha", "hello from beta"));
        run("cluster:delete --wait 60 -y".split(" "));
        ClusterCalls.awaitDeleted(b);
    }

    @Test
    @Order(4)
    void thePluginRequiresASignIn() throws Exception {
        Rest stranger = new Rest("https://127.0.0.1:" + a.files().ui(), "");

        assertThat(stranger.send("POST", PATH + "beta", BodyPublishers.noBody()).refusal())
                .isEqualTo("sign-in-required");
    }

    @Test
    @Order(5)
    void anotherSignerNeedsConsent() throws Exception {
        run("keygen", files.resolve("successor").toString());
        for (Agent agent : site.group()) {
            Files.copy(files.resolve("successor.pem"), agent.base().resolve("etc/publishers/successor.pem"));
        }
        String command =
                "deploy --key %s --name hello --version 1.1.0 -y %s".formatted(files.resolve("successor.key"), JAR);

        assertThat(Shell.run(a, "", command.split(" ")).errors()).contains("signer-change");

        run((command + " --accept signer-change").split(" "));
    }

    @Test
    @Order(6)
    void aPluginCanBeRemoved() throws Exception {
        run("update:remove hello --wait 600 -y".split(" "));

        assertThat(Rollouts.versions(a, NAME)).isEmpty();
        assertThat(Rollouts.versions(b, NAME)).isEmpty();
        assertThat(hello(a, "beta").refusal()).isEqualTo("not-found");
        assertThat(a.rest().get("/health/checks?tags=*").findValuesAsString("name"))
                .doesNotContain("hello");
    }

    @Test
    @Order(7)
    void aPluginReplacesTheTransportAndIsRolledBack() throws Exception {
        deploy("--replaces", "bowline-transport-tls", TRANSPORT_JAR.toString());

        assertThat(site.versionMismatch(TRANSPORT, "1.0.0")).isEmpty();
        assertThat(site.versionMismatch(REPLACED, "")).isEmpty();
        site.uploadReachesAll("over-it.bin");

        Rollouts.done(rollouts.ended(rollouts.rollBack()));

        assertThat(site.versionMismatch(REPLACED, TestAgents.product())).isEmpty();
        assertThat(site.versionMismatch(TRANSPORT, "")).isEmpty();
        site.uploadReachesAll("without-it.bin");
    }

    @Test
    @Order(20)
    void importersAreRewiredToAnUpdatedPluginApiOrSpiWithoutAnAgentRestart() throws Exception {
        List<Long> pids = List.of(a.pid(), b.pid());
        Path seen = b.base().resolve("log/motto");
        Path provider = provider("1.0.0");
        Path consumer = TinyPlugin.build(
                files,
                "com.example.reader.Reader",
                "1.0.0",
                """
                import java.nio.file.*;
                import java.util.List;
                import org.bowline.spi.monitoring.*;
                import org.osgi.framework.*;
                public class Reader implements BundleActivator {
                    public void start(BundleContext context) throws Exception {
                        Path file = Path.of(context.getProperty("karaf.log"), "motto");
                        Files.writeString(file, com.example.motto.Motto.text());
                        var reason = new org.bowline.api.Reason("The motto is down", "Fix it.");
                        var down = new SiteCheck.Finding("motto/main", reason, "/", true);
                        context.registerService(SiteCheck.class, (SiteCheck) () -> List.of(down), null);
                        SupportSource source = sink -> sink.add("motto/log", "down");
                        context.registerService(SupportSource.class, source, null);
                    }
                    public void stop(BundleContext context) {}
                }
                """,
                Map.of(
                        "Bundle-Activator", "com.example.reader.Reader",
                        "Import-Package",
                                "org.osgi.framework,org.bowline.api,org.bowline.spi.monitoring,com.example.motto;version=\"[1,2)\""));
        assertThat(rollouts.refusal(rollouts.upload(site.releases().plugin("early", consumer))))
                .isEqualTo("release-unfit");

        deploy("--name", "motto", provider.toString(), consumer.toString());
        assertThat(seen).hasContent("1.0.0");
        assertItsOutageIsReported(); // the outage continues during the following rollouts
        assertThat(Shell.run(a, "", "update:remove", "com.example.motto", "-y", "--no-wait")
                        .errors())
                .contains("com.example.reader");

        Path spi = files.resolve("spi.jar");
        new JarCopy(new AgentFeatures(TestAgents.home()).jars("bowline-spi").get(0))
                .version("99.0.0")
                .write(spi);
        // Use REST, because the new SPI restarts the shell, which would abort a waiting deploy command.
        String release = files.resolve("motto.release").toString();
        String next = provider("1.1.0").toString();
        run("release", "--name", "motto", "--version", "1.1.0", "--sequence", "2", "-o", release, next, "" + spi);
        run("sign", "--key", files.resolve("acme.key").toString(), release);
        rollouts.all(Path.of(release));
        assertThat(seen).hasContent("1.1.0");
        assertThat(site.versionMismatch("org.bowline.spi", "99.0.0")).isEmpty();
        assertThat(Shell.run(a, "", "update:rollback", "--dry-run").output())
                .containsPattern("Also restarts: .*com.example.reader");

        Rollouts.done(rollouts.ended(rollouts.rollBack()));
        assertThat(seen).hasContent("1.0.0");
        assertThat(site.versionMismatch("org.bowline.spi", TestAgents.product()))
                .isEmpty();

        run("update:remove motto --wait 600 -y".split(" "));
        assertThat(site.versionMismatch("com.example.motto", "")).isEmpty();
        assertThat(List.of(a.pid(), b.pid())).isEqualTo(pids);
    }

    private static void assertItsOutageIsReported() throws Exception {
        for (Agent agent : List.of(a, b)) {
            Rest anonymous = new Rest(agent.url(), "");
            await().atMost(Site.TIMEOUT)
                    .until(() -> anonymous.get("/health").path("outage").asBoolean());
            assertThat(agent.rest().get("/site-problems").findValuesAsString("subject"))
                    .containsExactly("motto/main");
            assertThat(agent.rest()
                            .send("GET", "/health/checks?tags=site", BodyPublishers.noBody())
                            .status())
                    .isEqualTo(503);
        }
        assertThat(Site.row(a, "alpha").at("/health/state").asString()).isEqualTo("healthy");
        Path archive = files.resolve("support.zip");
        run("diag:support", "-y", "-o", archive.toString());
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            assertThat(zip.getEntry("bowline-support/motto/log")).isNotNull();
        }
    }

    /** A plug-in whose exported class returns the version. */
    private static Path provider(String version) throws IOException {
        String source = "public class Motto { public static String text() { return \"" + version + "\"; } }";
        Map<String, String> exports = Map.of("Export-Package", "com.example.motto;version=" + version);
        return TinyPlugin.build(files, "com.example.motto.Motto", version, source, exports);
    }

    /** Builds, signs and uploads an earlier release with the given name, but does not roll it out. */
    private static void addEarlier(String name) throws Exception {
        String release = files.resolve(name + ".release").toString();
        run("release", "--name", name, "--version", "0.9.0", "--sequence", "4", "-o", release, JAR.toString());
        run("sign", "--key", files.resolve("acme.key").toString(), release);
        run("content:add", release);
        run("update:apply", "--dry-run", name, "0.9.0");
    }

    private static void deploy(String... what) throws Exception {
        String key = files.resolve("acme.key").toString();
        String[] command = {"deploy", "--key", key, "--first", "beta", "--max-failures", "1", "-y"};
        run(Stream.of(command, what).flatMap(Stream::of).toArray(String[]::new));
    }

    /** Runs a command on the leader, as described in docs/plugins.md. */
    private static void run(String... command) throws Exception {
        Shell.Outcome outcome = Shell.run(a, "", command);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
    }

    private static List<String> drivers(Agent agent) throws IOException {
        return agent.rest().get("/cluster").path("providers").findValuesAsString("driver");
    }

    /** Retries, because the plug-in makes only one short connection attempt per call. */
    private static void awaitHello(Agent agent, String host) {
        await().atMost(Site.TIMEOUT)
                .until(() -> hello(agent, host).body().path("text").asString().equals("hello from " + host));
    }

    private static Rest.Response hello(Agent agent, String host) throws IOException {
        return agent.rest().send("POST", PATH + host, BodyPublishers.noBody());
    }
}
