package org.bowline.content.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarIndex;

/**
 * Reads an archive with the OCI Image Layout (image-spec 1.1), as podman, skopeo, ctr and Docker from 25 on write it.
 * One thread.
 */
final class OciLayout {

    static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    static final String CONFIG = "application/vnd.oci.image.config.v1+json";

    private static final String INDEX = "application/vnd.oci.image.index.v1+json";
    private static final Set<String> CONFIGS = Set.of(CONFIG, "application/vnd.docker.container.image.v1+json");
    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]{1,100}/[\\w.+-]{1,100}");
    private static final int MAX_DEPTH = 4; // of indexes in indexes
    private static final int MAX_MANIFESTS = 5000; // that are read; indexes may name each other many times

    private final ArchiveFiles files;
    private final String defaultRepository;
    private int manifests;

    /** The archive lacks a blob. That is normal for the other platforms of an index. */
    private static final class MissingBlobException extends IOException {

        private static final long serialVersionUID = 1L;

        MissingBlobException(Digest digest) {
            super(digest.value());
        }
    }

    /** @param defaultRepository for images that have only a tag */
    OciLayout(ArchiveFiles files, String defaultRepository) {
        this.files = files;
        this.defaultRepository = defaultRepository;
    }

    /** The images by their digests. */
    Map<Digest, ImageParts> read() throws IOException {
        Map<Digest, ImageParts> images = new LinkedHashMap<>();
        for (JsonNode descriptor : files.json(files.require("index.json")).path("manifests")) {
            ImageParts image;
            try {
                image = manifest(descriptor, 0);
            } catch (MissingBlobException e) {
                throw files.invalid("lacks the blob " + e.getMessage());
            }
            name(descriptor.path("annotations")).ifPresent(image.names::add);
            images.computeIfAbsent(files.digest(descriptor.path("digest")), digest -> new ImageParts())
                    .addAll(image);
        }
        return images;
    }

    /** containerd and Docker write the whole name and the tag apart; podman writes one of both as the reference. */
    private Optional<String> name(JsonNode annotations) {
        String whole = annotations.path("io.containerd.image.name").asText("");
        String reference = annotations.path("org.opencontainers.image.ref.name").asText("");
        if (whole.isEmpty() && !reference.contains("/") && !reference.contains(":")) {
            return reference.isEmpty() ? Optional.empty() : Optional.of(defaultRepository + ":" + reference);
        }
        String name = whole.isEmpty() ? reference : whole;
        boolean untagged = !name.contains("@") && Image.tag(name).isEmpty();
        return Optional.of(Image.fullName(untagged ? name + ":latest" : name.replaceFirst("@.*", "")));
    }

    private ImageParts manifest(JsonNode descriptor, int depth) throws IOException {
        if (depth > MAX_DEPTH || ++manifests > MAX_MANIFESTS) {
            throw files.invalid("has too many manifests");
        }
        TarIndex.File file = blob(descriptor);
        JsonNode manifest = files.json(file);
        ImageParts image = manifest.has("manifests") ? index(manifest, depth) : image(manifest, file);
        String usual = manifest.has("manifests") ? INDEX : MANIFEST;
        String type =
                manifest.path("mediaType").asText(descriptor.path("mediaType").asText(usual));
        if (!MEDIA_TYPE.matcher(type).matches()) {
            throw files.invalid("has no valid media type in " + ArchiveFiles.shown(file));
        }
        image.addManifest(files.digest(descriptor.path("digest")), file, type);
        return image;
    }

    /** One complete platform is enough: {@code docker save} keeps the whole index, but only the layers it has. */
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

    private ImageParts image(JsonNode manifest, TarIndex.File file) throws IOException {
        JsonNode config = manifest.path("config");
        if (!config.isObject()) {
            throw files.invalid("has a manifest without a configuration: " + ArchiveFiles.shown(file));
        }
        ImageParts image = new ImageParts();
        image.add(files.digest(config.path("digest")), blob(config));
        if (CONFIGS.contains(config.path("mediaType").asText())) {
            image.addPlatform(files.json(blob(config)));
        }
        for (JsonNode layer : manifest.path("layers")) {
            Digest digest = files.digest(layer.path("digest"));
            if (!layer.has("urls") || find(digest).isPresent()) { // layers of Windows may not be passed on
                image.add(digest, blob(layer));
            }
        }
        return image;
    }

    private Optional<TarIndex.File> find(Digest digest) {
        return files.find("blobs/sha256/" + digest.hex());
    }

    private TarIndex.File blob(JsonNode descriptor) throws IOException {
        Digest digest = files.digest(descriptor.path("digest"));
        TarIndex.File file = find(digest).orElseThrow(() -> new MissingBlobException(digest));
        long announced = descriptor.path("size").asLong(-1);
        if (file.size() != announced) {
            throw files.invalid("has %d bytes of %s, but a manifest says %d".formatted(file.size(), digest, announced));
        }
        return file;
    }
}
