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
 * Gives other hosts the manifests and chunks that this one has or is receiving, whether or not the content is whole
 * here. Holds one frame in memory per channel, and 20 chunks for all channels together. Serves at most 256 channels at
 * once, 24 of one host, and closes others: who asked goes to another host, or comes again.
 */
@Component(service = {ProtocolHandler.class, ContentServer.class})
public final class ContentServer implements ProtocolHandler {
    /** The protocol's name. */
    public static final String PROTOCOL = "content/1";

    private static final Logger LOG = LoggerFactory.getLogger(ContentServer.class);
    private static final int QUESTIONS = 8 << 10; // bytes read ahead
    private static final int MAX_IN_MEMORY = 20; // chunks
    private static final Duration MAX_WAIT = Duration.ofSeconds(4); // for the next bytes of an arriving chunk
    private static final int MOST = 256; // of the 1024 that all protocols share
    private static final int MOST_PER_HOST = 24; // one that fetches has 21 at the most

    private final DiskContentStore store;
    private final Duration maxWait;
    private final Semaphore memory = new Semaphore(MAX_IN_MEMORY);
    private final LongAdder sent = new LongAdder(); // bytes
    private final ServingSlots slots = new ServingSlots(MOST, MOST_PER_HOST, System::nanoTime);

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
            LOG.debug("{} is one too many that asks for content; closed", channel.peer());
            return;
        }
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(channel.input(), QUESTIONS));
            ContentResponder responder = new ContentResponder(store, memory, maxWait, channel.output(), sent);
            while (true) {
                responder.answer(ContentFrame.read(in), in);
            }
        } catch (EOFException e) {
            return; // the asker is done
        } finally {
            slots.release(channel);
        }
    }

    /** Bytes of payload that were sent so far. */
    long sent() {
        return sent.sum();
    }
}
