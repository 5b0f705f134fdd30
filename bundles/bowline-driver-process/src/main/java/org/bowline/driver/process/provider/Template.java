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
 * A string that contains variables, such as {@code http://${node.host}:2380}. A dollar sign that precedes a brace can
 * be escaped by doubling it.
 */
public final class Template {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{([^{}\\s]*)(}?)");

    private final List<String> pieces; // alternates between literal text and variable names

    private Template(List<String> pieces) {
        this.pieces = List.copyOf(pieces);
    }

    /**
     * Parses a template.
     *
     * @param known the names of the variables that are allowed
     * @throws YamlException if the template uses any other variable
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
                throw YamlException.at(node, found.start(), errorMessage(name, found.group(2), known));
            }
            pieces.add(plain.toString());
            pieces.add(name);
            plain.setLength(0);
        }
        pieces.add(plain.append(text.substring(at)).toString());
        return new Template(pieces);
    }

    private static String errorMessage(String name, String end, Set<String> known) {
        return end.isEmpty()
                ? "${" + name + " has no closing brace"
                : "unknown variable "
                        + name
                        + "; available variables: "
                        + String.join(", ", new TreeSet<>(known))
                        + ". Write $${ for a literal ${";
    }

    /** Returns the names of the variables that the template uses. */
    Set<String> variables() {
        Set<String> names = new TreeSet<>();
        for (int i = 1; i < pieces.size(); i += 2) {
            names.add(pieces.get(i));
        }
        return names;
    }

    /** Returns the text with each variable replaced by its value. */
    String fill(UnaryOperator<String> values) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) {
            text.append(i % 2 == 0 ? pieces.get(i) : values.apply(pieces.get(i)));
        }
        return text.toString();
    }

    /**
     * Returns a shell command line that reads the values from environment variables, so that the shell never parses
     * them as code.
     */
    String shellLine() {
        return fill(name -> "${" + environmentName(name) + "}");
    }

    static String environmentName(String variable) {
        return "BOWLINE_" + variable.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }
}
