package com.example.tls;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Transport.Acceptor;

/**
 * The listening socket and all connections accepted on it. Owns the thread {@code example-tls-accept}, and one
 * {@code example-tls-handshake} thread per handshake in progress.
 */
final class JdkListener implements Closeable {
    static final int BACKLOG = 128;

    private static final Logger LOG = System.getLogger(JdkListener.class.getName());
    private static final int MAX_HANDSHAKES = 64; // concurrent
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

    private final ServerSocket port;
    private final Handshakes handshakes;
    private final Trust trust;
    private final Acceptor acceptor;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            MAX_HANDSHAKES,
            5,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            work -> Handshakes.daemon("example-tls-handshake", work));

    JdkListener(ServerSocket port, Handshakes handshakes, Trust trust, Acceptor acceptor) {
        this.port = port;
        this.handshakes = handshakes;
        this.trust = trust;
        this.acceptor = acceptor;
        Handshakes.daemon("example-tls-accept", this::accept).start();
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                admit(port.accept());
            } catch (IOException e) {
                if (!port.isClosed()) {
                    LOG.log(Level.WARNING, "TLS cannot accept, and tries again", e);
                    LockSupport.parkNanos(PAUSE); // the machine may be out of file descriptors
                }
            }
        }
    }

    private void admit(Socket raw) {
        openSockets.add(raw);
        try {
            threads.execute(() -> receive(raw));
        } catch (RejectedExecutionException | OutOfMemoryError e) { // thrown if no thread can be created
            LOG.log(Level.DEBUG, "No thread for a handshake", e);
            leave(raw);
        }
    }

    private void receive(Socket raw) {
        try {
            JdkChannel channel = new JdkChannel(raw, handshakes.accept(raw), () -> openSockets.remove(raw));
            if (trust.mayOpen(channel.peer(), channel.protocol())) {
                acceptor.accepted(channel);
            } else {
                channel.close();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "No handshake with " + raw.getInetAddress(), e);
            leave(raw);
        }
    }

    @Override
    public void close() {
        closeSocket(port);
        threads.shutdown();
        openSockets.forEach(this::leave);
    }

    private void leave(Socket raw) {
        closeSocket(raw);
        openSockets.remove(raw);
    }

    /** Closes a socket, which aborts any blocked reads and writes. */
    static void closeSocket(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A socket did not close well", e);
        }
    }
}
