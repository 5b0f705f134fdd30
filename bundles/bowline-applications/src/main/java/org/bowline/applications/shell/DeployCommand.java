package org.bowline.applications.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.Applications;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.values.Values;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The options that {@code app:install}, {@code app:configure} and {@code app:upgrade} share. */
public abstract class DeployCommand extends ApplicationChangeCommand {
    @Option(
            name = "-f",
            aliases = "--values",
            description = "A YAML file with values, as @FILE, or - for standard input.")
    @Nullable
    String valuesFile;

    @Option(
            name = "--set",
            multiValued = true,
            description = "Sets a value that is not secret, as PATH=VALUE. PATH=null removes it.")
    @Nullable
    List<String> assignments;

    @Option(name = "--secret", multiValued = true, description = "Prompts for the secret value at this path.")
    @Nullable
    List<String> prompted;

    @Option(
            name = "--generate",
            multiValued = true,
            description = "Sets the secret value at this path to a random password.")
    @Nullable
    List<String> generated;

    @Option(name = "--timeout", description = "The seconds to wait for the pods to become ready before rolling back.")
    String timeout = "300";

    final DeployRequest request(
            CommandOutput out, String named, Optional<String> name, Optional<String> namespace, boolean replace)
            throws IOException, UsageException {
        String source =
                service(Packages.class).find(named).id().value(); // a later upload must not replace what is confirmed
        if (prompted != null && "-".equals(valuesFile) && !out.isInteractive()) {
            throw new UsageException(
                    "--secret and --values cannot both read piped input. Add the secret to the values.");
        }
        Map<String, JsonNode> single = new LinkedHashMap<>();
        for (String path : orNone(prompted)) { // before the file, which the client may send in place of the terminal
            single.put(pointer(path), enteredSecret(path, out.promptSecret(path + ": ")));
        }
        try (MemoryBudget budget = MemoryBudget.open("The chart with its values")) {
            if (!orNone(assignments).isEmpty()) {
                List<String> secrets = service(Applications.class)
                        .form(source, Optional.empty(), budget)
                        .secrets();
                single.putAll(assignedValues(orNone(assignments), secrets, budget));
            }
            ObjectNode values = Values.parse(readFile(), budget);
            for (Map.Entry<String, JsonNode> value : single.entrySet()) {
                Values.put(values, value.getKey(), value.getValue());
            }
            return new DeployRequest(
                    source,
                    name,
                    namespace,
                    Optional.of(values.toString()),
                    replace,
                    Optional.of(pointers(orNone(generated))),
                    Optional.of(number("--timeout", timeout, 0, Integer.MAX_VALUE)));
        }
    }

    /** Refuses an empty answer, because it would count as unset, and the chart could then get a random password. */
    static JsonNode enteredSecret(String path, String answer) throws UsageException {
        if (answer.isEmpty()) {
            throw new UsageException(
                    "Nothing was entered for %s. For a random password, use --generate %s.".formatted(path, path));
        }
        return StringNode.valueOf(answer);
    }

    /** Returns the values of {@code --set} by their JSON pointer. */
    static Map<String, JsonNode> assignedValues(List<String> assignments, List<String> secrets, MemoryBudget budget)
            throws IOException, UsageException {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            if (parts.length < 2) {
                throw new UsageException("--set needs PATH=VALUE.");
            }
            String path = parts[0];
            String text = parts[1];
            if (secrets.contains(pointer(path)) && !text.equals("null")) {
                throw new UsageException(path
                        + " is secret, and other users can see command lines. Use --secret, --generate or --values.");
            }
            values.put(pointer(path), parseValue(text, budget));
        }
        return values;
    }

    private static JsonNode parseValue(String text, MemoryBudget budget) throws IOException {
        boolean typed = text.matches("true|false|null|-?(0|[1-9]\\d{0,17})|\\[.*]|\\{.*}|\".*\"");
        return typed ? Values.parse("value: " + text, budget).get("value") : StringNode.valueOf(text);
    }

    private String readFile() throws IOException, UsageException {
        if (valuesFile == null) {
            return "";
        }
        try (InputStream in = valuesFile.equals("-") ? System.in : open(valuesFile)) {
            byte[] bytes = in.readNBytes(ApiJson.MAX_BODY + 1);
            if (bytes.length > ApiJson.MAX_BODY) {
                throw new UsageException(
                        "The values are larger than 64 KiB. Include only those that differ from the chart's defaults.");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    static List<String> pointers(List<String> paths) throws UsageException {
        List<String> pointers = new ArrayList<>();
        for (String path : paths) {
            pointers.add(pointer(path));
        }
        return pointers;
    }

    private static String pointer(String path) throws UsageException {
        if (path.matches(".*\\[\\d+].*")) { // Helm's notation, which would become a key with brackets
            throw new UsageException("A path cannot name one item of a list. Use --values, or set the whole list, as in"
                    + " --set '" + path.substring(0, path.indexOf('[')) + "=[first, second]'.");
        }
        return "/" + path.replace("~", "~0").replace("/", "~1").replace('.', '/');
    }

    static List<String> orNone(@Nullable List<String> option) {
        return Objects.requireNonNullElse(option, List.of());
    }
}
