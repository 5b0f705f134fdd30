package org.bowline.itests.hostile;

import com.fasterxml.jackson.databind.JsonNode;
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

/** One TLS connection to the transport of an agent, asking for one protocol. */
final class RawTlsConnection implements AutoCloseable {
    /** An agent's first byte on a channel that it serves. */
    static final int SERVED = 0;

    private static final int PATIENCE_MS = 30_000;

    private final SSLSocket socket;

    private RawTlsConnection(SSLSocket socket) {
        this.socket = socket;
    }

    /**
     * Connects. The agent may have refused the key all the same: in TLS 1.3 the client learns that only when it reads.
     *
     * @param from a loopback address to come from
     */
    static RawTlsConnection open(SSLContext context, Agent agent, String protocol, String from) throws IOException {
        String ip = agent.files().ip();
        Socket raw = new Socket();
        raw.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        raw.connect(new InetSocketAddress(ip, agent.files().tls()), PATIENCE_MS);
        raw.setSoTimeout(PATIENCE_MS);
        // with host and port, by which the platform finds a session that it could resume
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

    /** Whether the agent serves that key that protocol: its first byte says so. */
    static boolean isServed(SSLContext context, Agent agent, String protocol) {
        try (RawTlsConnection line = open(context, agent, protocol, "127.0.0.1")) {
            return line.read() == SERVED;
        } catch (IOException e) {
            return false; // refused in the handshake, or on the first read
        }
    }

    /** The next byte; -1 at the end. */
    int read() throws IOException {
        return socket.getInputStream().read();
    }

    /** The certificate that the agent shows. */
    X509Certificate certificate() throws IOException {
        return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }

    /** Sends bytes with their number in front. */
    void send(byte[] bytes) throws IOException {
        write(ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array());
    }

    /** Sends bytes as they are. */
    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    /** Says something on {@code pair/1} and answers what comes back. */
    JsonNode ask(Object envelope) throws IOException {
        send(Json.MAPPER.writeValueAsBytes(envelope));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return Json.MAPPER.readTree(in.readNBytes(in.readInt()));
    }

    /** Reads on to the end; completes with the time of it, as of {@link System#nanoTime}. */
    CompletableFuture<Long> end() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                socket.setSoTimeout(PATIENCE_MS);
                while (read() >= 0) {
                    continue;
                }
            } catch (SocketTimeoutException e) {
                return Long.MAX_VALUE; // it lives on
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
