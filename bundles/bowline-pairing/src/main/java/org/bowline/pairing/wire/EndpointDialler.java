package org.bowline.pairing.wire;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.WrongKeyException;
import org.bowline.pairing.state.PairingServices;

/**
 * Tries a host's endpoints in turn until one connects. The timeout is divided among the remaining endpoints, so that an
 * endpoint that drops packets cannot use up all of the time.
 */
public final class EndpointDialler {
    private final PairingServices services;
    private final HostId host;
    private final List<String> errors = new ArrayList<>();
    private boolean wrongKey;

    public EndpointDialler(PairingServices services, HostId host) {
        this.services = services;
        this.host = host;
    }

    /** Returns the first channel that opens, or empty if all endpoints fail. */
    public Optional<Channel> open(List<Endpoint> endpoints, Duration limit) {
        long end = services.nanos().getAsLong() + limit.toNanos();
        for (int i = 0; i < endpoints.size(); i++) {
            Endpoint endpoint = endpoints.get(i);
            long left = Math.max(end - services.nanos().getAsLong(), 1_000_000);
            Duration share = Duration.ofNanos(left / (endpoints.size() - i));
            try {
                return Optional.of(services.peers().open(endpoint, host, PairingChannel.PROTOCOL, share));
            } catch (IOException e) {
                Reason reason = explain(e, services.self());
                wrongKey |= reason.refusal() == Refusal.WRONG_KEY;
                errors.add(endpoint + ": " + reason.detail());
            }
        }
        return Optional.empty();
    }

    /** Classifies a connection failure as {@code WRONG_KEY} or {@code PEER_UNREACHABLE}. */
    public static Reason explain(IOException failure, HostId self) {
        if (failure instanceof WrongKeyException wrong && wrong.wasAnsweredBy(self)) {
            return new Reason(Refusal.PEER_UNREACHABLE, "this host has the same address, so it connected to itself");
        }
        Refusal refusal = failure instanceof WrongKeyException ? Refusal.WRONG_KEY : Refusal.PEER_UNREACHABLE;
        return new Reason(refusal, failure.getMessage() == null ? failure.toString() : failure.getMessage());
    }

    /** Whether any endpoint presented an unexpected key. */
    public boolean sawWrongKey() {
        return wrongKey;
    }

    /** Lists each endpoint that was tried, with its error. */
    public String errors() {
        return errors.isEmpty() ? "no address is known" : String.join("; ", errors);
    }
}
