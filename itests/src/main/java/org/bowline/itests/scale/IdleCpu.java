package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Site;

/**
 * Measures the idle CPU usage of packaged agents per thread, for a standalone host, a leader with two followers, and
 * three control-plane nodes. It also counts thread wake-ups, which vary little between machines.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.scale.IdleCpu [settle seconds] [seconds]}.
 */
public final class IdleCpu {
    private static final double SHOWN = 0.005; // percent of a core

    private record Task(String id, String name) {}

    /** A thread's run time and number of time slices, as reported by the Linux scheduler. */
    private record Usage(long nanos, long runs) {
        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(nanos + other.nanos, runs + other.runs);
        }

        Usage minus(Usage other) {
            return new Usage(nanos - other.nanos, runs - other.runs);
        }

        double percent(int seconds) {
            return nanos / 1e7 / seconds;
        }

        String format(int seconds) {
            return String.format(
                    Locale.ROOT, "%.3f %% of a core, %4.1f wake-ups/s", percent(seconds), (double) runs / seconds);
        }
    }

    private IdleCpu() {}

    public static void main(String[] args) throws Exception {
        int settle = args.length > 0 ? Integer.parseInt(args[0]) : 300;
        int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 120;
        Path home = Path.of(System.getProperty("bowline.home"));
        Path folder = Files.createTempDirectory("bowline-idle-");
        try (Site lone = new Site(home, folder);
                Site group = new Site(home, folder);
                Site cluster = new Site(home, folder)) {
            start(lone, 111, "lone");
            start(group, 121, "leader", "follower-1", "follower-2");
            start(cluster, 131, "control-plane-1", "control-plane-2", "control-plane-3");
            ClusterCalls.create(cluster.agents().get(0), "", cluster.agents(), List.of());
            System.out.println("All agents are running; measuring in " + settle + " s");
            TimeUnit.SECONDS.sleep(settle);
            measure(
                    Stream.of(lone, group, cluster)
                            .flatMap(site -> site.agents().stream())
                            .toList(),
                    seconds);
        }
    }

    /** Starts hosts on consecutive loopback addresses, and links them to the first. */
    private static void start(Site site, int address, String... names) throws IOException {
        for (String name : names) {
            site.start(AgentFiles.on(name, "127.0.0." + (address + site.agents().size()), ""))
                    .awaitReady();
        }
        if (names.length > 1) {
            site.linkAll();
        }
    }

    private static void measure(List<Agent> agents, int seconds) throws IOException, InterruptedException {
        Map<Agent, Map<Task, Usage>> before = new LinkedHashMap<>();
        for (Agent agent : agents) {
            before.put(agent, usage(agent));
        }
        TimeUnit.SECONDS.sleep(seconds);
        for (Agent agent : agents) {
            print(agent.name(), Objects.requireNonNull(before.get(agent)), usage(agent), seconds);
        }
    }

    private static Map<Task, Usage> usage(Agent agent) throws IOException {
        Map<Task, Usage> usage = new HashMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + agent.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    String name = Files.readString(task.resolve("comm")).strip();
                    String[] counts =
                            Files.readString(task.resolve("schedstat")).strip().split(" ");
                    usage.put(
                            new Task(task.toString(), name),
                            new Usage(Long.parseLong(counts[0]), Long.parseLong(counts[2])));
                } catch (NoSuchFileException e) {
                    // The thread has exited.
                }
            }
        }
        return usage;
    }

    private static void print(String host, Map<Task, Usage> before, Map<Task, Usage> after, int seconds) {
        Map<String, Usage> byName = new HashMap<>();
        after.forEach((task, now) ->
                byName.merge(task.name(), now.minus(before.getOrDefault(task, Usage.NONE)), Usage::plus));
        Usage sum = byName.values().stream().reduce(Usage.NONE, Usage::plus);
        System.out.println(host + ": " + sum.format(seconds));
        byName.entrySet().stream()
                .filter(thread -> thread.getValue().percent(seconds) >= SHOWN)
                .sorted(Comparator.comparingLong(thread -> -thread.getValue().nanos()))
                .forEach(thread ->
                        System.out.println("  " + thread.getValue().format(seconds) + "  " + thread.getKey()));
    }
}
