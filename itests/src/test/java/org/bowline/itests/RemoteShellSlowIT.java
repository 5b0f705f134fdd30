package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs every command against two agents through {@code bowline --host}, from a directory that contains only the client.
 * Checks every exit code, and the JSON of every command that supports {@code -o json}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RemoteShellSlowIT {
    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Laptop laptop;
    private static Agent alpha;
    private static Agent beta;

    @BeforeAll
    static void twoHostsAndAClient() throws IOException {
        site = TestAgents.site("remote-shell");
        // The web provider uses port 8080 on each node's address.
        alpha = site.start(AgentFiles.on("alpha", "127.0.19.1", ""));
        beta = site.start(AgentFiles.on("beta", "127.0.19.2", ""));
        site.awaitReady();
        laptop = new Laptop(files);
    }

    @Test
    @Order(1)
    void loginSavesATokenThatWorksAndPinsTheCertificate() throws Exception {
        assertThat(laptop.run(3, "", "--host", "alpha", "host:list").errors()).contains("bowline login");
        assertThat(laptop.run(3, "wrong", "login", "alpha", alpha.url()).errors())
                .contains("Sign-in required");
        assertThat(saved("alpha")).doesNotExist();

        String told =
                laptop.run(0, alpha.token(), "login", "alpha", alpha.url()).errors();
        laptop.run(0, beta.token(), "login", "beta", beta.url());

        assertThat(told)
                .contains(alpha.rest().get("/certificate").path("sha256").asString());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved("alpha"))))
                .isEqualTo("rw-------");
    }

    @Test
    @Order(2)
    void hostsAreLinked() throws Exception {
        String token = laptop.json(0, "alpha", "link:token").path("text").asString();
        laptop.json(0, "alpha", "link:stop --dry-run");

        laptop.run(6, "no token", "--host", "beta", "link:join", "-y");
        laptop.run(0, token, "--host", "beta", "link:join", "-y");

        assertThat(laptop.json(0, "beta", "host:list").findValuesAsString("name"))
                .containsExactlyInAnyOrder("alpha", "beta");
        assertThat(laptop.json(0, "beta", "link:status").at("/link/follower").asBoolean())
                .isTrue();
        assertThat(laptop.json(0, "alpha", "link:transport").path("hosts")).hasSize(1);
        laptop.json(0, "alpha", "join-token:create rack-7");
        assertThat(sameAsRest("join-token:list", "/join-tokens").path("items")).hasSize(1);
        assertThat(sameAsRest("link:aside", "/group/aside").path("items")).isEmpty();
        laptop.json(5, "beta", "link:takeover -y");
        laptop.json(5, "alpha", "link:follow -y");
        laptop.json(0, "beta", "link:new-identity --dry-run");
    }

    @Test
    @Order(3)
    void aClientFileIsUploadedAndRemoved() throws Exception {
        String text = "a line of the client's file\n".repeat(20_000);
        Files.writeString(files.resolve("notes.txt"), text);

        laptop.json(0, "alpha", "content:add notes.txt");
        assertThat(items("alpha", "content:status --wait 300")).hasSize(2);

        assertThat(items("beta", "content:list")).hasSize(1);
        assertThat(laptop.json(0, "beta", "content:status notes.txt").path("hosts"))
                .hasSize(2);
        assertThat(laptop.on(0, "beta", "content:get", "notes.txt").output()).isEqualTo(text);
        sameAsRest("content:list", "/content");
        sameAsRest("content:registry", "/registry");
        alpha.rest().beginUpload("begun", 9); // no command leaves an upload unfinished
        assertThat(sameAsRest("content:status --uploads", "/uploads").path("items"))
                .hasSize(1);
        laptop.on(5, "beta", "content:remove", "notes.txt", "-y");
        laptop.json(0, "alpha", "content:remove notes.txt --dry-run");
        laptop.on(0, "alpha", "content:remove", "notes.txt", "-y");
        laptop.on(4, "alpha", "content:status", "notes.txt");
    }

    @Test
    @Order(4)
    void settingsAreChangedAndReverted() throws Exception {
        laptop.json(0, "alpha", "setting:set bowline.tags tags=north -y");
        laptop.json(0, "alpha", "setting:set bowline.tags tags=south -y");
        assertThat(items("alpha", "setting:get").findValues("tags").toString()).contains("south");
        String change = items("alpha", "setting:get --history").at("/0/id").asString();

        laptop.json(0, "alpha", "setting:revert " + change + " -y --wait 300");

        assertThat(laptop.json(0, "alpha", "setting:get bowline.tags")
                        .at("/values/tags/0")
                        .asString())
                .isEqualTo("north");
        sameAsRest("site:certificate", "/certificate");
    }

    @Test
    @Order(5)
    void usersAreAddedAndRemoved() throws Exception {
        String password = "a password of the tour";
        laptop.run(0, password, "--host", "alpha", "user:add", "ann", "--role", "admin", "--site");
        laptop.run(0, password, "--host", "alpha", "user:add", "bob");
        new Rest(alpha.url(), "").post("/session", Map.of("name", "bob", "password", password));

        assertThat(items("alpha", "user:sessions")).hasSize(1);
        laptop.on(0, "alpha", "user:remove", "bob", "-y");
        assertThat(sameAsRest("user:list", "/users").findValuesAsString("name")).containsExactly("ann");
        String viewer = laptop.json(0, "alpha", "api-token:create look --role viewer")
                .path("token")
                .asString();
        assertThat(sameAsRest("api-token:list", "/tokens").findValuesAsString("name"))
                .contains("look");
        assertThatAViewerCanOnlyRead(viewer);
    }

    private static void assertThatAViewerCanOnlyRead(String token) throws Exception {
        laptop.run(0, token, "login", "viewer", alpha.url());

        assertThat(items("viewer", "host:list")).hasSize(2);
        laptop.on(0, "viewer", "content:registry");
        laptop.on(3, "viewer", "content:registry", "podman", "--write");
        laptop.on(3, "viewer", "link:token");
        laptop.on(3, "viewer", "diag:health", "--test-alert");
        laptop.on(3, "viewer", "backup", "create", "--this-host");
        laptop.on(3, "viewer", "backup:etcd", "--create");
        laptop.on(3, "viewer", "ingress:certificate", "--remove", "1");
        laptop.on(3, "viewer", "ingress:certificate", "chain.pem");
        laptop.on(3, "viewer", "site:export", "--receipt");
        assertThat(laptop.on(0, "viewer", "help").output())
                .contains("host:list")
                .doesNotContain("link:token");
    }

    @Test
    @Order(6)
    void aClusterIsCreatedChangedAndDeleted() throws Exception {
        ProviderFile.write(files.resolve("web.tar"), Path.of("../examples/providers/web"));
        laptop.json(0, "alpha", "content:add web.tar");
        laptop.json(0, "alpha", "content:status --wait 300");
        laptop.json(5, "alpha", "cluster:create --dry-run tour --provider web.tar --control-plane alpha,beta");

        laptop.json(0, "alpha", "cluster:create tour --provider web.tar --control-plane alpha --worker beta -y");

        assertThat(laptop.json(0, "alpha", "cluster:status").findValuesAsString("page"))
                .containsExactlyInAnyOrder("http://127.0.19.1:8080/", "http://127.0.19.2:8080/");
        laptop.json(
                0, "alpha", "op:status " + items("alpha", "op:list").at("/0/id").asString());
        laptop.json(0, "alpha", "cluster:restart beta --dry-run");
        laptop.json(0, "alpha", "cluster:remove beta --dry-run");
        laptop.json(5, "alpha", "cluster:add --worker beta -y");
        laptop.json(5, "alpha", "cluster:replace alpha --by beta -y");
        laptop.json(5, "alpha", "cluster:upgrade web.tar -y");
        laptop.json(5, "alpha", "cluster:rollback -y");
        laptop.json(5, "alpha", "cluster:rotate-keys -y");
        laptop.json(2, "alpha", "cluster:configure colour=red -y");
        checkTrustInASignedProvider();

        laptop.on(4, "alpha", "volume:delete", "missing", "--confirm", "shop/data");
        for (String command : List.of("backup:etcd", "cluster:check", "ingress:status")) {
            assertThat(laptop.on(5, "alpha", command).errors()).contains("no Kubernetes cluster");
        }
        await().untilAsserted(() -> assertThat(beta.rest().get("/site-status").findValuesAsString("label"))
                .containsExactly("Not installed", "Healthy", "Running", "Not in use", "Not scheduled"));
        sameAsRest("site:status", "/site-status");
        assertThat(laptop.on(0, "beta", "status").output()).startsWith("The site is healthy.");
        assertThat(sameAsRest("app:list", "/applications").path("items")).isEmpty();
        assertThat(sameAsRest("app:list --packages", "/application-packages").path("items"))
                .isEmpty();
        assertThat(sameAsRest("volume:list", "/volumes").path("items")).isEmpty();
        assertThat(sameAsRest("snapshot:list", "/volumes/snapshots").path("items"))
                .isEmpty();
        laptop.json(0, "alpha", "cluster:delete -y");
    }

    private void checkTrustInASignedProvider() throws Exception {
        laptop.install("system/com/fasterxml/jackson/core");
        laptop.install("system/tools/jackson/core");
        laptop.run(0, "", "keygen", "acme");
        laptop.run(0, "", "sign", "--key", "acme.key", "web.tar");
        String digest = alpha.rest()
                .upload(files.resolve("web.tar"), "web.tar")
                .path("digest")
                .asString();
        laptop.json(0, "alpha", "content:status --wait 300");
        assertThat(laptop.on(5, "alpha", "cluster:upgrade", "web.tar", "-y").errors())
                .contains("revision 1", "revision 2");
        assertThat(laptop.on(5, "alpha", "cluster:upgrade", digest, "-y").errors())
                .contains("--accept", "etc/publishers/providers");
        Map<String, ?> upgrade = Map.of("content", digest, "workersFirst", false);
        assertThat(alpha.rest()
                        .send("POST", "/cluster/upgrade", Rest.json(upgrade))
                        .refusal())
                .isEqualTo("consent-required");
        laptop.json(0, "alpha", "setting:set bowline.publishers requireSignature=true -y");
        assertThat(alpha.rest()
                        .send("POST", "/cluster/upgrade?accept=unsigned", Rest.json(upgrade))
                        .refusal())
                .isEqualTo("signature-required");

        Path keys = Files.createDirectories(alpha.base().resolve("etc/publishers/providers"));
        Files.copy(files.resolve("acme.pem"), keys.resolve("acme.pem"));

        assertThat(laptop.on(0, "alpha", "cluster:upgrade", digest, "--wait", "300", "-y")
                        .output())
                .contains("Signed by acme", "Uploaded by: script");
    }

    @Test
    @Order(7)
    void hostsAreDiagnosed() throws Exception {
        laptop.json(0, "alpha", "diag:ping beta");
        assertThat(items("beta", "diag:health --tags damaged-files")).hasSize(1);
        assertThat(laptop.json(0, "alpha", "diag:modules beta").path("bundles")).isNotEmpty();
        assertThat(items("alpha", "diag:audit --limit 500").toString())
                .containsPattern("The API token script from [0-9.]+ ran content:add");
        assertThat(items("alpha", "diag:audit --verify --all")).hasSize(2);
        laptop.json(0, "alpha", "setting:set bowline.alerts webhook=http://127.0.19.1:1/ -y --wait 300");
        assertThat(laptop.json(9, "alpha", "diag:health --test-alert").path("items"))
                .hasSize(1);
    }

    @Test
    @Order(8)
    void aHostIsUnlinked() throws Exception {
        laptop.on(2, "alpha", "link:unlink", "beta");

        laptop.json(0, "alpha", "link:unlink beta -y");

        assertThat(items("alpha", "host:list")).hasSize(1);
    }

    /** The agents run without {@code system.apply}, so they refuse to reboot the machine. */
    @Test
    @Order(9)
    void aRebootAndARestoreArePlanned() throws Exception {
        laptop.json(5, "beta", "host:reboot --now --dry-run");
        laptop.json(5, "beta", "host:poweroff --dry-run");
        laptop.json(5, "alpha", "host:poweroff --all --dry-run");
        laptop.json(5, "alpha", "host:reboot --all --dry-run");
        assertThat(items("alpha", "site:time")).isNotEmpty();
        laptop.save("alpha.backup", "alpha", "backup:create --this-host");
        assertThat(laptop.json(0, "alpha", "backup:restore --this-host @alpha.backup --dry-run")
                        .path("title")
                        .asString())
                .isEqualTo("Restore alpha on this host");
    }

    @Test
    @Order(10)
    void aPluginIsDeployedWithAKeyStoredOnTheClient() throws Exception {
        String[] deploy = {"deploy", "--key", "acme.key", "-y", System.getProperty("bowline.plugin")};
        assertThat(laptop.on(5, "alpha", deploy).errors()).contains("publisher");
        Path publishers = Files.createDirectories(alpha.base().resolve("etc/publishers"));
        Files.copy(files.resolve("acme.pem"), publishers.resolve("acme.pem"));

        laptop.on(0, "alpha", deploy);

        assertThat(laptop.json(0, "alpha", "update:status").at("/rollout/state").asString())
                .isEqualTo("done");
        assertThat(items("alpha", "update:list")).hasSize(1);
        assertThat(items("alpha", "update:status --history")).hasSize(1);
        laptop.on(4, "alpha", "hello:greet", "nobody");
        laptop.json(0, "alpha", "update:apply --dry-run com.example.hello");
        laptop.json(0, "alpha", "update:apply com.example.hello --dry-run");
        laptop.json(0, "alpha", "update:remove com.example.hello --dry-run");
        laptop.json(0, "alpha", "update:rollback --dry-run");
    }

    @Test
    @Order(11)
    void everyCommandThatPrintsJsonWasValidated() throws Exception {
        // Collect every command listed in the help, including the example plug-in's command.
        List<String> all = Pattern.compile("(?m)(?<=^  )(?!hello:)[a-z-]+:[a-z-]+")
                .matcher(laptop.on(0, "alpha", "help").output())
                .results()
                .map(MatchResult::group)
                .toList();
        // Run a single script on the host, because one remote call per command would take a minute.
        String script = all.stream().map(command -> command + " --help").collect(Collectors.joining("\n"));
        List<String> printing = Stream.of(Shell.run(alpha, script).output().split("Usage: bowline "))
                .filter(Pattern.compile("--output\\s[^-]*json").asPredicate())
                .map(help -> help.strip().split("\\s")[0])
                // These commands print nothing without a Kubernetes cluster.
                .filter(command -> !command.matches("backup:etcd|cluster:(check|recover)|ingress:.*|kubeconfig:.*"))
                .filter(command -> !command.equals("site:apply")) // see SiteSlowIT
                .filter(command -> !command.matches("(app|volume|snapshot):(?!list|packages).*"))
                .toList();

        assertThat(laptop.validated()).as("commands of the tour").containsExactlyInAnyOrderElementsOf(printing);
    }

    @Test
    @Order(12)
    void remoteCommandsCannotUseKarafScriptingOrHostFiles() throws Exception {
        Path written = alpha.base().resolve("written");
        laptop.on(2, "alpha", "host:list > " + written);
        laptop.on(
                2,
                "alpha",
                "shell:cat",
                alpha.base().resolve("etc/bowline.yaml").toString());
        laptop.on(2, "alpha", "content:get", "web.tar", "-o", written.toString());
        laptop.on(2, "alpha", "content:add", alpha.base().resolve("etc").toString());
        String attack = "\\'; echo a > " + written + "; echo '$(echo b > " + written + ")\\";

        laptop.on(0, "alpha", "update:freeze", attack);

        assertThat(alpha.rest().get("/updates").at("/frozen/reason").asString()).isEqualTo(attack);
        laptop.on(0, "alpha", "update:freeze", "//", "\necho c > " + written + " #");
        assertThat(written).doesNotExist();
    }

    @Test
    @Order(13)
    void aChangedCertificateAndAStoppedAgentAreReported() throws Exception {
        Files.writeString(saved("alpha"), Files.readString(saved("alpha")).replace(alpha.url(), beta.url()));

        assertThat(laptop.on(3, "alpha", "host:list").errors()).contains("has changed", "token was not sent");
        beta.stop();
        laptop.on(7, "beta", "host:list");
    }

    /** Runs the command on alpha, and checks that its output matches alpha's response to a GET request for the path. */
    private static JsonNode sameAsRest(String command, String path) throws Exception {
        JsonNode printed = laptop.json(0, "alpha", command);
        assertThat(printed).as(command).isEqualTo(alpha.rest().get(path));
        return printed;
    }

    private static JsonNode items(String host, String line) throws Exception {
        return laptop.json(0, host, line).path("items");
    }

    private static Path saved(String name) {
        return files.resolve("bowline/hosts").resolve(name);
    }
}
