package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class InboundChannelLimiterTest {
    private final List<Channel> closed = new ArrayList<>();
    private final TestLimits limits = new TestLimits();

    @Test
    void aFloodFromAFewAddressesDoesNotLockOutOthers() {
        limits.strangerChannels = 8;
        limits.strangerChannelsPerAddress = 4;
        InboundChannelLimiter counter = new InboundChannelLimiter(limits, closed::add);
        List<Channel> flood = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            flood.add(stranger("192.0.2." + i % 2));
            assertThat(counter.enter(flood.get(i), true)).isTrue();
        }

        assertThat(counter.enter(stranger("192.0.2.9"), true)).isTrue();

        assertThat(closed).containsExactly(flood.get(0));
    }

    private static Channel stranger(String ip) {
        HostId peer = new TestIdentity().id();
        Endpoint at = new Endpoint("tls", ip, 1);
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "peer" -> peer;
                    case "remote" -> at;
                    case "equals" -> self == arguments[0];
                    case "hashCode" -> System.identityHashCode(self);
                    default -> ip;
                });
    }
}
