package org.bowline.peers.presence;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains a connection to one host for as long as it is needed. Scheduled by {@link PresenceDiallers}. */
final class PresenceDialler {
    /** Reads from a channel until it closes. */
    interface ChannelReader {
        void read(Channel channel, boolean accepted) throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(PresenceDialler.class);
    private static final long INITIAL_BACKOFF = 200; // ms
    private static final long MAX_URGENT_BACKOFF = 2000; // ms
    private static final long MAX_BACKOFF = 5000; // ms
    /** The backoff is reset after a channel has stayed open for this long. */
    private static final long STABLE = TimeUnit.SECONDS.toNanos(10);

    final HostId peer;
    // Guarded by PresenceDiallers.
    boolean urgent;
    boolean counted; // counts towards the limit on concurrent attempts

    @Nullable
    Future<?> pause;

    int pauses; // number of cancelled pauses

    private long backoff = INITIAL_BACKOFF; // ms; used by one thread at a time
    private @Nullable Channel channel; // guarded by this
    private boolean ended; // guarded by this

    PresenceDialler(HostId peer) {
        this.peer = peer;
    }

    /**
     * Opens a channel and reads from it until it closes.
     *
     * @param dialled called when the connection attempt has succeeded or failed
     */
    void run(Peers peers, ChannelReader reader, Runnable dialled) {
        if (!setChannel(null)) {
            return;
        }
        backoff *= 2;
        long opened = System.nanoTime();
        try (Channel open = open(peers, dialled)) {
            opened = System.nanoTime();
            if (setChannel(open)) {
                reader.read(open, false);
            }
        } catch (IOException e) {
            LOG.debug("Cannot open or read the presence channel to {}", peer, e);
        } catch (RuntimeException e) {
            LOG.warn("The presence channel to {} failed; retrying", peer, e);
        } finally {
            setChannel(null);
            if (System.nanoTime() - opened > STABLE) {
                backoff = INITIAL_BACKOFF;
            }
        }
    }

    private Channel open(Peers peers, Runnable dialled) throws IOException {
        try {
            return peers.open(peer, HeartbeatPresence.PROTOCOL);
        } finally {
            dialled.run();
        }
    }

    /**
     * Returns the delay before the next attempt, in ms. Jitter prevents all followers from reconnecting to a returning
     * leader at the same moment.
     */
    long nextPause() {
        backoff = Math.min(backoff, urgent ? MAX_URGENT_BACKOFF : MAX_BACKOFF);
        return backoff / 2 + ThreadLocalRandom.current().nextLong(backoff / 2);
    }

    /** Stops reconnecting. The caller must close the returned channel. */
    synchronized Optional<Channel> end() {
        ended = true;
        return Optional.ofNullable(channel);
    }

    private synchronized boolean setChannel(@Nullable Channel open) {
        channel = open;
        return !ended;
    }
}
