package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/** The steps of {@link VolumeCasesLongIT}. */
abstract class VolumeCasesScenario extends RowsScenario {
    static final String ROOT = "/var/lib/bowline-volumes";

    private Path key;
    private boolean vaultInstalled;

    void awaitAudit(String action, String detail) {
        eventually(() -> assertThat(rest().get("/audit?action=" + action).path("items"))
                .anySatisfy(event -> assertThat(event.toString()).contains(claim(), detail)));
    }

    String awaitLastSnapshot(String volume) {
        List<String> names = new ArrayList<>();
        eventually(() -> {
            for (JsonNode row : rest().get("/volumes/snapshots").path("items")) {
                if (row.path("volume").asString().equals(volume)
                        && row.path("trigger").asString().equals("released")
                        && !row.path("copies").isEmpty()) {
                    names.add(row.path("name").asString());
                }
            }
            assertThat(names).as("the last snapshot of %s", volume).isNotEmpty();
        });
        return names.get(0);
    }

    /** Restores the last snapshot of a replaced volume, and returns the time from which its plan counts the loss. */
    Instant restoreReplaced(String volume) throws Exception {
        String plan = shell(0, "volume:restore " + namespace + " -y --snapshot " + awaitLastSnapshot(volume));
        assertThat(plan).contains("Everything written to the current volume");
        return Instant.parse(plan.replaceFirst("(?s).*loses the changes since (\\S+).*", "$1"));
    }

    void setPodFinalizers(String json) throws IOException {
        kubectl("patch pod rows-0 -n %s --type=merge -p {\"metadata\":{\"finalizers\":%s}}".formatted(namespace, json));
    }

    /** Waits until an operation or one of its steps shows the texts. */
    void awaitReason(String operation, String... texts) {
        eventually(() ->
                assertThat(rest().get("/operations/" + operation).toString()).contains(texts));
    }

    /** @param blocker the title of a stuck operation on the node's volumes, which keeps any move from starting */
    void cancelRemovalWithoutVolumesModule(Agent node, String blocker) throws Exception {
        String removal = rest().get("/cluster").requiredAt("/cluster/id").asString();
        submit("DELETE", "/cluster/nodes/" + id(node), Map.of());
        try {
            awaitReason(removal, blocker);
            shell(0, "bundle:stop org.bowline.volumes");
            awaitReason(removal, "The module that manages the cluster's volumes is not running");
        } finally {
            try {
                shell(0, "op:cancel " + removal + " -y");
            } finally {
                shell(0, "bundle:start org.bowline.volumes");
            }
        }
        assertThat(awaitOperation(removal, "failed")).contains("The removal was cancelled");
        site.awaitSettled();
        assertThat(rest().get("/cluster").at("/cluster/nodes")).hasSameSizeAs(site.agents());
    }

    void uploadVault(String version) throws IOException {
        Path chart = Inputs.checkout("itests/src/test/resources/org/bowline/itests/kubernetes/vault");
        Path directory = site.lab().directory();
        Path archive = directory.resolve("vault-" + version + ".tgz");
        if (Files.notExists(archive)) { // a second archive would have other timestamps, and make the version ambiguous
            site.helm("package", chart.toString(), "--version", version, "--destination", directory.toString());
        }
        site.upload(archive);
    }

    /** Installs the application unless an earlier test has done so. */
    void installVault() throws Exception {
        namespace = "vault";
        if (!vaultInstalled) {
            uploadVault("1.0.0");
            shell(0, "app:install vault --accept unsigned -y");
            vaultInstalled = true;
        }
    }

    void awaitVault(String health) {
        eventually(() -> {
            JsonNode status = status("vault");
            assertThat(status.path("health").asString()).as("%s", status).isEqualTo(health);
        });
    }

    void selectDnsNodes(String json) throws IOException {
        String patch = "{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":%s}}}}".formatted(json);
        kubectl("patch daemonset coredns -n kube-system --type=merge -p " + patch);
    }

    List<String> siteProblems() throws IOException {
        return rest().get("/site-problems").findValuesAsString("subject");
    }

    /** Runs two pods, each of which leaves a file in its ephemeral volume. */
    void runScratchJob() throws IOException {
        apply("ephemeral.yaml", Map.of());
        kubectl("wait job/scratch --for=condition=Complete --timeout=180s");
        eventually(() -> assertThat(scratchFiles()).hasSize(2));
    }

    /** Starts a pod that keeps running, with a file in its ephemeral volume. */
    void startScratchPod() throws IOException {
        apply("ephemeral-pod.yaml", Map.of());
        cleanups.push(() -> kubectl("delete pod/scratch job/scratch --ignore-not-found"));
        writeScratchFile();
    }

    void writeScratchFile() {
        eventually(() -> kubectl("exec scratch -- /bin/touch /data/scratch"));
        eventually(() -> assertThat(scratchFiles()).hasSize(1));
    }

    void deleteScratchPod() throws IOException {
        kubectl("delete pod scratch");
        awaitNoScratchVolumes();
    }

    void awaitNoScratchVolumes() {
        eventually(() -> assertThat(scratchFiles()).isEmpty());
        eventually(() -> assertThat(kubectl("get pv") + rest().get("/volumes")).doesNotContain("scratch"));
    }

    List<String> scratchFiles() throws IOException {
        List<String> files = new ArrayList<>();
        for (Agent agent : site.agents()) {
            files.addAll(site.on(agent, "[ ! -d %1$s ] || find %1$s -name scratch".formatted(ROOT))
                    .lines()
                    .toList());
        }
        return files;
    }

    Path backupFile() {
        return site.lab().directory().resolve("site.age");
    }

    /** Activates a key if there is none, and returns the command that backs up the site. */
    String prepareBackup() throws Exception {
        if (key == null) {
            key = save("site.key", shell(edge(1), "backup:key"));
            shell(0, "backup:key --activate", Files.readString(key));
        }
        cleanups.push(() -> Files.deleteIfExists(backupFile()));
        return "backup:create -o " + backupFile();
    }

    /** Runs a command that needs no agent. */
    String readBackup(String verb, String arguments) throws IOException {
        return shell(edge(1), "backup %s %s --key %s %s".formatted(verb, backupFile(), key, arguments));
    }

    Path rowsInBackup() throws IOException {
        Path rows = backupFile().resolveSibling(namespace + ".rows");
        readBackup("extract", claim() + " /rows -o " + rows);
        return rows;
    }

    /** Asserts that a flipped bit is found, and then a truncation. */
    void damageBackupAndVerify() throws Exception {
        String verify = "backup verify %s --key %s".formatted(backupFile(), key);
        try (RandomAccessFile file = new RandomAccessFile(backupFile().toFile(), "rw")) {
            long middle = file.length() / 2;
            file.seek(middle);
            int original = file.read();
            file.seek(middle);
            file.write(original ^ 1);
            assertThat(shell(REFUSED, verify)).contains("damaged").doesNotContain("is intact");

            file.setLength(middle);
            assertThat(shell(REFUSED, verify)).contains("truncated").doesNotContain("is intact");
        }
    }
}
