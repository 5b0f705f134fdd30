package org.bowline.monitoring.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;
import static org.bowline.spi.monitoring.SharedCause.LOST_HOST;
import static org.bowline.spi.monitoring.SharedCause.NODE_NOT_READY;
import static org.bowline.spi.monitoring.SharedCause.NO_KUBERNETES;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.spi.monitoring.SiteStatus.Incident;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestRows;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private static final HostRow HEALTHY =
            CommandRunner.pairingWith(FakeClusters.BETA, "beta").hosts().get(0);
    private static final HostRow LOST = TestRows.withHealth(HEALTHY, "unreachable", "");

    private static final Finding SHOP_DOWN = new Finding(
            "application/shop", LOST_HOST.reason("The shop is down. beta is unreachable", "Wait."), "/shop", true);
    private static final Finding VOLUME_LOST = new Finding(
            "volume/db", LOST_HOST.reason("The volume is lost. A copy exists", ""), "/db", false, true, "Restore");
    private static final Finding SHOP_UNKNOWN =
            new Finding("application/shop", NO_KUBERNETES.reason("The shop is unknown. No API", ""), "/shop", true);
    private static final Finding OLD_BACKUP =
            new Finding("backup", new Reason("The backup is old. It failed twice", "Free space."), "/backups", false);

    private static List<Incident> incidents(HostRow host, Finding... findings) {
        return new Incidents(List.of(host), nodes(), Optional.empty(), List.of(findings)).list();
    }

    private static Finding kubernetes(Reason reason, boolean outage) {
        return new Finding("kubernetes", reason, "/cluster", outage);
    }

    @Test
    void aLostHostAndItsEffectsAreOneIncidentWhoseButtonRepairsThem() {
        Finding node = kubernetes(LOST_HOST.reason("beta is unreachable", ""), false);

        assertThat(incidents(LOST, SHOP_DOWN, node, VOLUME_LOST))
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.title()).isEqualTo("beta is unreachable");
                    assertThat(incident.effects()).containsExactly("The shop is down", "The volume is lost");
                    assertThat(incident.action()).isEqualTo("Restore");
                    assertThat(incident.page()).isEqualTo("/db");
                    assertThat(incident.outage()).isTrue();
                });
    }

    @Test
    void aProblemWithAnotherCauseIsNotHiddenBehindALostHost() {
        assertThat(incidents(LOST, SHOP_DOWN, OLD_BACKUP))
                .extracting(Incident::title, Incident::detail)
                .containsExactly(tuple("beta is unreachable", ""), tuple("The backup is old", "It failed twice"));
    }

    @Test
    void effectsAreListedSeparatelyIfThisHostDoesNotSeeTheirCause() {
        assertThat(incidents(HEALTHY, SHOP_DOWN, VOLUME_LOST, SHOP_UNKNOWN)).hasSize(3);
    }

    @Test
    void theEffectsOfAHostThatOnlyTheDriverMissesStayWithItsFinding() {
        Finding node = kubernetes(LOST_HOST.reason("beta is unreachable", ""), false);

        assertThat(incidents(HEALTHY, SHOP_DOWN, node, VOLUME_LOST))
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.effects()).containsExactly("The shop is down", "The volume is lost");
                    assertThat(incident.action()).isEqualTo("Restore");
                    assertThat(incident.outage()).isTrue();
                });
    }

    @Test
    void unknownStatesBelongToWhateverStoppedKubernetes() {
        Finding damaged = kubernetes(new Reason("etcd is damaged", ""), true);
        Finding noQuorum = kubernetes(LOST_HOST.reason("The API is unavailable", ""), true);

        assertThat(incidents(LOST, damaged, SHOP_UNKNOWN))
                .extracting(Incident::effects)
                .containsExactly(List.of("The shop is unknown"), List.of());
        assertThat(incidents(LOST, noQuorum, SHOP_UNKNOWN))
                .extracting(Incident::effects)
                .containsExactly(List.of("The API is unavailable", "The shop is unknown"));
    }

    private static PlannedChanges nodes(ClusterView.Node... nodes) {
        return new PlannedChanges(Set.of(), true, List.of(nodes));
    }

    private static List<Incident> incidents(HostRow host, PlannedChanges planned, Finding... findings) {
        return new Incidents(List.of(host), planned, Optional.empty(), List.of(findings)).list();
    }

    private static ClusterView.Node failedNode(String name) {
        return node(FakeClusters.ALPHA, name, ClusterView.NodeState.FAILED);
    }

    static ClusterView.Node node(HostId host, String name, ClusterView.NodeState state) {
        return node(host, name, NodeRole.WORKER, state);
    }

    static ClusterView.Node node(HostId host, String name, NodeRole role, ClusterView.NodeState state) {
        return new ClusterView.Node(
                host,
                name,
                "192.0.2.1",
                role,
                state,
                "kubelet exits",
                "",
                Map.of(),
                Optional.empty(),
                role == NodeRole.CONTROL_PLANE,
                Optional.empty());
    }

    @Test
    void severalFailedNodesAreOneIncident() {
        List<ClusterView.Node> failed = List.of(failedNode("alpha"), failedNode("gamma"));

        assertThat(new Incidents(List.of(), new PlannedChanges(Set.of(), false, failed), Optional.empty(), List.of())
                        .list())
                .singleElement()
                .satisfies(incident -> assertThat(incident.title()).contains("alpha", "gamma", "have failed"));
    }

    @Test
    void aLostHostDoesNotHideAFailedNode() {
        ClusterView.Node failed = failedNode("alpha");
        Finding lost = kubernetes(LOST_HOST.reason("beta is unreachable", ""), false);

        assertThat(new Incidents(List.of(LOST), nodes(failed), Optional.empty(), List.of(lost)).list())
                .extracting(Incident::title)
                .containsExactly("beta is unreachable", "The node alpha has failed");
    }

    @Test
    void aPlannedRestartIsAnIncidentOnlyForAnOutageAndNeverOffersARestore() {
        PlannedChanges reboot = new PlannedChanges(Set.of(LOST.id()), false, List.of());

        assertThat(incidents(LOST, reboot, VOLUME_LOST)).isEmpty();
        assertThat(incidents(LOST, reboot, SHOP_DOWN, VOLUME_LOST))
                .extracting(Incident::title, Incident::effects, Incident::page)
                .containsExactly(tuple("beta is restarting", List.of("The shop is down"), "/activity"));
    }

    @Test
    void aNodeThatIsJoiningIsNoIncidentUnlessAnotherNodeOrEtcdHasAProblem() {
        ClusterView.Node joining = node(FakeClusters.BETA, "beta", ClusterView.NodeState.JOINING);
        Finding notStarted = kubernetes(new Reason("beta: The node has not started", ""), false);
        Finding etcdAlarm = new Finding("kubernetes", new Reason("etcd is full", ""), "/cluster", false, true);

        assertThat(incidents(HEALTHY, nodes(joining), notStarted, SHOP_UNKNOWN)).isEmpty();
        assertThat(incidents(HEALTHY, nodes(joining, failedNode("alpha")), notStarted))
                .hasSize(1);
        assertThat(incidents(HEALTHY, nodes(joining), etcdAlarm)).hasSize(1);
        assertThat(incidents(HEALTHY, nodes(), notStarted)).hasSize(1);
    }

    @Test
    void aStartingNodeIsAnIncidentOnlyForAnOutageAndOnlyUntilItFails() {
        PlannedChanges starting = nodes(node(FakeClusters.BETA, "beta", ClusterView.NodeState.STARTING));
        Finding kubelet = kubernetes(NODE_NOT_READY.reason("beta: kubelet is starting", ""), false);
        Finding api = kubernetes(NODE_NOT_READY.reason("beta: etcd is starting", ""), true);
        Finding flags = kubernetes(new Reason("The new flags were reverted", ""), false);

        assertThat(incidents(HEALTHY, starting, kubelet, VOLUME_LOST)).isEmpty();
        assertThat(incidents(HEALTHY, starting, api, SHOP_UNKNOWN))
                .extracting(Incident::title, Incident::effects)
                .containsExactly(tuple("beta is starting", List.of("beta: etcd is starting", "The shop is unknown")));
        assertThat(incidents(HEALTHY, starting, flags, OLD_BACKUP)).hasSize(2);
        assertThat(incidents(HEALTHY, nodes(failedNode("beta")), kubelet)).hasSize(1);
    }

    @Test
    void aRebootExcusesWhatIsDegradedButNotWhatIsDown() {
        ClusterView.Node drained = node(HEALTHY.id(), "beta", ClusterView.NodeState.RUNNING);
        PlannedChanges reboot = new PlannedChanges(Set.of(HEALTHY.id()), false, List.of(drained));
        Reason pod = new Reason("A pod is not ready", "");

        assertThat(incidents(HEALTHY, reboot, new Finding("application/shop", pod, "/shop", false)))
                .isEmpty();
        assertThat(incidents(HEALTHY, reboot, new Finding("application/shop", pod, "/shop", true)))
                .hasSize(1);
        assertThat(incidents(HEALTHY, reboot, new Finding("snapshot-key", pod, "/backups", false)))
                .hasSize(1);
    }

    @Test
    void theNodeThatFailsWithoutAMajorityIsNoSecondIncident() {
        PlannedChanges noQuorum = nodes(
                node(FakeClusters.ALPHA, "alpha", NodeRole.CONTROL_PLANE, ClusterView.NodeState.FAILED),
                node(FakeClusters.BETA, "beta", NodeRole.CONTROL_PLANE, ClusterView.NodeState.AWAY));
        Finding api = kubernetes(LOST_HOST.reason("The API is unavailable", ""), true);

        assertThat(incidents(LOST, noQuorum, api)).extracting(Incident::title).containsExactly("beta is unreachable");

        List<ClusterView.Node> withWorker = new ArrayList<>(noQuorum.nodes());
        withWorker.add(failedNode("gamma"));
        assertThat(incidents(LOST, new PlannedChanges(Set.of(), false, withWorker), api))
                .extracting(Incident::title)
                .containsExactly("beta is unreachable", "The node gamma has failed");
    }

    @Test
    void theSiteBackupIsAdvisedOnlyIfNoControlPlaneNodeIsLeft() {
        ClusterView.Node lost = node(FakeClusters.BETA, "beta", NodeRole.CONTROL_PLANE, ClusterView.NodeState.AWAY);
        ClusterView.NodeState failed = ClusterView.NodeState.FAILED;
        ClusterView.Node worker = node(FakeClusters.ALPHA, "alpha", failed);
        ClusterView.Node controlPlane = node(FakeClusters.ALPHA, "alpha", NodeRole.CONTROL_PLANE, failed);

        assertThat(incidents(LOST, nodes(lost, worker)).get(0).fix()).contains("backup:restore");
        assertThat(incidents(LOST, nodes(lost, controlPlane)).get(0).fix())
                .contains("recover the cluster")
                .doesNotContain("backup:restore");
    }

    @Test
    void aNodeThatKeepsItsOldKeysAfterARotationIsNotAPlannedChange() {
        List<ClusterView.Node> behind = List.of(node(FakeClusters.BETA, "beta", ClusterView.NodeState.ROTATING));

        assertThat(new PlannedChanges(Set.of(), true, behind).explainsTheNodes())
                .isTrue();
        assertThat(new PlannedChanges(Set.of(), false, behind).explainsTheNodes())
                .isFalse();
    }

    @Test
    void aFailedNodeDoesNotAlsoMakeItsHostAnIncident() {
        PlannedChanges failed = nodes(node(HEALTHY.id(), "beta", ClusterView.NodeState.FAILED));

        assertThat(incidents(TestRows.withHealth(HEALTHY, "unhealthy", "Cluster role: kubelet exits"), failed))
                .hasSize(1);
        assertThat(incidents(TestRows.withHealth(HEALTHY, "unhealthy", "The disk is full"), failed))
                .hasSize(2);
    }

    @Test
    void unknownStatesAreOneIncidentEvenIfTheDriverReportsNothing() {
        Finding[] many =
                IntStream.range(0, 150).mapToObj(number -> SHOP_UNKNOWN).toArray(Finding[]::new);

        assertThat(incidents(HEALTHY, many)).singleElement().matches(Incident::outage);
    }

    @Test
    void applicationsThatQuoteAnOutageOfTheNetworkBelongToIt() {
        Finding dns = kubernetes(new Reason("Cluster DNS does not answer", ""), true);
        Finding shop = new Finding(
                "application/shop", new Reason("The shop is down. Cluster DNS does not answer", ""), "/shop", true);

        assertThat(incidents(HEALTHY, dns, shop))
                .extracting(Incident::effects)
                .containsExactly(List.of("The shop is down"));
    }

    @Test
    void manyUnrelatedProblemsDoNotFillThePage() {
        Finding[] many = IntStream.range(0, 50).mapToObj(number -> OLD_BACKUP).toArray(Finding[]::new);

        assertThat(incidents(HEALTHY, many))
                .extracting(Incident::title)
                .hasSize(8)
                .endsWith("There are 43 more problems");
    }

    @Test
    void manyEffectsAreCounted() {
        Finding[] many = IntStream.range(0, 100).mapToObj(number -> SHOP_DOWN).toArray(Finding[]::new);

        assertThat(incidents(LOST, many).get(0).effects()).hasSize(6).endsWith("And 95 more");
    }

    @Test
    void anUnhealthyHostIsAnIncident() {
        assertThat(incidents(TestRows.withHealth(HEALTHY, "unhealthy", "The disk is full")))
                .extracting(Incident::detail)
                .containsExactly("The disk is full");
        assertThat(incidents(HEALTHY)).isEmpty();
    }

    @Test
    void onlyAStoppedRolloutIsAnIncident() {
        for (RolloutView.State state : RolloutView.State.values()) {
            RolloutView rollout = new RolloutView(
                    "1",
                    Optional.empty(),
                    "bowline 0.1.1",
                    state,
                    Optional.empty(),
                    Actor.SYSTEM,
                    Instant.EPOCH,
                    List.of());

            assertThat(new Incidents(List.of(), nodes(), Optional.of(rollout), List.of()).list())
                    .extracting(Incident::page)
                    .isEqualTo(state == RolloutView.State.STOPPED ? List.of("/updates") : List.of());
        }
    }

    @Test
    void onlyAHostThatARunningRolloutIsUpdatingMayBeUnreachable() {
        assertThat(incidents(LOST, rollout(RolloutView.State.RUNNING, HostRollout.State.INSTALLING)))
                .isEmpty();

        assertThat(incidents(LOST, rollout(RolloutView.State.RUNNING, HostRollout.State.WAITING)))
                .hasSize(1);
        assertThat(incidents(LOST, rollout(RolloutView.State.RUNNING, HostRollout.State.AWAY)))
                .hasSize(1);
        assertThat(incidents(LOST, rollout(RolloutView.State.STOPPED, HostRollout.State.INSTALLING)))
                .hasSize(1);
    }

    private static PlannedChanges rollout(RolloutView.State state, HostRollout.State ofHost) {
        HostRollout lane = new HostRollout(LOST.id(), LOST.name(), 0, ofHost, Optional.empty(), Instant.EPOCH);
        RolloutView rollout = new RolloutView(
                "1", Optional.empty(), "0.1.1", state, Optional.empty(), Actor.SYSTEM, Instant.EPOCH, List.of(lane));
        return new PlannedChanges(PlannedChanges.updating(rollout, List.of(LOST), Instant.EPOCH), false, List.of());
    }

    @Test
    void aFindingFromAnotherHostCannotLinkToAnotherSite() {
        for (String page : List.of("https://example.com/", "//example.com", "/\\example.com", "/\t/example.com")) {
            assertThatIllegalArgumentException().isThrownBy(() -> new Finding("x", OLD_BACKUP.reason(), page, true));
        }
    }
}
