package org.bowline.content.image;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import tools.jackson.databind.JsonNode;

/**
 * Reads an archive in the OCI Image Layout (image-spec 1.1), as written by podman, skopeo, ctr and Docker 25 or later.
 * Not thread-safe.
 *
 * @param folder the directory of the layout in the archive with a trailing slash, or an empty string
 */
record OciLayout(ArchiveFiles files, String folder) {

    static final String LIST = "index.json";
    static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    static final String CONFIG = "application/vnd.oci.image.config.v1+json";

    private static final String INDEX = "application/vnd.oci.image.index.v1+json";
    private static final Set<String> CONFIGS = Set.of(CONFIG, "application/vnd.docker.container.image.v1+json");
    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w!#$&^.+-]{1,127}/[\\w!#$&^.+;= -]{1,127}");
    private static final int MAX_DEPTH = 4; // nesting depth of indexes

    /** Thrown when a blob is missing from the archive, which is normal for the other platforms of an index. */
    private static final class MissingBlobException extends IOException {

        private static final long serialVersionUID = 1L;

        MissingBlobException(Digest digest) {
            super(digest.value());
        }
    }

    /**
     * Adds the layout's images to the map, keyed by digest.
     *
     * @param defaultRepository the repository for images that have only a tag
     * @return whether the layout lists any image
     */
    boolean read(String defaultRepository, Map<Digest, ImageParts> images) throws IOException {
        JsonNode descriptors = files.json(files.require(folder + LIST)).root().path("manifests");
        boolean zarf = files.find(folder + "../" + ArchiveFiles.ZARF).isPresent();
        ImageNames names = new ImageNames(descriptors, defaultRepository, zarf);
        for (JsonNode descriptor : descriptors) {
            ImageParts image;
            try {
                image = manifest(descriptor, 0);
            } catch (MissingBlobException e) {
                throw files.invalid("does not contain the blob " + e.getMessage());
            }
            names.of(descriptor).ifPresent(image.names::add);
            image.addTo(images, files.digest(descriptor.path("digest")), files);
        }
        return !descriptors.isEmpty();
    }

    private ImageParts manifest(JsonNode descriptor, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw files.invalid("has indexes that are nested more than " + MAX_DEPTH + " levels deep");
        }
        ArchiveFiles.File file = blob(descriptor);
        ImageJson json = files.json(file);
        JsonNode manifest = json.root();
        ImageParts image = manifest.has("manifests") ? index(manifest, depth) : image(manifest, file);
        String defaultType = manifest.has("manifests") ? INDEX : MANIFEST;
        String type =
                manifest.path("mediaType").asString(descriptor.path("mediaType").asString(defaultType));
        image.addManifest(files.digest(descriptor.path("digest")), file, mediaType(type, file), referrer(json, file));
        return image;
    }

    private String mediaType(String type, ArchiveFiles.File file) throws IOException {
        if (!MEDIA_TYPE.matcher(type).matches()) {
            throw files.invalid("has no valid media type in " + ArchiveFiles.shown(file));
        }
        return type;
    }

    /** Ignores a subject that uses another digest algorithm, because the registry cannot be queried for it. */
    private Optional<Images.Referrer> referrer(ImageJson json, ArchiveFiles.File file) throws IOException {
        JsonNode manifest = json.root();
        JsonNode subject = manifest.at("/subject/digest");
        if (!subject.asString("").startsWith(Digest.PREFIX)) {
            return Optional.empty();
        }
        String own = manifest.path("artifactType").asString("");
        String type = own.isEmpty() ? manifest.at("/config/mediaType").asString("") : own;
        return Optional.of(new Images.Referrer(
                files.digest(subject),
                type.isEmpty() ? type : mediaType(type, file),
                json.annotationsOffset(),
                json.annotationsLength()));
    }

    /**
     * Reads an index. One complete platform is sufficient, because {@code docker save} writes the whole index but only
     * the layers that are available locally.
     */
    private ImageParts index(JsonNode index, int depth) throws IOException {
        ImageParts image = new ImageParts();
        MissingBlobException missing = null;
        for (JsonNode descriptor : index.path("manifests")) {
            try {
                image.addAll(manifest(descriptor, depth + 1));
            } catch (MissingBlobException e) {
                missing = e;
            }
        }
        if (missing != null && image.platforms.isEmpty()) {
            throw missing;
        }
        return image;
    }

    private ImageParts image(JsonNode manifest, ArchiveFiles.File file) throws IOException {
        JsonNode config = manifest.path("config");
        if (!config.isObject()) {
            throw files.invalid("has a manifest without a configuration: " + ArchiveFiles.shown(file));
        }
        ImageParts image = new ImageParts();
        ArchiveFiles.File configFile = blob(config);
        image.add(files.digest(config.path("digest")), configFile);
        if (CONFIGS.contains(config.path("mediaType").asString(""))) {
            image.addPlatform(files.json(configFile).root(), files);
        }
        for (JsonNode layer : manifest.path("layers")) {
            Digest digest = files.digest(layer.path("digest"));
            if (!layer.has("urls") || find(digest).isPresent()) { // Windows layers may be non-distributable
                image.add(digest, blob(layer));
            }
        }
        return image;
    }

    private Optional<ArchiveFiles.File> find(Digest digest) {
        return files.find(folder + "blobs/sha256/" + digest.hex());
    }

    private ArchiveFiles.File blob(JsonNode descriptor) throws IOException {
        files.countReference();
        Digest digest = files.digest(descriptor.path("digest"));
        ArchiveFiles.File file = find(digest).orElseThrow(() -> new MissingBlobException(digest));
        long announced = descriptor.path("size").asLong(-1);
        if (file.size() != announced) {
            throw files.invalid("contains %d bytes for blob %s, but a manifest specifies %d"
                    .formatted(file.size(), digest, announced));
        }
        return file;
    }
}
