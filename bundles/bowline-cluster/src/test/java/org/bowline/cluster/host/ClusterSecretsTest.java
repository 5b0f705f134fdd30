package org.bowline.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.channel.Frames;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the handling of untrusted requests, responses and role reports from other hosts. */
class ClusterSecretsTest {
    private static final String ID = "edge";

    @TempDir
    Path folder;

    private final TestIdentity self = new TestIdentity();
    private final HostId node = new TestIdentity().id();
    private final MemoryGroup group =
            new MemoryGroup(new MemoryGroup.World(), new Member(self.id(), self.key(), TestHost.linkableFacts("a"), 0));
    private final ClusterSlices slices = new ClusterSlices(group);
    private Cluster cluster;

    @BeforeEach
    void cluster() throws IOException {
        cluster = new Cluster(
                ID,
                "edge",
                new Cluster.Provider("web", null, "Web", Map.of()),
                self.id(),
                Cluster.Phase.RUNNING,
                secrets(new byte[0]).create(ID),
                Instant.EPOCH,
                List.of(new Cluster.Node(
                        node, 1, NodeRole.WORKER, false, Cluster.Stage.JOINED, "", 0, "node", 0, false)),
                UpgradeProgress.NONE,
                Map.of());
        group.commit(Commit.of(Actor.SYSTEM, slices.put(cluster)));
    }

    /** Returns an instance whose peers all send the given response. */
    private ClusterSecrets secrets(byte[] response) {
        return new ClusterSecrets(folder, slices, ScriptedChannel.peers(response));
    }

    private static byte[] frame(String text) {
        return Frames.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void aHostThatIsNotANodeIsRejectedBeforeItsRequestIsRead() {
        InputStream request = new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("read");
            }
        };

        assertThatThrownBy(() -> secrets(new byte[0]).serve(new ScriptedChannel(self.id(), request)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("not a cluster node");
    }

    @Test
    void survivesFuzzedRequests() throws IOException {
        ClusterSecrets secrets = secrets(new byte[0]);

        Fuzz.feed(
                request -> {
                    secrets.serve(new ScriptedChannel(node, new ByteArrayInputStream(request)));
                    return null;
                },
                frame("SECRET \"" + ID + "\""));
    }

    @Test
    void neverAcceptsAWrongSecretFromAFuzzedResponse() throws IOException {
        String right = secrets(new byte[0]).get(cluster, host -> true).secret().orElseThrow();
        byte[] valid = frame("R\"" + right + "\"");
        assertThat(secrets(valid).fetch(node, cluster)).contains(right);

        Fuzz.feed(
                response -> {
                    Optional<String> received = secrets(response).fetch(node, cluster);
                    assertThat(received.orElse(right)).isEqualTo(right);
                    return null;
                },
                valid);
    }

    @Test
    void survivesFuzzedRoleReports() {
        byte[] report = new RoleReport(
                        ID,
                        7,
                        RoleState.running(Map.of("address", "192.0.2.1")),
                        0,
                        0,
                        false,
                        true,
                        SecretReport.of(cluster, SecretReport.Secret.HELD, "Restarting"))
                .bytes();

        Fuzz.feed(
                json -> RoleReport.of(new PresenceReport("boot", Map.of(RoleReport.KEY, json), Duration.ZERO, true)),
                report,
                "{\"cluster\":\"edge\",\"left\":1,\"role\":null}".getBytes(StandardCharsets.UTF_8));
    }
}
