package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.base.yaml.YamlException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BowlineYamlTest {
    private static final String HASH =
            "$argon2id$v=19$m=19456,t=2,p=1$c29tZXNhbHQ" + "$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4";

    private static HostConfig read(String text) {
        return parse(text).read();
    }

    private static BowlineYaml parse(String text) {
        return new BowlineYaml(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "# nothing\n", "---\n", "~"})
    void anEmptyFileMeansDefaults(String text) {
        HostConfig config = read(text);

        assertThat(config.deploymentMode()).isEqualTo(DeploymentMode.AGENT);
        assertThat(config.multiNode()).isFalse();
        assertThat(config.installationMode()).isNotEqualTo("airgap");
        assertThat(config.ports()).isEqualTo(new HostConfig.Ports(5080, 5081, 5082, 5022));
        assertThat(config.bind()).isEqualTo("0.0.0.0");
        assertThat(config.quota()).isZero();
        assertThat(config.admin()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stylus: {enableMultiNode: true}",
                "enableMultiNode: true",
                "stylus.enableMultiNode: true",
                "stylus:\n  enableMultiNode: 'True'\n",
                "stylus:\n  enableMultiNode: true\n",
                "stylus.enableMultiNode: TRUE",
                "enableMultiNode: true\nstylus: {enableMultiNode: true}",
                "stylus.enableMultiNode: true\nenableMultiNode: true",
                "stylus:\n  installationMode: airgap\n  enableMultiNode: true\n"
            })
    void acceptsAllSpellingsOfMultiNode(String text) {
        assertThat(read(text).multiNode()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "installationMode: airgap",
                "enableMultiNode: false",
                "stylus.enableMultiNode: 'False'",
                "enableMultiNode:",
                "enableMultinode: true"
            })
    void multiNodeIsOffUnlessItIsSet(String text) {
        assertThat(read(text).multiNode()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stylus: {installationMode: airgap}",
                "stylus:\n  installationMode: airgap\n",
                "stylus.installationMode: airgap",
                "stylus.installationMode: 'AirGap'",
                "installationMode: airgap",
                "stylus: {managementMode: local}",
                "stylus:\n  managementMode: local\n",
                "managementMode: local",
                "stylus.managementMode: Local",
                "managementMode: local\ninstallationMode: airgap",
                "stylus.installationMode: airgap\nmanagementMode: local",
                "stylus:\n  installationMode: airgap\n  managementMode: local\n"
            })
    void acceptsAllSpellingsOfAirgap(String text) {
        assertThat(read(text).installationMode()).isEqualTo("airgap");
    }

    @Test
    void otherInstallationModesAreKeptAsTheyAre() {
        assertThat(read("managementMode: central").installationMode()).isEqualTo("central");
        assertThat(read("stylus:\n  installationMode: Connected\n").installationMode())
                .isEqualTo("connected");
    }

    @Test
    void usesTheDefaultWorkloadMarkersUnlessOverridden() {
        assertThat(read("").workloadMarkers())
                .isEqualTo(WorkloadDetector.DEFAULT_MARKERS)
                .isNotEmpty();
        assertThat(read("workloadMarkers:").workloadMarkers()).isEmpty();
        assertThat(read("workloadMarkers: []").workloadMarkers()).isEmpty();
        assertThat(read("workloadMarkers: [/opt/cluster/node, /b]").workloadMarkers())
                .containsExactly(Path.of("/opt/cluster/node"), Path.of("/b"));
    }

    @Test
    void manageHostTurnsOnSystemApplyUnlessTheFileDisablesIt() {
        byte[] disabled = "system: {apply: false}".getBytes(StandardCharsets.UTF_8);

        assertThat(read("").system().apply()).isFalse();
        assertThat(new BowlineYaml(new byte[0], true).read().system().apply()).isTrue();
        assertThat(new BowlineYaml(disabled, true).read().system().apply()).isFalse();
    }

    @Test
    void readsAFullConfiguration() {
        HostConfig config = read("""
                        name: edge-1
                        deploymentMode: appliance
                        osRelease: /opt/os-release
                        addresses: [192.0.2.10, "2001:db8::1"]
                        hostNames: edge-1.example
                        bind: 192.0.2.10
                        ports: {ui: 1, registry: 2, tls: 3, ssh: 4}
                        transport: tls
                        admin: {name: admin, passwordHash: "%s"}
                        apiTokens:
                          - {name: demo, role: pull, sha256: "%s"}
                        store: {quota: 100GiB}
                        system: {apply: true, root: /mnt/image}
                        """.formatted(HASH, "AB".repeat(32)));

        assertThat(config.name()).contains("edge-1");
        assertThat(config.deploymentMode()).isEqualTo(DeploymentMode.APPLIANCE);
        assertThat(config.osRelease()).isEqualTo("/opt/os-release");
        assertThat(config.addresses()).containsExactly("192.0.2.10", "2001:db8:0:0:0:0:0:1");
        assertThat(config.hostNames()).containsExactly("edge-1.example");
        assertThat(config.ports()).isEqualTo(new HostConfig.Ports(1, 2, 3, 4));
        assertThat(config.quota()).isEqualTo(100L << 30);
        assertThat(config.system()).isEqualTo(new HostConfig.OperatingSystem(true, "/mnt/image"));
        assertThat(config.tokens()).containsExactly(new HostConfig.ApiToken("demo", "pull", "ab".repeat(32)));
        assertThat(config.toString()).doesNotContain("argon2id").doesNotContain("abab");
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "1 KiB, 1024", "2MiB, 2097152", "1TiB, 1099511627776"})
    void quotaTakesBytesOrSizes(String text, long bytes) {
        assertThat(read("store: {quota: " + text + "}").quota()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: [a, b] | name",
                "deploymentMode: vm | deploymentMode",
                "stylus: {enableMultiNode: yes please} | stylus.enableMultiNode",
                "ports: {ui: 0} | ports.ui",
                "ports: {tls: 65536} | ports.tls",
                "ports: {tls: 5080} | 5080 is assigned to two listeners",
                "bind: localhost | bind",
                "bind: cafe | bind",
                "bind: '.:' | bind",
                "addresses: [edge-1.example] | addresses",
                "addresses: [0.0.0.0] | addresses",
                "addresses: [224.0.0.1] | addresses",
                "addresses: [{ip: 192.0.2.1}] | addresses",
                "hostNames: ['a b'] | hostNames",
                "transport: udp | transport",
                "transports: [ssh] | transports",
                "transports: [tls, udp] | transports",
                "{transports: [tls], transport: ssh} | transport",
                "discovery: perhaps | discovery",
                "stylus: {enableMultiNode: [true]} | stylus.enableMultiNode",
                "enableMultiNode: 1 | enableMultiNode",
                "stylus.enableMultiNode: true\\nenableMultiNode: false | contradicts",
                "stylus.managementMode: local\\ninstallationMode: connected | contradicts",
                "stylus.managementMode: local\\nstylus: {managementMode: x} | defined twice",
                "workloadMarkers: etc/kubernetes | workloadMarkers",
                "workloadMarkers: [/a, kubelet.conf] | workloadMarkers",
                "workloadMarkers: [/] | workloadMarkers",
                "workloadMarkers: [''] | workloadMarkers",
                "store: {quota: 10GB} | store.quota",
                "system: {apply: maybe} | system.apply",
                "system: {root: image} | system.root",
                "store: {quota: 0} | store.quota",
                "store: {quota: 99999999999TiB} | store.quota",
                "admin: {name: admin} | admin.passwordHash",
                "admin: {name: admin, passwordHash: hunter2} | admin.passwordHash",
                "apiTokens: [{name: t, role: root, sha256: x}] | role",
                "apiTokens: [{name: t, role: admin, sha256: hunter2}] | sha256",
                "apiTokens: [t] | apiTokens",
                "name: a\\nname: b | name is defined twice",
                "stylus: {managementMode: local, installationMode: x} | contradicts",
                "just text | expected lines",
                "a: {b: {c: {d: {e: {f: 1}}}}} | nested too deeply",
                "name: \"open | invalid YAML",
            })
    void anInvalidValueIsReportedWithoutRevealingIt(String text, String named) {
        assertThatThrownBy(() -> read(text.replace("\\n", "\n")))
                .isInstanceOf(YamlException.class)
                .hasMessageContaining(named)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aHashThatNoPasswordCanMatchIsRefused() {
        String admin = "admin: {name: admin, passwordHash: %s}";
        String tooLarge = '"' + HASH.replace("m=19456", "m=131072") + '"';

        for (String hash : List.of(HASH, tooLarge)) { // an unquoted hash ends at the first comma
            assertThatThrownBy(() -> read(admin.formatted(hash)))
                    .isInstanceOf(YamlException.class)
                    .hasMessageStartingWith("line 1: admin.passwordHash")
                    .hasMessageNotContaining("nf65");
        }
    }

    @Test
    void aMalformedKeyIsNotShownInWarnings() {
        BowlineYaml yaml = parse("{hash: " + HASH + "}");

        yaml.read();

        assertThat(yaml.warnings())
                .containsExactly("line 1: unknown key hash", "line 1: unknown key", "line 1: unknown key");
    }

    @Test
    void circularAliasesAreRefused() {
        assertThatThrownBy(() -> read("stylus: &a {b: *a}")).isInstanceOf(YamlException.class);
    }

    @Test
    void unknownKeysAreReportedWithTheirLineNumbers() {
        BowlineYaml yaml = parse("name: edge-1\nport: 1\nstylus:\n  enableMultinode: true\n");

        yaml.read();

        assertThat(yaml.warnings())
                .isEqualTo(List.of("line 2: unknown key port", "line 4: unknown key stylus.enableMultinode"));
    }

    @Test
    void theRedactedFileShowsOnlyValuesThatCannotBeSecret() {
        String text = """
        ports: {ui: 5180} # hunter2
        addresses: [192.0.2.1, 192.0.2.2]
        later:
          key: >
            hunter2
        admin: {passwordHash: $a,t=hunter2}
        apiTokens: [{name: ci, sha256: hunter2}]
        """;

        assertThat(parse(text).redacted().lines())
                .containsExactly(
                        "ports.ui: 5180",
                        "addresses: 192.0.2.1, 192.0.2.2",
                        "later.key: (hidden)",
                        "admin.passwordHash: (hidden)",
                        "apiTokens: (hidden)");
    }
}
