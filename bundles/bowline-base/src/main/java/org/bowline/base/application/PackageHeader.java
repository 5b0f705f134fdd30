package org.bowline.base.application;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.DisplayName;
import org.bowline.api.content.Digest;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.base.release.Envelope;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first members of a package: {@code oci-layout}, {@code index.json}, the envelope, {@code bowline-contents.json},
 * and the referrer's manifest and configuration. The blobs follow in the order in which the contents list them.
 *
 * <p>The index and the referrer are derived from the envelope, so a package cannot name an image that the signature
 * does not cover. The envelope has an {@link ApplicationManifest} or a {@link SiteManifest}.
 */
public record PackageHeader(Envelope envelope, Contents contents) {
    /** The media type of an OCI image manifest. */
    public static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

    /** The media type of an OCI image index. */
    public static final String INDEX = "application/vnd.oci.image.index.v1+json";

    /** The name of the first member. */
    public static final String LAYOUT = "oci-layout";

    static final String CONTENTS = "bowline-contents.json";
    static final int MEMBERS = 6;

    /** How a blob is transferred. */
    public enum Form {
        /** The member {@code blobs/sha256/HEX} is the blob. */
        INCLUDED,
        /** The member {@code patches/HEX} is a {@link LayerPatch}, or an update of a site's application package. */
        PATCH,
        /** There is no member, because the site has the blob. */
        OMITTED
    }

    /** @param size the size of the complete blob in bytes */
    public record Blob(String mediaType, Digest digest, long size, Form form) {
        public Blob {
            if (size < 0 || size > 1L << 40) {
                throw new IllegalArgumentException("invalid size of " + digest + ": " + size);
            }
        }

        /** Describes an included blob. */
        public static Blob of(String mediaType, byte[] content) {
            return new Blob(mediaType, new Digest(Digest.PREFIX + Sha256.hex(content)), content.length, Form.INCLUDED);
        }

        public Blob as(Form other) {
            return new Blob(mediaType, digest, size, other);
        }

        /** Returns the name of the blob's member. */
        public String path() {
            String whole = mediaType.equals(SiteManifest.PART_TYPE) ? SiteManifest.PARTS : "blobs/sha256/";
            return (form == Form.PATCH ? "patches/" : whole) + digest.hex();
        }

        /** Returns the OCI descriptor. */
        public ObjectNode descriptor() {
            return StrictJson.MAPPER
                    .createObjectNode()
                    .put("mediaType", mediaType)
                    .put("digest", digest.value())
                    .put("size", size);
        }
    }

    /**
     * Blobs that an update needs from the site.
     *
     * @param name what contains the blobs, such as {@code guestbook 1.0.0}; used only in messages
     */
    public record Base(String name, List<Digest> blobs) {
        public Base {
            name = DisplayName.sanitise(name, 200);
            blobs = List.copyOf(blobs);
        }
    }

    /**
     * The table of contents.
     *
     * @param blobs all blobs of the chart and the images, or all parts of a site, ordered by digest
     * @param bases what the site must have; empty for a complete package
     */
    public record Contents(List<Blob> blobs, List<Base> bases) {
        public Contents {
            blobs = List.copyOf(blobs);
            bases = List.copyOf(bases);
            for (int i = 1; i < blobs.size(); i++) {
                if (blobs.get(i - 1).digest().compareTo(blobs.get(i).digest()) >= 0) {
                    throw new IllegalArgumentException("the blobs are not ordered by digest");
                }
            }
        }
    }

    /** Returns whether the package describes a site, and not an application. */
    public boolean isSite() {
        return envelope.payloadType().equals(Envelope.SITE_TYPE);
    }

    /** Returns the header of the complete package. */
    public PackageHeader complete() {
        return withAll(Form.INCLUDED);
    }

    /** Returns the header of the package without any blob. A site stores a site package in this form. */
    public PackageHeader withoutBlobs() {
        return withAll(Form.OMITTED);
    }

    private PackageHeader withAll(Form form) {
        List<Blob> all = contents.blobs().stream().map(blob -> blob.as(form)).toList();
        return new PackageHeader(envelope, new Contents(all, List.of()));
    }

    /** Returns the header as the start of a tar archive. */
    public byte[] toTar() throws IOException {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        for (Map.Entry<String, byte[]> member : members().entrySet()) {
            tar.write(tarHeader(member.getKey(), member.getValue().length));
            tar.write(member.getValue());
            tar.write(new byte[TarHeader.padding(member.getValue().length)]);
        }
        return tar.toByteArray();
    }

    /** Returns the tar header of a member of any size. */
    public static byte[] tarHeader(String path, long size) {
        return size > TarHeader.MAX_USTAR_SIZE ? TarHeader.ofAnyPath(path, size) : TarHeader.of(path, size);
    }

    /** Returns the content of each member by name, in order. */
    Map<String, byte[]> members() throws IOException {
        byte[] signed = envelope.json();
        byte[] empty = "{}".getBytes(StandardCharsets.UTF_8);
        Blob layer = Blob.of(ApplicationManifest.ENVELOPE_TYPE, signed);
        Blob config = Blob.of("application/vnd.oci.empty.v1+json", empty);
        ObjectNode json = document(MANIFEST).put("artifactType", envelope.payloadType());
        json.set("config", config.descriptor());
        json.putArray("layers").add(layer.descriptor());
        if (!isSite()) {
            json.set("subject", descriptor(ApplicationManifest.of(envelope).chart()));
        }
        byte[] referrerJson = StrictJson.MAPPER.writeValueAsBytes(json);
        Blob referrer = Blob.of(MANIFEST, referrerJson);

        ObjectNode entry = referrer.descriptor().put("artifactType", envelope.payloadType());
        ObjectNode index = document(INDEX);
        index.putArray("manifests").addAll(isSite() ? siteEntries(entry) : applicationEntries(entry));

        Map<String, byte[]> members = new LinkedHashMap<>();
        members.put(LAYOUT, StrictJson.MAPPER.writeValueAsBytes(Map.of("imageLayoutVersion", "1.0.0")));
        members.put("index.json", StrictJson.MAPPER.writeValueAsBytes(index));
        members.put(layer.path(), signed);
        members.put(CONTENTS, StrictJson.MAPPER.writeValueAsBytes(contents));
        members.put(referrer.path(), referrerJson);
        members.put(config.path(), empty);
        return members;
    }

    private List<ObjectNode> applicationEntries(ObjectNode referrer) throws IOException {
        ApplicationManifest application = ApplicationManifest.of(envelope);
        String name = application.name() + ":" + application.tag();
        List<ObjectNode> entries = new ArrayList<>();
        entries.add(named(descriptor(application.chart()), ApplicationManifest.CHARTS + name));
        entries.add(named(referrer, ApplicationManifest.APPLICATIONS + name));
        for (ApplicationManifest.PackedImage image : application.images()) {
            entries.add(named(descriptor(image.digest()), image.reference()));
        }
        return entries;
    }

    private List<ObjectNode> siteEntries(ObjectNode referrer) throws IOException {
        SiteManifest site = SiteManifest.of(envelope);
        List<Digest> signed =
                site.parts().stream().map(SiteManifest.Part::digest).sorted().toList();
        if (!signed.equals(contents.blobs().stream().map(Blob::digest).toList())) {
            throw new PackageException(PackageException.Problem.CORRUPT, "has other files than its manifest lists");
        }
        return List.of(named(referrer, SiteManifest.SITES + site.name() + ":" + site.version()));
    }

    /** Starts a manifest or an index. */
    public static ObjectNode document(String mediaType) {
        return StrictJson.MAPPER.createObjectNode().put("schemaVersion", 2).put("mediaType", mediaType);
    }

    private ObjectNode descriptor(Digest digest) throws PackageException {
        return contents.blobs().stream()
                .filter(blob -> blob.digest().equals(digest) && blob.mediaType().length() < 256)
                .findFirst()
                .orElseThrow(() -> new PackageException(PackageException.Problem.CORRUPT, "does not contain " + digest))
                .descriptor();
    }

    private static ObjectNode named(ObjectNode descriptor, String name) {
        descriptor
                .putObject("annotations")
                .put("io.containerd.image.name", name)
                .put("org.opencontainers.image.ref.name", name);
        return descriptor;
    }
}
