package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Plan;
import org.bowline.api.transport.Channel;
import org.bowline.cluster.state.ClusterContent;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests upgrades of a cluster with three control-plane nodes and one worker, {@code d}. All start on version 1. */
class ClusterUpgradeTest extends FiveHosts {
    private static final Digest ONE = new Digest(Digest.PREFIX + "1".repeat(64));
    private static final Digest TWO = new Digest(Digest.PREFIX + "2".repeat(64));
    private static final Digest THREE = new Digest(Digest.PREFIX + "3".repeat(64));

    @BeforeEach
    void create() throws IOException {
        for (Digest version : List.of(ONE, TWO, THREE)) {
            fleet.catalog.add(version, new byte[0], TestAgent.ADMIN, a);
        }
        a.change(new ClusterChange.Create(
                "edge", FakeDriver.NAME, Optional.of(ONE), fleet.roles("a b c", "d"), Map.of()));
        fleet.awaitRunning("a b c", "d");
    }

    /** Returns the versions that hosts a, b, c and d are running, as one digit per host. */
    private String versions() {
        return Stream.of(a, b, c, d)
                .map(agent -> agent.driver
                        .running
                        .flatMap(Assignment::content)
                        .map(digest -> digest.hex().substring(0, 1))
                        .orElse("-"))
                .collect(Collectors.joining());
    }

    private ClusterView.Details cluster() {
        return a.view().cluster().orElseThrow();
    }

    private void awaitVersions(ClusterView.State state, String versions) {
        soon(() -> assertThat(cluster().state() + " " + versions()).isEqualTo(state + " " + versions));
    }

    @Test
    void eachNodeWaitsUntilThePreviousOneRunsTheNewVersion() throws IOException {
        b.driver.slow = true;

        c.change(new ClusterChange.Upgrade(TWO, true));

        awaitVersions(ClusterView.State.UPGRADING, "2112");
        soon(() -> assertThat(cluster().nodes().get(1).state()).isEqualTo(ClusterView.NodeState.UPGRADING));
        assertThat(cluster().nodes().get(2).outdated()).hasValue("fake 1");
        assertThat(a.clusters().operations().get(0).title()).isEqualTo("Upgrade cluster edge");
        b.driver.slow = false;
        awaitVersions(ClusterView.State.RUNNING, "2222");
        assertThat(cluster().previous()).hasValue("fake 1");
        assertThat(d.driver.calls).doesNotContain("stopped", "erased");
    }

    @Test
    void theClusterNeedsTheContentAndImagesOfEachRunningVersionAndOfItsRollback() throws IOException {
        ClusterContent content = new ClusterContent(a.group);
        a.change(new ClusterChange.Upgrade(TWO, false));
        awaitVersions(ClusterView.State.RUNNING, "2222");
        assertThat(content.needs().users()).containsOnlyKeys(ONE, FakeDriver.image(ONE), TWO, FakeDriver.image(TWO));

        b.driver.bad = Set.of(THREE);
        a.change(new ClusterChange.Upgrade(THREE, false));
        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "3222");
        assertThat(content.needs().users())
                .containsOnlyKeys(TWO, FakeDriver.image(TWO), THREE, FakeDriver.image(THREE));
    }

    @Test
    void aRollbackSkipsVersionsThatNeverRan() throws IOException {
        b.driver.bad = Set.of(TWO, THREE);
        a.change(new ClusterChange.Upgrade(TWO, false));
        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "2111");
        a.change(new ClusterChange.Upgrade(THREE, false));
        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "2111");

        a.change(new ClusterChange.Rollback());

        awaitVersions(ClusterView.State.RUNNING, "1111");
        refused(Refusal.UPGRADE_REFUSED, () -> a.change(new ClusterChange.Rollback()));
    }

    @Test
    void aRollbackContinuesPastANodeThatStillFails() throws IOException {
        b.driver.broken = true; // simulates host b depending on the old version on host a
        a.change(new ClusterChange.Upgrade(TWO, false));
        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "2111");

        a.change(new ClusterChange.Rollback());

        awaitVersions(ClusterView.State.RUNNING, "1111");
    }

    @Test
    void aRollbackDoesNotTrustAReportFromBeforeTheUpgrade() throws IOException {
        CompletableFuture<Void> unpacking = new CompletableFuture<>();
        CompletableFuture<Void> unpacked = new CompletableFuture<>();
        d.driver.onReconcile = () -> {
            unpacking.complete(null);
            unpacked.join();
        };
        try {
            a.change(new ClusterChange.Upgrade(TWO, true));
            soon(() -> assertThat(unpacking).isDone());

            a.change(new ClusterChange.Rollback());

            assertThat(cluster().state()).isEqualTo(ClusterView.State.UPGRADING);
            assertThat(cluster().nodes().get(3).state()).isEqualTo(ClusterView.NodeState.UPGRADING);
        } finally {
            unpacked.complete(null);
        }
        awaitVersions(ClusterView.State.RUNNING, "1111");
    }

    @Test
    void aNodeThatFailsAfterItsTurnStopsTheUpgrade() throws IOException {
        b.driver.slow = true;
        a.change(new ClusterChange.Upgrade(TWO, false));
        soon(() -> assertThat(cluster().nodes().get(1).state()).isEqualTo(ClusterView.NodeState.UPGRADING));

        a.driver.broken = true;
        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "2111");
        b.driver.slow = false;

        awaitVersions(ClusterView.State.UPGRADE_STOPPED, "2211");
        d.driver.found = new Preflight("", List.of(new Reason(Refusal.PORT_TAKEN, "8080")), List.of());
        b.driver.found = d.driver.found;
        assertThat(a.clusters().plan(new ClusterChange.Rollback()).warnings()).contains("b: 8080");
    }

    @Test
    void independentNodesJoinEvenIfTheFirstNodeIsNotRunning() throws IOException {
        Stream.of(a, b, c).forEach(agent -> {
            agent.driver.inOrder = false;
            agent.driver.broken = true;
        });
        soon(() -> assertThat(cluster().nodes().get(2).state()).isEqualTo(ClusterView.NodeState.FAILED));

        a.change(new ClusterChange.Add(fleet.roles("", "e")));

        soon(() -> assertThat(e.driver.running).isPresent());
        assertThat(a.driver.calls).doesNotContain("admit e");
        a.change(new ClusterChange.Remove(c.id()));
        soon(() -> assertThat(c.driver.calls).contains("erased"));
    }

    @Test
    void anOfflineHostIsUpgradedWhenItReconnects() throws IOException {
        b.stop();

        a.change(new ClusterChange.Upgrade(TWO, false));

        awaitVersions(ClusterView.State.RUNNING, "2122");
        b.start();
        awaitVersions(ClusterView.State.RUNNING, "2222");
    }

    @Test
    void aHostLostDuringItsUpgradeBlocksTheRestUntilItIsRemoved() throws IOException {
        d.driver.slow = true;
        a.change(new ClusterChange.Upgrade(TWO, true));
        d.stop();

        ClusterChange remove = new ClusterChange.Remove(d.id());
        assertThat(a.clusters().plan(remove).warnings()).anyMatch(line -> line.contains("waiting for d"));
        assertThat(versions()).isEqualTo("1111");
        a.change(remove);

        awaitVersions(ClusterView.State.RUNNING, "2221");
    }

    @Test
    void thePlanShowsAFindingOnceIfAllHostsReportIt() throws IOException {
        Reason port = new Reason(Refusal.PORT_TAKEN, "8080");
        Stream.of(a, b, c).forEach(agent -> agent.driver.found = new Preflight("", List.of(), List.of("No way back")));
        d.driver.found = new Preflight("Pods: web", List.of(port), List.of("No way back", "Old kernel"));

        Plan plan = a.clusters().plan(new ClusterChange.Upgrade(TWO, true));

        assertThat(plan.missing()).containsExactly(new Plan.Missing("d", port));
        assertThat(d.driver.checked).map(Placement::workersFirst).hasValue(true);
        assertThat(plan.warnings()).containsExactly("No way back", "d: Old kernel");
        assertThat(plan.changes().get(0)).isEqualTo(new Plan.Change("d", "switches from fake 1 to fake 2. Pods: web"));
        refused(Refusal.PORT_TAKEN, () -> a.change(new ClusterChange.Upgrade(TWO, true)));
        refused(Refusal.UPGRADE_REFUSED, () -> a.change(new ClusterChange.Upgrade(ONE, true)));
    }

    @Test
    void aNodeRestartsOnceAndKeepsItsData() throws IOException {
        b.change(new ClusterChange.Restart(d.id()));
        soon(() -> assertThat(d.driver.calls).containsExactly("stopped"));
        soon(() -> assertThat(a.view().settled()).isTrue());

        d.stop();
        d.driver.running = Optional.empty();
        d.start();

        awaitVersions(ClusterView.State.RUNNING, "1111");
        assertThat(d.driver.calls).containsExactly("stopped");
    }

    @Test
    void onlyControlPlaneNodesCanInspectOtherNodes() throws IOException {
        assertThat(b.clusters().logs(d.id(), "", 7, "x")).isEqualTo(new LogPage(List.of("d wrote 7"), "x+"));
        assertThat(d.clusters().logs(d.id(), "", 5000, "").lines()).containsExactly("d wrote 1000");
        assertThat(b.clusters().credentials(c.id(), TestAgent.ADMIN)).containsEntry("key", "of c");
        assertThat(b.audit.events()).anyMatch(event -> event.action().equals("cluster.credentials"));

        refused(Refusal.USE_THE_LEADER, () -> d.clusters().logs(a.id(), "", 1, ""));
        refused(Refusal.REQUEST_INVALID, () -> b.clusters().logs(d.id(), "unknown", 1, ""));
        refused(Refusal.HOST_UNKNOWN, () -> a.clusters().logs(e.id(), "", 1, ""));
        assertThatIOException().as("a worker that bypasses its own check").isThrownBy(() -> {
            try (Channel channel = d.peers().open(a.id(), "node/1")) {
                channel.output().write(Fuzz.framed("CREDENTIALS \"fake\"".getBytes(StandardCharsets.UTF_8)));
                new DataInputStream(channel.input()).readInt();
            }
        });
    }
}
