package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class ContentPageTest extends PageTest {
    @TempDir
    private Path files;

    @Test
    void aCompletedUploadAppearsInTheList() throws Exception {
        agent.state.set("leader-alone");
        Path file = Files.writeString(files.resolve("notes.txt"), "tide tables");
        browser.open("/content");
        browser.see("No content yet");

        browser.choose(file);

        browser.see("uploaded, synced to 1 of 1 host");
        browser.seeRows(
                "Content items",
                rows -> rows.hasSize(2)
                        .last()
                        .asString()
                        .contains("notes.txt", "file", "11 B", "1 of 1 host", "by admin"));
    }

    @Test
    void smallFilesAreUploadedInOneArchive() throws Exception {
        agent.state.set("leader-alone");
        String name = "tides".repeat(30);
        browser.open("/content");
        browser.see("No content yet");

        browser.choose(
                Files.writeString(files.resolve("notes.txt"), "tide tables"),
                Files.writeString(files.resolve(name), "high"));

        browser.see("2 files", "uploaded, synced to 1 of 1 host");
        browser.seeRows(
                "Content items",
                rows -> rows.anyMatch(row -> row.startsWith("notes.txt") && row.contains("11 B"))
                        .anyMatch(row -> row.startsWith(name) && row.contains("4 B")));
    }

    @Test
    void thePartsOfAPackageAreUploadedAsOneFile() throws Exception {
        agent.state.set("leader-alone");
        Path first = Files.writeString(files.resolve("shop.tar.part1of2"), "tide ");
        Path second = Files.writeString(files.resolve("shop.tar.part2of2"), "tables");
        browser.open("/content").see("No content yet");

        browser.choose(second);
        browser.see("shop.tar.part1of2 is missing");
        browser.press("Close");
        browser.choose(second, first);

        browser.seeRows(
                "Content items", rows -> rows.hasSize(2).last().asString().contains("shop.tar", "11 B"));
    }

    @Test
    void aLongListIsPagedAndSearchable() throws Exception {
        agent.state.set("leader");
        ObjectNode content = agent.state.get("content").deepCopy().asObject();
        ObjectNode first = (ObjectNode) content.at("/items/0");
        ArrayNode items = content.putArray("items");
        IntStream.range(0, 1000).forEach(i -> items.add(first.deepCopy().put("name", "maps/%03d".formatted(i))));
        agent.state.put("content", content);
        browser.open("/content");
        browser.see("Showing 1 to 100 of 1000");
        browser.press("Next");
        browser.see("Showing 101 to 200 of 1000");

        browser.type("Name or image contains", "MAPS/99");

        browser.see("maps/999");
        browser.seeNo("Showing");
    }

    @Test
    void anAdminCanDiscardAnotherClientsUpload() throws Exception {
        ObjectNode upload = JsonNodeFactory.instance.objectNode();
        upload.put("id", "5999c104").put("name", "huge.tar").put("by", "ci");
        upload.put("offset", 1024).put("length", 4096).put("sending", 1024);
        agent.state.put("other-upload", upload);
        browser.open("/content");
        browser.see("huge.tar", "by ci", "sending");
        agent.state.put("other-upload", upload.deepCopy().putNull("sending"));
        browser.see("stopped", "select the file again in the browser");

        browser.press("Discard huge.tar");
        browser.see("Discard huge.tar?", "ci will have to upload");
        browser.press("Confirm");

        browser.seeNo("huge.tar");
        assertThat(agent.state.get("cancelled").asString()).isEqualTo("5999c104");
    }

    @Test
    void aFileThatIsBeingVerifiedMayBeChosenAgainAfterAReload() throws Exception {
        agent.state.set("verifying");
        Path file = Files.writeString(files.resolve("notes.txt"), "tide tables");
        browser.open("/content");
        browser.see("No content yet");
        browser.choose(file);
        browser.see("1 of 1 host"); // the agent has the whole file but is still verifying it
        browser.open("/content");
        browser.see("1 of 1 host");
        agent.state.set("nearly-verified");

        browser.choose(file);

        browser.see("uploaded, synced to 1 of 1 host");
    }

    @Test
    void cancellingIsRetriedWhileTheAgentIsStillStoringASlice() throws Exception {
        stopUpload();
        agent.state.put("cannot-cancel", "upload-offset");

        browser.press("Cancel notes.txt");

        browser.seeNo("notes.txt");
        assertThat(agent.state.get("cancelled").asString()).isEqualTo("u0");
    }

    @Test
    void anUploadThatCannotBeCancelledShowsTheReason() throws Exception {
        stopUpload();
        agent.state.put("cannot-cancel", "forbidden");

        browser.press("Cancel notes.txt");

        browser.see("notes.txt", "Your role does not allow this");
        browser.press("Cancel notes.txt");
        browser.seeNo("notes.txt");
    }

    @Test
    void anUploadInterruptedByAReloadCanBeResumedOrCancelled() throws Exception {
        stopUpload();

        browser.open("/content");

        browser.see("notes.txt", "stopped: select the file again");
        browser.choose(files.resolve("notes.txt"));
        browser.see("The store is full");
        browser.open("/content");
        browser.see("stopped: select the file again");
        browser.press("Cancel notes.txt");
        browser.seeNo("notes.txt");
        assertThat(agent.state.get("cancelled").asString()).isEqualTo("u0");
    }

    /** Leaves a failed, partial upload in the list. */
    private void stopUpload() throws Exception {
        agent.state.set("store-full");
        browser.open("/content");
        browser.see("No content yet");
        browser.choose(Files.writeString(files.resolve("notes.txt"), "tide tables"));
        browser.see("stopped", "The store is full");
    }

    @Test
    void theListShowsWhyAHostIsNotSyncedAndTheFix() throws Exception {
        agent.state.set("leader");
        browser.open("/content");

        browser.see("k3s-airgap-images-amd64.tar.zst", "revision 2", "provider");
        browser.see("edge-4-warehouse: The store is full", "raise store.quota");
    }

    @Test
    void theTableShowsEachHostsStateSourceAndRate() throws Exception {
        agent.state.set("leader");
        browser.open("/content");

        browser.press("Table");

        browser.see("Syncing 62 %", "from edge-1", "9.00 MiB/s");
    }

    @Test
    void syncedHostsAreSeparateInTheTableAndMergedInTheMatrix() throws Exception {
        agent.state.set("leader");
        browser.open("/content");

        browser.press("Table");
        browser.seeRows(
                "Sync status by host",
                rows -> rows.contains("longhorn-1.11.tgz | Synced | Synced | Synced | Synced")
                        .anySatisfy(row -> assertThat(row)
                                .startsWith("site-maps.bin | Synced | Sync")
                                .contains("Not Synced")));
        browser.press("Matrix");

        assertThat(browser.attribute(".strip", "width")).isEqualTo("160"); // four squares
    }

    @Test
    void aPartiallySyncedItemCannotBeDownloaded() throws Exception {
        agent.state.set("leader");
        ObjectNode sync = agent.state.get("sync").deepCopy().asObject();
        ((ObjectNode) sync.at("/items/0"))
                .put("state", "not-synced")
                .put("percent", 40)
                .put("reason", "The store is full")
                .put("fix", "Raise store.quota.");
        agent.state.put("sync", sync);
        browser.open("/content");

        browser.press("Actions for bowline-agent-0.1.1.tar.gz");

        assertThat(browser.disabled("Download")).isTrue();
        assertThat(browser.why("Download"))
                .endsWith("40 % is synced to this host. The store is full. Raise store.quota.");
        browser.press("Actions for longhorn-1.11.tgz");
        assertThat(browser.button("Download").getAttribute("href")).endsWith("/data");
    }

    @Test
    void aViewerCannotDownload() throws Exception {
        agent.state.set("leader");
        signInAs("viewer");
        browser.open("/content");

        browser.press("Actions for longhorn-1.11.tgz");

        assertThat(browser.why("Download")).contains("operator");
    }

    @Test
    void theRemoveDialogNamesTheItemAndTheAffectedHosts() throws Exception {
        agent.state.set("leader");
        browser.open("/content");

        browser.press("Actions for longhorn-1.11.tgz");
        browser.press("Remove");
        browser.see("Remove longhorn-1.11.tgz?", "removed from all 4 hosts");
        browser.press("Confirm");

        browser.seeNo("longhorn-1.11.tgz");
    }

    @Test
    void aFolderIsRemovedFromTheMenuOfAnyOfItsFiles() throws Exception {
        agent.state.set("leader");
        ObjectNode content = agent.state.get("content").deepCopy().asObject();
        ObjectNode first = (ObjectNode) content.at("/items/0");
        ArrayNode items = content.putArray("items");
        for (String name : List.of("maps & more/north/1", "maps & more/south/1", "maps & more.txt")) {
            items.add(first.deepCopy().put("name", name));
        }
        agent.state.put("content", content);
        browser.open("/content");

        browser.press("Actions for maps & more/north/1");
        browser.see("Remove folder maps & more/north/");
        browser.press("Remove folder maps & more/");
        browser.see("Remove folder maps & more/?", "(2 files) will be removed from all 4 hosts");
        browser.press("Confirm");

        browser.seeNo("south");
        browser.see("maps & more.txt");
    }

    @Test
    void aFollowerDirectsUploadsToItsLeader() throws Exception {
        agent.state.set("follower");
        browser.open("/content");

        assertThat(browser.disabled("Upload")).isTrue();
        assertThat(browser.why("Upload")).contains("leader", "192.0.2.10");
    }
}
