package org.bowline.api.pairing;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * The result of testing the connection from this host to another host.
 *
 * @param host the id of the tested host
 * @param tries one connection attempt for each of its addresses
 * @param standing a human-readable description of the group that the host reported; empty if it did not respond
 */
public record ReachabilityCheck(HostId host, List<ConnectionAttempt> tries, String standing) {
    public ReachabilityCheck {
        tries = List.copyOf(tries);
    }

    /**
     * A connection attempt to one address.
     *
     * @param endpoint the endpoint that was tried
     * @param millis the time until the host responded or the attempt failed
     * @param failed why the attempt failed; empty if it succeeded
     */
    public record ConnectionAttempt(String endpoint, long millis, Optional<Reason> failed) {}
}
