package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.base.application.PackageException;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application package from {@code bowline pack --have}, which leaves out what the site already has. It is completed
 * from this host's content, so the stored package is identical to one that was packed without that option. Signatures
 * are not checked.
 *
 * <p>Not thread-safe. Calls block on disk I/O.
 */
public final class PackageUpdate {
    public static final RefusalType TRUNCATED = RefusalType.of(
            "package-truncated",
            400,
            "The package is incomplete",
            "Copy the file again. If the package is split, upload all of its parts together.");
    public static final RefusalType CORRUPT = RefusalType.of(
            "package-corrupt", 400, "The package is damaged", "Check it with bowline show, and copy it again.");
    public static final RefusalType BASE_MISSING = RefusalType.of(
            "package-base-missing",
            400,
            "The update needs a version that this site does not have",
            "Upload that version first, or pack the application again without --have.");

    private static final Logger LOG = LoggerFactory.getLogger(PackageUpdate.class);
    private static final int MAX_NAMED_BASES = 5;

    private final String name;
    private final PackageReader reader;
    private final Images images;

    private record Stored(CatalogItem archive, Images.Blob blob) {}

    private PackageUpdate(String name, PackageReader reader, Images images) {
        this.name = name;
        this.reader = reader;
        this.images = images;
    }

    /**
     * Reads the header of a file.
     *
     * @param name the name of the file, for error messages
     * @param file positioned at its first byte; the caller closes it
     * @param budget is charged for the header; keep it open while the update is in use
     * @return empty for any other file, including a complete package and one whose header is damaged
     */
    public static Optional<PackageUpdate> read(String name, InputStream file, Images images, MemoryBudget budget)
            throws IOException {
        try {
            PackageReader reader = new PackageReader(file, budget);
            boolean complete = reader.header().contents().blobs().stream()
                    .allMatch(blob -> blob.form() == PackageHeader.Form.INCLUDED);
            return complete || reader.header().isSite()
                    ? Optional.empty()
                    : Optional.of(new PackageUpdate(name, reader, images));
        } catch (PackageException e) {
            LOG.trace("{} is not an update of a package: it {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the name of the complete package, {@code NAME-VERSION.tar}. */
    public String completeName() throws IOException {
        return reader.application().name() + "-" + reader.application().version() + ".tar";
    }

    /**
     * Opens the complete package. The caller closes the stream, whose reads throw {@link #TRUNCATED} or
     * {@link #CORRUPT} if the update is invalid.
     *
     * @throws RefusedException {@link #BASE_MISSING}
     */
    public InputStream complete() throws IOException {
        Map<Digest, Stored> base = findBase();
        return new CompletePackage(name, reader, (layer, offset) -> open(base.get(layer), offset));
    }

    /** Returns the refusal of a damaged file with this name. */
    public static RefusedException refusal(String name, PackageException e) {
        RefusalType type = e.problem() == PackageException.Problem.TRUNCATED ? TRUNCATED : CORRUPT;
        return new RefusedException(type, name + " " + e.getMessage(), e);
    }

    private InputStream open(@Nullable Stored stored, long offset) throws IOException {
        if (stored == null || offset > stored.blob().size()) {
            throw new PackageException(PackageException.Problem.CORRUPT, "refers to data outside its base");
        }
        return images.open(stored.archive(), stored.blob(), offset);
    }

    /** Locates the blobs by digest, so any archive that has them can replace the one that the update names. */
    private Map<Digest, Stored> findBase() throws IOException {
        List<PackageHeader.Base> bases = reader.header().contents().bases();
        Set<Digest> missing = new HashSet<>();
        bases.forEach(base -> missing.addAll(base.blobs()));
        Map<Digest, Stored> found = new HashMap<>();
        boolean syncing = false;
        for (CatalogItem archive : images.archives()) {
            if (missing.isEmpty()) {
                break;
            }
            Map<Digest, Images.Blob> blobs = images.localBlobs(archive);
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
                    name + " is an update of " + names
                            + ", which is not on this host: bring that version or the complete package"
                            + (syncing ? ". This host is still syncing other archives, which may contain it" : ""));
        }
        return found;
    }
}
