package org.bowline.itests.hostile;

import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import org.bowline.itests.Agent;

/** A copy of a host's key, which can be tried on the transport of other hosts. */
public record StolenHostKey(SSLContext context) {
    public static StolenHostKey copy(Agent agent) throws GeneralSecurityException, IOException {
        return new StolenHostKey(HostKey.stolenFrom(agent).context());
    }

    /** Returns whether the agent treats the key as a member's. */
    public boolean isAcceptedBy(Agent agent) {
        try (RawTlsConnection connection = RawTlsConnection.open(context, agent, "cluster/1", "0.0.0.0")) {
            return connection.read() == RawTlsConnection.SERVED;
        } catch (IOException e) {
            return false; // refused in the handshake, or on the first read
        }
    }
}
