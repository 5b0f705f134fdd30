package org.bowline.itests.scale;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures the cost of one leader with many followers, all running in this JVM: idle CPU, threads, memory, network
 * traffic, the time for a change to reach all hosts, and whether one stalled follower slows the others. With
 * {@code -Dvoters=5}, five hosts are voting control-plane nodes.
 *
 * <p>Run on demand, in a separate network namespace so that other traffic is not counted: {@code unshare -n sh -c 'ip
 * link set lo up; java -Xss256k -cp … org.bowline.itests.scale.Scale 10 100 300'}.
 */
public final class Scale {
    private static final int REST_SECONDS = Integer.getInteger("rest.seconds", 30);
    private static final int CHANGES = Integer.getInteger("changes", 100);
    private static final int VOTERS = Integer.getInteger("voters", 1);
    private static final int SETTLE_SECONDS = 10;

    private record Row(
            int followers,
            double leaderCpu,
            double allCpu,
            int leaderThreads,
            double followerThreads,
            double heap,
            double rss,
            double wire,
            Timings commit,
            Timings presence,
            Timings commitBesideStalled,
            Timings presenceBesideStalled) {}

    private final ManyHosts hosts;
    private final ChangeLatency latency = new ChangeLatency();
    private final OperatingSystemMXBean machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private Scale(ManyHosts hosts) {
        this.hosts = hosts;
    }

    /** Runs the measurement for each number of followers and prints the results. */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("bowline-scale-");
        try (ManyHosts hosts = new ManyHosts(folder, VOTERS)) {
            Scale scale = new Scale(hosts);
            for (int followers : Arrays.stream(args).mapToInt(Integer::parseInt).toArray()) {
                print(scale.measured(followers));
            }
        }
    }

    /** Reports failures immediately, because stopping all the hosts takes minutes. */
    private Row measured(int count) throws Exception {
        try {
            return measure(count);
        } catch (Exception e) {
            System.out.println("With " + count + " followers it failed: " + e);
            throw e;
        }
    }

    private Row measure(int count) throws Exception {
        long began = System.nanoTime();
        if (hosts.leader().group().view().voters().size() < VOTERS) {
            hosts.growTo(VOTERS - 1); // hold the first election while the CPU is still idle
            hosts.cluster(VOTERS);
        }
        hosts.growTo(count);
        System.out.printf(
                Locale.ROOT,
                "%d followers; to start and link the last ones took %.0f s%n",
                count,
                (System.nanoTime() - began) / 1e9);
        InProcessAgent leader = hosts.leader();
        List<InProcessAgent> all = hosts.followers();
        latency.commits(leader, all, CHANGES / 4); // warm-up
        Timings commit = latency.commits(leader, all, CHANGES);
        Timings presence = latency.presence(all.get(0), all, CHANGES);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        Map<Long, Long> leaderBefore = leader.cpuTimes();
        long allBefore = machine.getProcessCpuTime();
        long wireBefore = wire();
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        double leaderCpu = leader.cpuSecondsSince(leaderBefore) / REST_SECONDS;
        double allCpu = (machine.getProcessCpuTime() - allBefore) / 1e9 / REST_SECONDS;
        double wire = (wire() - wireBefore) * 60.0 / REST_SECONDS / count;
        double heap = heap();
        InProcessAgent stalled = all.get(count - 1);
        List<InProcessAgent> others = all.subList(0, count - 1);
        hosts.line().stall(stalled.id());
        try {
            Row row = new Row(
                    count,
                    100 * leaderCpu,
                    100 * allCpu,
                    leader.threadCount(),
                    all.stream().mapToInt(InProcessAgent::threadCount).average().orElse(0),
                    heap / (count + 1),
                    (double) ProcessUsage.rss(ProcessHandle.current().pid()) / (count + 1),
                    wire,
                    commit,
                    presence,
                    latency.commits(leader, others, CHANGES),
                    latency.presence(all.get(0), others, CHANGES));
            if (latency.isUpToDate(stalled)) {
                throw new IOException("the stalled follower was not stalled");
            }
            return row;
        } finally {
            hosts.line().free(stalled.id());
        }
    }

    /** The live heap in KB. */
    private static double heap() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            System.gc();
            TimeUnit.MILLISECONDS.sleep(300);
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1024.0;
    }

    /** The bytes sent over loopback, including TCP and IP headers. */
    private static long wire() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/net/dev"))) {
            return lines.map(String::strip)
                    .filter(line -> line.startsWith("lo:"))
                    .map(line -> line.substring(3).strip().split("\\s+")[0])
                    .mapToLong(Long::parseLong)
                    .findAny()
                    .orElseThrow();
        }
    }

    private static void print(Row row) {
        System.out.printf(
                Locale.ROOT,
                "%d followers: leader %.2f %% of a core at rest (%.4f %% a follower), all hosts"
                        + " %.2f %% (%.3f %% a host); threads: leader %d (%.1f a follower), a"
                        + " follower %.1f; heap %.0f KB a host, RSS %.0f KB; wire %.1f KB a"
                        + " follower and minute%n",
                row.followers,
                row.leaderCpu,
                row.leaderCpu / row.followers,
                row.allCpu,
                row.allCpu / (row.followers + 1),
                row.leaderThreads,
                (double) row.leaderThreads / row.followers,
                row.followerThreads,
                row.heap,
                row.rss,
                row.wire / 1024);
        print("one change on the leader, until all have it", row.commit, row.commitBesideStalled);
        print("one presence change, until all have it", row.presence, row.presenceBesideStalled);
    }

    private static void print(String what, Timings alone, Timings besideStalled) {
        System.out.println("  " + what + ": " + alone + "\n    beside a stalled follower: " + besideStalled);
    }
}
