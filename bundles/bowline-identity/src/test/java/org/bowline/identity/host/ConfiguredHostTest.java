package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.identity.AgentFolders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfiguredHostTest {
    @TempDir
    private Path base;

    private ConfiguredHost hostWith(String yaml) throws Exception {
        Files.writeString(base.resolve("bowline.yaml"), yaml);
        return new ConfiguredHost(new AgentFolders(base, base, base.resolve("data")), "0.1.0");
    }

    @Test
    void readsTheConfiguredOsReleaseFile() throws Exception {
        Path os = base.resolve("os-release");
        Files.writeString(os, "# which\nNAME=\"Some OS\"\nID=rhel\nVERSION_ID=\"9.4\"\n");

        HostFacts facts = hostWith("osRelease: " + os).facts();

        assertThat(facts.osId()).isEqualTo("rhel");
        assertThat(facts.osVersionId()).isEqualTo("9.4");
    }

    @Test
    void invalidUtf8IsRefusedWithTheLineNumber() throws Exception {
        Files.writeString(base.resolve("bowline.yaml"), "# edge\nname: Büro\n", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> new ConfiguredHost(new AgentFolders(base, base, base.resolve("data")), "0.1.0"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("etc/bowline.yaml line 2: invalid UTF-8");
    }

    @Test
    void aMachineWithoutOsReleaseStillStarts() throws Exception {
        HostFacts facts = hostWith("osRelease: " + base.resolve("none")).facts();

        assertThat(facts.osId()).isEqualTo("linux");
        assertThat(facts.osVersionId()).isEmpty();
    }

    @Test
    void advertisesTheConfiguredAddresses() throws Exception {
        HostFacts facts = hostWith("addresses: [192.0.2.7]\nports: {tls: 7000}").facts();

        assertThat(facts.endpoints()).containsExactly(new Endpoint("tls", "192.0.2.7", 7000));
    }

    @Test
    void advertisesASpecificBindAddress() throws Exception {
        HostFacts facts = hostWith("bind: 127.0.0.1").facts();

        assertThat(facts.endpoints()).containsExactly(new Endpoint("tls", "127.0.0.1", 5082));
    }

    @Test
    void advertisesTheMachinesAddressesByDefault() throws Exception {
        assertThat(hostWith("").facts().endpoints()).isNotEmpty();
    }

    @Test
    void offersOnlyTlsByDefault() throws Exception {
        ConfiguredHost host = hostWith("addresses: [192.0.2.7]");

        assertThat(host.facts().endpoints()).containsExactly(new Endpoint("tls", "192.0.2.7", 5082));
        assertThatIllegalArgumentException().isThrownBy(() -> host.prefer("ssh"));
    }

    @Test
    void thePreferredTransportComesFirstEvenAfterARestart() throws Exception {
        String file = "transport: ssh\naddresses: [192.0.2.7, 192.0.2.8]";
        ConfiguredHost host = hostWith(file);
        assertThat(host.transports()).containsExactly("ssh", "tls");

        host.prefer("tls");

        assertThat(host.facts().endpoints())
                .extracting(Endpoint::transport)
                .containsExactly("tls", "ssh", "tls", "ssh");
        assertThat(hostWith(file).transports()).containsExactly("tls", "ssh");
    }

    @Test
    void aPreferenceForADisabledTransportIsIgnored() throws Exception {
        hostWith("transports: [tls, ssh]").prefer("ssh");

        assertThat(hostWith("transports: [tls]").transports()).containsExactly("tls");
    }

    @Test
    void defaultsToTheMachinesHostName() throws Exception {
        assertThat(hostWith("").facts().name()).isNotBlank();
        assertThat(hostWith("name: edge-1").facts().name()).isEqualTo("edge-1");
    }

    @Test
    void aRenameOverridesTheFileUntilItIsCleared() throws Exception {
        ConfiguredHost host = hostWith("name: edge-1");

        host.rename("Tor Süd");

        assertThat(host.facts().name()).isEqualTo("Tor Süd");
        assertThat(hostWith("name: edge-2").facts().name()).isEqualTo("Tor Süd");
        host.rename("");
        assertThat(host.facts().name()).isEqualTo("edge-1");
        assertThat(hostWith("name: edge-2").facts().name()).isEqualTo("edge-2");
    }

    @Test
    void rejectsInvalidHostNames() throws Exception {
        ConfiguredHost host = hostWith("name: edge-1");

        for (String wrong : List.of(" ", "a\nb", "x".repeat(254))) {
            assertThatIllegalArgumentException().isThrownBy(() -> host.rename(wrong));
        }
        assertThat(host.facts().name()).isEqualTo("edge-1");
    }

    @Test
    void detectsWhenAClusterWorkloadAppearsAndDisappears() throws Exception {
        Path marker = base.resolve("node.conf");
        ConfiguredHost host = hostWith("workloadMarkers: [" + base + "/none, " + marker + "]");
        assertThat(host.facts().workload()).isEmpty();

        Files.createFile(marker);
        assertThat(host.facts().workload()).isEqualTo(marker.toString());

        Files.delete(marker);
        assertThat(host.facts().workload()).isEmpty();
    }

    @Test
    void anEmptyMarkerListDisablesWorkloadDetection() throws Exception {
        assertThat(hostWith("workloadMarkers: []").facts().workload()).isEmpty();
    }

    @Test
    void everyStartHasANewBootId() throws Exception {
        assertThat(hostWith("").bootId()).isNotEqualTo(hostWith("").bootId());
    }

    @Test
    void givesEachModuleItsSettings() {
        HostConfig description = new BowlineYaml("""
                                bind: 127.0.0.1
                                hostNames: [a.example]
                                store: {quota: 1KiB}
                                ports: {ui: 8000, tls: 8002}
                                transports: [tls, ssh]
                                discovery: false
                                apiTokens: [{name: demo, role: viewer, sha256: "%s"}]
                                """.formatted("0".repeat(64)).getBytes(StandardCharsets.UTF_8)).read();

        var pids = new ConfigurationPublisher(description, "/run/shell.sock").byPid;

        assertThat(pids.get("bowline.transport.tls"))
                .containsEntry("port", 8002)
                .containsEntry("bind", "127.0.0.1");
        assertThat(pids.get("bowline.transport.ssh"))
                .containsEntry("port", 5022)
                .containsEntry("bind", "127.0.0.1");
        assertThat(pids.get("bowline.discovery")).containsEntry("enabled", false);
        assertThat(pids.get("bowline.content")).containsEntry("quota.bytes", 1024L);
        assertThat(pids.get("bowline.settings")).containsEntry("apply", false).containsEntry("root", "/");
        assertThat(pids.get("bowline.shell")).containsEntry("socket", "/run/shell.sock");
        assertThat(pids.get("bowline.rest"))
                .containsEntry("port", 8000)
                .containsEntry("hostNames", new String[] {"a.example"})
                .containsEntry("apiTokens", new String[] {"demo viewer " + "0".repeat(64)})
                .containsEntry("adminName", "");
    }
}
