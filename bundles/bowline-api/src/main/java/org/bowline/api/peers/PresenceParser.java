package org.bowline.api.peers;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Parses what hosts say under one key of presence, each value once however often it is read. Safe for use by any
 * thread.
 *
 * @param <T> shared by all readers, so nobody may change it
 * @since 1.4
 */
public final class PresenceParser<T> {
    private final String key;
    private final Function<String, Optional<T>> parse;

    /** By the identity of the array, for as long as presence holds it. */
    private final Map<byte[], Optional<T>> parsed = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param parse gets the {@link PresenceReport#text}; answers empty if that cannot be read */
    public PresenceParser(String key, Function<String, Optional<T>> parse) {
        this.key = key;
        this.parse = parse;
    }

    /** What that host says; empty if it says nothing that can be read. */
    public Optional<T> of(PresenceReport said) {
        return Optional.ofNullable(said.values().get(key))
                .flatMap(value ->
                        parsed.computeIfAbsent(value, unread -> said.text(key).flatMap(parse)));
    }
}
