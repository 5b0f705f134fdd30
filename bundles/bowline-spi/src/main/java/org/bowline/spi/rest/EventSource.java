package org.bowline.spi.rest;

import java.util.List;
import org.bowline.api.Subscription;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A service that adds topics to the event stream, {@code GET /api/v1/events}. It is used only while at least one client
 * is connected. Its methods are called from several threads and must not block.
 */
@ConsumerType
public interface EventSource {
    /** Returns the current value of each topic. Values that changed since the last event are sent to all clients. */
    List<EventTopic> topics();

    /**
     * Calls {@code changed} whenever a value may have changed, until the subscription is closed. The callback does not
     * block.
     */
    Subscription watch(Runnable changed);
}
