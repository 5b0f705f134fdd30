package org.bowline.pairing.state;

import java.util.List;
import org.bowline.api.identity.HostId;

/**
 * Records that a host's addresses were changed outside Bowline. Stored in the {@code pairing} slice under
 * {@code moved/<host>}.
 *
 * @param at the time of the change in epoch milliseconds, according to the leader that recorded it
 */
public record MovedHost(HostId host, List<String> from, List<String> to, long at) {

    public static String moved(HostId host) {
        return "moved/" + host;
    }
}
