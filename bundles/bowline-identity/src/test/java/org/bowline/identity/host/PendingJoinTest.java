package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.JoinConfig;
import org.bowline.identity.AgentFolders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingJoinTest {
    private static final JoinConfig JOIN = new JoinConfig(
            "rack-7",
            "-5ecret_5ecret-5ecret0",
            List.of(
                    new JoinConfig.Leader(new Endpoint("tls", "192.0.2.10", 5082), new HostId("a".repeat(26))),
                    new JoinConfig.Leader(
                            new Endpoint("tls", "2001:db8:0:0:0:0:0:1", 7000), new HostId("2".repeat(26)))));

    @TempDir
    private Path base;

    private Path file() {
        return base.resolve("bowline.yaml");
    }

    private ConfiguredHost start(String yaml) throws IOException {
        Files.writeString(file(), yaml);
        return new ConfiguredHost(new AgentFolders(base, base, base.resolve("data")), "0.1.0");
    }

    @Test
    void joiningRemovesOnlyTheSecretFromTheFile() throws IOException {
        String yaml = "# Büro\n" + JOIN.yaml() + "name: edge-1\n";
        ConfiguredHost host = start(yaml);
        assertThat(host.join()).contains(JOIN);

        host.markJoined();

        assertThat(host.join()).isEmpty();
        assertThat(Files.readString(file())).isEqualTo(yaml.replace(JOIN.secret(), "removed-after-the-link"));
        assertThat(start(Files.readString(file())).join()).isEmpty();
    }

    @Test
    void aUsedTokenIsIgnoredButANewOneIsAccepted() throws IOException {
        start(JOIN.yaml()).markJoined();

        assertThat(start(JOIN.yaml()).join()).isEmpty();
        assertThat(Files.readString(file())).doesNotContain(JOIN.secret());
        assertThat(start(JOIN.yaml().replace("5ecret0", "5ecret1")).join()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "5ecret0, 5ecret, line 2: join.token",
        "192.0.2.10, edge-1.example, line 4: address",
        "7000, 0, line 5: port",
        "aaaaaaaaaaaaaaaaaaaaaaaaaa, aaa, line 4: pin",
        "leaders:, leader:, join.leaders"
    })
    void errorsDoNotRevealTheSecret(String right, String wrong, String message) {
        assertThatThrownBy(() -> start(JOIN.yaml().replace(right, wrong)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("5ecret");
    }
}
