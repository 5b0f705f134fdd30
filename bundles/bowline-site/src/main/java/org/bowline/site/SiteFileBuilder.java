package org.bowline.site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.applications.api.Deployments;
import org.bowline.base.json.Json;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteTemplate;
import org.bowline.site.file.Variable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the parts of an exported site file. Only values that differ from their defaults are kept. Not thread-safe.
 */
final class SiteFileBuilder {
    /** The parameters that hold addresses of the site's own network. */
    private static final Map<String, Variable.Type> LOCAL_PARAMETERS =
            Map.of("virtual-ip", Variable.Type.ADDRESS, "address-pool", Variable.Type.TEXT);

    private static final int MAX_VARIABLE_NAME = 60; // characters, before a number that makes it unique

    private final ObjectNode file = Json.MAPPER.createObjectNode();

    SiteFileBuilder(String name, long version) {
        file.put("name", name).put("version", version);
        // The sections appear in the order in which they are applied.
        file.putObject("variables");
        file.putArray("releases");
        file.putObject("settings");
        file.putObject("kubernetes");
        file.putArray("applications");
        file.putObject("backup");
    }

    void addRelease(String fileName) {
        file.withArrayProperty("releases").add(SiteTemplate.escape(fileName));
    }

    void addSetting(Setting setting) {
        if (setting.scope() != Setting.Scope.GROUP) {
            return;
        }
        boolean isBackup = setting.pid().equals(SiteDefinition.BACKUP);
        ObjectNode fields = file.objectNode();
        for (Setting.Field field : setting.fields()) {
            List<String> values = setting.values().getOrDefault(field.id(), List.of());
            if (values.equals(field.defaults())) {
                continue;
            }
            String description = setting.name() + ": " + field.name();
            if (field.type() == Setting.Type.SECRET) {
                fields.put(field.id(), variable(setting.name() + " " + field.id(), description, Variable.Type.SECRET));
            } else if (isBackup && field.id().equals("host")) {
                fields.put("host", variable("backup host", "The host with the backup disk", Variable.Type.HOST));
            } else {
                fields.set(field.id(), toJson(field, values));
            }
        }
        if (isBackup) {
            file.set("backup", fields);
        } else if (!fields.isEmpty()) {
            file.withObjectProperty("settings").set(setting.pid(), fields);
        }
    }

    private JsonNode toJson(Setting.Field field, List<String> values) {
        ArrayNode items = file.arrayNode();
        for (String value : values) {
            if (field.type() == Setting.Type.NUMBER) {
                items.add(Long.parseLong(value));
            } else if (!field.options().isEmpty() && value.matches("true|false")) {
                items.add(Boolean.parseBoolean(value));
            } else {
                items.add(SiteTemplate.escape(value));
            }
        }
        return field.many() || items.size() != 1 ? items : items.get(0);
    }

    void setKubernetes(ClusterView.Details cluster, String bundle) {
        long controlPlane = cluster.nodes().stream()
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .count();
        ObjectNode section = file.withObjectProperty("kubernetes")
                .put("name", cluster.name())
                .put("bundle", SiteTemplate.escape(bundle))
                .put("controlPlane", controlPlane % 2 == 0 ? controlPlane - 1 : controlPlane)
                .put("workers", cluster.nodes().size() - controlPlane);
        for (ClusterParameter parameter : cluster.parameterDefinitions()) {
            String value = cluster.parameters().getOrDefault(parameter.name(), parameter.defaultValue());
            // A fixed parameter is an address range, whose default depends on the networks of each site.
            if (parameter.changeable() && !value.equals(parameter.defaultValue())) {
                section.withObjectProperty("parameters").set(parameter.name(), parameterValue(parameter, value));
            }
        }
    }

    private JsonNode parameterValue(ClusterParameter parameter, String value) {
        Variable.Type type = LOCAL_PARAMETERS.get(parameter.name());
        if (type != null) {
            return file.stringNode(variable(parameter.name(), parameter.label() + ", such as " + value, type));
        }
        return parameter.flag()
                ? file.booleanNode(Boolean.parseBoolean(value))
                : file.stringNode(SiteTemplate.escape(value));
    }

    void addApplication(Deployments.Installed application, Deployments.Export export) throws IOException {
        ObjectNode entry = file.withArrayProperty("applications").addObject().put("name", application.name());
        if (!application.namespace().equals(application.name())) {
            entry.put("namespace", application.namespace());
        }
        entry.put(
                export.isPackage() ? "package" : "chart",
                SiteTemplate.escape(export.file().replaceFirst(".*/", "")));
        if (export.privileged()) {
            entry.put("privileged", true);
        }
        JsonNode exported;
        try (MemoryBudget budget = MemoryBudget.open("The values of " + application.name())) {
            exported = Json.tree(export.values().getBytes(StandardCharsets.UTF_8), budget);
        }
        JsonNode values = Pointers.mapTexts(exported, (pointer, text) -> {
            String place = application.name() + ": " + Pointers.toPath(pointer);
            boolean secret = text.equals(Settings.MASK);
            return file.stringNode(secret ? variable(place, place, Variable.Type.SECRET) : SiteTemplate.escape(text));
        });
        if (!values.isEmpty()) {
            entry.set("values", values);
        }
    }

    /** Declares a variable whose name is derived from some words, and returns the reference to it. */
    private String variable(String words, String description, Variable.Type type) {
        String camelCase = Pattern.compile("[^a-zA-Z0-9]+(.?)")
                .matcher(words.replaceFirst("^[^a-zA-Z]*", ""))
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
        String stem = camelCase.isEmpty()
                ? "value"
                : Character.toLowerCase(camelCase.charAt(0))
                        + camelCase.substring(1, Math.min(camelCase.length(), MAX_VARIABLE_NAME));
        ObjectNode variables = file.withObjectProperty("variables");
        String name = stem;
        for (int number = 2; variables.has(name); number++) {
            name = stem + number;
        }
        variables
                .putObject(name)
                .put("description", description)
                .put("type", type.name().toLowerCase(Locale.ROOT));
        return SiteTemplate.reference(name);
    }

    String toYaml() {
        ObjectNode used = file.deepCopy().removeIf(section -> section.isContainer() && section.isEmpty());
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        options.setSplitLines(false);
        return new Yaml(options).dump(Json.MAPPER.convertValue(used, Map.class));
    }
}
