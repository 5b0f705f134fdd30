package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.api.group.Entry;
import org.bowline.base.archive.TarHeader;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;

/** Tests uploading and retiring folders with many files. */
class FolderTest extends ContentSiteFixture {
    private static final byte[] SMALL = Site.random(700, 1);

    /** Builds a tar archive. */
    private static final class Tar {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Tar file(String path, byte[] bytes) {
            out.writeBytes(TarHeader.ofAnyPath(path, bytes.length));
            out.writeBytes(Arrays.copyOf(bytes, bytes.length + TarHeader.padding(bytes.length)));
            return this;
        }

        Tar files(int count, IntFunction<byte[]> bytes) {
            for (int i = 0; i < count; i++) {
                file("maps/" + i, bytes.apply(i));
            }
            return this;
        }

        byte[] end() {
            return Arrays.copyOf(out.toByteArray(), out.size() + 2 * TarHeader.BLOCK);
        }
    }

    private static Uploads.UnpackResult unpack(Site.Node host, byte[] archive) throws IOException {
        return host.uploads.unpack(new ByteArrayInputStream(archive), Site.ADMIN);
    }

    private static void assertRefused(Site.Node host, byte[] archive, Refusal refusal, String detail) {
        assertThatThrownBy(() -> unpack(host, archive)).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(refusal);
            assertThat(e.detail()).contains(detail);
        });
        assertThat(host.catalog.items()).isEmpty();
        assertThat(host.store.digests()).isEmpty();
        assertThat(host.store.layout().uploads()).isEmptyDirectory();
        await().until(() -> host.store.space().used() == 0);
    }

    @Test
    void manyFilesTakeFewCommitsAndOneAuditLineAndReachAFollower() throws Exception {
        b.follow(a);

        List<CatalogItem> items =
                unpack(a, new Tar().files(600, i -> Site.random(100, i)).end()).items();

        assertThat(a.contentSlice.all().values().stream().map(Entry::revision).distinct())
                .hasSize(2);
        assertThat(a.audit.events())
                .containsExactly(
                        AuditEvent.done(Site.ADMIN, "content.add", "", "600 files, 58.6 KiB, starting with maps/0"));
        await().until(() -> b.store.digests().size() == 600);
        await().until(() -> a.sees(b, items.get(599))
                .filter(HostContentStatus.SYNCED::equals)
                .isPresent());
        b.restart();
        for (int i = 0; i < 600; i++) {
            assertThat(b.bytes(items.get(i).digest())).isEqualTo(Site.random(100, i));
        }
    }

    @Test
    void filesThatCannotBeFetchedDoNotHoldUpTheOthers() throws Exception {
        List<CatalogItem> items =
                unpack(a, new Tar().files(20, i -> Site.random(2000, i)).end()).items();
        a.damageManifest(items.get(3));
        a.damageChunks(items.get(11));

        b.follow(a);

        for (CatalogItem lost : List.of(items.get(3), items.get(11))) {
            await().until(() -> b.sync.status(lost).reason().contains("No reachable host"));
        }
        assertThat(b.store.digests()).hasSize(18);
        assertThat(b.bytes(items.get(19).digest())).isEqualTo(Site.random(2000, 19));
    }

    @Test
    void aSourceThatSendsEveryFileSlowlyIsAbandoned() throws Exception {
        b.follow(a);
        List<CatalogItem> items =
                unpack(a, new Tar().files(100, i -> Site.random(2000, i)).end()).items();
        await().until(() -> a.catalog.statusByHost().getOrDefault(b.identity.id(), Map.of()).values().stream()
                        .filter(HostContentStatus.SYNCED::equals)
                        .count()
                == 100);
        AtomicBoolean slowed = new AtomicBoolean();
        for (Site.Node holder : List.of(a, b)) {
            Uplink link = new Uplink(holder, 1 << 20);
            link.tamper(frame -> {
                if (!slowed.getAndSet(true)) {
                    link.limit(2000); // the first source would take 100 s
                }
                return frame;
            });
        }
        Site.Node late = site.host("late");

        late.follow(a);

        await().atMost(Duration.ofSeconds(40)).until(() -> late.store.digests().size() == items.size());
    }

    @Test
    void aNearlyFullFollowerFetchesTheFilesThatFit() throws Exception {
        Site.Node small = site.host("small", 55_000);
        List<CatalogItem> items =
                unpack(a, new Tar().files(8, i -> Site.random(10_000, i)).end()).items();

        small.follow(a);

        await().until(() -> items.stream()
                        .filter(item -> small.sync.status(item).reason().startsWith("The store is full"))
                        .count()
                == 3);
        assertThat(small.store.digests()).hasSize(5);
    }

    @Test
    void eachFileProducesTheSameItemAsASeparateUpload() throws Exception {
        byte[] gzip = Site.random(3 << 20, 2);
        gzip[0] = 0x1f;
        gzip[1] = (byte) 0x8b;
        List<byte[]> files = List.of(gzip, Site.random(5 << 20, 3), new byte[0], TarHeader.of("provider.yaml", 0));

        List<CatalogItem> items =
                unpack(a, new Tar().files(files.size(), files::get).end()).items();

        assertThat(items.get(3).kind()).isEqualTo(Kind.PROVIDER);
        for (int i = 0; i < files.size(); i++) {
            CatalogItem separate = b.upload("maps/" + i, files.get(i));
            assertThat(items.get(i))
                    .usingRecursiveComparison()
                    .ignoringFields("addedOn", "addedAt")
                    .isEqualTo(separate);
            assertThat(a.bytes(separate.digest())).isEqualTo(files.get(i));
        }
    }

    @Test
    void onlyChangedFilesGetANewRevisionAndIdenticalFilesShareAnItem() throws Exception {
        unpack(a, new Tar().file("./a", SMALL).file("./K\u00fcste/b", SMALL).end());

        Uploads.UnpackResult again = unpack(
                a, new Tar().file("a", new byte[5]).file("K\u00fcste/b", SMALL).end());

        assertThat(again.items())
                .extracting(CatalogItem::name, CatalogItem::revision)
                .containsExactly(tuple("a", 2), tuple("K\u00fcste/b", 1));
        assertThat(again.added()).isEqualTo(5);
        assertThat(a.catalog.items()).hasSize(2);

        Uploads.UnpackResult reverted =
                unpack(a, new Tar().file("a", SMALL).file("K\u00fcste/b", SMALL).end());

        assertThat(reverted.items()).extracting(CatalogItem::revision).containsExactly(3, 1);
    }

    @Test
    void retiringAFolderTakesFewCommitsAndOneAuditLineAndFreesSpaceOnFollowers() throws Exception {
        b.follow(a);
        unpack(a, new Tar().files(1500, i -> Site.random(100, i)).end());
        await().until(() -> b.store.digests().size() == 1500);
        long before = a.group.view().revision();

        a.catalog.removeFolder("maps", Site.ADMIN);

        assertThat(a.catalog.items()).isEmpty();
        assertThat(a.group.view().revision()).isEqualTo(before + 2);
        assertThat(a.audit.events())
                .hasSize(2)
                .last()
                .isEqualTo(AuditEvent.done(
                        Site.ADMIN, "content.retire", "maps/", "1500 files, 146.5 KiB, starting with maps/0"));
        await().until(() -> b.store.digests().isEmpty() && b.store.space().used() < 16 << 10);
    }

    @Test
    void retiringAFolderRemovesAllRevisionsButKeepsNamesOutsideIt() throws Exception {
        unpack(
                a,
                new Tar()
                        .file("maps/a", SMALL)
                        .file("maps2/a", SMALL)
                        .file("maps.txt", new byte[1])
                        .end());
        unpack(
                a,
                new Tar()
                        .file("maps/a", new byte[2])
                        .file("maps/north/b", new byte[2])
                        .end());

        a.catalog.removeFolder("maps/", Site.ADMIN);

        assertThat(a.catalog.items().stream().flatMap(item -> item.splitByName().stream()))
                .extracting(CatalogItem::name)
                .containsExactly("maps.txt", "maps2/a");
        assertThat(a.bytes(Site.digest(SMALL))).isEqualTo(SMALL);
        for (String empty : List.of("maps", "map", "", "/")) {
            assertRetireRefused(a, empty, Refusal.CONTENT_UNKNOWN, "does not contain files");
        }
    }

    @Test
    void aFolderCannotBeRetiredOnAFollowerOrIfOneFileIsInUse() throws Exception {
        b.follow(a);
        unpack(a, new Tar().files(1500, i -> Site.random(10, i)).end());
        CatalogItem used = List.copyOf(a.contentSlice.all().values()).get(1499).value(); // not in the first commit
        a.need(used.digest());

        assertRetireRefused(a, "maps", Refusal.CONTENT_IN_USE, used.name());
        assertRetireRefused(b, "maps", Refusal.USE_THE_LEADER, "");
    }

    private void assertRetireRefused(Site.Node host, String folder, Refusal refusal, String detail) {
        List<CatalogItem> before = a.catalog.items();
        assertThatThrownBy(() -> host.catalog.removeFolder(folder, Site.ADMIN))
                .isInstanceOfSatisfying(RefusedException.class, e -> {
                    assertThat(e.refusal()).isEqualTo(refusal);
                    assertThat(e.detail()).contains(detail);
                });
        assertThat(a.catalog.items()).isEqualTo(before);
    }

    @Test
    void aTruncatedArchiveLeavesNothingBehind() {
        byte[] archive =
                new Tar().file("a", SMALL).file("b", Site.random(700, 2)).end();

        for (int length = 0; length <= archive.length - 2 * TarHeader.BLOCK; length += TarHeader.BLOCK / 2) {
            assertRefused(a, Arrays.copyOf(archive, length), Refusal.ARCHIVE_INVALID, "truncated");
        }
    }

    @Test
    void aPaxArchiveIsUnpacked() throws Exception {
        String name = "K\u00fcste/" + "b".repeat(150);
        byte[] archive = new TestTar()
                .pax("mtime", "1700000000.5")
                .pax("path", name)
                .file("truncated", SMALL)
                .file("plain", Site.random(700, 2))
                .end();

        unpack(a, archive);

        assertThat(a.catalog.items()).map(CatalogItem::name).containsExactly(name, "plain");
    }

    @Test
    void oneInvalidNameRejectsTheWholeFolder() {
        for (String name : List.of("../b", "/etc/b", "c//b", "c/./b", "b\nc", "x".repeat(201))) {
            byte[] archive = new Tar().file("a", SMALL).file(name, SMALL).end();
            assertRefused(a, archive, Refusal.CONTENT_NAME_INVALID, "invalid name");
        }
        for (String again : List.of("a", "./a")) {
            byte[] archive = new Tar().file("a", SMALL).file(again, SMALL).end();
            assertRefused(a, archive, Refusal.ARCHIVE_INVALID, "duplicate path: a");
        }
    }

    @Test
    void anEmptyOrInvalidArchiveIsRefused() {
        assertRefused(a, SMALL, Refusal.ARCHIVE_INVALID, "tar archive");
        assertRefused(a, new Tar().end(), Refusal.ARCHIVE_INVALID, "no files");
    }

    @Test
    void tooManyFilesOrTooManyIdenticalFilesAreRefused() {
        assertRefused(a, new Tar().files(2001, i -> new byte[0]).end(), Refusal.FILES_TOO_MANY, "more than 2000");
        assertRefused(a, new Tar().files(101, i -> SMALL).end(), Refusal.FILES_TOO_MANY, "101 names");
    }

    @Test
    void aFullStoreAndAFollowerRefuseTheFolder() throws Exception {
        byte[] archive = new Tar().files(3, i -> Site.random(1 << 20, i)).end();
        b.follow(a);

        assertRefused(site.host("small", 2 << 20), archive, Refusal.STORE_FULL, "free");
        assertRefused(b, archive, Refusal.USE_THE_LEADER, "");
    }
}
