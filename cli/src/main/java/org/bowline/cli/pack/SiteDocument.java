package org.bowline.cli.pack;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.base.application.Manifests;
import org.bowline.base.yaml.YamlDocuments;
import org.bowline.base.yaml.YamlException;
import org.bowline.cli.CliException;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteFileException;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** A site file on the local disk, which can report a problem with its line. Not thread-safe. */
final class SiteDocument {
    private static final int MAX_SIZE = 512 << 10; // bytes; the site reads the envelope into memory
    private static final String BARE_KEY = "a key has no value; if a value contains a comma, put it in quotes";

    private final Path path;
    private final Places places;
    private final List<SiteFileException> problems = new ArrayList<>();
    private final JsonNode json;

    /** What only the file's text shows about its values, by JSON pointer. */
    private static final class Places {
        final Map<String, Integer> lines = new HashMap<>();
        final Set<String> bareKeys = new HashSet<>(); // such as c in {a: b,c}, which may be part of a password
        final Map<String, String> scalars = new HashMap<>(); // as they are written
        private final int[] text; // code points, which the parser's positions count

        Places(String text) {
            this.text = text.codePoints().toArray();
        }

        /** The parser returns the same nodes for {a} and {a: }. */
        boolean hasColonAfter(Node key) {
            int next = key.getEndMark().getIndex();
            while (next < text.length && Character.isWhitespace(text[next])) {
                next++;
            }
            return next < text.length && text[next] == ':';
        }
    }

    SiteDocument(Path path) throws IOException {
        this.path = path;
        String text = readText(path);
        places = new Places(text);
        json = parse(path, text, places);
    }

    /**
     * Turns numbers and booleans back into what was written, because YAML reads 0640 as 416, 1.10 as 1.1 and no as
     * false. Reports the values whose meaning is unclear.
     */
    void keepSpelling(SiteSchema schema) {
        places.scalars.forEach((pointer, written) -> {
            JsonNode value = json.at(pointer);
            boolean isForHelm = Pointers.isApplicationValue(pointer);
            if (schema.isText(json, pointer)) {
                keepSpelling(pointer, written);
            } else if (value.isBoolean() && SiteSchema.isOfPlugIn(pointer) && !written.matches("(?i)true|false")) {
                report(new SiteFileException(pointer, "write true or false, or put a text in quotes"));
            } else if (value.isNumber() && !isForHelm && written.matches("[-+]?0[\\d_]+")) {
                report(new SiteFileException(
                        pointer, "remove the leading zero, with which YAML reads an octal number"));
            }
        });
    }

    private void keepSpelling(String pointer, String written) {
        JsonNode value = json.at(pointer);
        if ((value.isNumber() || value.isBoolean()) && !value.asString("").equals(written)) {
            JsonPointer last = JsonPointer.compile(pointer).last();
            JsonNode parent = json.at(parent(pointer));
            if (parent.isArray()) {
                parent.asArray().set(last.getMatchingIndex(), written);
            } else {
                parent.asObject().put(last.getMatchingProperty(), written);
            }
        }
    }

    /** Returns the document, which the caller may change. */
    JsonNode json() {
        return json;
    }

    /** Resolves a path that the file contains. */
    Path resolve(String relative) {
        return path.resolveSibling(relative);
    }

    /** Reads a YAML file that the site file refers to. */
    JsonNode include(Path file) throws IOException {
        String text = readText(file);
        return parse(file, text, new Places(text));
    }

    private static String readText(Path file) throws IOException {
        if (Files.size(file) > MAX_SIZE) {
            throw CliException.preconditionFailed(file + " is larger than 512 KiB", "Check the path");
        }
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private static JsonNode parse(Path file, String text, Places places) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open(file.toString())) {
            Manifests.forEachDocument(new StringReader(text), budget, documents::add);
            YamlDocuments.forEach(new StringReader(text), budget, root -> index("", root, places));
        } catch (YamlException | RefusedException e) {
            throw CliException.preconditionFailed(file + ", " + e.getMessage(), "Fix the file");
        }
        if (documents.size() != 1 || !documents.get(0).isObject()) {
            throw CliException.preconditionFailed(file + " must be a single YAML mapping", "Fix the file");
        }
        return documents.get(0);
    }

    private static void index(String pointer, Node node, Places places) {
        if (!node.getTag().startsWith(Tag.PREFIX)) { // it would be dropped, and could be the whole value
            throw new YamlException(node, "a value that starts with ! must be in quotes");
        }
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                String key = ((ScalarNode) entry.getKeyNode()).getValue();
                String child = Pointers.child(pointer, key);
                if (mapping.getFlowStyle() == FlowStyle.FLOW && !places.hasColonAfter(entry.getKeyNode())) {
                    places.bareKeys.add(child);
                }
                if (places.lines.put(child, entry.getKeyNode().getStartMark().getLine() + 1) != null) {
                    throw new YamlException(
                            entry.getKeyNode(),
                            places.bareKeys.contains(child)
                                    ? BARE_KEY
                                    : DisplayName.sanitise(key, 100) + " is defined twice");
                }
                index(child, entry.getValueNode(), places);
            }
        } else if (node instanceof SequenceNode list) {
            for (int i = 0; i < list.getValue().size(); i++) {
                places.lines.put(
                        pointer + "/" + i, list.getValue().get(i).getStartMark().getLine() + 1);
                index(pointer + "/" + i, list.getValue().get(i), places);
            }
        } else if (node instanceof ScalarNode scalar) {
            places.scalars.put(pointer, scalar.getValue());
        }
    }

    /** Checks one place in the file. */
    interface Check {
        void run() throws IOException;
    }

    /** Runs a check, and keeps its failure for {@link #requireNoProblems}, so that one run reports several. */
    void check(String pointer, Check check) throws IOException {
        try {
            check.run();
        } catch (SiteFileException e) {
            report(e);
        } catch (CliException | RefusedException e) {
            report(new SiteFileException(pointer, String.valueOf(e.getMessage())));
        }
    }

    void report(SiteFileException problem) {
        problems.add(problem);
    }

    /** @throws CliException that lists the reported problems in the order of their lines */
    void requireNoProblems() throws CliException {
        if (problems.isEmpty()) {
            return;
        }
        String list = problems.stream()
                .sorted(Comparator.comparingInt(problem -> line(problem.pointer())))
                .map(this::describe)
                .distinct()
                .collect(Collectors.joining("\n"));
        throw CliException.preconditionFailed("The site file is not valid:\n" + list, "No package was written");
    }

    private String describe(SiteFileException problem) {
        boolean bare = places.bareKeys.contains(problem.pointer());
        String shown = bare ? parent(problem.pointer()) : problem.pointer();
        String place = shown.isEmpty() ? "" : Pointers.toPath(shown) + ": ";
        String message = bare ? BARE_KEY : String.valueOf(problem.getMessage()).replace("\n", "\n    ");
        return "  %s, line %d: %s%s".formatted(path, line(problem.pointer()), place, message);
    }

    /** A value that is missing, or that comes from another file, gets the line of its parent. */
    private int line(String pointer) {
        return pointer.isEmpty()
                ? 1
                : Optional.ofNullable(places.lines.get(pointer)).orElseGet(() -> line(parent(pointer)));
    }

    private static String parent(String pointer) {
        return pointer.substring(0, pointer.lastIndexOf('/'));
    }
}
