package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.hostile.StolenHostKey;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Replaces the control-plane node that has the guestbook's database as stolen, and then restores older copies. */
class StolenHostLongIT extends ApplicationScenario {
    private static final String CLAIM = GuestbookDatabase.CLAIM;
    private static final Duration ROTATION = Duration.ofMinutes(30);

    private final SiteRestoreSteps backup = new SiteRestoreSteps(this);
    private Agent stolen;
    private StolenCredentials credentials;
    private StolenHostKey hostKey;
    private String clusterSecret;
    private String olderSnapshot;
    private String olderMasterKey;
    private String etcdBackup;

    @BeforeAll
    void createCluster() throws IOException {
        site = TestAgents.kubernetesSite(4, agent -> {});
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        site.createCluster(site.planCluster(bundle, controlPlane(), List.of(), Map.of("virtual-ip", site.virtualIp())));
        site.upload(Inputs.application("guestbook-1.0.0.tar"));
        kubectl("cordon edge-1"); // this host takes the requests and the backups, so it must not get the database
        site.complete("/applications?accept=unsigned", Map.of("source", "guestbook"));
        kubectl("uncordon edge-1");
        stolen = site.volumeHost(CLAIM);
    }

    /** Returns the id of the master key with which a snapshot on the host is encrypted. */
    private String masterKeyOf(String snapshot, Agent holder) throws IOException {
        String assignment =
                site.on(holder, "grep -rhF %s %s/data/snapshots/assignments".formatted(snapshot, holder.base()));
        return Json.MAPPER.readTree(assignment).findValue("master").asString();
    }

    private String secretOf(Agent node) throws IOException {
        return site.on(node, "cat " + node.base() + "/data/cluster/*.secret");
    }

    private void assertNothingStolenIsAccepted() throws IOException {
        for (Agent node : site.running()) {
            assertThat(credentials.acceptedBy(node))
                    .as("accepted by %s", node.name())
                    .isEmpty();
            assertThat(hostKey.isAcceptedBy(node))
                    .as("host key on %s", node.name())
                    .isFalse();
            assertThat(secretOf(node)).isNotEqualTo(clusterSecret);
            assertThat(node.rest().get("/hosts").findValuesAsString("name")).doesNotContain(stolen.name());
        }
    }

    @Test
    @Order(1)
    void theCopiedCredentialsWorkAtFirst() throws Exception {
        eventually(() -> guestbook("first entry"));
        olderSnapshot = snapshot("guestbook");
        etcdBackup = rest().post("/backups/etcd", Map.of()).required("name").asString();
        backup.backUp();
        guestbook("second entry");
        snapshot("guestbook");
        rest().post("/join-tokens", Map.of("name", "rack", "hours", 1, "uses", 1));

        credentials = StolenCredentials.copy(site, stolen);
        hostKey = StolenHostKey.copy(stolen);
        clusterSecret = secretOf(stolen);
        olderMasterKey = masterKeyOf(olderSnapshot, stolen);

        assertThat(hostKey.isAcceptedBy(edge(1))).isTrue();
    }

    @Test
    @Order(2)
    void theSpareTakesTheRoleAndTheDataAlthoughTheStolenHostStillResponds() throws Exception {
        site.killAgent(stolen); // its etcd and its kubelet keep running, and nothing erases its keys
        String replace = "cluster:replace " + stolen.name() + " --by edge-4 --stolen";
        eventually(() -> shell(0, replace + " --dry-run"));

        assertThat(shell(0, replace + " -y --no-wait"))
                .contains("is restored on edge-4", "loses the changes since", "Disconnect " + stolen.name());
        eventually(() -> assertThat(hostKey.isAcceptedBy(edge(1))).isFalse());
        site.killAgent(edge(1));
        site.startAgent(edge(1));

        eventually(
                () -> assertThat(site.volume(CLAIM).path("hostName").asString()).isEqualTo("edge-4"));
        site.powerOff(stolen); // it may have kept the virtual IP
        eventually(() -> assertThat(guestbook("")).contains("first entry", "second entry"));
    }

    @Test
    @Order(3)
    void nothingFromTheStolenDiskIsAcceptedAfterTheRotation() throws Exception {
        Site.await(
                "the rotation has finished",
                ROTATION,
                () -> ClusterCalls.current(edge(1)).path("state").asString().equals("running"));

        assertNothingStolenIsAccepted();
        awaitHealthy(3);
        assertThat(rest().get("/join-tokens").findValuesAsString("state")).containsExactly("revoked");
        assertThat(ClusterCalls.leaders(edge(1))).hasSize(3).contains("edge-4");
        Path stolenKeys = stolen.base().resolve("data/snapshot-keys");
        String newer = snapshot("guestbook");
        eventually(() -> assertThat(stolenKeys.resolve(masterKeyOf(newer, edge(4)) + ".json"))
                .doesNotExist());
        assertThat(stolenKeys.resolve(olderMasterKey + ".json")).exists();
    }

    @Test
    @Order(4)
    void anOlderVolumeSnapshotIsRestored() throws Exception {
        shell(0, "volume:restore guestbook -y --snapshot " + olderSnapshot);

        eventually(() -> assertThat(guestbook("")).contains("first entry").doesNotContain("second entry"));
    }

    @Test
    @Order(5)
    void anOlderEtcdBackupBringsBackNeitherKeysNorTheStolenNode() throws Exception {
        guestbook("third entry");

        shell(0, "cluster:recover --backup " + etcdBackup + " --confirm edge");

        awaitHealthy(3);
        site.fetchKubeconfig();
        eventually(() -> assertThat(kubectl("get nodes -o name")).doesNotContain(stolen.name()));
        eventually(() -> assertThat(guestbook("")).contains("third entry"));
        assertNothingStolenIsAccepted();
    }

    @Test
    @Order(6)
    void anOlderSiteBackupBringsBackNeitherKeysNorTheStolenHost() throws Exception {
        String address = backup.wipeAndRestore(false);

        eventually(() -> assertThat(guestbook(address, "")).contains("first entry"));
        assertThat(backup.authority()).isNotEqualTo(credentials.authority());
        assertNothingStolenIsAccepted();
    }
}
