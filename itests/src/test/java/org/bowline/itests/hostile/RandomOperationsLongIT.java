package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.scale.ProcessUsage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Runs random operations on a group of five hosts: uploads, settings, links, power cuts and full disks. At the same
 * time an attacker with the key of a sixth host sends random messages to the leader. At the end all five hosts must be
 * healthy and consistent, and no acknowledged change may be lost.
 *
 * <p>Configure it with {@code -Drandom.minutes=60 -Drandom.seed=7}. When run as root, each host gets its own small
 * disk, which is filled occasionally; otherwise full disks are not tested.
 */
class RandomOperationsLongIT {
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("random.minutes", 60));
    private static final long SEED = Long.getLong("random.seed", System.nanoTime());

    /** The recovery time allowed for a host that was killed with a full disk while other hosts were syncing. */
    private static final Duration HEALED = Duration.ofMinutes(5);

    private static final String NTP = "/config/bowline.ntp";
    private static final int MAX_CONTENT_ITEMS = 12;

    private final Random random = new Random(SEED);
    private final List<Agent> followers = new ArrayList<>();
    private final Map<String, String> acknowledged = new LinkedHashMap<>(); // digest -> name
    private final Map<String, Integer> done = new LinkedHashMap<>();
    private final List<Path> disks = new ArrayList<>();
    private Site site;
    private Agent leader;
    private Agent stolen;
    private String timeServer = "";
    private int number;

    /** False at first, because a power cut discards whatever a process has leaked. */
    private boolean powerCuts;

    @BeforeEach
    void aGroupOfFive() throws Exception {
        System.out.println("random.minutes=" + LENGTH.toMinutes() + " random.seed=" + SEED);
        Path folder = TestAgents.fresh("random-operations");
        site = new Site(TestAgents.home(), folder);
        for (String name : List.of("alpha", "beta", "gamma", "delta", "epsilon")) {
            ownDisk(Files.createDirectories(folder.resolve(name)));
            // Soft references hold about 12 MB after a start, so the heap would depend on the last power cut.
            site.add(TestAgents.agent(name))
                    .withJvmOption("-XX:SoftRefLRUPolicyMSPerMB=0")
                    .withJvmOption(ProcessUsage.EXACT_HEAP)
                    .start()
                    .awaitReady();
        }
        leader = site.agents().get(0);
        followers.addAll(site.agents().subList(1, 5));
        stolen = site.start(TestAgents.agent("zeta")).awaitReady();
        for (Agent follower : site.agents().subList(1, 6)) {
            Site.link(follower, Site.token(leader), HEALED);
        }
        stolen.stop();
    }

    private List<Agent> five() {
        return site.agents().subList(0, 5);
    }

    private HostileMember thief(String content) throws Exception {
        return new HostileMember(
                HostKey.stolenFrom(stolen).context(),
                leader,
                Site.row(leader, stolen.name()).path("id").asString(),
                Site.state(leader).at("/group/id").asString(),
                content,
                random.nextLong());
    }

    private void ownDisk(Path base) throws Exception {
        if (System.getProperty("user.name").equals("root")) {
            run("mount", "-t", "tmpfs", "-o", "size=720m", "tmpfs", base.toString());
            disks.add(base);
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
        assertThat(exit).as("%s", List.of(command)).isZero();
    }

    @AfterEach
    void stop() throws Exception {
        for (Agent agent : site.agents()) {
            if (agent.alive()) {
                agent.kill();
            }
        }
        for (Path disk : disks) {
            Path logs = Files.createDirectories(disk.resolveSibling(disk.getFileName() + "-log"));
            run("cp", "-r", disk.resolve("log").toString(), logs.toString());
            run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    void allHostsEndHealthyAndEqualAndNothingAcknowledgedIsLost() throws Exception {
        upload();
        String content = acknowledged.keySet().iterator().next();
        operateUnderAttack(content, LENGTH.dividedBy(6)); // pools and caches reach their steady size
        Map<Agent, ProcessUsage> warm = usage(); // without the attack, whose buffers would hide a leak
        operateUnderAttack(content, LENGTH.dividedBy(6));
        awaitNoGrowth(warm);

        powerCuts = true;
        operateUnderAttack(content, LENGTH.multipliedBy(2).dividedBy(3));
        settle();

        awaitNoGrowth(warm);
    }

    private void operateUnderAttack(String content, Duration length) throws Exception {
        try (HostileMember thief = thief(content)) {
            operateFor(length);
            System.out.println("done: " + done + "; hostile messages: " + thief.sent());
        }
    }

    private void operateFor(Duration length) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() < end) {
            runRandomOperation();
            TimeUnit.MILLISECONDS.sleep(random.nextInt(3000)); // the pause between operations
        }
    }

    /** Waits for the pools to shrink, because Jetty stops only one thread per idle timeout. A leak never shrinks. */
    private static void awaitNoGrowth(Map<Agent, ProcessUsage> warm) {
        warm.forEach((agent, before) -> await().atMost(HEALED)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    ProcessUsage now = ProcessUsage.of(agent);
                    assertThat(now.growth(before)).as(agent.name()).isEmpty();
                    System.out.println(agent.name() + ": " + now);
                }));
    }

    private Map<Agent, ProcessUsage> usage() throws Exception {
        for (Agent agent : five()) {
            agent.awaitReady();
        }
        linkStandaloneHosts();
        await("the end of all transfers")
                .atMost(HEALED)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(this::runningHostsAreSynced);
        TimeUnit.SECONDS.sleep(45); // the agent's own pools stop their idle threads within 30 s
        Map<Agent, ProcessUsage> all = new LinkedHashMap<>();
        for (Agent agent : five()) {
            ProcessUsage usage = ProcessUsage.of(agent);
            System.out.println(agent.name() + ": " + usage);
            all.put(agent, usage);
        }
        return all;
    }

    /** Completes the links that a fault has interrupted. */
    private void linkStandaloneHosts() throws IOException {
        for (Agent follower : followers) {
            if (!follower.rest().get("/link").path("follower").asBoolean()) {
                Site.awaitStandalone(follower);
                Site.link(follower, Site.token(leader), HEALED);
            }
        }
    }

    private boolean runningHostsAreSynced() throws IOException {
        for (JsonNode row : leader.rest().get("/hosts").path("items")) {
            if (!row.path("name").asString().equals(stolen.name()) && !Site.synced(row)) {
                return false;
            }
        }
        return true;
    }

    private void runRandomOperation() throws Exception {
        int dice = random.nextInt(100);
        if (dice < 45) {
            tried("upload", this::upload);
        } else if (dice < 65) {
            tried("setting", this::set);
        } else if (dice < 80) {
            tried("unlink and link", this::unlinkAndRelink);
        } else if (powerCuts && (dice < 92 || disks.isEmpty())) {
            Agent agent = five().get(random.nextInt(5));
            cutPower(agent);
            if (random.nextBoolean()) {
                agent.awaitReady(); // otherwise the next operation could reach it during startup
            }
            done.merge("power cut", 1, Integer::sum);
        } else if (!disks.isEmpty()) {
            fillDisk(five().get(random.nextInt(5)));
            done.merge("full disk", 1, Integer::sum);
        }
    }

    /** Runs an operation that may be refused while hosts are down. If it is acknowledged, its effect must persist. */
    private void tried(String what, Site.Condition operation) {
        try {
            done.merge(operation.holds() ? what : what + ", not possible", 1, Integer::sum);
        } catch (IOException e) {
            done.merge(what + ", refused", 1, Integer::sum);
        }
    }

    private boolean upload() throws IOException {
        if (acknowledged.size() >= MAX_CONTENT_ITEMS) {
            String oldest = acknowledged.keySet().iterator().next();
            acknowledged.remove(oldest); // do this first: a lost response leaves the outcome unknown
            leader.rest().delete("/content/" + oldest);
        }
        String name = "content-" + number++;
        Path file = Files.createTempFile("random-operations", ".bin");
        try {
            RandomFile.write(file, 1 + random.nextInt(16 << 20), random);
            JsonNode item = leader.rest().upload(file, name);
            acknowledged.put(item.path("digest").asString(), name);
            return true;
        } finally {
            Files.delete(file);
        }
    }

    private boolean set() throws IOException {
        String server = "192.0.2." + (1 + random.nextInt(250));
        Rest.Response response = leader.rest().change(NTP, "*", Map.of("values", Map.of("servers", server)));
        timeServer = response.status() == 200 ? server : ""; // otherwise the outcome is unknown
        return response.status() == 200;
    }

    /** Unlinks a follower and links it again. The host may already be standalone after an interrupted operation. */
    private boolean unlinkAndRelink() throws IOException {
        Agent follower = followers.get(random.nextInt(followers.size()));
        if (!follower.rest().get("/link").path("follower").asBoolean()) {
            Site.link(follower, Site.token(leader), HEALED);
            return true;
        }
        if (random.nextBoolean()) {
            follower.rest().delete("/link");
        } else {
            leader.rest()
                    .delete("/hosts/"
                            + Site.row(leader, follower.name()).path("id").asString());
        }
        Site.awaitStandalone(follower);
        Site.link(follower, Site.token(leader), HEALED);
        return true;
    }

    private void cutPower(Agent agent) throws Exception {
        agent.kill();
        TimeUnit.MILLISECONDS.sleep(random.nextInt(8000)); // the downtime
        agent.start();
    }

    /** Fills the host's disk. The host may also lose power while its disk is full. */
    private void fillDisk(Agent agent) throws Exception {
        Path filler = agent.base().resolve("filler");
        byte[] block = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
        tried("upload to a full disk", this::upload);
        if (powerCuts && random.nextBoolean()) {
            cutPower(agent);
        }
        TimeUnit.SECONDS.sleep(random.nextInt(10)); // how long the disk stays full
        Files.delete(filler);
    }

    /** Waits until all hosts are back and consistent. */
    private void settle() throws IOException {
        for (Agent agent : five()) {
            agent.awaitReady();
        }
        String gone = "/hosts/" + Site.row(leader, stolen.name()).path("id").asString();
        Site.await(
                "the stolen host can be forgotten",
                HEALED,
                () -> leader.rest()
                                .send("DELETE", gone + "?forget=true", BodyPublishers.noBody())
                                .status()
                        < 300);
        linkStandaloneHosts();
        for (Agent agent : five()) {
            Site.awaitHosts(agent, 5, RandomOperationsLongIT::isHealthyAndSynced, "five healthy, Synced hosts", HEALED);
            Site.awaitSame(leader, agent);
            for (String digest : acknowledged.keySet()) {
                assertThat(Site.digestOf(agent, digest)).as(agent.name()).isEqualTo(digest);
            }
            if (!timeServer.isEmpty()) {
                assertThat(agent.rest().get(NTP).at("/values/servers/0").asString())
                        .isEqualTo(timeServer);
            }
            assertThat(agent.rest().get("/audit/verify").path("faults"))
                    .as(agent.name())
                    .isEmpty();
        }
    }

    private static boolean isHealthyAndSynced(JsonNode row) {
        return Site.synced(row) && row.at("/health/state").asString().equals("healthy");
    }
}
