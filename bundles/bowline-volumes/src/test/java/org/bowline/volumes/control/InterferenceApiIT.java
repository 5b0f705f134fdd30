package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.Fixtures.assertRefused;
import static org.bowline.volumes.state.Snapshot.Trigger.MANUAL;
import static org.bowline.volumes.state.Snapshot.Trigger.RELEASED;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.identity.HostId;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Job.Phase;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;

/** Tests that work on one volume, pod or node neither disturbs nor waits for the others. */
class InterferenceApiIT extends VolumeScenario {
    /** Returns a schedule in which the first snapshot is due. */
    private Schedule overdue() throws IOException {
        return new Schedule(a.reader.cached(), Instant.now().plus(Duration.ofHours(1)));
    }

    @Test
    void theScheduleStartsNothingDuringAJob() throws IOException {
        AtomicInteger ended = new AtomicInteger();
        ScheduledSnapshots scheduled = new ScheduledSnapshots(a.catalog, a.jobs, a.snapshotter, ended::incrementAndGet);
        a.jobs.voters().setReady(true);
        start(Job.Type.MOVE, "c");

        scheduled.startDue(overdue());
        scheduled.close();

        assertThat(ended).hasValue(0);
    }

    @Test
    void aNodeThatNoLongerRunsTheScheduleRecordsNeitherASnapshotNorAFailure() throws IOException {
        AtomicInteger ended = new AtomicInteger();
        ScheduledSnapshots scheduled = new ScheduledSnapshots(a.catalog, a.jobs, a.snapshotter, ended::incrementAndGet);
        resources.push(scheduled::close);
        c.jobs.voters().setReady(true);

        scheduled.startDue(overdue());
        await().until(() -> ended.get() == 1);

        assertThat(a.catalog.index().all()).isEmpty();
        assertThat(a.catalog.failure(namespace)).isEmpty();
    }

    @Test
    void failingHostsDoNotPreventTheSnapshotsOfAnother() {
        List<Source> volumes = List.of(
                new Source(namespace + "/log", "pvc-1", TestCluster.A),
                new Source(namespace + "/spool", "pvc-2", TestCluster.B),
                original);

        assertRefused(SnapshotRefusals.FAILED, () -> a.snapshotter.take(volumes, "partial", MANUAL, () -> {}));

        assertThat(a.catalog.index().all()).extracting(Snapshot::source).containsExactly(original);
    }

    @Test
    void aBrokenHookFailsOnlyTheSnapshotsOfAVolumeInUse() throws IOException {
        createPod("database", "data")
                .accept(pod -> pod.getMetadata()
                        .setAnnotations(
                                Map.of("bowline.io/pre-snapshot", "sync", "bowline.io/snapshot-container", "absent")));

        assertRefused(SnapshotRefusals.FAILED, () -> snapshot("manual"));
        a.snapshotter.take(List.of(original), "last", RELEASED, () -> {});

        assertThat(a.catalog.index().all()).extracting(Snapshot::name).containsExactly("last");
    }

    @Test
    void aManualSnapshotClearsTheFailureOfTheSchedule() throws IOException {
        a.catalog.setFailure(namespace, "An earlier failure");

        a.snapshots.take(namespace, USER);

        assertThat(finish()).isEmpty();
        assertThat(a.catalog.failure(namespace)).isEmpty();
    }

    @Test
    void aMoveKeepsTheClaimsOwnerAndAPodThatIsWaitingForANode() throws IOException {
        claim().accept(claim -> claim.getMetadata().setOwnerReferences(List.of(Fixtures.owner("StatefulSet"))));
        Pod waiting = Fixtures.pod(namespace, "database", "data");
        waiting.getSpec().setNodeName(null);
        api.resource(waiting).create();
        SERVER.awaitState(state -> !state.pods().in(namespace).isEmpty());

        start(Job.Type.MOVE, "c");

        advanceTo(Phase.STARTING);
        assertThat(api.resource(waiting).get()).isNotNull();
        assertThat(claim().require().getMetadata().getOwnerReferences()).hasSize(1);
    }

    @Test
    void aMoveWaitsForThePodsOfAllItsClaims() throws IOException {
        createVolume("spool");
        createPod("database", "data");
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);

        a.step(new InterruptedSteps<>(a.steps, 15));

        assertThat(lastJob().progress().lastError()).contains("stopped the step");
    }

    private Pod createOn(String node, Pod pod) {
        pod.getSpec().setNodeName(node);
        return api.resource(pod).create();
    }

    @Test
    void onlyAPodThatWaitsOnAnotherNodeThanItsVolumeIsDeleted() throws IOException {
        Pod bare = Fixtures.pod(namespace, "bare", "data");
        bare.getMetadata().setOwnerReferences(List.of());
        Pod running = createOn("c", Fixtures.pod(namespace, "running", "data"));
        running.getStatus().setPhase("Running");
        api.resource(running).updateStatus();
        Pod initialising = createOn("c", Fixtures.pod(namespace, "initialising", "data"));
        initialising.getStatus().setPodIP("10.244.0.9");
        api.resource(initialising).updateStatus();
        Pod owned = Fixtures.pod(namespace, "owned", "data");
        owned.getMetadata().getOwnerReferences().get(0).setController(false);
        List<Pod> others = List.of(
                running,
                initialising,
                createOn("c", bare),
                createOn("c", owned),
                createOn("c", Fixtures.pod(namespace, "unbound", "missing")),
                createOn("unknown", Fixtures.pod(namespace, "orphan", "data")),
                createOn("b", Fixtures.pod(namespace, "placed", "data")));
        Pod misplaced = createOn("c", Fixtures.pod(namespace, "misplaced", "data"));
        SERVER.awaitState(state -> state.pods().get(namespace, "misplaced").isPresent());
        assertThat(MisplacedPod.find(a.reader.freshState(), a.kubernetes.nodes()))
                .map(MisplacedPod::name)
                .containsExactly(namespace + "/misplaced");

        Instant created = Instant.parse(misplaced.getMetadata().getCreationTimestamp());
        new MisplacedPod(misplaced, original, false).deleteIfDue(api, created.plusSeconds(9));
        Source replaced = new Source(original.claim(), "pvc-earlier", original.host());
        new MisplacedPod(misplaced, replaced, false).deleteIfDue(api, created.plusSeconds(60));
        assertThat(api.resource(misplaced).require().isMarkedForDeletion()).isFalse();

        a.startClaimController();

        await().until(() -> api.resource(misplaced).require().isMarkedForDeletion());
        assertThat(others).noneMatch(pod -> api.resource(pod).require().isMarkedForDeletion());

        powerOff(c);
        await().until(() -> api.resource(misplaced).get() == null);

        // The controller is idle now, and nothing changes except for a pod.
        SERVER.awaitState(state -> state.pods().get(namespace, "misplaced").isEmpty());
        Pod later = createOn("c", Fixtures.pod(namespace, "later", "data"));
        await().until(() -> api.resource(later).get() == null);
    }

    @Test
    void aMisplacedPodInTheHostsNetworkIsFoundUntilItTerminates() throws IOException {
        Pod pod = createOn("c", Fixtures.pod(namespace, "misplaced", "missing", "data"));
        pod.getStatus().setHostIP("192.0.2.3");
        pod.getStatus().setPodIP("192.0.2.3");
        assertThat(findMisplaced(pod)).containsExactly(new MisplacedPod(pod, original, false));

        pod.getMetadata().setDeletionTimestamp(Instant.now().toString());
        assertThat(findMisplaced(pod)).isEmpty();
    }

    private List<MisplacedPod> findMisplaced(Pod pod) throws IOException {
        HasMetadata volume = api.persistentVolumes().withName(original.volume()).require();
        return MisplacedPod.find(ClusterState.of(List.of(pod, claim().require(), volume)), a.kubernetes.nodes());
    }

    @Test
    void aPodWithTheNameOfAMisplacedOneIsNotDeleted() {
        Pod misplaced = createOn("c", Fixtures.pod(namespace, "database-0", "data"));
        api.resource(misplaced).withGracePeriod(0).delete();
        Pod successor = createOn("b", Fixtures.pod(namespace, "database-0", "data"));
        Instant later = Instant.now().plusSeconds(60);

        assertThatIOException().isThrownBy(() -> new MisplacedPod(misplaced, original, true).deleteIfDue(api, later));

        assertThat(api.resource(successor).require().isMarkedForDeletion()).isFalse();
    }

    /** The API server first sets the grace period and then removes the pod, and can fail between those writes. */
    @Test
    void anInterruptedDeletionOfAMisplacedPodOnALostNodeIsRepeated() throws IOException {
        Pod pod = createOn("c", Fixtures.pod(namespace, "misplaced", "data"));
        pod.getMetadata().setDeletionTimestamp(Instant.now().toString());
        pod.getMetadata().setDeletionGracePeriodSeconds(0L);
        powerOff(c);
        assertThat(findMisplaced(pod)).containsExactly(new MisplacedPod(pod, original, true));

        pod.getMetadata().setFinalizers(List.of("example.com/hold"));
        assertThat(findMisplaced(pod)).isEmpty();
    }

    @Test
    void aMoveNamesTheFinalizerOfATerminatingPod() throws IOException {
        createPod("database", "data").accept(pod -> pod.addFinalizer("example.com/hold"));
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);

        a.step(a.steps);

        assertThat(lastJob().progress().lastError()).contains("database", "example.com/hold");
    }

    @Test
    void aClaimThatWasCreatedAgainIsNotDeleted() throws IOException {
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);
        claim().delete();
        await().until(() -> claim().get() == null);
        api.resource(Fixtures.pending(original.claim(), "c")).create();

        a.step(a.steps);

        assertThat(claim().require().isMarkedForDeletion()).isFalse();
        assertThat(finish()).contains("was deleted");
        a.startClaimController();
        await().until(() -> a.reader.live().volumes().bound(namespace), List.of(original)::equals);
    }

    @Test
    void aNodeWhoseApiServerHasFailedLeavesTheWorkToOthers() {
        a.startController();
        await().until(a.jobs.voters()::isFirst);

        driver.lost.add(a.id);
        driver.notifyListeners();

        await().until(() -> c.jobs.voters().ready().isEmpty());
    }

    @Test
    void aRollbackRestoresOnlyItsOwnClaimsAndCanBeCancelled() throws IOException {
        Source neighbour = createVolume("wiki");
        a.snapshotter.take(List.of(neighbour), "upgrade", MANUAL, () -> {});
        snapshot("upgrade");
        Volumes service = a.service;
        Map<String, HostId> targets = service.planRestore(namespace, "upgrade", original.claim()::equals)
                .targets();
        assertThat(targets).containsOnlyKeys(original.volume());
        assertThatIOException()
                .isThrownBy(() -> service.restore("rollback", namespace, "upgrade", targets, USER, () -> {
                    if (a.jobs.running(namespace).isPresent()) {
                        throw new IOException("cancelled");
                    }
                }))
                .withMessage("cancelled");

        assertThat(service.cancelRestore("rollback", namespace, this::finish)).isFalse();

        assertThat(current()).isEqualTo(original);
    }

    @Test
    void aRemovalWaitsNeitherForExcludedSnapshotsNorForJobsOnOtherNodes() throws IOException {
        site.set("copies", "0");
        a.snapshotter.take(List.of(original), "local", MANUAL, () -> {});
        await().until(() -> a.catalog.index().all().stream().allMatch(a.catalog.copies()::isAvailable));
        site.set("excluded", namespace);
        NodeEvacuation evacuation = new NodeEvacuation(a.reader, a.jobs, a.replacements, a.catalog);
        evacuation.evacuate(b.id, Optional.empty());

        start(Job.Type.MOVE, "c");

        evacuation.evacuate(a.id, Optional.empty());
        assertThatIOException()
                .isThrownBy(() -> evacuation.evacuate(c.id, Optional.empty()))
                .withMessageContaining("operation");
    }

    @Test
    void aSiteBackupIsRestoredDespiteARunningHostAndAFailedMove() throws IOException {
        a.jobs.cancel(start(Job.Type.MOVE, "c").id(), USER);
        assertThat(finish()).contains("Cancelled");
        a.snapshotter.record(Map.of(original, snapshot("first").contents()), "backup", Snapshot.Trigger.BACKUP);
        await().until(() -> a.catalog.index().all().stream().allMatch(a.catalog.copies()::isAvailable));
        assertRefused(SnapshotRefusals.BUSY, () -> start(Job.Type.MOVE, "c"));
        a.catalog.setFailure(namespace, "An earlier failure");

        a.replacements.startAutomatically(Job.Type.RESTORE, namespace, original::equals);

        assertThat(finish()).isEmpty();
        assertThat(a.catalog.failure(namespace)).isEmpty();
    }

    @Test
    void aPodIsDeletedByForceOnlyIfItsOwnHostIsLost() throws IOException {
        var database = createPod("database", "data");
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);

        powerOff(c);
        a.step(new InterruptedSteps<>(a.steps, 10));
        assertThat(database.get()).isNotNull().matches(Pod::isMarkedForDeletion);

        powerOff(b);
        a.step(a.steps);
        assertThat(database.get()).isNull();
    }

    @Test
    void aSuccessfulMoveDoesNotDelayAnAutomaticOne() throws IOException {
        start(Job.Type.MOVE, "c");
        assertThat(finish()).isEmpty();

        a.replacements.startAutomatically(Job.Type.MOVE, namespace, volume -> true);

        assertThat(a.jobs.unfinished()).hasSize(1);
    }

    @Test
    void anApiErrorInAnAutomaticRestoreIsReportedForItsNamespace() throws IOException {
        var policy = api.resourceList("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: broken}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: ['*']}]
                  validations: [{expression: "object.metadata.name != 'odd'", reason: RequestEntityTooLarge}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: broken}
                spec: {policyName: broken, validationActions: [Deny]}""");
        Source odd = createVolume("odd");
        a.snapshotter.record(Map.of(odd, snapshot("first").contents()), "backup", Snapshot.Trigger.BACKUP);
        policy.create();
        resources.push(policy::delete);
        await().untilAsserted(() -> assertThatIOException()
                .isThrownBy(() -> a.replacements.prepare(request(Job.Type.RESTORE, "")))
                .withMessageContaining("broken"));

        a.startController();

        await().until(() -> a.catalog.failure(namespace).contains("broken"));
    }

    @Test
    void aConnectionErrorNamesTheHost() throws IOException {
        start(Job.Type.MOVE, "c");
        site.network.isolate(b.id);

        a.step(a.steps);

        assertThat(lastJob().progress().lastError()).endsWith("cannot connect to b");
        assertThatIOException().isThrownBy(() -> a.hosts.seal(original)).withMessage("cannot connect to b");
    }

    @Test
    void theHookOfAPodOnAnotherNodeIsIgnored() throws IOException {
        var pod = Fixtures.pod(namespace, "forged", "data");
        pod.getSpec().setNodeName("c");
        pod.getMetadata()
                .setAnnotations(Map.of("bowline.io/pre-snapshot", "sync", "bowline.io/snapshot-container", "absent"));
        api.resource(pod).create();
        SERVER.awaitState(state -> state.pods().get(namespace, "forged").isPresent());

        assertThat(Pods.readHooks(a.kubernetes, List.of(original))).isEmpty();
    }
}
