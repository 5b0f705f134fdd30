package org.bowline.site.file;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.settings.Settings;
import org.bowline.base.net.UrlPasswords;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A site file whose variables have not been replaced yet. A string refers to a variable as <code>${name}</code>, and
 * <code>$${</code> stands for <code>${</code>. A string that is only a reference gets the variable's type. Immutable.
 */
public final class SiteTemplate {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$\\{|\\$\\{([^}]{0,100})}");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z]\\w{0,63}");
    private static final Pattern SETTING = Pattern.compile("/settings/[^/]+/[^/]+");

    private final JsonNode body;
    private final Map<String, Variable> variables = new LinkedHashMap<>();
    private final Map<String, String> secretsByPointer = new TreeMap<>();

    /** @throws SiteFileException if a variable is invalid, undefined, unused, or a secret in the wrong place */
    public SiteTemplate(JsonNode file) {
        if (!(file instanceof ObjectNode mapping)) {
            throw new SiteFileException("", "the file must be a mapping");
        }
        body = mapping.deepCopy().without("variables");
        file.path("variables").forEachEntry((name, entry) -> {
            if (!NAME.matcher(name).matches()) {
                throw new SiteFileException(
                        Pointers.child("/variables", name), "a variable's name consists of letters, digits and _");
            }
            variables.put(name, Variable.read(name, entry));
        });
        Set<String> unused = new LinkedHashSet<>(variables.keySet());
        Pointers.mapTexts(body, (pointer, text) -> {
            unused.removeAll(checkReferences(pointer, text));
            return StringNode.valueOf(text);
        });
        if (!unused.isEmpty()) {
            throw new SiteFileException("/variables/" + unused.iterator().next(), "nothing uses this variable");
        }
    }

    /** Returns the names of the variables that a string refers to. */
    private List<String> checkReferences(String pointer, String text) {
        List<String> names = references(text);
        for (String name : names) {
            Variable variable = variables.get(name);
            if (variable == null) {
                throw new SiteFileException(
                        pointer,
                        "the variable %s is not defined. To write the text ${ itself, use $${"
                                .formatted(DisplayName.sanitise(name, 64)));
            }
            if (variable.isSecret()) {
                boolean acceptsSecret = Pointers.isApplicationValue(pointer)
                        || SETTING.matcher(pointer).matches();
                if (!text.equals(reference(name)) || !acceptsSecret) {
                    throw new SiteFileException(
                            pointer,
                            "the secret " + name + " can only be a whole value of an application or a setting");
                }
                secretsByPointer.put(pointer, name);
            }
        }
        return names;
    }

    /** Returns the text that refers to a variable. */
    public static String reference(String variable) {
        return "${" + variable + "}";
    }

    /** Returns the form in which a site file has to contain a literal text. */
    public static String escape(String text) {
        return text.replace("${", "$${");
    }

    /** Returns the variables in the order of the file. */
    public List<Variable> variables() {
        return List.copyOf(variables.values());
    }

    /** Returns the names of the variables that the file uses at or below a JSON pointer, in the order of their use. */
    public List<String> variablesAt(String pointer) {
        Set<String> names = new LinkedHashSet<>();
        Pointers.mapTexts(body.at(pointer), (_, text) -> {
            names.addAll(references(text));
            return StringNode.valueOf(text);
        });
        return List.copyOf(names);
    }

    /**
     * Replaces the variables.
     *
     * @param values valid values by name. A missing secret becomes {@link Settings#MASK}, and any other missing
     *     variable gets its {@linkplain Variable#sample sample}
     * @throws SiteFileException if the result is invalid
     */
    public SiteDefinition resolve(Map<String, String> values) {
        return new DefinitionReader(secretsByPointer).read(Pointers.mapTexts(body, (pointer, text) -> {
            JsonNode value = substitute(text, values);
            requireNoPassword(pointer, text, value.asString(""));
            return value;
        }));
    }

    /**
     * Pack has its own rules for the passwords that an application's values contain literally. Elsewhere, the written
     * text counts too, because a variable in the place of a password can be empty until a site gives it a value.
     */
    private void requireNoPassword(String pointer, String written, String resolved) {
        List<String> inFile = UrlPasswords.find(written.replace("$${", "${"));
        List<String> atSite = UrlPasswords.find(resolved);
        boolean isSafe = Pointers.isApplicationValue(pointer)
                ? inFile.containsAll(atSite)
                : inFile.isEmpty() && atSite.isEmpty();
        if (!isSafe && !secretsByPointer.containsKey(pointer)) {
            throw new SiteFileException(pointer, "the site would show the password in this URL");
        }
    }

    /**
     * Returns the file as far as it is known before a site has given any value. A variable is replaced with its
     * default, or else with its example. A text that needs any other variable, or an empty one, is left as it is.
     */
    public JsonNode preview() {
        Map<String, String> known = new TreeMap<>();
        for (Variable variable : variables.values()) {
            variable.defaultValue()
                    .filter(value -> !value.isEmpty())
                    .or(variable::example)
                    .filter(value -> !value.isEmpty() && !variable.isSecret())
                    .ifPresent(value -> known.put(variable.name(), value));
        }
        return Pointers.mapTexts(
                body,
                (pointer, text) -> known.keySet().containsAll(references(text))
                        ? substitute(text, known)
                        : StringNode.valueOf(text));
    }

    private static List<String> references(String text) {
        return REFERENCE
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .filter(Objects::nonNull)
                .toList();
    }

    private JsonNode substitute(String text, Map<String, String> values) {
        Matcher references = REFERENCE.matcher(text);
        if (references.matches() && references.group(1) != null) {
            Variable variable = variable(references.group(1));
            return variable.toJson(valueOf(variable, values));
        }
        return StringNode.valueOf(references.replaceAll(match ->
                Matcher.quoteReplacement(match.group(1) == null ? "${" : valueOf(variable(match.group(1)), values))));
    }

    private Variable variable(String name) {
        return Objects.requireNonNull(variables.get(name));
    }

    private static String valueOf(Variable variable, Map<String, String> values) {
        return values.getOrDefault(variable.name(), variable.isSecret() ? Settings.MASK : variable.sample());
    }
}
