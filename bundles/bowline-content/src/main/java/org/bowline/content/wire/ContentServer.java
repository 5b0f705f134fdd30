package org.bowline.content.wire;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.content.store.DiskContentStore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the manifests and chunks that this host has or is receiving, even if the item is still incomplete. Memory use
 * is limited to one frame per channel, plus 20 chunks across all channels. At most 256 channels are served at once, and
 * at most 24 per host. Any further channels are closed, and their clients try another host or retry later.
 */
@Component(service = {ProtocolHandler.class, ContentServer.class})
public final class ContentServer implements ProtocolHandler {
    /** The protocol's name. */
    public static final String PROTOCOL = "content/1";

    private static final Logger LOG = LoggerFactory.getLogger(ContentServer.class);
    private static final int READ_BUFFER_BYTES = 8 << 10;
    private static final int MAX_IN_MEMORY = 20; // chunks
    private static final Duration MAX_WAIT = Duration.ofSeconds(4); // for the next bytes of an arriving chunk
    private static final int MAX_CHANNELS = 256; // out of the 1024 channels that all protocols share
    private static final int MAX_CHANNELS_PER_HOST = 24; // a fetching host opens at most 21

    private final DiskContentStore store;
    private final Duration maxWait;
    private final Semaphore memory = new Semaphore(MAX_IN_MEMORY);
    private final LongAdder sent = new LongAdder(); // bytes
    private final ServingSlots slots = new ServingSlots(MAX_CHANNELS, MAX_CHANNELS_PER_HOST, System::nanoTime);

    @Activate
    public ContentServer(@Reference DiskContentStore store) {
        this(store, MAX_WAIT);
    }

    ContentServer(DiskContentStore store, Duration maxWait) {
        this.store = store;
        this.maxWait = maxWait;
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        if (!slots.take(channel)) {
            LOG.debug("Closing the content channel from {}: too many channels are open", channel.peer());
            return;
        }
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(channel.input(), READ_BUFFER_BYTES));
            ContentResponder responder = new ContentResponder(store, memory, maxWait, channel.output(), sent);
            while (true) {
                responder.respond(ContentFrame.read(in), in);
            }
        } catch (EOFException e) {
            return; // the client closed the channel
        } finally {
            slots.release(channel);
        }
    }

    /** Returns the number of payload bytes sent so far. */
    long sent() {
        return sent.sum();
    }
}
