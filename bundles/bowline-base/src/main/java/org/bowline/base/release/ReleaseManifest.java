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
 * What a publisher signed: every byte of a release follows from it.
 *
 * @param format {@link #FORMAT}
 * @param name the line of releases
 * @param version of this one
 * @param sequence rises within the line
 * @param older whether it may be ordered after one with a higher sequence
 * @param wayBack whether the version before can read what this one writes
 * @param product the version of the whole agent that it brings; empty, and then not in the JSON, if it brings none
 * @param repository URL of its feature repository, {@code mvn:}; empty if it brings no features
 * @param features one for each part that can be replaced by itself
 * @param files all its files, in their order in the archive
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
    /** The one format there is. */
    public static final int FORMAT = 1;
    /** Where the files of the Maven repository are. */
    public static final String REPOSITORY = "repository/";
    /** Where the files of a whole agent are. */
    public static final String HOME = "home/";
    /** What the launcher starts of a whole agent. */
    public static final String START = "bin/bowline-jvm";

    /** Without these no launcher starts an agent, and no host knows its version. */
    private static final List<String> NEEDED_AT_HOME = List.of(HOME + START, HOME + ProductDescriptor.FILE);

    private static final int MOST_BRIEF = 30; // features; the product has fewer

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
        requireApart(files);
        requireBundles(features, paths);
        require(
                repository.isEmpty() == features.isEmpty(),
                "features and a feature repository must be specified together");
        if (!features.isEmpty()) {
            requireFile(Names.pathOf(repository), paths);
        }
        if (product.isEmpty()) {
            require(!features.isEmpty(), "the manifest lists neither features nor an agent");
            require(files.stream().noneMatch(Entry::ofHome), "the manifest lists agent files but no agent version");
        } else {
            NEEDED_AT_HOME.forEach(needed -> requireFile(needed, paths));
        }
    }

    /**
     * One feature.
     *
     * @param replaces the feature whose place it takes; empty if none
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
     * @param path of its jar among the files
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
     * @param size in bytes
     * @param sha256 in hex
     */
    public record Entry(String path, long size, String sha256) {
        public Entry {
            TarHeader.of(Names.path(path), size); // it must have one
            require(path.startsWith(REPOSITORY) || path.startsWith(HOME), path + " is outside " + REPOSITORY);
            require(sha256.matches("[0-9a-f]{64}"), path + " has no valid SHA-256 digest");
        }

        /** Whether it is in the Maven repository. */
        public boolean ofRepository() {
            return path.startsWith(REPOSITORY);
        }

        /** Whether it is a part of a whole agent. */
        public boolean ofHome() {
            return path.startsWith(HOME);
        }

        /** Whether that file on the disk is this one; reads all of it if its size fits. */
        public boolean matches(Path file) throws IOException {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(file) == size
                    && Sha256.hex(file).equals(sha256);
        }
    }

    /** @throws ReleaseFormatException if it is no manifest */
    public static ReleaseManifest parse(byte[] json) throws ReleaseFormatException {
        return ReleaseJson.read(json, ReleaseManifest.class);
    }

    /** The bytes to sign. */
    public byte[] json() {
        return ReleaseJson.write(this);
    }

    /** Enough to say what it is: a few features without bundles, and the files that it must name. */
    public ReleaseManifest brief() {
        Set<String> needed = new HashSet<>(NEEDED_AT_HOME);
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
                        .limit(MOST_BRIEF)
                        .map(one -> new Feature(one.name, one.version, one.replaces, List.of()))
                        .toList(),
                files.stream().filter(file -> needed.contains(file.path())).toList());
    }

    /** For people, such as {@code bowline 0.1.1}. */
    public String title() {
        return name + " " + version;
    }

    /** Whether it brings a whole agent. */
    public boolean bringsAgent() {
        return !product.isEmpty();
    }

    /** How many bytes those of its files have. */
    public long size(Predicate<Entry> which) {
        return files.stream().filter(which).mapToLong(Entry::size).sum();
    }

    /** Its files by path. */
    public Map<String, Entry> filesByPath() {
        return files.stream().collect(Collectors.toMap(Entry::path, Function.identity()));
    }

    /** The feature of that name. */
    public Optional<Feature> feature(String wanted) {
        return features.stream()
                .filter(feature -> feature.name().equals(wanted))
                .findFirst();
    }

    /** Each bundle has a file, and none comes in two versions. */
    private static void requireBundles(List<Feature> features, Set<String> paths) {
        Map<String, String> versions = new HashMap<>();
        for (Feature feature : features) {
            for (BundleFile bundle : feature.bundles()) {
                requireFile(bundle.path(), paths);
                String other = versions.putIfAbsent(bundle.symbolicName(), bundle.version());
                require(
                        other == null || other.equals(bundle.version()),
                        "%s is included in two versions, %s and %s"
                                .formatted(bundle.symbolicName(), other, bundle.version()));
            }
        }
    }

    private static void requireFile(String path, Set<String> paths) {
        require(paths.contains(path), "the manifest does not list the file " + path);
    }

    /** No path is that of another file, or leads through one. */
    private static void requireApart(List<Entry> files) {
        Set<String> paths = requireDistinct("file", files.stream().map(Entry::path));
        for (String path : paths) {
            for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                require(!paths.contains(path.substring(0, slash)), path + " has a parent path that is a file");
            }
        }
    }

    /** On some disks two names are one that differ by case alone. */
    private static Set<String> requireDistinct(String what, Stream<String> names) {
        Set<String> seen = new HashSet<>();
        names.forEach(name ->
                require(seen.add(name.toLowerCase(Locale.ROOT)), "the " + what + " " + name + " is listed twice"));
        return seen;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
