package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.base.application.SiteManifest;
import org.bowline.cli.ExitCode;
import org.bowline.cli.release.Offline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers site files and receipts without charts. {@code SitePackageLongIT} uses Helm and a Kubernetes bundle. */
class PackSiteTest {
    private static final String SETTINGS = "settings: {bowline.ingress: {domain: ship.internal}}";

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    private int offline(String line) {
        log.reset();
        PrintStream stream = new PrintStream(log, true, UTF_8);
        return Offline.run(List.of(line.split(" ")), stream, stream, (words, out) -> ExitCode.NO_AGENT)
                .orElseThrow();
    }

    /** The body begins in line 3. */
    private int pack(String body, String options) throws IOException {
        Path file = Files.writeString(directory.resolve("site.yaml"), "name: ferry\nversion: 2\n" + body);
        return offline("pack " + file + " -o " + directory.resolve("site.tar") + options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            line 3: setings: unknown key                   | setings: {}
            line 5: settings.bowline.ingress.domian        | settings:\\n  bowline.ingress:\\n    domian: a
            line 4: releases.0                             | releases:\\n  - missing.release
            line 4: settings.bowline.alerts.token          | settings:\\n  bowline.alerts: {token: hunter2}
            line 4: settings.bowline.alerts.token          | variables: {t: {default: ''}}\\nsettings: {bowline.alerts: {token: '${t}'}}
            line 4: settings.bowline.proxy.http            | settings:\\n  bowline.proxy: {http: 'http://me:hunter2/x@proxy'}
            line 4: settings.bowline.alerts.webhook        | settings:\\n  bowline.alerts: {webhook: 'https://me@a.example:hunter2#/@b'}
            line 3: variables.u.default                    | variables: {u: {default: 'a://:hunter2@b', example: b}}\\nbackup: {host: '${u}'}
            line 5: a value that starts with !             | settings:\\n  bowline.proxy:\\n    password: !hunter2
            line 4: settings.bowline.proxy: a key has no   | settings:\\n  bowline.proxy: {password: a,hunter2}
            line 4: a key has no value                     | settings:\\n  bowline.proxy: {user: a,hunter2, password: a,hunter2}
            line 3: backup.hots: unknown key               | backup: {directory: "/😀", hots: }
            line 3: backup.host: the variable              | backup: {host: '${typo}'}
            line 3                                         | version: 3
            line 3: settings.bowline.files.folder          | settings: {bowline.files: {folder: relative}}
            line 3: settings.bowline.dns.servers           | settings: {bowline.dns: {servers: [192.0.2.1, dns]}}
            line 3: settings.bowline.ingress.domain        | settings: {bowline.ingress: {domain: '${d}'}}\\nvariables: {d: {default: Ship}}
            line 3: settings.bowline.alerts.command        | settings: {bowline.alerts: {command: mail}}
            line 3: settings.bowline.snapshots.excluded    | settings: {bowline.snapshots: {excluded: a/b}}
            line 3: backup.keep                            | backup: {keep: '${n}'}\\nvariables: {n: {type: number, default: 0}}
            line 3: backup.keep: remove the leading zero   | backup: {keep: 010}
            line 3: settings.com.example.x.country: write  | settings: {com.example.x: {country: NO}}
            line 3: kubernetes.parameters.virtual-ip: the  | kubernetes: {bundle: b, controlPlane: 1, parameters: {virtual-ip: 'a://u:hunter2@h'}}
            line 3: variables.n.default: remove the        | variables: {n: {type: number, default: 0640}}\\nbackup: {keep: '${n}'}
            line 3: backup.publicKeys                      | backup: {publicKeys: '${k}'}\\nvariables: {k: {default: nonsense}}
            line 3: kubernetes.parameters: The virtual IP  | kubernetes: {bundle: b, controlPlane: 1, parameters: {virtual-ip: banana}}
            line 3: kubernetes.parameters: pod-range       | kubernetes: {bundle: b, controlPlane: 1, parameters: {pod-range: x}}
            """)
    void anErrorNamesItsLineAndNothingIsWritten(String expected, String body) throws IOException {
        assertThat(pack(body.replace("\\n", "\n"), "")).isEqualTo(ExitCode.PRECONDITION);

        assertThat(log.toString(UTF_8)).contains(expected).doesNotContain("hunter2");
        assertThat(directory.toFile().list()).containsExactly("site.yaml");
    }

    @Test
    void aValueIsNotCheckedIfOnlyTheSiteKnowsItsVariable() throws IOException {
        assertThat(pack("""
                        variables: {domain: {}, key: {}, disk: {default: ''}, keep: {default: '3'}}
                        settings: {bowline.ingress: {domain: '${domain}'}, bowline.proxy: {user: kim}}
                        backup: {host: edge-1, directory: '${disk}', publicKeys: '${key}', keep: '${keep}'}
                        """, "")).as("%s", log).isZero();
    }

    @Test
    void aTextThatLooksLikeANumberOrABooleanKeepsItsSpelling() throws IOException {
        assertThat(pack("""
                        variables: {release: {default: 1.10}}
                        settings:
                          bowline.files: {mode: 0640}
                          bowline.tags: {tags: [no, 007, 7, '${release}']}
                        """, "")).as("%s", log).isZero();

        assertThat(packedDefinition()).contains("\"1.10\"", "\"0640\"", "[\"no\",\"007\",7,");
    }

    @Test
    void aBooleanOrANumberCanBeWrittenInAnyWayThatYamlAllows() throws IOException {
        assertThat(pack("""
                        variables: {dns: {type: boolean, default: False}}
                        settings:
                          bowline.ingress: {enabled: yes, dns: '${dns}'}
                          bowline.transfer: {mibPerSecond: 0x10}
                          com.example.hello: {loud: TRUE}
                        """, "")).as("%s", log).isZero();

        assertThat(packedDefinition()).contains("\"enabled\":true", "\"mibPerSecond\":16", "\"loud\":true");
    }

    @Test
    void aTimeoutCanComeFromAVariableWithoutAType() throws IOException {
        pack("""
                variables: {timeout: {default: 600}}
                applications: [{name: shop, package: missing.tar, timeoutSeconds: '${timeout}'}]
                """, "");

        assertThat(log.toString(UTF_8)).contains("missing.tar").doesNotContain("timeoutSeconds");
    }

    private String packedDefinition() throws IOException {
        return SiteManifest.of(new PackageFile(directory.resolve("site.tar")).describe(new PrintStream(log)))
                .definition();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://[fd00::1]:8443/hook/a@b", "https://a.example:8443?to=ops@b.example"})
    void aUrlWithAPortAndAnAtSignHasNoPassword(String url) throws IOException {
        assertThat(pack("settings: {bowline.alerts: {webhook: '" + url + "'}}", ""))
                .as("%s", log)
                .isZero();
    }

    @Test
    void valuesThatTheSiteWouldRefuseAsTooDeepAreRefusedBeforeTheTrip() throws IOException {
        String values = "{a: ".repeat(65) + "1" + "}".repeat(65);

        assertThat(pack("applications: [{name: shop, package: shop.tar, values: " + values + "}]", ""))
                .isEqualTo(ExitCode.PRECONDITION);
        assertThat(log.toString(UTF_8)).contains("line 3", "64 levels");
    }

    @Test
    void aVersionThatASiteHasAppliedIsRefused() throws IOException {
        Path applied = new TestReceipt("aurora").withApplied(2).write(directory.resolve("a"));
        Path behind = new TestReceipt("boreas").withApplied(1).write(directory.resolve("b"));

        assertThat(pack(SETTINGS, " --have " + applied + " --have " + behind)).isEqualTo(ExitCode.PRECONDITION);
        assertThat(log.toString(UTF_8)).contains("line 2", "aurora").doesNotContain("boreas");

        assertThat(pack(SETTINGS, " --have " + behind)).as("%s", log).isZero();
        assertThat(offline("show " + directory.resolve("site.tar"))).isZero();
        assertThat(log.toString(UTF_8)).contains("ferry", "boreas");
    }

    @Test
    void aReceiptShowsANodeThatHasNotBeenUpgraded() throws IOException {
        Path behind = new TestReceipt("aurora")
                .withKubernetes("1.34.3")
                .withOutdatedNode("Kubernetes 1.33.7")
                .write(directory.resolve("a"));

        offline("show " + behind);
        assertThat(log.toString(UTF_8)).contains("edge-1: healthy, Bowline 0.1.0, still runs Kubernetes 1.33.7");
        offline("show " + behind + " " + new TestReceipt("boreas").write(directory.resolve("b")));
        assertThat(log.toString(UTF_8)).contains("1.34.3 (1 outdated)");
    }

    @Test
    void theFleetTableNamesTheFilesOfSitesWithTheSameName() throws IOException {
        Path first = new TestReceipt("ferry").write(directory.resolve("aurora.receipt"));
        Path second = new TestReceipt("ferry").write(directory.resolve("boreas.receipt"));

        assertThat(offline("show " + first + " " + second)).isZero();

        assertThat(log.toString(UTF_8)).contains("ferry (" + first + ")", "ferry (" + second + ")");
    }

    @Test
    void theFleetTableHasEachValidReceiptAndNamesTheOthers() throws IOException {
        Path second = new TestReceipt("boreas").write(directory.resolve("b"));
        Path first = new TestReceipt("aurora")
                .withApplied(2)
                .withKubernetes("1.34.3")
                .write(directory.resolve("a"));
        String text = Files.readString(first);
        Path edited = Files.writeString(directory.resolve("edited"), text.replace("\"down\"", "\"healthy\""));
        Path truncated = Files.writeString(directory.resolve("truncated"), text.substring(0, text.length() / 2));

        assertThat(offline("show %s %s %s %s".formatted(second, edited, truncated, first)))
                .isEqualTo(ExitCode.PRECONDITION);

        List<String> lines = log.toString(UTF_8).lines().toList();
        assertThat(lines.get(1)).contains("aurora", "ferry 2", "completed", "1.34.3", "3 h ago", "shop 1.0.0 (down)");
        assertThat(lines.get(2)).startsWith("boreas");
        assertThat(log.toString(UTF_8))
                .contains(edited.toString(), truncated.toString())
                .containsOnlyOnce("aurora");
    }
}
