package org.bowline.content;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.content.CatalogItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures a long chain of hosts in one JVM. The links are so slow that data takes 10 s to reach the last host.
 *
 * <p>Run on demand: {@code ./mvnw -o -pl bundles/bowline-content test -Dtest=LongChainMeasurement -Dchain.hosts=100}.
 */
class LongChainMeasurement {
    private static final int HOSTS = Integer.getInteger("chain.hosts", 100);
    private static final long RATE = 600_000; // bytes per second
    private static final int SIZE = 4_000_000; // bytes

    @Test
    void measure(@TempDir Path base) throws Exception {
        try (Site site = new Site(base)) {
            List<Site.Node> hosts = new ArrayList<>();
            for (int i = 0; i <= HOSTS; i++) {
                hosts.add(site.host("host-" + i));
            }
            List<Uplink> links =
                    hosts.stream().map(host -> new Uplink(host, RATE)).toList();
            for (Site.Node follower : hosts.subList(1, hosts.size())) {
                follower.follow(hosts.get(0));
            }

            CatalogItem item = hosts.get(0).upload("bundle", Site.random(SIZE, 1));
            long began = System.nanoTime();

            await().atMost(Duration.ofMinutes(10)).until(() -> hosts.stream().allMatch(host -> host.holds(item)));
            System.out.printf(
                    "%d followers: %.1f s (single transfer: %.1f s); the busiest link carries %.2f times the size%n",
                    HOSTS,
                    (System.nanoTime() - began) / 1e9,
                    (double) SIZE / RATE,
                    (double) links.stream().mapToLong(Uplink::sent).max().orElseThrow() / SIZE);
        }
    }
}
