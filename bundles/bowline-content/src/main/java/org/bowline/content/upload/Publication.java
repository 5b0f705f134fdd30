package org.bowline.content.upload;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.content.UploadValidator;
import org.bowline.api.group.Group;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.ImageBudget;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.image.ImageArchive;
import org.bowline.content.image.LimitedInput;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.ManifestFiles;
import org.bowline.content.upload.ContentInspector.Identified;

/** Turns a complete upload into a content item: first in the local store, then in the group's catalog. */
final class Publication {
    private final DiskContentStore store;
    private final ContentSlice contentSlice;
    private final Group group;
    private final Supplier<List<UploadValidator>> validators;
    private final ContentInspector inspector;

    Publication(
            DiskContentStore store,
            ContentSlice contentSlice,
            Images images,
            Group group,
            Supplier<List<UploadValidator>> validators) {
        this.store = store;
        this.contentSlice = contentSlice;
        this.group = group;
        this.inspector = new ContentInspector(store, images);
        this.validators = validators;
    }

    /**
     * Adds the upload to the catalog as the newest revision of its name.
     *
     * @param plain receives the decompressed archive if the upload is a compressed image archive, and the files of a
     *     site package. The header of such a package is the returned item
     * @throws RefusedException if the group refuses the commit, in which case the upload stays open
     */
    CatalogItem publish(OpenUpload upload, OpenUpload.Completed whole, FolderUpload plain) throws IOException {
        UploadDescription description = upload.description();
        Kind kind = FileTypeDetector.kind(upload.begin());
        Map<FolderUpload.File, Identified> parts =
                unpackSite(whole.digest(), description.name(), kind, upload.offset(), upload::read, plain);
        if (!parts.isEmpty()) {
            List<CatalogItem> items = publish(parts, parts.keySet(), plain, description.actor());
            return items.get(items.size() - 1);
        }
        Identified file = identify(whole.digest(), description.name(), kind, upload.offset(), upload::read, plain);
        if (file.decompressed().isPresent()) {
            return publish(Map.of(file.decompressed().get(), file), Set.of(), plain, description.actor())
                    .get(0);
        }
        Function<Digest, CatalogItem> item = manifest -> item(whole.digest(), file, manifest, description.actor());
        Optional<CatalogItem> held = store.refs().get(whole.digest()).map(ContentReference::item);
        CatalogItem draft = held.isPresent() && isInCatalog(whole.digest())
                ? item.apply(held.get().manifest())
                : keep(upload, whole, item);
        try {
            return contentSlice.add(draft, upload.description().actor());
        } catch (RefusedException e) {
            withdraw(List.of(draft), e);
            throw e;
        }
    }

    /** Adds a folder's files to the catalog; see {@link #publish(OpenUpload, OpenUpload.Completed, FolderUpload)}. */
    List<CatalogItem> publish(FolderUpload folder, Actor actor) throws IOException {
        Map<FolderUpload.File, Identified> files = new LinkedHashMap<>();
        Set<FolderUpload.File> unpacked = new HashSet<>();
        long imageBytes = 0;
        for (FolderUpload.File file : folder.files()) {
            Map<FolderUpload.File, Identified> found = unpackSite(
                    file.manifest().content(),
                    file.name(),
                    file.kind(),
                    file.manifest().size(),
                    at -> folder.open(file, at),
                    folder);
            unpacked.addAll(found.keySet());
            if (found.isEmpty()) {
                Identified identified = identify(file, folder);
                found = Map.of(identified.decompressed().orElse(file), identified);
            }
            for (Identified one : found.values()) {
                imageBytes += ImageBudget.size(one.images());
            }
            ImageBudget.requireFits(imageBytes); // check early, before the names of 2000 archives fill the heap
            files.putAll(found);
        }
        return publish(files, unpacked, folder, actor);
    }

    /** Returns no files unless the upload is a site package; see {@link SitePackageUpload#unpack}. */
    private Map<FolderUpload.File, Identified> unpackSite(
            Digest digest, String name, Kind kind, long size, ImageArchive.Source bytes, FolderUpload target)
            throws IOException {
        if (kind != Kind.IMAGE) {
            return Map.of();
        }
        var site = new SitePackageUpload(name, target, this::isInCatalog, file -> identify(file, target));
        try (InputStream in = new LimitedInput(bytes.open(0), size)) {
            return store.parse(digest, () -> site.unpack(in));
        }
    }

    private Identified identify(FolderUpload.File file, FolderUpload folder) throws IOException {
        Manifest manifest = file.manifest();
        return identify(
                manifest.content(), file.name(), file.kind(), manifest.size(), at -> folder.open(file, at), folder);
    }

    /** @param unpacked the files from site packages, which must not count as files that the user has chosen */
    private List<CatalogItem> publish(
            Map<FolderUpload.File, Identified> files, Set<FolderUpload.File> unpacked, FolderUpload folder, Actor actor)
            throws IOException {
        Actor viaPackage = new Actor(actor.name(), "site-package");
        List<CatalogItem> named = new ArrayList<>();
        Map<Digest, ManifestFiles.Draft> manifests = new HashMap<>();
        List<CatalogItem> drafts;
        try {
            Map<FolderUpload.File, Digest> written = writeAll(files.keySet(), folder, manifests);
            files.forEach((file, inside) -> named.add(item(
                    file.manifest().content(),
                    inside,
                    Objects.requireNonNull(written.get(file)),
                    unpacked.contains(file) ? viaPackage : actor)));
            drafts = joined(named);
            store.manifests().keepAll(manifests, () -> store.refs().putAll(newReferences(drafts)));
        } finally {
            for (ManifestFiles.Draft manifest : manifests.values()) {
                manifest.close();
            }
        }
        return list(drafts, named, actor);
    }

    /** Writes the manifests in one pass over the chunks, skipping the chunks of files that were decompressed. */
    private Map<FolderUpload.File, Digest> writeAll(
            Collection<FolderUpload.File> files, FolderUpload folder, Map<Digest, ManifestFiles.Draft> manifests)
            throws IOException {
        Map<FolderUpload.File, Digest> written = new HashMap<>();
        try (ChunkList chunks = folder.chunks()) {
            long total = chunks.left();
            for (FolderUpload.File file : files.stream()
                    .sorted(Comparator.comparingLong(FolderUpload.File::firstChunk))
                    .toList()) {
                for (long skip = file.firstChunk() - (total - chunks.left()); skip > 0; skip--) {
                    chunks.next();
                }
                written.put(file, write(file.manifest(), chunks, manifests));
            }
        }
        return written;
    }

    /** Adds the drafts to the catalog, and returns one item per name. */
    private List<CatalogItem> list(List<CatalogItem> drafts, List<CatalogItem> named, Actor actor) throws IOException {
        try {
            contentSlice.addUploads(drafts, actor);
        } catch (RefusedException e) {
            withdraw(drafts, e);
            throw e;
        }
        List<CatalogItem> listed = new ArrayList<>();
        for (CatalogItem one : named) {
            listed.add(contentSlice.committedItem(one));
        }
        return listed;
    }

    /** Writes a manifest for the next chunks of the list, and adds it to the map unless it is a duplicate. */
    private Digest write(Manifest head, ChunkList chunks, Map<Digest, ManifestFiles.Draft> manifests)
            throws IOException {
        ManifestFiles.Draft draft = store.manifests().draft();
        boolean added = false;
        try {
            draft.head(head);
            for (long left = head.chunks(); left > 0; left--) {
                draft.chunk(chunks.next().orElseThrow(() -> new IOException("The upload is missing chunks")));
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

    /** Merges identical files into a single item, and rejects any item with more names than the catalog allows. */
    private List<CatalogItem> joined(List<CatalogItem> named) throws RefusedException {
        Map<Digest, List<CatalogItem>> same = named.stream()
                .collect(Collectors.groupingBy(CatalogItem::digest, LinkedHashMap::new, Collectors.toList()));
        for (List<CatalogItem> files : same.values()) {
            Stream<CatalogItem> listed = contentSlice.get(files.get(0).digest()).stream()
                    .flatMap(entry -> entry.value().splitByName().stream());
            long names = Stream.concat(files.stream(), listed)
                    .map(CatalogItem::name)
                    .distinct()
                    .count();
            if (names > ContentSlice.MAX_NAMES) {
                throw new RefusedException(
                        Refusal.FILES_TOO_MANY,
                        "The content of %s would be stored under %d names; the limit is %d"
                                .formatted(files.get(0).name(), names, ContentSlice.MAX_NAMES));
            }
        }
        return same.values().stream().map(CatalogItem::merge).toList();
    }

    /** Returns references for the new drafts. Items that are already stored and in the catalog keep their reference. */
    private Map<Digest, ContentReference> newReferences(List<CatalogItem> drafts) {
        return drafts.stream()
                .filter(draft -> store.refs().get(draft.digest()).isEmpty() || !isInCatalog(draft.digest()))
                .collect(Collectors.toMap(CatalogItem::digest, ContentReference::notInCatalog));
    }

    private boolean isInCatalog(Digest digest) {
        return contentSlice.get(digest).isPresent();
    }

    /** @throws RefusedException from {@link ContentInspector#inspect} or {@link UploadValidator#validate} */
    private Identified identify(
            Digest digest, String name, Kind kind, long size, ImageArchive.Source bytes, FolderUpload plain)
            throws IOException {
        validate(digest, name, kind, size, bytes);
        return kind == Kind.IMAGE || kind == Kind.CHART
                ? inspector.inspect(digest, name, size, bytes, plain)
                : Identified.withoutImages(name, size, kind, "");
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

    /**
     * Creates the catalog item. An image archive takes precedence for all of its tags, even if it was uploaded before.
     */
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
                file.images().isEmpty() ? 0 : highestPrecedence() + 1,
                file.note());
    }

    private long highestPrecedence() {
        return contentSlice.items().stream().mapToLong(CatalogItem::precedence).reduce(0, Math::max);
    }

    /** Writes the manifest and the reference. From then on, the content survives a crash. */
    private CatalogItem keep(OpenUpload upload, OpenUpload.Completed whole, Function<Digest, CatalogItem> withManifest)
            throws IOException {
        try (ManifestFiles.Draft draft = store.manifests().draft()) {
            upload.manifest(whole, draft);
            Digest manifest = draft.end();
            CatalogItem item = withManifest.apply(manifest);
            draft.keep(manifest, () -> store.refs().put(item.digest(), ContentReference.notInCatalog(item)));
            return item;
        }
    }

    /** Removes the references after a refused commit, except for items that are already in the catalog. */
    private void withdraw(List<CatalogItem> drafts, RefusedException refused) throws IOException {
        if (refused.refusal() == Refusal.NO_QUORUM) {
            return; // the change may still be committed
        }
        store.refs()
                .removeAll(drafts.stream()
                        .map(CatalogItem::digest)
                        .filter(digest -> !isInCatalog(digest))
                        .toList());
    }
}
