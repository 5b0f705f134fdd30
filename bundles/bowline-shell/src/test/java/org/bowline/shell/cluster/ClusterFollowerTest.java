package org.bowline.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.FakeContent;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands wait for a change of the cluster, and which exit code they return. */
class ClusterFollowerTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("cluster");
    private static final Actor LOCAL = new Actor("local", "shell");
    private static final ClusterChange.Create PAIR = new ClusterChange.Create(
            "demo",
            "roles-only",
            Optional.empty(),
            Map.of(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE, FakeClusters.BETA, NodeRole.WORKER),
            Map.of());

    private final FakeClusters clusters = new FakeClusters();
    private final FakePairing pairing = new FakePairing();
    private final FakeContent content = new FakeContent();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, clusters, pairing, content);
        pairing.rows = List.of(
                FakePairing.row(FakeClusters.ALPHA, "alpha", true, true),
                FakePairing.row(FakeClusters.BETA, "beta", false, false),
                FakePairing.row(FakeClusters.GAMMA, "gamma", false, false));
        content.items = List.of(FakeContent.item("etcd.tar", 1, FakeClusters.PROVIDER));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void waitPrintsProgressUntilAllNodesHaveJoined() throws Exception {
        CompletableFuture<Ran> running = create("");
        await().until(() -> !clusters.watchers.isEmpty());

        clusters.setState(State.FORMING, NodeState.JOINING, "etcd starts");
        await().until(() -> !clusters.watchers.isEmpty());
        clusters.setState(State.RUNNING, NodeState.RUNNING, "");

        Ran result = running.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(result.code()).as(result.error()).isZero();
        assertThat(result.error()).contains("  beta running\n").endsWith("demo has 2 nodes.\n");
        assertThat(clusters.watchers).isEmpty();
    }

    @Test
    void aCancelledCreationFails() throws Exception {
        CompletableFuture<Ran> running = create("");
        await().until(() -> !clusters.watchers.isEmpty());

        clusters.completeDeletion();

        assertThat(running.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .code())
                .isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove beta", "replace beta --by gamma", "add --worker gamma", "upgrade etcd.tar"})
    void aChangeFailsIfTheClusterSettlesWithoutIt(String command) throws Exception {
        clusters.change(PAIR, LOCAL);
        CompletableFuture<Ran> running = start("cluster:" + command + " -y");
        await().until(() -> !clusters.watchers.isEmpty());

        clusters.setState(State.RUNNING, NodeState.RUNNING, "");

        Ran result = running.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(result.code()).as(result.error()).isEqualTo(5);
    }

    private CompletableFuture<Ran> create(String options) {
        return start("cluster:create demo --control-plane alpha --worker beta --provider roles-only -y" + options);
    }

    private CompletableFuture<Ran> start(String line) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return shell.run("", line.split(" "));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void waitExitsWith8OnTimeout() throws Exception {
        Ran result = create(" --wait 1").get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);

        assertThat(result.code()).isEqualTo(8);
        assertThat(result.error()).endsWith("cluster:status.\n");
        clusters.completeDeletion();
        assertThat(shell.run("", "cluster:status", "--wait", "5").error()).contains("its hosts are Ready");
    }

    @Test
    void anUnreachableHostIsNotReportedAsReady() throws Exception {
        HostRow beta = FakePairing.row(FakeClusters.BETA, "beta", false, false);
        pairing.rows = List.of(pairing.rows.get(0), FakePairing.deleting(beta));

        Ran result = shell.run("", "cluster:status", "--wait", "5");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.error()).contains("yet: beta.").doesNotContain("are Ready");
    }
}
