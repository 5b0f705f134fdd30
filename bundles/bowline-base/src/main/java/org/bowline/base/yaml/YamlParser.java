package org.bowline.base.yaml;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses untrusted YAML into SnakeYAML nodes, which retain their line numbers. For small configuration files; see also
 * {@link YamlDocuments}.
 */
public final class YamlParser {
    private static final int MAX_EVENTS = 5000; // parser events; the largest example provider has a few hundred
    private static final int MAX_EXPANDED = 1 << 20; // characters, with aliases replaced by their values

    private YamlParser() {}

    /**
     * Parses one UTF-8 document. Returns empty if the document has no content.
     *
     * @throws YamlException if the document is malformed, is too large, or contains an alias to a list or mapping
     * @throws RefusedException if the budget is exhausted
     */
    public static Optional<Node> parse(byte[] bytes, MemoryBudget budget) throws RefusedException {
        budget.charge((long) MeteredParser.CHARACTER_COST * bytes.length);
        String text = decode(bytes);
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(0);
        Yaml yaml = new Yaml(new SafeConstructor(options));
        try {
            requireSmall(yaml.parse(new StringReader(text)), budget);
            return Optional.ofNullable(yaml.compose(new StringReader(text))).filter(root -> !isNull(root));
        } catch (MarkedYAMLException e) { // omit the cause: it quotes the file, which may contain secrets
            String hint = e.getProblem().endsWith("got {")
                    ? "; inside [ ] and { }, a string that contains ${ must be quoted"
                    : "";
            int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
            throw new YamlException(line, "invalid YAML: " + e.getProblem() + hint);
        } catch (YAMLException e) {
            throw new YamlException(0, "invalid YAML: " + e.getMessage());
        } catch (NumberFormatException e) { // SnakeYAML does not wrap it, and its message quotes the text
            throw new YamlException(0, "invalid YAML: an escape sequence is out of range");
        }
    }

    static boolean isNull(Node node) {
        return Tag.NULL.equals(node.getTag());
    }

    private static String decode(byte[] bytes) {
        CharBuffer text = CharBuffer.allocate(bytes.length);
        boolean failed = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), text, true)
                .isError();
        text.flip();
        if (failed) {
            throw new YamlException(YamlException.lineAt(text, text.length()), "invalid UTF-8");
        }
        return text.toString();
    }

    /** Checks the document's size before loading it into memory. */
    private static void requireSmall(Iterable<Event> events, MemoryBudget budget) throws RefusedException {
        Map<String, Integer> anchors = new HashMap<>();
        int count = 0;
        int characters = 0;
        for (Event event : events) {
            if (event instanceof ScalarEvent scalar) {
                characters += scalar.getValue().length();
                anchors.put(scalar.getAnchor(), scalar.getValue().length());
            } else if (event instanceof AliasEvent alias) {
                characters += anchors.getOrDefault(alias.getAnchor(), 0);
            }
            budget.charge(MeteredParser.nodeCost(event));
            if (++count > MAX_EVENTS) {
                throw new YamlException(event.getStartMark().getLine(), "more than " + MAX_EVENTS + " keys and values");
            }
            if (characters > MAX_EXPANDED) {
                throw new YamlException(event.getStartMark().getLine(), "more than 1 MiB after expanding aliases");
            }
        }
    }
}
