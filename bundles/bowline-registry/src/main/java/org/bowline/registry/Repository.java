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
 * A snapshot of the catalog's images that share a name. Includes all blobs of the archives that contain them, because
 * signatures and other attachments have no name of their own.
 *
 * @param name the name including the original registry, such as {@code docker.io/library/nginx}
 * @param path the name {@linkplain #asPath as a path}
 * @param archives the archives, highest precedence first
 */
record Repository(String name, String path, List<CatalogItem> archives) {

    /**
     * Finds the repository that a request refers to. Podman is configured to put the original registry into the path,
     * containerd sends it as {@code ns}, and Docker uses a mirror only for docker.io images. The path
     * {@code charts/NAME} is also short for {@code bowline.local/charts/NAME}.
     *
     * @throws RegistryException {@code NAME_UNKNOWN}
     */
    static Repository find(Images images, String path, Optional<String> namespace) throws RegistryException {
        List<String> meant = namespace
                .map(registry -> List.of(registry + "/" + path))
                .orElse(
                        path.startsWith("charts/")
                                ? List.of(Image.fullName(path), "bowline.local/" + path)
                                : List.of(path, Image.fullName(path)));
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
        throw new RegistryException(404, "NAME_UNKNOWN", "Image " + name + " not found. Upload it on the leader.");
    }

    /** Returns the paths of all repositories, in no particular order and possibly with duplicates. */
    static Stream<String> paths(Images images) {
        return images.archives().stream()
                .flatMap(archive -> archive.images().stream())
                .flatMap(image -> image.names().stream())
                .map(name -> asPath(Image.repository(name)));
    }

    /**
     * Converts a name to a path. Paths cannot contain colons or upper-case letters, so the registry {@code Hub:5000}
     * becomes {@code hub_5000}.
     */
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
     * Resolves a tag to a digest. If several archives contain the tag, the one with the highest precedence is used.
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
                        "Tag %s of %s was not found. Available tags: %s."
                                .formatted(
                                        DisplayName.sanitise(tag, Image.MAX_NAME),
                                        name,
                                        tags().distinct().limit(10).toList())));
    }
}
