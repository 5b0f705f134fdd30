package org.bowline.spi.rest;

import java.util.List;
import org.bowline.api.Subscription;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A service that adds topics to the event stream, {@code GET /api/v1/events}. It is used only while a client listens.
 * Its methods are called on several threads, and must not block.
 */
@ConsumerType
public interface EventSource {
    /** The current values. Those that differ from what was sent last are sent to all clients. */
    List<EventTopic> topics();

    /** Calls {@code changed}, which does not block, whenever a value may have changed, until the result is closed. */
    Subscription watch(Runnable changed);
}
