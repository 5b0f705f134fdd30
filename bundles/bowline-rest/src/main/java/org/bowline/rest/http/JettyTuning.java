package org.bowline.rest.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.felix.http.jetty.ConnectorFactory;
import org.bowline.base.jetty.StalledReaders;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies Jetty settings that Felix's configuration does not expose. This class is a connector factory because that is
 * the only way to get access to the servers that Felix starts. The connector it returns never opens a port.
 *
 * <p>Jetty compares the requested host name with the names in the certificate, and responds with a bare "Invalid SNI"
 * if they differ. The host's own certificate identifies its key rather than its addresses, so that check is disabled.
 * {@code HostNames} performs its own check and gives a helpful error.
 */
@Component(service = {ConnectorFactory.class, JettyTuning.class})
public final class JettyTuning implements ConnectorFactory {
    private static final int MIN_THREADS = 2;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RELEASE_POLL = Duration.ofMillis(10);

    private static final Logger LOG = LoggerFactory.getLogger(JettyTuning.class);

    private @Nullable SslContextFactory tls; // belongs to the most recent server; guarded by this
    private boolean reloadPending; // a reload was requested while no server was running; guarded by this

    private volatile Predicate<String> ownNames = name -> false;

    /**
     * Sets the host names that are preserved when plain HTTP is redirected. A request for any other name is redirected
     * to the listener's address.
     */
    public void redirectTo(Predicate<String> names) {
        ownNames = names;
    }

    /**
     * Reloads the key file for new connections. Unlike a configuration change, this keeps existing connections open.
     */
    synchronized void reloadKeyFile() throws IOException {
        SslContextFactory running = tls;
        reloadPending = running == null || !running.isRunning();
        if (running != null && !reloadPending) {
            try {
                running.reload(unchanged -> {});
            } catch (Exception e) { // Jetty declares Exception
                throw new IOException("Jetty cannot load the key file", e);
            }
        }
    }

    /** Performs any pending reload, because the key file may have been replaced just after the server read it. */
    private synchronized void started(SslContextFactory factory) {
        tls = factory;
        try {
            if (reloadPending) {
                reloadKeyFile();
            }
        } catch (IOException e) {
            LOG.error("The Local UI's certificate cannot be used; install another one", e);
        }
    }

    @Override
    public Connector createConnector(Server server) {
        // Felix's connector is already serving, and keeps serving its open connections while it is being replaced.
        Stream.of(server.getConnectors()).forEach(JettyTuning::acceptAnyHostName);
        server.setErrorHandler(new ProblemPages());
        for (Connector connector : server.getConnectors()) {
            if (connector instanceof ServerConnector old
                    && old.getDefaultConnectionFactory() instanceof SslConnectionFactory secure) {
                redirectPlainHttp(old, secure);
            }
        }
        ConnectionCap cap = new ConnectionCap();
        for (Connector connector : server.getConnectors()) {
            if (connector instanceof ServerConnector open) {
                open.getSelectorManager().addEventListener(cap.limiter);
                open.addEventListener(cap.limiter);
                open.addEventListener(new StalledReaders(open));
            }
            for (ConnectionFactory factory : connector.getConnectionFactories()) {
                if (factory instanceof SslConnectionFactory secure) {
                    started(secure.getSslContextFactory());
                }
                if (factory instanceof HttpConfiguration.ConnectionFactory http) {

                    http.getHttpConfiguration().addCustomizer(cap);
                }
            }
        }
        if (server.getThreadPool() instanceof QueuedThreadPool pool) {
            pool.setMinThreads(MIN_THREADS);
        }
        return new UnboundConnector(server);
    }

    private static void acceptAnyHostName(Connector connector) {
        Optional.ofNullable(connector.getConnectionFactory(HttpConnectionFactory.class))
                .map(http -> http.getHttpConfiguration().getCustomizer(SecureRequestCustomizer.class))
                .ifPresent(check -> check.setSniHostCheck(false));
    }

    /**
     * Replaces Felix's connector with one that lets plain HTTP requests reach {@link HttpsRedirect}. Protocols cannot
     * be added to a running connector.
     */
    private void redirectPlainHttp(ServerConnector old, SslConnectionFactory secure) {
        Server server = old.getServer();
        HttpConnectionFactory http = old.getConnectionFactory(HttpConnectionFactory.class);
        stop(old);
        server.removeConnector(old);
        http.getHttpConfiguration().addCustomizer(new HttpsRedirect(name -> ownNames.test(name)));
        var detector = new DetectorConnectionFactory(secure); // passes non-TLS traffic to the next factory in the list
        var connector = new ServerConnector(server, 1, 1, secure, detector, http);
        connector.setDefaultProtocol(detector.getProtocol());
        connector.setHost(old.getHost());
        connector.setPort(old.getPort());
        connector.setIdleTimeout(old.getIdleTimeout());
        bind(connector);
        server.addConnector(connector);
        LifeCycle.start(connector);
    }

    /**
     * Stops a connector without leaving connections behind. If Jetty accepts a connection while the connector is
     * stopping, it neither serves nor closes it, and the client waits forever.
     *
     * @param connector must not have an acceptor thread. Jetty would interrupt it, and Java leaks a socket that is
     *     accepted at that moment.
     */
    static void stop(ServerConnector connector) {
        connector.getSelectorManager().addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepting(SelectableChannel channel) {
                IO.close(channel);
            }
        });
        // Completes when the open connections have closed.
        connector
                .shutdown()
                .copy()
                .completeOnTimeout(null, SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        LifeCycle.stop(connector);
    }

    /** Java releases the old socket only after its selector has dropped it. */
    private static void bind(ServerConnector connector) {
        long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        while (true) {
            try {
                connector.open();
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new UncheckedIOException(e);
                }
                LockSupport.parkNanos(RELEASE_POLL.toNanos());
            }
        }
    }

    /**
     * A placeholder connector that opens no port. It must be a {@code ServerConnector}, because Felix queries the port
     * of every connector.
     */
    private static final class UnboundConnector extends ServerConnector {
        UnboundConnector(Server server) {
            super(server, 0, 1);
        }

        @Override
        protected void doStart() {
            // opens no port and starts no thread
        }

        @Override
        protected void doStop() {
            // nothing was started
        }
    }
}
