package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A scheduled site backup becomes due while the worker with the database is off. */
class BackupScheduleLongIT extends ApplicationScenario {
    private static final String CLAIM = GuestbookDatabase.CLAIM;
    private static final String INCOMPLETE = "The last site backup is incomplete";

    @BeforeAll
    void start() throws Exception {
        site = TestAgents.kubernetesSite(2);
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        Map<String, String> parameters = Map.of("virtual-ip", site.virtualIp(), "control-plane-workloads", "true");
        site.createCluster(site.planCluster(bundle, List.of(edge(1)), List.of(edge(2)), parameters));
        site.upload(Inputs.application("guestbook-1.0.0.tar"));
        site.complete("/applications?accept=unsigned", Map.of("source", "guestbook"));
        if (site.volumeHost(CLAIM) == edge(1)) {
            shell(0, "volume:move guestbook -y");
        }
        snapshot("guestbook");
    }

    private List<String> backups() throws IOException {
        return site.on(edge(1), "ls /opt/usb").lines().toList();
    }

    private String problems() throws IOException {
        return rest().get("/site-problems").toString();
    }

    @Test
    @Order(1)
    void theBackupUsesTheLastSnapshotAndIsReportedAsIncomplete() throws Exception {
        site.powerOff(edge(2));
        awaitVolume(CLAIM, "unavailable");

        new SiteRestoreSteps(this).schedule();

        eventually(() -> assertThat(problems()).contains(INCOMPLETE, CLAIM));
        assertThat(backups()).anyMatch(name -> name.contains("-000001-") && name.contains("-incomplete"));
    }

    @Test
    @Order(2)
    void itIsRepeatedOnceTheHostHasReturned() throws Exception {
        site.powerOn(edge(2));

        eventually(() -> assertThat(rest().get("/backups/status").path("file").asString())
                .contains("-000002-")
                .doesNotContain("-incomplete"));
        eventually(() -> assertThat(problems()).doesNotContain("site backup"));
        assertThat(backups()).hasSize(2);
    }
}
