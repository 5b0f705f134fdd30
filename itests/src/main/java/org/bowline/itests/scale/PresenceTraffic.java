package org.bowline.itests.scale;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Uploads;

/**
 * Measures the presence traffic that a follower sends and receives, both while idle and while content is syncing to all
 * hosts. Each host is a complete agent in this JVM. The leader sends content slowly, so that the sync lasts long enough
 * and uses little CPU.
 *
 * <p>Run on demand: {@code java -Xss256k -cp … org.bowline.itests.scale.PresenceTraffic 100 300}.
 */
public final class PresenceTraffic {
    private static final int SECONDS = Integer.getInteger("seconds", 15);
    private static final int SETTLE_SECONDS = 5;
    private static final int SIZE = 48 << 20; // bytes
    private static final int RATE =
            128 << 10; // bytes per second, so that every presence report in a large group contains changes

    /** The average traffic of one follower, in bytes per second. */
    private record Traffic(double sent, double received) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "sends %.0f and receives %.0f", sent, received);
        }
    }

    private PresenceTraffic() {}

    /** Runs the measurement for each number of followers and prints the results. */
    public static void main(String[] args) throws Exception {
        try (ManyHosts hosts = new ManyHosts(Files.createTempDirectory("bowline-traffic-"), 1)) {
            hosts.line().limitContent(RATE);
            Catalog catalog = hosts.leader().service(Catalog.class);
            for (String arg : args) {
                int followers = Integer.parseInt(arg);
                hosts.growTo(followers);
                Traffic rest = measure(hosts);
                CatalogItem item = upload(hosts.leader(), followers);
                Traffic busy = measure(hosts);
                long moving = catalog.statusByHost().values().stream()
                        .map(items -> items.get(item.digest()))
                        .filter(status -> status.state() == HostContentStatus.State.SYNCING && status.percent() > 0)
                        .count();
                System.out.printf(
                        Locale.ROOT,
                        "%d followers, bytes a second: each %s at rest, and %s while %d make progress%n",
                        followers,
                        rest,
                        busy,
                        moving);
                catalog.remove(item.digest(), Optional.empty(), InProcessAgent.OPERATOR);
            }
        }
    }

    private static Traffic measure(ManyHosts hosts) throws InterruptedException {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        long sent = hosts.followerTransports().presenceBytes();
        long received = hosts.line().presenceBytes();
        long began = System.nanoTime();
        TimeUnit.SECONDS.sleep(SECONDS);
        double hostSeconds = hosts.followers().size() * (System.nanoTime() - began) / 1e9;
        return new Traffic(
                (hosts.followerTransports().presenceBytes() - sent) / hostSeconds,
                (hosts.line().presenceBytes() - received) / hostSeconds);
    }

    private static CatalogItem upload(InProcessAgent leader, long seed) throws IOException {
        byte[] bytes = new byte[SIZE];
        new Random(seed).nextBytes(bytes);
        Uploads uploads = leader.service(Uploads.class);
        String id = uploads.create("random-" + seed, OptionalLong.of(SIZE), InProcessAgent.OPERATOR)
                .id();
        uploads.append(id, 0, new ByteArrayInputStream(bytes));
        return uploads.finish(id, Optional.empty());
    }
}
