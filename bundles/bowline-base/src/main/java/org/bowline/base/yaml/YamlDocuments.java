package org.bowline.base.yaml;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses a stream of untrusted YAML documents, which may be large and may use aliases and merge keys. Thread-safe. */
public final class YamlDocuments {
    /** The maximum nesting of lists and mappings, before aliases are expanded. */
    public static final int MAX_DEPTH = 200;

    private static final int MAX_DOCUMENT = 4 << 20; // characters; etcd stores objects of up to 1.5 MiB

    /** Matches what SnakeYAML quotes from the text in a problem. The group is the words before that. */
    private static final Pattern QUOTED_TEXT = Pattern.compile(
            "(tag handle|character|undefined alias|tag is not allowed|hexadecimal numbers|indicators).*",
            Pattern.DOTALL);

    /** Receives one document at a time, on the parsing thread. */
    @FunctionalInterface
    public interface Handler<T> {
        void accept(T document) throws IOException;
    }

    private YamlDocuments() {}

    /**
     * Passes the root of each document to the handler. The nodes have no cycles, and retain their positions.
     *
     * @param yaml the caller closes it
     * @param budget is charged for a document until the handler returns; the handler must charge what it retains
     * @throws YamlException if the text is malformed; the message does not quote the text
     * @throws IOException if the budget is exhausted, or the handler fails
     */
    public static void forEach(Reader yaml, MemoryBudget budget, Handler<Node> handler) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_DOCUMENT);
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE); // the budget limits them
        options.setMergeOnCompose(true);
        try (MeteredParser parser = new MeteredParser(yaml, options, budget)) {
            Composer composer = new Composer(parser, new Resolver(), options);
            while (composer.checkNode()) {
                handler.accept(composer.getNode());
                parser.endDocument();
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (MarkedYAMLException e) { // omit the cause: it quotes the text, which may contain secrets
            int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine();
            throw new YamlException(
                    line, "invalid YAML: " + QUOTED_TEXT.matcher(e.getProblem()).replaceFirst("$1"));
        } catch (YAMLException e) {
            throw new YamlException(0, "invalid YAML: " + e.getMessage());
        } catch (NumberFormatException e) { // SnakeYAML does not wrap it, and its message quotes the text
            throw new YamlException(0, "invalid YAML: an escape sequence is out of range");
        }
    }
}
