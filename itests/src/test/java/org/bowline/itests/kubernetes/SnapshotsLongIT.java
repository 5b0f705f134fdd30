package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Snapshots of a real database and of a hostile workload, with kills, full disks and lost hosts. */
class SnapshotsLongIT extends ApplicationScenario {
    private static final String CLAIM = GuestbookDatabase.CLAIM;
    private static final String FILES = "files/first";
    static final String FROZEN =
            "grep -rqsxE 'FROZEN|frozen 1' --include=freezer.state --include=cgroup.events /sys/fs/cgroup/freezer /sys/fs/cgroup/kubepods";

    /** Each of pgbench's transactions adds the same amount to all four tables. The last sum reads through the index. */
    private static final String SUMS = """
   SELECT sum(abalance) FROM pgbench_accounts; SELECT sum(tbalance) FROM pgbench_tellers;
   SELECT sum(bbalance) FROM pgbench_branches; SELECT sum(delta) FROM pgbench_history;
   SET enable_seqscan = off; SELECT sum(abalance) FROM pgbench_accounts WHERE aid > 0""";

    private GuestbookDatabase database;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(3, AgentFiles.hash(PASSWORD));
        database = new GuestbookDatabase(site);
        site.on(
                edge(3),
                "cd /var/lib; truncate -s 20G xfs; mkfs.xfs -q xfs; mkdir -m 700 bowline-volumes; mount -o loop xfs bowline-volumes");
    }

    private String inPod(String script) throws IOException {
        return site.kubectl("exec", "-n", "files", "deployment/files", "--", "sh", "-ec", script)
                .strip();
    }

    private String onVolume(String script) throws IOException {
        return site.on(site.volumeHost(FILES), "set -e; cd " + site.volumePath(FILES) + "; " + script);
    }

    private void awaitWriting() {
        eventually(() -> assertThat(inPod("wc -l </first/log")).isNotEqualTo(inPod("wc -l </first/log")));
    }

    private Agent otherThan(Agent agent) {
        return agent == edge(3) ? edge(2) : edge(3);
    }

    private String begin(String path, Map<String, String> request) throws IOException {
        return operation(rest().send("POST", path, Rest.json(request)));
    }

    private void awaitOn(Agent agent, String condition) throws IOException {
        site.on(agent, "timeout 200 sh -c \"until %s; do sleep 0.02; done\"".formatted(condition));
    }

    @Test
    @Order(1)
    void newVolumesAreProtectedWithoutAnyAction() throws Exception {
        site.createCluster(site.planCluster(site.upload(Inputs.bundle(Inputs.VERSION))));
        database.install();
        apply("files.yaml", Map.of());
        awaitVolume(CLAIM, "protected");
        awaitVolume(FILES, "protected");
        assertThat(site.volume(CLAIM).at("/newest/copies")).hasSize(2);
    }

    @Test
    @Order(2)
    void bothVolumesOfAPodAreRestoredElsewhereWithTheirMetadata() throws Exception {
        String describe = "stat -c '%n %u %g %a %y %h %N' kept hard outside; getfattr -d kept";
        String before = onVolume(
                ": >hooks; echo x >kept; chown 12:34 kept; chmod 4750 kept; setfattr -n user.a -v b kept; ln kept hard; ln -s / outside; mknod disk b 254 0; truncate -s 1T holes; "
                        + describe);
        String name = snapshot("files");
        assertThat(onVolume("cat hooks; rm kept").lines()).containsExactly("pre", "post");
        Agent target = otherThan(site.volumeHost(FILES));

        assertThat(shell(0, "volume:restore files/first -y --snapshot " + name + " --to-host " + target.name()))
                .contains("files/second");
        awaitWriting();
        assertThat(site.volumeHost(FILES)).isSameAs(target);
        assertThat(kubectl("logs -n files deployment/files").strip()).isIn("difference 0", "difference 1");
        assertThat(onVolume(describe)).isEqualTo(before);
        assertThat(onVolume("ls; du -k holes; rm holes").lines())
                .contains("0\tholes")
                .doesNotContain("disk");
    }

    @Test
    @Order(3)
    void aFailingHookFailsTheSnapshotAndTheOtherHookStillRuns() throws Exception {
        onVolume(": >hooks; : >fail");
        assertThat(shell(REFUSED, "snapshot:create files")).contains("pre-snapshot");
        assertThat(onVolume("cat hooks; rm fail").lines()).containsExactly("pre", "post");
    }

    @Test
    @Order(4)
    void aKillDuringThePauseResumesThePod() throws Exception {
        onVolume("mkdir many; cd many; seq 100000 | xargs touch");
        Agent host = site.volumeHost(FILES);
        String id = begin("/volumes/files/snapshots", Map.of());
        awaitOn(host, FROZEN + " && kill -STOP $(cat " + host.base() + "/run/agent.pid)");
        site.on(host, FROZEN);
        site.killAgent(host);
        awaitWriting();
        site.startAgent(host);
        awaitOperation(id, "completed");
        onVolume("rm -r many");
    }

    @Test
    @Order(5)
    void killsDuringACopyAndARestoreLoseNothing() throws Exception {
        String sum = onVolume("head -c 400M /dev/urandom >big; cksum big");
        Agent target = otherThan(site.volumeHost(FILES));
        String id = begin("/volumes/files/move", Map.of("host", target.name()));
        awaitOn(target, "[ \\$(du -sm %s/data/snapshots | cut -f1) -gt 100 ]".formatted(target.base()));
        site.killAgent(target);
        site.startAgent(target);
        awaitOn(target, "ls /var/lib/bowline-volumes/staging/*/data/big 2>/dev/null");
        site.killAgent(target);
        site.killAgent(edge(1)); // runs the operation
        site.startAgent(target, edge(1));
        awaitOperation(id, "completed");
        awaitWriting();
        assertThat(site.volumeHost(FILES)).isSameAs(target);
        assertThat(inPod("ls /first")).contains("big");
        assertThat(onVolume("cksum big")).isEqualTo(sum);
    }

    @Test
    @Order(6)
    void aMoveToAFullDiskIsRefusedAndThePodKeepsItsVolume() throws Exception {
        String path = site.volumePath(FILES);
        Agent target = otherThan(site.volumeHost(FILES));
        String staging = "/var/lib/bowline-volumes/staging";
        site.on(target, "mkdir -p %1$s; mount -t tmpfs -o size=50m small %1$s".formatted(staging));
        assertThat(shell(REFUSED, "volume:move files -y --to-host " + target.name()))
                .contains("more disk space");
        site.on(target, "umount " + staging);
        awaitWriting();
        assertThat(site.volumePath(FILES)).isEqualTo(path);
    }

    @Test
    @Order(7)
    void corruptChunksAreRepairedDuringARestore() throws Exception {
        String name = snapshot("files");
        String sum = onVolume("cksum big; rm big");
        Agent host = site.volumeHost(FILES);
        assertThat(site.on(
                        host,
                        "find %s/data/snapshots -size +8M -print -exec dd if=/dev/urandom of={} bs=1k seek=5000 count=1 conv=notrunc ';'"
                                .formatted(host.base())))
                .isNotEmpty();
        shell(0, "volume:restore files -y --snapshot " + name);
        assertThat(onVolume("cksum big; rm big")).isEqualTo(sum);
        awaitWriting();
    }

    @Test
    @Order(8)
    void aFullStoreFailsCopiesAndSnapshotsUntilThereIsSpace() throws Exception {
        Agent host = site.volumeHost(FILES);
        Agent other = otherThan(host);
        for (Agent agent : List.of(other, host)) {
            site.killAgent(agent);
            site.on(
                    agent,
                    "cd %s/data; mv snapshots old; mkdir snapshots; mount -t tmpfs -o size=3g small snapshots; mv old/* snapshots; cat /dev/zero >snapshots/filler || true"
                            .formatted(agent.base()));
            site.startAgent(agent);
            awaitHealthy(3);
            onVolume("head -c 5M /dev/urandom >more");
            String output = shell(agent == host ? REFUSED : 0, "snapshot:create files");
            assertThat(output).contains(agent == host ? "full" : host.name()).doesNotContain(other.name());
            awaitWriting();
        }
        for (Agent agent : List.of(other, host)) {
            site.on(agent, "rm %s/data/snapshots/filler".formatted(agent.base()));
        }
        snapshot("files");
        eventually(() -> assertThat(site.volume(FILES).at("/newest/copies")).hasSize(2));
        for (Agent agent : List.of(other, host)) {
            site.killAgent(agent);
            site.on(
                    agent,
                    "cd %s/data; mv snapshots/* old; umount snapshots; mv -T old snapshots".formatted(agent.base()));
            site.startAgent(agent);
        }
        awaitHealthy(3);
    }

    @Test
    @Order(9)
    void tooManyFilesFailOnlyTheirOwnSnapshot() throws Exception {
        onVolume("mkdir many; cd many; for d in $(seq 11); do mkdir $d; (cd $d; seq 100000 | xargs touch); done");
        assertThat(shell(REFUSED, "snapshot:create files")).contains("too many files");
        awaitWriting();
        snapshot("guestbook");
        onVolume("rm -r many");
        kubectl("delete namespace files");
        eventually(() -> eraseVolumes("files")); // refused until the kubelet has unmounted them
        shell(0, "snapshot:delete files --all -y");
        eventually(() -> assertThat(
                        Long.parseLong(site.on(edge(1), "du -sm %s/data/snapshots | cut -f1".formatted(edge(1).base()))
                                .strip()))
                .isLessThan(200));
    }

    private void eraseVolumes(String namespace) throws Exception {
        for (JsonNode volume : rest().get("/volumes").path("items")) {
            String claim = volume.path("claim").asString();
            if (claim.startsWith(namespace + "/")) {
                shell(0, "volume:delete " + volume.path("volume").asString() + " --confirm " + claim);
            }
        }
    }

    @Test
    @Order(10)
    void snapshotsUnderLoadAreConsistentAndComplete() throws Exception {
        database.fill(2);
        Map<String, String[]> committed = new LinkedHashMap<>(); // PostgreSQL's snapshot and its transactions, by name
        database.sql("ALTER SYSTEM SET checkpoint_timeout = '30s'");
        database.sql("SELECT pg_reload_conf()");
        for (Agent host : List.of(edge(3), edge(2))) { // with and without reflinks
            if (site.volumeHost(CLAIM) != host) {
                shell(0, "volume:move guestbook -y --to-host " + host.name());
            }
            database.awaitReady();
            takeUnderLoad(Integer.getInteger("snapshots", 30) / 2, committed);
        }
        System.out.println(shell(0, "snapshot:list guestbook -o wide"));
        assertThat(committed.values()).extracting(before -> before[1]).doesNotHaveDuplicates();
        long previous = 0;
        for (Map.Entry<String, String[]> one : committed.entrySet()) {
            shell(0, "volume:restore guestbook -y --snapshot " + one.getKey());
            database.awaitReady();
            assertThat(database.sql(SUMS).lines().distinct()).as(one.getKey()).hasSize(1);
            assertThat(database.sql(
                            "SELECT count(*) FROM pgbench_history WHERE pg_visible_in_snapshot(xmin::text::xid8, '%s')"
                                    .formatted(one.getValue()[0])))
                    .isEqualTo(one.getValue()[1]);
            long total = Long.parseLong(database.sql("SELECT count(*) FROM pgbench_history"));
            assertThat(total).isGreaterThan(previous);
            previous = total;
        }
    }

    private void takeUnderLoad(int count, Map<String, String[]> committed) throws Exception {
        Process load = new ProcessBuilder(database.command("pgbench", "-n", "-c4", "-T3600"))
                .inheritIO()
                .start();
        try {
            for (int i = 0; i < count; i++) {
                database.sql("SELECT pg_sleep(0.5 + 2 * random())");
                String[] before = database.sql("SELECT pg_current_snapshot(), count(*) FROM pgbench_history")
                        .split("\\|");
                committed.put(snapshot("guestbook"), before);
            }
            assertThat(load.isAlive()).isTrue();
        } finally {
            load.destroy();
        }
    }

    @Test
    @Order(11)
    void aRollbackWithDataBringsADroppedTableBack() throws Exception {
        eventually(() -> guestbook("entry before the upgrade"));
        shell(0, "app:configure guestbook --set theme=dark --accept unsigned,signer-change -y");
        database.sql("DROP TABLE entries");
        shell(0, "app:rollback guestbook --with-data --accept unsigned -y");
        eventually(() -> assertThat(guestbook("")).contains("entry before the upgrade"));
    }

    @Test
    @Order(12)
    void aPartitionedHostIsReplacedAutomaticallyAndItsWriterStops() throws Exception {
        shell(0, "setting:set bowline.snapshots autoRestore=guestbook autoRestoreSeconds=10 -y --no-wait");
        if (site.volumeHost(CLAIM) == edge(1)) { // the test sends its requests there
            shell(0, "volume:move guestbook -y");
        }
        eventually(() -> guestbook("copied entry"));
        snapshot("guestbook");
        guestbook("late entry");
        Agent host = site.volumeHost(CLAIM);
        String volume = site.volume(CLAIM).path("volume").asString();
        site.on(host, "ip link set eth0 down");
        eventually(() -> assertThat(guestbook("")).contains("copied entry").doesNotContain("late entry"));

        site.on(host, "pgrep -x postgres; ip link set eth0 up");
        awaitOffer(volume);
        eventually(() -> assertThat(site.on(host, "pgrep -x postgres || true")).isEmpty());
        assertThat(filesContaining(host, "late entry", "/var/lib/bowline-volumes/" + volume))
                .isNotEmpty();
        awaitHealthy(3);
    }

    @Test
    @Order(13)
    void removingALiveNodeMovesItsVolume() throws Exception {
        if (site.volumeHost(CLAIM) == edge(1)) {
            shell(0, "volume:move guestbook -y");
        }
        Agent host = site.volumeHost(CLAIM);
        eventually(() -> guestbook("entry without a snapshot"));
        submit("DELETE", "/cluster/nodes/" + id(host), Map.of());
        awaitHealthy(2);
        eventually(() -> assertThat(guestbook("")).contains("entry without a snapshot"));
        eventually(() -> assertThat(rest().get("/volumes/snapshots").toString()).doesNotContain(host.name()));
    }

    @Test
    @Order(14)
    void aRestoredSiteIsProtectedAgainOnceItHasAnotherNode() throws Exception {
        SiteRestoreSteps restore = new SiteRestoreSteps(this);
        restore.backUp();
        String authority = restore.authority();
        String address = restore.wipeAndRestore(true);
        eventually(() -> assertThat(guestbook(address, "")).contains("entry without a snapshot"));
        assertThat(restore.authority()).isEqualTo(authority);

        Agent leader = site.running().get(0);
        Agent second = site.startHost("new-2", "");
        site.changeAddress(second, site.lab().addressElsewhere(22));
        eventually(() -> assertThat(
                        rest().get("/backups/status").path("destination").asString())
                .isEqualTo("new-1:/opt/usb"));
        Site.link(second.awaitReady(), Site.token(leader), Site.TIMEOUT);
        submit("POST", "/cluster/nodes", Map.of("nodes", List.of(ClusterCalls.node(leader, second, "control-plane"))));
        awaitHealthy(2);
        awaitVolume(CLAIM, "protected");
    }
}
