package org.bowline.applications.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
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
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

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
        saved.add(new Volumes.SavedData(claim, "monday", Optional.of(first)));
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

        saved.add(new Volumes.SavedData(claim, lastRun().state().request().snapshot(), Optional.of(ahead)));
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

        saved.add(new Volumes.SavedData(claim, "monday", Optional.of(first)));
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
    void theLastLeaderOfADeletedClusterKeepsTheNeededValuesWhenItIsDemoted() throws IOException {
        storeRevision(1, "deployed", ROWS);
        origins.confirm(shop);
        try (OriginController controller = controller()) {
            controller.round();
            clusterId = "";
            controller.round();
            group.setDesiredVoters(Set.of(Fixtures.HOST));
            assertThat(group.view().voter()).isFalse();
            controller.round();
            assertThat(files.ids()).containsExactly(origin().id());

            volumes.clear();
            controller.round();
            now = Duration.ofDays(1);
            controller.round();
            assertThat(files.ids()).isEmpty();
        }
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
}
