package org.bowline.itests.scale;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Site;

/**
 * Measures the idle resource usage of five packaged agents, first without a cluster and then as a cluster with three
 * control-plane nodes, two workers and no workload. It then kills each control-plane node in turn and measures how long
 * another one takes to accept a change.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.scale.ClusterCosts [seconds] [kills]}.
 */
public final class ClusterCosts {
    private static final int SETTLE_SECONDS = 30; // lets JIT compilation finish
    private static final int HOSTS = 5;
    private static final int CONTROL_PLANE = 3;

    private ClusterCosts() {}

    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 60;
        int kills = args.length > 1 ? Integer.parseInt(args[1]) : 6;
        Path folder = Files.createTempDirectory("bowline-cluster-costs-");
        try (Site site = new Site(Path.of(System.getProperty("bowline.home")), folder)) {
            for (int i = 1; i <= HOSTS; i++) {
                site.start(AgentFiles.on("edge-" + i, "127.0.0." + (100 + i), ""))
                        .awaitReady();
            }
            site.linkAll();
            List<Agent> all = site.agents();
            List<Agent> controlPlane = all.subList(0, CONTROL_PLANE);
            measureAtRest("no cluster", all, seconds);
            ClusterCalls.create(all.get(0), "", controlPlane, all.subList(CONTROL_PLANE, HOSTS));
            measureAtRest("cluster", all, seconds);
            Timings failover = new Timings();
            for (int i = 0; i < kills; i++) {
                failover.add(changeAfterKill(site, controlPlane, i % CONTROL_PLANE));
            }
            System.out.println("from a kill until a change is accepted: " + failover);
        }
    }

    private static void measureAtRest(String when, List<Agent> agents, int seconds) throws Exception {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        Map<Agent, Double> before = new LinkedHashMap<>();
        agents.forEach(agent -> before.put(agent, agent.cpuSeconds()));
        TimeUnit.SECONDS.sleep(seconds);
        Map<Agent, Double> used = new LinkedHashMap<>(); // read before ProcessUsage forces a GC
        before.forEach((agent, cpu) -> used.put(agent, agent.cpuSeconds() - cpu));
        for (Agent agent : agents) {
            double share = 100 * Objects.requireNonNull(used.get(agent)) / seconds;
            System.out.printf(
                    Locale.ROOT,
                    "%-10s %s  CPU %.2f %% of a core  %s%n",
                    when,
                    agent.name(),
                    share,
                    ProcessUsage.of(agent));
        }
    }

    /** Kills one node, and returns how many milliseconds pass until the next node accepts a change. */
    private static double changeAfterKill(Site site, List<Agent> controlPlane, int index) throws IOException {
        site.awaitSynced();
        for (Agent node : controlPlane) {
            Site.await(node.name() + " leads", Site.TIMEOUT, () -> ClusterCalls.hasToken(node));
        }
        Agent killed = controlPlane.get(index);
        Agent other = controlPlane.get((index + 1) % controlPlane.size());
        long began = System.nanoTime(); // kill() returns only after the process has exited
        killed.kill();
        Site.await("a change after the kill of " + killed.name(), Site.TIMEOUT, () -> {
            var upload = BodyPublishers.ofString("" + began);
            return other.rest().send("PUT", "/uploads/after-kill.txt", upload).status() < 300;
        });
        double millis = (System.nanoTime() - began) / 1e6;
        killed.start().awaitReady();
        return millis;
    }
}
