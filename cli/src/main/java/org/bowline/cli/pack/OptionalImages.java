package org.bowline.cli.pack;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.base.application.Manifests;
import tools.jackson.databind.JsonNode;

/**
 * Finds the images that a chart names, whether or not its default values use them. There is no standard for that, so
 * this follows the conventions of public charts. Not thread-safe.
 */
final class OptionalImages {
    private static final Pattern REFERENCE =
            Pattern.compile("[a-z0-9][-a-z0-9._:/]*(:\\w[-\\w.]*|@sha256:[0-9a-f]{64})");

    private final Map<String, String> sources = new TreeMap<>();
    private final Map<String, String> guesses = new TreeMap<>(); // the chart computes their tags
    private final List<String> skipped = new ArrayList<>();

    /** Records why a chart could not be searched. */
    void skip(String reason) {
        skipped.add(reason);
    }

    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /**
     * Adds the images in the default values of a chart or a subchart.
     *
     * @param chart its {@code Chart.yaml}, whose {@code appVersion} is the usual default for a tag
     */
    void addValues(JsonNode chart, JsonNode values) {
        addValues(
                chart.path("name").asString("") + ": ",
                values,
                chart.path("appVersion").asString(""));
    }

    private void addValues(String prefix, JsonNode values, String defaultTag) {
        values.forEachEntry((key, value) -> {
            boolean inImage = (prefix + key).toLowerCase(Locale.ROOT).contains("image");
            if (inImage && value.path("repository").isString()) {
                boolean guessed = value.path("tag").asString("").isEmpty();
                add(guessed ? guesses : sources, reference(value, defaultTag), prefix + key);
            } else if (key.matches("(?i).*image") && value.asString("").contains(":")) {
                add(value.asString(""), prefix + key);
            } else {
                addValues(prefix + key + ".", value, defaultTag);
            }
        });
    }

    private static String reference(JsonNode image, String defaultTag) {
        String registry = image.path("registry").asString("");
        String tag = image.path("tag").asString("");
        String digest = image.path("digest").asString("");
        return (registry.isEmpty() ? "" : registry + "/")
                + image.path("repository").asString("")
                + (digest.isEmpty() ? ":" + (tag.isEmpty() ? defaultTag : tag) : "@" + digest);
    }

    /** Ignores a text that is not an image reference, such as a template. */
    void add(String image, String source) {
        add(sources, image, source);
    }

    private static void add(Map<String, String> images, String image, String source) {
        if (REFERENCE.matcher(image).matches()) {
            images.putIfAbsent(Manifests.normalize(image), DisplayName.sanitise(source, 200));
        }
    }

    /**
     * Returns where each image that is not packed is named, by its normalised reference. Omits a guessed tag if the
     * chart uses that repository with another one.
     */
    Map<String, String> except(Set<String> packed) {
        Set<String> repositories =
                packed.stream().map(OptionalImages::repository).collect(Collectors.toSet());
        Map<String, String> others = new TreeMap<>(guesses);
        others.keySet().removeIf(reference -> repositories.contains(repository(reference)));
        others.putAll(sources);
        others.keySet().removeAll(packed);
        return others;
    }

    private static String repository(String reference) {
        return PackApplication.split(reference)[0];
    }
}
