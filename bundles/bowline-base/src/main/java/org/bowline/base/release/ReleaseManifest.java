package org.bowline.base.release;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;

/**
 * The document that a publisher signs. It determines every byte of the release.
 *
 * @param format must be {@link #FORMAT}
 * @param name the name of the release line
 * @param version the version of this release
 * @param sequence a number that increases with each release in the line
 * @param older whether this release may be rolled out after one with a higher sequence number
 * @param wayBack whether the previous version can read the data that this one writes
 * @param product the version of the complete agent in the release; empty, and omitted from the JSON, if there is none
 * @param repository the {@code mvn:} URL of the feature repository; empty if the release has no features
 * @param features one feature for each independently replaceable part
 * @param files all files, in archive order
 */
public record ReleaseManifest(
        int format,
        String name,
        String version,
        long sequence,
        boolean older,
        boolean wayBack,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String product,

        String repository,
        List<Feature> features,
        List<Entry> files) {
    /** The only supported format version. */
    public static final int FORMAT = 1;
    /** The path prefix of the Maven repository. */
    public static final String REPOSITORY = "repository/";
    /** The path prefix of a complete agent. */
    public static final String AGENT_PREFIX = "home/";
    /** The name that a complete agent has where it is listed among features. */
    public static final String AGENT_FEATURE = "bowline-agent";
    /** The script that the launcher runs to start an agent. */
    public static final String START = "bin/bowline-jvm";

    /** The files that are required to start an agent and to determine its version. */
    private static final List<String> REQUIRED_AGENT_FILES =
            List.of(AGENT_PREFIX + START, AGENT_PREFIX + AgentDescriptor.FILE);

    private static final int MAX_SUMMARY_FEATURES = 30; // more features than the agent has

    public ReleaseManifest {
        require(format == FORMAT, "its format is " + format + ", but only format " + FORMAT + " is supported");
        Names.name("the release", name);
        version = Names.version("the release's version", version);
        require(sequence > 0, "its sequence is " + sequence + ", expected at least 1");
        if (!product.isEmpty()) {
            product = Names.version("the agent version", product);
        }
        features = List.copyOf(features);
        files = List.copyOf(files);
        requireDistinct("feature", features.stream().map(Feature::name));
        Set<String> paths = files.stream().map(Entry::path).collect(Collectors.toSet());
        requireNoPathConflicts(files);
        requireBundles(features, paths);
        require(
                repository.isEmpty() == features.isEmpty(),
                "features and a feature repository must be specified together");
        if (!features.isEmpty()) {
            requireFile(Names.pathOf(repository), paths);
        }
        if (product.isEmpty()) {
            require(!features.isEmpty(), "the manifest lists neither features nor an agent");
            require(
                    files.stream().noneMatch(Entry::belongsToAgent),
                    "the manifest lists agent files but no agent version");
        } else {
            REQUIRED_AGENT_FILES.forEach(needed -> requireFile(needed, paths));
        }
    }

    /**
     * One feature.
     *
     * @param replaces the name of the feature that this one replaces; empty if there is none
     */
    public record Feature(String name, String version, String replaces, List<BundleFile> bundles) {
        public Feature {
            Names.name("the feature", name);
            version = Names.version("the feature's version", version);
            if (!replaces.isEmpty()) {
                Names.name("the replaced feature", replaces);
            }
            require(!replaces.equals(name), "feature " + name + " replaces itself");
            bundles = List.copyOf(bundles);
            requireDistinct("bundle", bundles.stream().map(BundleFile::symbolicName));
        }
    }

    /**
     * One OSGi bundle of a feature.
     *
     * @param path the path of its jar in the release
     */
    public record BundleFile(String symbolicName, String version, String path) {
        public BundleFile {
            Names.name("the symbolic name", symbolicName);
            version = Names.version("the bundle's version", version);
            require(path.startsWith(REPOSITORY), path + " is outside " + REPOSITORY);
        }
    }

    /**
     * One file.
     *
     * @param size the size in bytes
     * @param sha256 the hex-encoded SHA-256 hash
     */
    public record Entry(String path, long size, String sha256) {
        public Entry {
            TarHeader.of(Names.path(path), size); // checks that the file fits in a tar header
            require(path.startsWith(REPOSITORY) || path.startsWith(AGENT_PREFIX), path + " is outside " + REPOSITORY);
            require(sha256.matches("[0-9a-f]{64}"), path + " has no valid SHA-256 digest");
        }

        /** Returns whether the file is in the Maven repository. */
        public boolean belongsToRepository() {
            return path.startsWith(REPOSITORY);
        }

        /** Returns whether the file is part of a complete agent. */
        public boolean belongsToAgent() {
            return path.startsWith(AGENT_PREFIX);
        }

        /** Returns whether a file on disk has this size and hash. Reads the whole file if the size matches. */
        public boolean matches(Path file) throws IOException {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(file) == size
                    && Sha256.hex(file).equals(sha256);
        }
    }

    /** @throws ReleaseFormatException if the JSON is not a valid manifest */
    public static ReleaseManifest parse(byte[] json) throws ReleaseFormatException {
        return ReleaseJson.read(json, ReleaseManifest.class);
    }

    /** Returns the JSON that becomes the envelope's payload. */
    public byte[] json() {
        return ReleaseJson.write(this);
    }

    /**
     * Returns a compact summary that omits OSGi bundles and lists only the required files and a limited number of
     * features.
     */
    public ReleaseManifest summary() {
        Set<String> needed = new HashSet<>(REQUIRED_AGENT_FILES);
        if (!features.isEmpty()) {
            needed.add(Names.pathOf(repository));
        }
        return new ReleaseManifest(
                format,
                name,
                version,
                sequence,
                older,
                wayBack,
                product,
                repository,
                features.stream()
                        .limit(MAX_SUMMARY_FEATURES)
                        .map(feature -> new Feature(feature.name, feature.version, feature.replaces, List.of()))
                        .toList(),
                files.stream().filter(file -> needed.contains(file.path())).toList());
    }

    /** Returns a human-readable title, such as {@code bowline 0.1.1}. */
    public String title() {
        return name + " " + version;
    }

    /** Returns whether the release contains a complete agent. */
    public boolean containsAgent() {
        return !product.isEmpty();
    }

    /** Returns the total size in bytes of the files that match the filter. */
    public long size(Predicate<Entry> filter) {
        return files.stream().filter(filter).mapToLong(Entry::size).sum();
    }

    /** Returns the files, keyed by path. */
    public Map<String, Entry> filesByPath() {
        return files.stream().collect(Collectors.toMap(Entry::path, Function.identity()));
    }

    /** Returns the feature with the given name. */
    public Optional<Feature> feature(String featureName) {
        return features.stream()
                .filter(feature -> feature.name().equals(featureName))
                .findFirst();
    }

    /** Checks that every OSGi bundle has a corresponding file, and that only one version of each is included. */
    private static void requireBundles(List<Feature> features, Set<String> paths) {
        Map<String, String> versions = new HashMap<>();
        for (Feature feature : features) {
            for (BundleFile bundle : feature.bundles()) {
                requireFile(bundle.path(), paths);
                String other = versions.putIfAbsent(bundle.symbolicName(), bundle.version());
                require(
                        other == null || other.equals(bundle.version()),
                        "two versions of %s are included: %s and %s"
                                .formatted(bundle.symbolicName(), other, bundle.version()));
            }
        }
    }

    private static void requireFile(String path, Set<String> paths) {
        require(paths.contains(path), "the manifest does not list the file " + path);
    }

    /** Checks that all paths are unique, and that no path has a file as its parent. */
    private static void requireNoPathConflicts(List<Entry> files) {
        Set<String> paths = requireDistinct("file", files.stream().map(Entry::path));
        for (String path : paths) {
            for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                require(!paths.contains(path.substring(0, slash)), path + " has a parent path that is a file");
            }
        }
    }

    /** Ignores case, because some file systems are case-insensitive. */
    private static Set<String> requireDistinct(String label, Stream<String> names) {
        Set<String> seen = new HashSet<>();
        names.forEach(name ->
                require(seen.add(name.toLowerCase(Locale.ROOT)), "the " + label + " " + name + " is listed twice"));
        return seen;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
