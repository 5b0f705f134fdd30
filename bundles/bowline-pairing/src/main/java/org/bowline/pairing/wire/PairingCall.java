package org.bowline.pairing.wire;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;

/**
 * A single request to one host over {@code pair/1}.
 *
 * @param dialler opens the channel
 */
public record PairingCall(Dialler dialler) {
    public interface Dialler {
        Channel open() throws IOException;
    }

    /**
     * Creates a call to a host at the given endpoints. The host does not have to be a member.
     *
     * @param limit the total timeout for connecting
     */
    public static PairingCall to(PairingServices services, HostId host, List<Endpoint> endpoints, Duration limit) {
        EndpointDialler dialler = new EndpointDialler(services, host);
        return new PairingCall(
                () -> dialler.open(endpoints, limit).orElseThrow(() -> new IOException(dialler.errors())));
    }

    /** Creates a call to a member at its last known address. */
    public static PairingCall toMember(PairingServices services, HostId host) {
        return new PairingCall(() -> services.peers().open(host, PairingChannel.PROTOCOL));
    }

    /**
     * Sends a message and blocks until the other host has processed it.
     *
     * @throws org.bowline.api.RefusedException if the other host refuses the message
     * @throws IOException if the host is unreachable; the message lists each endpoint with its error
     */
    public void send(String kind, Object body) throws IOException {
        request(kind, body, "done", PairingMessages.Done.class);
    }

    /** Queries whether this host is a member of the given group. Fails in the same way as {@link #send}. */
    public MembershipStatus membership(String group) throws IOException {
        return request(
                PairingMessages.MEMBERSHIP,
                new PairingMessages.MembershipRequest(group),
                PairingMessages.MEMBERSHIP,
                MembershipStatus.class);
    }

    /**
     * Asks for the other host's {@link org.bowline.api.identity.Host#bootId}. Fails in the same way as {@link #send}.
     */
    public PairingMessages.BootId bootId() throws IOException {
        return request(PairingMessages.BOOT_ID, Map.of(), PairingMessages.BOOT_ID, PairingMessages.BootId.class);
    }

    private <T> T request(String kind, Object body, String responseKind, Class<T> type) throws IOException {
        try (PairingChannel stream = new PairingChannel(dialler.open())) {
            stream.send(kind, body);
            return stream.body(stream.receive(responseKind), type);
        }
    }
}
