package org.bowline.peers;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;
import org.bowline.base.connection.ConnectionAdmission;

/**
 * Limits inbound channels, so that no host can occupy every thread. A stranger (a non-member) can generate any number
 * of keys, so strangers are also limited by address. When the limit is reached, each new channel evicts a channel from
 * the address that has the most.
 */
final class InboundChannelLimiter {
    private final int perHost;
    private final ConnectionAdmission<Channel> strangers;
    private final Map<HostId, Integer> served = new HashMap<>(); // guarded by this

    /** @param close closes an evicted stranger's channel */
    InboundChannelLimiter(PeerLimits limits, Consumer<Channel> close) {
        perHost = limits.channels_per_host();
        strangers = new ConnectionAdmission<>(
                limits.stranger_channels(),
                limits.stranger_channels_per_address(),
                channel -> IpLiteral.parse(channel.remote().ip()).orElseThrow(),
                address -> false,
                close);
    }

    /**
     * Admits the channel if the limits allow. If this returns true, the caller must later call {@link #leave} with the
     * same arguments.
     */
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
