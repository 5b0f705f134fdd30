package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Rendered;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRolloutTest {
    private static final List<Node> NODES = List.of(new Node("lost", Fixtures.HOST, "b", "", true, false, true));
    private static final String ON_DELETE = "{type: OnDelete}";
    private static final String ROLLING = "{type: RollingUpdate}";

    private static PodRollout rollout(String kind, HasMetadata... objects) {
        return rollout(kind, ClusterState.of(objects));
    }

    private static PodRollout rollout(String kind, ClusterState cluster) {
        String declared = "{kind: %s, metadata: {name: db}}".formatted(kind);
        return new PodRollout(cluster, NODES, Fixtures.revision(declared).rendered());
    }

    /** Adds four ready pods, so that only the status counts. */
    private static List<String> pending(HasMetadata workload) {
        Stream<Pod> pods = IntStream.range(0, 4).mapToObj(ordinal -> pod(workload.getKind(), ordinal, "new", true));
        return rollout(
                        workload.getKind(),
                        Stream.concat(Stream.of(workload), pods).toArray(HasMetadata[]::new))
                .pending();
    }

    private static <T extends HasMetadata> T workload(Class<T> type, String spec, String status) {
        return Fixtures.object(type, """
                metadata:
                  {name: db, namespace: shop, generation: 2, annotations: {deprecated.daemonset.template.generation: new}}
                spec: {%s}
                status: {observedGeneration: 2, %s}
                """.formatted(spec, status));
    }

    private static StatefulSet statefulSet(String strategy, int updated, int available) {
        return workload(
                StatefulSet.class,
                "replicas: 2, updateStrategy: " + strategy,
                "updateRevision: new, updatedReplicas: %d, availableReplicas: %d".formatted(updated, available));
    }

    private static Pod pod(String kind, int ordinal, String revision, boolean ready) {
        return Fixtures.object(Pod.class, """
                metadata:
                  name: db-%2$d
                  namespace: shop
                  uid: uid-%2$d
                  labels: {controller-revision-hash: %3$s, pod-template-generation: %3$s}
                  ownerReferences: [{kind: %1$s, name: db}]
                spec: {nodeName: a}
                status: {phase: Running, conditions: [{type: Ready, status: '%4$s'}]}
                """.formatted(kind, ordinal, revision, ready ? "True" : "False"));
    }

    private static List<String> replaced(StatefulSet set, Pod first, Pod second) {
        return rollout("StatefulSet", set, first, second).podsToReplace(true).stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"4, 4, 4, true", "4, 4, 3, false", "5, 4, 4, false", "4, 3, 4, false", "3, 3, 3, false"})
    void aDeploymentNeedsAllNewPodsAndNoOldOne(int pods, int updated, int available, boolean complete) {
        String status = "replicas: %d, updatedReplicas: %d, availableReplicas: %d".formatted(pods, updated, available);

        List<String> pending = pending(workload(Deployment.class, "replicas: 4", status));

        assertThat(pending.isEmpty()).isEqualTo(complete);
    }

    @Test
    void aPausedDeploymentIsNamedAsTheCause() {
        Deployment paused =
                workload(Deployment.class, "replicas: 4, paused: true", "replicas: 4, availableReplicas: 4");

        assertThat(pending(paused)).singleElement().asString().contains("paused");
    }

    @Test
    void aPauseOrAPartitionThatTheChartLacksWasSetManually() {
        ObjectKey deployment = new ObjectKey("Deployment", "shop", "db");
        ObjectKey set = new ObjectKey("StatefulSet", "shop", "db");
        Deployment paused = workload(Deployment.class, "paused: true", "replicas: 0");
        StatefulSet partitioned = statefulSet("{type: RollingUpdate, rollingUpdate: {partition: 1}}", 0, 0);
        var pausing = Fixtures.revision("{kind: Deployment, metadata: {name: db}, spec: {paused: true}}");

        assertThat(rollout("Deployment", paused).isHeldBackManually(deployment)).isTrue();
        assertThat(rollout("StatefulSet", partitioned).isHeldBackManually(set)).isTrue();
        assertThat(rollout("StatefulSet", statefulSet(ROLLING, 0, 0)).isHeldBackManually(set))
                .isFalse();
        assertThat(new PodRollout(ClusterState.of(paused), NODES, pausing.rendered()).isHeldBackManually(deployment))
                .isFalse();
    }

    @Test
    void aStatefulSetKeepsOnlyThePodsBelowItsPartition() {
        String partition = "{type: RollingUpdate, rollingUpdate: {partition: 1}}";

        assertThat(pending(statefulSet(partition, 1, 2))).isEmpty();
        assertThat(pending(statefulSet(partition, 1, 1))).hasSize(1);
        assertThat(pending(statefulSet(ON_DELETE, 1, 2))).hasSize(1);
    }

    @Test
    void nothingIsCompleteOrDeletedOnTheBasisOfAnOldStatus() {
        StatefulSet set = statefulSet(ON_DELETE, 2, 2);
        set.getStatus().setObservedGeneration(1L);
        assertThat(pending(set)).hasSize(1);
        assertThat(rollout("StatefulSet").pending()).hasSize(1);

        ClusterState due = ClusterState.of(statefulSet(ON_DELETE, 0, 0), pod("StatefulSet", 0, "old", false));
        ClusterState stale = due.withAge(ClusterState.MAX_AGE);
        assertThat(rollout("StatefulSet", due).podsToReplace(false)).hasSize(1);
        assertThat(rollout("StatefulSet", stale).podsToReplace(true)).isEmpty();
        assertThat(new PodRollout(stale, NODES, Rendered.NONE).pending()).hasSize(1);
    }

    @Test
    void readyPodsAreReplacedOneAtATimeAndOnlyOnDelete() {
        Pod first = pod("StatefulSet", 0, "old", true);
        Pod second = pod("StatefulSet", 1, "old", true);
        assertThat(replaced(statefulSet(ROLLING, 0, 2), first, second)).isEmpty();
        assertThat(replaced(statefulSet(ON_DELETE, 0, 2), first, second)).containsExactly("db-1");

        assertThat(rollout("StatefulSet", statefulSet(ON_DELETE, 0, 2), first, second)
                        .podsToReplace(false))
                .isEmpty();

        second.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");
        assertThat(replaced(statefulSet(ON_DELETE, 0, 2), first, second)).isEmpty();
        assertThat(replaced(statefulSet(ON_DELETE, 1, 2), first, pod("StatefulSet", 1, "new", false)))
                .isEmpty();
        assertThat(replaced(statefulSet(ON_DELETE, 1, 2), first, pod("StatefulSet", 1, "new", true)))
                .containsExactly("db-0");
    }

    @Test
    void anUnreadyPodIsReplacedFirstUnlessItsHostIsLost() {
        Pod broken = pod("StatefulSet", 0, "old", false);
        Pod ready = pod("StatefulSet", 1, "old", true);
        assertThat(replaced(statefulSet(ON_DELETE, 0, 1), broken, ready)).containsExactly("db-0");

        broken.getSpec().setNodeName("lost");
        assertThat(replaced(statefulSet(ON_DELETE, 0, 1), broken, ready)).isEmpty();
    }

    @Test
    void aDaemonSetReplacesItsOldPodsOnDelete() {
        DaemonSet set = workload(
                DaemonSet.class,
                "updateStrategy: " + ON_DELETE,
                "desiredNumberScheduled: 2, updatedNumberScheduled: 1, numberAvailable: 2");
        Pod old = pod("DaemonSet", 0, "old", true);

        assertThat(rollout("DaemonSet", set, old, pod("DaemonSet", 1, "new", true))
                        .podsToReplace(true))
                .containsExactly(old);
    }

    @Test
    void thePodsOfAReplicaSetMustBeReadyUnlessTheyWereEvicted() {
        Pod pod = pod("ReplicaSet", 0, "new", false);
        assertThat(rollout("ReplicaSet", pod).pending()).hasSize(1);

        pod.getStatus().setPhase("Failed");
        assertThat(rollout("ReplicaSet", pod).pending()).isEmpty();
    }

    @Test
    void aPodThatHasJustCrashedCountsBeforeTheStatusShowsIt() {
        Pod crashed = pod("StatefulSet", 0, "new", false);

        PodRollout rollout =
                rollout("StatefulSet", statefulSet(ROLLING, 2, 2), crashed, pod("StatefulSet", 1, "new", true));

        assertThat(rollout.pending()).hasSize(1);
    }

    @Test
    void aDaemonSetDoesNotWaitForALostHostIfItServesElsewhere() {
        DaemonSet set = workload(
                DaemonSet.class,
                "updateStrategy: " + ROLLING,
                "desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 1");
        Pod lost = pod("DaemonSet", 0, "new", false);
        lost.getSpec().setNodeName("lost");

        assertThat(rollout("DaemonSet", set, lost, pod("DaemonSet", 1, "new", true))
                        .pending())
                .isEmpty();
        assertThat(rollout("DaemonSet", set, lost, pod("DaemonSet", 1, "new", false))
                        .pending())
                .hasSize(1);
        assertThat(rollout("DaemonSet", set, lost).pending()).hasSize(1);
    }

    @Test
    void aCustomResourceWithTheKindOfAWorkloadIsNotAwaited() {
        assertThat(rollout("StatefulSet, apiVersion: apps.kruise.io/v1beta1").pending())
                .isEmpty();
    }
}
