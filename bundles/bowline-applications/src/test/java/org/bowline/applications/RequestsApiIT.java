package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.plan.Approval;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.operation.Cleanup;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.ApplicationMetrics;
import org.bowline.applications.status.ApplicationReports;
import org.bowline.base.trust.TrustRule;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.TestServices;
import org.bowline.testkit.TestTar;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests refusals and cleanup, which need no running operation. */
@Timeout(300)
class RequestsApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    RequestsApiIT() {
        super(SERVER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: many                      | application-values-invalid | replicas
            mode: [                             | application-values-invalid | parsed
            image: example.com/absent:1         | application-images-missing | absent
            {mode: leaking, password: hunter22} | application-chart-invalid  | bad password ********
            mode: huge                          | application-chart-invalid  | 8 MiB
            mode: greedy                        | application-chart-invalid  | memory
            """)
    void badValuesAndHostileChartsAreRefusedAndAudited(String values, String code, String detail) throws IOException {
        RefusedException refused = catchThrowableOfType(RefusedException.class, () -> start(install(values)));

        assertThat(refused.detail()).contains(detail);
        assertThat(refused.refusal().code()).isEqualTo(code);
        assertThat(operations.all()).isEmpty();
        assertThat(api.secrets().inNamespace("kube-system").list().getItems()).isEmpty();
        assertThat(audit.events()).extracting(AuditEvent::action).containsExactly("application.install");
    }

    @Test
    void anUnsignedChartIsNotEvenRenderedIfSignaturesAreRequired() {
        configure(true, 3);

        refusal(TrustRule.SIGNATURE_REQUIRED, () -> install("mode: leaking").plan());
    }

    @Test
    void anImageThatIsUploadedAfterTheReviewIsNotInstalled() throws IOException {
        Approval reviewed = Approval.of(install("").plan());

        content.addImage(Fixtures.digest(2));

        refusal(Refusal.PLAN_CHANGED, () -> install("").start(reviewed));
        assertThat(operations.all()).isEmpty();
    }

    @Test
    void anUpgradeNeedsAnInstalledReleaseWithTheSameName() {
        refusal(ApplicationRefusals.NOT_INSTALLED, () -> upgrade("").plan());
        refusal(Refusal.REQUEST_INVALID, () -> applications.upgrade(Fixtures.SHOP, request("2.0.0", "", 60), USER));
    }

    @Test
    void aRunningOperationExcludesOtherChangesAndProtectsItsPackage() throws IOException {
        Application before = slice.get(shop);
        Commit concurrent = slice.replacement(before, before, USER);

        start(install(""));

        refusal(ApplicationRefusals.BUSY, () -> uninstall().plan());
        refusal(
                ApplicationRefusals.BUSY,
                () -> operations.submit(Task.of(shop, Fixtures.request(Action.INSTALL, 0)), concurrent));
        refusal(ApplicationRefusals.BUSY, () -> slice.replaceIdle(slice.get(shop), null));
        assertThat(slice.needs().toString())
                .contains(packages.find("shop:1.0.0").id().value());
    }

    @Test
    void aPlanCannotStartAfterAnotherOperationHasEnded() throws IOException {
        Application before = slice.get(shop);
        Commit concurrent = slice.replacement(before, before, USER);

        slice.replaceIdle(before, before.finish(Fixtures.succeeded(Action.INSTALL, 0)));

        refusal(ApplicationRefusals.BUSY, () -> slice.replacement(before, before, USER));
        refusal(
                ApplicationRefusals.BUSY,
                () -> operations.submit(Task.of(shop, Fixtures.request(Action.INSTALL, 0)), concurrent));
    }

    @Test
    void aNodeWithoutACacheReportsUnknownAndAWorkerRefuses() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop).finish(Fixtures.succeeded(Action.INSTALL, 0)));

        unavailable = Optional.of(new Reason(Refusal.STARTING, "Not loaded"));
        assertThat(monitor.find("shop").health()).isEqualTo(Health.UNKNOWN);
        assertThat(monitor.find("shop").ageSeconds()).isEmpty();

        unavailable = Optional.of(new Reason(Refusal.USE_THE_LEADER, "A worker"));
        refusal(Refusal.USE_THE_LEADER, monitor::current);
        assertThat(monitor.latest()).isEmpty();
    }

    @Test
    void oldPackagesAreRemovedUnlessPodsUseThem() throws IOException {
        configure(false, 1);
        content.addPackage("3.0.0");
        content.addPackage("4.0.0");
        content.inUse.add("shop-1.0.0.tar");
        List<Digest> installed = packages.all().stream().map(ChartPackage::id).toList();
        Cleanup cleanup =
                new Cleanup(kubernetes, slice, operations, group, packages, content.catalog(), settings, data);
        try (cleanup) {
            slice.replaceIdle(slice.get(shop), slice.get(shop).withPackages(installed));

            eventually(() -> assertThat(slice.get(shop).packages()).hasSize(3));
        }

        assertThat(packages.all()).extracting(ChartPackage::version).containsExactly("4.0.0", "3.0.0", "1.0.0");
    }

    @Test
    void theRecordsOfADeletedClusterAreRemoved() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop));
        clusterId = "next";
        assertThat(slice.orphans()).hasSize(1);

        Cleanup cleanup =
                new Cleanup(kubernetes, slice, operations, group, packages, content.catalog(), settings, data);
        try (cleanup) {
            eventually(() -> assertThat(slice.orphans()).isEmpty());
        }
    }

    private void createCorruptRelease(String namespace) {
        String yaml = """
                metadata:
                  name: sh.helm.release.v1.shop.v1
                  namespace: %s
                  labels: {owner: helm, name: shop, status: deployed}
                type: helm.sh/release.v1
                stringData: {release: junk}
                """;
        api.resource(Fixtures.object(Secret.class, yaml.formatted(namespace))).create();
    }

    @Test
    void uninstallingAReleaseThatHelmCannotReadEitherFailsWithAFix() throws IOException {
        createCorruptRelease(shop.namespace());

        start(uninstall());

        assertThat(finish(steps)).contains("bowline kubectl");
    }

    @Test
    void onlyTheRevisionsOfOneNamespaceAreListed() throws IOException {
        createCorruptRelease(shop.namespace());
        createCorruptRelease(SERVER.newNamespace());

        assertThat(releases.of(shop)).hasSize(1);
    }

    @Test
    void aPackageThatAnotherApplicationCanReturnToIsNotRemoved() throws IOException {
        configure(false, 1);
        content.addPackage("3.0.0");
        List<Digest> installed = packages.all().stream().map(ChartPackage::id).toList();
        Application other = slice.get(Fixtures.SHOP);
        slice.replaceIdle(other, other.withPackages(List.of(installed.get(2))));
        slice.replaceIdle(slice.get(shop), slice.get(shop).withPackages(installed));

        Cleanup cleanup =
                new Cleanup(kubernetes, slice, operations, group, packages, content.catalog(), settings, data);
        try (cleanup) {
            eventually(() -> assertThat(slice.get(shop).packages()).hasSize(2));
        }

        assertThat(packages.all()).extracting(ChartPackage::version).contains("1.0.0");
    }

    @Test
    void aChartThatIsUploadedAfterTheReviewIsNotInstalled() throws IOException {
        Approval reviewed = Approval.of(install("").plan());

        content.addPackage("1.0.0", new TestTar().file("shop/README.md", new byte[1]));

        refusal(Refusal.PLAN_CHANGED, () -> install("").start(reviewed));
    }

    @Test
    void anUnknownStateIsAnOutageInAlertsAndMetrics() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop).finish(Fixtures.rolledBack(1)));
        unavailable = Optional.of(new Reason(Refusal.STARTING, "Not loaded"));
        ApplicationReports reports = new ApplicationReports(monitor, logs);
        Map<Object, Object> gauges = new HashMap<>();

        new ApplicationMetrics(monitor)
                .collect(TestServices.proxy(
                        Metrics.class, (proxy, method, arguments) -> gauges.put(arguments[0], arguments[2])));

        assertThat(gauges)
                .containsEntry("bowline_application_up", 0)
                .containsEntry("bowline_application_last_operation_failed", 1);
        assertThat(reports.problems()).singleElement().matches(SiteCheck.Finding::outage);
    }

    @Test
    void aRestoreOmitsTheClaimsOfANeighbour() throws IOException {
        data.bindVolumes(snapshots);

        data.planRestore(Fixtures.NEW.withClaims(Set.of("shop/data-db-#")), "upgrade");
        assertThat(snapshots.plannedClaims).accepts("shop/data-db-0").rejects("shop/wiki");
    }

    @Test
    void aForeignReleaseStaysListedWhileTheCacheOfItsClusterReloads() throws IOException {
        createCorruptRelease(shop.namespace());
        eventually(() ->
                assertThat(monitor.find(shop.toString()).problems().toString()).contains("corrupt"));

        unavailable = Optional.of(new Reason(Refusal.STARTING, "Not loaded"));
        assertThat(monitor.find(shop.toString()).health()).isEqualTo(Health.UNKNOWN);

        clusterId = "next";
        assertThat(monitor.current()).isEmpty();
    }
}
