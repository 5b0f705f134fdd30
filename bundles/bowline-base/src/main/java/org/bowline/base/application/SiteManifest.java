package org.bowline.base.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.base.release.Envelope;

/**
 * Describes one version of a site. A publisher signs this document, and its digests cover the rest of the package.
 *
 * <p>A site package has the {@linkplain PackageHeader header} of an application package. Its index lists only the
 * envelope, as {@code bowline.local/sites/NAME:VERSION}. Its blobs are whole files, which keep their own signatures:
 * releases, a Kubernetes bundle and application packages.
 *
 * @param version increases with each change of the site file
 * @param definition the site file as JSON, in which the digests of the parts replace the paths of files
 * @param parts the files that the definition refers to
 * @param recipients the sites whose receipts the package was made for; empty if it is for any site
 */
public record SiteManifest(String name, long version, String definition, List<Part> parts, List<Recipient> recipients) {
    /** The prefix of the name under which the index lists the envelope. */
    public static final String SITES = "bowline.local/sites/";

    /** The media type of a part in the table of contents. */
    public static final String PART_TYPE = "application/vnd.bowline.site.part.v1.tar";

    /** The directory of the parts in the archive. */
    public static final String PARTS = "bowline-parts/";

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final int MAX_NAME = 200; // characters, as for any content item
    private static final int MAX_PARTS = 200;

    public SiteManifest {
        if (!NAME.matcher(name).matches() || version < 1) {
            throw new IllegalArgumentException(
                    "invalid name or version: " + DisplayName.sanitise(name + " " + version, MAX_NAME));
        }
        parts = List.copyOf(parts);
        recipients = List.copyOf(recipients);
        if (parts.size() > MAX_PARTS) {
            throw new IllegalArgumentException("it has more than " + MAX_PARTS + " files");
        }
    }

    /**
     * A file in the package.
     *
     * @param name its name in the site's content
     * @param digest the digest of the complete file, even if the package has only an update of it
     */
    public record Part(String name, Digest digest) {
        public Part {
            DisplayName.require(name, MAX_NAME);
        }
    }

    /**
     * A site. Its group's id changes with a takeover, so its hosts identify it.
     *
     * @param name used only in messages
     */
    public record Recipient(String name, List<HostId> hosts) {
        public Recipient {
            name = DisplayName.sanitise(name, MAX_NAME);
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * Parses the payload of an envelope. Do not trust it until a publisher's signature has been verified.
     *
     * @throws IOException if the envelope has another payload type, or the payload is invalid
     */
    public static SiteManifest of(Envelope envelope) throws IOException {
        return envelope.decode(Envelope.SITE_TYPE, SiteManifest.class);
    }

    /** Returns an unsigned envelope with this document as the payload. */
    public Envelope toEnvelope() throws IOException {
        return new Envelope(Envelope.SITE_TYPE, StrictJson.MAPPER.writeValueAsBytes(this), List.of());
    }

    /** Returns a text such as {@code ferry 3}. */
    public String title() {
        return name + " " + version;
    }

    /** Returns a hash of what the package asks for, including its parts. It does not depend on the recipients. */
    public String contents() {
        return Sha256.hex(definition.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the default name of the package's file. */
    public String fileName() {
        return name + "-" + version + ".site.tar";
    }

    /** Returns the part with a digest from the table of contents, which lists exactly these parts. */
    public Part part(Digest digest) {
        return parts.stream()
                .filter(part -> part.digest().equals(digest))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the manifest does not list " + digest));
    }
}
