package org.bowline.shell.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.FakeContent;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.MemoryAudit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ContentCommandsTest {
    private final FakeContent content = new FakeContent();
    private final FakePairing pairing = new FakePairing();
    private final MemoryAudit audit = new MemoryAudit(FakePairing.SELF);
    private Path base;
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        this.base = base;
        shell = new TestShell(base);
        shell.install(TestShell.commands("content"), content, pairing, audit);
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", true, true),
                FakePairing.row(FakePairing.OTHER, "beta", false, false));
        content.items = List.of(
                FakeContent.item("app.tar", 1, FakeContent.digest("a")),
                FakeContent.item("app.tar", 2, FakeContent.digest("b")));
        content.holdings = Map.of(
                FakePairing.SELF,
                Map.of(
                        FakeContent.digest("a"), HostContentStatus.SYNCED,
                        FakeContent.digest("b"), HostContentStatus.SYNCED),
                FakePairing.OTHER,
                Map.of(
                        FakeContent.digest("a"), HostContentStatus.SYNCED,
                        FakeContent.digest("b"), FakeContent.HALF));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void listShowsHowManyHostsHaveEachItem() throws Exception {
        assertThat(shell.run("", "content:list", "-c", "name,revision,size,synced")
                        .out())
                .isEqualTo("""
                        NAME     REVISION  SIZE     SYNCED
                        app.tar  1         4.0 KiB  2/2
                        app.tar  2         4.0 KiB  1/2
                        """);
        JsonNode first =
                json(shell.run("", "content:list", "-o", "json")).get("items").get(0);
        assertThat(first.get("digest").asString())
                .isEqualTo(FakeContent.digest("a").value());
        assertThat(first.get("addedBy").asString()).isEqualTo("ada");
        assertThat(first.get("kind").asString()).isEqualTo("file");
    }

    @Test
    void infoAcceptsANameOrADigestPrefix() throws Exception {
        assertThat(shell.run("", "content:status", "app.tar").out()).contains("revision 2");
        assertThat(shell.run("", "content:status", "aaaaaa").out())
                .contains("revision 1")
                .contains("alpha  Synced");
        Ran result = shell.run("", "content:status", "nothing");
        assertThat(result.code()).isEqualTo(4);
        assertThat(result.error()).contains("nothing is not in the catalog");
    }

    @Test
    void syncShowsEveryItemOnEveryHostAndRetries() throws Exception {
        Ran result = shell.run("", "content:status", "--retry", "-o", "json");

        assertThat(json(result).get("items")).hasSize(4);
        assertThat(json(result).get("items").get(3).get("bytesPerSecond").asInt())
                .isEqualTo(1024);
        assertThat(content.acts).containsExactly("retry");
        assertThat(shell.run("", "content:status", "app.tar").out()).contains("Syncing 50 %");
    }

    @Test
    void syncWaitsUntilSyncedOrExitsWith8() throws Exception {
        assertThat(shell.run("", "content:status", "--wait", "5", "aaaaaa").code())
                .isZero();
        assertThat(shell.run("", "content:status", "--wait", "soon").code()).isEqualTo(2);
        assertThat(shell.run("", "content:status", "aaaaaa", "--wait", "5").code())
                .isZero();
        assertThat(shell.run("", "content:status", "bbbbbb", "--wait", "1").code())
                .isEqualTo(8);
    }

    @Test
    void aHostThatHasNotReportedDoesNotCountAsSynced() throws Exception {
        HostId unreported = new HostId("c".repeat(HostId.LENGTH));
        List<HostRow> rows = new ArrayList<>(pairing.rows);
        rows.add(FakePairing.row(unreported, "gamma", false, false));
        pairing.rows = rows;

        Ran result = shell.run("", "content:status", "aaaaaa", "--wait", "1");

        assertThat(result.code()).isEqualTo(8);
        assertThat(result.error()).startsWith("gamma has not reported");
        assertThat(shell.run("", "content:list", "-c", "synced", "--no-format").out())
                .isEqualTo("2/3\n1/3\n");
    }

    @Test
    void addReadsAFileOnTheAgentsMachine() throws Exception {
        Path file = Files.writeString(base.resolve("bundle.bin"), "12345");

        Ran result = shell.run("", "content:add", file.toString(), "--name", "big one");

        assertThat(result.error()).isEmpty();
        assertThat(result.out()).startsWith("Added added, revision 1, 4.0 KiB, sha256:cc");
        assertThat(content.acts).containsExactly("added 5 bytes as big one");
    }

    @Test
    void addUploadsAllFilesInADirectoryAtOnce() throws Exception {
        Path folder = base.resolve("maps");
        Files.writeString(Files.createDirectories(folder.resolve("north")).resolve("b.txt"), "bb");
        Files.writeString(folder.resolve("a.txt"), "a");

        Ran dry = shell.run("", "content:add", folder.toString(), "--dry-run", "--name", "sea");
        Ran result = shell.run("", "content:add", folder.toString());

        assertThat(dry.out()).isEqualTo("2 files (3 B) would be added to the folder sea/.\n");
        assertThat(result.out()).isEqualTo("Added 2 files (3 B) to the folder maps/.\n");
        assertThat(content.acts).containsExactly("cancelled", "added a as maps/a.txt", "added bb as maps/north/b.txt");
    }

    @Test
    void addRejectsAnEmptyDirectoryOrOneWithAnUnreadableFile() throws Exception {
        Path folder = Files.createDirectories(base.resolve("maps"));
        assertThat(shell.run("", "content:add", folder.toString()).error()).contains("contains no files");

        Files.writeString(folder.resolve("a.txt"), "a");
        Files.createSymbolicLink(folder.resolve("gone"), base.resolve("nowhere"));
        Ran result = shell.run("", "content:add", folder.toString());

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.error()).contains("cannot read " + folder.resolve("gone"));
        assertThat(content.acts).isEmpty();
    }

    @Test
    void theUploadFailsIfAFileChangesWhileItIsRead() throws Exception {
        Path file = Files.createDirectories(base.resolve("maps")).resolve("a.txt");
        for (String changed : List.of("a", "aaa")) {
            Files.writeString(file, "aa");
            try (InputStream archive =
                    FolderArchive.of(base.resolve("maps"), "maps").open()) {
                Files.writeString(file, changed);

                assertThatThrownBy(archive::readAllBytes).hasMessageContaining("a.txt changed");
            }
        }
    }

    @Test
    void addReportsWhyAnUploadWasRefused() throws Exception {
        Path file = Files.writeString(base.resolve("bundle.bin"), "12345");
        content.full = true;

        Ran result = shell.run("", "content:add", file.toString());

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).startsWith("The store is full: The upload needs 4 KiB more.");
    }

    @Test
    void addWarnsAboutHostsWithoutEnoughSpace() throws Exception {
        Path file = Files.writeString(base.resolve("bundle.bin"), "12345");
        content.shortages = List.of(new Catalog.Shortage(FakePairing.OTHER, "beta", 5, 2));

        String warning = "beta does not have enough disk space: 5 B needed, 2 B free.";
        assertThat(shell.run("", "content:add", file.toString()).error()).contains(warning);
        assertThat(shell.run("", "content:add", file.toString(), "--dry-run").error())
                .contains(warning);
    }

    @Test
    void unfinishedUploadsCanBeListedAndCancelled() throws Exception {
        content.create("big.tar", OptionalLong.of(4096), new Actor("ci", "rest"));

        assertThat(shell.run("", "content:status", "--uploads", "--no-format").out())
                .isEqualTo("u-1\tbig.tar\tci\t0 B\t4.0 KiB\tstopped\n");
        assertThat(shell.run("", "content:remove", "--upload", "x", "-y").code())
                .isEqualTo(4);
        assertThat(shell.run("", "content:remove", "--upload", "u-1", "--dry-run")
                        .out())
                .contains("big.tar");
        assertThat(content.acts).isEmpty();
        assertThat(shell.run("", "content:remove", "--upload", "u-1", "-y").code())
                .isZero();

        assertThat(content.acts).containsExactly("cancelled");
        assertThat(audit.events()).extracting(AuditEvent::action).contains("content.cancel");
        assertThat(shell.run("", "content:status --uploads").out()).contains("No uploads");
    }

    @Test
    void contentWithTwoNamesIsListedUnderBothAndRemovedByName() throws Exception {
        CatalogItem one = FakeContent.item("one.tar", 1, FakeContent.digest("a"));
        CatalogItem.OtherName two =
                new CatalogItem.OtherName("two.tar", 1, one.addedBy(), one.addedOn(), one.addedAt());
        content.items = List.of(new CatalogItem(
                one.digest(),
                one.name(),
                1,
                one.size(),
                one.kind(),
                one.manifest(),
                one.addedBy(),
                one.addedOn(),
                one.addedAt(),
                List.of(two),
                List.of(),
                0,
                ""));

        assertThat(shell.run("", "content:list", "-c", "name", "--no-format").out())
                .isEqualTo("one.tar\ntwo.tar\n");
        assertThat(shell.run("", "content:remove", "aaaaaa", "-y").error()).contains("--name: one.tar, two.tar");
        assertThat(shell.run("", "content:remove", "aaaaaa", "--name", "one.tar", "-y")
                        .out())
                .contains("Removed one.tar");
        assertThat(shell.run("", "content:remove", "two.tar", "-y").out())
                .contains("under its other names")
                .contains("Removed two.tar");
    }

    @Test
    void aDryRunOfAddIsRefusedLikeTheUploadAndLeavesNothingBehind() throws Exception {
        String file = Files.writeString(base.resolve("bundle.bin"), "12345").toString();

        Ran good = shell.run("", "content:add", file, "--dry-run");
        assertThat(good.out()).isEqualTo("5 B would be added as bundle.bin.\n");
        assertThat(content.all()).isEmpty();

        content.follower = true;
        Ran refused = shell.run("", "content:add", file, "--dry-run");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out()).isEmpty();
    }

    @Test
    void addChecksTheDigestAndTheFile() throws Exception {
        String file = Files.writeString(base.resolve("bundle.bin"), "12345").toString();

        assertThat(shell.run("", "content:add", "/no/such").code()).isEqualTo(2);
        assertThat(shell.run("", "content:add", file, "--digest", "abc").code()).isEqualTo(2);
        assertThat(shell.run(
                                "",
                                "content:add",
                                file,
                                "--digest",
                                FakeContent.digest("d").value())
                        .code())
                .isEqualTo(5);
        assertThat(shell.run("", "content:add").code()).isEqualTo(2);
    }

    @Test
    void removeRequiresTheDigestIfANameHasSeveralRevisions() throws Exception {
        assertThat(shell.run("", "content:remove", "app.tar", "-y").code()).isEqualTo(2);
        assertThat(shell.run("", "content:remove", "aaaaaa", "--dry-run").code())
                .isZero();
        assertThat(content.acts).isEmpty();

        assertThat(shell.run("", "content:remove", "aaaaaa", "-y").code()).isZero();

        assertThat(content.acts).containsExactly("retire a by local");
    }

    @Test
    void removingAFolderRequiresATrailingSlash() throws Exception {
        content.items = List.of(
                FakeContent.item("maps.txt", 1, FakeContent.digest("a")),
                FakeContent.item("maps/1", 1, FakeContent.digest("b")),
                FakeContent.item("maps/north/2", 1, FakeContent.digest("c")));

        assertThat(shell.run("", "content:remove", "maps", "-y").error()).contains("the folder maps/");
        assertThat(shell.run("", "content:remove", "map/", "-y").code()).isEqualTo(4);
        assertThat(shell.run("", "content:remove", "maps/", "--dry-run").out())
                .isEqualTo("Remove maps/\nmaps/: will be removed from all hosts (2 files, 8.0 KiB)\n");
        assertThat(content.acts).isEmpty();

        assertThat(shell.run("", "content:remove", "maps/", "-y").out()).contains("Removed maps/.");

        assertThat(content.acts).containsExactly("retire maps/ by local");
    }

    @Test
    void aFolderIsNotRemovedIfAFileArrivesAfterThePlanWasShown() throws Exception {
        CatalogItem shown = FakeContent.item("maps/1", 1, FakeContent.digest("a"));
        CatalogItem late = FakeContent.item("maps/2", 1, FakeContent.digest("b"));
        content.items = List.of(shown);

        String screen = shell.confirmAfter("content:remove maps/", () -> content.items = List.of(shown, late));

        assertThat(content.acts).isEmpty();
        assertThat(screen).contains(Refusal.PLAN_CHANGED.title());
    }

    private static JsonNode json(Ran result) throws Exception {
        assertThat(result.code()).as(result.error()).isZero();
        return new ObjectMapper().readTree(result.out());
    }

    @Test
    void addReadsStandardInputIfOnlyANameIsGiven() throws Exception {
        Ran result = shell.run("piped bytes", "content:add", "--name", "piped.txt");

        assertThat(result.code()).as(result.error()).isZero();
        assertThat(content.acts).containsExactly("added 11 bytes as piped.txt");
    }

    @Test
    void addRefusesThePartsOfAPackageAndShowsHowToJoinThem() throws Exception {
        Ran result = shell.run("", "content:add", "usb/shop.tar.part1of2", "usb/shop.tar.part2of2");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.error()).contains("cat usb/shop.tar.part* | bowline content:add --name shop.tar");
    }
}
