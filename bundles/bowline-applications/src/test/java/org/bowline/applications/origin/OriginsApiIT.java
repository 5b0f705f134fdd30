package org.bowline.applications.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.applications.Fixtures;
import org.bowline.applications.ModuleFixture;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ReleaseState;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class OriginsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String ROWS = "{kind: PersistentVolumeClaim, metadata: {name: rows}}";

    private Duration now = Duration.ZERO;
    private String claim;

    OriginsApiIT() {
        super(SERVER);
    }

    @BeforeEach
    void provisionRows() {
        claim = provision("rows", "rows").claim();
    }

    private Origin origin() {
        return volumes.get(0).origin().orElseThrow();
    }

    private OriginController controller() {
        return new OriginController(kubernetes, group, data, origins, files, () -> now.toNanos());
    }

    private void loseSecret(Origin origin) throws IOException {
        ValueStore.SECRETS.delete(api, origin.id());
        SERVER.awaitState(state -> !ValueStore.SECRETS.list(state).contains(origin.id()));
    }

    @Test
    void aSnapshotKeepsItsPasswordAfterTheVolumeIsErased() throws IOException {
        complete(install("claims: [rows]"));
        String password = applied().get("password");
        Origin first = origin();
        saved.add(new Volumes.SavedData(claim, "monday", Optional.of(first), Instant.EPOCH));
        complete(uninstall("rows"));

        assertThat(install("").plan().warnings()).singleElement().asString().contains("starts empty", "monday");
        provision("rows", "empty");
        volumes.clear(); // the real volume appears only after the plan
        complete(install(""));

        assertThat(applied()).containsEntry("password", password);
        assertThat(origins.mismatches(claim, first)).isEmpty();
        complete(upgrade("password: hunter22"));
        eventually(() -> assertThat(origins.mismatches(claim, first).toString())
                .contains("2.0.0", "another value of password")
                .doesNotContain("hunter22", password));
        assertThat(origins.mismatches(claim + "-copy", first)).isEmpty();
    }

    @Test
    void aNewClusterAdoptsAVolumeWithItsPassword() throws IOException {
        complete(install("{claims: [rows], password: hunter22}"));
        complete(uninstall());
        loseSecret(origin());
        clusterId = "next";

        assertThat(install("password: wrong").plan().warnings())
                .singleElement()
                .asString()
                .contains("another value of password");
        complete(install(""));

        assertThat(applied()).containsEntry("password", "hunter22");
    }

    @Test
    void thePlanWarnsAboutAReusedVolumeUntilItsHostIsAReachableNode() throws IOException {
        volumes.set(0, new Volumes.Volume("pv", claim, Fixtures.HOST, "b", Optional.empty()));
        String warning = "b is not a reachable node";
        assertThat(install("claims: [rows]").plan().warnings()).anyMatch(text -> text.contains(warning));

        otherNodes.add(new KubernetesAccess.Node("b", Fixtures.HOST, "b", "192.0.2.2", true, false, true));
        assertThat(install("claims: [rows]").plan().warnings()).anyMatch(text -> text.contains(warning));

        otherNodes.set(0, new KubernetesAccess.Node("b", Fixtures.HOST, "b", "192.0.2.2", false, false, true));
        assertThat(install("claims: [rows]").plan().warnings()).noneMatch(text -> text.contains(warning));
    }

    @Test
    void dataThatIsAheadOfARestoredReleaseIsReportedUntilTheNextUpgrade() throws IOException {
        complete(install("claims: [rows]"));
        complete(upgrade("password: hunter22"));
        var secrets = api.secrets().inNamespace(shop.namespace());
        secrets.withName("sh.helm.release.v1.shop.v2").delete();
        secrets.withName("sh.helm.release.v1.shop.v1")
                .accept(secret -> secret.getMetadata().getLabels().put("status", "deployed"));
        loseSecret(origin());

        origins.updateIdle(SERVER.state());
        eventually(() ->
                assertThat(monitor.find(shop.toString()).problems().toString()).contains("shop 2.0.0"));
        enableSnapshots();
        Origin ahead = origin();
        complete(upgrade(""));

        assertThat(applied()).containsEntry("password", "hunter22");
        eventually(() -> assertThat(monitor.find(shop.toString()).problems()).isEmpty());

        saved.add(new Volumes.SavedData(
                claim, lastRun().state().request().snapshot(), Optional.of(ahead), Instant.EPOCH));
        assertThat(rollback(true).plan().warnings().toString())
                .contains("the data of version 2.0.0", "another value of password");
    }

    @Test
    void theValuesOfAForeignRevisionAreReplicatedUntilNothingNeedsThem() throws IOException {
        storeRevision(1, "deployed", ROWS);
        try (OriginController controller = controller()) {
            controller.round();
            Origin origin = origin();
            SERVER.awaitState(state -> ValueStore.SECRETS.list(state).contains(origin.id()));
            files.delete(origin.id());
            controller.round();
            loseSecret(origin);
            now = Duration.ofDays(1);
            controller.round();
            SERVER.awaitState(state -> ValueStore.SECRETS.list(state).contains(origin.id()));

            volumes.clear();
            controller.round();
            assertThat(files.ids()).contains(origin.id());
            now = Duration.ofDays(2);
            controller.round();
            assertThat(new ValueStore(kubernetes, files).get(origin.id())).isEmpty();
        }
    }

    @Test
    void valuesAreInheritedNeitherFromACopyNorIfTheyAreLost() throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        Origin first = origin();
        ReleaseState uninstalled = new ReleaseState(slice.get(shop), List.of());
        volumes.clear();
        data.requireVolumes().setOrigin(Set.of(provision("copy", "copy").id()), first);
        assertThat(origins.inherited(uninstalled)).isEmpty();

        saved.add(new Volumes.SavedData(claim, "monday", Optional.of(first), Instant.EPOCH));
        assertThat(origins.inherited(uninstalled)).contains(first);
        loseSecret(first);
        files.delete(first.id());
        assertThat(origins.inherited(uninstalled)).isEmpty();
    }

    @Test
    void twoReleasesThatDeclareOneClaimDoNotTakeTurnsAsItsOrigin() throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        Origin first = origin();
        String sameClaim =
                "{kind: PersistentVolumeClaim, metadata: {name: rows, namespace: %s}}".formatted(shop.namespace());
        shop = new ReleaseName(SERVER.newNamespace(), "shop");
        storeRevision(1, "deployed", sameClaim);

        origins.update(ReleaseState.read(shop, slice, new Releases(kubernetes)));

        assertThat(origin()).isEqualTo(first);
    }

    @Test
    void theRaftLeaderDeletesItsValuesIfTheClusterIsDeletedOnAnotherNode() throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        try (OriginController controller = controller()) {
            controller.round();
            clusterId = "";
            controller.round();
            assertThat(files.ids()).containsExactly(origin().id());

            group.setDesiredVoters(Set.of(Fixtures.HOST));
            controller.round();
            assertThat(files.ids()).isEmpty();
        }
    }

    @Test
    void aChartFindsThePasswordThatItGeneratedForKeptData() throws IOException {
        var secret = api.secrets().inNamespace(shop.namespace()).withName("db");
        complete(install("{claims: [rows], mode: generating}"));
        String password = secret.require().getData().get("password");
        complete(uninstall());
        assertThat(secret.get()).isNull();
        loseSecret(origin());
        clusterId = "next";

        assertThat(install("").plan().warnings()).singleElement().asString().contains("Secret db", "lookup");
        assertThat(secret.get()).as("after planning").isNull();
        complete(install(""));

        assertThat(secret.require().getData()).containsEntry("password", password);
    }

    @Test
    void aGoodUpgradeWaitsForTheVolumesModuleAndToleratesAFailingDisk() throws IOException {
        complete(install("claims: [rows]"));
        Path directory = host.data().resolve(files.directory());
        Volumes service = data.requireVolumes();
        start(upgrade(""));
        FileTree.delete(directory);
        Files.createFile(directory);
        AtomicInteger attempts = new AtomicInteger();

        String failure = finish((run, attempt) -> {
            if (attempts.incrementAndGet() == 2) {
                data.unbindVolumes(service);
            } else if (attempts.get() == 15) {
                data.bindVolumes(service);
            }
            return steps.perform(run, attempt);
        });

        assertThat(failure).isEmpty();
        assertThat(applied()).containsEntry("version", "2.0.0");
        assertThat(origin().version()).isEqualTo("2.0.0");
    }

    @Test
    void anUnrelatedCommitReadsNoRelease() throws IOException {
        storeRevision(1, "deployed", "{unreadable, so never cached");
        AtomicInteger reads = new AtomicInteger();
        Releases counting = new Releases(TestServices.proxy(KubernetesAccess.class, (proxy, method, arguments) -> {
            reads.incrementAndGet();
            return method.invoke(kubernetes, arguments);
        }));
        origins = new Origins(kubernetes, slice, operations, counting, data, files);
        try (OriginController controller = controller()) {
            controller.round();
            reads.set(0);
            slice.replaceIdle(slice.get(shop), slice.get(shop).withClaims(Set.of("other/first")));
            controller.round();
            assertThat(reads).hasValue(0);

            provision("more", "more");
            slice.replaceIdle(slice.get(shop), slice.get(shop).withClaims(Set.of("other/second")));
            controller.round();
            assertThat(reads).hasPositiveValue();
        }
    }

    @Test
    void aRestoredSiteGetsItsValuesFromTheBackupAlthoughItsSnapshotsAreListedLate(@TempDir Path machine)
            throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        Origin first = origin();
        TestHost fresh = TestHost.linkable("new", machine);
        Path restored = Files.createDirectories(fresh.data().resolve(files.directory()));
        for (Path file : FileTree.children(host.data().resolve(files.directory()))) {
            if (files.includes(file.getFileName().toString())) {
                Files.copy(file, restored.resolve(file.getFileName()));
            }
        }
        files = new ValueFiles(fresh);
        origins = new Origins(kubernetes, slice, operations, new Releases(kubernetes), data, files);
        volumes.clear();
        loseSecret(first);

        try (OriginController controller = controller()) {
            clusterId = "";
            controller.round();
            saved.add(new Volumes.SavedData(claim, "backup", Optional.of(first), Instant.EPOCH));
            clusterId = "cluster";
            now = Duration.ofDays(1);
            controller.round();
        }

        assertThat(ValueStore.SECRETS.read(api, first.id())).isPresent();
        assertThat(origins.values(new ReleaseState(slice.get(shop), List.of())).secrets())
                .containsValue("hunter22");
    }

    @Test
    void uninstallingWarnsAboutPasswordsThatAreNotValues() throws IOException {
        String secret = "{kind: Secret, metadata: {name: db}, stringData: {password: %s}}";
        storeRevision(1, "deployed", ROWS, secret.formatted("hunter22"));
        assertThat(uninstall().plan().warnings()).isEmpty();

        storeRevision(2, "deployed", ROWS, secret.formatted("r4nd0m"));
        assertThat(uninstall().plan().warnings())
                .singleElement()
                .asString()
                .contains("passwords")
                .doesNotContain("r4nd0m");
    }

    @Test
    void anOperationAndARestoreExcludeEachOther() throws IOException {
        replacement = Optional.of("Restore rows");
        refusal(ApplicationRefusals.BUSY, () -> start(install("claims: [rows]")));
        refusal(ApplicationRefusals.BUSY, () -> start(uninstall()));
        replacement = Optional.empty();
        start(install("claims: [rows]"));
        assertThat(origins.runningOperations(shop.namespace())).hasSize(1);
        assertThat(origins.runningOperations("other")).isEmpty();

        replacement = Optional.of("Restore rows");
        AtomicInteger checks = new AtomicInteger();
        assertThatIOException()
                .isThrownBy(() -> steps.perform(lastRun(), () -> {
                    if (checks.incrementAndGet() > 4) {
                        throw new IOException("deadline");
                    }
                }))
                .withMessage("deadline");

        assertThat(api.persistentVolumes()
                        .withName(volumes.get(0).id())
                        .require()
                        .getSpec()
                        .getPersistentVolumeReclaimPolicy())
                .as("the first change of the step")
                .isEqualTo("Delete");
    }

    @Test
    void theVersionBeforeAnUpgradeIsKnownForTheApplicationsOwnClaims() throws IOException {
        complete(install("claims: [rows]"));
        Instant before = slice.get(shop).last().orElseThrow().endedAt();
        eventually(() -> assertThat(Instant.now()).isAfter(before.plusSeconds(1))); // the history has whole seconds
        complete(upgrade(""));

        assertThat(origins.otherVersionAt(before, claim, origin())).contains("1.0.0");
        assertThat(origins.otherVersionAt(before, claim + "-copy", origin())).isEmpty();
        assertThat(origins.otherVersionAt(Instant.now(), claim, origin())).isEmpty();
    }

    @Test
    void aDamagedFileIsRepairedWhileItsSecretStillExists() throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        String id = origin().id();
        SERVER.awaitState(state -> ValueStore.SECRETS.list(state).contains(id));
        try (OriginController controller = controller()) {
            controller.round();
            for (String suffix : List.of(".values", ".values.copy")) {
                Files.write(host.data().resolve(files.directory()).resolve(id + suffix), new byte[40]);
            }
            now = Duration.ofHours(1);
            controller.round();
        }
        assertThat(files.read(id)).isPresent();
    }

    @Test
    void anOperationThatCannotUpdateTheOriginsFailsWithTheReason() throws IOException {
        storeRevision(1, "deployed", ROWS);
        start(uninstall());
        Volumes service = data.requireVolumes();
        data.bindVolumes(TestServices.proxy(Volumes.class, (proxy, method, arguments) -> {
            if (method.getName().equals("setOrigin")) {
                throw new IOException("the commit failed");
            }
            return method.invoke(service, arguments);
        }));

        assertThat(finish(steps)).contains("the commit failed");
    }
}
