package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.Fixtures.assertRefused;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Refusal;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Takeover;
import org.bowline.api.plan.Approval;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.volumes.SnapshotRow;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Job.Phase;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotRefusals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class JobStepsApiIT extends VolumeScenario {
    /** Stops each attempt one check later than the previous one, and repeats each step after it has succeeded. */
    private String finishWithInterruptions() throws IOException {
        Set<Phase> succeeded = new HashSet<>();
        while (!lastJob().finished()) {
            a.step((run, attempt) -> {
                AtomicInteger checks = new AtomicInteger();
                var outcome = a.steps.perform(run, () -> {
                    if (checks.incrementAndGet() >= run.progress().attempts()) {
                        throw new IOException("crash");
                    }
                });
                if (succeeded.add(run.state().phase())) {
                    throw new IOException("crash");
                }
                return outcome;
            });
            assertThat(lastJob().progress().lastError()).isIn("", "crash");
        }
        return lastJob().progress().failure();
    }

    /** Starts a move, and crashes it at the moment when the claim does not exist. */
    private void crashWithoutAClaim() throws IOException {
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.SWITCHING);
        a.step((run, attempt) -> a.steps.perform(run, () -> {
            if (claim().get() == null) {
                throw new IOException("crash");
            }
        }));
        assertThat(claim().get()).isNull();
    }

    private void assertClaimIsUsable() {
        ObjectMeta metadata = claim().require().getMetadata();
        assertThat(metadata.getDeletionTimestamp()).isNull();
        assertThat(metadata.getFinalizers()).containsExactly("kubernetes.io/pvc-protection");
        assertThat(metadata.getLabels()).containsEntry("app", "shop");
        assertThat(metadata.getAnnotations()).containsKey("meta.helm.sh/release-name");
    }

    @ParameterizedTest
    @CsvSource({"RESTORE, first", "MOVE, second"})
    void aJobSurvivesInterruptionsInEveryStep(Job.Type type, String expected) throws IOException {
        snapshot("earlier");
        Files.writeString(rows(original), "second");
        a.replacements.start(
                Replacement.of(type, namespace, type == Job.Type.MOVE ? "" : "earlier", "c"), Approval.ANY, USER);

        assertThat(finishWithInterruptions()).isEmpty();

        Source volume = current();
        assertThat(volume.host()).isEqualTo(c.id);
        assertThat(rows(volume)).hasContent(expected);
        assertThat(rows(original)).hasContent("second");
        assertThat(persistentVolume(volume).getSpec().getLocal().getPath()).contains(volume.volume());
        assertThat(a.catalog.index().ofVolume(volume.volume())).hasSize(1);
        assertThat(a.catalog.index().all())
                .extracting(Snapshot::name)
                .allMatch(name -> name.matches("earlier|\\d{8}-\\d{6}-\\p{XDigit}{5}"));
        assertThat(claim().require().getMetadata().getAnnotations())
                .doesNotContainKey("volume.kubernetes.io/selected-node");
        assertThat(a.audit.events()).extracting(AuditEvent::outcome).containsExactly(AuditEvent.Outcome.DONE);
        assertClaimIsUsable();
    }

    @ParameterizedTest
    @EnumSource(names = {"COPYING", "STOPPING", "FINALISING"})
    void aCancelledMoveReturnsToTheOldVolume(Phase phase) throws IOException {
        String id = start(Job.Type.MOVE, "c").id();
        advanceTo(phase);
        if (phase == Phase.FINALISING) {
            a.steps.perform(lastJob(), () -> {}); // the cancellation arrives just before the outcome
        }

        c.jobs.cancel(id, USER);

        assertThat(finishWithInterruptions()).isEqualTo("Cancelled by " + USER.name());
        assertThat(current()).isEqualTo(original);
        assertThat(a.catalog.index().all()).isEmpty();
        assertClaimIsUsable();
    }

    @Test
    void anInterruptedSnapshotIsListedOnceWithAllOfItsCopies() throws Exception {
        a.snapshots.take(namespace, USER);

        assertThat(finishWithInterruptions()).isEmpty();
        assertThat(a.snapshots.list(namespace)).extracting(SnapshotRow::copies).containsExactly(List.of("a", "b", "c"));
    }

    @Test
    void aMoveIncludesWhatAPodWritesWhileItTerminates() throws Exception {
        Resource<Pod> database = createPod("database", "data");
        Resource<Pod> web = createPod("web");
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);

        a.step(new InterruptedSteps<>(a.steps, 10));
        assertThat(lastJob().progress().lastError()).contains("stopped the step");
        assertThat(database.require().isMarkedForDeletion()).isTrue();
        Files.writeString(rows(original), "last words");
        database.withGracePeriod(0).delete();

        assertThat(finish()).isEmpty();
        assertThat(rows(current())).hasContent("last words");
        assertThat(web.require().isMarkedForDeletion()).isFalse();
    }

    @Test
    void aLaggingCacheNeverDeletesANewerPodWithTheSameName() throws Exception {
        Resource<Pod> pod = createPod("database", "data");
        ClusterState lagging = SERVER.state();
        pod.withGracePeriod(0).delete();
        createPod("database");
        Job.Item item = start(Job.Type.MOVE, "c").state().items().get(0);

        new ClaimSwitch(api, lagging, a.binder, item, Set.of(), () -> {}).stopPods();

        assertThat(pod.require().isMarkedForDeletion()).isFalse();
    }

    @Test
    void theOnlySurvivorRestoresAVolumeAfterATakeover() throws Exception {
        createPod("database", "data");
        Snapshot snapshot = snapshot("earlier");
        powerOff(b);
        powerOff(c);
        a.agent.takeOver();
        await().until(() -> a.catalog.copies().isAvailable(snapshot));

        start(Job.Type.RESTORE, "");

        assertThat(finish()).isEmpty();
        assertThat(current().host()).isEqualTo(a.id);
        assertThat(rows(current())).hasContent("first");
    }

    /** A name is the time, so it is used again after a deletion within a second, or after the clock was set back. */
    @Test
    void aSnapshotWithTheNameOfADeletedOneHasThePresentData() throws IOException {
        Snapshot deleted = snapshot("reused");
        a.catalog.edit(edit -> edit.remove(deleted));
        Files.writeString(rows(original), "written later");

        Snapshot second = snapshot("reused");
        assertThat(second.root()).isNotEqualTo(deleted.root());

        for (String rows : List.of("before a job", "before the next job")) {
            Snapshot earlier = a.catalog.index().named(original, "reused").orElseThrow();
            a.catalog.edit(edit -> edit.remove(earlier));
            Files.writeString(rows(original), rows);

            a.jobs.start(Jobs.newId(), Job.snapshot(namespace, "reused", Snapshot.Trigger.TRANSFER), USER);

            assertThat(finish()).isEmpty();
            assertThat(a.catalog.index().named(original, "reused").orElseThrow().root())
                    .isNotEqualTo(earlier.root());
        }
    }

    @Test
    void aSnapshotThatTheNewLeaderNeverSawIsRestoredOnlyByName() throws Exception {
        Snapshot known = snapshot("known");
        Takeover takeover = a.agent.takeOver();
        Files.writeString(rows(original), "second");
        b.snapshotter.take(List.of(original), "newer", Snapshot.Trigger.SCHEDULED, () -> {});
        await().until(() -> b.snapshots.list(namespace).get(0).copies().contains("c"));
        powerOff(b);

        c.agent.group.onTakeover(takeover, a.id);

        await().until(() -> a.snapshots.list(namespace).get(0).copies().equals(List.of("c")));
        Replacements.Prepared byDefault = a.replacements.prepare(request(Job.Type.RESTORE, ""));
        assertThat(byDefault.job().items()).extracting(Job.Item::snapshot).containsExactly(known.number());
        assertThat(byDefault.plan().warnings()).anyMatch(warning -> warning.contains("recovered-newer"));
        a.replacements.start(Replacement.of(Job.Type.RESTORE, namespace, "recovered-newer", "a"), Approval.ANY, USER);
        assertThat(finish()).isEmpty();
        assertThat(rows(current())).hasContent("second");
    }

    @Test
    void anotherNodeFinishesASwitchAndWakesTheStatefulSets() throws Exception {
        Map<String, String> labels = Map.of("app", "shop");
        StatefulSet set = new StatefulSetBuilder()
                .withMetadata(Fixtures.named(namespace, "database"))
                .withNewSpec()
                .withNewSelector()
                .withMatchLabels(labels)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withSpec(Fixtures.pod(namespace, "database").getSpec())
                .endTemplate()
                .endSpec()
                .build();
        api.resource(set).create();
        SERVER.awaitState(state -> !state.statefulSets().in(namespace).isEmpty());
        String id = start(Job.Type.MOVE, "c").id();
        advanceTo(Phase.SWITCHING);
        assertRefused(SnapshotRefusals.BUSY, () -> a.jobs.cancel(id, USER));

        a.jobs.voters().setReady(false);
        c.startRunner();

        awaitSuccess();
        assertThat(current().host()).isEqualTo(c.id);
        assertThat(api.resource(set).require().getMetadata().getAnnotations())
                .containsValue(claim().require().getMetadata().getUid());
    }

    @Test
    void aMoveThatCannotWriteTheNewVolumeReturnsToTheOldOne() throws Exception {
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.FINALISING);
        Files.createDirectories(c.local.root());
        Files.createFile(c.local.staging());

        assertThat(finish()).startsWith("On c");
        assertThat(current()).isEqualTo(original);
        assertThat(a.audit.events()).extracting(AuditEvent::outcome).containsExactly(AuditEvent.Outcome.FAILED);
        assertClaimIsUsable();
    }

    @Test
    void aDeletedClaimStaysDeletedAndDoesNotBlockTheOthers() throws Exception {
        Source cache = createVolume("cache");
        createVolume("spool");
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);
        claim().delete();
        await().until(() -> claim().get() == null);

        assertThat(finish()).containsOnlyOnce("was deleted");
        assertThat(claim().get()).isNull();
        assertThat(current()).isEqualTo(cache);
        assertThat(api.persistentVolumeClaims().inNamespace(namespace).list().getItems())
                .hasSize(2)
                .noneMatch(HasMetadata::isMarkedForDeletion);
    }

    @Test
    void aStaleCacheDelaysAJobWithAVisibleErrorAndCostsNoAttempt() throws Exception {
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);
        driver.setCacheAge(ClusterState.MAX_AGE);

        for (int period = 0; period < 30; period++) {
            a.step(a.steps);
        }

        assertThat(a.jobs.view(lastJob()).reason().orElseThrow().detail()).contains("does not respond");
        assertClaimIsUsable();
        driver.setCacheAge(Duration.ZERO);
        assertThat(finish()).isEmpty();
    }

    @Test
    void anAttemptThatAStaleCacheStopsIsNotCounted() throws Exception {
        start(Job.Type.MOVE, "c");
        advanceTo(Phase.STOPPING);

        for (int period = 0; period < 30; period++) {
            a.step((run, attempt) -> {
                a.jobs.voters().setReady(false); // as the controller does
                return a.steps.perform(run, attempt);
            });
        }

        assertThat(finish()).isEmpty();
    }

    @Test
    void anAutomaticRestoreEndsWhenTheHostReturnsAndIsNotRepeatedAtOnce() throws Exception {
        snapshot("earlier");
        powerOff(b);
        a.replacements.startAutomatically(Job.Type.RESTORE, namespace, original::equals);
        driver.lost.clear();

        assertThat(finish()).contains("has returned");
        assertThat(current()).isEqualTo(original);
        assertRefused(
                SnapshotRefusals.FAILED,
                () -> a.replacements.startAutomatically(Job.Type.RESTORE, namespace, original::equals));
    }

    @Test
    void aSnapshotWaitsForAStoppedAgentButNotForALostHost() throws Exception {
        b.agent.replicator.close();
        a.snapshots.take(namespace, USER);
        a.step(a.steps);
        assertThat(lastJob().progress().lastError()).contains("unreachable");

        powerOff(b);
        assertThat(finish()).contains("unreachable");
    }

    @Test
    void onlyTheConfirmedPlanIsStartedAndOnlyOnce() throws Exception {
        snapshot("earlier");
        Replacement request = request(Job.Type.RESTORE, "").as("copy");
        Approval outdated = Approval.of(a.replacements.prepare(request).plan());
        snapshot("later");
        assertRefused(Refusal.PLAN_CHANGED, () -> a.replacements.start(request, outdated, USER));

        Replacement named = Replacement.of(Job.Type.RESTORE, namespace, "earlier", "");
        Approval approval = Approval.of(a.replacements.prepare(named).plan());
        a.replacements.start(named, approval, USER);
        assertRefused(SnapshotRefusals.BUSY, () -> c.replacements.start(named, approval, USER));
        assertRefused(SnapshotRefusals.BUSY, () -> c.snapshots.planDelete(namespace, List.of("earlier")));
        assertThat(finish()).isEmpty();
        assertRefused(Refusal.PLAN_CHANGED, () -> a.replacements.start(named, approval, USER));
    }

    @Test
    void refusesAClaimThatCannotBeReplaced() {
        claim().accept(claim -> claim.addFinalizer("example.com/keep"));
        assertRefused(SnapshotRefusals.FAILED, () -> start(Job.Type.MOVE, ""));

        claim().delete();
        assertRefused(SnapshotRefusals.BUSY, () -> start(Job.Type.MOVE, ""));
    }

    @Test
    void aClaimThatAStatefulSetCreatesDuringTheSwitchGetsTheData() throws Exception {
        crashWithoutAClaim();
        Source reserved = lastJob().state().items().get(0).to();
        PersistentVolumeClaim fromTemplate = Fixtures.claim(original);
        fromTemplate.getSpec().setVolumeName(null);
        api.resource(fromTemplate).create();

        assertThat(finish()).isEmpty();
        assertThat(current()).isEqualTo(reserved);
    }

    @Test
    void aClaimThatGetsAnotherVolumeDuringTheSwitchFailsTheJob() throws Exception {
        crashWithoutAClaim();
        api.resource(Fixtures.claim(new Source(original.claim(), "nfs-1", b.id)))
                .create();

        assertThat(finish()).contains("another volume");
    }

    @Test
    void aNamespaceThatIsDeletedDuringTheSwitchEndsTheJob() throws Exception {
        crashWithoutAClaim();
        api.namespaces().withName(namespace).delete();

        assertThat(finish()).contains("was deleted");
    }
}
