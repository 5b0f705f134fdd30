package org.bowline.peers;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.bowline.api.transport.Transport;
import org.bowline.base.thread.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on one transport, and retries for as long as its port is unavailable. */
final class TransportListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TransportListener.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(15);

    private final Transport transport;
    private final Transport.Acceptor acceptor;
    private final ChannelRegistry registry;
    private final Backoff backoff = new Backoff(System::nanoTime, INITIAL_BACKOFF, MAX_BACKOFF); // guarded by this
    private String lastFailure = ""; // the last logged cause; guarded by this
    private @Nullable Closeable listener; // guarded by this
    private boolean closed; // guarded by this

    TransportListener(Transport transport, Transport.Acceptor acceptor, ChannelRegistry registry) {
        this.transport = transport;
        this.acceptor = acceptor;
        this.registry = registry;
    }

    /** Starts listening, and schedules a retry if that fails. */
    synchronized void begin() {
        if (closed) {
            return;
        }
        try {
            listener = transport.listen(acceptor);
            lastFailure = "";
            LOG.info("Listening for other hosts over {} on port {}", transport.name(), transport.port());
        } catch (IOException e) {
            logFailure(String.valueOf(e.getMessage()));
            registry.later(this::begin, backoff.recordFailure());
        }
    }

    /** Warns only once per cause, because the port may stay in use for days. */
    private void logFailure(String cause) {
        if (cause.equals(lastFailure)) {
            LOG.debug("Port {} is still unavailable: {}", transport.port(), cause);
            return;
        }
        lastFailure = cause;
        LOG.warn(
                "Cannot listen for other hosts over {}: port {} is unavailable ({}); retrying",
                transport.name(),
                transport.port(),
                cause);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (listener == null) {
            return;
        }
        try {
            listener.close();
        } catch (IOException e) {
            LOG.debug("Cannot close the {} listener", transport.name(), e);
        }
    }
}
