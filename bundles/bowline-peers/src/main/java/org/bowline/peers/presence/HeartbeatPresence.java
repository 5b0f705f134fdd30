package org.bowline.peers.presence;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.bowline.api.ChangeListeners;
import org.bowline.api.Subscription;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.thread.ThreadPools;
import org.bowline.peers.ChannelRegistry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Presence by heartbeats over {@code presence/1}: every host sends what it reports about itself to its leader, and
 * leaders send everything to everybody. Without a leader, hosts send to each other.
 *
 * <p>Owns the thread {@code bowline-presence}, which alone sends and calls listeners, and those of
 * {@link PresenceChannels} and {@link PresenceDiallers}.
 */
@Component(service = {Presence.class, ProtocolHandler.class, HeartbeatPresence.class})
public final class HeartbeatPresence implements Presence, ProtocolHandler {
    static final String PROTOCOL = "presence/1";

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatPresence.class);

    private final HostId self;
    private final ChannelRegistry registry;
    private final Trust trust;
    private final HeartbeatTiming timing;
    private final PresenceTable table;
    final PresenceChannels links;
    private final ChangeListeners listeners = new ChangeListeners();
    private final PresenceMessageCodec codec = new PresenceMessageCodec();
    private final ScheduledThreadPoolExecutor ticker = ThreadPools.timer("bowline-presence");
    private final AtomicBoolean flushDue = new AtomicBoolean();
    private final AtomicBoolean progressWaits = new AtomicBoolean(); // for the next heartbeat
    private final PresenceDiallers diallers;
    private volatile long flushedAt = System.nanoTime() - TimeUnit.SECONDS.toNanos(1);
    private volatile boolean onlyMember;
    private boolean wasAlone; // at the last heartbeat; the ticker alone
    private ClockDifference clock = new ClockDifference(0); // the ticker alone
    private Subscription trustWatch = () -> {};

    @Activate // wiring only; no thread runs before start
    public HeartbeatPresence(
            @Reference Peers peers,
            @Reference Trust trust,
            @Reference Identity identity,
            @Reference Host host,
            @Reference ChannelRegistry registry) {
        this(peers, trust, identity.id(), uniqueBootId(host.bootId()), HeartbeatTiming.USUAL, registry);
    }

    /**
     * Each start of this module has a boot id of its own: it counts its changes from 1 again, and other hosts would
     * take them for old ones if they knew the id.
     */
    private static String uniqueBootId(String bootId) {
        return bootId + "." + Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    HeartbeatPresence(
            Peers peers, Trust trust, HostId self, String bootId, HeartbeatTiming timing, ChannelRegistry registry) {
        this.registry = registry;
        this.self = self;
        this.trust = trust;
        this.timing = timing;
        table = new PresenceTable(self, bootId, timing, System::nanoTime, System::currentTimeMillis);
        long spread = timing.beat().toMillis();
        links = new PresenceChannels(registry::closeSoon, this::catchUp);
        diallers = new PresenceDiallers(peers, this::read, ticker, registry::closeSoon, spread);
    }

    @Activate
    void start() {
        trustWatch = trust.watch(this::trustChanged);
        trustChanged();
        long beat = timing.beat().toMillis();
        ticker.scheduleWithFixedDelay(this::beatUnlessAlone, beat, beat, TimeUnit.MILLISECONDS);
    }

    @Deactivate
    void stop() {
        trustWatch.close();
        ticker.shutdownNow();
        diallers.stop();
        links.stop();
    }

    @Override
    public void say(String key, byte[] value) {
        check(key, value);
        if (table.say(key, value)) {
            changed();
        }
    }

    @Override
    public void sayProgress(String key, byte[] value) {
        check(key, value);
        if (table.sayProgress(key, value)) {
            progressed();
        }
    }

    private static void check(String key, byte[] value) {
        if (key.isBlank() || key.length() > PresenceMessageCodec.MAX_KEY) {
            throw new IllegalArgumentException("key of " + key.length() + " characters: " + key);
        }
        if (value.length > MAX_VALUE) {
            throw new IllegalArgumentException(key + " of " + value.length + " bytes, expected at most " + MAX_VALUE);
        }
    }

    @Override
    public Map<HostId, PresenceReport> heard() {
        return table.heard();
    }

    @Override
    public boolean isReplaced() {
        return table.isReplaced();
    }

    @Override
    public void withdraw() {
        table.withdraw();
        registry.withdraw(true);
    }

    @Override
    public void arrange(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        if (table.isArranged(dial, leaders, detector)) {
            return;
        }
        Set<HostId> promoted = table.arrange(dial, leaders, detector);
        links.closeAll(link -> promoted.contains(link.state.peer));
        dialWanted();
        changed();
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(() -> {
            try {
                changed.run();
            } catch (RuntimeException e) { // the others are called all the same
                LOG.warn("A listener of presence failed; it is called again next time", e);
            }
        });
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        read(channel, true);
    }

    private void read(Channel channel, boolean accepted) throws IOException {
        channel.readTimeout(timing.silence());
        PresenceChannel link = new PresenceChannel(channel, table.join(channel.peer()), accepted);
        links.add(link);
        try {
            changed(); // the peer is told everything at once
            InputStream in = new BufferedInputStream(channel.input());
            PresenceDeltaDecoder deltas = new PresenceDeltaDecoder();
            for (Optional<PresenceMessage> message = codec.read(channel, in);
                    message.isPresent();
                    message = codec.read(channel, in)) {
                PresenceMessage whole = deltas.complete(message.get(), host -> table.mayReport(channel.peer(), host));
                boolean news = table.hear(link.state, whole);
                links.received(link);
                if (news && whole.progress()) {
                    progressed();
                } else if (news) {
                    changed();
                }
            }
        } finally {
            links.remove(link);
            table.leave(link.state);
        }
    }

    private void trustChanged() {
        Set<HostId> members = trust.all().stream().map(TrustedHost::id).collect(Collectors.toUnmodifiableSet());
        onlyMember = members.stream().allMatch(self::equals);
        if (table.members(members)) {
            changed();
        }
    }

    /** A failure detector collects the progress of all hosts, and sends it to all peers with its next heartbeat. */
    private void progressed() {
        if (table.isDetector()) {
            progressWaits.set(true);
        } else {
            changed();
        }
    }

    /** Sends what changed to all peers, soon; several calls may lead to one message. */
    private void changed() {
        if (flushDue.compareAndSet(false, true)) {
            long pause = (table.isDetector() ? timing.mergePause() : timing.ownPause()).toNanos();
            long wait = Math.max(0, flushedAt + pause - System.nanoTime());
            ticker.schedule(this::flush, wait, TimeUnit.NANOSECONDS);
        }
    }

    private void flush() {
        flushDue.set(false);
        flushedAt = System.nanoTime();
        try {
            send(false);
            listeners.wake();
        } catch (RuntimeException e) {
            LOG.warn("Presence could not be sent; tried again at the next change", e);
        }
    }

    /** A host that is alone beats once more, to take back what it has said about others. */
    private void beatUnlessAlone() {
        boolean alone = onlyMember && links.open().isEmpty();
        if (!alone || !wasAlone) {
            beat();
        }
        wasAlone = alone;
    }

    private void beat() {
        try {
            registry.withdraw(table.isReplaced());
            boolean news = table.beat() | progressWaits.getAndSet(false);
            news |= table.say(COPIES, copies());
            news |= table.say(ClockDifference.KEY, clock());
            if (news) {
                changed();
            }
            links.closeAll(link -> link.stuck(timing.stuck()));
            dialWanted();
            send(true);
        } catch (RuntimeException | Error e) { // such as that no thread can be made
            LOG.warn("A heartbeat failed; the next one follows", e);
        }
    }

    /** Where machines run that have another host's key beside it, a line each. */
    private byte[] copies() {
        return links.open().stream()
                .filter(link -> table.original(link.state).isPresent())
                .map(link -> link.state.peer + " " + link.channel.remote().ip())
                .sorted()
                .limit(CopyHealth.MOST)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Where a copy of this host runs, which has the same key; an empty text if this host is the copy. */
    Optional<String> copy() {
        if (table.isDoubted()) {
            return Optional.of("");
        }
        return table.believed(COPIES).stream()
                .flatMap(said -> new String(said, StandardCharsets.US_ASCII).lines())
                .filter(line -> line.startsWith(self + " "))
                .map(line -> line.substring(HostId.LENGTH + 1))
                .findFirst();
    }

    /** How far this host's clock is from the leader's; a difference of one second more or less is not reported. */
    private byte[] clock() {
        long ahead = Math.round(table.clockAhead() / 1000.0);
        if (Math.abs(ahead - clock.seconds()) > 1) {
            clock = new ClockDifference(ahead);
        }
        String text = Math.abs(clock.seconds()) < ClockDifference.TOLD ? "" : "" + clock.seconds();
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void send(boolean isBeat) {
        HeartbeatBatch batch = new HeartbeatBatch(table, codec, isBeat);
        for (PresenceChannel link : links.open()) {
            send(link, batch);
        }
    }

    private void send(PresenceChannel link, HeartbeatBatch batch) {
        if (batch.isEmpty(link.state)) {
            return;
        }
        if (link.claim()) {
            links.send(link, batch.take(link.state));
        } else {
            LOG.debug("{} has not read the last message yet; it gets the next one after that", link.state.peer);
        }
    }

    /** A link is idle now that was still writing when there was something to send. */
    private void catchUp(PresenceChannel link) {
        ticker.execute(() -> send(link, new HeartbeatBatch(table, codec, false)));
    }

    private void dialWanted() {
        synchronized (diallers) { // so that the newest decision is applied last
            Set<HostId> wanted = table.wanted(links.answered());
            diallers.want(wanted, table.urgent(wanted));
        }
    }
}
