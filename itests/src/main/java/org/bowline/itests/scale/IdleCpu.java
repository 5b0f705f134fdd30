package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;

/**
 * Measures the CPU that a lone host, a leader and its follower use while nothing happens, thread by thread. All three
 * are packed agents.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.scale.IdleCpu [settle seconds] [seconds]}.
 */
public final class IdleCpu {
    private static final double SHOWN = 0.005; // percent of a core

    private record Task(String id, String name) {}

    private IdleCpu() {}

    public static void main(String[] args) throws Exception {
        int settle = args.length > 0 ? Integer.parseInt(args[0]) : 300;
        int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 120;
        Path folder = Files.createTempDirectory("bowline-idle-");
        try (Site site = new Site(Path.of(System.getProperty("bowline.home")), folder)) {
            for (String name : List.of("leader", "follower", "lone")) {
                site.start(AgentFiles.on(name, "127.0.0." + (111 + site.agents().size()), ""))
                        .awaitReady();
            }
            site.link(site.agent("follower"));
            TimeUnit.SECONDS.sleep(settle);
            Map<Agent, Map<Task, Long>> before = new HashMap<>();
            for (Agent agent : site.agents()) {
                before.put(agent, nanos(agent));
            }
            TimeUnit.SECONDS.sleep(seconds);
            for (Agent agent : site.agents()) {
                print(agent.name(), before.get(agent), nanos(agent), seconds);
            }
        }
    }

    /** How long each thread has run, as the scheduler of Linux counts it. */
    private static Map<Task, Long> nanos(Agent agent) throws IOException {
        Map<Task, Long> nanos = new HashMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + agent.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    String name = Files.readString(task.resolve("comm")).strip();
                    String ran = Files.readString(task.resolve("schedstat")).split(" ")[0];
                    nanos.put(new Task(task.toString(), name), Long.parseLong(ran));
                } catch (NoSuchFileException e) {
                    continue; // it ended meanwhile
                }
            }
        }
        return nanos;
    }

    private static void print(String host, Map<Task, Long> before, Map<Task, Long> after, int seconds) {
        Map<String, Double> shares = new HashMap<>();
        after.forEach((task, ran) ->
                shares.merge(task.name(), (ran - before.getOrDefault(task, 0L)) / 1e7 / seconds, Double::sum));
        double sum = shares.values().stream().mapToDouble(Double::doubleValue).sum();
        System.out.printf(Locale.ROOT, "%s: %.3f %% of a core%n", host, sum);
        shares.entrySet().stream()
                .filter(share -> share.getValue() >= SHOWN)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .forEach(share -> System.out.printf(Locale.ROOT, "  %.3f %s%n", share.getValue(), share.getKey()));
    }
}
