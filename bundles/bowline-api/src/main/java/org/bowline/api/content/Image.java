package org.bowline.api.content;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;

/**
 * A container image or other OCI artifact in an archive.
 *
 * @param names the fully qualified names, such as {@code docker.io/library/nginx:1.27}; the tag is optional
 * @param digest the digest of the image index, or of the image manifest if there is no index
 * @param platforms the platforms whose layers are in the archive, such as {@code linux/amd64}; empty for an artifact
 * @param size the total size of the manifests, configurations and layers in bytes
 * @param converted whether Bowline generated the image manifest because the {@code docker save} archive did not include
 *     one. If so, the digest differs from the one in the original registry
 */
public record Image(List<String> names, Digest digest, List<String> platforms, long size, boolean converted) {

    /** The maximum number of images in an archive. The image list is stored as a single value in the replicated log. */
    public static final int MAX_PER_ARCHIVE = 200;

    /** The maximum length of an image name in characters. */
    public static final int MAX_NAME = 255;

    private static final Pattern NAME =
            Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9.-]*+(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*+)++(:\\w[\\w.-]{0,127})?");
    private static final Pattern PLATFORM = Pattern.compile("[\\w./-]{1,60}");

    public Image {
        names = List.copyOf(names);
        platforms = List.copyOf(platforms);
        Objects.requireNonNull(digest);
        for (String name : names) {
            if (name.length() > MAX_NAME || !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("invalid image name: " + DisplayName.sanitise(name, MAX_NAME));
            }
        }
        if (!platforms.stream().allMatch(PLATFORM.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "invalid image platform: " + DisplayName.sanitise(platforms.toString(), MAX_NAME));
        }
    }

    /** Returns the platform of this host, such as {@code linux/amd64}. */
    public static String hostPlatform() {
        String architecture = System.getProperty("os.arch");
        return "linux/" + (architecture.equals("aarch64") ? "arm64" : architecture);
    }

    /**
     * Expands a short name as Docker and Kubernetes do. For example, {@code nginx:1.27} becomes
     * {@code docker.io/library/nginx:1.27}.
     */
    public static String fullName(String name) {
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        boolean isRegistry = first.contains(".")
                || first.contains(":")
                || first.equals("localhost")
                || !first.equals(first.toLowerCase(Locale.ROOT));
        String registry = isRegistry && !first.equals("index.docker.io") ? first : "docker.io";
        String path = isRegistry ? name.substring(slash + 1) : name;
        return registry + (registry.equals("docker.io") && !path.contains("/") ? "/library/" : "/") + path;
    }

    /**
     * Normalises a full name for comparison. Only the registry is converted to lower case, because host names are
     * case-insensitive but tags are not.
     */
    public static String canonical(String name) {
        int slash = name.indexOf('/') + 1;
        return name.substring(0, slash).toLowerCase(Locale.ROOT) + name.substring(slash);
    }

    /** Returns the name without its tag. */
    public static String repository(String name) {
        int colon = name.lastIndexOf(':');
        return colon > name.lastIndexOf('/') ? name.substring(0, colon) : name;
    }

    /** Returns the tag of a name, or empty if it has none. */
    public static Optional<String> tag(String name) {
        int length = repository(name).length();
        return length == name.length() ? Optional.empty() : Optional.of(name.substring(length + 1));
    }
}
