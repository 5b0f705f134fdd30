package org.bowline.spi.rest;

import java.util.Set;
import java.util.function.Function;

/**
 * The current value of one topic of the event stream. Each event has the whole value as JSON, by convention the same as
 * {@code GET} of the route with the topic's name. Immutable; begin with {@link #of}.
 *
 * @param name the event's name: lower-case words joined by dashes
 * @param role the least role that receives it
 * @param value an event is sent when its JSON changes
 * @param volatileFields fields whose changes alone cause at most one event in 5 s, such as a time of last contact
 * @param view what a client receives
 */
public record EventTopic(
        String name, Role role, Object value, Set<String> volatileFields, Function<Audience, Object> view) {
    public EventTopic {
        if (!name.matches("(?!(snapshot|ping)$)[a-z0-9-]+")) {
            throw new IllegalArgumentException("invalid name of an event topic: " + name);
        }
        volatileFields = Set.copyOf(volatileFields);
    }

    /**
     * Clients that receive the same events.
     *
     * @param reachedAt the IP address of this host to which they connected
     * @param brief whether they asked for the short form of large topics
     */
    public record Audience(Role role, String reachedAt, boolean brief) {}

    /** A topic that is the same for all clients who receive it. */
    public static EventTopic of(String name, Role role, Object value) {
        return new EventTopic(name, role, value, Set.of(), audience -> value);
    }

    /** Sets the {@link #volatileFields}. */
    public EventTopic withVolatile(String... fields) {
        return new EventTopic(name, role, value, Set.of(fields), view);
    }

    /** Sends each audience its own view instead of the value. */
    public EventTopic withView(Function<Audience, Object> perAudience) {
        return new EventTopic(name, role, value, volatileFields, perAudience);
    }
}
