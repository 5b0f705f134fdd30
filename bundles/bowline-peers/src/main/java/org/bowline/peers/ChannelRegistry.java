package org.bowline.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.base.connection.LogRateLimiter;
import org.bowline.base.thread.ThreadPools;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks every open channel, inbound or outbound. Closes a channel if its peer is no longer trusted, stops reading,
 * does not acknowledge in time, or is a non-member that exceeds its time limit. This service is internal to the module.
 *
 * <p>Owns the thread {@code bowline-peers-watch} and temporary {@code bowline-peers-close} threads. Closing a channel
 * can block if the peer is not reading, so it is done on separate threads.
 */
@Component(service = ChannelRegistry.class, configurationPid = PeerLimits.PID)
@Designate(ocd = PeerLimits.class)
public final class ChannelRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelRegistry.class);
    private static final int CLOSERS = 16;
    private static final long MAX_INTERVAL_MS = 1000;

    private final Trust trust;
    private final PeerLimits limits;
    private final Set<WatchedChannel> open = ConcurrentHashMap.newKeySet();
    private final MessageMemoryBudget memory;
    private final LogRateLimiter memoryWarnings = new LogRateLimiter();
    private final ScheduledThreadPoolExecutor timer = ThreadPools.timer("bowline-peers-watch");
    final ThreadPoolExecutor closers = ThreadPools.queued("bowline-peers-close", CLOSERS);
    private volatile boolean stopped;
    private volatile boolean withdrawn;
    private Subscription trustWatch = () -> {};

    @Activate // wiring only; no threads run until start()
    public ChannelRegistry(@Reference Trust trust, PeerLimits limits) {
        this.trust = trust;
        this.limits = limits;
        memory = new MessageMemoryBudget(limits.message_bytes());
        closers.setRejectedExecutionHandler((close, pool) -> close.run());
    }

    @Activate
    void start() {
        Duration round = Duration.ofMillis(Math.min(MAX_INTERVAL_MS, limits.write_deadline_ms() / 4 + 1));
        ThreadPools.repeat(timer, this::closeStuck, round, round);
        trustWatch = trust.watch(this::closeUntrusted);
    }

    @Deactivate
    void stop() {
        stopped = true;
        trustWatch.close();
        timer.shutdownNow();
        closeAll(channel -> true);
        closers.shutdown();
    }

    /**
     * Starts tracking a channel.
     *
     * @param via the channel's transport
     * @throws IOException if the channel is not allowed; it is then closed
     */
    WatchedChannel watch(Channel channel, Transport via) throws IOException {
        WatchedChannel watched = new WatchedChannel(channel, via, this::forget, this::hold);
        memory.enter(watched);
        open.add(watched);
        if (stopped) {
            closeSoon(watched);
            throw new IOException("this host is closing all channels");
        }
        if (!isAllowed(watched)) {
            closeSoon(watched);
            throw new IOException(
                    withdrawn
                            ? "another machine is using this host's key in the group"
                            : channel.peer() + " is not a member");
        }
        return watched;
    }

    private void forget(WatchedChannel closed) {
        open.remove(closed);
        memory.leave(closed);
    }

    private void hold(WatchedChannel channel, long bytes) throws IOException {
        List<WatchedChannel> evicted = memory.hold(channel, bytes);
        for (WatchedChannel largest : evicted) {
            if (memoryWarnings.allows()) {
                LOG.warn(
                        "Incoming messages exceed the limit of {} bytes, mostly from host {}; closing channel {}",
                        limits.message_bytes(),
                        largest.peer(),
                        largest);
            }
            closeSoon(largest);
        }
        if (evicted.contains(channel)) {
            throw new IOException("channel " + channel + " exceeded this host's memory limit");
        }
    }

    /**
     * Sets whether this host has withdrawn from the group because another machine is using its key. A withdrawn host
     * may use only the pairing and presence protocols, so that it can still detect when the other machine is gone.
     */
    public void withdraw(boolean now) {
        if (withdrawn != now) {
            withdrawn = now;
            closeUntrusted();
        }
    }

    /** Whether the inbound channel is meant for the other machine that is using this host's key. */
    boolean isForReplacement(WatchedChannel accepted) {
        return withdrawn && !accepted.protocol().startsWith("pair/");
    }

    private boolean isAllowed(WatchedChannel channel) {
        return trust.mayOpen(channel.peer(), channel.protocol())
                && (!withdrawn || channel.protocol().matches("(pair|presence)/.*"));
    }

    /** Whether any open channel matches the predicate. */
    boolean any(Predicate<WatchedChannel> filter) {
        return open.stream().anyMatch(filter);
    }

    /** Closes all matching channels without blocking. */
    void closeAll(Predicate<WatchedChannel> filter) {
        open.stream().filter(filter).forEach(this::closeSoon);
    }

    /** Closes the channel on a background thread, or on the calling thread if no thread can be created. */
    public void closeSoon(Channel channel) {
        try {
            closers.execute(channel::close);
        } catch (OutOfMemoryError e) {
            LOG.debug("Cannot create a thread to close channel {}", channel, e);
            channel.close();
        }
    }

    /** Schedules a short task on the watch thread. No tasks run after this component has stopped. */
    void later(Runnable task, Duration delay) {
        ThreadPools.schedule(timer, task, delay);
    }

    /** Returns the transports of the open channels, by host. */
    Map<HostId, Set<String>> transports() {
        Map<HostId, Set<String>> byHost = new TreeMap<>();
        for (WatchedChannel channel : open) {
            byHost.computeIfAbsent(channel.peer(), host -> new TreeSet<>())
                    .add(channel.via().name());
        }
        return byHost;
    }

    /** Returns the IP addresses of the members that have open channels. */
    Set<String> addresses() {
        return open.stream()
                .filter(channel -> trust.find(channel.peer()).isPresent())
                .map(channel -> channel.remote().ip())
                .collect(Collectors.toSet());
    }

    /** Returns the number of open channels. */
    int count() {
        return open.size();
    }

    private void closeUntrusted() {
        closeAll(channel -> !isAllowed(channel));
    }

    private void closeStuck() {
        Duration deadline = Duration.ofMillis(limits.write_deadline_ms());
        for (WatchedChannel channel : open) {
            countUnread(channel);
            if (channel.stuck(deadline)) {
                LOG.warn("Closing channel {} because the peer has not read anything for {}", channel, deadline);
                closeSoon(channel);
            } else if (channel.outlived()) {
                LOG.debug("Closing channel {} because it exceeded its time limit", channel);
                closeSoon(channel);
            }
        }
    }

    private static void countUnread(WatchedChannel channel) {
        try {
            channel.countUnread();
        } catch (IOException e) {
            LOG.debug("Channel {} is closed or closing", channel, e);
        }
    }
}
