package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.plan.Approval;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Phase;
import org.bowline.base.trust.TrustRule;
import org.bowline.testkit.InterruptedSteps;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Interrupts and repeats every step of each operation, and checks what is left after failures. */
@Timeout(300)
class OperationsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    OperationsApiIT() {
        super(SERVER);
    }

    /** The first check precedes all work, so the second one stops a step on its way. */
    private String runInterrupted(Applications.Proposal proposal) throws IOException {
        proposal.start(Approval.of(proposal.plan()));
        return finish(new InterruptedSteps<>(steps, 2));
    }

    private List<String> images() {
        return api.apps().statefulSets().inNamespace(shop.namespace()).list().getItems().stream()
                .map(set -> set.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .toList();
    }

    private String volumeOf(String claim) {
        return api.persistentVolumeClaims()
                .inNamespace(shop.namespace())
                .withName(claim)
                .require()
                .getSpec()
                .getVolumeName();
    }

    private void upgradeWithMigration() throws IOException {
        data.bindVolumes(snapshots);
        complete(install(""));
        complete(upgrade(""));
        snapshots.data = "migrated rows";
    }

    @Test
    void anInterruptedInstallationIsAppliedAndRecordedOnce() throws IOException {
        assertThat(runInterrupted(install("{text: hello, password: hunter22}"))).isEmpty();

        assertThat(applied()).containsEntry("text", "hello").containsEntry("password", "hunter22");
        assertThat(releases.of(shop)).extracting(Stored::status).containsExactly("deployed");
        assertThat(applications.history(shop))
                .extracting(HistoryEntry::revision)
                .containsExactly(1);
        assertThat(audit.events())
                .extracting(AuditEvent::action, AuditEvent::outcome)
                .containsExactly(tuple("application.install", AuditEvent.Outcome.DONE));
        assertThat(slice.all().toString() + operations.all()).doesNotContain("hunter22");
    }

    @Test
    void aRollbackRunsTheEarlierImageAlthoughItsTagWasOverridden() throws IOException {
        data.bindVolumes(snapshots);
        complete(install("text: first"));
        String password = applied().get("password");
        content.addImage(Fixtures.digest(2));

        assertThat(runInterrupted(upgrade("text: second"))).isEmpty();
        assertThat(images()).containsExactly(TestContent.IMAGE + "@" + Fixtures.digest(2));
        assertThat(applied()).containsEntry("version", "2.0.0").containsEntry("password", password);
        assertThat(snapshots.snapshots).hasSize(1);
        snapshots.data = "new rows";

        assertThat(runInterrupted(rollback(false))).isEmpty();
        assertThat(images()).containsExactly(TestContent.IMAGE + "@" + Fixtures.digest(1));
        assertThat(applied()).containsEntry("text", "first");
        assertThat(snapshots.data).isEqualTo("new rows");
    }

    @Test
    void aFailedUpgradeIsRolledBackAndNamesItsSnapshot() throws IOException {
        data.bindVolumes(snapshots);
        complete(install(""));

        assertThat(runInterrupted(upgrade("mode: rejected")))
                .contains("missing-namespace", "Rolled back to 1.0.0")
                .contains(snapshots.snapshots.keySet());

        assertThat(applied()).containsEntry("version", "1.0.0");
        assertThat(releases.of(shop)).isNotEmpty().noneMatch(Stored::isPending);
        assertThat(audit.events()).last().extracting(AuditEvent::outcome).isEqualTo(AuditEvent.Outcome.FAILED);
        refusal(ApplicationRefusals.NO_REVISION, () -> rollback(false).plan());
    }

    @Test
    void aFailedInstallationIsRemovedAndItsValuesAreKept() throws IOException {
        assertThat(runInterrupted(install("{mode: rejected, text: kept}"))).contains("removed again");
        assertThat(releases.of(shop)).isEmpty();

        complete(install("mode: normal"));

        assertThat(applied()).containsEntry("text", "kept");
    }

    @Test
    void anUpgradeChangesNothingWithoutItsSnapshotOrItsValues() throws IOException {
        complete(install(""));
        OperationData.delete(api, start(upgrade("")));
        assertThat(finish(steps)).contains("values are missing", "Nothing was changed");

        data.bindVolumes(snapshots);
        snapshots.failure = Optional.of("The disk is full");
        start(upgrade(""));
        assertThat(finish(steps)).contains("The disk is full", "Nothing was changed");

        start(upgrade(""));
        data.unbindVolumes(snapshots);
        assertThat(finish(steps)).contains("volumes module", "Nothing was changed");
        assertThat(releases.of(shop)).hasSize(1);
    }

    @Test
    void aRollbackIsRefusedWithoutItsSnapshotOrARequiredSignature() throws IOException {
        complete(install(""));
        complete(upgrade(""));

        refusal(Refusal.NOT_FOUND, () -> start(rollback(true)));
        configure(true, 3);
        refusal(TrustRule.SIGNATURE_REQUIRED, () -> start(rollback(false)));
    }

    @Test
    void anInterruptedRollbackWithDataRestoresTheVersionAndTheData() throws IOException {
        upgradeWithMigration();

        assertThat(runInterrupted(rollback(true))).isEmpty();

        assertThat(snapshots.data).isEqualTo("old rows");
        assertThat(applied()).containsEntry("version", "1.0.0");
        assertThat(images()).hasSize(1);
    }

    @Test
    void theNewVersionStartsAgainIfItsDataCannotBeReplaced() throws IOException {
        upgradeWithMigration();
        snapshots.failure = Optional.of("A chunk is missing");
        start(rollback(true));
        advanceTo(Phase.RESTORE);
        assertThat(images()).as("the workloads during the restore").isEmpty();

        assertThat(finish(steps)).contains("A chunk is missing", "The data was not changed");

        assertThat(applied()).containsEntry("version", "2.0.0");
        assertThat(images()).hasSize(1);
    }

    @Test
    void theOldVersionStartsIfTheDataWasRestoredBeforeACancellation() throws IOException {
        upgradeWithMigration();
        String id = start(rollback(true));
        advanceTo(Phase.APPLY);

        operations.cancel(id, USER);

        refusal(ApplicationRefusals.BUSY, () -> operations.cancel(id, USER));
        assertThat(finish(steps)).contains("Cancelled", "The data was restored");
        assertThat(applied()).containsEntry("version", "1.0.0");
    }

    @Test
    void theWorkloadsAreNotAbandonedWhileTheSnapshotsModuleIsStopped() throws IOException {
        upgradeWithMigration();
        start(rollback(true));
        advanceTo(Phase.RESTORE);
        data.unbindVolumes(snapshots);
        advanceTo(Phase.REVERT);

        String failure = finish((run, attempt) -> {
            if (run.progress().attempts() == 20) {
                data.bindVolumes(snapshots);
            }
            return steps.perform(run, attempt);
        });

        assertThat(failure).contains("Rolled back to 2.0.0", "The data was not changed");
        assertThat(images()).hasSize(1);
    }

    @Test
    void aStepWaitsForTheApiServerInsteadOfFailing() throws IOException {
        start(install(""));
        unavailable = Optional.of(new Reason(Refusal.STARTING, "No API server"));

        steps.perform(lastRun(), () -> unavailable = Optional.empty());

        assertThat(applied()).containsEntry("version", "1.0.0");
    }

    @Test
    void uninstallingErasesOnlyTheNamedVolumeAndTheOtherIsReused() throws IOException {
        Volume kept = provision("rows", "rows");
        provision("cache", "cache");
        complete(install("claims: [rows, cache]"));
        String password = applied().get("password");

        assertThat(runInterrupted(uninstall("cache"))).isEmpty();

        assertThat(releases.of(shop)).isEmpty();
        assertThat(volumes).extracting(Volume::id).containsExactly(kept.id());
        assertThat(api.persistentVolumes()
                        .withName(kept.id())
                        .require()
                        .getSpec()
                        .getPersistentVolumeReclaimPolicy())
                .isEqualTo("Retain");
        assertThat(runInterrupted(install("claims: [rows]"))).isEmpty();
        assertThat(volumeOf("rows")).isEqualTo(kept.id());
        assertThat(applied()).containsEntry("password", password);
    }

    @Test
    void erasingSparesAClaimThatHasAnotherVolumeUntilThatIsConfirmedToo() throws IOException {
        provision("rows", "old");
        complete(install("claims: [rows]"));
        start(uninstall("rows"));
        advanceTo(Phase.ERASE);
        Volume restored = provision("rows", "restored");
        PersistentVolumeClaim claim = api.resource(
                        Fixtures.object(PersistentVolumeClaim.class, """
                metadata: {name: rows, namespace: %s}
                spec: {volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """.formatted(shop.namespace(), restored.id())))
                .create();
        eventually(() ->
                assertThat(api.resource(claim).require().getStatus().getPhase()).isEqualTo("Bound"));

        assertThat(finish(steps)).isEmpty();
        assertThat(volumes).extracting(Volume::id).containsExactly(restored.id());
        assertThat(api.resource(claim).require().isMarkedForDeletion()).isFalse();

        assertThat(runInterrupted(uninstall("rows"))).isEmpty();
        assertThat(volumes).isEmpty();
        assertThat(api.resource(claim).get()).isNull();
    }

    @Test
    void aFailedUninstallationErasesNothingAndTheNextSkipsTheHooks() throws IOException {
        provision("rows", "rows");
        complete(install("{mode: rejected, hook: pre-delete, claims: [rows]}"));
        start(uninstall("rows"));

        assertThat(finish(steps)).contains("partly deleted");
        assertThat(volumes).hasSize(1);

        complete(uninstall());
        assertThat(releases.of(shop)).isEmpty();
    }

    @Test
    void aRollbackRestoresOnlyOnTheConfirmedHost() throws IOException {
        upgradeWithMigration();
        Approval reviewed = Approval.of(rollback(true).plan());

        snapshots.target = new TestIdentity().id();

        refusal(Refusal.PLAN_CHANGED, () -> rollback(true).start(reviewed));
        complete(rollback(true));
    }

    @Test
    void erasingWaitsForTheAgentButNotForAnUnreachableHost() throws IOException {
        var unreachable = provision("rows", "rows");
        provision("rows", "replaced");
        slice.replaceIdle(slice.get(shop), slice.get(shop).withClaims(Set.of(shop.namespace() + "/rows")));
        eraseRefusals.add(new Reason(Refusal.STARTING, "No API server"));
        eraseRefusals.add(
                new Reason(RefusalType.of("not-erased", 409, "Not erased", "Start the host."), "b is unreachable"));

        start(uninstall("rows"));

        assertThat(finish(steps))
                .contains("rows was not erased", "b is unreachable", "volume:delete " + unreachable.id());
        assertThat(volumes).containsExactly(unreachable);
    }

    @Test
    void theInstalledChartIsKnownBeforeTheMonitorHasReadIt() throws IOException {
        monitor.close();
        refusal(ApplicationRefusals.NOT_INSTALLED, () -> applications.installed(shop));

        complete(install(""));

        assertThat(applications.installed(shop).chart()).isEqualTo("shop");
    }

    @Test
    void aReleaseThatIsTooLargeToReadIsUninstalledWithoutLosingDataOrPasswords() throws IOException {
        complete(install(""));
        String password = applied().get("password");
        Volume unrecorded = provision("added-with-helm", "rows");
        inflateRelease();
        refusal(ApplicationRefusals.UNREADABLE, () -> upgrade("").plan());

        assertThat(uninstall().plan().warnings()).anyMatch(warning -> warning.contains("Retain"));
        complete(uninstall());

        assertThat(releases.of(shop)).isEmpty();
        assertThat(api.configMaps()
                        .inNamespace(shop.namespace())
                        .withName("settings")
                        .get())
                .isNull();
        assertThat(api.persistentVolumes()
                        .withName(unrecorded.id())
                        .require()
                        .getSpec()
                        .getPersistentVolumeReclaimPolicy())
                .isEqualTo("Retain");
        OperationData kept = OperationData.read(api, lastRun().id()).orElseThrow();
        assertThat(kept.toValues().secrets()).containsValue(password);
    }

    /** Pads the release's JSON, and marks it as interrupted. Helm can still read it. */
    private void inflateRelease() throws IOException {
        Secret secret = api.secrets()
                .inNamespace(shop.namespace())
                .withName("sh.helm.release.v1.shop.v1")
                .require();
        byte[] original = Base64.getDecoder()
                .decode(Base64.getDecoder().decode(secret.getData().get("release")));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream padding = new GZIPOutputStream(packed)) {
            padding.write(" ".repeat(21 << 20).getBytes(StandardCharsets.UTF_8));
        }
        packed.write(original);
        secret.setStringData(Map.of("release", Base64.getEncoder().encodeToString(packed.toByteArray())));
        secret.getMetadata().setUid(null); // Releases remembers the contents by uid
        secret.getMetadata().setResourceVersion(null);
        secret.getMetadata().getLabels().put("status", "uninstalling");
        api.resource(secret).delete();
        api.resource(secret).create();
    }
}
