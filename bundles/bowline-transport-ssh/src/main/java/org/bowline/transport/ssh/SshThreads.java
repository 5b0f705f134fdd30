package org.bowline.transport.ssh;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.FactoryManager;
import org.apache.sshd.common.RuntimeSshException;
import org.apache.sshd.common.helpers.AbstractFactoryManager;
import org.apache.sshd.common.io.IoAcceptor;
import org.apache.sshd.common.io.IoHandler;
import org.apache.sshd.common.io.IoServiceFactory;
import org.apache.sshd.common.io.nio2.Nio2Acceptor;
import org.apache.sshd.common.io.nio2.Nio2Service;
import org.apache.sshd.common.io.nio2.Nio2ServiceFactory;
import org.apache.sshd.common.io.nio2.Nio2ServiceFactoryFactory;
import org.apache.sshd.common.io.nio2.Nio2Session;
import org.apache.sshd.common.util.threads.SshThreadPoolExecutor;
import org.apache.sshd.common.util.threads.ThreadUtils;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;

/**
 * The threads that MINA uses, shared by the server and the client. The {@code bowline-ssh-io} threads (one per
 * processor) read, decrypt and perform handshakes. Each pending connection blocks one {@code bowline-ssh-connect}
 * thread, and {@code bowline-ssh-deadline} enforces timeouts. The I/O threads are all started on first use, because the
 * JDK's polling thread dies permanently if it fails to create one.
 */
final class SshThreads {
    /** How long a closed connection may keep sending pending data. */
    static final Duration FLUSH_TIMEOUT = Duration.ofMillis(500);
    /** The flush timeout for members, long enough for a full window over a very slow link. */
    static final Duration MEMBER_FLUSH_TIMEOUT = Duration.ofSeconds(30);

    private static final long IDLE_SECONDS = 10;
    private static final int READERS = Math.max(2, Runtime.getRuntime().availableProcessors());

    final SshThreadPoolExecutor readers = new SshThreadPoolExecutor(
            READERS, READERS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new NamedThreads("bowline-ssh-io"));
    private final SshThreadPoolExecutor connectors = new SshThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new NamedThreads("bowline-ssh-connect"));

    final ConnectionDeadlines deadlines = new ConnectionDeadlines("bowline-ssh-deadline");
    private final Trust trust;

    SshThreads(Trust trust) {
        this.trust = trust;
    }

    /** Makes a client or server use these threads. */
    void serve(AbstractFactoryManager side) {
        readers.prestartAllCoreThreads();
        side.setIoServiceFactoryFactory(new Nio2ServiceFactoryFactory() {
            @Override
            public IoServiceFactory create(FactoryManager manager) {
                return new Services(manager, readers, connectors, deadlines.timer());
            }
        });
        side.setScheduledExecutorService(deadlines.timer());
    }

    /**
     * Closes a connection after giving it time to send pending data. The peer gets a longer timeout while it remains a
     * member.
     *
     * @throws IOException if the transport is being stopped
     */
    Deadline closeAfterFlush(Closeable connection, HostId peer) throws IOException {
        long begin = System.nanoTime();
        return deadlines.closeWhen(
                () -> System.nanoTime() - begin > MEMBER_FLUSH_TIMEOUT.toNanos()
                        || trust.find(peer).isEmpty(),
                FLUSH_TIMEOUT,
                () -> connection.close(true));
    }

    void stop() {
        deadlines.close();
        readers.shutdown();
        connectors.shutdown();
    }

    /** Enables TCP keep-alive to detect dead peers, and accepts connections through a {@link PausingServerSocket}. */
    private static final class Services extends Nio2ServiceFactory {
        /** The idle time after which the kernel sends keep-alive probes. */
        private static final int KEEP_ALIVE_SECONDS = 60;

        private final SshThreadPoolExecutor readers;
        private final SshThreadPoolExecutor connectors;
        private final ScheduledExecutorService timer;
        private @Nullable AsynchronousChannelGroup accepted; // guarded by this

        Services(
                FactoryManager manager,
                SshThreadPoolExecutor readers,
                SshThreadPoolExecutor connectors,
                ScheduledExecutorService timer) {
            super(manager, ThreadUtils.noClose(readers), ThreadUtils.noClose(connectors));
            this.readers = readers;
            this.connectors = connectors;
            this.timer = timer;
        }

        /** Uses a separate channel group, because MINA's factory does not expose its own. */
        @Override
        public synchronized IoAcceptor createAcceptor(IoHandler handler) {
            try {
                AsynchronousChannelGroup group = AsynchronousChannelGroup.withThreadPool(ThreadUtils.noClose(readers));
                accepted = group;
                return autowireCreatedService(new Acceptor(this, handler, group));
            } catch (IOException e) {
                throw new RuntimeSshException("cannot open a listening port", e);
            }
        }

        @Override
        protected synchronized void doCloseImmediately() {
            try {
                if (accepted != null) {
                    accepted.shutdownNow();
                }
            } catch (IOException e) {
                log.debug("Failed to close the accepted connections", e);
            } finally {
                super.doCloseImmediately();
            }
        }

        private static final class Acceptor extends Nio2Acceptor {
            private final ScheduledExecutorService timer;

            Acceptor(Services services, IoHandler handler, AsynchronousChannelGroup group) {
                super(services, services.getFactoryManager(), handler, group, ThreadUtils.noClose(services.connectors));
                timer = services.timer;
            }

            @Override
            protected AsynchronousServerSocketChannel openAsynchronousServerSocketChannel(
                    SocketAddress address, AsynchronousChannelGroup group) throws IOException {
                return new PausingServerSocket(super.openAsynchronousServerSocketChannel(address, group), timer);
            }
        }

        @Override
        public Nio2Session createSession(
                Nio2Service service, IoHandler handler, AsynchronousSocketChannel socket, SocketAddress accepted)
                throws Throwable {
            socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
                socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEP_ALIVE_SECONDS);
            }
            return super.createSession(service, handler, socket, accepted);
        }
    }
}
