package org.bowline.base.application;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.json.StrictJson;
import org.bowline.base.release.Envelope;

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
 * <p>{@link PackageHeader} describes the order of the archive's members.
 *
 * @param name the chart's name, in lower case
 * @param version the chart's version
 * @param chart the digest of the chart's OCI manifest
 * @param images the images that the application uses
 */
public record ApplicationManifest(String name, String version, Digest chart, List<PackedImage> images) {
    /** The payload type of the envelope, and the artifact type of the referrer. */
    public static final String TYPE = Envelope.APPLICATION_TYPE;

    /** The media type of the referrer's layer. */
    public static final String ENVELOPE_TYPE = "application/vnd.dsse.envelope.v1+json";

    /** The prefix of the referrer's name. */
    public static final String APPLICATIONS = "bowline.local/applications/";

    /** The prefix of a chart's name. */
    public static final String CHARTS = "bowline.local/charts/";

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,99}");
    private static final Pattern VERSION = Pattern.compile("\\w[\\w.+-]{0,79}");

    public ApplicationManifest {
        checkNameAndVersion(name, version);
        images = List.copyOf(images);
    }

    /** @throws IllegalArgumentException if the name or the version cannot be part of an image name */
    public static void checkNameAndVersion(String name, String version) {
        if (!NAME.matcher(name).matches() || !VERSION.matcher(version).matches()) {
            throw new IllegalArgumentException(
                    "invalid name or version: " + DisplayName.sanitise(name + " " + version, 200));
        }
    }

    /**
     * Parses the payload of an envelope. Do not trust it until a publisher's signature has been verified.
     *
     * @throws IOException if the envelope has another payload type, or the payload is invalid
     */
    public static ApplicationManifest of(Envelope envelope) throws IOException {
        return envelope.decode(TYPE, ApplicationManifest.class);
    }

    /** Returns an unsigned envelope with this document as the payload. */
    public Envelope toEnvelope() throws IOException {
        return new Envelope(TYPE, StrictJson.MAPPER.writeValueAsBytes(this), List.of());
    }

    /** Returns the tag of the chart and of its referrer. A tag cannot contain a plus sign, so Helm replaces it. */
    public String tag() {
        return version.replace('+', '_');
    }

    /**
     * An image in the package.
     *
     * @param reference the name that the chart uses, as returned by {@link Manifests#normalize}
     * @param digest the digest of the image's manifest or index in the package
     */
    public record PackedImage(String reference, Digest digest) {
        public PackedImage {
            checkReference(reference);
        }

        /** @throws IllegalArgumentException unless the reference is a full name, optionally followed by a digest */
        public static void checkReference(String reference) {
            String[] parts = reference.split("@", 2);
            // The constructors validate the name and the digest.
            Digest digest = new Digest(parts.length == 2 ? parts[1] : Digest.PREFIX + "0".repeat(64));
            new Image(List.of(parts[0]), digest, List.of(), 0, false);
        }
    }
}
