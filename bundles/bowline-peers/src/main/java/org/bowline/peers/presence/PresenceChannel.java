package org.bowline.peers.presence;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.transport.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open presence channel. At most one thread writes to it at a time. */
final class PresenceChannel {
    private static final Logger LOG = LoggerFactory.getLogger(PresenceChannel.class);

    final Channel channel;
    final ChannelState state;
    final boolean accepted;
    volatile boolean received; // a message has arrived, and the sender is not a copy
    private final AtomicBoolean claimed = new AtomicBoolean();
    private final AtomicBoolean awaited = new AtomicBoolean();
    private volatile long writingSince; // nanoTime; 0 if no write is in progress

    /** @param accepted whether the peer opened the channel */
    PresenceChannel(Channel channel, ChannelState state, boolean accepted) {
        this.channel = channel;
        this.state = state;
        this.accepted = accepted;
    }

    /**
     * Tries to claim the channel. The claim is held until the next {@link #write} completes. If the channel is busy,
     * this returns false, and the write in progress will report that another write is pending.
     */
    boolean claim() {
        if (!tryClaim()) {
            awaited.set(true);
            return tryClaim(); // the write may have finished before the flag was set
        }
        return true;
    }

    private boolean tryClaim() {
        return claimed.compareAndSet(false, true);
    }

    /**
     * Writes the frames and releases the claim. Errors are only logged, because the reader detects a lost peer.
     *
     * @return whether another write was requested in the meantime
     */
    boolean write(List<byte[]> frames) {
        writingSince = System.nanoTime() | 1;
        try {
            for (byte[] frame : frames) {
                channel.output().write(frame);
            }
            channel.output().flush();
        } catch (IOException e) {
            LOG.debug("Cannot send presence to {}", channel.peer(), e);
        } finally {
            writingSince = 0;
            claimed.set(false);
        }
        return awaited.getAndSet(false);
    }

    /** Whether the current write has exceeded the timeout. Time spent in the queue does not count. */
    boolean stuck(long nanos) {
        long since = writingSince;
        return since != 0 && System.nanoTime() - since > nanos;
    }
}
