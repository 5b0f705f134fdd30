package org.bowline.base.application;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.bowline.base.yaml.YamlDocuments.Handler;
import org.bowline.base.yaml.YamlException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import tools.jackson.databind.JsonNode;

/**
 * One object of a rendered chart. It may contain secrets.
 *
 * @param text the YAML as Helm has written it, so that the API server reads it exactly as Helm would
 */
public record ChartObject(ObjectKey key, JsonNode tree, String text, Form form) {
    /** How the chart writes an object. */
    public enum Form {
        DOCUMENT,
        LIST_ITEM,
        /** Helm may read other objects or fields from the text than {@link #tree} has. */
        AMBIGUOUS
    }

    private static final Pattern DOCUMENT_START = Pattern.compile("---(\\s.*)?");
    private static final int COPIES = 8; // bytes of heap per character, while a document is read and sent

    /**
     * Passes on each object in Helm's output, one at a time.
     *
     * @param namespace the namespace of the objects that specify none
     */
    public static void forEach(Reader yaml, String namespace, MemoryBudget budget, Handler<ChartObject> handler)
            throws IOException {
        BufferedReader lines = new BufferedReader(yaml);
        StringBuilder document = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (DOCUMENT_START.matcher(line).matches()) {
                parse(document.toString(), namespace, budget, handler);
                document.setLength(0);
            }
            document.append(line).append('\n');
        }
        parse(document.toString(), namespace, budget, handler);
    }

    /** Like {@link #forEach}, but skips the tests, which Helm renders although it does not apply them. */
    public static void forEachExceptTests(
            Reader yaml, String namespace, MemoryBudget budget, Handler<ChartObject> handler) throws IOException {
        forEach(yaml, namespace, budget, object -> {
            if (!object.isTest()) {
                handler.accept(object);
            }
        });
    }

    private static void parse(String text, String namespace, MemoryBudget budget, Handler<ChartObject> handler)
            throws IOException {
        try (MemoryBudget part = budget.part()) {
            part.charge((long) COPIES * text.length());
            Manifests.forEachDocument(new StringReader(text), part, document -> {
                List<JsonNode> objects = Manifests.objects(document);
                boolean ambiguous = isAmbiguous(text);
                if (ambiguous && objects.isEmpty()) {
                    throw new YamlException(0, "a document has no recognisable kind");
                }
                for (JsonNode object : objects) {
                    boolean item = !object.equals(document);
                    // Helm takes anything with items for a list, and gives the list's kind to an item without one.
                    boolean unusualList = object.has("items")
                            || object.path("kind").asString("").isEmpty();
                    Form plain = item ? Form.LIST_ITEM : Form.DOCUMENT;
                    handler.accept(new ChartObject(
                            ObjectKey.of(object, namespace),
                            object,
                            item ? object.toString() : text,
                            ambiguous || unusualList ? Form.AMBIGUOUS : plain));
                }
            });
        }
    }

    /**
     * Go decodes binary scalars and lets a merge override earlier keys, and Helm splits at any line with three dashes.
     */
    private static boolean isAmbiguous(String text) {
        if (text.contains("\n---")) {
            return true;
        }
        if (!text.contains("<<") && !text.contains("!")) {
            return false;
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(text.length());
        for (Event event : new Yaml(options).parse(new StringReader(text))) {
            if (event instanceof ScalarEvent scalar) {
                boolean tagged = scalar.getTag() != null && !scalar.getTag().matches(".*:(str|int|bool|float|null)");
                if (tagged || scalar.getValue().equals("<<")) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether only {@code helm test} creates the object. Helm ignores the annotation on an item of a List. */
    private boolean isTest() {
        return form == Form.DOCUMENT && Manifests.isTest(tree);
    }

    public String apiVersion() {
        return tree.path("apiVersion").asString("");
    }

    /** Returns a copy for another namespace, which also replaces the references to the present one. */
    public ChartObject movedTo(String namespace) {
        String field = "(\\bnamespace\"?:\\s*[\"']?)" + Pattern.quote(key.namespace()) + "(?![-a-z0-9])";
        return new ChartObject(
                new ObjectKey(key.kind(), namespace, key.name()), tree, text.replaceAll(field, "$1" + namespace), form);
    }

    @Override
    public String toString() {
        return key.toString();
    }
}
