package org.bowline.content.upload;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Kind;
import org.bowline.api.content.UploadValidator;
import org.bowline.api.group.Group;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.image.ImageArchive;
import org.bowline.content.image.LimitedInput;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.ManifestFiles;

/** Turns a complete upload into content: first on this disk, then in the group's catalog. */
final class Publication {
    private final DiskContentStore store;
    private final ContentSlice listing;
    private final Group group;
    private final Supplier<List<UploadValidator>> validators;

    Publication(DiskContentStore store, ContentSlice listing, Group group, Supplier<List<UploadValidator>> validators) {
        this.store = store;
        this.listing = listing;
        this.group = group;
        this.validators = validators;
    }

    /**
     * Lists the upload as the newest revision of its name.
     *
     * @throws RefusedException as the group's commit: then it is an upload again
     */
    CatalogItem publish(OpenUpload upload, OpenUpload.Whole whole, Kind kind) throws IOException {
        UploadDescription description = upload.description();
        Identified file = identify(whole.digest(), description.name(), kind, upload.offset(), upload::read);
        Function<Digest, CatalogItem> item = manifest -> item(whole.digest(), file, manifest, description.actor());
        Optional<CatalogItem> held = store.refs().get(whole.digest()).map(ContentReference::item);
        CatalogItem draft = held.isPresent() && isListed(whole.digest())
                ? item.apply(held.get().manifest())
                : keep(upload, whole, item);
        try {
            return listing.add(draft, upload.description().actor());
        } catch (RefusedException e) {
            withdraw(List.of(draft), e);
            throw e;
        }
    }

    /**
     * Lists the files of a folder, as {@link #publish(OpenUpload, OpenUpload.Whole, Kind)} does one.
     *
     * @param directory has the chunks of all files, in their order
     */
    List<CatalogItem> publish(List<FolderUpload.File> files, UploadFiles directory, Actor actor) throws IOException {
        List<CatalogItem> named = new ArrayList<>();
        Map<Digest, ManifestFiles.Draft> manifests = new HashMap<>();
        List<CatalogItem> drafts;
        try (ChunkList chunks = directory.chunks()) {
            long offset = 0;
            for (FolderUpload.File file : files) {
                Manifest head = file.manifest();
                long start = offset;
                Identified identified = identify(
                        head.content(),
                        file.name(),
                        file.kind(),
                        head.size(),
                        at -> store.read(directory.chunks(), start + at));
                if (file.decompressed() && identified.images().isEmpty()) {
                    throw new RefusedException(
                            Refusal.IMAGE_INVALID,
                            file.name()
                                    + " begins like an archive of images, but lists none. If it is something else, upload it uncompressed");
                }
                named.add(item(head.content(), identified, write(head, chunks, manifests), actor));
                offset += head.size();
            }
            drafts = joined(named);
            store.manifests().keepAll(manifests, () -> store.refs().putAll(newReferences(drafts)));
        } finally {
            for (ManifestFiles.Draft manifest : manifests.values()) {
                manifest.close();
            }
        }
        return list(drafts, named, actor);
    }

    /**
     * Lists an upload of compressed images as the plain archive, whose layers can be served from where they lie. One at
     * a time, because Zstandard may take 128 MiB.
     */
    synchronized CatalogItem publishDecompressed(OpenUpload upload, UploadFiles directory) throws IOException {
        directory.create();
        try (InputStream compressed = upload.read(0)) {
            FolderUpload plain = new FolderUpload(store, directory);
            plain.readFile(upload.description().name(), compressed);
            return publish(plain.files(), directory, upload.description().actor())
                    .get(0);
        } finally {
            directory.delete();
            store.sweepSoon();
        }
    }

    /** Lists the drafts; answers the item of each name. */
    private List<CatalogItem> list(List<CatalogItem> drafts, List<CatalogItem> named, Actor actor) throws IOException {
        try {
            listing.addUploads(drafts, actor);
        } catch (RefusedException e) {
            withdraw(drafts, e);
            throw e;
        }
        List<CatalogItem> listed = new ArrayList<>();
        for (CatalogItem one : named) {
            listed.add(listing.listed(one));
        }
        return listed;
    }

    /** Writes the manifest of the next chunks of the list, and adds it to the others unless they have it. */
    private Digest write(Manifest head, ChunkList chunks, Map<Digest, ManifestFiles.Draft> manifests)
            throws IOException {
        ManifestFiles.Draft draft = store.manifests().draft();
        boolean added = false;
        try {
            draft.head(head);
            for (long left = head.chunks(); left > 0; left--) {
                draft.chunk(chunks.next().orElseThrow(() -> new IOException("the upload has lost chunks")));
            }
            Digest manifest = draft.end();
            added = manifests.putIfAbsent(manifest, draft) == null;
            return manifest;
        } finally {
            if (!added) {
                draft.close();
            }
        }
    }

    /** One item for all files with the same bytes; refuses more names than the catalog would list. */
    private List<CatalogItem> joined(List<CatalogItem> named) throws RefusedException {
        Map<Digest, List<CatalogItem>> same = named.stream()
                .collect(Collectors.groupingBy(CatalogItem::digest, LinkedHashMap::new, Collectors.toList()));
        for (List<CatalogItem> files : same.values()) {
            Stream<CatalogItem> listed =
                    listing.get(files.get(0).digest()).stream().flatMap(entry -> entry.value().named().stream());
            long names = Stream.concat(files.stream(), listed)
                    .map(CatalogItem::name)
                    .distinct()
                    .count();
            if (names > ContentSlice.MAX_NAMES) {
                throw new RefusedException(
                        Refusal.FILES_TOO_MANY,
                        "The bytes of %s would have %d names, and may have %d"
                                .formatted(files.get(0).name(), names, ContentSlice.MAX_NAMES));
            }
        }
        return same.values().stream().map(CatalogItem::joined).toList();
    }

    /** What is held and listed already keeps its reference. */
    private Map<Digest, ContentReference> newReferences(List<CatalogItem> drafts) {
        return drafts.stream()
                .filter(draft -> store.refs().get(draft.digest()).isEmpty() || !isListed(draft.digest()))
                .collect(Collectors.toMap(CatalogItem::digest, ContentReference::unlisted));
    }

    private boolean isListed(Digest digest) {
        return listing.get(digest).isPresent();
    }

    /** A file, and what is inside. */
    private record Identified(String name, long size, Kind kind, List<Image> images) {}

    /** @throws RefusedException {@code IMAGE_INVALID}, or as {@link UploadValidator#validate} */
    private Identified identify(Digest digest, String name, Kind kind, long size, ImageArchive.Source bytes)
            throws IOException {
        validate(digest, name, kind, size, bytes);
        List<Image> images =
                kind == Kind.IMAGE ? store.parse(digest, () -> ImageArchive.verify(name, size, bytes)) : List.of();
        if (images.isEmpty()) {
            return new Identified(name, size, kind == Kind.IMAGE ? Kind.FILE : kind, images);
        }
        boolean runs = images.stream().anyMatch(image -> !image.platforms().isEmpty());
        return new Identified(name, size, runs ? Kind.IMAGE : Kind.ARTIFACT, images);
    }

    private void validate(Digest digest, String name, Kind kind, long size, ImageArchive.Source bytes)
            throws IOException {
        for (UploadValidator validator : validators.get()) {
            if (validator.kind() == kind) {
                try (InputStream in = new LimitedInput(bytes.open(0), size)) {
                    store.parse(digest, () -> {
                        validator.validate(in);
                        return kind;
                    });
                } catch (RefusedException e) {
                    throw new RefusedException(e.refusal(), name + ": " + e.detail(), e);
                }
            }
        }
    }

    /** An archive of images takes over its tags, also if it was uploaded before. */
    private CatalogItem item(Digest digest, Identified file, Digest manifest, Actor actor) {
        return new CatalogItem(
                digest,
                file.name(),
                1,
                file.size(),
                file.kind(),
                manifest,
                actor,
                group.view().self(),
                Instant.now(),
                List.of(),
                file.images(),
                file.images().isEmpty() ? 0 : highestPrecedence() + 1);
    }

    private long highestPrecedence() {
        return listing.items().stream().mapToLong(CatalogItem::precedence).reduce(0, Math::max);
    }

    /** Writes manifest and reference. From then on a crash loses nothing. */
    private CatalogItem keep(OpenUpload upload, OpenUpload.Whole whole, Function<Digest, CatalogItem> withManifest)
            throws IOException {
        try (ManifestFiles.Draft draft = store.manifests().draft()) {
            upload.manifest(whole, draft);
            Digest manifest = draft.end();
            CatalogItem item = withManifest.apply(manifest);
            draft.keep(manifest, () -> store.refs().put(item.digest(), ContentReference.unlisted(item)));
            return item;
        }
    }

    /** The group has refused it, so it is an upload again, unless it was listed all the same. */
    private void withdraw(List<CatalogItem> drafts, RefusedException refused) throws IOException {
        if (refused.refusal() == Refusal.NO_QUORUM) {
            return; // it may still come true
        }
        store.refs()
                .removeAll(drafts.stream()
                        .map(CatalogItem::digest)
                        .filter(digest -> !isListed(digest))
                        .toList());
    }
}
