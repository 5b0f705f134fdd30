package org.bowline.peers;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.bowline.api.transport.Transport;
import org.bowline.base.thread.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One transport that is listened on, and tried again for as long as its port cannot be had. */
final class TransportListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TransportListener.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private final Transport transport;
    private final Transport.Acceptor acceptor;
    private final ChannelRegistry registry;
    private final Backoff backoff = new Backoff(System::nanoTime, FIRST_PAUSE, LONGEST_PAUSE); // guarded by this
    private String lastFailure = ""; // why the port could not be had, as it was logged; guarded by this
    private @Nullable Closeable listener; // guarded by this
    private boolean closed; // guarded by this

    TransportListener(Transport transport, Transport.Acceptor acceptor, ChannelRegistry registry) {
        this.transport = transport;
        this.acceptor = acceptor;
        this.registry = registry;
    }

    /** Listens, now or as soon as it can. */
    synchronized void begin() {
        if (closed) {
            return;
        }
        try {
            listener = transport.listen(acceptor);
            lastFailure = "";
            LOG.info("Other hosts reach this one over {}, port {}", transport.name(), transport.port());
        } catch (IOException e) {
            logFailure(String.valueOf(e.getMessage()));
            registry.later(this::begin, backoff.failed());
        }
    }

    /** Once for each cause: the port may be taken for days. */
    private void logFailure(String cause) {
        if (cause.equals(lastFailure)) {
            LOG.debug("Port {} still cannot be had: {}", transport.port(), cause);
            return;
        }
        lastFailure = cause;
        LOG.warn(
                "Nobody reaches this host over {}: port {} cannot be had ({}); tried again until" + " it can",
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
            LOG.debug("Closing the port of {}", transport.name(), e);
        }
    }
}
