package org.bowline.monitoring.alert;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.thread.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares what is wrong with what one receiver was told, and says what it has to be told next. For one thread. */
final class AlertTracker {
    private static final Logger LOG = LoggerFactory.getLogger(AlertTracker.class);
    private static final int MOST = 100; // alerts in one message

    private final SentAlerts stored;
    private final LongSupplier nanos;
    private final Backoff retries;
    private final Map<String, Long> differsSince = new HashMap<>(); // by key; nano time
    private @Nullable List<Alert> unsaved; // a full disk must not repeat its own alert

    AlertTracker(SentAlerts stored, LongSupplier nanos) {
        this.stored = stored;
        this.nanos = nanos;
        this.retries = new Backoff(nanos, Duration.ofSeconds(2), Duration.ofMinutes(5));
    }

    /** The all-clears of the alerts that the receiver knows. */
    List<Alert> owed() {
        return unsaved == null ? stored.read() : unsaved;
    }

    /** The alerts and all-clears that have been true for so long; none while a failed delivery waits for its retry. */
    List<Alert> due(AlertConditions now, Duration delay) {
        save();
        Map<String, Alert> differences = new LinkedHashMap<>();
        now.firing().forEach(alert -> differences.put(alert.key(), alert));
        for (Alert allClear : owed()) {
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
                .filter(alert -> retries.isDue() && time - differsSince.get(alert.key()) >= delay.toNanos())
                .limit(MOST)
                .toList();
    }

    void delivered(List<Alert> alerts) {
        Set<String> keys = alerts.stream().map(Alert::key).collect(Collectors.toSet());
        unsaved = Stream.concat(
                        owed().stream().filter(allClear -> !keys.contains(allClear.key())),
                        alerts.stream().filter(Alert::fires).map(Alert::allClear))
                .toList();
        differsSince.keySet().removeAll(keys);
        retries.reset();
        save();
    }

    /** Counts a delivery that failed; answers whether it is the first in a row. */
    boolean failed() {
        retries.failed();
        return retries.failures() == 1;
    }

    private void save() {
        if (unsaved != null) {
            try {
                stored.write(unsaved);
                unsaved = null;
            } catch (IOException e) {
                LOG.debug("Which alerts were sent is not stored yet; the next round tries again", e);
            }
        }
    }
}
