package org.bowline.applications.helm;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;

/**
 * Appends a digest to the image of each container in rendered manifests. A tag could be overridden by a later upload,
 * which would bypass the signature, and make a rollback run the new image.
 *
 * <p>The parser only locates the images, and all other text is copied. Writing the documents again could change their
 * meaning, because Go and Java disagree about scalars such as {@code y} and {@code 1e3}. No tree is built and no alias
 * is expanded, so memory use is proportional to the length of the text.
 */
final class ImagePinner {
    private static final Set<String> CONTAINER_LISTS = Set.of("containers", "initContainers");
    private static final int MAX_DEPTH = 200;
    private static final int MAX_IMAGES = 20_000;

    /** A mapping or sequence that the parser has entered. */
    private static final class Level {
        private final boolean mapping;
        private int children;
        private String key = "";

        Level(boolean mapping) {
            this.mapping = mapping;
        }

        /** Returns the key whose value is being parsed, or an empty string if the parser is not in such a value. */
        String field() {
            return mapping && children % 2 == 1 ? key : "";
        }
    }

    private final String yaml;
    private final Map<String, Digest> digests;
    private final List<Level> path = new ArrayList<>();
    private final Map<String, String> imagesByAnchor = new HashMap<>();
    private final StringBuilder result = new StringBuilder();
    private int images;

    // How much of the text has been consumed. The parser counts code points, and strings count chars.
    private int codePoints;
    private int chars;

    private ImagePinner(String yaml, Map<String, Digest> digests) {
        this.yaml = yaml;
        this.digests = digests;
    }

    /**
     * Returns the manifests with pinned images.
     *
     * @param digests the digest for each reference, as the chart writes it; other images are not changed
     * @throws HelmException if the text is malformed or exceeds a limit
     */
    static String pin(String yaml, Map<String, Digest> digests) throws HelmException {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(HelmProcess.MAX_OUTPUT);
        ImagePinner pinner = new ImagePinner(yaml, digests);
        try {
            for (Event event : new Yaml(options).parse(new StringReader(yaml))) {
                pinner.onEvent(event);
            }
        } catch (YAMLException e) { // omit the cause: it quotes the text, which may contain secrets
            throw new HelmException("The rendered chart is not valid YAML");
        }
        return pinner.result.append(yaml, pinner.chars, yaml.length()).toString();
    }

    private void onEvent(Event event) throws HelmException {
        if (event instanceof CollectionStartEvent) {
            path.add(new Level(event instanceof MappingStartEvent));
        } else if (event instanceof CollectionEndEvent) {
            path.remove(path.size() - 1);
            endNode("");
        } else if (event instanceof ScalarEvent scalar) {
            onScalar(scalar);
            endNode(scalar.getValue());
        } else if (event instanceof AliasEvent alias) {
            String image = imagesByAnchor.get(alias.getAnchor());
            if (image != null && isAtImage()) {
                replace(alias, pinned(image));
            }
            endNode("");
        }
        if (path.size() > MAX_DEPTH || images + imagesByAnchor.size() > MAX_IMAGES) {
            throw new HelmException("The rendered chart is too deeply nested, or has too many containers");
        }
    }

    private void onScalar(ScalarEvent scalar) {
        String image = scalar.getValue().strip();
        String anchor = scalar.getAnchor();
        if (!digests.containsKey(image)) {
            imagesByAnchor.remove(anchor); // an anchor can be redefined
            return;
        }
        if (anchor != null) {
            imagesByAnchor.put(anchor, image);
        }
        if (isAtImage()) {
            String prefix = anchor == null ? "" : "&" + anchor + " ";
            String lineBreak = scalar.isLiteral() || scalar.isFolded() ? "\n" : ""; // part of a block scalar
            replace(scalar, prefix + pinned(image) + lineBreak);
        }
    }

    private void endNode(String text) {
        if (!path.isEmpty()) {
            Level parent = ancestor(1);
            parent.key = text;
            parent.children++;
        }
    }

    private boolean isAtImage() {
        return path.size() >= 3
                && ancestor(1).field().equals("image")
                && !ancestor(2).mapping
                && CONTAINER_LISTS.contains(ancestor(3).field());
    }

    private Level ancestor(int distance) {
        return path.get(path.size() - distance);
    }

    private String pinned(String image) {
        return "'" + image.replace("'", "''") + "@" + digests.get(image) + "'";
    }

    private void replace(Event event, String replacement) {
        int start = yaml.offsetByCodePoints(chars, event.getStartMark().getIndex() - codePoints);
        result.append(yaml, chars, start).append(replacement);
        chars = yaml.offsetByCodePoints(chars, event.getEndMark().getIndex() - codePoints);
        codePoints = event.getEndMark().getIndex();
        images++;
    }
}
