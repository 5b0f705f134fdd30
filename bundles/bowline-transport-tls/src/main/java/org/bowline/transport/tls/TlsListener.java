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
 * The listening port, and every connection that came through it. Owns the thread {@code bowline-tls-accept}, and one of
 * {@code bowline-tls-handshake} for each handshake that is going on.
 */
final class TlsListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsListener.class);
    private static final int BACKLOG = 128;
    private static final long PAUSE_MS = 200; // after accept failed, as when no file descriptor is free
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
     * Takes the port; {@link #start} begins to accept.
     *
     * @throws IOException if the port cannot be had; the message names it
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
                    IpLiteral.parse(config.bind()).orElseThrow(() -> new UnknownHostException("is no IP address"));
            port.bind(new InetSocketAddress(bind, config.port()), BACKLOG);
        } catch (IOException e) {
            port.close();
            throw new IOException("port " + config.port() + " of " + config.bind() + ": " + e.getMessage(), e);
        }
    }

    void start() {
        accepting.start();
    }

    /** The port it has, also if any free one was asked for. */
    int port() {
        return port.getLocalPort();
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Ends the listening, the handshakes, and every channel that was accepted. Waits for no peer, only until nobody
     * accepts any more: the kernel keeps the port that long.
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

    private void pause(IOException why) {
        try {
            if (!closed.await(PAUSE_MS, TimeUnit.MILLISECONDS) && warnings.allows()) {
                LOG.warn("TLS cannot accept, and tries again", why);
            }
        } catch (InterruptedException e) {
            LOG.warn("TLS accepts nobody any more: its thread was interrupted", e);
            closed.countDown();
            TlsTransport.close(port);
        }
    }

    private void admit(BufferedSocket socket) {
        if (!admission.enter(socket)) {
            if (warnings.allows()) {
                LOG.warn("Too many TLS connections; one more is closed: {}", socket.getInetAddress());
            }
            TlsTransport.close(socket);
            return;
        }
        open.add(socket);
        if (isClosed()) { // else close has seen it
            release(socket);
            return;
        }
        try {
            handshakes.execute(() -> receive(socket));
        } catch (RejectedExecutionException | OutOfMemoryError e) { // or no thread can be made
            LOG.debug("No thread for a handshake with {}", socket.getInetAddress(), e);
            release(socket);
        }
    }

    private void receive(BufferedSocket socket) {
        try {
            TlsChannel channel = handshake(socket);
            admission.proven(socket);
            if (isClosed() || !trust.mayOpen(channel.peer(), channel.protocol())) {
                channel.close();
            } else {
                handOver(channel);
            }
        } catch (IOException e) {
            LOG.debug("No handshake with {}", socket.getInetAddress(), e);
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
            LOG.warn("{} is closed: nobody could take it", channel, e);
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
