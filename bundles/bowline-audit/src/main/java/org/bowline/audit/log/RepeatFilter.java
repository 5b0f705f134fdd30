package org.bowline.audit.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;

/**
 * Prevents a flood of refusals or failures from rotating older entries out of the log. The first such event is written
 * immediately. Identical events (same actor, via, action, subject, outcome and cause) in the next ten seconds are
 * counted instead, and the count is written as one line. If more than {@value #MAX_DISTINCT} events in that window
 * differ only in actor or subject, the remainder are combined into a single count that is attributed to the system.
 * Successful actions are always written.
 *
 * <p>An attacker can vary the actor and subject for days, so each kind of event (action, outcome and cause) is also
 * limited to {@value #MAX_PER_HOUR} individual lines per hour and {@value #MAX_PER_DAY} per day. Further events are
 * summarised in one line every ten minutes. Each kind therefore produces fewer than 600 lines per day. Pending counts
 * are lost if the agent is killed. Thread-safe.
 */
public final class RepeatFilter {
    static final long WINDOW_SECONDS = 10;
    static final int MAX_DISTINCT = 32;
    static final int MAX_PER_HOUR = 100;
    static final int MAX_PER_DAY = 200;
    private static final long LONG_WINDOW_SECONDS = 600;

    private final LongSupplier nanos;
    private final Map<Key, Repeats> open = new HashMap<>(); // guarded by this
    private final Map<Key, Integer> kinds = new HashMap<>(); // guarded by this
    private final Map<Key, Budget> budgets = new HashMap<>(); // by kind; guarded by this
    private final Deque<Repeats> byAge = new ArrayDeque<>(); // guarded by this
    private final Deque<Repeats> longByAge = new ArrayDeque<>(); // guarded by this

    private record Key(Actor actor, String action, String subject, AuditEvent.Outcome outcome, String cause) {
        static Key of(AuditEvent event) {
            return new Key(event.actor(), event.action(), event.subject(), event.outcome(), event.cause());
        }

        Key kind() {
            return new Key(Actor.SYSTEM, action, "(several)", outcome, cause);
        }
    }

    /** The hourly and daily allowance of individual lines for one kind of event. */
    private static final class Budget {
        private long hour;
        private long day;
        private int inHour;
        private int inDay;

        Budget(long now) {
            hour = now;
            day = now;
        }

        boolean hasRemaining(long now) {
            if (now - hour >= TimeUnit.HOURS.toNanos(1)) {
                hour = now;
                inHour = 0;
            }
            if (now - day >= TimeUnit.DAYS.toNanos(1)) {
                day = now;
                inDay = 0;
            }
            return inHour < MAX_PER_HOUR && inDay < MAX_PER_DAY;
        }

        void take() {
            inHour++;
            inDay++;
        }
    }

    private static final class Repeats {
        private final Key key;
        private final long since;
        private final long seconds;
        private long suppressed;

        Repeats(Key key, long since, long seconds) {
            this.key = key;
            this.since = since;
            this.seconds = seconds;
        }

        AuditEvent event() {
            String detail = (suppressed == 1 ? "1 more time" : suppressed + " more times")
                    + " within "
                    + seconds
                    + " s"
                    + (key.equals(key.kind()) ? ", for various actors or subjects" : "");
            return new AuditEvent(key.actor, key.action, key.subject, key.outcome, key.cause, detail);
        }
    }

    public RepeatFilter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns true if the event should be written now, or false if it was counted as a repeat. */
    public synchronized boolean admit(AuditEvent event) {
        if (event.outcome() == AuditEvent.Outcome.DONE) {
            return true;
        }
        Key key = Key.of(event);
        Key kind = key.kind();
        Repeats repeats = open.get(key);
        long now = nanos.getAsLong();
        Budget budget = budgets.computeIfAbsent(kind, any -> new Budget(now));
        boolean left = budget.hasRemaining(now);
        if (repeats == null && left && kinds.getOrDefault(kind, 0) < MAX_DISTINCT) {
            byAge.add(begin(key, now, WINDOW_SECONDS));
            kinds.merge(kind, 1, Integer::sum);
            budget.take();
            return true;
        }
        Repeats counted = repeats != null ? repeats : open.get(kind);
        if (counted == null) {
            counted = begin(kind, now, left ? WINDOW_SECONDS : LONG_WINDOW_SECONDS);
            (left ? byAge : longByAge).add(counted);
        }
        counted.suppressed++;
        return false;
    }

    private Repeats begin(Key key, long now, long seconds) {
        Repeats repeats = new Repeats(key, now, seconds);
        open.put(key, repeats);
        return repeats;
    }

    /** Removes and returns the summary events whose window has expired. */
    public synchronized List<AuditEvent> due() {
        long now = nanos.getAsLong();
        List<AuditEvent> lines = take(byAge, now - TimeUnit.SECONDS.toNanos(WINDOW_SECONDS));
        lines.addAll(take(longByAge, now - TimeUnit.SECONDS.toNanos(LONG_WINDOW_SECONDS)));
        return lines;
    }

    /** Removes and returns all pending summary events. Called on shutdown. */
    public synchronized List<AuditEvent> all() {
        List<AuditEvent> lines = take(byAge, nanos.getAsLong());
        lines.addAll(take(longByAge, nanos.getAsLong()));
        return lines;
    }

    private List<AuditEvent> take(Deque<Repeats> from, long until) {
        List<AuditEvent> lines = new ArrayList<>();
        while (!from.isEmpty() && from.element().since - until <= 0) {
            Repeats repeats = from.remove();
            open.remove(repeats.key);
            if (!repeats.key.equals(repeats.key.kind())) {
                kinds.computeIfPresent(repeats.key.kind(), (kind, n) -> n > 1 ? n - 1 : null);
            }
            if (repeats.suppressed > 0) {
                lines.add(repeats.event());
            }
        }
        return lines;
    }
}
