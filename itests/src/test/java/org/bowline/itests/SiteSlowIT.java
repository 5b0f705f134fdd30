package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.release.Envelope;
import org.bowline.itests.release.AgentCopy;
import org.bowline.itests.release.ReleaseSite;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Applies site packages without Kubernetes to two hosts. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteSlowIT {
    private static final String NEXT_AGENT = "90.0.0";
    private static final String SECRET = "a token that was typed";
    private static final String FILE = """
            name: ferry
            version: %d
            variables:
              server: {type: address}
              token: {type: secret}
            settings:
              bowline.ntp: {servers: '${server}'}
              bowline.alerts: {webhook: 'https://127.0.0.1:1/', token: '${token}'}
            """;

    @TempDir
    private static Path files;

    @AutoClose
    private static ReleaseSite site;

    private static Agent leader;

    @BeforeAll
    static void twoLinkedHosts() throws Exception {
        site = TestAgents.releaseSite("site-packages", files);
        site.beforeFirstStart(agent -> agent.withJvmOption(TestAgents.FAST_CIPHERS));
        site.beforeFirstStart(agent -> Files.writeString(
                Files.createDirectories(agent.base().resolve("etc/publishers/sites"))
                        .resolve("tests.pem"),
                site.releases().key().publisher().pem()));
        leader = site.start(TestAgents.agent("alpha"));
        site.start(TestAgents.agent("beta"));
        site.awaitReady();
        site.linkAll();
    }

    private static String run(int exitCode, String input, String line) throws Exception {
        Shell.Outcome outcome = Shell.run(leader, input, line.split(" "));
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        return outcome.output() + outcome.errors();
    }

    private static Path pack(int version, String more, String options) throws Exception {
        Path source = Files.writeString(files.resolve("site.yaml"), FILE.formatted(version) + more);
        Path output = files.resolve("ferry-" + version + ".tar");
        run(0, "", "pack " + source + " -o " + output + options);
        return output;
    }

    private static String apply(int exitCode, Object source) throws Exception {
        return run(exitCode, "", "site:apply -y --accept unsigned " + source);
    }

    @Test
    @Order(1)
    void aDamagedFileIsRefusedAndAddsNoPackage() throws Exception {
        Path release = site.releases().next("bowline-time", "0.1.1", 1);
        byte[] bytes = Files.readAllBytes(pack(9, "releases: [" + release + "]", ""));

        Path truncated = Files.write(files.resolve("truncated.tar"), Arrays.copyOf(bytes, bytes.length / 2));
        bytes[bytes.length / 2]++;
        Path tampered = Files.write(files.resolve("tampered.tar"), bytes);

        for (Path file : List.of(truncated, tampered)) {
            Shell.Outcome outcome = Shell.run(leader, "", "site:apply", "-y", file.toString());
            assertThat(outcome.exitCode()).isNotZero();
            assertThat(outcome.errors()).containsAnyOf("truncated", "does not match");
        }
        assertThat(leader.rest().get("/content").path("items")).isEmpty();
    }

    @Test
    @Order(2)
    void aTrustedSignatureNeedsNoConsentAndAnEditedDefinitionIsRefused() throws Exception {
        Envelope signed = site.releases().key().sign(withBanner("Welcome"));
        Envelope edited = new Envelope(Envelope.SITE_TYPE, withBanner("Forged").payload(), signed.signatures());

        assertThat(run(0, "", "site:apply --dry-run " + write(signed, "signed.tar")))
                .contains("Signed by tests")
                .doesNotContain("unsigned");
        assertThat(apply(5, write(edited, "edited.tar"))).contains("does not match");

        assertThat(leader.rest().get("/config/bowline.banner").toString()).doesNotContain("Forged");
    }

    private static Envelope withBanner(String text) throws IOException {
        String definition = """
                {"name": "banner", "version": 1, "settings": {"bowline.banner": {"text": "%s"}}}""".formatted(text);
        return new SiteManifest("banner", 1, definition, List.of(), List.of()).toEnvelope();
    }

    private static Path write(Envelope envelope, String name) throws IOException {
        byte[] header = new PackageHeader(envelope, new PackageHeader.Contents(List.of(), List.of())).toTar();
        return Files.write(files.resolve(name), Arrays.copyOf(header, header.length + 2 * TarHeader.BLOCK));
    }

    @Test
    @Order(3)
    void thePackagedCommandChecksValuesWithTheRulesOfTheirModules() throws Exception {
        Path source = Files.writeString(files.resolve("invalid.yaml"), """
                name: ferry
                version: 1
                settings: {bowline.files: {folder: relative}, bowline.snapshots: {excluded: a/b}}
                kubernetes: {bundle: missing.tar, controlPlane: 1, parameters: {virtual-ip: banana}}
                """);

        assertThat(run(5, "", "pack " + source)).contains("folder is not", "excluded is not", "banana");
    }

    @Test
    @Order(4)
    void releasesThatWouldReplaceEachOtherAreNotPacked() throws Exception {
        List<Path> releases = List.of(
                site.releases().plugin("suite", PluginSlowIT.JAR),
                site.releases().plugin("hotfix", PluginSlowIT.JAR));
        Path source = Files.writeString(files.resolve("invalid.yaml"), FILE.formatted(1) + "releases: " + releases);

        assertThat(run(5, "", "pack " + source)).contains("suite and hotfix both contain");

        releases = List.of(
                site.releases().next("bowline-time", "0.1.5", 6),
                site.releases().next("bowline-time", "0.1.6", 5));
        Files.writeString(source, FILE.formatted(1) + "releases: " + releases);
        assertThat(run(5, "", "pack " + source)).contains("lower sequence number");
    }

    @Test
    @Order(5)
    void variablesAreEnteredOnceAndASecretIsNotShown() throws Exception {
        Path first = pack(1, "", "");
        run(2, "", "site:apply -y --set token=hunter2 " + first);
        assertThat(leader.base().resolve("log/bowline.log"))
                .content()
                .contains("bowline-command")
                .doesNotContain("hunter2", "%t");
        assertThat(run(5, "token: x", "site:apply -y -f - --set server=192.0.2.7 " + first))
                .contains("unsigned");

        String printed = run(
                0,
                "token: " + SECRET,
                "site:apply -y --accept unsigned --accept overwrite -f - --set server=192.0.2.7 ferry:1");

        assertThat(site.agent("beta").rest().get("/config/bowline.ntp").toString())
                .contains("192.0.2.7");
        assertThat(apply(0, "ferry:1")).contains("already matches");
        String exported = run(0, "", "site:export");
        assertThat(exported).contains("version: 2", "192.0.2.7");
        assertThat(List.of(printed, exported, run(0, "", "site:export --receipt"), run(0, "", "diag:audit -o json")))
                .noneMatch(text -> text.contains(SECRET));
    }

    @Test
    @Order(6)
    void aDeployerCannotApplyAPackageThatChangesASetting() throws Exception {
        JsonNode token = leader.rest().post("/tokens", Map.of("name", "ci", "role", "deployer"));
        Rest deployer = new Rest(leader.url(), token.path("token").asString());
        Map<String, ?> request = Map.of("source", "ferry:1", "variables", Map.of("server", "192.0.2.8"));

        assertThat(deployer.send("POST", "/site/apply?accept=unsigned", Rest.json(request))
                        .status())
                .isEqualTo(403);
        assertThat(leader.rest().get("/site/apply").at("/variables/server").asString())
                .isEqualTo("192.0.2.7");
    }

    @Test
    @Order(7)
    void anUpdateForAnotherSiteIsRefused() throws Exception {
        Agent other = site.start(TestAgents.agent("gamma")).awaitReady();
        Site.await(
                "the site module has started",
                Site.TIMEOUT,
                () -> other.rest()
                                .send("GET", "/site/apply", BodyPublishers.noBody())
                                .status()
                        == 200);
        Path receipt = files.resolve("gamma.receipt");
        try (InputStream in = other.rest().open("/site/receipt")) {
            Files.copy(in, receipt);
        }
        other.stop();

        assertThat(apply(5, pack(8, "", " --have " + receipt))).contains("receipt of gamma");
    }

    /** Runs before the update, because a module that stops just after an update causes a rollback. */
    @Test
    @Order(8)
    void theOperationIsUnavailableAndNotUnknownWhileItsModuleIsStopped() throws Exception {
        String id = leader.rest().get("/site/apply").at("/last/operation").asString();
        String path = "/operations/" + id;

        run(0, "", "bundle:stop org.bowline.site");
        assertThat(status(path)).isEqualTo(503);
        assertThat(Shell.run(leader, "", "op:status", id).errors()).contains(id, "Try again");
        assertThat(run(0, "", "op:list")).contains("not listed");
        run(0, "", "bundle:restart org.bowline.rest"); // it has now never seen the module, as after a start
        Site.await("REST is back", Site.TIMEOUT, SiteSlowIT::isServing);
        assertThat(status(path)).isEqualTo(503);

        run(0, "", "bundle:start org.bowline.site");
        Site.await("the operation is back", Site.TIMEOUT, () -> status(path) == 200);
        Site.await("a wrong id is unknown again", Site.TIMEOUT, () -> status("/operations/site-0") == 404);
        assertThat(run(4, "", "op:status site-0")).contains("No operation has the id");
    }

    private static boolean isServing() {
        try {
            return status("/operations") == 200;
        } catch (IOException e) {
            return false; // the port is closed while the module restarts
        }
    }

    private static int status(String path) throws IOException {
        return leader.rest().send("GET", path, BodyPublishers.noBody()).status();
    }

    @Test
    @Order(9)
    void theOperationAndItsCommandContinueAfterAnUpdateOfTheAgent() throws Exception {
        AgentCopy next = AgentCopy.of(TestAgents.home(), files.resolve("bowline-agent-" + NEXT_AGENT), NEXT_AGENT);
        Path second = pack(2, "releases: [" + site.releases().agent(next, NEXT_AGENT, 2) + "]", "");

        assertThat(apply(0, second + " --set server=192.0.2.9")).contains("The agent is restarting");

        assertThat(site.versionMismatch("org.bowline.api", NEXT_AGENT)).isEmpty();
        assertThat(leader.rest().get("/config/bowline.ntp").toString()).contains("192.0.2.9");
        assertThat(apply(0, "ferry:2")).contains("already matches");
        assertThat(apply(5, "ferry:1")).contains("ferry 2 has been applied");
    }

    @Test
    @Order(10)
    void aDowngradeOfTheAgentNeedsConsent() throws Exception {
        // A higher sequence number leaves only the version to show that it is older, as on newly installed hosts.
        AgentCopy old = AgentCopy.of(TestAgents.home(), files.resolve("bowline-agent-80.0.0"), "80.0.0");
        Path third = pack(3, "releases: [" + site.releases().agent(old, "80.0.0", 3) + "]", "");

        assertThat(apply(5, third)).contains("overwrite", "is 90.0.0, and becomes 80.0.0");
    }

    @Test
    @Order(11)
    void theSchemaHasTheFieldsOfEverySharedSetting() throws Exception {
        JsonNode schema =
                new ObjectMapper().readTree(run(0, "", "pack --site-schema")).path("properties");

        Map<String, Set<String>> actual = new TreeMap<>();
        for (JsonNode setting : leader.rest().get("/config").path("items")) {
            if (setting.path("scope").asString().equals("site")) {
                actual.put(
                        setting.path("pid").asString(),
                        new TreeSet<>(setting.path("fields").findValuesAsString("id")));
            }
        }
        Map<String, Set<String>> described = new TreeMap<>(Map.of("bowline.backup", fields(schema.path("backup"))));
        schema.at("/settings/properties").forEachEntry((pid, setting) -> {
            if (setting.has("properties")) {
                described.put(pid, fields(setting));
            }
        });
        assertThat(described).isEqualTo(actual);
    }

    @Test
    @Order(12)
    void aSplitPackageInstallsAPlugInTogetherWithItsSetting() throws Exception {
        Path plugin = site.releases().plugin("hello", PluginSlowIT.JAR);

        pack(4, "  com.example.hello: {greeting: 007}\nreleases: [" + plugin + "]", " --split 4K");
        List<Path> parts;
        try (Stream<Path> all = Files.list(files)) {
            parts = all.filter(file -> file.toString().contains("ferry-4.tar.part"))
                    .sorted()
                    .toList();
        }
        Path aside = Files.move(parts.getLast(), files.resolve("aside"));
        assertThat(apply(2, parts.getFirst())).contains(parts.getLast().toString());
        Files.move(aside, parts.getLast());

        apply(0, parts.stream().map(Path::toString).collect(Collectors.joining(" ")));

        assertThat(site.agent("beta").rest().get("/config/com.example.hello").toString())
                .contains("\"007\"");
    }

    @Test
    @Order(13)
    void aHostThatHasBeenRenamedIsAskedForAgain() throws Exception {
        Path source = Files.writeString(files.resolve("host.yaml"), """
                name: ferry
                version: 5
                variables: {contact: {type: host}}
                settings: {bowline.banner: {text: 'Log in on ${contact}'}}
                """);
        run(0, "", "pack " + source + " -o " + files.resolve("ferry-5.tar"));
        apply(0, files.resolve("ferry-5.tar") + " --set contact=beta");
        assertThat(onlyVariable("ferry:5").path("value").asString()).isEqualTo("beta");

        site.agent("beta").rest().change("/config/bowline.host", "*", Map.of("values", Map.of("name", "delta")));

        Site.await(
                "the variable is required",
                Site.TIMEOUT,
                () -> onlyVariable("ferry:5").path("required").asBoolean());
        assertThat(onlyVariable("ferry:5").path("value").asString()).isEmpty();
        assertThat(apply(2, "ferry:5")).contains("contact must be the name of a linked host");

        String command = "%s --base %s site:apply --accept unsigned ferry:5"
                .formatted(leader.home().resolve("bin/bowline"), leader.base());
        Shell.Outcome terminal =
                Shell.run(new ProcessBuilder("script", "-qec", command, "/dev/null"), "detla\ndelta\ny\n");

        assertThat(terminal.exitCode()).as("%s", terminal).isZero();
        assertThat(terminal.output()).contains("but is detla");
        assertThat(leader.rest().get("/config/bowline.banner").toString()).contains("Log in on delta");
    }

    @Test
    @Order(14)
    void aRememberedValueThatMakesTheNextFileInvalidCanBeCorrected() throws Exception {
        apply(0, packBanner(6, "${login}") + " --set login=kim:hunter2@db");
        Path next = packBanner(7, "postgres://${login}/shop");

        assertThat(apply(2, next)).contains("would show the password", "Change the value of login");

        assertThat(onlyVariable("ferry:7").path("name").asString()).isEqualTo("login");
        apply(0, "ferry:7 --set login=kim@db");
    }

    private static Path packBanner(int version, String text) throws Exception {
        Path source = Files.writeString(files.resolve("banner.yaml"), """
                name: ferry
                version: %d
                variables: {login: {}}
                settings: {bowline.banner: {text: '%s'}}
                """.formatted(version, text));
        Path output = files.resolve("ferry-" + version + ".tar");
        run(0, "", "pack " + source + " -o " + output);
        return output;
    }

    private static JsonNode onlyVariable(String source) throws IOException {
        return leader.rest().get("/site/packages/" + source + "/variables").at("/items/0");
    }

    private static Set<String> fields(JsonNode setting) {
        return setting.path("properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
