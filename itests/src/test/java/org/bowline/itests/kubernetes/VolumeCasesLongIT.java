package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.browser.VolumesTour;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Combinations of operations that could lose data. Each test can run alone; those that shrink the site come last. */
class VolumeCasesLongIT extends VolumeCasesScenario {
    private static final int PARTIAL_FAILURE = 9;
    private static final String PRIVATE = "payroll-7f3a9c"; // so short that compression would not hide it

    @Test
    @Order(1)
    void aSnapshotIsReadBesideTheLiveVolume() throws Exception {
        begin("beside", edge(2));
        site.on(edge(2), "echo %1$s >%2$s/%1$s".formatted(PRIVATE, site.volumePath(claim())));
        String name = snapshot(namespace);
        assertWorkersCannotReadTheirCopies();
        write("two");
        String pod = podUid();

        assertThat(shell(0, "snapshot:files beside " + name)).contains("rows");
        assertThat(shell(0, "snapshot:files --extract - beside " + name + " /rows"))
                .isEqualTo("one\n");
        shell(0, "volume:restore beside/data -y --as copy --to-host edge-2 --snapshot " + name);

        assertThat(get("pvc copy -n beside").at("/status/phase").asString()).isEqualTo("Bound");
        assertThat(site.on(edge(2), "cat " + site.volumePath("beside/copy") + "/rows")
                        .lines())
                .containsExactly("one");
        assertThat(rows()).containsExactly("one", "two");
        assertThat(podUid()).isEqualTo(pod);
        awaitAudit("volume.files", "/ from the snapshot " + name);
        awaitAudit("volume.extract", "rows from the snapshot " + name);
        JsonNode newest = site.volume(claim()).required("newest");
        Instant taken = Instant.parse(newest.required("time").asString());
        assertThat(Optional.ofNullable(newest.path("verified").stringValue())
                        .map(Instant::parse)
                        .orElse(taken))
                .isAfterOrEqualTo(taken);
    }

    private void assertWorkersCannotReadTheirCopies() throws Exception {
        assertThat(site.volume(claim()).at("/newest/copies")).hasSize(2);
        assertThat(shell(0, "volume:list")).contains("Only edge-1 has the key");
        for (Agent worker : List.of(edge(2), edge(3))) {
            String search = "cd %s/data && test ! -e snapshot-keys && { grep -rl %s snapshots || [ $? = 1 ]; }";
            assertThat(site.on(worker, search.formatted(worker.base(), PRIVATE)))
                    .isBlank();
        }
    }

    @Test
    @Order(2)
    void aBackupOutlastsAnOutageOfTheApi() throws Exception {
        begin("outage", edge(2));
        String command = prepareBackup();
        FutureTask<String> backup = new FutureTask<>(() -> shell(0, command));
        Path log = edge(1).base().resolve("log/bowline.log");

        site.on(edge(1), "pkill -STOP -x kube-apiserver");
        try {
            new Thread(backup, "site-backup").start();
            eventually(() -> assertThat(Files.readString(log)).containsPattern("Cannot back up \\S+; will retry"));
        } finally {
            site.on(edge(1), "pkill -CONT -x kube-apiserver");
        }
        backup.get();

        assertThat(readBackup("verify", "")).contains("is intact").doesNotContain("Incomplete");
        assertThat(rowsInBackup()).hasContent("one");
        site.awaitSettled();
    }

    @Test
    @Order(3)
    void aBackupTakesALostVolumeFromItsSnapshotOnlyOnRequest() throws Exception {
        begin("incomplete", edge(2));
        snapshot(namespace);
        String command = prepareBackup();
        String gap = "The volume of incomplete/data lacks the changes since";

        site.powerOff(edge(2));
        try {
            awaitVolume(claim(), "unavailable");
            assertThat(shell(REFUSED, command)).contains("--allow-incomplete");
            assertThat(backupFile()).doesNotExist();
            assertThat(shell(PARTIAL_FAILURE, command + " --allow-incomplete")).contains(gap);
        } finally {
            site.powerOn(edge(2));
        }
        site.awaitSettled();
        awaitRows("one");

        assertThat(readBackup("verify", "")).contains("is intact", "Incomplete: " + gap);
        assertThat(rowsInBackup()).hasContent("one");
        damageBackupAndVerify();
    }

    @Test
    @Order(4)
    void anEmptyVolumeDoesNotExpireTheDataThatItReplaced() throws Exception {
        configure("keepHourly", 0);
        configure("keepDaily", 0);
        begin("retention", edge(2));
        kubectl("delete -n retention statefulset/rows pvc/data");
        deploy(namespace, edge(2));
        awaitRows("one");
        String old = volume();

        shell(0, "volume:reset retention/data -y");
        assertThat(rows()).isEmpty();
        String last = awaitLastSnapshot(old);
        shell(0, "volume:delete " + old + " --confirm retention/data");
        for (int count = 0; count < 5; count++) {
            snapshot(namespace);
        }

        shell(0, "volume:restore retention -y --snapshot " + last);
        assertThat(rows()).containsExactly("one");
    }

    @Test
    @Order(5)
    void aQuotaIsFoundBeforeTheClaimIsDeleted() throws Exception {
        begin("limited", edge(2));
        String name = snapshot(namespace);
        String pod = podUid();

        for (String limit : List.of("requests.storage=1Mi", "persistentvolumeclaims=0")) {
            kubectl("create quota tight -n limited --hard=" + limit);
            eventually(() ->
                    assertThat(get("quota tight -n limited").at("/status/used")).isNotEmpty());
            assertThat(shell(REFUSED, "volume:restore limited -y --snapshot " + name))
                    .contains("tight");
            assertThat(shell(REFUSED, "volume:move limited -y")).contains("tight");
            kubectl("delete quota tight -n limited");
        }

        assertThat(podUid()).isEqualTo(pod);
    }

    @Test
    @Order(6)
    void aVolumeMovesOnlyToANodeThatCanRunItsPod() throws Exception {
        begin("placed", edge(1));
        kubectl("cordon edge-2");
        cleanups.push(() -> kubectl("uncordon edge-2"));
        kubectl("taint node edge-3 reserved:NoSchedule");
        cleanups.push(() -> kubectl("taint node edge-3 reserved-"));
        assertThat(shell(REFUSED, "volume:move placed -y")).contains("cordoned", "reserved");

        kubectl("uncordon edge-2");
        shell(0, "volume:move placed -y");

        assertThat(rows()).containsExactly("one");
        assertThat(site.volumeHost(claim())).isSameAs(edge(2));
    }

    @Test
    @Order(7)
    void aVolumeIsMovedAndResetInABrowser() throws Exception {
        begin("clicked", edge(2));

        try (VolumesTour tour = new VolumesTour(edge(1), PASSWORD)) {
            tour.move(claim(), "edge-3");
            assertThat(site.volumeHost(claim())).isSameAs(edge(3));
            assertThat(rows()).containsExactly("one");
            String data = site.volumePath(claim());

            tour.reset(claim());
            assertThat(rows()).isEmpty();
            assertThat(site.on(edge(3), "cat " + data + "/rows").lines()).containsExactly("one");
        }
    }

    @Test
    @Order(8)
    void aBusyVolumeMovesDespiteThePauseLimit() throws Exception {
        configure("maxPauseSeconds", 1);
        begin("busy", edge(1));
        String fill = "dd if=/dev/urandom of=/data/big bs=1M count=300 conv=notrunc";
        inPod(fill + "; while :; do " + fill + "; done </dev/null >/dev/null 2>&1 &");
        cleanups.push(() -> kubectl("delete statefulset rows -n busy"));

        shell(0, "volume:move busy -y --to-host edge-2");

        assertThat(rows()).containsExactly("one");
        assertThat(inPod("stat -c %s /data/big").strip()).isEqualTo(Integer.toString(300 << 20));
    }

    @Test
    @Order(9)
    void anOutageOfClusterDnsIsReportedUntilItEnds() throws Exception {
        installVault();
        awaitVault("healthy");

        selectDnsNodes("{\"example.com/absent\":\"true\"}");
        try {
            eventually(() -> assertThat(siteProblems()).contains("kubernetes", "application/vault"));
            awaitVault("degraded");
            assertThat(status("vault").path("problems").toString()).contains("Cluster DNS is down");
        } finally {
            selectDnsNodes("null");
        }

        eventually(() -> assertThat(siteProblems()).doesNotContain("kubernetes", "application/vault"));
        awaitVault("healthy");
    }

    @Test
    @Order(10)
    void restoredDataGetsThePasswordThatItWasWrittenWith() throws Exception {
        installVault();
        write("one");
        String password = inPod("echo ${PASSWORD:?}");
        String restore = "volume:restore vault -y --snapshot " + snapshot(namespace);

        for (List<String> commands : List.of(
                List.of("app:install vault --accept unsigned -y", restore),
                List.of(restore, "app:install vault --accept unsigned -y"))) {
            shell(0, "app:uninstall vault --delete-volume data -y");
            for (String command : commands) {
                shell(0, command);
            }
            assertThat(rows()).containsExactly("one");
            assertThat(inPod("echo ${PASSWORD:?}")).isEqualTo(password);
        }

        uploadVault("1.1.0");
        shell(0, "app:upgrade vault --to 1.1.0 --accept unsigned -y");
        eventually(() -> assertThat(shell(0, restore + " --dry-run"))
                .contains("Version 1.1.0 will run on the data of version 1.0.0"));
    }

    @Test
    @Order(11)
    void ephemeralVolumesAreDeletedWithTheirPods() throws Exception {
        runScratchJob();

        kubectl("delete job scratch");

        awaitNoScratchVolumes();
    }

    @Test
    @Order(12)
    void claimsKeepTheirCurrentVolumesAfterAnEtcdRestore() throws Exception {
        begin("moved", edge(1));
        begin("restored", edge(2));
        startScratchPod();
        String etcd = rest().post("/backups/etcd", Map.of()).path("name").asString();
        shell(0, "volume:restore restored -y --snapshot " + snapshot(namespace));
        write("two");
        namespace = "moved";
        shell(0, "volume:move moved -y --to-host edge-2");
        write("two");
        deleteScratchPod();
        runScratchJob();

        Map<String, String> request = Map.of("backup", etcd, "confirm", "edge");
        awaitOperation(rest().post("/cluster/recover", request).required("id").asString(), "completed");

        for (String name : List.of("moved", "restored")) {
            namespace = name;
            awaitRows("one", "two");
            assertThat(get("pvc data -n " + name).at("/spec/volumeName").asString())
                    .isEqualTo(volume());
        }
        // The restore has brought the deleted pod back, and has dropped the Job.
        eventually(() -> kubectl("exec scratch -- /bin/sh -c true"));
        eventually(() -> assertThat(scratchFiles()).isEmpty());
        writeScratchFile();
        deleteScratchPod();
    }

    @Test
    @Order(13)
    void aLostHostIsReplacedOnceAndItsLaterOfferNamesTheLoss() throws Exception {
        begin("lost", edge(3));
        Map<String, String> request = Map.of("snapshot", snapshot(namespace), "host", "edge-2");
        write("late");
        String old = volume();
        Instant replaced;
        site.powerOff(edge(3));
        try {
            eventually(() -> shell(0, "volume:restore lost --to-host edge-2 --dry-run"));
            String path = "/volumes/lost/restore";
            String shown = rest().post(path + "?dryRun=true", request)
                    .required("fingerprint")
                    .asString();
            shell(0, "volume:restore lost --to-host edge-2 -y");
            replaced = Instant.now();
            write("two");

            Rest.Response stale = rest().send("POST", path + "?plan=" + shown, Rest.json(request));
            assertThat(stale.refusal()).as("%s", stale.body()).isEqualTo("plan-changed");
            assertThat(shell(REFUSED, "volume:restore lost -y")).contains("--snapshot");
            assertThat(shell(REFUSED, "volume:restore lost/data -y --to-host edge-1"))
                    .contains("--snapshot");
            assertThat(rows()).containsExactly("one", "two");
        } finally {
            site.powerOn(edge(3));
        }

        String replacement = volume();
        assertThat(restoreReplaced(old)).as("the start of the loss").isBefore(replaced);
        assertThat(rows()).containsExactly("one", "late");

        restoreReplaced(replacement);
        assertThat(rows()).containsExactly("one", "two");
    }

    @Test
    @Order(14)
    void aStuckRestoreAndTheRemovalThatWaitsForItCanBeCancelled() throws Exception {
        begin("stuck", edge(3));
        Map<String, String> request = Map.of("snapshot", snapshot(namespace));
        write("two");
        String volume = volume();
        String restore;

        setPodFinalizers("[\"example.com/hold\"]");
        try {
            restore = operation(rest().send("POST", "/volumes/stuck/restore", Rest.json(request)));
            awaitReason(restore, "rows-0", "example.com/hold");
            cancelRemovalWithoutVolumesModule(edge(3), "Restore stuck/data");
            awaitReason(restore, "rows-0", "example.com/hold");
            shell(0, "op:cancel " + restore + " -y");
        } finally {
            setPodFinalizers("null");
        }

        assertThat(awaitOperation(restore, "failed")).contains("Cancelled");
        awaitRows("one", "two");
        assertThat(volume()).isEqualTo(volume);
    }

    @Test
    @Order(15)
    void aNodeLeavesOnlyWithoutItsVolumes() throws Exception {
        begin("leaving", edge(3));
        inPod("head -c 20000000 /dev/urandom >/data/big");
        snapshot(namespace);
        write("two");
        String pod = podUid();
        for (Agent other : List.of(edge(1), edge(2))) {
            site.on(other, "mkdir -p %1$s/staging; mount -t tmpfs -o size=1m small %1$s/staging".formatted(ROOT));
            cleanups.push(() -> site.on(other, "umount " + ROOT + "/staging"));
        }
        eventually(() ->
                assertThat(shell(REFUSED, "cluster:remove edge-3 --dry-run")).contains(claim()));
        assertThat(podUid()).isEqualTo(pod);
        cleanUp();

        submit("DELETE", "/cluster/nodes/" + id(edge(3)), Map.of());
        site.killAgent(edge(1));
        site.startAgent(edge(1));

        eventually(() -> assertThat(rest().get("/cluster").at("/cluster/nodes")).hasSize(2));
        awaitRows("one", "two");
        assertThat(site.volumeHost(claim())).isNotSameAs(edge(3));
    }

    @Test
    @Order(16)
    void theDataOfADeletedClusterIsSnapshottedBackedUpAndAdopted() throws Exception {
        begin("adopted", edge(2));
        String volume = volume();

        assertThat(shell(0, "cluster:delete --wait 300 -y")).contains("volume:list");

        assertThat(shell(0, "snapshot:files --extract - adopted " + awaitLastSnapshot(volume) + " /rows"))
                .isEqualTo("one\n");
        shell(0, prepareBackup());
        assertThat(rowsInBackup()).hasContent("one");
        createCluster(edge(2));
        deploy(namespace, edge(2));
        awaitRows("one");
        assertThat(volume()).isEqualTo(volume);
    }
}
