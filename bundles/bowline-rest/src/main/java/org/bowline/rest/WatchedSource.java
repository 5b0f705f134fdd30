package org.bowline.rest;

import java.util.List;
import java.util.Set;
import org.bowline.api.Subscription;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.EventTopic.Audience;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscription to one {@link EventSource}. Not thread-safe. */
final class WatchedSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedSource.class);

    private final EventSource source;
    private final EventThrottle throttle;
    private @Nullable Subscription subscription;
    private boolean failed;

    /**
     * A topic with its fingerprints.
     *
     * @param fingerprint a hash that ignores the values of volatile fields
     * @param fullFingerprint a hash that includes volatile fields, or an empty string if the topic has none
     */
    record Topic(EventTopic topic, String fingerprint, String fullFingerprint) {
        static Topic of(EventTopic topic) {
            String fingerprint = Fingerprints.of(topic.value(), topic.volatileFields());
            return new Topic(
                    topic,
                    fingerprint,
                    topic.volatileFields().isEmpty() ? "" : Fingerprints.of(topic.value(), Set.of()));
        }

        String name() {
            return topic.name();
        }

        boolean isFor(Audience audience) {
            return audience.role().covers(topic.role());
        }
    }

    /** @param wakeUp wakes the reading thread */
    WatchedSource(EventSource source, Runnable wakeUp) {
        this.source = source;
        this.throttle = new EventThrottle(wakeUp, System.nanoTime());
    }

    /**
     * Returns the current topics of a source. If the source fails, returns an empty list so that other sources are not
     * affected.
     */
    static List<Topic> read(EventSource source) {
        try {
            return source.topics().stream().map(Topic::of).toList();
        } catch (RuntimeException e) {
            LOG.warn("Cannot read events from {}; will retry when it next changes", source.getClass(), e);
            return List.of();
        }
    }

    EventSource source() {
        return source;
    }

    EventThrottle throttle() {
        return throttle;
    }

    /** Subscribes to the source, unless already subscribed. */
    void subscribe() {
        if (subscription != null) {
            return;
        }
        try {
            subscription = source.watch(throttle::changed);
            throttle.changed();
        } catch (RuntimeException e) {
            if (!failed) {
                LOG.warn("Cannot watch {}; retrying", source.getClass(), e);
            }
            failed = true;
        }
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
