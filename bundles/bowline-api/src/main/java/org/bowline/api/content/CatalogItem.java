package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;

/**
 * One content bundle that the group wants on every host.
 *
 * @param digest of the whole content: its identity
 * @param name what people call it, not unique
 * @param revision 1 for the first content of that name, one more for each further one, in the group's order
 * @param size in bytes
 * @param kind what it is
 * @param manifest digest of the chunk list
 * @param addedBy who uploaded it
 * @param addedOn on which host
 * @param addedAt by that host's clock
 * @param otherNames under which the same bytes are listed too, in the order in which they came
 * @param images what is inside, if it is an archive of images
 * @param precedence among archives of images: where two have the same tag, the one with the higher number is served
 * @param note why it is only a file although it looks like images or a provider; usually empty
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
    /** The slice of the catalog; the keys are the digests. */
    public static final String SLICE = "content";

    public CatalogItem {
        note = Objects.requireNonNullElse(note, "");
        otherNames = List.copyOf(Objects.requireNonNullElse(otherNames, List.of())); // an older release
        images = List.copyOf(Objects.requireNonNullElse(images, List.of()));
    }

    /**
     * Another name of the same bytes.
     *
     * @param revision as that of the item, but of this name
     * @param addedBy who uploaded them under this name
     * @param addedOn on which host
     * @param addedAt by that host's clock
     */
    public record OtherName(String name, int revision, Actor addedBy, HostId addedOn, Instant addedAt) {}

    /** The item once for each of its names, as people see it listed. */
    public List<CatalogItem> named() {
        return Stream.concat(Stream.of(firstName()), otherNames.stream())
                .map(one -> with(one, manifest, List.of()))
                .toList();
    }

    /** One item made of these, which all have the same bytes: the reverse of {@link #named}. */
    public static CatalogItem joined(List<CatalogItem> named) {
        CatalogItem first = named.get(0);
        List<OtherName> others =
                named.stream().skip(1).map(CatalogItem::firstName).toList();
        return first.with(first.firstName(), first.manifest, others);
    }

    /** A copy with another revision. */
    public CatalogItem withRevision(int other) {
        return with(new OtherName(name, other, addedBy, addedOn, addedAt), manifest, otherNames);
    }

    /** A copy with another manifest. */
    public CatalogItem withManifest(Digest other) {
        return with(firstName(), other, otherNames);
    }

    /** A copy with another precedence. An item without images needs none, and stays as it is. */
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
