package org.bowline.applications.helm;

import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.content.Digest;
import org.jspecify.annotations.Nullable;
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
 * meaning, because Go and Java disagree about scalars such as {@code y} and {@code 1e3}. Only the nodes that lead to an
 * image are kept, and no alias is expanded. An aliased or merged container is pinned where it is defined.
 */
final class ImagePinner {
    private static final Set<String> CONTAINER_LISTS = Set.of("containers", "initContainers");
    private static final int MAX_DEPTH = 200;
    private static final int MAX_KEPT = 40_000; // references; a container needs two

    /** Replaces the text between two positions, which count code points. */
    private record Edit(int start, int end, String text) {}

    /** A mapping or sequence. */
    private static final class Node {
        private final boolean mapping;
        private final @Nullable String anchor;
        private final List<Edit> edits = new ArrayList<>(); // they apply if this turns out to be a container
        private final List<Node> parts = new ArrayList<>(); // a sequence's items, or what a mapping merges
        private int children;
        private String key = "";

        Node(CollectionStartEvent start) {
            mapping = start instanceof MappingStartEvent;
            anchor = start.getAnchor();
        }

        /** Returns the key whose value is being parsed, or an empty string if the parser is not in such a value. */
        String field() {
            return mapping && children % 2 == 1 ? key : "";
        }
    }

    private final Map<String, Digest> digests;
    private final Deque<Node> path = new ArrayDeque<>();
    private final Map<String, String> imagesByAnchor = new HashMap<>();
    private final Map<String, Node> nodesByAnchor = new HashMap<>();
    private final Set<Node> containerLists = new HashSet<>();
    private int kept;

    private ImagePinner(Map<String, Digest> digests) {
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
        ImagePinner pinner = new ImagePinner(digests);
        try {
            for (Event event : new Yaml(options).parse(new StringReader(yaml))) {
                pinner.onEvent(event);
            }
        } catch (YAMLException | NumberFormatException e) { // omit the cause: it may quote secrets
            throw new HelmException("The rendered chart is not valid YAML");
        }
        return apply(pinner.containerEdits(), yaml);
    }

    private void onEvent(Event event) throws HelmException {
        if (event instanceof CollectionStartEvent start) {
            forget(start.getAnchor());
            path.push(new Node(start));
        } else if (event instanceof CollectionEndEvent) {
            onCollection(path.pop());
            endNode("");
        } else if (event instanceof ScalarEvent scalar) {
            forget(scalar.getAnchor());
            onScalar(scalar);
            endNode(scalar.getValue());
        } else if (event instanceof AliasEvent alias) {
            onAlias(alias);
            endNode("");
        }
        if (path.size() > MAX_DEPTH || kept + imagesByAnchor.size() > MAX_KEPT) {
            throw new HelmException("The rendered chart is too deeply nested, or has too many containers");
        }
    }

    /** An anchor can be redefined. */
    private void forget(@Nullable String anchor) {
        imagesByAnchor.remove(anchor);
        nodesByAnchor.remove(anchor);
    }

    private void onCollection(Node node) {
        if (node.edits.isEmpty() && node.parts.isEmpty()) {
            return;
        }
        if (node.anchor != null) {
            nodesByAnchor.put(node.anchor, node);
        }
        attach(node);
    }

    private void onAlias(AliasEvent alias) {
        String image = imagesByAnchor.get(alias.getAnchor());
        if (image != null && isAtImage()) {
            addEdit(alias, pinned(image));
        }
        Node node = nodesByAnchor.get(alias.getAnchor());
        if (node != null) {
            attach(node);
        }
    }

    private void attach(Node node) {
        Node parent = path.peek();
        if (parent == null) {
            return;
        }
        if (!parent.mapping || parent.field().equals("<<")) {
            parent.parts.add(node);
            kept++;
        } else if (!node.mapping && CONTAINER_LISTS.contains(parent.field())) {
            containerLists.add(node);
        }
    }

    private void onScalar(ScalarEvent scalar) {
        String image = scalar.getValue().strip();
        String anchor = scalar.getAnchor();
        if (!digests.containsKey(image)) {
            return;
        }
        if (anchor != null) {
            imagesByAnchor.put(anchor, image);
        }
        if (isAtImage()) {
            String prefix = anchor == null ? "" : "&" + anchor + " ";
            String lineBreak = scalar.isLiteral() || scalar.isFolded() ? "\n" : ""; // part of a block scalar
            addEdit(scalar, prefix + pinned(image) + lineBreak);
        }
    }

    private void endNode(String text) {
        if (!path.isEmpty()) {
            Node parent = path.element();
            parent.key = text;
            parent.children++;
        }
    }

    private boolean isAtImage() {
        return !path.isEmpty() && path.element().field().equals("image");
    }

    private String pinned(String image) {
        return "'" + image.replace("'", "''") + "@" + digests.get(image) + "'";
    }

    private void addEdit(Event event, String replacement) {
        path.element()
                .edits
                .add(new Edit(
                        event.getStartMark().getIndex(), event.getEndMark().getIndex(), replacement));
        kept++;
    }

    /** Returns the edits that a container list leads to, in the order of the text. */
    private Set<Edit> containerEdits() {
        Set<Edit> edits = new TreeSet<>(Comparator.comparingInt(Edit::start));
        Set<Node> visited = new HashSet<>();
        Deque<Node> remaining = new ArrayDeque<>(containerLists);
        while (!remaining.isEmpty()) {
            Node node = remaining.pop();
            if (visited.add(node)) {
                edits.addAll(node.edits);
                remaining.addAll(node.parts);
            }
        }
        return edits;
    }

    private static String apply(Set<Edit> edits, String yaml) {
        StringBuilder result = new StringBuilder();
        // How much of the text has been consumed. The parser counts code points, and strings count chars.
        int codePoints = 0;
        int chars = 0;
        for (Edit edit : edits) {
            int start = yaml.offsetByCodePoints(chars, edit.start() - codePoints);
            result.append(yaml, chars, start).append(edit.text());
            chars = yaml.offsetByCodePoints(chars, edit.end() - codePoints);
            codePoints = edit.end();
        }
        return result.append(yaml, chars, yaml.length()).toString();
    }
}
