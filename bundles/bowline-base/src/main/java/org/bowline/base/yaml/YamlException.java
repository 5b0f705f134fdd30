package org.bowline.base.yaml;

import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** An error in a YAML document. The message starts with the line number, and the caller adds the file name. */
public final class YamlException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** @param line the zero-based line number */
    public YamlException(long line, String problem) {
        super("line " + (line + 1) + ": " + problem);
    }

    public YamlException(Node node, String problem) {
        this(node.getStartMark().getLine(), problem);
    }

    /** @param offset the position of the error within the scalar, which may span several lines */
    public static YamlException at(ScalarNode text, int offset, String problem) {
        long within = text.getScalarStyle() == ScalarStyle.LITERAL ? 1 + lineAt(text.getValue(), offset) : 0;
        return new YamlException(text.getStartMark().getLine() + within, problem);
    }

    static long lineAt(CharSequence text, int offset) {
        return text.chars().limit(offset).filter(c -> c == '\n').count();
    }
}
