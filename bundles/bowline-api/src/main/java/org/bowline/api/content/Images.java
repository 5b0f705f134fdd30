package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads the container images in the group's content, without unpacking their archives.
 *
 * <p>Safe for use by any thread. Calls wait for the disk, never for another host.
 */
@ProviderType
public interface Images {

    /** The listed content that has images, the one that was listed last first. Some of it may not be here yet. */
    List<CatalogItem> archives();

    /**
     * The manifests, configurations and layers of all images in an archive.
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
     */
    record Blob(Digest digest, long size, Optional<String> manifestType) {}

    /** @param shared bytes of the image that another image has too */
    record ImageSharing(Image image, long shared) {}
}
