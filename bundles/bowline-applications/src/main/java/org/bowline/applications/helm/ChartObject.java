package org.bowline.applications.helm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.Manifests;
import org.bowline.base.yaml.YamlDocuments.Handler;

/**
 * One object of a rendered chart. It may contain secrets.
 *
 * @param text the YAML as Helm has written it, so that the API server reads it exactly as Helm would
 */
public record ChartObject(ObjectKey key, JsonNode tree, String text) {
    private static final Pattern DOCUMENT_START = Pattern.compile("---(\\s.*)?");
    private static final int COPIES = 8; // bytes of heap per character, while a document is read and sent

    /**
     * Passes on each object in Helm's output, one at a time.
     *
     * @param namespace the namespace of the objects that specify none
     */
    static void forEach(Reader yaml, String namespace, MemoryBudget budget, Handler<ChartObject> handler)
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

    private static void parse(String text, String namespace, MemoryBudget budget, Handler<ChartObject> handler)
            throws IOException {
        try (MemoryBudget part = budget.part()) {
            part.charge((long) COPIES * text.length());
            Manifests.forEachDocument(new StringReader(text), part, document -> {
                for (JsonNode object : Manifests.objects(document)) {
                    String own = object.equals(document) ? text : object.toString(); // an item of a List
                    handler.accept(new ChartObject(ObjectKey.of(object, namespace), object, own));
                }
            });
        }
    }

    public String apiVersion() {
        return tree.path("apiVersion").asText();
    }

    /** Returns a copy for another namespace, which also replaces the references to the present one. */
    public ChartObject movedTo(String namespace) {
        String field = "(\\bnamespace\"?:\\s*[\"']?)" + Pattern.quote(key.namespace()) + "(?![-a-z0-9])";
        return new ChartObject(
                new ObjectKey(key.kind(), namespace, key.name()), tree, text.replaceAll(field, "$1" + namespace));
    }

    @Override
    public String toString() {
        return key.toString();
    }
}
