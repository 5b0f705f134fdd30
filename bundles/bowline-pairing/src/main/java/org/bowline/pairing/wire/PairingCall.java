package org.bowline.pairing.wire;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;

/**
 * One question to one host on {@code pair/1}.
 *
 * @param dialler opens the channel
 */
public record PairingCall(Dialler dialler) {
    public interface Dialler {
        Channel open() throws IOException;
    }

    /**
     * To a host at these endpoints, member or not.
     *
     * @param limit for dialling all of them
     */
    public static PairingCall to(PairingServices services, HostId host, List<Endpoint> endpoints, Duration limit) {
        EndpointDialler dialler = new EndpointDialler(services, host);
        return new PairingCall(
                () -> dialler.open(endpoints, limit).orElseThrow(() -> new IOException(dialler.errors())));
    }

    /** To a member, wherever it was seen last. */
    public static PairingCall toMember(PairingServices services, HostId host) {
        return new PairingCall(() -> services.peers().open(host, PairingChannel.PROTOCOL));
    }

    /**
     * Tells something, and waits until the other host has acted on it.
     *
     * @throws org.bowline.api.RefusedException what the other host refuses with
     * @throws IOException if it cannot be reached; the message names each endpoint with its cause
     */
    public void tell(String kind, Object body) throws IOException {
        ask(kind, body, "done", PairingMessages.Done.class);
    }

    /** Asks whether this host is a member of that group; fails as {@link #tell}. */
    public MembershipStatus membership(String group) throws IOException {
        return ask(
                PairingMessages.MEMBERSHIP,
                new PairingMessages.Ask(group),
                PairingMessages.MEMBERSHIP,
                MembershipStatus.class);
    }

    private <T> T ask(String kind, Object body, String answer, Class<T> type) throws IOException {
        try (PairingChannel stream = new PairingChannel(dialler.open())) {
            stream.send(kind, body);
            return stream.body(stream.receive(answer), type);
        }
    }
}
