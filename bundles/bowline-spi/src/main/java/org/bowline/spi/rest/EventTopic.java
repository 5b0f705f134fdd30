package org.bowline.spi.rest;

import java.util.Set;
import java.util.function.Function;

/**
 * The current value of one topic of the event stream. Each event contains the complete value as JSON. By convention,
 * the JSON matches the {@code GET} response of the route that has the same name as the topic. Immutable; create one
 * with {@link #of}.
 *
 * @param name the event name: lower-case words joined by hyphens
 * @param role the minimum role that a client needs to receive the topic
 * @param value the current value; an event is sent when its JSON changes
 * @param volatileFields fields that change constantly, such as the time of last contact; if only these change, at most
 *     one event is sent every 5 s
 * @param view computes the value that is sent to an audience
 */
public record EventTopic(
        String name, Role role, Object value, Set<String> volatileFields, Function<Audience, Object> view) {
    public EventTopic {
        if (!name.matches("(?!(snapshot|ping)$)[a-z0-9-]+")) {
            throw new IllegalArgumentException("invalid event topic name: " + name);
        }
        volatileFields = Set.copyOf(volatileFields);
    }

    /**
     * A set of clients that receive identical events.
     *
     * @param reachedAt the local IP address that the clients connected to
     * @param brief whether the clients requested the short form of large topics
     */
    public record Audience(Role role, String reachedAt, boolean brief) {}

    /** Creates a topic that has the same value for all clients. */
    public static EventTopic of(String name, Role role, Object value) {
        return new EventTopic(name, role, value, Set.of(), audience -> value);
    }

    /** Returns a copy with the given {@link #volatileFields}. */
    public EventTopic withVolatile(String... fields) {
        return new EventTopic(name, role, value, Set.of(fields), view);
    }

    /** Returns a copy that sends each audience its own view instead of the value. */
    public EventTopic withView(Function<Audience, Object> perAudience) {
        return new EventTopic(name, role, value, volatileFields, perAudience);
    }
}
