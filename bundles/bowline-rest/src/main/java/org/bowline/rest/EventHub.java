package org.bowline.rest;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.bowline.base.thread.NamedThreads;
import org.bowline.rest.WatchedSource.Topic;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic.Audience;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells every open page what changed: a snapshot first, then each topic whole when it differs, and a ping every 15 s.
 * Changes are sent at once, as long as they are no more than two a second per topic; a busier topic is sent twice a
 * second. It outlives the modules that it tells of.
 *
 * <p>A page that comes back with the id of the last event it has seen is sent what changed since instead of all: of
 * each topic the newest value, so nothing but one fingerprint for each is kept for it, and no absence is too long. An
 * id names this hub and the role it was sent for; any other is answered by a snapshot.
 *
 * <p>Owns one thread, {@code bowline-events}, that lives while somebody listens.
 */
@Component(service = EventHub.class)
public final class EventHub {
    private static final Logger LOG = LoggerFactory.getLogger(EventHub.class);
    static final Duration PACE = Duration.ofMillis(500);

    /** Events of one topic that are sent without a pause once it was calm for two seconds. */
    private static final int BURST = 4;

    private static final long PING = TimeUnit.SECONDS.toNanos(15);

    /** How often to see whether modules and pages are still there. */
    private static final long UPKEEP = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int MAX_STREAMS = 200;
    private static final long MAX_UNSENT = 24 << 20; // bytes in all streams; a catalog of 20 000 items takes 6 MB
    private static final String PINGED = "ping";
    private static final byte[] END = {'\n', '\n'};

    /** What is no news by itself is sent no more often. */
    private static final long CALM = TimeUnit.SECONDS.toNanos(5);

    /** What every stream knows of a topic, by which event, and since which nanoTime. */
    private record Sent(String fingerprint, String pulse, long event, long at) {
        boolean covers(Topic topic, long now) {
            return fingerprint.equals(topic.fingerprint()) && (pulse.equals(topic.pulse()) || now - at < CALM);
        }
    }

    private final List<EventSource> sources = new CopyOnWriteArrayList<>();
    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final LongSupplier nanos;
    private final String start = Long.toHexString(new SecureRandom().nextLong()); // tells this hub's ids from others
    private final Map<String, Sent> sent = new ConcurrentHashMap<>(); // by topic
    private final long pace; // ns
    private final Semaphore changes = new Semaphore(0); // wakes the thread
    private volatile boolean stopped;

    // By when the events sent would have gone out one pace after another, nanoTime by topic; guarded by this.
    private final Map<String, Long> paced = new HashMap<>();

    private @Nullable Thread thread; // guarded by this
    private long events; // guarded by this
    private boolean failing; // the thread's own

    @Activate // wiring only
    public EventHub() {
        this(System::nanoTime, PACE);
    }

    EventHub(LongSupplier nanos, Duration pace) {
        this.nanos = nanos;
        this.pace = pace.toNanos();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(EventSource source) {
        sources.add(source);
        changes.release();
    }

    void removeSource(EventSource source) {
        sources.remove(source);
        Fingerprints.clearCaches();
    }

    /**
     * Sends that stream a snapshot, or what changed since the event it names, and from now on what changes.
     *
     * @param seen the id of the last event that it has seen
     * @return false if there are too many
     */
    synchronized boolean join(EventStream stream, Optional<String> seen) {
        if (streams.size() >= MAX_STREAMS || stopped) {
            return false;
        }
        List<Topic> now = sources.stream()
                .flatMap(source -> WatchedSource.read(source).stream())
                .toList();
        if (streams.isEmpty()) {
            paced.clear();
            now.forEach(this::send); // nobody looked since the last one left
        }
        // What is away is news to this stream when it returns, as it is then.
        sent.keySet().retainAll(now.stream().map(Topic::name).toList());
        now.forEach(topic -> sent.computeIfAbsent(topic.name(), unknown -> next(topic)));
        Audience to = stream.audience();
        OptionalLong last = seen.map(id -> number(id, to.role())).orElse(OptionalLong.empty());
        if (last.isPresent()) {
            resume(stream, now, last.getAsLong());
        } else {
            Map<String, Object> snapshot = new LinkedHashMap<>();
            now.stream()
                    .filter(topic -> topic.isFor(to))
                    .forEach(topic ->
                            snapshot.put(topic.name(), topic.topic().view().apply(to)));
            stream.offer("snapshot", event(++events, to.role(), "snapshot", snapshot));
        }
        streams.add(stream);
        closeSlowStreams();
        if (thread == null) {
            thread = NamedThreads.start("bowline-events", this::run);
        }
        return true;
    }

    /** The ping at the end tells the page that it is up to date. */
    private void resume(EventStream stream, List<Topic> now, long last) {
        Audience to = stream.audience();
        now.stream()
                .filter(topic -> topic.isFor(to) && sent.get(topic.name()).event() > last)
                .sorted(Comparator.comparingLong(topic -> sent.get(topic.name()).event()))
                .forEach(topic ->
                        stream.offer(topic.name(), event(sent.get(topic.name()).event(), to, topic)));
        stream.offer(PINGED, event(++events, to.role(), PINGED, Map.of()));
    }

    /** The number of an event of this hub for that role; empty for any other id. */
    private OptionalLong number(String id, Role role) {
        String[] parts = id.split("-");
        boolean own = parts.length == 3 && parts[0].equals(start) && parts[1].equals(role.word());
        return own && parts[2].matches("[0-9]{1,18}")
                ? OptionalLong.of(Long.parseLong(parts[2]))
                : OptionalLong.empty();
    }

    @Deactivate
    void stop() throws InterruptedException {
        Thread running;
        synchronized (this) {
            stopped = true;
            changes.release();
            running = thread;
        }
        if (running != null) {
            running.join(TimeUnit.SECONDS.toMillis(5));
        }
        streams.forEach(EventStream::close);
        streams.clear();
    }

    private void run() {
        List<WatchedSource> modules = new ArrayList<>();
        try {
            long pinged = System.nanoTime();
            while (!stopped && isNeeded(modules)) {
                long now = System.nanoTime();
                if (now - pinged >= PING) {
                    pinged = now;
                    ping();
                }
                long due = modules.stream()
                        .mapToLong(module -> module.throttle().untilDue(now))
                        .min()
                        .orElse(UPKEEP);
                if (changes.tryAcquire(Math.max(0, failing ? UPKEEP : Math.min(UPKEEP, due)), TimeUnit.NANOSECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            modules.forEach(WatchedSource::close);
        }
    }

    /** Sends what changed, and whether the thread is still needed; a round that fails does not end it. */
    private boolean isNeeded(List<WatchedSource> modules) {
        try {
            if (!hasStreams()) {
                return false;
            }
            follow(modules);
            modules.forEach(this::send);
            failing = false;
        } catch (RuntimeException e) {
            if (failing) {
                LOG.debug("Events still fail", e);
            } else {
                LOG.warn("Events could not be sent; tried again in a moment", e);
            }
            failing = true;
        }
        return true;
    }

    /** Watches exactly the sources that are registered now. */
    private void follow(List<WatchedSource> watched) {
        for (WatchedSource one : List.copyOf(watched)) {
            if (!sources.contains(one.source())) {
                watched.remove(one);
                one.close();
            }
        }
        sources.stream()
                .filter(source -> watched.stream().noneMatch(one -> one.source() == source))
                .forEach(source -> watched.add(new WatchedSource(source, changes::release)));
        watched.forEach(WatchedSource::subscribe);
    }

    /** Whether anybody listens; if not, there is no thread from now on. */
    private synchronized boolean hasStreams() {
        streams.stream()
                .filter(stream -> !stream.client().alive().getAsBoolean())
                .forEach(EventStream::close);
        streams.removeIf(EventStream::closed);
        if (streams.isEmpty()) {
            thread = null;
        }
        return !streams.isEmpty();
    }

    private synchronized void send(WatchedSource module) {
        long began = System.nanoTime();
        if (!module.throttle().take(began)) {
            return;
        }
        long delay = 0;
        try {
            for (Topic topic : WatchedSource.read(module.source())) {
                long wait = send(topic);
                if (wait > 0) {
                    delay = delay == 0 ? wait : Math.min(delay, wait);
                }
            }
        } catch (RuntimeException e) {
            LOG.warn("What changed could not be sent; it is tried with the next change", e);
        }
        module.throttle().done(began, System.nanoTime(), delay);
    }

    private synchronized void ping() {
        long number = ++events;
        for (EventStream stream : streams) {
            Role role = stream.client().role();
            stream.offer(PINGED, event(number, role, PINGED, Map.of()));
        }
    }

    /** The next event, which tells of that topic. */
    private Sent next(Topic topic) {
        return new Sent(topic.fingerprint(), topic.pulse(), ++events, nanos.getAsLong());
    }

    /** Sends a topic if it is news; nanoseconds it must wait for that, 0 if it need not. */
    private long send(Topic topic) {
        Sent before = sent.get(topic.name());
        if (before != null && before.covers(topic, nanos.getAsLong())) {
            return 0;
        }
        long time = System.nanoTime();
        long ahead = Math.max(0, paced.getOrDefault(topic.name(), time) - time);
        long wait = ahead - (BURST - 1) * pace;
        if (wait > 0) {
            return wait;
        }
        if (!streams.isEmpty()) {
            paced.put(topic.name(), time + ahead + pace);
        }
        Sent now = next(topic);
        sent.put(topic.name(), now);
        Map<Audience, byte[]> byAudience = new HashMap<>();
        for (EventStream stream : streams) {
            if (topic.isFor(stream.audience())) {
                stream.offer(
                        topic.name(),
                        byAudience.computeIfAbsent(stream.audience(), to -> event(now.event(), to, topic)));
            }
        }
        closeSlowStreams();
        return 0;
    }

    /** Closes the streams that have been stalled the longest, until the others fit into memory. Browsers reconnect. */
    private void closeSlowStreams() {
        List<EventStream> waiting = new ArrayList<>(
                streams.stream().filter(stream -> !stream.unsent().isEmpty()).toList());
        while (waiting.size() > 1 && unsentBytes(waiting) > MAX_UNSENT) {
            EventStream slowest = Collections.min(waiting, Comparator.comparingLong(EventStream::progressAt));
            waiting.remove(slowest);
            slowest.close();
        }
    }

    private static long unsentBytes(List<EventStream> streams) {
        return streams.stream()
                .flatMap(stream -> stream.unsent().stream())
                .distinct() // by identity, since these are arrays
                .mapToLong(event -> event.length)
                .sum();
    }

    private byte[] event(long number, Audience to, Topic topic) {
        return event(number, to.role(), topic.name(), topic.topic().view().apply(to));
    }

    private byte[] event(long number, Role role, String name, Object data) {
        String id = start + "-" + role.word() + "-" + number;
        String text = "id: " + id + "\nevent: " + name + "\ndata: ";
        byte[] head = text.getBytes(StandardCharsets.UTF_8);
        byte[] json = ApiJson.bytes(data); // megabytes in a large group: no copy more than it takes
        ByteBuffer event = ByteBuffer.allocate(head.length + json.length + END.length);
        return event.put(head).put(json).put(END).array();
    }
}
