package org.bowline.itests.attack;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Rest;

/** One request on its own connection, whose body may be late, incomplete or endless. */
final class HostileRequest implements AutoCloseable {
    /** The status if the agent closed the connection, which is a valid way to refuse. */
    static final int CLOSED = 0;

    /** Makes the agent send status 100 at the moment that it starts to read the body. */
    static final String EXPECT = "Expect: 100-continue";

    private static final int TIMEOUT = 45_000; // ms; after 60 s, the idle timeout would hide a blocked server

    /** Differs from the address of well-behaved clients, because connections are limited per address. */
    private static final String SOURCE = "127.0.0.66";

    private final Socket tcp;
    private final Socket tls;

    /** Connects, and sends the headers. */
    HostileRequest(Target target, long length, String... headers) throws IOException {
        AgentFiles agent = target.agent().files();
        tcp = new Socket(agent.ip(), agent.ui(), InetAddress.getByName(SOURCE), 0);
        tcp.setSoTimeout(TIMEOUT);
        tcp.setTcpNoDelay(true);
        tls = Rest.trusting().getSocketFactory().createSocket(tcp, agent.ip(), agent.ui(), true);
        List<String> lines = new ArrayList<>(List.of(
                target.method() + " /api/v1" + target.path() + " HTTP/1.1",
                "Host: " + agent.ip(),
                "Content-Type: " + target.mediaType(),
                "Content-Length: " + length));
        lines.addAll(List.of(headers));
        tls.getOutputStream().write((String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends data in the background. The future completes when all of it is sent, or when the connection is closed. */
    CompletableFuture<Boolean> send(byte[] data, int times) {
        return CompletableFuture.supplyAsync(() -> write(data, times), task -> new Thread(task).start());
    }

    private boolean write(byte[] data, int times) {
        try {
            for (int i = 0; i < times; i++) {
                tls.getOutputStream().write(data);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits for the status of the first response. Call it once. */
    int status() throws IOException {
        try {
            String line =
                    new String(tls.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
            return line.isEmpty() ? CLOSED : Integer.parseInt(line.substring("HTTP/1.1 ".length()));
        } catch (SocketException | SSLException e) {
            return CLOSED;
        }
    }

    /** Closes TCP directly, because closing TLS would wait for a blocked write. */
    @Override
    public void close() throws IOException {
        tcp.close();
    }
}
