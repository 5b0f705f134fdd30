package org.bowline.monitoring.alert;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.thread.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works out what to send to one receiver by comparing the current problems with the alerts already sent. Not
 * thread-safe.
 */
final class AlertTracker {
    private static final Logger LOG = LoggerFactory.getLogger(AlertTracker.class);
    private static final int MAX_ALERTS = 100; // alerts in one message

    private final SentAlerts stored;
    private final LongSupplier nanos;
    private final Backoff retries;
    private final Map<String, Long> differsSince = new HashMap<>(); // System.nanoTime values, by alert key
    private @Nullable List<Alert> unsaved; // prevents a disk-full alert from repeating

    AlertTracker(SentAlerts stored, LongSupplier nanos) {
        this.stored = stored;
        this.nanos = nanos;
        this.retries = new Backoff(nanos, Duration.ofSeconds(2), Duration.ofMinutes(5));
    }

    /** Returns the resolution notices that have yet to be sent for earlier alerts. */
    List<Alert> pendingAllClears() {
        return unsaved == null ? stored.read() : unsaved;
    }

    /**
     * Returns the alerts and resolutions whose state has been stable for at least the given delay. Returns an empty
     * list while a retry is pending.
     */
    List<Alert> due(AlertConditions now, Duration delay) {
        save();
        Map<String, Alert> differences = new LinkedHashMap<>();
        now.firing().forEach(alert -> differences.put(alert.key(), alert));
        for (Alert allClear : pendingAllClears()) {
            if (differences.remove(allClear.key()) == null && !now.unknown().test(allClear)) {
                differences.put(allClear.key(), allClear);
            }
        }
        long time = nanos.getAsLong();
        differsSince.keySet().retainAll(differences.keySet());
        differences.keySet().forEach(key -> differsSince.putIfAbsent(key, time));
        if (differences.isEmpty()) {
            retries.reset();
        }
        return differences.values().stream()
                .filter(alert -> retries.isDue()
                        && time - Objects.requireNonNull(differsSince.get(alert.key())) >= delay.toNanos())
                .limit(MAX_ALERTS)
                .toList();
    }

    void delivered(List<Alert> alerts) {
        Set<String> keys = alerts.stream().map(Alert::key).collect(Collectors.toSet());
        unsaved = Stream.concat(
                        pendingAllClears().stream().filter(allClear -> !keys.contains(allClear.key())),
                        alerts.stream().filter(Alert::fires).map(Alert::allClear))
                .toList();
        differsSince.keySet().removeAll(keys);
        retries.reset();
        save();
    }

    /** Records a failed delivery, and returns whether it is the first failure since the last success. */
    boolean failed() {
        retries.recordFailure();
        return retries.failures() == 1;
    }

    private void save() {
        if (unsaved != null) {
            try {
                stored.write(unsaved);
                unsaved = null;
            } catch (IOException e) {
                LOG.debug("Cannot store the sent alerts; retrying in the next round", e);
            }
        }
    }
}
