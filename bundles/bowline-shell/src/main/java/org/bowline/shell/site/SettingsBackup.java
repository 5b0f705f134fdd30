package org.bowline.shell.site;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.shell.command.ApiJson;
import org.bowline.shell.command.UsageException;

/**
 * All settings in one text: what {@code site:backup} writes and {@code site:restore} reads. Secrets are not in it,
 * since nobody is told them; a restore leaves them as they are.
 *
 * @param bowlineSettings 1, the format
 * @param host id of the host whose own settings are in it
 * @param group values by field, by PID
 * @param own the same of that host alone
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record SettingsBackup(
        int bowlineSettings,
        String host,
        Map<String, Map<String, List<String>>> group,
        Map<String, Map<String, List<String>>> own) {
    private static final int FORMAT = 1;

    SettingsBackup {
        host = Objects.requireNonNullElse(host, "");
        group = Objects.requireNonNullElse(group, Map.of());
        own = Objects.requireNonNullElse(own, Map.of());
        Stream.of(group, own)
                .flatMap(settings -> settings.values().stream())
                .flatMap(fields -> Objects.requireNonNull(fields, "fields").values().stream())
                .flatMap(values -> Objects.requireNonNull(values, "values").stream())
                .forEach(value -> Objects.requireNonNull(value, "value"));
    }

    static SettingsBackup of(List<Setting> all) {
        return new SettingsBackup(FORMAT, host(all), values(all, Scope.GROUP), values(all, Scope.HOST));
    }

    private static String host(List<Setting> all) {
        return all.stream()
                .filter(setting -> setting.scope() == Scope.HOST)
                .flatMap(setting -> setting.hosts().stream())
                .map(host -> host.host().value())
                .findFirst()
                .orElse("");
    }

    private static Map<String, Map<String, List<String>>> values(List<Setting> all, Scope scope) {
        Map<String, Map<String, List<String>>> values = new LinkedHashMap<>();
        for (Setting setting : all) {
            if (setting.scope() == scope) {
                Map<String, List<String>> fields = new LinkedHashMap<>();
                setting.fields().stream()
                        .filter(SettingsBackup::isKept)
                        .forEach(field -> fields.put(field.id(), value(setting, field)));
                values.put(setting.pid(), fields);
            }
        }
        return values;
    }

    private static boolean isKept(Field field) {
        return field.fixed().isEmpty() && field.type() != Setting.Type.SECRET;
    }

    /** A default is none: it may be another one in a later release. */
    private static List<String> value(Setting setting, Field field) {
        List<String> value = setting.values().getOrDefault(field.id(), List.of());
        return value.equals(field.defaults()) ? List.of() : value;
    }

    static SettingsBackup read(String text) throws UsageException {
        return ApiJson.read(text, SettingsBackup.class)
                .filter(backup -> backup.bowlineSettings() == FORMAT)
                .orElseThrow(() -> new UsageException("That is not a text of site:backup."));
    }

    /**
     * The values for that host: the group's settings, and the host's own if it wrote them. Settings that only another
     * release has are left out.
     */
    Map<String, Map<String, List<String>>> forHost(List<Setting> there) {
        Map<String, Map<String, List<String>>> all = new LinkedHashMap<>(group);
        if (host.equals(host(there))) {
            all.putAll(own);
        }
        all.keySet().retainAll(there.stream().map(Setting::pid).toList());
        all.replaceAll(SettingsBackup::whole);
        return all;
    }

    /** A proxy without a user takes no password, but a backup has no secrets and so does not say that. */
    static Map<String, List<String>> whole(String pid, Map<String, List<String>> values) {
        if (!pid.equals("bowline.proxy") || !List.of().equals(values.get("user"))) {
            return values;
        }
        Map<String, List<String>> whole = new LinkedHashMap<>(values);
        whole.put("password", List.of());
        return whole;
    }
}
