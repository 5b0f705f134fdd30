package org.bowline.shell.site;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange.FieldChange;

/** Formats settings for the shell. */
final class SettingTexts {
    private static final int MAX_SUMMARY_LENGTH = 60; // characters
    private static final int SUFFIX_LENGTH = 10; // trailing characters that identify a key

    /** Matches the end of a PEM certificate. */
    private static final Pattern CERTIFICATE = Pattern.compile("(\\S+)\\s+-----END CERTIFICATE-----");

    /** Matches an OpenSSH public key: the type, the key data and a comment. */
    private static final Pattern KEY = Pattern.compile("((?:ssh|ecdsa|sk)-\\S+)\\s+(\\S+)(.*)", Pattern.DOTALL);

    private SettingTexts() {}

    static Setting find(List<Setting> all, String pid) throws RefusedException {
        return all.stream()
                .filter(setting -> setting.pid().equals(pid))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.SETTING_UNKNOWN, "Unknown setting " + pid + ". Run setting:get for a list."));
    }

    static String scope(Setting setting) {
        return setting.scope() == Setting.Scope.GROUP ? "whole site" : "this host";
    }

    /** Joins values in the form that {@code setting:set} accepts. Keys and certificates are abbreviated. */
    static String joined(List<String> values) {
        return values.stream().map(SettingTexts::brief).collect(Collectors.joining(","));
    }

    private static String brief(String value) {
        List<String> certificates = CERTIFICATE
                .matcher(value)
                .results()
                .map(found -> "certificate …" + end(found.group(1)))
                .toList();
        if (!certificates.isEmpty()) {
            return String.join(" and ", certificates);
        }
        Matcher key = KEY.matcher(value.strip());
        return key.matches()
                ? key.group(1) + " …" + end(key.group(2)) + key.group(3)
                : value.lines().findFirst().orElse("");
    }

    private static String end(String text) {
        return text.substring(Math.max(0, text.length() - SUFFIX_LENGTH));
    }

    /** Returns the configured values, truncated to fit in a table. */
    static String summary(Setting setting) {
        String values = setting.fields().stream()
                .filter(field ->
                        !setting.values().getOrDefault(field.id(), List.of()).isEmpty())
                .map(field -> field.id() + "=" + joined(setting.values().getOrDefault(field.id(), List.of())))
                .collect(Collectors.joining(" "));
        return values.length() > MAX_SUMMARY_LENGTH ? values.substring(0, MAX_SUMMARY_LENGTH) + "…" : values;
    }

    static String change(FieldChange field) {
        return field.field() + ": " + side(field.from()) + " -> " + side(field.to());
    }

    private static String side(List<String> values) {
        return values.isEmpty() ? "default" : joined(values);
    }
}
