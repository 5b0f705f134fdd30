package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.settings.Settings;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ConfigureRequest;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.operation.ApplicationController;
import org.bowline.applications.status.ApplicationReports;
import org.bowline.testkit.TestTar;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Configures, restarts, stops and starts an application, and reports the status of pods in place of a kubelet. */
@Timeout(300)
class DailyWorkApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    private static final String NOTES = "Sign in with {{ .Values.password }}";
    private static final String MORE = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: agent}
            spec:
              selector: {matchLabels: {app: agent}}
              template:
                metadata: {labels: {app: agent}}
                spec:
                  containers: [{name: main, image: {{ quote .Values.image }}}]
                  {{- if ne .Values.text "plain" }}
                  nodeSelector: {zone: a}
                  {{- end }}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: cache}
            spec: # without replicas, as if it had an autoscaler
              {{- if ne .Values.text "plain" }}
              persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
              {{- end }}
              selector: {matchLabels: {app: cache}}
              template:
                metadata: {labels: {app: cache, mode: {{ .Values.mode }}}}
                spec: {containers: [{name: main, image: {{ quote .Values.image }}, readinessProbe: {tcpSocket: {port: 80}}}]}
            {{- range $name, $suspend := dict "active" false "suspended" true }}
            ---
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: {{ $name }}}
            spec:
              schedule: '@yearly'
              {{- if $suspend }}
              suspend: true
              {{- end }}
              jobTemplate:
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: {{ quote $.Values.image }}}]}}}
            {{- end }}
            """;

    private ApplicationController controller;

    DailyWorkApiIT() {
        super(SERVER);
    }

    @BeforeEach
    void installWithTwoPods() throws IOException {
        controller = new ApplicationController(kubernetes, operations, steps);
        content.addPackage(
                "1.0.0",
                new TestTar()
                        .file("shop/templates/more.yaml", MORE.getBytes(StandardCharsets.UTF_8))
                        .file("shop/templates/NOTES.txt", NOTES.getBytes(StandardCharsets.UTF_8)));
        runUntilReady(install("{replicas: 1, password: hunter22}"));
    }

    @AfterEach
    void stopController() {
        controller.close();
    }

    private Applications.Proposal configure(String values) {
        var request = new ConfigureRequest(Optional.of(values), false, Optional.empty(), Optional.empty());
        return applications.configure(shop, request, USER);
    }

    private String awaitEnd() {
        eventually(() -> assertThat(lastRun().finished()).as("%s", lastRun()).isTrue());
        return lastRun().progress().failure();
    }

    private void run(Action action) throws IOException {
        start(switchPods(action));
        assertThat(awaitEnd()).isEmpty();
    }

    private void runUntilReady(Applications.Proposal proposal) throws IOException {
        start(proposal);
        awaitReady();
    }

    /** Also checks that the site has no problem while the pods are missing or starting. */
    private void awaitReady() throws IOException {
        for (String pod : List.of("db-0", "cache-0")) {
            eventually(() -> assertThat(monitor.find("shop").waitingFor()).anyMatch(state -> state.contains(pod)));
            assertThat(monitor.find("shop").problems()).isEmpty();
            assertThat(new ApplicationReports(monitor, logs).problems()).isEmpty();
            report(pod, READY);
        }
        assertThat(awaitEnd()).isEmpty();
        eventually(() -> assertThat(monitor.find("shop").health()).isEqualTo(Health.HEALTHY));
    }

    private long generation(String statefulSet) {
        return read(StatefulSet.class, statefulSet).getMetadata().getGeneration();
    }

    private String mode(String statefulSet) {
        return read(StatefulSet.class, statefulSet)
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getLabels()
                .get("mode");
    }

    private Map<String, String> nodeSelector() {
        return read(DaemonSet.class, "agent").getSpec().getTemplate().getSpec().getNodeSelector();
    }

    private static String refusalCode(Applications.Proposal proposal) throws IOException {
        return proposal.plan().refused().map(Reason::code).orElse("none");
    }

    private <T extends HasMetadata> T read(Class<T> type, String name) {
        return api.resources(type).inNamespace(shop.namespace()).withName(name).require();
    }

    private String whenScaled(String statefulSet) {
        return read(StatefulSet.class, statefulSet)
                .getSpec()
                .getPersistentVolumeClaimRetentionPolicy()
                .getWhenScaled();
    }

    private void assertStarted() {
        assertThat(read(StatefulSet.class, "db").getSpec().getReplicas()).isEqualTo(1);
        assertThat(nodeSelector()).containsOnlyKeys("zone");
        assertThat(whenScaled("cache")).isEqualTo("Delete");
        assertThat(read(CronJob.class, "active").getSpec().getSuspend()).isFalse();
        assertThat(read(CronJob.class, "suspended").getSpec().getSuspend()).isTrue();
    }

    @Test
    void stoppingTwiceKeepsTheClaimsAndStartingRestoresEveryWorkload() throws IOException {
        run(Action.STOP);
        run(Action.STOP);

        assertThat(monitor.find("shop").health()).isEqualTo(Health.STOPPED);
        assertThat(monitor.find("shop").pods()).isEmpty();
        assertThat(new ApplicationReports(monitor, logs).problems()).isEmpty();
        assertThat(whenScaled("cache")).isEqualTo("Retain");
        assertThat(nodeSelector()).hasSize(2);
        assertThat(read(CronJob.class, "active").getSpec().getSuspend()).isTrue();
        assertThat(switchPods(Action.RESTART).plan().refused())
                .get()
                .matches(reason -> reason.is(ApplicationRefusals.STOPPED));

        runUntilReady(switchPods(Action.START));

        assertStarted();
        String uid = read(Pod.class, "db-0").getMetadata().getUid();

        runUntilReady(switchPods(Action.RESTART));

        assertThat(read(Pod.class, "db-0").getMetadata().getUid()).isNotEqualTo(uid);
        assertThat(releases.of(shop)).hasSize(1);
        assertThat(applications.history(shop))
                .extracting(HistoryEntry::action)
                .containsExactly(Action.RESTART, Action.START, Action.STOP, Action.STOP, Action.INSTALL);

        start(configure("text: plain"));
        assertThat(awaitEnd()).isEmpty();

        assertThat(whenScaled("cache"))
                .as("Helm can still remove what it has set")
                .isEqualTo("Retain");
        assertThat(nodeSelector()).isEmpty();
    }

    @Test
    void configuringKeepsTheInstalledPackageAndStartsOnlyTheNewRevision() throws IOException {
        content.addPackage("1.0.0");
        run(Action.STOP);
        long db = generation("db");
        long cache = generation("cache");

        start(configure("{text: changed, mode: next}"));
        eventually(() -> assertThat(List.of(mode("db"), mode("cache"))).containsOnly("next"));

        assertThat(List.of(generation("db"), generation("cache")))
                .as("the replicas and the template change in one update")
                .containsExactly(db + 1, cache + 1);
        awaitReady();
        assertStarted();
        assertThat(applied())
                .containsEntry("version", "1.0.0")
                .containsEntry("text", "changed")
                .containsEntry("password", "hunter22");
        assertThat(logs.notes(shop).text()).isEqualTo("Sign in with " + Settings.MASK);
        assertThat(applications.versions(shop).recommended().orElseThrow().value())
                .isEqualTo(content.lastUpload("2.0.0"));
    }

    @Test
    void aFailedChangeOfAStoppedApplicationStopsItAgainWithoutRunningTheEarlierRevision() throws IOException {
        run(Action.STOP);

        String id = start(configure("mode: broken"));
        eventually(() -> assertThat(List.of(mode("db"), mode("cache"))).containsOnly("broken"));
        operations.cancel(id, USER);

        eventually(() ->
                assertThat(lastRun().finished() || mode("db").equals("normal")).isTrue());
        assertThat(mode("db")).isEqualTo("broken");
        assertThat(awaitEnd()).contains("Cancelled", "stopped again");
        eventually(() -> assertThat(monitor.find("shop").health()).isEqualTo(Health.STOPPED));
        assertThat(monitor.find("shop").pods()).isEmpty();
        assertThat(refusalCode(switchPods(Action.START))).isEqualTo("application-change-incomplete");
        assertThat(refusalCode(configure("mode: migrating"))).isEqualTo("application-needs-start");

        runUntilReady(rollback(false));

        assertStarted();
        assertThat(mode("db")).isEqualTo("normal");
    }
}
