package org.bowline.peers.presence;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.thread.ThreadPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a channel to every desired host. Connections to urgent hosts are opened immediately. The others are opened
 * a few at a time after random delays, to avoid a connection storm when a group loses its leader.
 *
 * <p>Owns one {@code bowline-presence-dial} thread per pending or open connection. Thread-safe and non-blocking.
 */
final class PresenceDiallers {
    private static final Logger LOG = LoggerFactory.getLogger(PresenceDiallers.class);
    /** The maximum number of concurrent non-urgent connection attempts. Established channels do not count. */
    static final int MAX_CONCURRENT_DIALS = 16;

    private final Peers peers;
    private final PresenceDialler.ChannelReader reader;
    private final ScheduledExecutorService timer;
    private final Consumer<Channel> closer;
    private final long spread;
    final ThreadPoolExecutor threads = ThreadPools.direct("bowline-presence-dial", Integer.MAX_VALUE);
    // Guarded by this.
    private final Map<HostId, PresenceDialler> all = new HashMap<>();
    private int dialling; // non-urgent attempts in progress
    private boolean stopped;

    /**
     * @param timer schedules the delayed attempts
     * @param closer closes a channel without blocking
     * @param spread the maximum random delay, in ms
     */
    PresenceDiallers(
            Peers peers,
            PresenceDialler.ChannelReader reader,
            ScheduledExecutorService timer,
            Consumer<Channel> closer,
            long spread) {
        this.peers = peers;
        this.reader = reader;
        this.timer = timer;
        this.closer = closer;
        this.spread = spread;
    }

    /**
     * Sets the hosts to stay connected to, and disconnects from all others.
     *
     * @param urgent the subset to connect to without delay
     */
    synchronized void setDesired(Set<HostId> desired, Set<HostId> urgent) {
        if (stopped) {
            return;
        }
        all.values().stream().filter(one -> !desired.contains(one.peer)).forEach(this::end);
        all.keySet().retainAll(desired);
        for (HostId peer : desired) {
            PresenceDialler dialler = all.computeIfAbsent(peer, this::added);
            boolean becameUrgent = urgent.contains(peer) && !dialler.urgent;
            dialler.urgent = urgent.contains(peer);
            if (becameUrgent && endPause(dialler)) {
                begin(dialler);
            }
        }
    }

    /** Closes all channels and stops reconnecting. */
    synchronized void stop() {
        stopped = true;
        all.values().forEach(this::end);
        all.clear();
        threads.shutdown();
    }

    private PresenceDialler added(HostId peer) {
        PresenceDialler dialler = new PresenceDialler(peer);
        pause(dialler, random());
        return dialler;
    }

    private void end(PresenceDialler dialler) {
        endPause(dialler);
        dialler.end().ifPresent(closer);
    }

    private long random() {
        return 1 + ThreadLocalRandom.current().nextLong(spread);
    }

    private void pause(PresenceDialler dialler, long millis) {
        int pauses = dialler.pauses;
        dialler.pause = timer.schedule(() -> resume(dialler, pauses), millis, TimeUnit.MILLISECONDS);
    }

    /**
     * Cancels the pause and returns whether one was pending. Also invalidates any callback that is already waiting for
     * the lock.
     */
    private static boolean endPause(PresenceDialler dialler) {
        Future<?> pause = dialler.pause;
        dialler.pause = null;
        dialler.pauses++;
        return pause != null && pause.cancel(false);
    }

    private synchronized void resume(PresenceDialler dialler, int pauses) {
        if (dialler.pauses != pauses) {
            return; // already started or stopped
        }
        if (dialler.urgent || dialling < MAX_CONCURRENT_DIALS) {
            dialler.pause = null;
            begin(dialler);
        } else {
            pause(dialler, random());
        }
    }

    private void begin(PresenceDialler dialler) {
        dialler.counted = !dialler.urgent;
        dialling += dialler.counted ? 1 : 0;
        try {
            threads.execute(() -> run(dialler));
        } catch (OutOfMemoryError e) { // no thread can be created
            LOG.debug("Cannot create a thread to connect to {}; retrying", dialler.peer, e);
            ended(dialler);
        }
    }

    private void run(PresenceDialler dialler) {
        try {
            dialler.run(peers, reader, () -> dialled(dialler));
        } finally {
            ended(dialler);
        }
    }

    /** Called when the connection attempt has succeeded or failed. */
    private synchronized void dialled(PresenceDialler dialler) {
        dialling -= dialler.counted ? 1 : 0;
        dialler.counted = false;
    }

    private synchronized void ended(PresenceDialler dialler) {
        dialled(dialler);
        if (all.get(dialler.peer) == dialler) {
            pause(dialler, dialler.nextPause());
        }
    }
}
