package org.bowline.transport.ssh;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.config.keys.ClientIdentityLoader;
import org.apache.sshd.client.future.ConnectFuture;
import org.apache.sshd.client.keyverifier.RejectAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.client.session.SessionFactory;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.future.CancelOption;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.ExpectedPeer;
import org.bowline.base.connection.ConnectionDeadlines;
import org.jspecify.annotations.Nullable;

/**
 * Opens outgoing connections. The SSH client is created on first use, so a host that uses only TLS never creates one.
 * Never reads keys, known hosts or settings from {@code ~/.ssh}.
 */
final class SshDialler {
    /**
     * An upper limit on the connect time, needed because MINA's other timeouts use the wall clock, which may be set
     * back.
     */
    private static final Duration MAX_CONNECT_TIME = Duration.ofSeconds(10);

    /** MINA's message for a signature that does not match the key. There is no specific exception class. */
    private static final String BAD_SIGNATURE = "signature verification failed";

    private final SshProfile profile;
    private final SshThreads threads;
    private @Nullable SshClient client; // guarded by this
    private boolean stopped; // guarded by this

    SshDialler(SshProfile profile, SshThreads threads) {
        this.profile = profile;
        this.threads = threads;
    }

    /** Opens a channel; see {@link SshTransport#open}. */
    Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        InetSocketAddress address =
                new InetSocketAddress(IpLiteral.parse(endpoint.ip()).orElseThrow(), endpoint.port());
        ExpectedPeer peer = new ExpectedPeer(expected, protocol);
        DialledSession session = connect(address, peer, timeout, end);
        boolean open = false;
        try (var deadline = threads.deadlines.closeAfter(remaining(end), () -> session.close(true))) {
            try {
                Channel channel = handshake(session, protocol, remaining(end));
                open = true;
                return channel;
            } catch (IOException e) {
                throw deadline.expired() || hasPassed(end)
                        ? ConnectionDeadlines.timeoutException(timeout, e)
                        : peer.explain(e, BAD_SIGNATURE);
            }
        } finally {
            if (!open) {
                session.close(true);
            }
        }
    }

    private DialledSession connect(InetSocketAddress address, ExpectedPeer peer, Duration timeout, long end)
            throws IOException {
        SshClient dialler = client();
        long began = System.nanoTime();
        ConnectFuture connecting = dialler.connect(
                profile.self().value(), address, AttributeRepository.ofKeyValuePair(DialledSession.PEER, peer), null);
        try {
            DialledSession session = (DialledSession) connecting
                    .verify(remaining(end), CancelOption.CANCEL_ON_TIMEOUT, CancelOption.CANCEL_ON_INTERRUPT)
                    .getSession();
            session.dialledAt(began);
            return session;
        } catch (IOException e) {
            throw hasPassed(end) ? ConnectionDeadlines.timeoutException(timeout, e) : e;
        }
    }

    private Channel handshake(DialledSession session, String protocol, Duration limit) throws IOException {
        session.addPublicKeyIdentity(profile.key());
        session.auth().verify(limit);
        DialledStream stream = session.add(new DialledStream(protocol, threads));
        stream.open().verify(limit);
        return stream.channel();
    }

    private synchronized SshClient client() throws IOException {
        if (stopped) {
            throw new IOException("the SSH transport has stopped");
        }
        if (client == null) {
            client = start();
        }
        return client;
    }

    private SshClient start() {
        SshClient created = new SshClient();
        profile.applyTo(created, ClientBuilder.DH2KEX);
        threads.serve(created);
        created.setChannelFactories(List.of());
        created.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        created.setServerKeyVerifier(RejectAllServerKeyVerifier.INSTANCE); // the session verifies the key itself
        created.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        created.setClientIdentityLoader(ClientIdentityLoader.DEFAULT); // never used
        created.setFilePasswordProvider(FilePasswordProvider.EMPTY);
        created.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        created.setSessionFactory(new SessionFactory(created) {
            @Override
            protected ClientSessionImpl doCreateSession(IoSession connection) throws Exception {
                return new DialledSession(getClient(), connection, System.nanoTime());
            }
        });
        CoreModuleProperties.CLIENT_IDENTIFICATION.set(created, SshProfile.SOFTWARE);
        CoreModuleProperties.IO_CONNECT_TIMEOUT.set(created, MAX_CONNECT_TIME);
        created.start();
        return created;
    }

    /** Closes all outgoing connections. */
    synchronized void stop() {
        stopped = true;
        if (client != null) {
            client.close(true);
        }
    }

    /** Returns the remaining time, rounded up to whole milliseconds so that MINA does not time out early. */
    private static Duration remaining(long end) {
        long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(end - System.nanoTime(), 0));
        return Duration.ofMillis(millis + 1);
    }

    private static boolean hasPassed(long end) {
        return System.nanoTime() - end >= 0;
    }
}
