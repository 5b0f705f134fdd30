package org.bowline.registry;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;

/**
 * A snapshot of the images with one name in the catalog. Includes all blobs of the archives that contain them, because
 * signatures and other attachments have no name of their own.
 *
 * @param name the name including the original registry, such as {@code docker.io/library/nginx}
 * @param path the name {@linkplain #asPath as a path}
 * @param archives the archives, highest precedence first
 */
record Repository(String name, String path, List<CatalogItem> archives) {

    /**
     * Finds the repository that a request means. Podman is configured to put the original registry into the path,
     * containerd sends it as {@code ns}, and Docker asks a mirror only for images of docker.io.
     *
     * @throws RegistryException {@code NAME_UNKNOWN}
     */
    static Repository find(Images images, String path, Optional<String> namespace) throws RegistryException {
        List<String> meant =
                namespace.map(registry -> List.of(registry + "/" + path)).orElse(List.of(path, Image.fullName(path)));
        List<CatalogItem> all = images.archives();
        for (String name : meant) {
            Repository repository = new Repository(name, asPath(name), List.of());
            List<CatalogItem> archives = all.stream()
                    .filter(archive -> repository.names(archive).findAny().isPresent())
                    .toList();
            if (!archives.isEmpty()) {
                return new Repository(name, asPath(name), archives);
            }
        }
        String name = DisplayName.sanitise(meant.get(meant.size() - 1), Image.MAX_NAME);
        throw new RegistryException(404, "NAME_UNKNOWN", "Bowline has no image " + name + ". Upload it on the leader.");
    }

    /** The path of every repository, in any order and with duplicates. */
    static Stream<String> paths(Images images) {
        return images.archives().stream()
                .flatMap(archive -> archive.images().stream())
                .flatMap(image -> image.names().stream())
                .map(name -> asPath(Image.repository(name)));
    }

    /** A path can have neither colons nor capitals, so the registry {@code Hub:5000} is {@code hub_5000} there. */
    static String asPath(String name) {
        return name.replace(':', '_').toLowerCase(Locale.ROOT);
    }

    private Stream<String> names(CatalogItem archive) {
        return archive.images().stream().flatMap(this::names);
    }

    private Stream<String> names(Image image) {
        return image.names().stream()
                .filter(one -> asPath(Image.repository(one)).equals(path));
    }

    /** Returns the tags in order of their archives' precedence, including duplicates. */
    Stream<String> tags() {
        return archives.stream().flatMap(this::names).flatMap(one -> Image.tag(one).stream());
    }

    /**
     * The digest that a tag stands for: that in the archive with the highest precedence.
     *
     * @throws RegistryException {@code MANIFEST_UNKNOWN}
     */
    Digest resolve(String tag) throws RegistryException {
        return archives.stream()
                .flatMap(archive -> archive.images().stream())
                .filter(image -> names(image).anyMatch(one -> Image.tag(one).equals(Optional.of(tag))))
                .map(Image::digest)
                .findFirst()
                .orElseThrow(() -> new RegistryException(
                        404,
                        "MANIFEST_UNKNOWN",
                        "Bowline has no tag %s of %s, only %s."
                                .formatted(
                                        DisplayName.sanitise(tag, Image.MAX_NAME),
                                        name,
                                        tags().distinct().limit(10).toList())));
    }
}
