package org.bowline.content.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarIndex;

/**
 * Reads what {@code docker save} wrote before version 25, and what k3s and RKE2 ship. Such an archive has
 * configurations and layers but no manifests, so they are written here. Every host must write the same bytes: their
 * form must never change.
 */
final class DockerArchive {

    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar";
    private static final String DESCRIPTOR = "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%s}";
    private static final String MANIFEST = "{\"schemaVersion\":2,\"mediaType\":\"%s\",\"config\":%s,\"layers\":[%s]}";
    private static final Pattern DIGEST_IN_NAME = Pattern.compile("(?:.*[/:])?([0-9a-f]{64})(?:\\.json|\\.tar\\.gz)?");
    private static final int MAX_LAYERS = 10_000; // of all images together

    private final ArchiveFiles files;
    private int layerCount;

    DockerArchive(ArchiveFiles files) {
        this.files = files;
    }

    /** The images by their digests. */
    Map<Digest, ImageParts> read() throws IOException {
        Map<Digest, ImageParts> images = new LinkedHashMap<>();
        for (JsonNode entry : files.json(files.require("manifest.json"))) {
            ImageParts image = new ImageParts();
            entry.path("RepoTags").forEach(name -> image.names.add(Image.fullName(name.asText())));
            images.computeIfAbsent(convert(entry, image), digest -> new ImageParts())
                    .addAll(image);
        }
        return images;
    }

    /** Answers the digest of the manifest. */
    private Digest convert(JsonNode entry, ImageParts image) throws IOException {
        TarIndex.File file = files.require(entry.path("Config").asText());
        JsonNode config = files.json(file);
        JsonNode plainDigests = config.at("/rootfs/diff_ids");
        JsonNode paths = entry.path("Layers");
        layerCount += 1 + paths.size();
        if (paths.size() != plainDigests.size() || layerCount > MAX_LAYERS) {
            throw files.invalid("has %d layers for %s, which names %d"
                    .formatted(paths.size(), ArchiveFiles.shown(file), plainDigests.size()));
        }
        List<String> layers = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            layers.add(layer(files.require(paths.path(i).asText()), plainDigests.path(i), image));
        }
        image.addPlatform(config);
        String descriptor = add(OciLayout.CONFIG, digest(file), file, image);
        return image.addManifest(
                MANIFEST.formatted(OciLayout.MANIFEST, descriptor, String.join(",", layers)), OciLayout.MANIFEST);
    }

    private String layer(TarIndex.File file, JsonNode plainDigest, ImageParts image) throws IOException {
        byte[] begin;
        try (InputStream in = files.open(file)) {
            begin = in.readNBytes(Integer.BYTES);
        }
        if (!OuterCompression.isCompressed(begin)) {
            return add(LAYER, files.digest(plainDigest), file, image);
        }
        return add(LAYER + (OuterCompression.isGzip(begin) ? "+gzip" : "+zstd"), digest(file), file, image);
    }

    private static String add(String type, Digest digest, TarIndex.File file, ImageParts image) {
        image.add(digest, file);
        return DESCRIPTOR.formatted(type, digest, file.size());
    }

    /** The digest that the name of a file claims; if it claims none, the file is hashed. */
    private Digest digest(TarIndex.File file) throws IOException {
        Matcher name = DIGEST_IN_NAME.matcher(file.path());
        return name.matches() ? new Digest(Digest.PREFIX + name.group(1)) : files.hash(file);
    }
}
