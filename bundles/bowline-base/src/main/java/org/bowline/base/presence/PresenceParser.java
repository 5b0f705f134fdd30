package org.bowline.base.presence;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import org.bowline.api.peers.PresenceReport;

/**
 * Parses the presence values for one key, and caches the results so that each value is parsed only once. Thread-safe.
 *
 * @param <T> the parsed type; instances are shared and must not be modified
 */
public final class PresenceParser<T> {
    private final String key;
    private final Function<String, Optional<T>> parse;

    /** Keyed by array identity. An entry is cached for as long as the presence table references the array. */
    @SuppressWarnings("UndefinedEquals") // the keys are compared by identity on purpose
    private final Map<byte[], Optional<T>> parsed = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Creates a parser for the given key.
     *
     * @param parse receives the {@link PresenceReport#text}, and returns empty if the text is malformed
     */
    public PresenceParser(String key, Function<String, Optional<T>> parse) {
        this.key = key;
        this.parse = parse;
    }

    /** Returns the parsed value from a host's report, or empty if the value is missing or malformed. */
    public Optional<T> of(PresenceReport report) {
        return Optional.ofNullable(report.values().get(key))
                .flatMap(value -> parsed.computeIfAbsent(
                        value, ignored -> report.text(key).flatMap(parse)));
    }
}
