package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.archive.TarReader;
import org.bowline.base.supervisor.ProcessSpec.Stop;
import org.bowline.base.yaml.YamlException;
import org.bowline.base.yaml.YamlSection;
import org.bowline.driver.process.provider.RoleCommands.Health;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Parses the section of a provider.yaml that describes one role. */
final class RoleYaml {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(5);
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(10);
    private static final Stop STOP = new Stop("TERM", Duration.ofSeconds(10), false);
    private static final Pattern DURATION = Pattern.compile("(\\d{1,4})(s|m)");
    private static final Pattern SIGNAL = Pattern.compile("TERM|INT|QUIT|HUP|USR1|USR2");
    private static final Pattern FACT = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    private static final int MAX_FACTS = 4;

    /** Valid environment variable names. {@code BOWLINE_PROCESS} is reserved: the agent uses it to find processes. */
    private static final Pattern VARIABLE = Pattern.compile("(?!BOWLINE_PROCESS$)[A-Za-z_][A-Za-z0-9_]{0,127}");

    private final YamlSection role;
    private final Set<String> variables;
    private final Map<String, Template> environment;

    private RoleYaml(YamlSection role, Set<String> variables) {
        this.role = role;
        this.variables = variables;
        this.environment = templates(role, "env", VARIABLE, variables);
    }

    /** @param lists the names of the node lists, which can also be used as variables */
    static RoleCommands read(YamlSection role, Set<String> lists) {
        RoleYaml yaml = new RoleYaml(role, TemplateVariables.names(false, lists));
        Set<String> withPeer = TemplateVariables.names(true, lists);
        return role.requireNoUnknownKeys(new RoleCommands(
                templates(role, "files", TarReader.PATH, yaml.variables),
                yaml.command("backup", yaml.variables, HOUR),
                yaml.command("prepare", yaml.variables, HOUR),
                yaml.start(),
                yaml.health(),
                yaml.stop(),
                yaml.command("admit", withPeer, MINUTE),
                yaml.command("expel", withPeer, MINUTE),
                yaml.facts(),
                yaml.credentials(),
                Needs.read(role)));
    }

    private CommandTemplate start() {
        role.require("start");
        YamlSection section = role.section("start", "run").orElseThrow();
        return section.requireNoUnknownKeys(command(section, variables, Duration.ZERO, Duration.ZERO));
    }

    private Optional<Health> health() {
        return role.section("health", "run")
                .map(section -> section.requireNoUnknownKeys(new Health(
                        command(section, variables, HEALTH_TIMEOUT, MINUTE),
                        duration(section, "every", HEALTH_INTERVAL, HOUR),
                        duration(section, "patience", Duration.ZERO, HOUR))));
    }

    private Stop stop() {
        return role.section("stop").map(RoleYaml::stop).orElse(STOP);
    }

    private static Stop stop(YamlSection section) {
        boolean named = section.find("signal").isPresent();
        return section.requireNoUnknownKeys(new Stop(
                named ? section.text("signal", SIGNAL, "one of " + SIGNAL) : STOP.signal(),
                duration(section, "within", STOP.within(), Stop.MAX_TIMEOUT),
                false));
    }

    /** Facts must not contain the secret, because they are visible to everyone who can view the cluster. */
    private Map<String, Template> facts() {
        Set<String> publicVariables = new TreeSet<>(variables);
        publicVariables.remove(TemplateVariables.SECRET);
        Map<String, Template> facts = templates(role, "facts", FACT, publicVariables);
        if (facts.size() > MAX_FACTS) {
            throw role.error("facts", "at most " + MAX_FACTS + " are allowed");
        }
        return facts;
    }

    private Map<String, String> credentials() {
        Map<String, String> files = new HashMap<>();
        role.section("credentials").ifPresent(section -> {
            for (String name : section.all(FACT).keySet()) {
                files.put(name, section.text(name, TarReader.PATH, "a file under ${data}, such as etc/admin.conf"));
            }
        });
        return files;
    }

    private static Map<String, Template> templates(
            YamlSection section, String key, Pattern names, Set<String> variables) {
        Map<String, Template> templates = new HashMap<>();
        section.section(key)
                .ifPresent(texts -> texts.all(names)
                        .forEach((name, text) ->
                                templates.put(name, Template.of(YamlSection.scalar(name, text), variables))));
        return templates;
    }

    /** Parses a one-shot command, which is killed if it exceeds its timeout. */
    private Optional<CommandTemplate> command(String key, Set<String> names, Duration max) {
        return role.section(key, "run").map(section -> section.requireNoUnknownKeys(command(section, names, max, max)));
    }

    /**
     * Parses a command. {@code run} is a shell command line or a list of arguments, and {@code env} adds environment
     * variables.
     *
     * @param max the maximum value of {@code within}; zero if the command has no timeout
     */
    private CommandTemplate command(YamlSection section, Set<String> names, Duration defaultValue, Duration max) {
        Node run = section.require("run");
        Map<String, Template> all = new HashMap<>(environment);
        all.putAll(templates(section, "env", VARIABLE, names));
        Duration within = max.isZero() ? max : duration(section, "within", defaultValue, max);
        boolean shell = run instanceof ScalarNode;
        List<Node> words = run instanceof SequenceNode list ? list.getValue() : shell ? List.of(run) : List.of();
        if (words.isEmpty()) {
            throw new YamlException(run, section.name() + ": expected a shell command or a list of arguments");
        }
        return new CommandTemplate(
                words.stream().map(word -> word(section, word, names)).toList(), shell, all, within);
    }

    private static Template word(YamlSection section, Node node, Set<String> names) {
        Template word = Template.of(YamlSection.scalar(section.name(), node), names);
        if (word.variables().contains(TemplateVariables.SECRET)) {
            throw new YamlException(
                    node, "command arguments are visible to all users of the host; pass the secret in env or files");
        }
        return word;
    }

    private static Duration duration(YamlSection section, String key, Duration defaultValue, Duration max) {
        Optional<String> text = section.text(key);
        if (text.isEmpty()) {
            return defaultValue;
        }
        Matcher found = DURATION.matcher(text.get());
        if (found.matches()) {
            long number = Long.parseLong(found.group(1));
            Duration time = Duration.ofSeconds(found.group(2).equals("s") ? number : number * 60);
            if (!time.isZero() && time.compareTo(max) <= 0) {
                return time;
            }
        }
        throw section.error(key, "expected a duration such as 10s or 2m, up to " + max.toSeconds() + "s");
    }
}
