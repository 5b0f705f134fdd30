package org.bowline.base.installer;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A set of features or OSGi bundles with one version each, written as {@code name/version name/version}.
 *
 * @param versions the versions by name
 */
public record FeatureVersions(SortedMap<String, String> versions) {
    public static final FeatureVersions NONE = new FeatureVersions(Map.of());

    private static final Pattern PART = Pattern.compile("([A-Za-z0-9._-]+)/([A-Za-z0-9._-]+)");

    public FeatureVersions {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
    }

    public FeatureVersions(Map<String, String> versions) {
        this(new TreeMap<>(versions));
    }

    /** @throws IllegalArgumentException if the text is malformed or contains a name twice */
    public static FeatureVersions parse(String text) {
        Map<String, String> parts = new TreeMap<>();
        for (String word : text.strip().split("\\s+")) {
            if (word.isEmpty()) {
                continue;
            }
            var matcher = PART.matcher(word);
            if (!matcher.matches()) {
                throw new IllegalArgumentException("\"" + word + "\" is not of the form name/version");
            }
            if (parts.put(matcher.group(1), matcher.group(2)) != null) {
                throw new IllegalArgumentException(matcher.group(1) + " is listed twice");
            }
        }
        return new FeatureVersions(parts);
    }

    public boolean isEmpty() {
        return versions.isEmpty();
    }

    /** Returns the entries that are missing from the other set or have a different version in it. */
    public FeatureVersions without(FeatureVersions other) {
        SortedMap<String, String> rest = new TreeMap<>(versions);
        rest.entrySet().removeAll(other.versions.entrySet());
        return new FeatureVersions(rest);
    }

    /** Returns the union of both sets. If a name is in both, the other set's version wins. */
    public FeatureVersions merge(FeatureVersions others) {
        SortedMap<String, String> all = new TreeMap<>(versions);
        all.putAll(others.versions);
        return new FeatureVersions(all);
    }

    @Override
    public String toString() {
        return versions.entrySet().stream()
                .map(part -> part.getKey() + "/" + part.getValue())
                .collect(Collectors.joining(" "));
    }
}
