package org.bowline.rest;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.rest.http.Client;
import org.bowline.spi.rest.EventTopic.Audience;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event stream of one client. It never blocks the sender: if the client is slow, only the latest value of each
 * topic stays queued. Thread-safe.
 */
final class EventStream implements WriteListener, AsyncListener {
    private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);

    private final AsyncContext async;
    private final ServletOutputStream out;
    private final Client client;
    private final Audience audience;
    private final Map<String, byte[]> pending = new LinkedHashMap<>(); // guarded by this

    private byte @Nullable [] writing; // may still be in use by the container; guarded by this
    private volatile long progressAt = System.nanoTime();
    private boolean open; // guarded by this
    private boolean unflushed; // guarded by this
    private boolean closed; // guarded by this

    /**
     * Creates a stream.
     *
     * @param async a started context, which this stream completes when it closes
     * @param audience determines which events the client may receive
     */
    EventStream(AsyncContext async, Client client, Audience audience) throws IOException {
        this.async = async;
        this.out = async.getResponse().getOutputStream();
        this.client = client;
        this.audience = audience;
    }

    /** Registers the listeners. From then on, the container invokes them whenever it can accept data. */
    void begin() {
        async.addListener(this);
        out.setWriteListener(this);
    }

    Client client() {
        return client;
    }

    Audience audience() {
        return audience;
    }

    synchronized boolean closed() {
        return closed;
    }

    /** Queues an event, replacing any unsent event with the same subject. */
    synchronized void offer(String subject, byte[] event) {
        pending.remove(subject);
        pending.put(subject, event);
        drain();
    }

    /** Returns the events that are held in memory until the client reads them. Streams may share an event. */
    synchronized List<byte[]> unsent() {
        List<byte[]> events = new ArrayList<>(pending.values());
        if (writing != null) {
            events.add(writing);
        }
        return closed ? List.of() : events;
    }

    /** Returns the {@link System#nanoTime} at which the connection last accepted data. */
    long progressAt() {
        return progressAt;
    }

    /** Closes the stream and drops any unsent events. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            pending.clear();
            try {
                async.complete();
            } catch (IllegalStateException e) {
                LOG.debug("The container has already closed the event stream", e);
            }
        }
    }

    @Override
    public synchronized void onWritePossible() {
        open = true;
        drain();
    }

    private void drain() {
        try {
            while (open && !closed && out.isReady()) {
                Iterator<byte[]> next = pending.values().iterator();
                writing = null;
                progressAt = System.nanoTime();
                if (next.hasNext()) {
                    writing = next.next();
                    out.write(writing);
                    next.remove();
                    unflushed = true;
                } else if (unflushed) {
                    unflushed = false;
                    out.flush();
                } else {
                    return;
                }
            }
        } catch (IOException | IllegalStateException e) {
            LOG.debug("The client of an event stream disconnected", e);
            close();
        }
    }

    @Override
    public void onError(Throwable cause) {
        close();
    }

    @Override
    public void onError(AsyncEvent event) {
        close();
    }

    @Override
    public synchronized void onComplete(AsyncEvent event) {
        closed = true;
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        close();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // asynchronous processing is never restarted
    }
}
