package org.bowline.registry;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bowline.api.identity.Identity;
import org.bowline.base.connection.HostKeyManagers;
import org.bowline.base.jetty.ConnectionLimiter;
import org.bowline.base.jetty.StalledReaders;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.QoSHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** A Jetty server that accepts plain HTTP and TLS 1.3 on one port. Owns the {@code bowline-registry} threads. */
final class RegistryServer {

    static final String LOOPBACK = "127.0.0.1";

    static final int MAX_ANONYMOUS = 128; // connections
    private static final int MAX_AUTHORIZED = 64; // applies separately to local and remote connections
    private static final int MAX_THREADS = 64;
    private static final int MAX_REMOTE = 32; // concurrent requests; leaves threads free for local engines
    private static final int IDLE = 30_000; // ms

    private final Server server;

    /** @param addresses IP addresses to listen on */
    RegistryServer(
            List<String> addresses, int port, Identity identity, ConnectionLimiter connections, Handler handler) {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, addresses.size() + 1);
        threads.setName("bowline-registry");
        threads.setReservedThreads(0);
        threads.setIdleTimeout(10 * 60_000);
        threads.setMaxEvictCount(MAX_THREADS);
        threads.setStopTimeout(1000);
        server = new Server(threads);
        QoSHandler queue = new QoSHandler(handler); // further remote requests wait without a thread
        queue.setMaxRequestCount(MAX_REMOTE);
        queue.setMaxSuspend(Duration.ofMillis(IDLE));
        queue.exclude(request ->
                RegistryAccess.isLocal(request.getConnectionMetaData().getRemoteSocketAddress()));
        server.setHandler(queue);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.addCustomizer(new SecureRequestCustomizer(false)); // the certificate identifies a key, not an address
        for (String address : addresses) {
            HttpConnectionFactory plain = new HttpConnectionFactory(http);
            var tls = new DetectorConnectionFactory(new SslConnectionFactory(tls(identity), plain.getProtocol()));
            ServerConnector connector = new ServerConnector(server, 0, 1, tls, plain);
            connector.setHost(address);
            connector.setPort(port);
            connector.setIdleTimeout(IDLE);
            connector.addEventListener(connections);
            connector.addEventListener(new StalledReaders(connector));
            connector.getSelectorManager().addEventListener(connections);
            server.addConnector(connector);
        }
    }

    static ConnectionLimiter newLimiter() {
        return new ConnectionLimiter(MAX_ANONYMOUS, 2 * MAX_AUTHORIZED, MAX_AUTHORIZED);
    }

    private static SslContextFactory.Server tls(Identity identity) {
        SslContextFactory.Server tls = new SslContextFactory.Server();
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(HostKeyManagers.of(identity.privateKey(), identity.certificate()), new TrustManager[0], null);
            tls.setSslContext(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS 1.3 is unavailable, although Java 11 and later support it", e);
        }
        tls.setIncludeProtocols("TLSv1.3");
        return tls;
    }

    /** @throws Exception if Jetty fails to start, typically because the port is in use */
    void start() throws Exception {
        server.start();
    }

    /** Returns the port that was opened, which is useful if port 0 was requested. */
    int port() {
        return ((ServerConnector) server.getConnectors()[0]).getLocalPort();
    }

    /** Closes all connections. */
    void stop() throws Exception {
        server.stop();
    }
}
