package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.content.CatalogItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the leader or a follower at a random frame while content is passed down the chain. Eventually every host has
 * the content, and no host ever treats partial content as complete.
 *
 * <p>Use {@code -Dchain.rounds=200} for more rounds, and {@code -Dchain.seed=7} for a different sequence.
 */
class ChainKillsTest {
    private static final int ROUNDS = Integer.getInteger("chain.rounds", 2);
    private static final long SEED = Long.getLong("chain.seed", 1);
    private static final int MIB = 1 << 20;
    private static final int FRAME = 60 << 10; // bytes

    @TempDir
    Path base;

    @Test
    void anAcceptedUploadReachesAllHostsWhicheverHostIsKilled() throws Exception {
        Random random = new Random(SEED);
        try (Site site = new Site(base)) {
            List<Site.Node> hosts = new ArrayList<>(List.of(site.host("a")));
            for (String name : List.of("b", "c", "d")) {
                hosts.add(site.host(name));
                hosts.get(hosts.size() - 1).follow(hosts.get(0));
            }
            for (int round = 0; round < ROUNDS; round++) {
                byte[] bytes = Site.random((2 + random.nextInt(18)) * MIB, random.nextLong());
                Site.Node killed = hosts.get(random.nextInt(hosts.size()));
                int frame = random.nextInt(3 * bytes.length / FRAME);
                String name = "seed %d, round %d: %s dies at frame %d".formatted(SEED, round, killed, frame);
                System.out.println(name);

                CatalogItem item = uploadAndKill(site, hosts.get(0), bytes, killed, frame);

                await(name).until(() -> allHold(hosts, item, bytes));
                hosts.get(0).retire(item);
                await(name).until(() -> hosts.stream().noneMatch(host -> host.holds(item)));
            }
        }
    }

    /**
     * Uploads the data and kills a host. The upload is accepted before the kill takes effect, but the network is cut at
     * the given frame.
     */
    private static CatalogItem uploadAndKill(Site site, Site.Node leader, byte[] bytes, Site.Node killed, int frame)
            throws Exception {
        AtomicInteger left = new AtomicInteger(frame);
        CountDownLatch reached = new CountDownLatch(1);
        site.network.beforeSending(protocol -> {
            if (left.getAndDecrement() == 0) {
                site.network.isolate(killed.identity.id());
                reached.countDown();
            }
        });
        CatalogItem item = leader.upload("bundle", bytes);
        assertThat(reached.await(1, TimeUnit.MINUTES)).isTrue();
        killed.kill();
        site.network.heal();
        return item;
    }

    private static boolean allHold(List<Site.Node> hosts, CatalogItem item, byte[] bytes) throws IOException {
        boolean all = true;
        for (Site.Node host : hosts) {
            boolean holds = host.holds(item);
            assertThat(!holds || Arrays.equals(host.bytes(item.digest()), bytes))
                    .as("%s has the complete content", host)
                    .isTrue();
            all &= holds;
        }
        return all;
    }
}
