package org.bowline.transport.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Transport.Acceptor;
import org.bowline.base.connection.ConnectionAdmission;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.connection.LogRateLimiter;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ThreadPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the listening port and all incoming connections, the thread {@code bowline-tls-accept}, and one
 * {@code bowline-tls-handshake} thread per handshake in progress.
 */
final class TlsListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsListener.class);
    private static final int BACKLOG = 128;
    private static final long PAUSE_MS = 200; // after a failed accept, e.g. when out of file descriptors
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final BufferedSocket.Port port;
    private final SSLContext context;
    private final Trust trust;
    private final ConnectionDeadlines deadlines;
    private final Duration handshakeTimeout;
    private final Acceptor acceptor;
    private final ConnectionAdmission<Socket> admission;
    final ThreadPoolExecutor handshakes;
    private final Thread accepting = new NamedThreads("bowline-tls-accept").newThread(this::accept);
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LogRateLimiter warnings = new LogRateLimiter();

    /**
     * Binds the port. Call {@link #start} to accept connections.
     *
     * @throws IOException if the port cannot be bound; the message names the port
     */
    TlsListener(
            TlsProfile profile,
            Trust trust,
            ConnectionDeadlines deadlines,
            TlsTransport.Config config,
            Acceptor acceptor)
            throws IOException {
        this.context = profile.forMembers(trust);
        this.trust = trust;
        this.deadlines = deadlines;
        this.acceptor = acceptor;
        handshakeTimeout = Duration.ofMillis(config.handshake_timeout_ms());
        admission = new ConnectionAdmission<>(
                config.half_open(),
                config.connections_per_source(),
                Socket::getInetAddress,
                trust::hasMemberAt,
                TlsTransport::close);
        handshakes = ThreadPools.direct("bowline-tls-handshake", config.half_open());
        port = new BufferedSocket.Port();
        try {
            port.setReuseAddress(true);
            InetAddress bind =
                    IpLiteral.parse(config.bind()).orElseThrow(() -> new UnknownHostException("not an IP address"));
            port.bind(new InetSocketAddress(bind, config.port()), BACKLOG);
        } catch (IOException e) {
            port.close();
            throw new IOException("port " + config.port() + " on " + config.bind() + ": " + e.getMessage(), e);
        }
    }

    void start() {
        accepting.start();
    }

    /** Returns the bound port, which is useful if port 0 was requested. */
    int port() {
        return port.getLocalPort();
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Stops listening, and closes all pending handshakes and accepted channels. Does not wait for peers, but does wait
     * for the accept thread to exit, because the kernel keeps the port bound until then.
     */
    @Override
    public void close() {
        closed.countDown();
        TlsTransport.close(port);
        open.forEach(TlsTransport::close);
        handshakes.shutdown();
        NamedThreads.join(accepting, CLOSE_TIMEOUT);
    }

    private void accept() {
        while (!isClosed()) {
            try {
                admit(port.accept());
            } catch (IOException e) {
                pause(e);
            }
        }
    }

    private void pause(IOException cause) {
        try {
            if (!closed.await(PAUSE_MS, TimeUnit.MILLISECONDS) && warnings.allows()) {
                LOG.warn("Cannot accept a TLS connection; retrying", cause);
            }
        } catch (InterruptedException e) {
            LOG.warn("No longer accepting TLS connections: the thread was interrupted", e);
            closed.countDown();
            TlsTransport.close(port);
        }
    }

    private void admit(BufferedSocket socket) {
        if (!admission.enter(socket)) {
            if (warnings.allows()) {
                LOG.warn("Too many TLS connections; closing the one from {}", socket.getInetAddress());
            }
            TlsTransport.close(socket);
            return;
        }
        open.add(socket);
        if (isClosed()) { // close() may have missed this socket
            release(socket);
            return;
        }
        try {
            handshakes.execute(() -> receive(socket));
        } catch (RejectedExecutionException | OutOfMemoryError e) { // OutOfMemoryError: no thread can be created
            LOG.debug("No thread is available for a handshake with {}", socket.getInetAddress(), e);
            release(socket);
        }
    }

    private void receive(BufferedSocket socket) {
        try {
            TlsChannel channel = handshake(socket);
            admission.authenticated(socket);
            if (isClosed() || !trust.mayOpen(channel.peer(), channel.protocol())) {
                channel.close();
            } else {
                handOver(channel);
            }
        } catch (IOException e) {
            LOG.debug("The handshake with {} failed", socket.getInetAddress(), e);
            release(socket);
        } catch (RuntimeException | Error e) {
            LOG.warn("A handshake with {} failed unexpectedly", socket.getInetAddress(), e);
            release(socket);
        }
    }

    private TlsChannel handshake(BufferedSocket raw) throws IOException {
        try (var deadline = deadlines.closeAfter(handshakeTimeout, () -> TlsTransport.close(raw))) {
            TlsProfile.applyTo(raw);
            SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(raw, null, true);
            tls.setUseClientMode(false);
            tls.setSSLParameters(TlsProfile.accepting());
            tls.setHandshakeApplicationProtocolSelector((socket, offered) -> TlsProfile.choose(offered));
            tls.startHandshake();
            return new TlsChannel(raw, tls, Duration.ZERO, channel -> release(raw));
        }
    }

    private void handOver(TlsChannel channel) {
        LOG.debug("Accepted {}", channel);
        try {
            acceptor.accepted(channel);
        } catch (RuntimeException | Error e) {
            LOG.warn("Closing {} because it could not be handed to a handler", channel, e);
            channel.close();
        }
    }

    private void release(Socket socket) {
        TlsTransport.close(socket);
        if (open.remove(socket)) {
            admission.leave(socket);
        }
    }
}
