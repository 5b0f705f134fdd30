package org.bowline.itests.hostile;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/** A TLS connection to an agent's transport that requests one protocol. */
final class RawTlsConnection implements AutoCloseable {
    /** The first byte that an agent sends on an accepted channel. */
    static final int SERVED = 0;

    private static final int TIMEOUT_MS = 30_000;

    private final SSLSocket socket;

    private RawTlsConnection(SSLSocket socket) {
        this.socket = socket;
    }

    /**
     * Connects to the agent. The key may still be rejected, which a TLS 1.3 client discovers only on its first read.
     *
     * @param from the loopback source address
     */
    static RawTlsConnection open(SSLContext context, Agent agent, String protocol, String from) throws IOException {
        String ip = agent.files().ip();
        Socket raw = new Socket();
        raw.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        raw.connect(new InetSocketAddress(ip, agent.files().tls()), TIMEOUT_MS);
        raw.setSoTimeout(TIMEOUT_MS);
        // pass the host and port, which the JDK uses to look up a resumable session
        SSLSocket tls = (SSLSocket)
                context.getSocketFactory().createSocket(raw, ip, agent.files().tls(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        tls.setSSLParameters(parameters);
        try {
            tls.startHandshake();
        } catch (IOException e) {
            tls.close();
            throw e;
        }
        return new RawTlsConnection(tls);
    }

    /** Whether the agent accepts this key for this protocol, as indicated by its first byte. */
    static boolean isServed(SSLContext context, Agent agent, String protocol) {
        try (RawTlsConnection line = open(context, agent, protocol, "127.0.0.1")) {
            return line.read() == SERVED;
        } catch (IOException e) {
            return false; // refused in the handshake, or on the first read
        }
    }

    /** Reads the next byte; -1 at the end of the stream. */
    int read() throws IOException {
        return socket.getInputStream().read();
    }

    /** The agent's certificate. */
    X509Certificate certificate() throws IOException {
        return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }

    /** Sends bytes with a length prefix. */
    void send(byte[] bytes) throws IOException {
        write(ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array());
    }

    /** Sends raw bytes. */
    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    /** Sends a {@code pair/1} message and returns the response. */
    JsonNode ask(Object envelope) throws IOException {
        send(Json.MAPPER.writeValueAsBytes(envelope));
        return Json.MAPPER.readTree(receive());
    }

    /** Reads bytes that have a length prefix. */
    byte[] receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    /** Reads until the connection closes. The future completes with the {@link System#nanoTime} at which it closed. */
    CompletableFuture<Long> end() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                socket.setSoTimeout(TIMEOUT_MS);
                while (read() >= 0) {
                    continue;
                }
            } catch (SocketTimeoutException e) {
                return Long.MAX_VALUE; // the connection is still open
            } catch (IOException e) {
                return System.nanoTime();
            }
            return System.nanoTime();
        });
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
