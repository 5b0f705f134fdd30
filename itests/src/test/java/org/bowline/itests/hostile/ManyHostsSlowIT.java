package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.itests.Site;
import org.bowline.itests.scale.InProcessAgent;
import org.bowline.itests.scale.ManyHosts;
import org.bowline.itests.scale.ProcessUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hundred hosts try to link with the same token, over real TLS. */
class ManyHostsSlowIT {
    private static final int HOSTS = 100;
    private static final Duration TIMEOUT = Site.TIMEOUT;

    /** The leader and each follower keep two channels open: one for the feed and one for presence. */
    private static final int SOCKETS_PER_LINK = 4;

    /** The leader's threads per follower: one for each channel, plus the writers. */
    private static final int THREADS_PER_LINK = 5;

    @TempDir
    Path folder;

    @Test
    void exactlyOneOfAHundredHostsLinksWithTheSameToken() throws Exception {
        try (ManyHosts group = new ManyHosts(folder, 1)) {
            InProcessAgent leader = group.leader();
            List<InProcessAgent> hosts = group.started(HOSTS);
            String token = leader.token();
            int sockets = sockets();
            int threads = leader.threadCount();

            for (InProcessAgent host : hosts) {
                host.link(token);
            }

            InProcessAgent in = theLinkedHost(hosts);
            assertThat(leader.pairing().hosts()).extracting(HostRow::name).containsExactly(leader.name(), in.name());
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(sockets()).isEqualTo(sockets + SOCKETS_PER_LINK));
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(leader.threadCount()).isLessThanOrEqualTo(threads + THREADS_PER_LINK));
        }
    }

    /** Asserts that all other hosts were refused with a reason, and are unchanged. */
    private static InProcessAgent theLinkedHost(List<InProcessAgent> hosts) throws IOException {
        List<InProcessAgent> in = new ArrayList<>();
        for (InProcessAgent host : hosts) {
            Operation ended = host.linked(TIMEOUT);
            if (ended.status() == Status.COMPLETED) {
                in.add(host);
            } else {
                assertThat(ended.reason().orElseThrow().refusal())
                        .as(host.name() + ": " + ended.reason())
                        .isIn(
                                Refusal.TOKEN_USED, // or the leader was busy with the others
                                Refusal.TOKEN_EXPIRED,
                                Refusal.PAIRING_INTERRUPTED,
                                Refusal.FOLLOWER_UNREACHABLE,
                                Refusal.LEADER_UNREACHABLE,
                                Refusal.PAIRING_THROTTLED);
                assertThat(host.group().view().hasSingleMember())
                        .as(host.name())
                        .isTrue();
                assertThat(host.pairing().link().cannotLink()).as(host.name()).isEmpty();
            }
        }
        assertThat(in).extracting(InProcessAgent::name).hasSize(1);
        return in.get(0);
    }

    private static int sockets() {
        try {
            return ProcessUsage.sockets(ProcessHandle.current().pid());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
