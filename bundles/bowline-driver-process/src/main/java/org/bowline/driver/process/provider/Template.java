package org.bowline.driver.process.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.yaml.YamlException;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Text with variables in it, such as {@code http://${node.host}:2380}. Two dollars before a brace mean one that means
 * nothing here.
 */
public final class Template {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{([^{}\\s]*)(}?)");

    private final List<String> pieces; // text, and between each two texts the name of a variable

    private Template(List<String> pieces) {
        this.pieces = List.copyOf(pieces);
    }

    /**
     * Reads a text.
     *
     * @param known names of the variables that mean something there
     * @throws YamlException at another one
     */
    static Template of(ScalarNode node, Set<String> known) {
        String text = node.getValue();
        List<String> pieces = new ArrayList<>();
        StringBuilder plain = new StringBuilder();
        Matcher found = VARIABLE.matcher(text);
        int at = 0;
        while (found.find()) {
            plain.append(text, at, found.start());
            at = found.end();
            String name = found.group(1);
            if (name == null) {
                plain.append("${");
                continue;
            }
            if (found.group(2).isEmpty() || !known.contains(name)) {
                throw YamlException.at(node, found.start(), wrong(name, found.group(2), known));
            }
            pieces.add(plain.toString());
            pieces.add(name);
            plain.setLength(0);
        }
        pieces.add(plain.append(text.substring(at)).toString());
        return new Template(pieces);
    }

    private static String wrong(String name, String end, Set<String> known) {
        return end.isEmpty()
                ? "${" + name + " has no end"
                : "no variable "
                        + name
                        + " here; there are "
                        + String.join(", ", new TreeSet<>(known))
                        + ". $${ means a ${ that is none of them";
    }

    /** The names of its variables. */
    Set<String> variables() {
        Set<String> names = new TreeSet<>();
        for (int i = 1; i < pieces.size(); i += 2) {
            names.add(pieces.get(i));
        }
        return names;
    }

    /** The text with each variable replaced. */
    String fill(UnaryOperator<String> values) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) {
            text.append(i % 2 == 0 ? pieces.get(i) : values.apply(pieces.get(i)));
        }
        return text.toString();
    }

    /** A line for a shell, which finds the values in its environment: they are never parsed. */
    String shellLine() {
        return fill(name -> "${" + environmentName(name) + "}");
    }

    static String environmentName(String variable) {
        return "BOWLINE_" + variable.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }
}
