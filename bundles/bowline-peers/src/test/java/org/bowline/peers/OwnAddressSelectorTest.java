package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.bowline.api.identity.Endpoint;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

class OwnAddressSelectorTest {
    private final LoopbackNetwork network = new LoopbackNetwork();

    @Test
    void channelsAreClosedWhenTheMachineLosesItsAddress() throws Exception {
        try (Node here = new Node(network);
                Node there = new Node(network)) {
            Node.link(here, there);
            there.serve(new Echo("feed/1"));
            OwnAddressSelector watching = new OwnAddressSelector(here.host, here.registry);
            watching.round();
            Channel feed = here.peers().open(there.id(), "feed/1");
            watching.round();
            assertThat(Echo.answers(feed)).isTrue();

            here.host.describe(TestHost.linkableFacts("node", new Endpoint("tls", "198.51.100.7", 5082)));
            watching.round();

            await().until(() -> here.registry.count() == 0);
            watching.stop();
        }
    }
}
