package org.bowline.peers;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;
import org.bowline.base.connection.ConnectionAdmission;

/**
 * Counts the channels that are served, so that no host takes every thread. A stranger makes as many keys as it likes,
 * so strangers are counted by their address too, and those of the address that has most give way to a new one.
 */
final class InboundChannelLimiter {
    private final int perHost;
    private final ConnectionAdmission<Channel> strangers;
    private final Map<HostId, Integer> served = new HashMap<>(); // guarded by this

    /** @param close ends the channel of a stranger that gives way */
    InboundChannelLimiter(PeerLimits limits, Consumer<Channel> close) {
        perHost = limits.channels_per_host();
        strangers = new ConnectionAdmission<>(
                limits.stranger_channels(),
                limits.stranger_channels_per_address(),
                channel -> IpLiteral.parse(channel.remote().ip()).orElseThrow(),
                address -> false,
                close);
    }

    /** Whether the channel may be served; if so, {@link #leave} must follow with the same arguments. */
    boolean enter(Channel channel, boolean stranger) {
        synchronized (this) {
            if (served.getOrDefault(channel.peer(), 0) >= perHost) {
                return false;
            }
            served.merge(channel.peer(), 1, Integer::sum);
        }
        boolean entered = !stranger || strangers.enter(channel);
        if (!entered) {
            leave(channel, false);
        }
        return entered;
    }

    void leave(Channel channel, boolean stranger) {
        if (stranger) {
            strangers.leave(channel);
        }
        synchronized (this) {
            served.computeIfPresent(channel.peer(), (same, count) -> count == 1 ? null : count - 1);
        }
    }
}
