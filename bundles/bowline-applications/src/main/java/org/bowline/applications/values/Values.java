package org.bowline.applications.values;

import java.io.IOException;
import java.io.StringReader;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.Difference;
import org.bowline.base.application.Manifests;
import org.bowline.base.json.Json;
import org.bowline.base.net.UrlPasswords;
import org.bowline.base.yaml.YamlException;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The values that a user has set for a release, and the knowledge of which of them are secret. Immutable.
 *
 * <p>A value is secret if the chart's schema marks it, or if its name or its text looks like a credential, because most
 * charts have no schema.
 */
public final class Values {
    public static final Values NONE = new Values(Json.MAPPER.createObjectNode(), Set.of());

    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i)(?!existing|use(?!r)|create|automount|.*pull).*(passw(or)?d|pass|passphrase|pwd|secret|token|credential|cookie|(api|access|secret|private|licen[sc]e|encryption|signing)[_.-]?key|^key|tls\\.key)s?");

    private static final Set<String> SELECTORS = Set.of(
            "tolerations",
            "matchExpressions",
            "matchFields",
            "nodeAffinityPreset",
            "secretKeyRef",
            "configMapKeyRef",
            "items");
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    private static final int GENERATED_LENGTH = 32; // about 190 bits
    private static final int MAX_DEPTH = 64; // the methods here are recursive, and a thread's stack can be 256 KiB
    private static final int MAX_SHOWN = 200; // characters of a value in a plan
    private static final int NODE_COST = 600; // bytes of heap for a value in the copies of the tree that a task makes
    private static final int CHARACTER_COST = 8; // bytes of heap for a character of a value or of its JSON pointer

    private final ObjectNode tree;
    private final Set<String> declared;

    /** @param declared JSON pointers to the values that a schema marks as secret */
    public Values(ObjectNode tree, Set<String> declared) {
        this.tree = tree.deepCopy();
        this.declared = Set.copyOf(declared);
    }

    /**
     * Parses YAML or JSON.
     *
     * @param budget is charged for the result, and for the copies that this class makes of it
     * @throws RefusedException {@code application-values-invalid}, or if the budget is exhausted
     */
    public static ObjectNode parse(String yaml, MemoryBudget budget) throws RefusedException {
        List<ObjectNode> documents = new ArrayList<>();
        try {
            Manifests.forEachDocument(new StringReader(yaml), budget, document -> {
                if (!documents.isEmpty() || !(document instanceof ObjectNode mapping)) {
                    throw invalid("The values must be a single YAML mapping");
                }
                checkDepth(mapping);
                charge(mapping, 0, budget);
                documents.add(mapping);
            });
        } catch (RefusedException e) {
            throw e;
        } catch (YamlException | IOException e) {
            throw invalid("The values cannot be parsed: " + e.getMessage());
        }
        return documents.isEmpty() ? Json.MAPPER.createObjectNode() : documents.get(0);
    }

    /**
     * Checks values that do not come from {@link #parse}, before they are passed to the constructor.
     *
     * @throws RefusedException {@code application-values-invalid} if they have too many levels of mappings and lists
     */
    public static void checkDepth(JsonNode tree) throws RefusedException {
        List<JsonNode> level = List.of(tree);
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            level = level.stream()
                    .flatMap(JsonNode::valueStream)
                    .filter(JsonNode::isContainer)
                    .toList();
        }
        if (!level.isEmpty()) {
            throw tooDeep();
        }
    }

    /** Includes the JSON pointers, because a long key is repeated in the pointer of every value below it. */
    private static void charge(JsonNode node, long pointerLength, MemoryBudget budget) throws RefusedException {
        budget.charge(
                NODE_COST + CHARACTER_COST * (pointerLength + node.asString("").length()));
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            charge(field.getValue(), pointerLength + 1 + field.getKey().length(), budget);
        }
        if (node.isArray()) {
            for (JsonNode item : node) {
                charge(item, pointerLength + "/0".length(), budget);
            }
        }
    }

    /** Returns whether a key suggests that its value is a credential. */
    public static boolean isSecretName(String key) {
        return SECRET_NAME.matcher(key).matches();
    }

    /** Returns whether one of the keys in a JSON pointer suggests a credential. A selector's own keys do not count. */
    static boolean hasSecretName(String pointer) {
        boolean secret = false;
        boolean inSelector = false;
        for (String key : pointer.split("/", -1)) {
            if (SELECTORS.contains(key)) {
                inSelector = true;
                secret = false;
            } else if (isSecretName(key) && !(inSelector && key.equals("key"))) {
                secret = true;
            }
        }
        return secret;
    }

    /** Returns a copy that also treats the given values as secret. */
    public Values declaring(Collection<String> secrets) {
        return new Values(
                tree, Stream.concat(declared.stream(), secrets.stream()).collect(Collectors.toSet()));
    }

    /** Applies a user's input; see {@link DeployRequest}. */
    public Values with(ObjectNode input, boolean replace) throws RefusedException {
        ObjectNode next = replace ? input.deepCopy() : merge(tree.deepCopy(), input.deepCopy());
        new MaskedInput(tree, masked()).unmask(next, "");
        for (String secret : replace ? secrets().keySet() : Set.<String>of()) {
            if (next.at(secret).isMissingNode() && !secret.matches(".*/\\d+(/.*)?")) { // list items may have moved
                put(next, secret, tree.at(secret));
            }
        }
        return new Values(next, declared);
    }

    private static ObjectNode merge(ObjectNode target, ObjectNode patch) {
        patch.forEachEntry((key, value) -> {
            if (value.isNull() && target.has(key)) {
                target.remove(key);
            } else if (value instanceof ObjectNode nested && target.get(key) instanceof ObjectNode existing) {
                merge(existing, nested);
            } else {
                target.set(key, value); // Helm uses a null to remove one of the chart's defaults
            }
        });
        return target;
    }

    /** Returns whether the value at a JSON pointer is set and not empty. */
    public boolean has(String pointer) {
        return !tree.at(pointer).asString("").isEmpty();
    }

    /** Returns a copy with a random password at each JSON pointer. */
    public Values generating(Collection<String> pointers) throws RefusedException {
        ObjectNode next = tree.deepCopy();
        SecureRandom random = new SecureRandom();
        for (String pointer : pointers) {
            if (!pointer.matches("(?:/[^/]++)++") || !isSecret(pointer, StringNode.valueOf("generated"))) {
                throw invalid("Only a secret value can be generated, and " + path(pointer) + " is not one");
            }
            StringBuilder password = new StringBuilder();
            random.ints(GENERATED_LENGTH, 0, ALPHABET.length()).forEach(at -> password.append(ALPHABET.charAt(at)));
            put(next, pointer, StringNode.valueOf(password.toString()));
        }
        return new Values(next, declared);
    }

    /** Returns the text of each secret value, by JSON pointer. */
    public Map<String, String> secrets() {
        Map<String, String> secrets = new TreeMap<>();
        leaves(tree).forEach((pointer, value) -> {
            if ((value.isString() || value.isNumber()) && !value.asString("").isEmpty() && isSecret(pointer, value)) {
                secrets.put(pointer, value.asString(""));
            }
        });
        return secrets;
    }

    private boolean isSecret(String pointer, JsonNode value) {
        boolean variable = pointer.endsWith("/value") // an environment variable
                && isSecretName(tree.at(pointer.replaceFirst("value$", "name")).asString(""));
        return variable
                || declared.stream().anyMatch(secret -> (pointer + "/").startsWith(secret + "/"))
                || hasSecretName(pointer)
                || value.asString("").contains("PRIVATE KEY-----")
                || UrlPasswords.mayBeIn(value.asString(""));
    }

    /** Returns a copy of the values, including the secrets. */
    public ObjectNode unmasked() {
        return tree.deepCopy();
    }

    /** Returns JSON pointers to the strings that are secret, or would be if they were not empty or null. */
    public List<String> secretPointers() {
        return leaves(tree).entrySet().stream()
                .filter(leaf -> leaf.getValue().isString() || leaf.getValue().isNull())
                .filter(leaf -> isSecret(leaf.getKey(), leaf.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the values with {@link Settings#MASK} in place of each secret. */
    public ObjectNode masked() {
        ObjectNode masked = tree.deepCopy();
        secrets().keySet().forEach(pointer -> {
            JsonPointer path = JsonPointer.compile(pointer);
            set(masked.at(path.head()), path.last(), StringNode.valueOf(Settings.MASK));
        });
        return masked;
    }

    /** Like {@link #masked}, but without the values at these JSON pointers, and the mappings that they leave empty. */
    public ObjectNode maskedWithout(Collection<String> pointers) {
        ObjectNode masked = masked();
        for (String pointer : pointers) {
            JsonPointer path = JsonPointer.compile(pointer);
            while (!path.matches() && masked.at(path.head()) instanceof ObjectNode parent) {
                boolean removed = parent.remove(path.last().getMatchingProperty()) != null;
                path = removed && parent.isEmpty() ? path.head() : JsonPointer.empty();
            }
        }
        return masked;
    }

    /** Returns the JSON text of each value by JSON pointer, or {@link Settings#MASK} for a secret. */
    public Map<String, String> maskedLeaves() {
        Map<String, String> texts = new TreeMap<>();
        leaves(tree).forEach((pointer, value) -> texts.put(pointer, canonical(value)));
        secrets().keySet().forEach(pointer -> texts.put(pointer, Settings.MASK));
        return texts;
    }

    /** Returns JSON pointers to the masks in a user's input that {@link #with} cannot replace with a current value. */
    public List<String> missingSecrets(ObjectNode input) {
        List<String> masks = leaves(input).entrySet().stream()
                .filter(leaf -> leaf.getValue().asString("").equals(Settings.MASK))
                .map(Map.Entry::getKey)
                .toList();
        List<String> unset = masks.stream().filter(pointer -> !has(pointer)).toList();
        try {
            with(input, true);
            return List.of();
        } catch (RefusedException e) { // if all masks have a value, a list has changed too much to match its items
            return unset.isEmpty() ? masks : unset;
        }
    }

    /** Like {@link #masked}, but as YAML. */
    public String maskedYaml() {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        return tree.isEmpty() ? "" : new Yaml(options).dump(Json.MAPPER.convertValue(masked(), Map.class));
    }

    /** Returns the values that differ in the other set, with secrets masked. */
    public List<Difference> changesTo(Values other) {
        Map<String, JsonNode> before = leaves(tree);
        Map<String, JsonNode> after = leaves(other.tree);
        Set<String> secrets = new HashSet<>(declaring(other.declared).secrets().keySet());
        secrets.addAll(other.declaring(declared).secrets().keySet());
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .filter(pointer -> !canonical(before.get(pointer)).equals(canonical(after.get(pointer))))
                .map(pointer -> new Difference(
                        path(pointer),
                        shown(before.get(pointer), secrets.contains(pointer)),
                        shown(after.get(pointer), secrets.contains(pointer))))
                .toList();
    }

    /** Helm stores 1.0 as 1. A missing value yields an empty text. */
    private static String canonical(@Nullable JsonNode value) {
        if (value == null) {
            return "";
        }
        boolean whole = value.canConvertToExactIntegral() && value.canConvertToLong();
        return whole ? String.valueOf(value.asLong(0)) : value.toString();
    }

    private static String shown(@Nullable JsonNode value, boolean secret) {
        if (value == null) {
            return "";
        }
        return secret ? Settings.MASK : DisplayName.sanitise(value.toString(), MAX_SHOWN);
    }

    /** Converts a JSON pointer to Helm's notation, such as {@code database.password}. */
    public static String path(String pointer) {
        return pointer.replaceFirst("^/", "")
                .replace('/', '.')
                .replace("~1", "/")
                .replace("~0", "~");
    }

    static String child(String pointer, String key) {
        return pointer + "/" + key.replace("~", "~0").replace("/", "~1");
    }

    private static Map<String, JsonNode> leaves(JsonNode root) {
        Map<String, JsonNode> leaves = new LinkedHashMap<>();
        root.forEachEntry((key, value) -> collect(child("", key), value, leaves));
        return leaves;
    }

    private static void collect(String pointer, JsonNode node, Map<String, JsonNode> leaves) {
        if (node.isObject()) {
            node.forEachEntry((key, value) -> collect(child(pointer, key), value, leaves));
        } else if (node.isArray() && !node.isEmpty()) {
            for (int index = 0; index < node.size(); index++) {
                collect(pointer + "/" + index, node.get(index), leaves);
            }
        } else {
            leaves.put(pointer, node);
        }
    }

    /** Sets a value, and creates the mappings that lead to it. */
    public static void put(ObjectNode root, String pointer, JsonNode value) throws RefusedException {
        if (pointer.chars().filter(character -> character == '/').count() > MAX_DEPTH) {
            throw tooDeep();
        }
        JsonNode parent = root;
        JsonPointer rest = JsonPointer.compile(pointer);
        for (; !rest.tail().matches(); rest = rest.tail()) {
            if (parent instanceof ObjectNode mapping && !mapping.hasNonNull(rest.getMatchingProperty())) {
                mapping.putObject(rest.getMatchingProperty());
            }
            parent = parent.isArray() ? parent.path(rest.getMatchingIndex()) : parent.path(rest.getMatchingProperty());
        }
        if (!parent.isObject() && !parent.has(rest.getMatchingIndex())) {
            throw invalid(path(pointer) + " cannot be set, because its parent is not a mapping");
        }
        set(parent, rest, value);
    }

    private static void set(JsonNode parent, JsonPointer last, JsonNode value) {
        if (parent instanceof ArrayNode list) {
            list.set(last.getMatchingIndex(), value);
        } else {
            ((ObjectNode) parent).set(last.getMatchingProperty(), value);
        }
    }

    private static RefusedException tooDeep() {
        return invalid("The values are nested more than " + MAX_DEPTH + " levels deep");
    }

    private static RefusedException invalid(String detail) {
        return new RefusedException(ApplicationRefusals.VALUES_INVALID, detail);
    }
}
