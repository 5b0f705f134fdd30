package org.bowline.transport.ssh;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.file.nonefs.NoneFileSystemFactory;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.session.ServerSessionImpl;
import org.apache.sshd.server.session.SessionFactory;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Transport.Acceptor;
import org.bowline.base.connection.ConnectionAdmission;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;
import org.bowline.base.connection.LogRateLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the listening port and all incoming connections. Supports one channel type only: no shell, command, subsystem,
 * agent or forwarding.
 */
final class SshListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SshListener.class);
    private static final int BACKLOG = 128;
    private static final int MAX_AUTH_REQUESTS = 4; // a well-behaved host needs two
    private static final long CLOSE_TIMEOUT_MS = 1000;

    private final SshServer server = new SshServer();
    private final Trust trust;
    private final SshThreads threads;
    private final Duration handshakeTimeout;
    private final Acceptor acceptor;
    private final ConnectionAdmission<IoSession> admission;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final LogRateLimiter warnings = new LogRateLimiter();

    /**
     * Binds the port and starts accepting connections.
     *
     * @throws IOException if the port cannot be bound; the message names the port
     */
    SshListener(SshProfile profile, Trust trust, SshThreads threads, SshTransport.Config config, Acceptor acceptor)
            throws IOException {
        this.trust = trust;
        this.threads = threads;
        this.acceptor = acceptor;
        handshakeTimeout = Duration.ofMillis(config.handshake_timeout_ms());
        admission = new ConnectionAdmission<>(
                config.half_open(),
                config.connections_per_source(),
                connection -> ((InetSocketAddress) connection.getRemoteAddress()).getAddress(),
                trust::hasMemberAt,
                connection -> connection.close(true));
        configure(profile);
        server.setHost(config.bind());
        server.setPort(config.port());
        try {
            if (IpLiteral.parse(config.bind()).isEmpty()) {
                throw new UnknownHostException("not an IP address");
            }
            threads.serve(server);
            server.start();
        } catch (IOException | OutOfMemoryError e) { // OutOfMemoryError: no thread can be created
            close();
            throw new IOException("port " + config.port() + " on " + config.bind() + ": " + e.getMessage(), e);
        }
    }

    private void configure(SshProfile profile) {
        profile.applyTo(server, ServerBuilder.DH2KEX);
        server.setKeyPairProvider(KeyPairProvider.wrap(profile.key()));
        server.setFileSystemFactory(NoneFileSystemFactory.INSTANCE);
        server.setChannelFactories(List.of(ServedStream.factory()));
        server.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        server.setPublickeyAuthenticator((name, key, session) -> ((ServedSession) session).isKeyOf(name, key));
        server.setSessionFactory(new SessionFactory(server) {
            @Override
            protected ServerSessionImpl doCreateSession(IoSession connection) throws Exception {
                return new ServedSession(getServer(), connection, SshListener.this, admit(connection));
            }
        });
        CoreModuleProperties.SERVER_IDENTIFICATION.set(server, SshProfile.SOFTWARE);
        CoreModuleProperties.MAX_AUTH_REQUESTS.set(server, MAX_AUTH_REQUESTS);
        CoreModuleProperties.SOCKET_BACKLOG.set(server, BACKLOG);
        CoreModuleProperties.SOCKET_REUSEADDR.set(server, true);
    }

    /** Returns the bound port, which is useful if port 0 was requested. */
    int port() {
        return server.getPort();
    }

    boolean isClosed() {
        return closed.get();
    }

    /**
     * Stops listening, and closes all pending handshakes and accepted channels. Waits until the server has stopped
     * accepting connections, but does not wait for peers.
     */
    @Override
    public void close() throws IOException {
        closed.set(true);
        server.close(true).await(CLOSE_TIMEOUT_MS);
    }

    private Deadline admit(IoSession connection) throws IOException {
        if (!admission.enter(connection)) {
            if (warnings.allows()) {
                LOG.warn("Too many SSH connections; closing the one from {}", connection.getRemoteAddress());
            }
            throw new IOException("too many SSH connections");
        }
        Deadline deadline = threads.deadlines.closeAfter(handshakeTimeout, () -> connection.close(true));
        connection.addCloseFutureListener(future -> {
            deadline.close();
            admission.leave(connection);
        });
        return deadline;
    }

    boolean isMember(HostId host) {
        return trust.find(host).isPresent();
    }

    boolean mayOpen(HostId host, String protocol) {
        return !isClosed() && trust.mayOpen(host, protocol);
    }

    SshChannel channel(Channel stream, String protocol, PublicKey key) {
        return new SshChannel(stream, protocol, key, threads);
    }

    /** Passes a channel to the acceptor once the client knows that it is open. */
    void accepted(IoSession connection, SshChannel channel) {
        admission.authenticated(connection);
        LOG.debug("Accepted {}", channel);
        try {
            acceptor.accepted(channel);
        } catch (RuntimeException e) {
            LOG.warn("Closing {} because it could not be handed to a handler", channel, e);
            channel.close();
        }
    }
}
