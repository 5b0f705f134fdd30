package org.bowline.monitoring.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bowline.monitoring.status.IncidentsTest.node;
import static org.bowline.spi.monitoring.SharedCause.LOST_HOST;
import static org.bowline.spi.monitoring.SharedCause.NODE_NOT_READY;
import static org.bowline.spi.monitoring.SharedCause.NO_KUBERNETES;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.spi.monitoring.SiteStatus.Incident;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestRows;
import org.junit.jupiter.api.Test;

/** Tests what the site's status shows while the node beta is being rebooted or updated. */
class PlannedRestartTest {
    private static final HostRow ALPHA =
            CommandRunner.pairingWith(FakeClusters.ALPHA, "alpha").hosts().get(0);
    private static final HostRow BETA =
            CommandRunner.pairingWith(FakeClusters.BETA, "beta").hosts().get(0);

    private static final Finding SHOP_WAITS =
            new Finding("application/shop", NODE_NOT_READY.reason("The shop is down", ""), "/shop", true);
    private static final Finding WIKI_LOST =
            new Finding("application/wiki", LOST_HOST.reason("The wiki is down", ""), "/wiki", true);
    private static final Finding VOLUME_LOST =
            new Finding("volume/db", LOST_HOST.reason("The volume is lost", ""), "/db", false, true, "Restore");
    private static final Finding DRIVER_STARTS =
            new Finding("kubernetes", NO_KUBERNETES.reason("The driver is starting", ""), "/cluster", true);

    private static HostRow unreachable(HostRow host) {
        return TestRows.withHealth(host, "unreachable", "");
    }

    private static PlannedChanges reboot(ClusterView.Node... nodes) {
        return new PlannedChanges(Set.of(BETA.id()), false, List.of(nodes), Set.of(BETA.id()));
    }

    private static ClusterView.Node beta(NodeState state) {
        return node(BETA.id(), "beta", state);
    }

    private static List<Incident> incidents(List<HostRow> hosts, PlannedChanges planned, Finding... findings) {
        return new Incidents(hosts, planned, Optional.empty(), List.of(findings)).list();
    }

    @Test
    void itsOutagesAreOneIncidentFromTheDrainUntilTheHostIsBack() {
        assertThat(incidents(List.of(BETA), reboot(beta(NodeState.RUNNING)), SHOP_WAITS))
                .extracting(Incident::title, Incident::page)
                .containsExactly(tuple("beta is restarting", "/activity"));
        assertThat(incidents(List.of(unreachable(BETA)), reboot(beta(NodeState.AWAY)), SHOP_WAITS, WIKI_LOST))
                .extracting(Incident::title, Incident::effects)
                .containsExactly(tuple("beta is restarting", List.of("The shop is down", "The wiki is down")));
    }

    @Test
    void aSpareThatIsOffIsNotBlamedForThem() {
        List<HostRow> hosts = List.of(unreachable(ALPHA), unreachable(BETA));

        assertThat(incidents(hosts, reboot(beta(NodeState.AWAY)), WIKI_LOST, VOLUME_LOST))
                .extracting(Incident::title, Incident::effects, Incident::page)
                .containsExactly(
                        tuple("beta is restarting", List.of("The wiki is down"), "/activity"),
                        tuple("alpha is unreachable", List.of(), "/hosts"));
    }

    @Test
    void anotherLostNodeDoesNotMakeItOfferARestore() {
        List<HostRow> hosts = List.of(unreachable(ALPHA), unreachable(BETA));
        PlannedChanges reboot = reboot(node(ALPHA.id(), "alpha", NodeState.AWAY), beta(NodeState.AWAY));

        assertThat(incidents(hosts, reboot, VOLUME_LOST)).singleElement().satisfies(incident -> {
            assertThat(incident.title()).isEqualTo("alpha is unreachable");
            assertThat(incident.detail()).isEqualTo("beta is restarting as planned");
            assertThat(incident.action()).isNotEqualTo("Restore");
        });
    }

    @Test
    void itsAgentIsNotUnhealthyWhileItStarts() {
        List<HostRow> hosts = List.of(TestRows.withHealth(BETA, "unhealthy", "The state is not loaded yet"));

        assertThat(incidents(hosts, reboot(beta(NodeState.STARTING)))).isEmpty();
        assertThat(GroupSummaries.hosts(hosts, false, Set.of(BETA.id())).state())
                .isEqualTo(AreaSummary.State.BUSY);
    }

    @Test
    void aRestartingSpareDoesNotHideTheRestoreForALostNode() {
        List<HostRow> hosts = List.of(unreachable(ALPHA), unreachable(BETA));

        assertThat(incidents(hosts, reboot(node(ALPHA.id(), "alpha", NodeState.AWAY)), VOLUME_LOST))
                .extracting(Incident::action)
                .containsExactly("Restore");
    }

    @Test
    void theRebootOfTheOnlyControlPlaneNodeIsAnOutage() {
        PlannedChanges reboot = reboot(node(BETA.id(), "beta", NodeRole.CONTROL_PLANE, NodeState.RUNNING));

        assertThat(incidents(List.of(BETA), reboot, DRIVER_STARTS))
                .extracting(Incident::title, Incident::outage)
                .containsExactly(tuple("beta is restarting", true));
    }

    @Test
    void theRebootOfOneOfTwoControlPlaneNodesIsAnOutage() {
        PlannedChanges reboot = reboot(
                node(ALPHA.id(), "alpha", NodeRole.CONTROL_PLANE, NodeState.RUNNING),
                node(BETA.id(), "beta", NodeRole.CONTROL_PLANE, NodeState.RUNNING));

        assertThat(incidents(List.of(ALPHA, BETA), reboot, DRIVER_STARTS))
                .extracting(Incident::title, Incident::outage)
                .containsExactly(tuple("beta is restarting", true));
    }

    @Test
    void itsModulesHaveSomeSecondsToReadTheClusterAfterAnUpdate() {
        assertThat(duringUpdate(BETA, HostRollout.State.DONE, 5, DRIVER_STARTS)).isEmpty();

        assertThat(duringUpdate(BETA, HostRollout.State.DONE, 60, DRIVER_STARTS))
                .hasSize(1);
        assertThat(duringUpdate(BETA, HostRollout.State.DONE, -60, DRIVER_STARTS))
                .hasSize(1);
        assertThat(duringUpdate(unreachable(BETA), HostRollout.State.DONE, 5)).containsExactly("beta is unreachable");
    }

    @Test
    void anUnhealthyHostThatCannotStageAReleaseIsAnIncident() {
        HostRow full = TestRows.withHealth(BETA, "unhealthy", "The store is full");

        HostRollout lane = new HostRollout(
                BETA.id(), "beta", 0, HostRollout.State.STAGING, Optional.of("Waiting for content"), Instant.EPOCH);

        assertThat(duringUpdate(full, lane, 5)).containsExactly("beta needs attention");
    }

    @Test
    void anAgentThatAnUpdateRestartedMayBeUnhealthyUntilItReportsOrTakesTooLong() {
        HostRow starting = TestRows.withHealth(BETA, "unhealthy", "The state is not loaded yet");

        assertThat(duringUpdate(starting, HostRollout.State.STAGING, 60)).isEmpty();
        assertThat(duringUpdate(starting, HostRollout.State.STAGING, 600)).containsExactly("beta needs attention");
    }

    /** Returns the titles of the incidents, some seconds after beta has reached a state of a rollout. */
    private static List<String> duringUpdate(HostRow beta, HostRollout.State state, int seconds, Finding... findings) {
        HostRollout lane = new HostRollout(beta.id(), "beta", 0, state, Optional.empty(), Instant.EPOCH);
        return duringUpdate(beta, lane, seconds, findings);
    }

    private static List<String> duringUpdate(HostRow beta, HostRollout lane, int seconds, Finding... findings) {
        RolloutView.State whole =
                lane.state() == HostRollout.State.DONE ? RolloutView.State.DONE : RolloutView.State.RUNNING;
        RolloutView rollout = new RolloutView(
                "1", Optional.empty(), "0.1.1", whole, Optional.empty(), Actor.SYSTEM, Instant.EPOCH, List.of(lane));
        Set<HostId> updating = PlannedChanges.updating(rollout, List.of(beta), Instant.EPOCH.plusSeconds(seconds));
        ClusterView.Node only = node(beta.id(), "beta", NodeRole.CONTROL_PLANE, NodeState.RUNNING);
        return incidents(List.of(beta), new PlannedChanges(updating, false, List.of(only)), findings).stream()
                .map(Incident::title)
                .toList();
    }
}
