package org.bowline.settings.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.bowline.settings.form.FormValues;
import org.bowline.settings.system.SystemDrivers.Reach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests each driver against a Debian file tree in a temporary directory. */
class DriversTest {
    private static final String KEY =
            "ssh-ed25519" + " AAAAC3NzaC1lZDI1NTE5AAAAIBXbwhVbQzvwQ9qLRpnwpFqyJ3Dmv3pTS6DHJq0QVYCh ann";

    @TempDir
    private Path folder;

    private void apply(String pid, Map<String, List<String>> values) throws IOException {
        SystemDrivers system = SystemDrivers.of(true, folder, "debian");
        system.drivers().get(pid).apply(new FormValues(values), false);
    }

    private Path file(String path) {
        return folder.resolve(path.substring(1));
    }

    private void put(String path, String text) throws IOException {
        Files.createDirectories(file(path).getParent());
        Files.writeString(file(path), text);
    }

    @Test
    void timeServersGoToChronyIfInstalledAndOtherwiseToTimesyncd() throws IOException {
        Map<String, List<String>> two = Map.of("servers", List.of("192.0.2.1", "ntp.example"));

        apply("bowline.ntp", two);
        assertThat(file(TimeServers.TIMESYNCD)).hasContent("[Time]\nNTP=192.0.2.1 ntp.example");

        put("/etc/chrony/chrony.conf", "it was installed once");
        apply("bowline.ntp", two);
        assertThat(file(TimeServers.CHRONY)).doesNotExist();

        put(TimeServers.CHRONYD, "");
        apply("bowline.ntp", two);
        assertThat(file(TimeServers.TIMESYNCD)).doesNotExist();
        assertThat(file(TimeServers.CHRONY)).hasContent("server 192.0.2.1 iburst\nserver ntp.example iburst");

        apply("bowline.ntp", Map.of());
        assertThat(file(TimeServers.CHRONY)).doesNotExist();
    }

    @Test
    void writtenFilesAreWorldReadableRegardlessOfTheUmask() throws IOException {
        apply("bowline.ntp", Map.of("servers", List.of("192.0.2.1")));

        Path written = file(TimeServers.TIMESYNCD);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(written)))
                .isEqualTo("rw-r--r--");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(written.getParent())))
                .isEqualTo("rwxr-xr-x");
    }

    @Test
    void resolvConfIsReplacedAndRestored() throws IOException {
        String before = "nameserver 198.51.100.1\nsearch old.example\noptions ndots:2\n";
        put(NameServers.FILE, before);

        apply("bowline.dns", Map.of("servers", List.of("192.0.2.1")));
        apply("bowline.dns", Map.of("servers", List.of("192.0.2.2")));
        assertThat(file(NameServers.FILE))
                .content()
                .endsWith("nameserver 192.0.2.2\nsearch old.example\noptions ndots:2\n")
                .doesNotContain("198.51.100.1");

        apply("bowline.dns", Map.of("searchDomains", List.of("site.example")));
        assertThat(file(NameServers.FILE)).content().contains("search site.example\nnameserver 198.51.100.1\n");

        apply("bowline.dns", Map.of());
        assertThat(file(NameServers.FILE)).hasContent(before);
        assertThat(file(NameServers.BEFORE)).doesNotExist();
    }

    @Test
    void systemdResolvedIsConfiguredWithADropIn() throws IOException {
        Files.createDirectories(file("/etc"));
        Path stub = Path.of("../run/systemd/resolve/stub-resolv.conf");
        Files.createSymbolicLink(file(NameServers.FILE), stub);

        apply("bowline.dns", Map.of("servers", List.of("192.0.2.1")));

        assertThat(file(NameServers.RESOLVED)).hasContent("[Resolve]\nDNS=192.0.2.1");
        assertThat(Files.readSymbolicLink(file(NameServers.FILE))).isEqualTo(stub);
        apply("bowline.dns", Map.of());
        assertThat(file(NameServers.RESOLVED)).doesNotExist();
    }

    @Test
    void theProxyIsConfiguredForShellsAndAptWithAnEncodedPassword() throws IOException {
        apply(
                "bowline.proxy",
                Map.of(
                        "http", List.of("http://proxy.example:3128"),
                        "exceptions", List.of("mirror.example", "192.0.2.0/24"),
                        "user", List.of("site"),
                        "password", List.of("a'b\"$(id) c")));

        String url = "http://site:a%27b%22%24%28id%29%20c@proxy.example:3128";
        assertThat(file(WebProxy.PROFILE))
                .content()
                .contains("export http_proxy='" + url + "' HTTP_PROXY='" + url + "'\n")
                .contains("export no_proxy='mirror.example,192.0.2.0/24,localhost,127.0.0.1,::1'");
        assertThat(file(WebProxy.APT))
                .hasContent("Acquire::http::Proxy \""
                        + url
                        + "\";\n"
                        + "Acquire::http::Proxy::mirror.example \"DIRECT\";\n"
                        + "Acquire::https::Proxy::mirror.example \"DIRECT\";");
        apply("bowline.proxy", Map.of("exceptions", List.of("mirror.example")));
        assertThat(file(WebProxy.PROFILE)).doesNotExist();
        assertThat(file(WebProxy.APT)).doesNotExist();
    }

    @Test
    void certificatesAreAddedAndRemovedWithoutAffectingOthers() throws Exception {
        put(CaCertificates.FOLDER + "own.crt", "the operator's");

        apply(
                "bowline.certificates",
                Map.of("pem", List.of(TestCertificates.fresh() + "\n" + TestCertificates.fresh())));
        apply("bowline.certificates", Map.of("pem", List.of(TestCertificates.fresh())));

        try (var files = Files.list(file(CaCertificates.FOLDER))) {
            assertThat(files).hasSize(2).anyMatch(path -> path.endsWith("own.crt"));
        }
        apply("bowline.certificates", Map.of());
        try (var files = Files.list(file(CaCertificates.FOLDER))) {
            assertThat(files).containsExactly(file(CaCertificates.FOLDER + "own.crt"));
        }
    }

    @Test
    void removedCertificatesAreExplicitlyDisabled() throws Exception {
        put(CaCertificates.LIST, "mozilla/one.crt\n!mozilla/two.crt");
        apply("bowline.certificates", Map.of("pem", List.of(TestCertificates.fresh())));
        String name;
        try (var files = Files.list(file(CaCertificates.FOLDER))) {
            name = files.findFirst().orElseThrow().getFileName().toString();
        }
        Path link = file(CaCertificates.LINKS + name.replace(".crt", ".pem"));
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, Path.of(CaCertificates.FOLDER, name));

        apply("bowline.certificates", Map.of());

        assertThat(file(CaCertificates.TEMPORARY_LIST)).hasContent("mozilla/one.crt\n!mozilla/two.crt\n!" + name);
    }

    @Test
    void keysAreKeptInAMarkedBlockThatMovesWhenTheUserChanges() throws IOException {
        put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\nann:x:0:0::/home/ann:/bin/sh\n");
        put("/root/.ssh/authorized_keys", "ssh-rsa AAAA operator");
        Files.createDirectories(file("/home/ann"));

        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("root")));
        assertThat(file("/root/.ssh/authorized_keys"))
                .content()
                .startsWith("ssh-rsa AAAA operator\n# BEGIN Bowline")
                .contains(KEY);

        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("ann")));
        assertThat(file("/root/.ssh/authorized_keys")).content().doesNotContain(KEY);
        Path anns = file("/home/ann/.ssh/authorized_keys");
        assertThat(anns).content().contains(KEY);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(anns)))
                .isEqualTo("rw-------");

        apply("bowline.ssh-keys", Map.of("user", List.of("root")));
        assertThat(anns).doesNotExist();
        assertThat(file("/root/.ssh/authorized_keys")).hasContent("ssh-rsa AAAA operator");
    }

    @Test
    void existingFilesMayUseAnyEncoding() throws IOException {
        put("/etc/passwd", "");
        Files.writeString(file("/etc/passwd"), "root:x:0:0:Jürgen:/root:/bin/bash\n", StandardCharsets.ISO_8859_1);
        Files.writeString(file(NameServers.FILE), "# Büro\nsearch old.example\n", StandardCharsets.ISO_8859_1);
        Files.createDirectories(file("/root"));

        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("root")));
        apply("bowline.dns", Map.of("servers", List.of("192.0.2.1")));
        apply("bowline.dns", Map.of());

        assertThat(file("/root/.ssh/authorized_keys")).content().contains(KEY);
        assertThat(file(NameServers.FILE)).isRegularFile();
    }

    @Test
    void anotherUsersSymlinkDoesNotPreventRevokingAKey() throws IOException {
        put("/etc/passwd", "ann:x:0:0::/home/ann:/bin/sh\nroot:x:0:0:root:/root:/bin/bash\n");
        put("/dotfiles/authorized_keys", "ssh-rsa AAAA ann\n");
        Files.createDirectories(file("/home/ann"));
        Files.createDirectories(file("/root"));
        Files.createSymbolicLink(file("/home/ann/.ssh"), file("/dotfiles"));

        apply("bowline.ssh-keys", Map.of("keys", List.of("old", KEY), "user", List.of("root")));
        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("root")));

        assertThat(file("/root/.ssh/authorized_keys")).content().contains(KEY).doesNotContain("old");
        assertThat(file("/dotfiles/authorized_keys")).hasContent("ssh-rsa AAAA ann\n");
    }

    @Test
    void aBlockWithoutAnEndMarkerIsLeftUnchanged() throws IOException {
        put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n");
        Files.createDirectories(file("/root"));
        Map<String, List<String>> keys = Map.of("keys", List.of(KEY), "user", List.of("root"));
        apply("bowline.ssh-keys", keys);
        Path file = file("/root/.ssh/authorized_keys");
        String torn = Files.readString(file).replace("# END Bowline\n", "") + "ssh-rsa AAAA own\n";
        Files.writeString(file, torn);

        assertThatThrownBy(() -> apply("bowline.ssh-keys", keys)).hasMessageContaining("\"# END Bowline\" is missing");

        assertThat(file).hasContent(torn);
        Files.writeString(file, torn + "# END Bowline");
        apply("bowline.ssh-keys", Map.of("user", List.of("root")));
        assertThat(file).doesNotExist();
    }

    @Test
    void oneUsersBrokenFileDoesNotPreventRevokingAnothersKey() throws Exception {
        put("/etc/passwd", "eve:x:0:0::/home/eve:/bin/sh\nann:x:0:0::/home/ann:/bin/sh\n");
        Files.createDirectories(file("/home/ann"));
        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("ann")));
        Path anns = file("/home/ann/.ssh/authorized_keys");
        String block = Files.readString(anns);
        put("/home/eve/.ssh/authorized_keys", block.lines().findFirst().orElseThrow() + "\n");
        Map<String, List<String>> eves = Map.of("keys", List.of(KEY), "user", List.of("eve"));

        assertThatThrownBy(() -> apply("bowline.ssh-keys", eves)).hasMessageContaining("missing");
        assertThat(anns).doesNotExist();

        put("/home/ann/.ssh/authorized_keys", block);
        Path pipe = file("/home/eve/.ssh/authorized_keys");
        Files.delete(pipe);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        assertThatThrownBy(() -> apply("bowline.ssh-keys", eves)).hasMessageContaining("not a regular file");
        assertThat(anns).doesNotExist();
    }

    @Test
    void aVeryLargeBlockIsRemoved() throws IOException {
        put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n");
        Files.createDirectories(file("/root"));
        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("root")));
        Path file = file("/root/.ssh/authorized_keys");
        Files.writeString(file, Files.readString(file).replace(KEY, "#\n".repeat(200_000)));

        apply("bowline.ssh-keys", Map.of("user", List.of("root")));

        assertThat(file).doesNotExist();
    }

    @Test
    void aReadOnlyFileStaysReadOnly() throws IOException {
        put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n");
        put("/root/.ssh/authorized_keys", "ssh-rsa AAAA operator\n");
        Path file = file("/root/.ssh/authorized_keys");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));

        apply("bowline.ssh-keys", Map.of("keys", List.of(KEY), "user", List.of("root")));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("r--r--r--");
    }

    @Test
    void aMissingUserOrASymlinkedDirectoryGetsNoKeys() throws IOException {
        put("/etc/passwd", "ann:x:0:0::/home/ann:/bin/sh\n");
        put("/root/.ssh/authorized_keys", "ssh-rsa AAAA operator\n");
        Files.createDirectories(file("/home/ann"));
        Files.createSymbolicLink(file("/home/ann/.ssh"), file("/root/.ssh"));

        for (String user : List.of("ann", "bob")) {
            Map<String, List<String>> keys = Map.of("keys", List.of(KEY), "user", List.of(user));
            assertThatThrownBy(() -> apply("bowline.ssh-keys", keys)).isInstanceOf(IOException.class);
        }
        assertThat(file("/root/.ssh/authorized_keys")).hasContent("ssh-rsa AAAA operator\n");
    }

    @Test
    void commandsRunOnlyOnTheRealRootAndReportTheirLastLineOnFailure() throws IOException {
        String command = "sh -c 'echo first; echo why >&2; exit 3'";

        assertThatThrownBy(() -> new SystemRoot(Path.of("/")).run(command, true))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("failed: why");

        new SystemRoot(Path.of("/")).run("true", true);
        new SystemRoot(folder).run(command, true);
    }

    @Test
    void aMissingProgramIsIgnoredOnlyIfTheSettingIsEmpty() throws IOException {
        SystemRoot root = new SystemRoot(Path.of("/"));

        root.run("no-such-program", false);

        assertThatThrownBy(() -> root.run("no-such-program", true)).hasMessageContaining("failed");
        assertThatThrownBy(() -> root.run("false", false)).hasMessageContaining("failed");
    }

    @Test
    void onlyContentFilesAreAppliedIfEtcIsNotWritable() throws IOException {
        Files.createSymbolicLink(file("/etc"), Path.of("/proc/sys")); // not writable, even for root

        Reach reach = SystemDrivers.of(true, folder, "debian").reach();

        assertThat(reach).isEqualTo(Reach.UNPRIVILEGED);
        assertThat(reach.allows("bowline.ntp")).isFalse();
        assertThat(reach.allows("bowline.files")).isTrue();
    }

    @Test
    void settingsAreAppliedOnlyIfAllowedAndTheSystemIsSupported() throws IOException {
        assertThat(SystemDrivers.of(false, folder, "debian").reach()).isEqualTo(Reach.OFF);
        assertThat(SystemDrivers.of(true, folder, "fedora").reach()).isEqualTo(Reach.UNKNOWN);
        put("/etc/debian_version", "12.5");
        assertThat(SystemDrivers.of(true, folder, "kali").reach()).isEqualTo(Reach.OPEN);
    }
}
