package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * The only control-plane node is lost, and the site is restored from a backup. Both workers survive. The second one was
 * linked after the backup, and has a newer snapshot of the database.
 */
class SurvivingWorkerLongIT extends ApplicationScenario {
    private final SiteRestoreSteps backup = new SiteRestoreSteps(this);
    private String newerSnapshot;
    private Agent restored;

    @BeforeAll
    void createClusterAndBackItUp() throws Exception {
        site = TestAgents.kubernetesSite(2);
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        Map<String, String> parameters = Map.of("virtual-ip", site.virtualIp(), "control-plane-workloads", "true");
        site.createCluster(site.planCluster(bundle, List.of(edge(1)), List.of(edge(2)), parameters));
        site.upload(Inputs.application("guestbook-1.0.0.tar"));
        site.complete("/applications?accept=unsigned", Map.of("source", "guestbook"));
        eventually(() -> guestbook("before the backup"));
        backup.backUp();
    }

    private void awaitRefusal(Agent worker, String code) {
        eventually(() -> assertThat(Site.failure(worker, Site.token(restored), Site.TIMEOUT))
                .isEqualTo(code));
    }

    @Test
    @Order(1)
    void aNewWorkerTakesASnapshotAfterTheBackup() throws Exception {
        site.startHost("edge-3", "").awaitReady();
        site.link(edge(3));
        site.awaitSynced();
        addNode(edge(3), "worker");
        awaitHealthy(3);
        shell(0, "volume:move guestbook --to-host edge-3 -y");

        eventually(() -> guestbook("after the backup"));
        newerSnapshot = snapshot("guestbook");

        assertThat(site.volumeHost(GuestbookDatabase.CLAIM)).isEqualTo(edge(3));
    }

    @Test
    @Order(2)
    void theRestoredSiteHasTheDataOfTheBackup() throws Exception {
        restored = backup.restoreOnTheSameSubnet();

        eventually(() -> assertThat(guestbook("")).contains("before the backup").doesNotContain("after the backup"));
    }

    @Test
    @Order(3)
    void theOldWorkerLearnsThatItWasRemoved() throws Exception {
        site.powerOn(edge(2));

        awaitRefusal(edge(2), "host-removed");

        Site.awaitStandalone(edge(2));
    }

    @Test
    @Order(4)
    void theNewWorkerCanBeLinkedOnceTheSiteHasAnotherHost() throws Exception {
        site.powerOn(edge(3));
        awaitRefusal(edge(3), "leader-in-other-group");

        Site.link(edge(2), Site.token(restored), Site.TIMEOUT);
        Site.awaitStandalone(edge(3));
        Site.link(edge(3), Site.token(restored), Site.TIMEOUT);

        Site.awaitHosts(restored, 3, Site::synced, "3 Synced hosts", Site.TIMEOUT);
    }

    @Test
    @Order(5)
    void itsSnapshotIsRestored() throws Exception {
        String recovered = "recovered-" + newerSnapshot;
        shell(restored, "cluster:add --worker edge-3 -y");
        eventually(() -> assertThat(shell(restored, "snapshot:list")).contains(recovered));

        shell(restored, "volume:restore guestbook -y --snapshot " + recovered);

        eventually(() -> assertThat(guestbook("")).contains("before the backup", "after the backup"));
    }
}
