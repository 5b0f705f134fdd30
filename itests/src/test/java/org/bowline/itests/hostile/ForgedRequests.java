package org.bowline.itests.hostile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import org.bowline.itests.Agent;

/** Sends hand-written requests to an agent with the key of another member. */
public final class ForgedRequests {
    private final SSLContext context;
    private final Agent victim;

    public ForgedRequests(Agent stolen, Agent victim) throws GeneralSecurityException, IOException {
        context = HostKey.stolenFrom(stolen).context();
        this.victim = victim;
    }

    /**
     * Returns the response, which starts with R for a result and with F for a failure.
     *
     * @param request the operation, a space, and JSON in which single quotes stand for double ones
     */
    public String call(String protocol, String request) throws IOException {
        try (RawTlsConnection connection = open(protocol)) {
            connection.send(request.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            return new String(connection.receive(), StandardCharsets.UTF_8);
        }
    }

    /** Returns a chunk of a snapshot, or no bytes if the agent withholds it. */
    public byte[] fetchChunk(String sha256) throws IOException {
        try (RawTlsConnection connection = open("snapshot-chunks/1")) {
            connection.send(new byte[] {'0'});
            connection.write(ByteBuffer.allocate(36)
                    .putInt(1)
                    .put(HexFormat.of().parseHex(sha256))
                    .array());
            return connection.receive();
        }
    }

    private RawTlsConnection open(String protocol) throws IOException {
        RawTlsConnection connection = RawTlsConnection.open(context, victim, protocol, "0.0.0.0");
        if (connection.read() != RawTlsConnection.SERVED) {
            connection.close();
            throw new IOException(victim.name() + " does not serve " + protocol);
        }
        return connection;
    }
}
