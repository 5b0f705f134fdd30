package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.bowline.api.group.Takeover;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding former voters back after a takeover, while they still have their old Raft directories. */
class RejoiningVotersTest {
    @TempDir
    private Path data;

    private TestGroup hosts;
    private GroupHost b;
    private GroupHost c;
    private GroupHost d;

    @BeforeEach
    void threeVotersAfterATakeover() throws IOException {
        hosts = new TestGroup(data, "b", "c", "d");
        b = hosts.get("b");
        c = hosts.get("c");
        d = hosts.get("d");
        hosts.network.isolate(hosts.get("a").id());
        Takeover takeover = hosts.takeOver(b);
        hosts.follow(c, takeover, b);
        hosts.follow(d, takeover, b);
        b.letVote(b, c, d);
    }

    @AfterEach
    void stop() throws IOException {
        hosts.close();
    }

    @Test
    void recentlyRemovedVotersCanBeAddedAgain() {
        b.requestVoters(b);
        await().until(() -> b.view().voters().equals(Set.of(b.id())));

        b.letVote(b, c, d);

        assertAllCommit();
    }

    @Test
    void votersRemovedWhileOfflineCanBeAddedAgain() throws IOException {
        d.stop();
        b.requestVoters(b, c);
        await().until(() -> b.view().voters().equals(Set.of(b.id(), c.id())));
        b.requestVoters(b, c, d);

        d.start();

        b.letVote(b, c, d);
        assertAllCommit();
    }

    private void assertAllCommit() {
        b.writeWithRetry("b");
        c.writeWithRetry("c");
        d.writeWithRetry("d");
        assertThat(d.texts()).containsExactlyInAnyOrder("one", "two", "b", "c", "d");
    }
}
