package org.bowline.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.spi.shell.ClusterDetails;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ClusterDetailsTest {
    private final FakeClusters clusters = new FakeClusters();

    @AutoClose
    private TestShell shell;

    @BeforeEach
    void createCluster(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        Map<HostId, NodeRole> nodes = Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE);
        clusters.change(
                new ClusterChange.Create("demo", "roles-only", Optional.empty(), nodes, Map.of()), Actor.SYSTEM);
        clusters.setState(State.RUNNING, NodeState.RUNNING, "");
    }

    private void install(ClusterDetails driver) {
        shell.install(List.of(ClusterStatusCommand.class), clusters, driver);
    }

    private static ClusterDetails reporting(boolean healthy) {
        var version = new ClusterDetails.Column("version", false, Map.of(FakeClusters.ALPHA, "v1.34.3"));
        var pods = new ClusterDetails.Column("pods", true, Map.of());
        return () -> Optional.of(
                new ClusterDetails.Report(List.of("API: up"), List.of(version, pods), Map.of("api", "up"), healthy));
    }

    @Test
    void aDriverAddsLinesAndColumnsToTheOneTable() throws Exception {
        install(reporting(true));

        Ran table = shell.run("", "cluster:status");
        JsonNode json = new ObjectMapper()
                .readTree(shell.run("", "cluster:status", "-o", "json").out());

        assertThat(table.code()).isZero();
        assertThat(table.out())
                .containsSubsequence("API: up\n", "STATE", "VERSION", "PROBLEM\n", "alpha", "v1.34.3")
                .doesNotContain("PODS");
        assertThat(json.at("/cluster/name").asString()).isEqualTo("demo");
        assertThat(json.at("/details/api").asString()).isEqualTo("up");
    }

    @Test
    void aDriverThatIsNotHealthyFailsTheCommandEvenIfAllNodesRun() throws Exception {
        install(reporting(false));

        assertThat(shell.run("", "cluster:status").code()).isEqualTo(9);
    }

    @Test
    void theNodesAreListedEvenIfTheDriverCannotReport() throws Exception {
        install(() -> {
            throw new RefusedException(Refusal.STARTING, "The API is not running yet");
        });

        Ran result = shell.run("", "cluster:status");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.out()).containsSubsequence("The API is not running yet", "HOST", "alpha");
    }

    @Test
    void aClusterThatNoDriverReportsOnIsNotHealthyWhileANodeStarts() throws Exception {
        Map<HostId, NodeRole> nodes =
                Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE, FakeClusters.BETA, NodeRole.WORKER);
        FakeClusters pair = new FakeClusters();
        pair.change(new ClusterChange.Create("demo", "roles-only", Optional.empty(), nodes, Map.of()), Actor.SYSTEM);
        pair.setState(State.RUNNING, NodeState.STARTING, "");
        shell.install(List.of(ClusterStatusCommand.class), pair);

        assertThat(shell.run("", "cluster:status").code()).isEqualTo(9);
    }
}
