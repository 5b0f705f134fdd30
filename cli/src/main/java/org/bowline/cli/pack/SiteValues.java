package org.bowline.cli.pack;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.SettingsForm;
import org.bowline.backup.BackupSettings;
import org.bowline.driver.kubernetes.model.ClusterConfig;
import org.bowline.ingress.IngressSettings;
import org.bowline.monitoring.alert.AlertsForm;
import org.bowline.settings.form.BuiltInForms;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteFileException;
import org.bowline.site.file.SiteTemplate;
import org.bowline.volumes.state.SnapshotSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/** Checks the settings and the cluster parameters of a site file with the rules of the modules that own them. */
final class SiteValues {
    /** Replaces what the site chooses or asks for. No real file is expected to overlap with these addresses. */
    private static final Map<String, String> UNKNOWN_PARAMETERS =
            Map.of("virtual-ip", "223.255.250.1", "service-range", "223.255.251.0/24", "pod-range", "223.255.252.0/22");

    private final JsonNode preview;
    private final List<SiteFileException> problems = new ArrayList<>();

    private SiteValues(JsonNode preview) {
        this.preview = preview;
    }

    /** Returns the problems. It skips the values that depend on a variable without a default or an example. */
    static List<SiteFileException> problems(SiteTemplate template, SiteSchema schema) {
        SiteValues values = new SiteValues(template.preview());
        values.problems.addAll(schema.validate(Pointers.mapTexts(values.preview, SiteValues::withType)));
        if (values.problems.isEmpty()) {
            Stream<SettingsForm> modules =
                    Stream.of(new AlertsForm(), new BackupSettings(), new IngressSettings(), new SnapshotSettings());
            Stream.concat(BuiltInForms.ALL.stream(), modules).forEach(values::checkSetting);
            values.checkParameters();
        }
        return values.problems;
    }

    /** A setting also accepts a number or a boolean from a variable of the type text. */
    private static JsonNode withType(String pointer, String text) {
        boolean isField = pointer.matches(
                "/(settings/[^/]+|backup|kubernetes/parameters)/[^/]+|/applications/\\d+/timeoutSeconds");
        if (isField && text.matches("0|-?[1-9]\\d{0,17}")) {
            return LongNode.valueOf(Long.parseLong(text));
        }
        return isField && text.matches("true|false")
                ? BooleanNode.valueOf(Boolean.parseBoolean(text))
                : StringNode.valueOf(text);
    }

    /** A rule about several fields is left to the site, which may already have values for the other ones. */
    private void checkSetting(SettingsForm form) {
        String pointer = form.pid().equals(SiteDefinition.BACKUP) ? "/backup" : Pointers.child("/settings", form.pid());
        preview.at(pointer)
                .forEachEntry((field, value) -> form.check()
                        .problem(Map.of(field, knownTexts(value)))
                        .filter(problem -> problem.startsWith(field + " "))
                        .ifPresent(problem ->
                                problems.add(new SiteFileException(Pointers.child(pointer, field), problem))));
    }

    private void checkParameters() {
        String pointer = "/kubernetes/parameters";
        Map<String, String> parameters = new HashMap<>(UNKNOWN_PARAMETERS);
        preview.at(pointer)
                .forEachEntry((name, value) -> knownTexts(value).forEach(text -> parameters.put(name, text)));
        try {
            ClusterConfig.parse(parameters);
        } catch (RefusedException e) {
            problems.add(new SiteFileException(pointer, e.detail()));
        }
    }

    private static List<String> knownTexts(JsonNode value) {
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(item -> item.asString("").strip())
                .filter(text -> !text.isEmpty() && !text.contains("${"))
                .toList();
    }
}
