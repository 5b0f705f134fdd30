package org.bowline.settings.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.DiskReserve;
import org.bowline.base.json.Json;
import org.bowline.settings.form.FormValues;
import org.bowline.testkit.MemoryContentStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderReconcilerTest {
    private static final HostId HOST = new HostId("a".repeat(HostId.LENGTH));

    private final MemoryContentStore store = new MemoryContentStore();
    private final List<CatalogItem> items = new ArrayList<>();
    private FormValues values =
            new FormValues(Map.of("names", List.of("**"), "folder", List.of("/srv"), "mode", List.of("0644")));

    @TempDir
    private Path root;

    @TempDir
    private Path data;

    private CatalogItem list(String name, Digest digest, long size) {
        CatalogItem item = new CatalogItem(
                digest,
                name,
                items.size() + 1,
                size,
                Kind.FILE,
                digest,
                Actor.SYSTEM,
                HOST,
                Instant.EPOCH,
                List.of(),
                List.of(),
                0,
                "");
        items.add(item);
        return item;
    }

    private CatalogItem add(String name, String text) {
        return list(name, store.put(text.getBytes(StandardCharsets.UTF_8)), text.length());
    }

    private void set(String field, String... texts) {
        values = values.with(field, List.of(texts));
    }

    /** Runs one pass with a new reconciler, as if the agent had just restarted. */
    private List<String> reconcile() throws IOException {
        return reconcile(new ContentFileWriter(store, root));
    }

    private List<String> reconcile(ContentFileWriter writer) throws IOException {
        return new FolderReconciler(root, writer, data.resolve("files.json"))
                .reconcile(new FileSelection(values, items, store.digests()), () -> {});
    }

    /** Lists all files as {@code path=contents}. */
    private List<String> files() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                found.add(root.relativize(file) + "=" + Files.readString(file));
            }
        }
        return found;
    }

    @Test
    void namesFoldersAndPatternsSelectContent() throws IOException {
        Stream.of("a.cfg", "aXcfg", "maps/n/1", "mapsX", "f/x.ttf", "f/deep/y.ttf", "g/deep/z.png")
                .forEach(name -> add(name, ""));
        set("names", "a.cfg", "maps/", "f/*.ttf", "**.png");

        assertThat(reconcile()).isEmpty();

        assertThat(files()).containsExactly("srv/a.cfg=", "srv/f/x.ttf=", "srv/g/deep/z.png=", "srv/maps/n/1=");
    }

    @Test
    void aFileHasTheLatestRevisionThatIsStoredLocally() throws IOException {
        add("a", "one");
        reconcile();
        CatalogItem two = add("a", "two");
        reconcile();
        CatalogItem coming = list("a", new Digest(Digest.PREFIX + "c".repeat(64)), 3);
        reconcile();
        assertThat(files()).containsExactly("srv/a=two");

        items.removeAll(List.of(two, coming));
        reconcile();
        assertThat(files()).containsExactly("srv/a=one");
    }

    @Test
    void filesAndTheirFoldersFollowTheSetting() throws IOException {
        add("maps/a", "a");
        reconcile();

        set("folder", "/opt/site/");
        set("mode", "750");
        reconcile();
        assertThat(root.resolve("srv")).doesNotExist();
        assertThat(Files.getPosixFilePermissions(root.resolve("opt/site/maps/a")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));

        set("names", "other");
        reconcile();
        assertThat(root.resolve("opt/site")).isEmptyDirectory();

        set("names");
        reconcile();
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void storedContentKeepsItsFileWhileMissingFromTheCatalog() throws IOException {
        add("a", "a");
        reconcile();

        items.clear();
        reconcile();
        assertThat(files()).containsExactly("srv/a=a");

        add("b", "a");
        reconcile();
        assertThat(files()).containsExactly("srv/b=a");
    }

    @Test
    void unmanagedFilesAreNeitherReplacedNorDeleted() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("srv")).resolve("own"), "mine");
        add("edited", "ours");
        add("own", "ours");
        assertThat(reconcile()).singleElement().asString().startsWith("/srv/own was not written by Bowline");

        Files.writeString(root.resolve("srv/edited"), "edit");
        add("edited", "next");
        assertThat(reconcile()).hasSize(2);

        set("names");
        assertThat(reconcile()).isEmpty();
        assertThat(files()).containsExactly("srv/edited=edit", "srv/own=mine");
    }

    @Test
    void namesAndLinksCannotEscapeTheDirectory() throws IOException {
        add("maps/a", "a");
        reconcile();
        Path moved = Files.move(root.resolve("srv/maps"), root.resolve("etc"));
        Files.createSymbolicLink(root.resolve("srv/maps"), moved);
        Files.createSymbolicLink(root.resolve("srv/link"), root.resolve("etc/new"));
        Stream.of("maps/a", "link", "../up", "/etc/b").forEach(name -> add(name, "evil"));

        assertThat(reconcile()).hasSize(2).last().asString().startsWith("/srv/maps is a link");

        set("names");
        reconcile();
        assertThat(files()).containsExactly("etc/a=a");
    }

    @Test
    void aFileLeavesAsMuchSpaceFreeAsTheStoreDoes() throws IOException {
        FileStore disk = Files.getFileStore(root);
        long reserve = DiskReserve.of(disk.getTotalSpace());
        list("large", store.put(new byte[1]), disk.getUsableSpace() - reserve / 2);

        assertThat(reconcile()).singleElement().asString().contains("less than " + (reserve >> 20) + " MiB");
    }

    @Test
    void aFailedFileKeepsItsOldVersionAndDoesNotBlockOthers() throws IOException {
        add("damaged", "old");
        reconcile();
        store.corrupt(add("damaged", "new").digest(), new byte[3]);
        list("huge", store.put(new byte[1]), 1L << 50);
        add("last", "fine");

        assertThat(reconcile())
                .satisfiesExactly(
                        damaged -> assertThat(damaged).contains("/srv/damaged", "does not match"),
                        huge -> assertThat(huge).contains("/srv/huge", "Free up some space"));

        set("owner", "no-such-user");
        assertThat(reconcile()).last().asString().contains("no user or group no-such-user");
        assertThat(files()).containsExactly("srv/damaged=old", "srv/last=fine");
    }

    @Test
    void filesLeftByAKilledAgentAreRecognised() throws IOException {
        add("a", "old");
        reconcile();
        add("a", "new");
        ContentFileWriter stopped = new ContentFileWriter(store, root);
        stopped.stop();
        assertThatThrownBy(() -> reconcile(stopped)).isInstanceOf(InterruptedIOException.class);
        Path inventory = data.resolve("files.json");
        byte[] beforeTheRename = Files.readAllBytes(inventory);
        WrittenFile next = Json.MAPPER
                .readValue(beforeTheRename, FolderReconciler.Inventory.class)
                .files()
                .get(1);
        Path half = Files.writeString(root.resolve("srv").resolve(next.temporaryName()), "n");

        assertThat(reconcile()).isEmpty();
        assertThat(half).doesNotExist();
        assertThat(files()).containsExactly("srv/a=new");

        Files.setLastModifiedTime(root.resolve("srv/a"), next.time()); // simulates a crash after the rename
        Files.write(inventory, beforeTheRename);
        set("names");
        reconcile();
        assertThat(root).isEmptyDirectory();
    }

    /** Swaps the visible and hidden contents of /srv, to simulate mounting or losing a disk. */
    private void swapDisk() throws IOException {
        Path hidden = Files.createDirectories(data.resolve("hidden"));
        Path moving = Files.move(root.resolve("srv"), data.resolve("moving"));
        Files.move(hidden, root.resolve("srv"));
        Files.move(moving, hidden);
    }

    @Test
    void filesAreRestoredWhenADiskIsMountedLateDropsOutAndReturns() throws IOException {
        add("maps/a", "one");
        reconcile();

        for (int swaps = 0; swaps < 3; swaps++) {
            swapDisk();
            assertThat(reconcile()).isEmpty();
            assertThat(files()).containsExactly("srv/maps/a=one");
        }
    }

    @Test
    void aReturningDiskCatchesUpWithChangesThatItMissed() throws IOException {
        add("changed", "one");
        CatalogItem removed = add("removed", "gone");
        reconcile();
        swapDisk();
        reconcile();
        add("changed", "two");
        items.remove(removed);
        add("other", "gone");
        reconcile();

        swapDisk();

        assertThat(reconcile()).isEmpty();
        assertThat(files()).containsExactly("srv/changed=two", "srv/other=gone");
    }

    @Test
    void aFileIsStillRecognisedAfterManyFailedAttemptsToRestoreIt() throws IOException {
        CatalogItem item = add("a", "one");
        reconcile();
        swapDisk();
        store.corrupt(item.digest(), new byte[3]);
        for (int attempt = 0; attempt < 20; attempt++) {
            assertThat(reconcile()).hasSize(1);
        }

        swapDisk();

        assertThat(reconcile()).isEmpty();
        assertThat(files()).containsExactly("srv/a=one");
    }
}
