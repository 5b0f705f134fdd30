package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import org.bowline.volumes.TestSite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedPeersTest {
    @Test
    void aConnectionErrorNamesTheHost(@TempDir Path directory) throws Exception {
        try (TestSite site = new TestSite(directory, "a", "b")) {
            TestSite.Agent a = site.agents.get(0);
            TestSite.Agent b = site.agents.get(1);
            site.network.isolate(b.id);

            assertThatIOException()
                    .isThrownBy(() -> new NamedPeers(a.peers, a.group).open(b.id, ChunkProtocol.NAME))
                    .withMessage("cannot connect to b");
        }
    }
}
