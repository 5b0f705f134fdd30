package org.bowline.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.FakeClusters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands wait for a change of the cluster, and which exit code they return. */
class ClusterFollowerTest extends ClusterShellScenario {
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
    void theChecksOfAJoiningNodeAreShownOnlyIfItIsSlowOrFails() throws Exception {
        clusters.change(PAIR, LOCAL);
        clusters.setState(State.FORMING, NodeState.JOINING, "etcd has no quorum");

        assertThat(shell.run("", "cluster:status", "--wait", "1").error()).contains("  beta joining\n");
        assertThat(ClusterFollower.showsReason(NodeState.JOINING, Duration.ofMinutes(3)))
                .isTrue();
        assertThat(ClusterFollower.showsReason(NodeState.FAILED, Duration.ZERO)).isTrue();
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

    @Test
    void aCreationFailsIfOneOfItsNodesIsRemoved() throws Exception {
        CompletableFuture<Ran> running = create("");
        await().until(() -> !clusters.watchers.isEmpty());

        pairing.rows = pairing.rows.subList(0, 1); // a stolen host is also unlinked
        clusters.completeRemoval(FakeClusters.BETA);

        Ran result = running.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).contains("had finished: beta.");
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
