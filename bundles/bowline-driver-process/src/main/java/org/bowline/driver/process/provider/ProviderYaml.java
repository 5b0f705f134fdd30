package org.bowline.driver.process.provider;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.NodeRole;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Reads a provider.yaml. The first mistake is told with its line. */
final class ProviderYaml {
    /** Bytes that it may have. */
    static final int LONGEST = 256 << 10;

    private static final int MAX_EVENTS = 5000; // of the YAML parser; the largest example has a few hundred
    private static final int MAX_EXPANDED = 1 << 20; // characters, with aliases replaced by their values
    private static final int MAX_LIST_TEXT = 1024; // characters; a list repeats them for each node

    static final Pattern VERSION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.+_-]{0,31}");

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");

    /** Not what else is a variable, in a shell's line too, where the agent marks its processes. */
    private static final Pattern LIST = Pattern.compile("(?!(first|files|data|java|registry|process)$)[a-z]{1,32}");

    private static final String EVERY_NODE = "every-node";
    private static final Pattern ROLE = Pattern.compile(EVERY_NODE + "|control-plane|worker");

    private ProviderYaml() {}

    /**
     * Reads one.
     *
     * @throws RefusedException {@code PROVIDER_INVALID}
     */
    static Provider parse(byte[] bytes) throws RefusedException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(0);
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            Yaml yaml = new Yaml(new SafeConstructor(options));
            requireSmall(yaml.parse(new StringReader(text)));
            Node root = yaml.compose(new StringReader(text));
            if (root == null) {
                throw ProviderStore.invalid("The archive has an empty provider.yaml");
            }
            return provider(new YamlSection("provider.yaml", root));
        } catch (CharacterCodingException e) {
            throw ProviderStore.invalid("The archive has a provider.yaml that is not UTF-8");
        } catch (YamlFault e) {
            throw ProviderStore.invalid(e.getMessage());
        } catch (YAMLException e) {
            throw ProviderStore.invalid(notYaml(e));
        }
    }

    /** Checks the size before any of the document is kept in memory. */
    private static void requireSmall(Iterable<Event> events) {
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
            if (++count > MAX_EVENTS) {
                throw YamlFault.at(event.getStartMark(), "more than " + MAX_EVENTS + " keys and values");
            }
            if (characters > MAX_EXPANDED) {
                throw YamlFault.at(event.getStartMark(), "more than 1 MiB after expanding aliases");
            }
        }
    }

    private static String notYaml(YAMLException e) {
        if (!(e instanceof MarkedYAMLException marked) || marked.getProblemMark() == null) {
            return "The archive has a provider.yaml that is not YAML: " + e.getMessage();
        }
        String hint = // the most frequent mistake
                marked.getProblem().endsWith("got {")
                        ? "; within [ ] and { }, a text with ${ in it has to be quoted"
                        : "";
        return YamlFault.at(marked.getProblemMark(), "not YAML: " + marked.getProblem() + hint)
                .getMessage();
    }

    private static Provider provider(YamlSection top) {
        String name = top.text("name", NAME, "lower-case letters, digits, -");
        String version = top.text("version", VERSION, "such as 1.0.2");
        top.text("description"); // for readers of the file
        Map<String, NodeList> lists = new HashMap<>();
        top.section("lists")
                .ifPresent(section ->
                        section.all(LIST).forEach((key, list) -> lists.put(key, list(new YamlSection(key, list)))));
        return top.end(
                new Provider(name, version, UpgradeRule.read(top), Needs.read(top), lists, roles(top, lists.keySet())));
    }

    private static Map<NodeRole, RoleCommands> roles(YamlSection top, Set<String> lists) {
        Map<NodeRole, RoleCommands> roles = new EnumMap<>(NodeRole.class);
        Optional<RoleCommands> every = top.section(EVERY_NODE).map(section -> RoleYaml.read(section, lists));
        for (NodeRole role : NodeRole.values()) {
            Optional<YamlSection> own = top.section(role.word());
            if (own.isPresent() && every.isPresent()) {
                throw own.get().fault(EVERY_NODE + " says it already");
            }
            own.map(section -> RoleYaml.read(section, lists))
                    .or(() -> every)
                    .ifPresent(commands -> roles.put(role, commands));
        }
        if (roles.isEmpty()) {
            top.require(EVERY_NODE);
        }
        return roles;
    }

    private static NodeList list(YamlSection section) {
        Set<String> variables = NodeProperty.variables(NodeList.ONE).collect(Collectors.toCollection(TreeSet::new));
        ScalarNode text = YamlSection.scalar("each", section.require("each"));
        String between = section.text("between").orElse(",");
        if (text.getValue().length() + between.length() > MAX_LIST_TEXT) {
            throw section.fault("each and between have more than " + MAX_LIST_TEXT + " characters");
        }
        Template each = Template.of(text, variables);
        String of = section.text("of", ROLE, "one of " + ROLE);
        Set<NodeRole> roles = new TreeSet<>(Set.of(NodeRole.values()));
        roles.removeIf(role -> !of.equals(EVERY_NODE) && !of.equals(role.word()));
        return section.end(new NodeList(roles, each, between));
    }
}
