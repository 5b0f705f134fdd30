package org.bowline.applications.transfer;

import java.io.BufferedInputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.content.Uploads;
import org.bowline.api.group.Group;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.PackageException;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageReader;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The site's side of {@code bowline pack}: stores packages, and exports the inventory for {@code pack --have}.
 *
 * <p>Thread-safe. Calls block on the caller's stream and on disk I/O.
 */
@Component(service = PackageTransfer.class)
public final class PackageTransfer {
    public static final RefusalType NOT_A_PACKAGE = RefusalType.of(
            "not-a-package",
            422,
            "The file is not an application package",
            "Build the package with bowline pack. If it is split, send all parts in order. Upload other files, such as"
                    + " charts and image archives, on the Content page.");
    public static final RefusalType TRUNCATED = RefusalType.of(
            "package-truncated",
            422,
            "The package is incomplete",
            "Copy the file again. If the package is split, send all parts in order.");
    public static final RefusalType CORRUPT = RefusalType.of(
            "package-corrupt",
            422,
            "The package is damaged",
            "If the package is split, send all parts in order. Otherwise check it with bowline show, and copy it again.");
    public static final RefusalType BASE_MISSING = RefusalType.of(
            "package-base-missing",
            409,
            "The update needs a version that this site does not have",
            "Upload that version first, or pack the application again without --have.");

    private static final int MAX_NAMED_BASES = 5;

    private final Images images;
    private final Uploads uploads;
    private final Group group;

    private record Stored(CatalogItem archive, Images.Blob blob) {}

    @Activate
    public PackageTransfer(@Reference Images images, @Reference Uploads uploads, @Reference Group group) {
        this.images = images;
        this.uploads = uploads;
        this.group = group;
    }

    /**
     * Stores a package as {@code NAME-VERSION.tar}. An update is completed from this host's content as it arrives, so
     * the stored package is identical to one that was packed without {@code --have}. Signatures are not checked.
     *
     * @param bytes a package, or the concatenation of its parts; the caller closes the stream
     * @throws RefusedException one of the types of this class or of {@link MemoryBudget}, or for the same reasons as
     *     {@link Uploads#upload}; nothing partial is left behind
     */
    public CatalogItem add(InputStream bytes, Actor actor) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now())); // before any data is read
        try (MemoryBudget budget = MemoryBudget.open("The package")) {
            PackageReader reader = new PackageReader(new BufferedInputStream(bytes), budget);
            Map<Digest, Stored> base = findBase(reader.header().contents().bases());
            String name =
                    reader.application().name() + "-" + reader.application().version() + ".tar";
            // Without a length, the content module discards an interrupted upload.
            var file = new Uploads.FileMetadata(name, OptionalLong.empty(), Optional.empty());
            try (InputStream complete = new CompletePackage(reader, (layer, offset) -> open(base.get(layer), offset))) {
                return uploads.upload(file, 0, complete, actor).item();
            }
        } catch (PackageException e) {
            throw refusal(e);
        }
    }

    /** Explains invalid input. */
    static RefusedException refusal(PackageException e) {
        RefusalType type = switch (e.problem()) {
            case NOT_A_PACKAGE -> NOT_A_PACKAGE;
            case TRUNCATED -> TRUNCATED;
            case CORRUPT -> CORRUPT;
        };
        return new RefusedException(type, "The file " + e.getMessage(), e);
    }

    private InputStream open(@Nullable Stored stored, long offset) throws IOException {
        if (stored == null || offset > stored.blob().size()) {
            throw new PackageException(PackageException.Problem.CORRUPT, "refers to data outside its base");
        }
        return images.open(stored.archive(), stored.blob(), offset);
    }

    /** Locates the blobs by digest, so any archive that has them can replace the one that the update names. */
    private Map<Digest, Stored> findBase(List<PackageHeader.Base> bases) throws IOException {
        Set<Digest> missing = new HashSet<>();
        bases.forEach(base -> missing.addAll(base.blobs()));
        Map<Digest, Stored> found = new HashMap<>();
        boolean syncing = false;
        for (CatalogItem archive : images.archives()) {
            if (missing.isEmpty()) {
                break;
            }
            Map<Digest, Images.Blob> blobs = localBlobs(archive);
            syncing |= blobs.isEmpty();
            for (Images.Blob blob : blobs.values()) {
                if (missing.remove(blob.digest())) {
                    found.put(blob.digest(), new Stored(archive, blob));
                }
            }
        }
        if (!missing.isEmpty()) {
            String names = bases.stream()
                    .filter(base -> base.blobs().stream().anyMatch(missing::contains))
                    .map(PackageHeader.Base::name)
                    .limit(MAX_NAMED_BASES)
                    .collect(Collectors.joining(" and "));
            throw new RefusedException(
                    BASE_MISSING,
                    "This update needs " + names
                            + ", which is not on this host: bring that version or the complete package"
                            + (syncing ? ". This host is still syncing other archives, which may contain it" : ""));
        }
        return found;
    }

    /**
     * Writes the {@link Inventory} of the image archives that are synced to this host. Reads all uncompressed layers.
     *
     * @param out is flushed; the caller closes it
     */
    public void writeInventory(OutputStream out) throws IOException {
        Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        text.write(Inventory.FIRST_LINE);
        Set<Digest> listed = new HashSet<>();
        for (CatalogItem archive : images.archives()) { // newest first, so an update names the newest base
            Inventory.writeBase(displayName(archive), text);
            for (Images.Blob blob : new TreeMap<>(localBlobs(archive)).values()) {
                if (blob.manifestType().isEmpty() && listed.add(blob.digest())) {
                    try (InputStream content = images.open(archive, blob, 0)) {
                        Inventory.writeBlob(blob.digest(), content, text);
                    }
                }
            }
        }
        text.write(Inventory.LAST_LINE);
        text.flush();
    }

    /** Returns an archive's blobs, or none if it has not been synced to this host yet. */
    private Map<Digest, Images.Blob> localBlobs(CatalogItem archive) throws IOException {
        try {
            return images.blobs(archive);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.CONTENT_NOT_HERE) {
                throw e;
            }
            return Map.of();
        }
    }

    private static String displayName(CatalogItem archive) {
        return archive.images().stream()
                .flatMap(image -> image.names().stream())
                .filter(name -> name.startsWith(ApplicationManifest.APPLICATIONS))
                .map(name -> name.substring(ApplicationManifest.APPLICATIONS.length())
                        .replace(':', ' '))
                .findFirst()
                .orElse(archive.name());
    }
}
