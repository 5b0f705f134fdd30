package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Refusal;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.Task;
import org.bowline.base.operation.Run;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.TrustRule;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.testkit.TestPublisher;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests what protects data and signatures on the less common paths of an operation. */
@Timeout(300)
class SafeguardsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String UNSIGNED_IMAGE = "image: " + TestContent.IMAGE + "@" + Fixtures.digest(2);

    SafeguardsApiIT() {
        super(SERVER);
    }

    /** Returns the publisher's key file. */
    private Path uploadSignedPackageAndAnotherImage() throws IOException {
        TestPublisher acme = new TestPublisher("acme");
        content.addSignedPackage("1.0.0", Fixtures.digest(1), acme);
        content.addImage(Fixtures.digest(2));
        return acme.install(host.etc(), CodeKind.APPLICATION);
    }

    private static List<String> consents(Applications.Proposal proposal) throws IOException {
        return proposal.plan().consents().stream().map(Plan.Consent::name).toList();
    }

    private String reclaimPolicy(Volume volume) {
        return api.persistentVolumes().withName(volume.id()).require().getSpec().getPersistentVolumeReclaimPolicy();
    }

    private Resource<StatefulSet> workload() {
        return api.apps().statefulSets().inNamespace(shop.namespace()).withName("db");
    }

    /** No kubelet ever confirms the pod's deletion. */
    private Resource<Pod> upgradeWithPodOnAnotherHost(boolean lost) throws IOException {
        enableSnapshots();
        complete(install(""));
        complete(upgrade(""));
        otherNodes.add(new Node("b", Fixtures.HOST, "b", "192.0.2.2", lost, false, false));
        String yaml = """
                metadata:
                  name: stuck
                  namespace: %s
                  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: %s, blockOwnerDeletion: true}]
                spec: {nodeName: b, containers: [{name: main, image: main}]}
                """.formatted(
                        shop.namespace(), workload().require().getMetadata().getUid());
        Resource<Pod> pod = api.resource(Fixtures.object(Pod.class, yaml));
        pod.create();
        return pod;
    }

    @Test
    void aPodOnALostHostDoesNotBlockARollbackWithData() throws IOException {
        Resource<Pod> pod = upgradeWithPodOnAnotherHost(true);

        complete(applications.rollback(shop, Optional.empty(), true, Optional.of(30), USER));

        assertThat(applied()).containsEntry("version", "1.0.0");
        assertThat(pod.require().isMarkedForDeletion()).isTrue();
    }

    @Test
    void aPodOnALostHostDoesNotBlockAnUninstallation() throws IOException {
        Resource<Pod> pod = upgradeWithPodOnAnotherHost(true);

        complete(uninstall());

        assertThat(workload().get()).isNull();
        assertThat(pod.require().isMarkedForDeletion()).isTrue();
    }

    @Test
    void aWorkloadWhosePodDoesNotStopIsCreatedAgain() throws IOException {
        upgradeWithPodOnAnotherHost(false);

        start(applications.rollback(shop, Optional.empty(), true, Optional.of(10), USER));

        assertThat(finish(steps)).contains("Stopping the pods", "The data was not changed");
        assertThat(workload().require().isMarkedForDeletion()).isFalse();
    }

    @Test
    void anUnsignedPackageReplacesASignedOneOnlyWithConsent() throws Exception {
        uploadSignedPackageAndAnotherImage();
        install("").start(Approval.ANY);
        assertThat(finish(steps)).isEmpty();

        assertThat(consents(upgrade("")))
                .containsExactly(TrustRule.UNSIGNED, TrustRule.UNSIGNED, TrustRule.SIGNER_CHANGE);
        refusal(Approval.CONSENT_REQUIRED, () -> upgrade("").start(Approval.accepting(TrustRule.UNSIGNED)));
        complete(upgrade(""));
        assertThat(consents(upgrade("text: other")))
                .as("the same code with other values")
                .isEmpty();

        content.addImage(Fixtures.digest(3));
        assertThat(consents(upgrade("")))
                .as("another image with the same tag")
                .containsExactly(TrustRule.UNSIGNED, TrustRule.UNSIGNED);
    }

    @Test
    void anImageOutsideTheSignatureMakesTheRevisionUnsigned() throws Exception {
        uploadSignedPackageAndAnotherImage();
        configure(true, 3);
        refusal(TrustRule.SIGNATURE_REQUIRED, () -> start(install(UNSIGNED_IMAGE)));

        configure(false, 3);
        assertThat(install(UNSIGNED_IMAGE).plan().consents())
                .singleElement()
                .asString()
                .contains(TrustRule.UNSIGNED, TestContent.IMAGE);
        complete(install(UNSIGNED_IMAGE));
        complete(upgrade(""));

        configure(true, 3);
        refusal(TrustRule.SIGNATURE_REQUIRED, () -> start(rollback(false)));
    }

    @Test
    void aRollbackNeedsACurrentCacheAndAPublisherThatIsStillTrusted() throws Exception {
        Path key = uploadSignedPackageAndAnotherImage();
        complete(install(""));
        complete(upgrade(""));
        configure(true, 3);
        assertThat(rollback(false).plan().refused()).isEmpty();

        stale = true;
        refusal(Refusal.STARTING, () -> start(rollback(false)));

        stale = false;
        Files.delete(key);
        refusal(TrustRule.SIGNATURE_REQUIRED, () -> start(rollback(false)));
    }

    @Test
    void revertingAnUpgradeThatRenamedAClaimReturnsTheOldVolumeAndKeepsTheNew() throws IOException {
        Volume old = provision("rows", "rows");
        complete(install("claims: [rows]"));
        var claim = api.persistentVolumeClaims().inNamespace(shop.namespace()).withName("rows");
        String id = start(upgrade("claims: [renamed]"));
        Volume added = provision("renamed", "renamed");
        steps.perform(lastRun(), () -> {}); // the cancellation arrives just before the outcome
        eventually(() -> assertThat(claim.get()).isNull());
        assertThat(reclaimPolicy(old)).isEqualTo("Retain");
        // A volume that is provisioned during the upgrade has the policy of its storage class.
        api.persistentVolumes()
                .withName(added.id())
                .accept(volume -> volume.getSpec().setPersistentVolumeReclaimPolicy("Delete"));

        operations.cancel(id, USER);
        String failure = finish(steps);

        assertThat(claim.require().getSpec().getVolumeName()).isEqualTo(old.id());
        assertThat(reclaimPolicy(added)).isEqualTo("Retain");
        assertThat(failure).contains("Rolled back to 1.0.0");
    }

    @Test
    void aVolumeThatWasProvisionedDuringAFailedInstallationIsKept() throws IOException {
        start(install("{mode: rejected, claims: [rows]}"));
        advanceTo(Phase.REVERT);
        Volume volume = provision("rows", "rows");

        assertThat(finish(steps)).contains("removed again");

        assertThat(reclaimPolicy(volume)).isEqualTo("Retain");
    }

    @Test
    void aVolumeThatWasProvisionedAfterTheInstallationSurvivesUninstalling() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop).withClaims(Set.of(shop.namespace() + "/rows")));
        Volume volume = provision("rows", "rows");

        complete(uninstall());

        assertThat(reclaimPolicy(volume)).isEqualTo("Retain");
    }

    @Test
    void theFirstUpgradeOfAForeignReleaseKeepsTheVolumeOfAClaimThatItDrops() throws IOException {
        Volume volume = provision("rows", "rows");
        complete(install("claims: [rows]"));
        slice.replaceIdle(slice.get(shop), null);
        api.persistentVolumes()
                .withName(volume.id())
                .accept(live -> live.getSpec().setPersistentVolumeReclaimPolicy("Delete"));

        complete(upgrade("claims: []"));

        assertThat(reclaimPolicy(volume)).isEqualTo("Retain");
        assertThat(slice.get(shop).volumes(volumes)).extracting(Volume::id).containsExactly(volume.id());
    }

    @Test
    void aFailingRollbackHookIsReportedAndOnlyARollbackWithDataSkipsIt() throws IOException {
        data.bindVolumes(snapshots);
        complete(install("{mode: rejected, hook: pre-rollback}"));
        complete(upgrade(""));

        start(rollback(false));
        assertThat(finish(steps)).contains("The rollback also failed");
        assertThat(releases.of(shop)).noneMatch(Stored::isPending);

        complete(rollback(true));
        assertThat(applied()).containsEntry("version", "1.0.0");
    }

    @Test
    void aStepIsRepeatedIfHelmCannotReachTheApiServer(@TempDir Path directory) throws IOException {
        start(install(""));
        Task task = lastRun().state();
        String closedPort = Files.readString(kubeconfig).replaceAll("https://[0-9.:]+", "https://127.0.0.1:1");
        kubeconfig = Files.writeString(directory.resolve("kubeconfig"), closedPort);

        for (Phase phase : List.of(Phase.APPLY, Phase.REVERT, Phase.UNINSTALL)) {
            Run<Task> run =
                    Run.of(lastRun().id(), shop.toString(), USER, group.view().self(), task.at(phase));
            assertThatIOException()
                    .as("%s", phase)
                    .isThrownBy(() -> steps.perform(run, () -> {}))
                    .withMessageContaining("cluster unreachable");
        }
    }

    @Test
    void aVolumeIsNotErasedWhileItsClaimIsTerminating() throws IOException {
        Volume volume = provision("rows", "rows");
        complete(install("claims: [rows]"));
        api.persistentVolumeClaims()
                .inNamespace(shop.namespace())
                .withName("rows")
                .accept(claim -> claim.addFinalizer("example.com/in-use"));
        start(uninstall("rows"));
        Task erasing = lastRun().state().at(Phase.ERASE);
        Run<Task> run =
                Run.of(lastRun().id(), shop.toString(), USER, group.view().self(), erasing);
        AtomicInteger checks = new AtomicInteger();

        assertThatIOException()
                .isThrownBy(() -> steps.perform(run, () -> {
                    if (checks.incrementAndGet() > 4) {
                        throw new IOException("deadline");
                    }
                }))
                .withMessage("deadline");

        assertThat(volumes).extracting(Volume::id).containsExactly(volume.id());
    }

    @Test
    void nothingIsUninstalledWhileItsVolumesCannotBeErased() throws IOException {
        provision("rows", "rows");
        complete(install("claims: [rows]"));
        start(uninstall("rows"));
        data.unbindVolumes(data.requireVolumes());

        refusal(ApplicationRefusals.VOLUMES_UNAVAILABLE, () -> steps.perform(lastRun(), () -> {}));

        assertThat(releases.of(shop)).hasSize(1);
    }

    @Test
    void nothingIsStoppedForARestoreThatCannotRun() throws IOException {
        data.bindVolumes(snapshots);
        complete(install(""));
        complete(upgrade(""));
        start(rollback(true));
        data.unbindVolumes(snapshots);

        refusal(ApplicationRefusals.VOLUMES_UNAVAILABLE, () -> steps.perform(lastRun(), () -> {}));

        assertThat(api.apps()
                        .statefulSets()
                        .inNamespace(shop.namespace())
                        .list()
                        .getItems())
                .hasSize(1);
    }
}
