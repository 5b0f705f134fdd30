package org.bowline.api.content;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;

/**
 * A container image, or another OCI artifact, in an archive.
 *
 * @param names such as {@code docker.io/library/nginx:1.27}: always with the registry, and with a tag if it has one
 * @param digest of its manifest, or of its index if it has one
 * @param platforms such as {@code linux/amd64}: those whose layers are in the archive; none for an artifact
 * @param size bytes of its manifests, configurations and layers
 * @param converted whether Bowline has written the manifest, because an archive of {@code docker save} has none. The
 *     digest then differs from the one in the registry that the image came from
 */
public record Image(List<String> names, Digest digest, List<String> platforms, long size, boolean converted) {

    /** Images that one archive may have. Together with their names they are one value in the group's log. */
    public static final int MAX_PER_ARCHIVE = 200;

    /** Characters that a name may have. */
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
                throw new IllegalArgumentException("invalid image name: " + DisplayName.shown(name, MAX_NAME));
            }
        }
        if (!platforms.stream().allMatch(PLATFORM.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "invalid image platform: " + DisplayName.shown(platforms.toString(), MAX_NAME));
        }
    }

    /** The platform of this host, such as {@code linux/amd64}. */
    public static String hostPlatform() {
        String architecture = System.getProperty("os.arch");
        return "linux/" + (architecture.equals("aarch64") ? "arm64" : architecture);
    }

    /** Whether it has layers for that platform, in any variant. */
    public boolean supports(String platform) {
        return platforms.stream().anyMatch(one -> one.equals(platform) || one.startsWith(platform + "/"));
    }

    /** Completes a name as Docker and Kubernetes do: {@code nginx:1.27} is {@code docker.io/library/nginx:1.27}. */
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
     * A full name with its registry in lower case, for comparisons: host names are not case-sensitive, but tags are.
     */
    public static String canonical(String name) {
        int slash = name.indexOf('/') + 1;
        return name.substring(0, slash).toLowerCase(Locale.ROOT) + name.substring(slash);
    }

    /** A name without its tag. */
    public static String repository(String name) {
        int colon = name.lastIndexOf(':');
        return colon > name.lastIndexOf('/') ? name.substring(0, colon) : name;
    }

    /** The tag of a name; empty if it has none. */
    public static Optional<String> tag(String name) {
        int length = repository(name).length();
        return length == name.length() ? Optional.empty() : Optional.of(name.substring(length + 1));
    }
}
