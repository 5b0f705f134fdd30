package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Kills an agent, a daemon or a host at a random moment of each cluster change. Every change must finish without help,
 * and no daemon may ever run twice on a host. The system properties {@code kill.cuts} and {@code kill.seed} set the
 * number of kills and the seed.
 */
class KubernetesKillLongIT extends KubernetesScenario {
    private static final int NODES = 4;
    private static final int KILLS = Integer.getInteger("kill.cuts", 20);
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final int MAX_DOWNTIME = 15_000; // ms
    private static final int WATCH_INTERVAL = 500; // ms

    private final Random random = new Random(SEED);
    private String oldBundle;
    private String newBundle;
    private Agent removed;
    private volatile boolean finished;

    @BeforeAll
    void start() throws IOException {
        site = TestAgents.kubernetesSite(NODES);
    }

    @Test
    void everyChangeFinishesDespiteAKill() throws Exception {
        System.out.println("-Dkill.seed=" + SEED);
        oldBundle = site.upload(Inputs.bundle(Inputs.PREVIOUS_VERSION));
        newBundle = site.upload(Inputs.bundle(Inputs.VERSION));
        List<Action> changes = List.of(this::create, this::remove, this::add, this::upgrade, this::delete);
        List<Agent> agents = site.agents();
        ExecutorService executor = Executors.newSingleThreadExecutor();
        Future<List<Daemons.Daemon>> watcher = executor.submit(() -> watchForDuplicates(agents));
        try {
            for (int i = 0; i < KILLS && !watcher.isDone(); i++) {
                changes.get(i % changes.size()).run();
            }
        } finally {
            finished = true;
            executor.shutdown();
        }
        assertThat(watcher.get()).as("daemons that ran twice").isEmpty();
    }

    /** Returns the first duplicates, or an empty list when the test has finished. */
    private List<Daemons.Daemon> watchForDuplicates(List<Agent> agents) throws IOException, InterruptedException {
        while (!finished) {
            List<Daemons.Daemon> duplicates = Daemons.duplicates(agents);
            if (!duplicates.isEmpty()) {
                System.out.println("Daemons that run twice: " + duplicates);
                return duplicates;
            }
            TimeUnit.MILLISECONDS.sleep(WATCH_INTERVAL);
        }
        return List.of();
    }

    private void create() throws Exception {
        submit("POST", "/cluster", site.planCluster(oldBundle));
        killWithin(30, "create");
        awaitHealthy(NODES);
        eventually(() -> assertThat(Daemons.on(site.agents()))
                .as("daemons that the watcher can see")
                .hasSize(DAEMONS));
    }

    private void remove() throws Exception {
        removed = edge(2 + random.nextInt(NODES - 1));
        submit("DELETE", "/cluster/nodes/" + id(removed), Map.of());
        killWithin(8, "remove " + removed.name());
        awaitHealthy(NODES - 1);
        eventually(() -> assertClean(removed));
    }

    private void add() throws Exception {
        addNode(removed, controlPlane().contains(removed) ? "control-plane" : "worker");
        killWithin(15, "add " + removed.name());
        awaitHealthy(NODES);
    }

    private void upgrade() throws Exception {
        submit("POST", "/cluster/upgrade", upgradeTo(newBundle));
        killWithin(60, "upgrade");
        awaitVersion(Inputs.VERSION);
        awaitHealthy(NODES);
    }

    private void delete() throws Exception {
        submit("DELETE", "/cluster", Map.of());
        killWithin(5, "delete");
        for (Agent agent : site.agents()) {
            ClusterCalls.awaitDeleted(agent);
            eventually(() -> assertClean(agent));
        }
    }

    /**
     * Kills something after a random delay. An agent or host is started again after another random delay.
     *
     * @param seconds the longest delay, which is roughly the duration of the change
     */
    private void killWithin(int seconds, String change) throws IOException, InterruptedException {
        // All values are drawn first, so that a seed gives the same sequence regardless of timing.
        int delay = random.nextInt(seconds * 1000);
        int downtime = random.nextInt(MAX_DOWNTIME);
        Agent victim = edge(1 + random.nextInt(NODES));
        int kind = random.nextInt(3);
        int choice = random.nextInt(Integer.MAX_VALUE);
        TimeUnit.MILLISECONDS.sleep(delay);

        String prefix = "%d ms into '%s', on %s: ".formatted(delay, change, victim.name());
        List<Daemons.Daemon> daemons = Daemons.on(List.of(victim));
        if (kind == 0 && !daemons.isEmpty()) {
            Daemons.Daemon daemon = daemons.get(choice % daemons.size());
            System.out.println(prefix + "killing " + daemon.name());
            ProcessHandle.of(daemon.pid()).ifPresent(ProcessHandle::destroyForcibly);
        } else if (kind == 1) {
            System.out.println(prefix + "cutting the power for " + downtime + " ms");
            site.powerOff(victim);
            TimeUnit.MILLISECONDS.sleep(downtime);
            site.powerOn(victim);
        } else {
            System.out.println(prefix + "killing the agent for " + downtime + " ms");
            site.killAgent(victim);
            TimeUnit.MILLISECONDS.sleep(downtime);
            site.startAgent(victim);
        }
    }
}
