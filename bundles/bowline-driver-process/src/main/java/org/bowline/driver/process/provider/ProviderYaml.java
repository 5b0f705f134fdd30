package org.bowline.driver.process.provider;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.NodeRole;
import org.bowline.base.yaml.YamlException;
import org.bowline.base.yaml.YamlParser;
import org.bowline.base.yaml.YamlSection;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Parses a provider.yaml and reports the first error with its line number. */
final class ProviderYaml {
    /** The maximum file size in bytes. */
    static final int MAX_BYTES = 256 << 10;

    private static final int MAX_LIST_TEXT = 1024; // characters; the text is repeated for each node in a list

    static final Pattern VERSION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.+_-]{0,31}");

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");

    /** Valid list names. They must not clash with built-in variables or with the {@code BOWLINE_PROCESS} marker. */
    private static final Pattern LIST = Pattern.compile("(?!(first|files|data|java|process)$)[a-z]{1,32}");

    private static final String EVERY_NODE = "every-node";
    private static final Pattern ROLE = Pattern.compile(EVERY_NODE + "|control-plane|worker");

    private static final int TEMPLATE_COST = 100; // bytes of heap per byte of a file that consists of variables

    private ProviderYaml() {}

    /**
     * Parses and validates the file.
     *
     * @throws RefusedException {@code PROVIDER_INVALID}, or a refusal of the {@link MemoryBudget}
     */
    static Provider parse(byte[] bytes) throws RefusedException {
        try (MemoryBudget budget = MemoryBudget.open("The provider")) {
            budget.charge((long) TEMPLATE_COST * bytes.length);
            Node root = YamlParser.parse(bytes, budget)
                    .orElseThrow(() -> ProviderStore.invalid("The archive has an empty provider.yaml"));
            return provider(new YamlSection("provider.yaml", root));
        } catch (YamlException e) {
            throw ProviderStore.invalid("provider.yaml " + e.getMessage());
        }
    }

    private static Provider provider(YamlSection top) {
        String name = top.text("name", NAME, "lower-case letters, digits and hyphens");
        String version = top.text("version", VERSION, "a version such as 1.0.2");
        top.text("description"); // allowed as documentation, but not used
        Map<String, NodeList> lists = new HashMap<>();
        top.section("lists")
                .ifPresent(section ->
                        section.all(LIST).forEach((key, list) -> lists.put(key, list(new YamlSection(key, list)))));
        return top.requireNoUnknownKeys(
                new Provider(name, version, UpgradeRule.read(top), Needs.read(top), lists, roles(top, lists.keySet())));
    }

    private static Map<NodeRole, RoleCommands> roles(YamlSection top, Set<String> lists) {
        Map<NodeRole, RoleCommands> roles = new EnumMap<>(NodeRole.class);
        Optional<RoleCommands> every = top.section(EVERY_NODE).map(section -> RoleYaml.read(section, lists));
        for (NodeRole role : NodeRole.values()) {
            Optional<YamlSection> own = top.section(role.label());
            if (own.isPresent() && every.isPresent()) {
                throw own.get().error("cannot be combined with " + EVERY_NODE);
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
            throw section.error("'each' and 'between' together exceed " + MAX_LIST_TEXT + " characters");
        }
        Template each = Template.of(text, variables);
        String of = section.text("of", ROLE, "one of " + ROLE);
        Set<NodeRole> roles = new TreeSet<>(Set.of(NodeRole.values()));
        roles.removeIf(role -> !of.equals(EVERY_NODE) && !of.equals(role.label()));
        return section.requireNoUnknownKeys(new NodeList(roles, each, between));
    }
}
