package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;

/**
 * A content item in the group's catalog.
 *
 * @param digest the digest of the whole content, which identifies the item
 * @param name the item name, which need not be unique
 * @param revision starts at 1 and increases with each new item of the same name, in commit order
 * @param size the size in bytes
 * @param kind the kind of content
 * @param manifest the digest of the chunk list
 * @param addedBy who uploaded the item
 * @param addedOn the host that received the upload
 * @param addedAt the upload time, according to that host's clock
 * @param otherNames additional names for the same content, in upload order
 * @param images the images in the item, if it is an image archive or a Helm chart
 * @param precedence the priority of an image archive; if two archives contain the same tag, the higher value wins
 * @param note why the item is treated as a plain file even though it looks like an image archive or a provider, or why
 *     a chart is not served; usually empty
 */
public record CatalogItem(
        Digest digest,
        String name,
        int revision,
        long size,
        Kind kind,
        Digest manifest,
        Actor addedBy,
        HostId addedOn,
        Instant addedAt,
        List<OtherName> otherNames,
        List<Image> images,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long precedence,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String note) {
    /** The name of the catalog's slice, whose keys are the digests. */
    public static final String SLICE = "content";

    public CatalogItem {
        note = Objects.requireNonNullElse(note, "");
        otherNames = List.copyOf(Objects.requireNonNullElse(otherNames, List.of())); // null in older releases
        images = List.copyOf(Objects.requireNonNullElse(images, List.of()));
    }

    /**
     * An additional name for the same content.
     *
     * @param revision the item's revision under this name
     * @param addedBy who uploaded the content under this name
     * @param addedOn the host that received the upload
     * @param addedAt the upload time, according to that host's clock
     */
    public record OtherName(String name, int revision, Actor addedBy, HostId addedOn, Instant addedAt) {}

    /** Returns one copy of this item for each of its names, as shown in listings. */
    public List<CatalogItem> splitByName() {
        return Stream.concat(Stream.of(firstName()), otherNames.stream())
                .map(one -> with(one, manifest, List.of()))
                .toList();
    }

    /** Merges items that have the same digest into one item. This is the inverse of {@link #splitByName}. */
    public static CatalogItem merge(List<CatalogItem> named) {
        CatalogItem first = named.get(0);
        List<OtherName> others =
                named.stream().skip(1).map(CatalogItem::firstName).toList();
        return first.with(first.firstName(), first.manifest, others);
    }

    /** Returns a copy with the given revision. */
    public CatalogItem withRevision(int other) {
        return with(new OtherName(name, other, addedBy, addedOn, addedAt), manifest, otherNames);
    }

    /** Returns a copy with the given manifest. */
    public CatalogItem withManifest(Digest other) {
        return with(firstName(), other, otherNames);
    }

    /** Returns a copy with the given precedence, or this item if it contains no images. */
    public CatalogItem withPrecedence(long other) {
        return images.isEmpty()
                ? this
                : new CatalogItem(
                        digest,
                        name,
                        revision,
                        size,
                        kind,
                        manifest,
                        addedBy,
                        addedOn,
                        addedAt,
                        otherNames,
                        images,
                        other,
                        note);
    }

    private OtherName firstName() {
        return new OtherName(name, revision, addedBy, addedOn, addedAt);
    }

    private CatalogItem with(OtherName first, Digest chunkList, List<OtherName> others) {
        return new CatalogItem(
                digest,
                first.name(),
                first.revision(),
                size,
                kind,
                chunkList,
                first.addedBy(),
                first.addedOn(),
                first.addedAt(),
                others,
                images,
                precedence,
                note);
    }
}
