package org.bowline.peers.presence;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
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
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ThreadPools;
import org.bowline.peers.ChannelRegistry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements presence with heartbeats over {@code presence/1}. Each host sends its own status to its leader, and
 * leaders forward all statuses to every host. Without a leader, hosts send directly to each other.
 *
 * <p>Owns the thread {@code bowline-presence}, which initiates all sends and calls the listeners, and the threads of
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
    private final AtomicBoolean progressPending = new AtomicBoolean(); // for the next heartbeat
    private final PresenceDiallers diallers;
    private volatile long flushedAt = System.nanoTime() - TimeUnit.SECONDS.toNanos(1);
    private volatile boolean onlyMember;
    private boolean wasStandalone; // at the last heartbeat; ticker thread only
    private ClockDifference clock = new ClockDifference(0); // ticker thread only
    private Subscription trustWatch = () -> {};

    @Activate // wiring only; no threads run until start()
    public HeartbeatPresence(
            @Reference Peers peers,
            @Reference Trust trust,
            @Reference Identity identity,
            @Reference Host host,
            @Reference ChannelRegistry registry) {
        this(peers, trust, identity.id(), uniqueBootId(host.bootId()), HeartbeatTiming.DEFAULT, registry);
    }

    /**
     * Generates a new boot id each time this module starts. The change counter restarts at 1, so other hosts would
     * otherwise discard the new updates as stale.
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
        ThreadPools.repeat(ticker, this::beatUnlessStandalone, timing.beat(), timing.beat());
    }

    @Deactivate
    void stop() {
        trustWatch.close();
        ticker.shutdownNow();
        diallers.stop();
        links.stop();
    }

    @Override
    public void publish(String key, byte[] value) {
        check(key, value);
        if (table.publish(key, value)) {
            changed();
        }
    }

    @Override
    public void publishProgress(String key, byte[] value) {
        check(key, value);
        if (table.publishProgress(key, value)) {
            progressed();
        }
    }

    private static void check(String key, byte[] value) {
        if (key.isBlank() || key.length() > PresenceMessageCodec.MAX_KEY) {
            throw new IllegalArgumentException("invalid presence key (" + key.length() + " characters): " + key);
        }
        if (value.length > MAX_VALUE) {
            throw new IllegalArgumentException(
                    "the value of " + key + " is " + value.length + " bytes long, expected at most " + MAX_VALUE);
        }
    }

    @Override
    public Map<HostId, PresenceReport> reports() {
        return table.reports();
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
    public void configurePeers(Set<HostId> dial, Set<HostId> leaders, boolean detector) {
        if (table.isConfigured(dial, leaders, detector)) {
            return;
        }
        Set<HostId> reopen = table.configurePeers(dial, leaders, detector);
        links.closeAll(link -> reopen.contains(link.state.peer));
        dialDesiredHosts();
        changed();
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(() -> {
            try {
                changed.run();
            } catch (RuntimeException e) { // continue with the other listeners
                LOG.warn("A presence listener failed; it will be called again on the next change", e);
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
            changed(); // send the full state to the new peer immediately
            InputStream in = new BufferedInputStream(channel.input());
            PresenceDeltaDecoder deltas = new PresenceDeltaDecoder();
            for (Optional<PresenceMessage> message = codec.read(channel, in);
                    message.isPresent();
                    message = codec.read(channel, in)) {
                PresenceMessage complete =
                        deltas.complete(message.get(), host -> table.mayReport(channel.peer(), host));
                boolean updated = table.receive(link.state, complete);
                links.received(link);
                if (updated && complete.progress()) {
                    progressed();
                } else if (updated) {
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

    /**
     * Handles a progress update. A failure detector batches the progress of all hosts and sends it to all peers with
     * its next heartbeat.
     */
    private void progressed() {
        if (table.isDetector()) {
            progressPending.set(true);
        } else {
            changed();
        }
    }

    /** Schedules a message with the changes for all peers. Several calls may be coalesced into one message. */
    private void changed() {
        if (flushDue.compareAndSet(false, true)) {
            long pause = (table.isDetector() ? timing.mergePause() : timing.ownPause()).toNanos();
            long wait = Math.max(0, flushedAt + pause - System.nanoTime());
            ThreadPools.schedule(ticker, this::flush, Duration.ofNanos(wait));
        }
    }

    private void flush() {
        flushDue.set(false);
        flushedAt = System.nanoTime();
        try {
            send(false);
            listeners.notifyListeners();
        } catch (RuntimeException e) {
            LOG.warn("Cannot send presence updates; retrying on the next change", e);
        }
    }

    /**
     * Sends a heartbeat unless this host is standalone. A host that has just become standalone runs one last heartbeat
     * to clear its reports about other hosts.
     */
    private void beatUnlessStandalone() {
        boolean alone = onlyMember && links.open().isEmpty();
        if (!alone || !wasStandalone) {
            beat();
        }
        wasStandalone = alone;
    }

    private void beat() {
        try {
            registry.withdraw(table.isReplaced());
            boolean updated = table.beat();
            updated |= progressPending.getAndSet(false);
            updated |= table.publish(COPIES, copies());
            updated |= table.publish(ClockDifference.KEY, clock());
            if (updated) {
                changed();
            }
            links.closeAll(link -> link.stuck(timing.stuck()));
            dialDesiredHosts();
            send(true);
        } catch (RuntimeException | Error e) { // for example, no thread can be created
            LOG.warn("Cannot send a heartbeat; retrying at the next interval", e);
        }
    }

    /** Lists the detected copies of other hosts, with one host id and address per line. */
    private byte[] copies() {
        return links.open().stream()
                .filter(link -> table.original(link.state).isPresent())
                .map(link -> link.state.peer + " " + link.channel.remote().ip())
                .sorted()
                .limit(CopyHealth.MAX_COPIES)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the address of a running copy of this host, or an empty string if this host is the copy. */
    Optional<String> copy() {
        if (table.isSuspectedCopy()) {
            return Optional.of("");
        }
        return table.trustedValues(COPIES).stream()
                .flatMap(value -> new String(value, StandardCharsets.US_ASCII).lines())
                .filter(line -> line.startsWith(self + " "))
                .map(line -> line.substring(HostId.LENGTH + 1))
                .findFirst();
    }

    /** Encodes this host's clock offset from the leader. Changes of up to one second are ignored. */
    private byte[] clock() {
        long ahead = Math.round(table.clockAhead() / 1000.0);
        if (Math.abs(ahead - clock.seconds()) > 1) {
            clock = new ClockDifference(ahead);
        }
        String text = Math.abs(clock.seconds()) < ClockDifference.MIN_REPORTED_SECONDS ? "" : "" + clock.seconds();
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
            LOG.debug("Host {} has not read the last message yet; deferring the next one", link.state.peer);
        }
    }

    /** Sends the changes that were deferred while the channel was busy. */
    private void catchUp(PresenceChannel link) {
        ticker.execute(() -> send(link, new HeartbeatBatch(table, codec, false)));
    }

    private void dialDesiredHosts() {
        synchronized (diallers) { // so that the newest decision is applied last
            Set<HostId> desired = table.desiredPeers(links.inboundHosts());
            diallers.setDesired(desired, table.urgent(desired));
        }
    }
}
