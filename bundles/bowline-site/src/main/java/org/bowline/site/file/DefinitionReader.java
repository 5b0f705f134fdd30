package org.bowline.site.file;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteDefinition.Hosts;
import org.bowline.site.file.SiteDefinition.Kubernetes;
import org.bowline.site.file.SiteDefinition.SharedSetting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Reads a site file whose variables have been replaced. {@code bowline pack} has checked it against the schema, so this
 * checks only what a schema cannot express, and what an older agent would otherwise ignore.
 *
 * @param secrets the name of each secret variable, by JSON pointer into the file
 */
record DefinitionReader(Map<String, String> secrets) {
    private static final Set<String> KEYS =
            Set.of("name", "version", "releases", "settings", "kubernetes", "applications", "backup");
    private static final Set<String> KUBERNETES_KEYS =
            Set.of("name", "bundle", "controlPlane", "workers", "parameters");
    private static final Set<String> APPLICATION_KEYS = Set.of(
            "name",
            "namespace",
            "package",
            "chart",
            "images",
            "values",
            "generate",
            "notSecret",
            "privileged",
            "timeoutSeconds");
    private static final int MAX_HOSTS = 1000;

    SiteDefinition read(JsonNode file) {
        requireKnownKeys("", file, KEYS);
        List<SharedSetting> settings = new ArrayList<>();
        file.path("settings")
                .forEachEntry((pid, fields) -> settings.add(setting(pid, Pointers.child("/settings", pid), fields)));
        Optional<Kubernetes> kubernetes = Optional.ofNullable(file.get("kubernetes"))
                .map(section -> kubernetes(section, file.path("name").asString("")));
        Optional<SharedSetting> backup = Optional.ofNullable(file.get("backup"))
                .map(fields -> setting(SiteDefinition.BACKUP, "/backup", fields));
        return new SiteDefinition(
                texts(file.path("releases")), settings, kubernetes, applications(file.path("applications")), backup);
    }

    private SharedSetting setting(String pid, String pointer, JsonNode fields) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        fields.forEachEntry((field, value) -> values.put(field, texts(value)));
        Map<String, String> byField = new TreeMap<>();
        secretsBelow(pointer).forEach((field, variable) -> byField.put(Pointers.toPath(field), variable));
        return new SharedSetting(pid, values, byField);
    }

    private static Kubernetes kubernetes(JsonNode section, String siteName) {
        requireKnownKeys("/kubernetes", section, KUBERNETES_KEYS);
        Hosts controlPlane = hosts("/kubernetes/controlPlane", section.path("controlPlane"));
        if (controlPlane.allOthers() || controlPlane.count() % 2 == 0) {
            throw new SiteFileException("/kubernetes/controlPlane", "the number of control-plane nodes must be odd");
        }
        Hosts workers = hosts("/kubernetes/workers", section.path("workers"));
        Set<String> names = new HashSet<>();
        for (String name : Stream.concat(controlPlane.names().stream(), workers.names().stream())
                .toList()) {
            if (!names.add(name)) {
                throw new SiteFileException("/kubernetes", "the host " + name + " is listed twice");
            }
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        section.path("parameters")
                .forEachEntry(
                        (name, value) -> parameters.put(name, value.asString("").strip()));
        return new Kubernetes(
                section.path("name").asString(siteName),
                section.path("bundle").asString(""),
                controlPlane,
                workers,
                parameters);
    }

    private static Hosts hosts(String pointer, JsonNode value) {
        if (value.isMissingNode() || value.asString("").equals("all")) {
            return new Hosts(List.of(), 0, true);
        }
        if (value.isArray()) {
            List<String> names = texts(value);
            return new Hosts(names, names.size(), false);
        }
        if (!value.isIntegralNumber() || value.asInt(-1) < 0 || value.asInt(-1) > MAX_HOSTS) {
            throw new SiteFileException(pointer, "expected a number of hosts, or a list of their names");
        }
        return new Hosts(List.of(), value.asInt(0), false);
    }

    private List<Application> applications(JsonNode list) {
        List<Application> applications = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (JsonNode entry : list) {
            String pointer = "/applications/" + applications.size();
            Application application = application(pointer, entry);
            if (!ids.add(application.toString())) {
                throw new SiteFileException(pointer, "the application " + application + " is listed twice");
            }
            applications.add(application);
        }
        return applications;
    }

    private Application application(String pointer, JsonNode entry) {
        requireKnownKeys(pointer, entry, APPLICATION_KEYS);
        String name = entry.path("name").asString("");
        return new Application(
                name,
                entry.path("namespace").asString(name.replace('.', '-')),
                entry.path("package").asString(""),
                entry.has("values") ? entry.get("values") : JsonNodeFactory.instance.objectNode(),
                secretsBelow(pointer + "/values"),
                texts(entry.path("generate")).stream().map(Pointers::ofPath).toList(),
                entry.path("privileged").asBoolean(false),
                Optional.ofNullable(entry.get("timeoutSeconds")).map(seconds -> seconds.asInt(0)));
    }

    /** Returns the secret variables below a pointer, by their pointers relative to it. */
    private Map<String, String> secretsBelow(String pointer) {
        Map<String, String> below = new TreeMap<>();
        secrets.forEach((place, variable) -> {
            if (place.startsWith(pointer + "/")) {
                below.put(place.substring(pointer.length()), variable);
            }
        });
        return below;
    }

    /** Returns the items of a list that are not empty. A single value counts as a list. */
    private static List<String> texts(JsonNode value) {
        Stream<JsonNode> items = value.isArray() ? value.valueStream() : Stream.of(value);
        return items.map(item -> item.asString("").strip())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static void requireKnownKeys(String pointer, JsonNode section, Set<String> known) {
        section.forEachEntry((key, value) -> {
            if (!known.contains(key)) {
                throw new SiteFileException(
                        Pointers.child(pointer, key), "this version of Bowline does not know the key");
            }
        });
    }
}
