package org.bowline.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.bowline.content.PackageUploadTest.digest;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Image;
import org.bowline.api.content.Uploads;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.bowline.content.chunk.Tars;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SitePackageUploadTest extends ContentSiteFixture {
    private static final byte[] NOTES = "Some notes".getBytes(UTF_8);

    @TempDir
    Path directory;

    /** @param member what the package contains in place of the complete file */
    private record Part(String name, byte[] complete, Form form, byte[] member) {
        static Part of(String name, byte[] content, Form form) {
            return new Part(name, content, form, content);
        }

        Blob blob() {
            return Blob.of(SiteManifest.PART_TYPE, complete).as(form);
        }
    }

    private static byte[] pack(Part... parts) throws IOException {
        List<Part> sorted = Stream.of(parts)
                .sorted(Comparator.comparing(part -> part.blob().digest()))
                .toList();
        List<SiteManifest.Part> listed = sorted.stream()
                .map(part -> new SiteManifest.Part(part.name(), part.blob().digest()))
                .toList();
        var manifest =
                new SiteManifest("ferry", 2, "{}", listed, List.of(new SiteManifest.Recipient("aurora", List.of())));
        var contents =
                new PackageHeader.Contents(sorted.stream().map(Part::blob).toList(), List.of());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(new PackageHeader(manifest.toEnvelope(), contents).toTar());
        for (Part part : sorted) {
            if (part.form() != Form.OMITTED) {
                int length = part.member().length;
                out.write(TarHeader.of(part.blob().path(), length));
                out.write(Arrays.copyOf(part.member(), length + TarHeader.padding(length)));
            }
        }
        out.write(new byte[2 * TarHeader.BLOCK]);
        return out.toByteArray();
    }

    private static Part firstVersion() throws IOException {
        return Part.of("app-1.0.0.tar", PackageUploadTest.complete("1.0.0", PackageUploadTest.OLD), Form.INCLUDED);
    }

    private Part update() throws IOException {
        return new Part(
                "app-1.1.0.tar",
                PackageUploadTest.complete("1.1.0", PackageUploadTest.NEW),
                Form.PATCH,
                PackageUploadTest.update(directory, UnaryOperator.identity()));
    }

    private CatalogItem upload(byte[] bytes) throws IOException {
        var file = new Uploads.FileMetadata("stick.tar", OptionalLong.of(bytes.length), Optional.empty());
        return a.uploads
                .upload(file, 0, new ByteArrayInputStream(bytes), Site.ADMIN)
                .item();
    }

    private RefusedException refusal(byte[] bytes) {
        List<CatalogItem> before = a.catalog.items();
        RefusedException refused = catchThrowableOfType(RefusedException.class, () -> upload(bytes));
        assertThat(refused).isNotNull();
        assertThat(a.catalog.items()).isEqualTo(before);
        return refused;
    }

    @Test
    void eachPartBecomesAnItemAndThePackageKeepsOnlyItsHeader() throws IOException {
        CatalogItem site = upload(pack(firstVersion(), Part.of("notes", NOTES, Form.INCLUDED)));

        assertThat(site.images()).flatMap(Image::names).containsExactly(SiteManifest.SITES + "ferry:2");
        assertThat(site.size()).isLessThan(20_000);
        assertThat(a.catalog.items())
                .extracting(CatalogItem::name)
                .containsExactly("app-1.0.0.tar", "ferry-2.site.tar", "notes");
        assertThat(a.catalog
                        .item(digest(firstVersion().complete()))
                        .orElseThrow()
                        .images())
                .isNotEmpty();
    }

    @Test
    void aPackageInAFolderIsUnpackedToo() throws IOException {
        a.uploads.unpack(new ByteArrayInputStream(Tars.of(pack(firstVersion()))), Site.ADMIN);

        assertThat(a.catalog.items())
                .extracting(CatalogItem::name)
                .containsExactly("app-1.0.0.tar", "ferry-2.site.tar");
    }

    @Test
    void anUpdateIsCompletedFromWhatTheSiteHas() throws IOException {
        upload(pack(firstVersion(), Part.of("notes", NOTES, Form.INCLUDED)));

        upload(pack(update(), Part.of("notes", NOTES, Form.OMITTED)));

        assertThat(a.catalog.item(digest(update().complete()))).isPresent();
    }

    @Test
    void anUpdateCanBeUploadedAgainAfterItsBaseWasRemoved() throws IOException {
        upload(pack(firstVersion()));
        CatalogItem first = upload(pack(update()));
        a.catalog.remove(digest(firstVersion().complete()), Optional.empty(), Site.ADMIN);

        assertThat(upload(pack(update())).digest()).isEqualTo(first.digest());
    }

    @Test
    void anUpdateForAnotherSiteNamesThatSiteAndWhatIsMissing() throws IOException {
        for (Part part : List.of(update(), Part.of("notes", NOTES, Form.OMITTED))) {
            RefusedException refused = refusal(pack(part));

            assertThat(refused.refusal().code()).isEqualTo("site-package-incomplete");
            assertThat(refused.detail()).contains("aurora", part.name());
        }
    }

    @Test
    void aChangedPartIsRefused() throws IOException {
        Part changed = new Part("notes", NOTES, Form.INCLUDED, "Other text".getBytes(UTF_8));
        upload(pack(firstVersion()));
        Part otherUpdate = new Part("app-1.2.0.tar", NOTES, Form.PATCH, update().member());

        assertThat(refusal(pack(firstVersion(), changed)).refusal().code()).isEqualTo("package-corrupt");
        assertThat(refusal(pack(otherUpdate)).refusal().code()).isEqualTo("package-corrupt");
    }

    @Test
    void aTruncatedPackageAddsNothing() throws IOException {
        byte[] whole = pack(firstVersion(), Part.of("notes", NOTES, Form.INCLUDED));

        for (int length : List.of(20_000, whole.length / 2, whole.length - 2 * TarHeader.BLOCK)) {
            assertThat(refusal(Arrays.copyOf(whole, length)).refusal().code()).isEqualTo("package-truncated");
        }
    }

    /** The trust rule asks for no consent to an unsigned Kubernetes bundle that is the user's own upload. */
    @Test
    void aPartDoesNotCountAsTheUsersOwnUpload() throws IOException {
        upload(pack(Part.of("notes.txt", NOTES, Form.INCLUDED)));

        assertThat(a.catalog.items())
                .map(CatalogItem::addedBy)
                .containsOnly(new Actor(Site.ADMIN.name(), "site-package"));
    }
}
