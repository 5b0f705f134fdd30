package org.bowline.peers;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Limits on the resources that other hosts can use on this host. This optional configuration has the PID {@value #PID}
 * and is shared by all components that open or accept channels.
 */
@ObjectClassDefinition(name = "Bowline peers", description = "Resource limits for connections with other hosts")
public @interface PeerLimits {
    String PID = "bowline.peers";

    @AttributeDefinition(
            name = "Maximum inbound channels",
            description = "Each channel uses one thread. A leader needs two per follower, and more during content"
                    + " transfers. Channels beyond the limit are closed.",
            min = "8")
    int channels() default 1024;

    @AttributeDefinition(name = "Maximum inbound channels per host", min = "4")
    int channels_per_host() default 64;

    @AttributeDefinition(
            name = "Maximum inbound channels from non-members",
            description = "When the limit is reached, a channel from the address with the most channels is closed.",
            min = "2")
    int stranger_channels() default 32;

    @AttributeDefinition(name = "Maximum inbound channels from non-members per address", min = "1")
    int stranger_channels_per_address() default 8;

    @AttributeDefinition(name = "Idle timeout for non-members (ms)", min = "1")
    long stranger_idle_ms() default 30_000;

    @AttributeDefinition(name = "Maximum channel lifetime for non-members (ms)", min = "1")
    long stranger_life_ms() default 180_000;

    @AttributeDefinition(
            name = "Memory limit for incoming messages (bytes)",
            description = "If this limit is exceeded, the host using the most memory loses its largest channel."
                    + " The heap needs about three times this amount.",
            min = "1")
    long message_bytes() default 16 << 20;

    @AttributeDefinition(
            name = "Write timeout (ms)",
            description = "A channel is closed if the peer does not read from it for this long.",
            min = "1")
    long write_deadline_ms() default 30_000;

    @AttributeDefinition(
            name = "Connect timeout per endpoint (ms)",
            description = "Applies once to connecting (with the handshake), and again to receiving the first byte.",
            min = "1")
    long dial_timeout_ms() default 3_000;

    @AttributeDefinition(name = "Total connect timeout for all endpoints of a host (ms)", min = "1")
    long open_timeout_ms() default 10_000;
}
