package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.Fixtures.assertRefused;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.plan.Approval;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.volumes.VolumeStatus;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Job.Phase;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what a plan checks, and when its job counts as completed. */
class ReplacementsApiIT extends VolumeScenario {
    private <T extends HasMetadata> T create(Class<T> kind, String spec) {
        T object = api.getKubernetesSerialization().unmarshal("spec: " + spec, kind);
        object.setMetadata(Fixtures.named(namespace, "shop"));
        return api.resource(object).create();
    }

    private void planMove() throws IOException {
        a.replacements.prepare(request(Job.Type.MOVE, ""));
    }

    /** Returns once the API server rejects the claim. */
    private void limitClaims() {
        create(LimitRange.class, "{limits: [{type: PersistentVolumeClaim, max: {storage: 1Mi}}]}");
        AdmissionCheck check = new AdmissionCheck(api, namespace);
        await().untilAsserted(() -> assertRefused(
                SnapshotRefusals.REJECTED,
                () -> check.check(lastJob().state().items(), new ClaimUsers(List.of(), List.of()))));
    }

    private static void setReady(Resource<Pod> pod) {
        pod.editStatus(found -> found.edit()
                .editStatus()
                .withConditions(new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus("True")
                        .build())
                .endStatus()
                .build());
    }

    @Test
    void aQuotaMustCoverTheClaimOnceAndACopyInAddition() throws IOException {
        snapshot("earlier");
        ResourceQuota quota = create(ResourceQuota.class, "{hard: {requests.storage: 1Gi}}");
        quota.getStatus().setHard(quota.getSpec().getHard());
        quota.getStatus().setUsed(quota.getSpec().getHard());
        api.resource(quota).updateStatus();

        assertRefused(
                SnapshotRefusals.REJECTED,
                () -> a.replacements.prepare(request(Job.Type.RESTORE, "").as("copy")));
        a.replacements.checkEvacuation(Set.of(b.id), original::equals);
        assertRefused(
                SnapshotRefusals.NO_NODE,
                () -> a.replacements.checkEvacuation(Set.of(a.id, b.id, c.id), original::equals));

        api.resource(quota).delete();
        create(ResourceQuota.class, "{hard: {requests.storage: 1Mi}}");
        assertRefused(SnapshotRefusals.REJECTED, () -> startRestore("earlier", ""));
    }

    @Test
    void aPodThatWouldNotBeAdmittedAgainIsNotStopped() throws IOException {
        setReady(createPod("database", "data"));
        start(Job.Type.MOVE, "c");
        api.namespaces()
                .withName(namespace)
                .accept(found ->
                        found.getMetadata().getLabels().put("pod-security.kubernetes.io/enforce", "restricted"));
        AdmissionCheck check = new AdmissionCheck(api, namespace);
        await().untilAsserted(() -> assertRefused(
                SnapshotRefusals.REJECTED,
                () -> check.check(lastJob().state().items(), ClaimUsers.read(api, namespace))));

        assertThat(finish()).contains("PodSecurity");
        assertThat(claim().require().isMarkedForDeletion()).isFalse();
        assertRefused(SnapshotRefusals.REJECTED, this::planMove);
    }

    @Test
    void aRejectedSwitchShowsItsErrorAndEndsWithoutLosingTheData() throws IOException {
        Source moved = start(Job.Type.MOVE, "c").state().items().get(0).to();
        advanceTo(Phase.SWITCHING);
        limitClaims();

        a.step(a.steps);
        assertThat(lastJob().progress().lastError()).contains("1Mi");
        for (int attempt = 1; attempt < 20; attempt++) {
            a.step(a.steps);
        }

        assertThat(lastJob().finished()).isTrue();
        assertThat(lastJob().progress().failure()).contains("1Mi", "data is kept");
        assertThat(a.records.get(moved.claim()).orElseThrow().source()).isEqualTo(moved);
        assertThat(rows(moved)).hasContent("first");
    }

    @Test
    void aMoveIsCompletedOnlyWhenItsPodExistsAndIsReady() throws IOException {
        createVolume("data-shop-0");
        createVolume("data-shop-1"); // scaled down
        create(StatefulSet.class, """
                {selector: {matchLabels: {app: shop}},
                 template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: main, image: shop}]}},
                 volumeClaimTemplates: [{metadata: {name: data},
                   spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}""");
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STARTING);

        a.step(new InterruptedSteps<>(a.steps, 2));
        Resource<Pod> pod = createPod("shop-0", "data-shop-0");
        a.step(new InterruptedSteps<>(a.steps, 2));
        assertThat(lastJob().finished()).isFalse();

        setReady(pod);
        assertThat(finish()).isEmpty();
    }

    @Test
    void aRestoreDoesNotSwitchToALostHost() throws IOException {
        snapshot("earlier");
        startRestore("earlier", "c");
        advanceTo(Phase.FINALISING);
        powerOff(c);

        assertThat(finish()).contains("unavailable");
        assertThat(current()).isEqualTo(original);
    }

    @Test
    void aRebindWaitsForItsPodsUntilTheirHostIsLost() throws IOException {
        createPod("database", "data");
        Job.Item item = new Job.Item(original, original, 0, ClaimSwitch.manifest(api, claim().require()));
        a.jobs.start(Jobs.newId(), Job.replace(Job.Type.REBIND, namespace, List.of(item)), USER);

        a.step(a.steps);
        assertThat(lastJob().finished()).isFalse();

        powerOff(b);
        assertThat(finish()).contains("unavailable");
    }

    /** An etcd restore brings back the pods of the claim's earlier volumes. */
    @Test
    void aSwitchDoesNotWaitForAPodOnAnotherLostHost() throws IOException {
        start(Job.Type.MOVE, "a");
        advanceTo(Phase.SWITCHING);
        Pod pod = Fixtures.pod(namespace, "database", "data");
        pod.getSpec().setNodeName("c");
        api.resource(pod).create();
        SERVER.awaitState(state -> !state.pods().in(namespace).isEmpty());
        powerOff(c);

        assertThat(finish()).isEmpty();
        assertThat(api.resource(pod).get()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHING", "REVERTING"})
    void aBackupDoesNotWaitForAStuckJob(Phase phase) throws IOException {
        String id = start(Job.Type.MOVE, "c").id();
        advanceTo(Phase.FINALISING);
        if (phase == Phase.REVERTING) {
            a.jobs.cancel(id, USER);
        }
        advanceTo(phase);

        BackupSelection backup = new BackupSelection(a.reader, a.jobs, a.catalog);
        backup.takeSnapshots(a.snapshotter);

        assertThat(backup.snapshots()).extracting(Snapshot::source).contains(current());
    }

    @Test
    void aSnapshotIsRestoredBesideTheLiveClaim() throws IOException {
        snapshot("earlier");
        Files.writeString(rows(original), "second");
        Resource<Pod> pod = createPod("database", "data");
        Replacement restore = request(Job.Type.RESTORE, "");
        assertRefused(SnapshotRefusals.INVALID_CLAIM, () -> a.replacements.prepare(restore.as("data")));
        assertRefused(SnapshotRefusals.INVALID_CLAIM, () -> a.replacements.prepare(restore.as("../data")));

        a.replacements.start(restore.as("copy"), Approval.ANY, USER);

        assertThat(finish()).isEmpty();
        assertThat(current().claimName()).isEqualTo("copy");
        assertThat(rows(current())).hasContent("first");
        assertThat(a.reader.live().volumes().bound(namespace)).contains(original);
        assertThat(pod.require().isMarkedForDeletion()).isFalse();
    }

    @Test
    void aResetIsUndoneAndMovedEvenWithoutAClaim() throws IOException {
        snapshot("earlier");
        start(Job.Type.RESET, "");
        assertThat(finish()).isEmpty();
        assertThat(rows(current()).getParent()).isEmptyDirectory();
        claim().delete();
        await().until(() -> claim().get() == null);

        startRestore("earlier", "");
        assertThat(finish()).isEmpty();
        start(Job.Type.MOVE, "c");
        assertThat(finish()).isEmpty();

        assertThat(claim().get()).isNull();
        assertThat(rows(a.records.get(original.claim()).orElseThrow().source())).hasContent("first");
    }

    /** Ends each attempt early, as its deadline would. */
    private void exhaustAttempts() throws IOException {
        for (int number = 1; number < 20; number++) {
            a.step((run, attempt) -> {
                throw new IOException("timeout");
            });
        }
        AtomicInteger checks = new AtomicInteger();
        a.step((run, attempt) -> a.steps.perform(run, () -> {
            if (checks.incrementAndGet() > 20) {
                throw new IOException("timeout");
            }
        }));
        assertThat(lastJob().finished()).isTrue();
    }

    private void awaitRebinding(Source volume) throws IOException {
        a.startRunner();
        await().until(() ->
                lastJob().state().type() == Job.Type.REBIND && lastJob().finished());
        assertThat(claim().require().isMarkedForDeletion()).isFalse();
        assertThat(claim().require().getSpec().getVolumeName()).isEqualTo(volume.volume());
        assertThat(rows(volume)).hasContent("first");
    }

    @Test
    void aSwitchThatAFinalizerBlocksFailsAndIsFinishedLater() throws IOException {
        Source moved = start(Job.Type.MOVE, "c").state().items().get(0).to();
        claim().accept(claim -> claim.addFinalizer("example.com/keep"));
        advanceTo(Phase.SWITCHING);

        exhaustAttempts();

        assertThat(lastJob().progress().failure()).contains("example.com/keep");
        a.startClaimController();
        api.resource(Fixtures.pending(namespace + "/later", "b")).create();
        await().until(() -> a.records.get(namespace + "/later").isPresent());
        assertThat(a.jobs.unfinished()).isEmpty();
        assertThat(a.monitor.volumes().items().get(0).state()).isEqualTo(VolumeStatus.State.UNAVAILABLE);
        claim().accept(claim -> claim.removeFinalizer("example.com/keep"));
        awaitRebinding(moved);
    }

    @Test
    void aRevertThatAPodBlocksFailsAndIsFinishedWhenItsHostIsPoweredOff() throws IOException {
        createPod("database", "data");
        String id = start(Job.Type.MOVE, "c").id();
        advanceTo(Phase.STOPPING);
        a.step(new InterruptedSteps<>(a.steps, 10));
        a.jobs.cancel(id, USER);

        exhaustAttempts();

        assertThat(lastJob().progress().failure()).contains("database is still terminating");
        a.startClaimController();
        powerOff(b);
        awaitRebinding(original);
    }

    @Test
    void aTimeThatTheServerCannotParseDoesNotBlockTheClaim() throws IOException {
        String status =
                "{'status':{'conditions':[{'type':'Odd','status':'True','lastTransitionTime':'9999-12-31T23:59:59-23:00'}]}}";
        claim().subresource("status").patch(status.replace('\'', '"'));

        start(Job.Type.MOVE, "c");

        assertThat(finish()).isEmpty();
    }
}
