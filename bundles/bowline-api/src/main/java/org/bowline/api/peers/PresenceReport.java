package org.bowline.api.peers;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latest presence data from one host.
 *
 * @param bootId the boot id of the reporting agent
 * @param values the values by key; the arrays must not be modified
 * @param age the time since any host last received a message from this host
 * @param reachable the leaders' assessment: false after missed heartbeats, and true again once they resume
 */
public record PresenceReport(String bootId, Map<String, byte[]> values, Duration age, boolean reachable) {
    /**
     * Matches whole JSON escapes, so that an escaped backslash followed by "u" is not mistaken for a Unicode escape.
     */
    private static final Pattern ESCAPE_OR_CONTROL =
            Pattern.compile("\\\\u\\p{XDigit}{4}|\\\\.|[\\x00-\\x1f\\x7f-\\x9f]");

    public PresenceReport {
        values = Map.copyOf(values);
    }

    /**
     * Returns the value for the key as text, such as JSON. Control characters and unpaired surrogates, whether escaped
     * or not, are replaced with question marks, because the text is shown in terminals and returned by REST.
     */
    public Optional<String> text(String key) {
        return Optional.ofNullable(values.get(key))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(text -> ESCAPE_OR_CONTROL.matcher(text).replaceAll(PresenceReport::replacement));
    }

    private static String replacement(MatchResult match) {
        boolean simpleEscape = match.group().startsWith("\\") && !match.group().startsWith("\\u");
        return simpleEscape ? Matcher.quoteReplacement(match.group()) : "?";
    }
}
