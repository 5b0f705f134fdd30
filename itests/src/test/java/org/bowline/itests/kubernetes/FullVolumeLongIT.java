package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Two applications on one host, whose volumes share a 9 GB disk with the agent, etcd and the kubelet. Each fills it in
 * turn.
 */
class FullVolumeLongIT extends ApplicationScenario {
    private static final String DATABASE = GuestbookDatabase.CLAIM;
    private static final String FILES = "files/first";

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(1);
        site.stopAgent(edge(1));
        site.on(edge(1), """
                set -e
                cd /var/lib; truncate -s 9G disk; mkfs.ext4 -q disk; mount -o loop,noinit_itable disk /var/lib
                cp -a %1$s/data /var/lib/agent; mount --bind /var/lib/agent %1$s/data""".formatted(edge(1).base()));
        site.startAgent(edge(1));
        site.createClusterWithGuestbook();
        apply("files.yaml", Map.of());
        // A container accepts commands before the pod's status lists it.
        eventually(() -> assertThat(containers("files")).isNotEmpty());
        eventually(() -> inFilesPod("true"));
    }

    private String inFilesPod(String script) throws IOException {
        return site.kubectl("exec", "-n", "files", "deployment/files", "--", "sh", "-ec", script);
    }

    private List<String> containers(String namespace) throws IOException {
        return get("pods -n " + namespace).findValuesAsString("containerID");
    }

    private long freeMebibytes() throws IOException {
        return Long.parseLong(
                site.on(edge(1), "df -m --output=avail /var/lib | tail -n 1").strip());
    }

    private void awaitRestart(ThrowingRunnable works) throws IOException {
        Awaitility.await()
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(5))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(works);
        assertThat(get("events -A").findValuesAsString("reason"))
                .contains("Started")
                .doesNotContain("Evicted");
    }

    @Test
    @Order(1)
    void aVolumeThatNearlyFillsItsClaimIsReportedAndKeepsRunning() throws Exception {
        List<String> before = containers("files");

        inFilesPod("dd if=/dev/urandom of=/first/large bs=1k count=920"); // the claim requests 1 MiB

        eventually(() -> assertThat(rest().get("/site-problems").toString())
                .contains("The volume " + FILES + " uses about")
                .doesNotContain("files/second uses"));
        assertThat(containers("files")).isEqualTo(before);

        inFilesPod("rm /first/large");

        eventually(() -> assertThat(rest().get("/site-problems").toString()).doesNotContain(FILES + " uses"));
    }

    @Test
    @Order(2)
    void preallocatingTheWholeDiskStopsOnlyThatApplication() throws Exception {
        guestbook("before");
        List<String> others = containers("files");

        // As root, which also takes the file system's reserved blocks.
        assertThat(site.on(edge(1), "fallocate -l 20G %s/huge 2>&1 || true".formatted(site.volumePath(DATABASE))))
                .contains("No space");

        eventually(() -> assertThat(status("guestbook").at("/problems/0/detail").asString())
                .contains(DATABASE, "filling the disk"));
        assertThat(freeMebibytes()).isGreaterThan(4096);
        awaitRestart(() -> assertThat(guestbook("")).contains("before"));
        assertThat(containers("files")).isEqualTo(others);
    }

    @Test
    @Order(3)
    void aWriterStaysStoppedAcrossAnAgentRestartUntilSpaceIsFree() throws Exception {
        List<String> others = containers("guestbook");

        assertThatIOException()
                .isThrownBy(() -> inFilesPod("dd if=/dev/zero of=/first/huge bs=1M"))
                .withMessageNotContaining("No space");

        assertThat(freeMebibytes()).isBetween(3072L, 4096L);
        site.stopAgent(edge(1));
        site.startAgent(edge(1));
        eventually(() -> assertThat(rest().get("/site-problems").toString())
                .contains(FILES + " was filling the disk")
                .doesNotContain("files/second was filling"));
        eventually(() -> guestbook("during"));
        kubectl("delete pods -n files --all");
        eventually(
                () -> assertThat(kubectl("get events -n files --field-selector reason=FailedCreatePodSandBox -o name"))
                        .contains(get("pods -n files")
                                .requiredAt("/items/0/metadata/name")
                                .asString()));

        site.on(edge(1), "rm " + site.volumePath(FILES) + "/huge");

        awaitRestart(() -> inFilesPod("true"));
        assertThat(containers("guestbook")).isEqualTo(others);
    }

    @Test
    @Order(4)
    void aSnapshotThatNeedsTooLongAPauseFailsBeforeItPausesThePod() throws Exception {
        shell(edge(1), "setting:set bowline.snapshots maxPauseSeconds=1 intervalMinutes=600 -y --no-wait");
        inFilesPod(
                "for d in a b c d; do mkdir /first/$d; cd /first/$d; seq 100000 | xargs touch; done; : >/first/hooks");

        assertThatIOException()
                .isThrownBy(() -> site.complete("/volumes/files/snapshots", Map.of()))
                .withMessageContaining("maxPauseSeconds");

        assertThat(inFilesPod("cat /first/hooks"))
                .as("the hooks around the pause")
                .isEmpty();
    }
}
