package org.bowline.applications.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.applications.Fixtures.NEW;
import static org.bowline.applications.Fixtures.object;
import static org.bowline.applications.Fixtures.revision;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Reads the log of one container, which the API server cuts off at the requested size. */
@Isolated("exhausts the memory pool")
class PodLogsTest {
    private static final String TIME = "2026-01-01T00:00:01Z ";
    private static final LogQuery ERRORS = new LogQuery("", "", false, "error");
    private static final ClusterState CLUSTER = ClusterState.of(object(Pod.class, """
            metadata: {namespace: shop, name: web, creationTimestamp: '2026-01-01T00:00:00Z'}
            spec: {containers: [{name: main}]}
            """));

    private final ApplicationStatus status = status();
    private final PodLogs logs = logs();
    private String log = TIME + "an error\n" + TIME + "fine\n";

    private static ApplicationStatus status() {
        Revision chart = revision();
        ClusterSnapshot cluster = new ClusterSnapshot(CLUSTER, List.of(), List.of(), true, Map.of());
        return new StatusBuilder(cluster, NEW, null, chart, chart, true).status("shop", List.of());
    }

    private PodLogs logs() {
        KubernetesClient api = TestServices.proxy(KubernetesClient.class, (proxy, method, arguments) -> {
            int limit = Integer.parseInt(arguments[0].toString().replaceFirst(".*limitBytes=(\\d+).*", "$1"));
            return log.substring(0, Math.min(limit, log.length()));
        });
        KubernetesAccess kubernetes = TestServices.proxy(
                KubernetesAccess.class,
                (proxy, method, arguments) -> method.getName().equals("api") ? api : CLUSTER);
        return new PodLogs(kubernetes, new Releases(kubernetes));
    }

    private List<String> download(ApplicationStatus application, LogQuery query) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        logs.download(application, query).writeTo(file);
        return file.toString(StandardCharsets.UTF_8).lines().skip(1).toList(); // the heading
    }

    private void addLines(int kibibytes) {
        log += (TIME + "x".repeat(1023 - TIME.length()) + "\n").repeat(kibibytes);
    }

    private interface Check {
        void run() throws IOException;
    }

    private static void withExhaustedPool(Check check) throws IOException {
        try (MemoryBudget one = MemoryBudget.open("One input");
                MemoryBudget another = MemoryBudget.open("Another input")) {
            one.charge(28 << 20);
            another.charge(28 << 20);
            check.run();
        }
    }

    @Test
    void searchingAShortLogNeedsNoSharedMemory() throws IOException {
        withExhaustedPool(
                () -> assertThat(logs.read(status, ERRORS, 10, "").lines()).containsExactly("[web/main] an error"));
    }

    @Test
    void aDownloadFailsRatherThanOmitALogWhileTheMemoryIsBusy() throws IOException {
        addLines(1024);

        withExhaustedPool(() -> assertThatThrownBy(() -> download(status, LogQuery.ALL))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(MemoryBudget.BUSY)));

        assertThat(download(status, LogQuery.ALL)).hasSize(1026);
    }

    @Test
    void aDownloadSearchesOnlyTheMessagesAndSaysWhereItWasCutOff() throws IOException {
        assertThat(download(status, new LogQuery("", "", false, "2026"))).isEmpty();

        addLines(4096);

        assertThat(download(status, ERRORS))
                .containsExactly(TIME + "an error", "Later lines exceed the limit of 4 MiB.");
    }

    @Test
    void followingReportsUnknownPodsOnceAndRepeatsNoLineAfterwards() throws IOException {
        ApplicationStatus unknown = status.unknown("The Kubernetes API does not respond");
        LogPage first = logs.read(status, LogQuery.ALL, 10, "");

        LogPage second = logs.read(unknown, LogQuery.ALL, 10, first.cursor());
        LogPage third = logs.read(unknown, LogQuery.ALL, 10, second.cursor());

        assertThat(second.lines()).singleElement().asString().contains("does not respond");
        assertThat(third.lines()).isEmpty();
        assertThat(logs.read(status, LogQuery.ALL, 10, third.cursor()).lines()).isEmpty();
    }

    @Test
    void theLogsOfUnknownPodsAreNotDownloadedAsAnEmptyFile() {
        assertThatThrownBy(() -> download(status.unknown("The Kubernetes API does not respond"), LogQuery.ALL))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal()).isEqualTo(ApplicationRefusals.LOG_UNAVAILABLE));
    }
}
