package org.bowline.base.application;

import java.util.List;
import org.bowline.api.content.Digest;

/**
 * Describes one version of an application. A publisher signs this document, and its digests cover the rest of the
 * package.
 *
 * <p>A package is an OCI Image Layout in an uncompressed tar archive. Its index lists:
 *
 * <ul>
 *   <li>the Helm chart, as {@code bowline.local/charts/NAME:VERSION};
 *   <li>a referrer of the chart, as {@code bowline.local/applications/NAME:VERSION}. Its artifact type is
 *       {@link #TYPE}, and its only layer is a DSSE envelope with this document as the payload;
 *   <li>the images, under their original names.
 * </ul>
 *
 * @param name the chart's name
 * @param version the chart's version
 * @param chart the digest of the chart's OCI manifest
 * @param images the images that the application uses
 */
public record ApplicationManifest(String name, String version, Digest chart, List<PackedImage> images) {
    /** The payload type of the envelope, and the artifact type of the referrer. */
    public static final String TYPE = "application/vnd.bowline.application.v1+json";

    /** The media type of the referrer's layer. */
    public static final String ENVELOPE_TYPE = "application/vnd.dsse.envelope.v1+json";

    /** The prefix of the referrer's name. */
    public static final String APPLICATIONS = "bowline.local/applications/";

    /** The prefix of a chart's name. */
    public static final String CHARTS = "bowline.local/charts/";

    public ApplicationManifest {
        images = List.copyOf(images);
    }

    /**
     * An image in the package.
     *
     * @param reference the name that the chart uses, as returned by {@link Manifests#normalize}
     * @param digest the digest of the image's manifest or index in the package
     */
    public record PackedImage(String reference, Digest digest) {}
}
