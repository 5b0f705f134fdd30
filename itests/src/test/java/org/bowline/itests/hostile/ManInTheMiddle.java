package org.bowline.itests.hostile;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bowline.itests.Agent;

/**
 * A man in the middle. It terminates the joining host's TLS connection with its own key, opens a second connection to
 * the leader, and forwards any data it receives.
 */
final class ManInTheMiddle implements AutoCloseable {
    private static final int TIMEOUT_MS = 5000;

    private final ServerSocket port;
    private final SSLContext context;
    private final Agent leader;
    private final AtomicInteger met = new AtomicInteger();
    private final AtomicInteger completedHandshakes = new AtomicInteger();
    private final AtomicInteger receivedBytes = new AtomicInteger();

    private ManInTheMiddle(ServerSocket port, SSLContext context, Agent leader) {
        this.port = port;
        this.context = context;
        this.leader = leader;
    }

    /** Listens on a free loopback port. */
    static ManInTheMiddle of(Agent leader, HostKey key) throws GeneralSecurityException, IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        ManInTheMiddle impostor = new ManInTheMiddle(new ServerSocket(0, 50, loopback), key.context(), leader);
        Thread thread = new Thread(impostor::accept, "impostor");
        thread.setDaemon(true);
        thread.start();
        return impostor;
    }

    int port() {
        return port.getLocalPort();
    }

    /** The number of accepted connections. */
    int met() {
        return met.get();
    }

    /** The number of handshakes that the client completed. */
    int completedHandshakes() {
        return completedHandshakes.get();
    }

    /** The number of application bytes received. */
    int receivedBytes() {
        return receivedBytes.get();
    }

    private void accept() {
        while (!port.isClosed()) {
            try (Socket raw = port.accept()) {
                met.incrementAndGet();
                raw.setSoTimeout(TIMEOUT_MS);
                impersonate(raw);
            } catch (IOException e) {
                continue; // the host disconnected, or the test has finished
            }
        }
    }

    private void impersonate(Socket raw) throws IOException {
        SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(raw, null, true);
        tls.setUseClientMode(false);
        tls.setNeedClientAuth(true);
        tls.setHandshakeApplicationProtocolSelector((socket, offered) -> offered.get(0));
        try (RawTlsConnection onward = RawTlsConnection.open(context, leader, "pair/1", "127.0.0.1")) {
            tls.startHandshake();
            completedHandshakes.incrementAndGet();
            tls.getOutputStream().write(onward.read());
            while (tls.getInputStream().read() >= 0) {
                receivedBytes.incrementAndGet();
            }
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
