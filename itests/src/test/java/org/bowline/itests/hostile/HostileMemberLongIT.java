package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLContext;
import org.bowline.itests.Agent;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;
import org.bowline.itests.scale.ProcessUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A compromised host sends random messages to its leader; the other hosts must be unaffected. Configure the test with
 * {@code -Dhostile.minutes=10} and {@code -Dhostile.seed=1}.
 */
class HostileMemberLongIT {
    private static final long MINUTES = Long.getLong("hostile.minutes", 10);
    private static final long SEED = Long.getLong("hostile.seed", 1);
    private static final long MAX_HEAP_GROWTH = 24 << 10; // KB
    private static final int MAX_THREAD_GROWTH = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path files;

    private final Random random = new Random(SEED);

    @Test
    void randomMessagesFromAStolenHostDoNotAffectOtherHosts() throws Exception {
        try (ThreeHosts trio = ThreeHosts.start()) {
            Agent leader = trio.leader();
            Agent stolen = trio.first();
            Agent other = trio.second();
            trio.link(stolen, trio.shown());
            trio.link(other, trio.shown());
            String content = reaches(leader, other, 0);
            String group = Site.state(leader).at("/group/id").asString();
            SSLContext thief = HostKey.stolenFrom(stolen).context();
            String id = trio.id(stolen);
            stolen.kill();
            List<String> before = names(leader);
            ProcessUsage usage = ProcessUsage.of(leader);

            try (HostileMember member = new HostileMember(thief, leader, id, group, content, SEED)) {
                long end = System.nanoTime() + Duration.ofMinutes(MINUTES).toNanos();
                for (int round = 1; System.nanoTime() < end; round++) {
                    reaches(leader, other, round);
                    for (Agent agent : List.of(leader, other)) {
                        Site.await(
                                agent.name() + " shows the other hosts as healthy, seed " + SEED,
                                TIMEOUT,
                                () -> isHealthyAndSynced(agent, leader) && isHealthyAndSynced(agent, other));
                        assertThat(names(agent)).isEqualTo(before);
                    }
                }
                System.out.println("seed " + SEED + ", messages sent: " + member.sent());
                assertThat(member.sent().values()).allMatch(sent -> sent.get() > 0);
            }

            Site.await("the leader's resource usage is back to normal, seed " + SEED, Site.TIMEOUT, () -> {
                ProcessUsage now = ProcessUsage.of(leader);
                return now.heap() < usage.heap() + MAX_HEAP_GROWTH
                        && now.threadCount() < usage.threadCount() + MAX_THREAD_GROWTH;
            });
            stolen.start().awaitReady();
            Site.awaitHosts(other, 3, Site::synced, "all Synced", Site.TIMEOUT);
        }
    }

    /** Uploads a small file and waits until it reaches the other host. */
    private String reaches(Agent leader, Agent other, int round) throws IOException {
        Path file = RandomFile.write(files.resolve("round-" + round), 300_000, random);
        String digest =
                leader.rest().upload(file, "round-" + round).path("digest").asString();
        Site.await(other.name() + " has round " + round + ", seed " + SEED, TIMEOUT, () -> {
            try {
                return Site.digestOf(other, digest).equals(digest);
            } catch (IOException e) {
                return false; // not yet
            }
        });
        return digest;
    }

    private static boolean isHealthyAndSynced(Agent asked, Agent shown) throws IOException {
        JsonNode row = Site.row(asked, shown.name());
        return Site.synced(row) && row.at("/health/state").asString().equals("healthy");
    }

    private static List<String> names(Agent agent) throws IOException {
        List<String> names = new ArrayList<>();
        agent.rest()
                .get("/hosts")
                .path("items")
                .forEach(row -> names.add(row.path("name").asString()));
        return names;
    }
}
