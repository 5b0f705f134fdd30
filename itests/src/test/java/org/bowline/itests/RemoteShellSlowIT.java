package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Two agents are used only through {@code bowline --host}, from a folder that has nothing but the client. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RemoteShellSlowIT {
    @TempDir
    private static Path laptop;

    @AutoClose
    private static Site site;

    private static Agent alpha;
    private static Agent beta;

    @BeforeAll
    static void twoHostsAndAClient() throws IOException {
        site = TestAgents.started("remote-shell", "alpha", "beta");
        alpha = site.agent("alpha");
        beta = site.agent("beta");
        for (String file : List.of("bin/bowline", "lib/bowline/bowline-cli.jar")) {
            Files.createDirectories(laptop.resolve(file).getParent());
            Files.copy(TestAgents.home().resolve(file), laptop.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    @Order(1)
    void loginSavesATokenThatWorksAndPinsTheCertificate() throws Exception {
        assertThat(run(3, "", "--host", "alpha", "link:hosts").errors()).contains("bowline login");
        assertThat(run(3, "wrong", "login", "alpha", alpha.url()).errors()).contains("Sign-in required");
        assertThat(saved("alpha")).doesNotExist();

        String told = run(0, alpha.token(), "login", "alpha", alpha.url()).errors();
        run(0, beta.token(), "login", "beta", beta.url());

        assertThat(told)
                .contains(alpha.rest().get("/certificate").path("sha256").asText());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved("alpha"))))
                .isEqualTo("rw-------");
    }

    @Test
    @Order(2)
    void hostsAreLinkedAndShareAFileOfTheClient() throws Exception {
        String text = "a line of the client's file\n".repeat(20_000);
        Files.writeString(laptop.resolve("notes.txt"), text);

        run(0, on(0, "alpha", "link:token", "--no-format").output(), "--host", "beta", "link:join", "-y");
        on(0, "alpha", "content:add", "notes.txt");
        on(0, "alpha", "content:sync", "--wait", "300");

        assertThat(on(0, "beta", "content:get", "notes.txt").output()).isEqualTo(text);
        on(4, "beta", "content:info", "none.txt");
        on(5, "beta", "content:remove", "notes.txt", "-y");
        assertThat(alpha.rest().get("/audit").toString())
                .contains("The API token script from 127.0.0.1 runs content:add");
    }

    @Test
    @Order(3)
    void settingsAreBackedUpAndRestored() throws Exception {
        on(0, "alpha", "site:config-set", "bowline.tags", "tags=north", "-y");
        Files.writeString(
                laptop.resolve("site.json"), on(0, "alpha", "site:backup").output());
        on(0, "alpha", "site:config-set", "bowline.tags", "tags=south", "-y");

        on(0, "alpha", "site:restore", "site.json", "-y");

        assertThat(on(0, "alpha", "site:config-get", "bowline.tags").output()).contains("north");
    }

    @Test
    @Order(4)
    void neitherKarafsLanguageNorTheHostsFilesCanBeReached() throws Exception {
        Path written = alpha.base().resolve("written");
        on(2, "alpha", "link:hosts > " + written);
        on(2, "alpha", "shell:cat", alpha.base().resolve("etc/bowline.yaml").toString());
        on(2, "alpha", "content:get", "notes.txt", "-o", written.toString());
        on(2, "alpha", "content:add", alpha.base().resolve("etc").toString());
        String attack = "\\'; echo a > " + written + "; echo '$(echo b > " + written + ")\\";

        on(0, "alpha", "update:freeze", attack);

        assertThat(alpha.rest().get("/updates").at("/frozen/reason").asText()).isEqualTo(attack);
        on(0, "alpha", "update:freeze", "//", "\necho c > " + written + " #");
        assertThat(written).doesNotExist();
    }

    @Test
    @Order(5)
    void aViewerAndAnotherCertificateAreRefused() throws Exception {
        String viewer =
                on(0, "alpha", "user:token-add", "look", "--role", "viewer").output();
        assertThat(run(3, viewer, "login", "alpha").errors()).contains("This needs admin");

        Files.writeString(saved("alpha"), Files.readString(saved("alpha")).replace(alpha.url(), beta.url()));

        assertThat(on(3, "alpha", "link:hosts").errors()).contains("another certificate", "did not get the token");
        beta.stop();
        on(7, "beta", "link:hosts");
    }

    private static Path saved(String name) {
        return laptop.resolve("bowline/hosts").resolve(name);
    }

    private static Shell.Outcome on(int exitCode, String host, String... command) throws Exception {
        return run(
                exitCode,
                "",
                Stream.concat(Stream.of("--host", host), Stream.of(command)).toArray(String[]::new));
    }

    private static Shell.Outcome run(int exitCode, String input, String... words) throws Exception {
        ProcessBuilder client = new ProcessBuilder(laptop.resolve("bin/bowline").toString()).directory(laptop.toFile());
        client.command().addAll(List.of(words));
        client.environment().put("XDG_CONFIG_HOME", laptop.toString());
        Shell.Outcome outcome = Shell.run(client, input);
        assertThat(outcome.exitCode())
                .as("%s: %s", List.of(words), outcome.errors())
                .isEqualTo(exitCode);
        return outcome;
    }
}
