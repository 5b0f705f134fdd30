package org.bowline.driver.process.provider;

import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A mistake in a provider.yaml; {@link ProviderYaml#parse} makes a refusal of it. */
final class YamlFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private YamlFault(int line, String wrong) {
        super("provider.yaml line " + line + ": " + wrong);
    }

    static YamlFault at(Mark mark, String wrong) {
        return new YamlFault(mark.getLine() + 1, wrong);
    }

    static YamlFault at(Node node, String wrong) {
        return at(node.getStartMark(), wrong);
    }

    /** @param offset within the text, which may have lines of its own */
    static YamlFault at(ScalarNode text, int offset, String wrong) {
        int line = text.getStartMark().getLine() + 1;
        if (text.getScalarStyle() == ScalarStyle.LITERAL) {
            String before = text.getValue().substring(0, offset);
            line += 1 + (int) before.chars().filter(c -> c == '\n').count();
        }
        return new YamlFault(line, wrong);
    }
}
