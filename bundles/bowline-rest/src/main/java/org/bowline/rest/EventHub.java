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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.bowline.base.thread.Bindings;
import org.bowline.base.thread.NamedThreads;
import org.bowline.rest.WatchedSource.Topic;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic.Audience;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes changes to all connected clients. A client first receives a snapshot. After that, it receives the complete
 * value of each topic that changes, and a ping every 15 s. Changes are sent immediately, but each topic is limited to
 * two events per second. The hub keeps running while the modules that provide the topics are replaced.
 *
 * <p>A client that reconnects with its last event id receives only the latest value of each topic that changed after
 * that event. The hub therefore stores just one fingerprint per topic, and a client can resume after any length of
 * time. An event id is valid only for the hub that issued it, and for the same role. A client with an invalid id
 * receives a snapshot.
 *
 * <p>Owns one thread, {@code bowline-events}, which runs while at least one client is connected.
 */
@Component(service = EventHub.class)
public final class EventHub {
    private static final Logger LOG = LoggerFactory.getLogger(EventHub.class);
    static final Duration PACE = Duration.ofMillis(500);

    /** The number of events that can be sent without delay for a topic that has been idle for two seconds. */
    private static final int BURST = 4;

    private static final long PING_INTERVAL = TimeUnit.SECONDS.toNanos(15);

    /** The interval at which the hub checks for added or removed sources and for disconnected clients. */
    private static final long POLL_INTERVAL = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int MAX_STREAMS = 200;
    private static final long MAX_UNSENT = 24 << 20; // bytes, across all streams; a catalog of 20 000 items takes 6 MB
    private static final String PING_EVENT = "ping";
    private static final byte[] END = {'\n', '\n'};

    /** The minimum interval between events in which only volatile fields changed. */
    private static final long VOLATILE_INTERVAL = TimeUnit.SECONDS.toNanos(5);

    /** The last event sent for a topic: its fingerprints, its event number and its send time ({@code nanoTime}). */
    private record Sent(String fingerprint, String fullFingerprint, long event, long at) {
        boolean covers(Topic topic, long now) {
            return fingerprint.equals(topic.fingerprint())
                    && (fullFingerprint.equals(topic.fullFingerprint()) || now - at < VOLATILE_INTERVAL);
        }
    }

    private final Bindings bindings = new Bindings();
    private final List<EventSource> sources = new CopyOnWriteArrayList<>();
    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final LongSupplier nanos;
    private final String hubId = Long.toHexString(new SecureRandom().nextLong()); // the prefix of all event ids
    private final Map<String, Sent> sent = new ConcurrentHashMap<>(); // by topic
    private final long pace; // ns
    private final Semaphore changes = new Semaphore(0); // wakes the sender thread
    private volatile boolean stopped;

    // Used for rate limiting. Maps each topic to the nanoTime at which its latest event would have been sent if all
    // events were evenly spaced. Guarded by this.
    private final Map<String, Long> paced = new HashMap<>();

    private @Nullable Thread thread; // guarded by this
    private long events; // guarded by this
    private boolean failing; // accessed only by the sender thread

    @Activate // wiring only
    public EventHub() {
        this(System::nanoTime, PACE);
    }

    EventHub(LongSupplier nanos, Duration pace) {
        this.nanos = nanos;
        this.pace = pace.toNanos();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindSource(ServiceReference<EventSource> reference, EventSource source) {
        bindings.bind(reference, () -> addSource(source), () -> removeSource(source));
    }

    void unbindSource(ServiceReference<EventSource> reference) {
        bindings.unbind(reference);
    }

    void addSource(EventSource source) {
        sources.add(source);
        changes.release();
    }

    void removeSource(EventSource source) {
        sources.remove(source);
        Fingerprints.clearCaches();
    }

    /**
     * Subscribes a stream. The stream first receives a snapshot, or the changes since its last event, and then all
     * future changes.
     *
     * @param lastEventId the id of the last event that the client received
     * @return false if there are too many streams or the hub has stopped
     */
    synchronized boolean join(EventStream stream, Optional<String> lastEventId) {
        if (streams.size() >= MAX_STREAMS || stopped) {
            return false;
        }
        List<Topic> now = sources.stream()
                .flatMap(source -> WatchedSource.read(source).stream())
                .toList();
        if (streams.isEmpty()) {
            paced.clear();
            now.forEach(this::send); // changes are not tracked while no client is connected
        }
        // Forget unavailable topics, so that they are sent to this stream when they become available again.
        sent.keySet().retainAll(now.stream().map(Topic::name).toList());
        now.forEach(topic -> sent.computeIfAbsent(topic.name(), unknown -> next(topic)));
        Audience to = stream.audience();
        OptionalLong last = lastEventId.map(id -> number(id, to.role())).orElse(OptionalLong.empty());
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

    private long lastEvent(Topic topic) {
        return Objects.requireNonNull(sent.get(topic.name())).event();
    }

    /** Sends the topics that changed after the given event, then a ping to signal that the client is up to date. */
    private void resume(EventStream stream, List<Topic> now, long last) {
        Audience to = stream.audience();
        now.stream()
                .filter(topic -> topic.isFor(to) && lastEvent(topic) > last)
                .sorted(Comparator.comparingLong(this::lastEvent))
                .forEach(topic -> stream.offer(topic.name(), event(lastEvent(topic), to, topic)));
        stream.offer(PING_EVENT, event(++events, to.role(), PING_EVENT, Map.of()));
    }

    /** Returns the event number in an id, or empty if this hub did not issue the id for the given role. */
    private OptionalLong number(String id, Role role) {
        String[] parts = id.split("-");
        boolean valid = parts.length == 3 && parts[0].equals(hubId) && parts[1].equals(role.label());
        return valid && parts[2].matches("[0-9]{1,18}")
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
            long lastPing = System.nanoTime();
            while (!stopped && sendPending(modules)) {
                long now = System.nanoTime();
                if (now - lastPing >= PING_INTERVAL) {
                    lastPing = now;
                    ping();
                }
                long due = modules.stream()
                        .mapToLong(module -> module.throttle().untilDue(now))
                        .min()
                        .orElse(POLL_INTERVAL);
                if (changes.tryAcquire(
                        Math.max(0, failing ? POLL_INTERVAL : Math.min(POLL_INTERVAL, due)), TimeUnit.NANOSECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            modules.forEach(WatchedSource::close);
        }
    }

    /** Sends pending changes and returns whether the thread is still needed. A failure does not stop the thread. */
    private boolean sendPending(List<WatchedSource> modules) {
        try {
            if (!hasStreams()) {
                return false;
            }
            syncSources(modules);
            modules.forEach(this::send);
            failing = false;
        } catch (RuntimeException e) {
            if (failing) {
                LOG.debug("Sending events is still failing", e);
            } else {
                LOG.warn("Cannot send events; retrying shortly", e);
            }
            failing = true;
        }
        return true;
    }

    /** Updates the watched sources to match the currently registered ones. */
    @SuppressWarnings("ReferenceEquality") // services are compared by identity
    private void syncSources(List<WatchedSource> watched) {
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

    /** Removes closed streams and returns whether any remain. If none do, the sender thread must exit. */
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
            LOG.warn("Cannot send an event; will retry on the next change", e);
        }
        module.throttle().done(began, System.nanoTime(), delay);
    }

    private synchronized void ping() {
        long number = ++events;
        for (EventStream stream : streams) {
            Role role = stream.client().role();
            stream.offer(PING_EVENT, event(number, role, PING_EVENT, Map.of()));
        }
    }

    /** Allocates the next event number for a topic. */
    private Sent next(Topic topic) {
        return new Sent(topic.fingerprint(), topic.fullFingerprint(), ++events, nanos.getAsLong());
    }

    /**
     * Sends a topic if it has changed. Returns the delay in nanoseconds if the topic is rate-limited, or 0 otherwise.
     */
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

    /**
     * Closes the longest-stalled streams until the remaining unsent events fit within the memory limit. Browsers
     * reconnect automatically.
     */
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
        String id = hubId + "-" + role.label() + "-" + number;
        String text = "id: " + id + "\nevent: " + name + "\ndata: ";
        byte[] head = text.getBytes(StandardCharsets.UTF_8);
        byte[] json = ApiJson.bytes(data); // can be megabytes in a large group, so avoid extra copies
        ByteBuffer event = ByteBuffer.allocate(head.length + json.length + END.length);
        return event.put(head).put(json).put(END).array();
    }
}
