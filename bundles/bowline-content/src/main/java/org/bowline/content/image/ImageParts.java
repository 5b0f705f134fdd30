package org.bowline.content.image;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.content.chunk.Digests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The names, platforms and blobs of one image, collected while reading an archive. Not thread-safe. */
final class ImageParts {

    /** A blob, which is either a file in the archive or a document that Bowline generated. */
    record Part(
            Images.Blob blob,
            ArchiveFiles.@Nullable File file,
            @Nullable String written) {

        /** Returns the total length of the strings that this part retains, excluding its digest. */
        int textLength() {
            return (file == null ? Objects.requireNonNull(written) : file.path()).length()
                    + blob.manifestType().orElse("").length()
                    + blob.referrer()
                            .map(Images.Referrer::artifactType)
                            .orElse("")
                            .length();
        }
    }

    private static final String DESCRIPTOR = "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%s}";
    private static final String MANIFEST = "{\"schemaVersion\":2,\"mediaType\":\"%s\",\"config\":%s,\"layers\":[%s]}";

    final Set<String> names = new LinkedHashSet<>();
    final Set<String> platforms = new LinkedHashSet<>();
    final Map<Digest, Part> parts = new LinkedHashMap<>();
    boolean converted;

    /** Adds a configuration or a layer. */
    void add(Digest digest, ArchiveFiles.File file) {
        parts.putIfAbsent(digest, new Part(new Images.Blob(digest, file.size(), Optional.empty()), file, null));
    }

    void addManifest(Digest digest, ArchiveFiles.File file, String type, Optional<Images.Referrer> referrer) {
        parts.put(digest, new Part(new Images.Blob(digest, file.size(), Optional.of(type), referrer), file, null));
    }

    static String descriptor(String type, Digest digest, long size) {
        return DESCRIPTOR.formatted(type, digest, size);
    }

    /** Generates a manifest from {@linkplain #descriptor descriptors}, and returns its digest. */
    Digest generateManifest(String config, String... layers) {
        String text = MANIFEST.formatted(OciLayout.MANIFEST, config, String.join(",", layers));
        return addText(text, Optional.of(OciLayout.MANIFEST));
    }

    /** Adds a generated document (ASCII only), and returns its digest. */
    Digest addText(String text, Optional<String> manifestType) {
        Digest digest = Digests.digest(text.getBytes(StandardCharsets.US_ASCII), 0, text.length());
        parts.put(digest, new Part(new Images.Blob(digest, text.length(), manifestType), null, text));
        return digest;
    }

    /** Adds the platform from an image's configuration. Signatures have no platform, and attestations use "unknown". */
    void addPlatform(JsonNode config, ArchiveFiles files) throws RefusedException {
        if (!config.path("architecture").asString("").isEmpty()
                && !config.path("os").asString("").equals("unknown")) {
            String platform = Stream.of("os", "architecture", "variant")
                    .map(field -> config.path(field).asString(""))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("/"));
            files.countNames(List.of(platform));
            platforms.add(platform);
        }
    }

    void addAll(ImageParts other) {
        names.addAll(other.names);
        platforms.addAll(other.platforms);
        parts.putAll(other.parts);
        converted |= other.converted;
    }

    /** Merges this image into an archive's images, rejecting the archive as soon as it exceeds the image limit. */
    void addTo(Map<Digest, ImageParts> images, Digest digest, ArchiveFiles files) throws RefusedException {
        images.computeIfAbsent(digest, first -> new ImageParts()).addAll(this);
        if (images.size() > Image.MAX_PER_ARCHIVE) {
            throw files.invalid("has more than " + Image.MAX_PER_ARCHIVE + " images");
        }
        files.countNames(names);
    }

    /** @throws IllegalArgumentException if a name or a platform is not valid */
    Image image(Digest digest) {
        long size =
                parts.values().stream().mapToLong(part -> part.blob().size()).sum();
        return new Image(List.copyOf(names), digest, List.copyOf(platforms), size, converted);
    }
}
