package org.bowline.content.image;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import tools.jackson.databind.JsonNode;

/**
 * Reads the format written by {@code docker save} before Docker 25, which k3s and RKE2 also use for their images. These
 * archives contain configurations and layers but no image manifests, so this class generates the manifests. Every host
 * must generate identical bytes, so the output format must never change.
 */
record DockerArchive(ArchiveFiles files) {

    static final String LIST = "manifest.json";

    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar";
    private static final Pattern DIGEST_IN_NAME = Pattern.compile("(?:.*[/:])?([0-9a-f]{64})(?:\\.json|\\.tar\\.gz)?");

    /** Adds the images listed in a directory of the archive, keyed by digest. */
    void read(String folder, Map<Digest, ImageParts> images) throws IOException {
        for (JsonNode entry : files.json(files.require(folder + LIST)).root()) {
            ImageParts image = new ImageParts();
            entry.path("RepoTags").forEach(name -> image.names.add(Image.fullName(name.asString(""))));
            image.addTo(images, convert(folder, entry, image), files);
        }
    }

    /** Generates the image manifest and returns its digest. */
    private Digest convert(String folder, JsonNode entry, ImageParts image) throws IOException {
        ArchiveFiles.File file = files.require(folder + entry.path("Config").asString(""));
        JsonNode config = files.json(file).root();
        JsonNode plainDigests = config.at("/rootfs/diff_ids");
        JsonNode paths = entry.path("Layers");
        if (paths.size() != plainDigests.size()) {
            throw files.invalid("has %d layers for %s, which expects %d"
                    .formatted(paths.size(), ArchiveFiles.shown(file), plainDigests.size()));
        }
        List<String> layers = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            layers.add(layer(files.require(folder + paths.path(i).asString("")), plainDigests.path(i), image));
        }
        image.addPlatform(config, files);
        String descriptor = add(OciLayout.CONFIG, digest(file), file, image);
        image.converted = true;
        return image.generateManifest(descriptor, layers.toArray(String[]::new));
    }

    private String layer(ArchiveFiles.File file, JsonNode plainDigest, ImageParts image) throws IOException {
        byte[] head = file.head();
        if (!OuterCompression.isCompressed(head)) {
            return add(LAYER, files.digest(plainDigest), file, image);
        }
        return add(LAYER + (OuterCompression.isGzip(head) ? "+gzip" : "+zstd"), digest(file), file, image);
    }

    private String add(String type, Digest digest, ArchiveFiles.File file, ImageParts image) throws IOException {
        files.countReference();
        image.add(digest, file);
        return ImageParts.descriptor(type, digest, file.size());
    }

    /** Returns the digest in the file's name, or hashes the file if its name does not include a digest. */
    private Digest digest(ArchiveFiles.File file) throws IOException {
        Matcher name = DIGEST_IN_NAME.matcher(file.path());
        return name.matches() ? new Digest(Digest.PREFIX + name.group(1)) : files.hash(file);
    }
}
