package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Commit;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Phase;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.ApplicationMetrics;
import org.bowline.applications.status.ApplicationReports;
import org.bowline.base.operation.Run;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.api.Volumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests plans, steps and reports on revisions that are stored directly, which is faster than running Helm. */
@Timeout(300)
class StoredReleasesApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    private static final String CLAIM = "{kind: PersistentVolumeClaim, metadata: {name: rows}}";

    StoredReleasesApiIT() {
        super(SERVER);
    }

    private void recordOperation(Finished finished) throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop).finish(finished));
    }

    @Test
    void anUpgradeSkipsItsSnapshotOnlyIfExcludedAndThenNeedsItsOwnApproval() throws IOException {
        storeRevision(1, "deployed", CLAIM);
        provision("rows", "rows");
        Applications.Proposal upgrade = upgrade("claims: [rows]");
        data.unbindVolumes(data.requireVolumes());
        refusal(ApplicationRefusals.VOLUMES_UNAVAILABLE, () -> start(upgrade));
        refusal(ApplicationRefusals.VOLUMES_UNAVAILABLE, () -> start(uninstall("rows")));
        assertThat(operations.all()).isEmpty();

        data.bindVolumes(snapshots);
        Plan covered = upgrade.plan();
        assertThat(covered.changes()).extracting(Plan.Change::what).contains("snapshotted");
        assertThat(covered.warnings()).singleElement().asString().contains("from the chart foreign");

        snapshots.excluded = true;
        Plan excluded = upgrade.plan();
        assertThat(excluded.warnings()).anyMatch(text -> text.contains("excluded"));
        assertThat(excluded.fingerprint()).isNotEqualTo(covered.fingerprint());
    }

    @Test
    void aRollbackWarnsAboutTheDataAndIsApprovedForOneRevision() throws IOException {
        storeRevision(1, "superseded");
        storeRevision(2, "superseded");
        storeRevision(3, "deployed", CLAIM);
        provision("rows", "rows");

        Plan toSecond = rollback(false).plan();
        Applications.Proposal toFirst = applications.rollback(shop, Optional.of(1), false, Optional.empty(), USER);

        assertThat(toSecond.warnings()).asString().contains("not reverted", "no longer use the data in rows");
        refusal(Refusal.PLAN_CHANGED, () -> toFirst.start(Approval.of(toSecond)));
    }

    @Test
    void anOperationFallsBackToTheDeployedRevisionAndKeepsTheClaimsOfBothVersions() throws IOException {
        storeRevision(1, "superseded", CLAIM.replace("rows", "older"));
        storeRevision(2, "deployed", CLAIM);
        storeRevision(3, "failed");

        start(rollback(false));

        assertThat(lastRun().state().request())
                .extracting(Request::target, Request::fallback, Request::base)
                .containsExactly(1, 2, 3);
        assertThat(slice.get(shop).claims()).containsOnly(shop.namespace() + "/rows", shop.namespace() + "/older");
    }

    @Test
    void aFailedRevisionIsNeverTheFallback() throws IOException {
        storeRevision(1, "superseded");
        storeRevision(2, "failed");
        String id = start(rollback(false));
        storeRevision(3, "pending-rollback");
        assertThat(applications.history(shop))
                .extracting(HistoryEntry::revision)
                .containsExactly(2, 1);

        operations.cancel(id, USER);

        assertThat(finish(steps)).contains("no successful revision");
        assertThat(releases.of(shop)).noneMatch(Stored::isPending);
        assertThat(operations.tasks()).isEmpty();
        assertThat(audit.events()).extracting(AuditEvent::action).contains("application.cancel");
        assertThat(applications.history(shop))
                .extracting(HistoryEntry::revision, entry -> entry.failure().isEmpty())
                .containsExactly(tuple(3, false), tuple(2, false), tuple(1, true));
    }

    @Test
    void aRevisionThatAppearsBeforeTheFirstAttemptIsNotTakenForItsResult() throws IOException {
        storeRevision(1, "superseded");
        storeRevision(2, "failed");
        OperationData.delete(api, start(rollback(false)));
        storeRevision(3, "deployed");

        assertThat(finish(steps)).contains("values are missing");
    }

    @Test
    void aVolumeOfAForeignReleaseCanBeErasedButNotThatOfANeighbour() throws IOException {
        storeRevision(1, "deployed", CLAIM);
        Volume own = provision("rows", "rows");
        provision("wiki", "wiki");

        refusal(ApplicationRefusals.VOLUME_UNKNOWN, () -> start(uninstall("wiki")));
        String id = start(uninstall("rows"));

        assertThat(lastRun().state().request().erase()).containsExactly(own.id());
        assertThat(OperationData.read(api, id).orElseThrow().toValues().secrets())
                .containsValue("hunter22");
    }

    @Test
    void erasingIsRepeatedAfterATemporaryRefusalOfAnyModule() throws IOException {
        storeRevision(1, "deployed", CLAIM);
        provision("rows", "rows");
        String id = start(uninstall("rows"));
        Run<Task> erasing = Run.of(
                id,
                shop.toString(),
                USER,
                group.view().self(),
                lastRun().state().at(Phase.ERASE));

        for (RefusalType type : List.of(Refusal.STALE_REVISION, RefusalType.of("reserved", 503, "Reserved", "Wait."))) {
            eraseRefusals.add(new Reason(type, "Try again"));
            assertThatIOException()
                    .isThrownBy(() -> steps.perform(erasing, () -> {}))
                    .withMessageContaining("Try again");
        }
    }

    @Test
    void neitherAFailedUpgradeNorASuccessfulUninstallationSkipsTheHooks() throws IOException {
        storeRevision(1, "deployed");
        for (Finished last : List.of(Fixtures.rolledBack(1), Fixtures.succeeded(Action.UNINSTALL, 1))) {
            recordOperation(last);
            assertThat(uninstall().plan().warnings()).isEmpty();
        }
    }

    @Test
    void passwordsAreMaskedInTheFormAndForgottenWithTheLastVolume() throws IOException {
        storeRevision(1, "deployed");
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            assertThat(applications
                            .form("shop:1.0.0", Optional.of(shop), budget)
                            .toString())
                    .contains(Settings.MASK)
                    .doesNotContain("hunter22");
        }

        OperationData.of(applications.installed(shop).values(), Map.of(), Map.of())
                .write(api, "app-1");
        Application uninstalled = slice.get(shop)
                .withClaims(Set.of(provision("rows", "rows").claim()))
                .finish(Fixtures.succeeded(Action.UNINSTALL, 1));
        ReleaseState state = new ReleaseState(uninstalled, List.of());
        assertThat(state.values(releases, kubernetes, volumes).secrets()).containsValue("hunter22");
        volumes.clear();
        assertThat(state.values(releases, kubernetes, volumes).secrets()).isEmpty();
    }

    @Test
    void theInstalledPackageIsProtectedOnlyInItsOwnCluster() throws IOException {
        recordOperation(Fixtures.succeeded(Action.INSTALL, 0));
        assertThat(slice.needs().toString()).contains(Fixtures.digest(0).value(), shop.toString());

        clusterId = "next";
        assertThat(slice.needs().toString()).doesNotContain(Fixtures.digest(0).value());
        assertThat(slice.get(shop).history()).isEmpty();
    }

    @Test
    void aChangeOfAnExistingRecordFailsAConcurrentCommit() throws IOException {
        recordOperation(Fixtures.succeeded(Action.INSTALL, 0));
        Commit removal = slice.replacement(slice.get(shop), null, USER);
        recordOperation(Fixtures.succeeded(Action.UPGRADE, 1));

        refusal(Refusal.STALE_REVISION, () -> group.commit(removal));
    }

    @Test
    void aDegradedApplicationIsReportedButIsNoOutage() throws IOException {
        String service =
                "{kind: Service, metadata: {name: web, namespace: %s}, spec: {type: LoadBalancer, ports: [{port: 80}]}}"
                        .formatted(shop.namespace());
        storeRevision(1, "deployed", service);
        eventually(() -> assertThat(monitor.find("shop").health()).isEqualTo(Health.HEALTHY));
        api.resource(Fixtures.object(Service.class, service)).create();
        eventually(() -> assertThat(monitor.find("shop").health()).isEqualTo(Health.DEGRADED));

        ApplicationReports reports = new ApplicationReports(monitor, logs);
        Map<Object, Object> gauges = new HashMap<>();
        new ApplicationMetrics(monitor)
                .collect(TestServices.proxy(
                        Metrics.class, (proxy, method, arguments) -> gauges.put(arguments[0], arguments[2])));
        assertThat(gauges)
                .containsEntry("bowline_application_up", 1)
                .as("what the graphs need from this one source")
                .containsKeys("bowline_application_health", "bowline_application_desired_pods");
        assertThat(reports.problems()).extracting(SiteCheck.Finding::outage).containsExactly(false);
    }

    @Test
    void theStatusFollowsVolumesAndOperationsWithoutAChangeInKubernetes() throws IOException {
        storeRevision(1, "deployed", CLAIM);
        eventually(() -> assertThat(monitor.find("shop").health()).isEqualTo(Health.HEALTHY));

        volumes.add(new Volume("pv", shop.namespace() + "/rows", Fixtures.HOST, "b", Optional.of(1L)));
        assertThat(monitor.find("shop").volumes()).hasSize(1);
        recordOperation(Fixtures.rolledBack(1));
        assertThat(monitor.find("shop").lastFailure()).isNotEmpty();
    }

    @Test
    void theSnapshotsServiceThatReplacesAnotherStaysBound() throws IOException {
        MemoryVolumes updated = new MemoryVolumes(this);
        data.bindVolumes(snapshots);
        data.bindVolumes(updated);
        data.unbindVolumes(snapshots);

        assertThat(data.requireVolumes()).isSameAs(updated);
    }

    @Test
    void aPasswordIsGeneratedAgainOnRequest() throws IOException {
        storeRevision(1, "deployed");
        DeployRequest request = new DeployRequest(
                "shop:2.0.0",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(List.of("/password")),
                Optional.empty());

        String id = start(applications.upgrade(shop, request, USER));

        assertThat(OperationData.read(api, id).orElseThrow().toValues().secrets())
                .hasSize(1)
                .doesNotContainValue("hunter22");
    }

    @Test
    void anApprovalDoesNotCoverOtherValues() throws IOException {
        Approval reviewed = Approval.of(install("text: reviewed").plan());

        refusal(Refusal.PLAN_CHANGED, () -> install("text: other").start(reviewed));
    }

    @Test
    void atMost2000EventsAreReadFromANamespace() throws IOException {
        storeRevision(1, "deployed", CLAIM);
        IntStream.rangeClosed(1, 2001).parallel().forEach(this::createEvent);

        assertThat(logs.events(monitor.find("shop")))
                .extracting(ApplicationEvent::message)
                .satisfiesExactly(
                        notice -> assertThat(notice).contains("first 2000"),
                        last -> assertThat(last).isEqualTo("2000"));
        assertThat(logs.warnings(monitor.find("shop"))).hasSize(2);
    }

    /** The events are listed by their number. Those below 2000 belong to another application. */
    private void createEvent(int number) {
        api.resource(new EventBuilder()
                        .withNewMetadata()
                        .withNamespace(shop.namespace())
                        .withName("event-%04d".formatted(number))
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withNamespace(shop.namespace())
                        .withName(number < 2000 ? "other" : "rows")
                        .endInvolvedObject()
                        .withType("Warning")
                        .withMessage(Integer.toString(number))
                        .build())
                .create();
    }

    @Test
    void anUninstalledApplicationStaysListedWhileItsVolumesAreUnknown() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop).withClaims(Set.of(shop.namespace() + "/rows")));
        refusal(Refusal.NOT_FOUND, () -> monitor.find(shop.toString()));

        data.unbindVolumes(data.requireVolumes());
        ApplicationStatus status = monitor.find(shop.toString());
        assertThat(status.health()).isEqualTo(Health.NOT_INSTALLED);
        assertThat(status.problems()).singleElement().asString().contains("volumes module");

        provision("rows", "rows");
        data.bindVolumes(snapshots);
        assertThat(monitor.find(shop.toString()).problems()).isEmpty();
    }
}
