package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Cuts the power to the host that is creating or deleting a cluster, after each change that the operation makes to the
 * replicated state. Afterwards the cluster must be either fully created, or deleted with only one leader left. The test
 * takes about a minute per change; use {@code -Dkill.from=5} to start at the fifth change.
 *
 * <p>A second test cuts the power to random hosts at random times during both operations. Use {@code -Dkill.cuts=40}
 * for more power cuts, and {@code -Dkill.seed=7} to reproduce a run.
 */
class ClusterKillLongIT {
    @AutoClose
    private static Site site;

    private static List<Agent> all;

    @BeforeAll
    static void linkFour() throws Exception {
        site = TestAgents.linked("cluster-kill", "alpha", "beta", "gamma", "delta");
        all = site.agents();
    }

    @Test
    void theActiveHostIsKilledAfterEachChange() throws Exception {
        Agent active = all.get(0);
        boolean killed = true;
        for (int changes = Integer.getInteger("kill.from", 0); killed; changes++) {
            System.out.println("kill.from=" + changes); // the option that resumes a failed run
            for (Agent host : all) {
                ClusterCalls.awaitReady(active, host);
            }
            active.rest()
                    .post("/cluster", ClusterCalls.createRequest(active, "", all.subList(0, 3), all.subList(3, 4)));
            killed = killAfter(changes, active, "running");
            for (Agent host : all) {
                ClusterCalls.awaitRunning(host, 4);
            }

            active = all.get((all.indexOf(active) + 1) % 3);
            awaitLeading(active);
            active.rest().delete("/cluster");
            killed |= killAfter(changes, active, "");
            for (Agent host : all) {
                ClusterCalls.awaitDeleted(host);
            }
            String last = active.name();
            Site.await(
                    last + " is the only leader",
                    Site.TIMEOUT,
                    () -> ClusterCalls.leaders(all.get(3)).equals(List.of(last)));
            assertThat(changes).as("the number of changes for a cluster").isLessThan(60);
        }
    }

    @Test
    void randomHostsAreKilledAtRandomTimes() throws Exception {
        long seed = Long.getLong("kill.seed", System.nanoTime());
        System.out.println("kill.seed=" + seed);
        Random random = new Random(seed);
        for (int cuts = Integer.getInteger("kill.cuts", 6); cuts > 0; cuts -= 2) {
            Agent active = leader();
            for (Agent host : all) {
                ClusterCalls.awaitReady(active, host);
            }
            ClusterCalls.submit(
                    active, "/cluster", ClusterCalls.createRequest(active, "", all.subList(0, 3), all.subList(3, 4)));
            killSome(random);
            for (Agent host : all) {
                ClusterCalls.awaitRunning(host, 4);
            }

            awaitLeading(active);
            active.rest().delete("/cluster");
            killSome(random);
            for (Agent host : all) {
                ClusterCalls.awaitDeleted(host);
            }
            awaitLeading(active);
        }
    }

    /** The host that became the leader when the last cluster was deleted. */
    private static Agent leader() throws IOException {
        List<String> names = ClusterCalls.leaders(all.get(0));
        return all.stream()
                .filter(host -> names.contains(host.name()))
                .findFirst()
                .orElseThrow();
    }

    private static void killSome(Random random) throws Exception {
        List<Agent> killed = new ArrayList<>(all);
        Collections.shuffle(killed, random);
        killed = killed.subList(0, 1 + random.nextInt(all.size()));
        int after = random.nextInt(3000); // ms: all nodes have their roles by then
        System.out.println(after + " ms: " + killed.stream().map(Agent::name).toList());
        TimeUnit.MILLISECONDS.sleep(after);
        for (Agent host : killed) {
            host.kill();
        }
        for (Agent host : killed) {
            host.start();
        }
        for (Agent host : killed) {
            host.awaitReady();
        }
    }

    private static void awaitLeading(Agent agent) throws IOException {
        Site.await(agent.name() + " leads", Site.TIMEOUT, () -> ClusterCalls.hasToken(agent));
    }

    /** Returns whether the host was killed. The operation may finish before that many changes occur. */
    private static boolean killAfter(int changes, Agent active, String ended) throws Exception {
        JsonNode seen = Site.state(active);
        for (int left = changes; left > 0; ) {
            if (ClusterCalls.current(active).path("state").asString().equals(ended)) {
                return false;
            }
            JsonNode now = Site.state(active);
            left -= now.equals(seen) ? 0 : 1;
            seen = now;
        }
        active.kill();
        active.start().awaitReady();
        return true;
    }
}
