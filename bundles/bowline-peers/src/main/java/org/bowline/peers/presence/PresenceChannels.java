package org.bowline.peers.presence;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.base.thread.ThreadPools;

/**
 * The open presence channels and the small pool of {@code bowline-presence-send} threads that write to them.
 * Thread-safe and non-blocking.
 */
final class PresenceChannels {
    private static final int SENDERS = 2;

    private final Set<PresenceChannel> open = ConcurrentHashMap.newKeySet();
    final ThreadPoolExecutor senders = ThreadPools.queued("bowline-presence-send", SENDERS);
    private final Consumer<Channel> closer;
    private final Consumer<PresenceChannel> awaited;

    /**
     * @param closer closes a channel without blocking
     * @param awaited called when a channel with a deferred write becomes idle
     */
    PresenceChannels(Consumer<Channel> closer, Consumer<PresenceChannel> awaited) {
        this.closer = closer;
        this.awaited = awaited;
    }

    void add(PresenceChannel link) {
        open.add(link);
    }

    /**
     * Closes the peer's older inbound channels once a message arrives on this one. Closing them earlier is unsafe,
     * because a copy of the peer may have opened this channel.
     */
    void received(PresenceChannel link) {
        if (link.accepted && !link.received && !link.state.copy) {
            closeAll(old -> old.accepted && old.received && old.state.peer.equals(link.state.peer));
            link.received = true;
        }
    }

    void remove(PresenceChannel link) {
        open.remove(link);
    }

    Set<PresenceChannel> open() {
        return open;
    }

    /** Returns the hosts that have an inbound channel to this host. */
    Set<HostId> inboundHosts() {
        return open.stream()
                .filter(link -> link.accepted)
                .map(link -> link.state.peer)
                .collect(Collectors.toSet());
    }

    /** Writes the frames on another thread. The channel must have been claimed. */
    void send(PresenceChannel link, List<byte[]> frames) {
        senders.execute(() -> {
            if (link.write(frames)) {
                awaited.accept(link);
            }
        });
    }

    void closeAll(Predicate<PresenceChannel> filter) {
        open.stream().filter(filter).map(link -> link.channel).forEach(closer);
    }

    /** Closes every channel and stops the threads. */
    void stop() {
        closeAll(link -> true);
        senders.shutdownNow();
    }
}
