package org.bowline.base.jetty;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;

/**
 * Frees the threads of a Jetty server that are blocked by clients that do not read. Even a tiny response can block,
 * because a client can pipeline requests until the socket buffers are full. Register it with the connector.
 *
 * <p>Nothing runs while the server has no connections. Thread-safe.
 */
public final class StalledReaders implements Connection.Listener {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Connector connector;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    public StalledReaders(Connector connector) {
        this.connector = connector;
    }

    @Override
    public void onOpened(Connection connection) {
        schedule();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            connector.getScheduler().schedule(this::check, INTERVAL); // the scheduler has its own thread
        }
    }

    private void check() {
        scheduled.set(false);
        List<EndPoint> open = List.copyOf(connector.getConnectedEndPoints());
        if (!open.isEmpty()) {
            schedule();
        }
        if (connector.getServer().getThreadPool().isLowOnThreads()) {
            open.stream().filter(StalledReaders::isStalled).forEach(EndPoint::close);
        }
    }

    private static boolean isStalled(EndPoint end) {
        return end instanceof AbstractEndPoint socket
                && socket.getWriteFlusher().isPending()
                && socket.getIdleFor() >= INTERVAL.toMillis();
    }
}
