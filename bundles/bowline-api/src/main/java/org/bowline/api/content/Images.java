package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads the container images in the group's content, without unpacking their archives.
 *
 * <p>Safe for use by any thread. Calls wait for the disk, never for another host.
 */
@ProviderType
public interface Images {

    /**
     * The listed content that has images, by falling {@link CatalogItem#precedence}. Some of it may not be here yet.
     */
    List<CatalogItem> archives();

    /**
     * The image that the registry serves under a name, as a manifest has it: {@code nginx},
     * {@code quay.io/team/app:1.0} or {@code app@sha256:…}. For the digest of one platform's manifest it is the image
     * of which that is a part.
     *
     * @since 3.1
     */
    default Optional<Image> find(String name) throws IOException {
        String[] parts = name.split("@", 2);
        String full = Image.canonical(Image.fullName(parts[0]));
        String repository = Image.repository(full);
        String tagged = repository + ":" + Image.tag(full).orElse("latest");
        Optional<Image> withPart = Optional.empty();
        for (CatalogItem archive : archives()) {
            for (Image image : archive.images()) {
                List<String> names =
                        image.names().stream().map(Image::canonical).toList();
                if (parts.length == 1 && names.contains(tagged)) {
                    return Optional.of(image);
                }
                if (parts.length == 2 && names.stream().map(Image::repository).anyMatch(repository::equals)) {
                    if (image.digest().value().equals(parts[1])) {
                        return Optional.of(image);
                    }
                    if (withPart.isEmpty()
                            && blobs(archive).keySet().stream()
                                    .map(Digest::value)
                                    .anyMatch(parts[1]::equals)) {
                        withPart = Optional.of(image);
                    }
                }
            }
        }
        return withPart;
    }

    /**
     * Why this host cannot run the image of that name; empty if it can.
     *
     * @since 3.1
     */
    default Optional<Reason> cannotRun(String name) throws IOException {
        Optional<Image> image = find(name);
        if (image.isEmpty()) {
            return Optional.of(new Reason(Refusal.IMAGE_MISSING, "No uploaded archive contains " + name));
        }
        return image.filter(found -> !found.supports(Image.hostPlatform()))
                .map(found -> new Reason(
                        Refusal.IMAGE_MISSING,
                        "%s is built for %s, but this host is %s"
                                .formatted(
                                        name.split("@")[0],
                                        String.join(", ", found.platforms()),
                                        Image.hostPlatform())));
    }

    /**
     * The manifests, configurations and layers of all images in an archive. The map can take megabytes, so do not keep
     * it.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_NOT_HERE}
     */
    Map<Digest, Blob> blobs(CatalogItem archive) throws IOException;

    /**
     * Opens one of the {@link #blobs} from an offset to its end; the caller closes it.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_NOT_HERE}
     */
    InputStream open(CatalogItem archive, Blob blob, long offset) throws IOException;

    /**
     * The images of an archive, and what they share with the other images on this host.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_NOT_HERE}
     */
    List<ImageSharing> sharing(CatalogItem archive) throws IOException;

    /**
     * A manifest, a configuration or a layer.
     *
     * @param size in bytes
     * @param manifestType the media type of a manifest or an index; empty for other blobs
     * @param referrer present for a manifest that is attached to another one
     */
    record Blob(Digest digest, long size, Optional<String> manifestType, Optional<Referrer> referrer) {

        /** A blob that is not attached to another manifest. */
        public Blob(Digest digest, long size, Optional<String> manifestType) {
            this(digest, size, manifestType, Optional.empty());
        }
    }

    /**
     * What the referrers API reports about a manifest with a subject. Annotations can be megabytes long, so only their
     * location is kept.
     *
     * @param artifactType a media type, or empty text
     * @param annotationsOffset the byte offset of the JSON object {@code annotations} in the manifest
     * @param annotationsLength its length in bytes; 0 if the manifest has no annotations
     */
    record Referrer(Digest subject, String artifactType, long annotationsOffset, long annotationsLength) {}

    /** @param shared bytes of the image that another image has too */
    record ImageSharing(Image image, long shared) {}
}
