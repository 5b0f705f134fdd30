package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * Measures two latencies with packaged agents: the time from pasting a token until the link is Completed, and the time
 * for a change on the leader to appear on each follower's open page. To break down the second figure, it also polls one
 * follower's REST API for the change.
 *
 * <p>Run on demand: {@code java -Dbowline.home=… -cp … org.bowline.itests.scale.Latency [followers]}.
 */
public final class Latency {
    private static final int CHANGES = Integer.getInteger("changes", 40);
    private static final int CONCURRENCY = 3; // agents started in parallel
    private static final int MAX_PAUSE = 700; // ms
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Random random = new Random(1); // so that changes do not coincide with a timer
    private final Site site;
    private final Path folder;
    private int changes;

    private Latency(Site site, Path folder) {
        this.site = site;
        this.folder = folder;
    }

    /** Runs the measurements and prints the results. */
    public static void main(String[] args) throws Exception {
        int followers = args.length > 0 ? Integer.parseInt(args[0]) : 10;
        Path folder = Files.createTempDirectory("bowline-latency-");
        try (Site site = new Site(Path.of(System.getProperty("bowline.home")), folder)) {
            new Latency(site, folder).run(followers);
        }
    }

    private void run(int count) throws Exception {
        start(count + 1);
        Agent leader = site.agents().get(0);
        List<Agent> followers = site.agents().subList(1, count + 1);
        links("paste to Completed", leader, followers);
        for (Agent follower : followers) {
            follower.rest().delete("/link");
        }
        Site.awaitHosts(leader, 1, row -> true, "alone", TIMEOUT);
        links("again, after an unlink", leader, followers);
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, count + 1, Site::synced, "all", TIMEOUT);
        }
        List<Events> pages = new ArrayList<>();
        for (Agent follower : followers) {
            pages.add(Events.of(follower));
        }
        pages(leader, pages, CHANGES / 4); // warm-up
        pages(leader, pages, CHANGES);
        System.out.println("by polling GET /content on one follower, from the response to the"
                + " leader: "
                + measureRequests(leader, followers.get(0)));
    }

    private void start(int count) throws IOException {
        for (int i = 0; i < count; i += CONCURRENCY) {
            List<Agent> starting = new ArrayList<>();
            for (int j = i; j < Math.min(count, i + CONCURRENCY); j++) {
                starting.add(site.start(AgentFiles.on("edge-" + j, "127.0.0." + (40 + j), "")));
            }
            for (Agent agent : starting) {
                agent.awaitReady();
            }
        }
    }

    /** Links each host in turn, and prints the time from pasting the token until the link is Completed. */
    private static void links(String what, Agent leader, List<Agent> followers) throws IOException {
        Timings times = new Timings();
        for (Agent follower : followers) {
            String token = Site.token(leader);
            long began = System.nanoTime();
            JsonNode ended = follower.rest().post("/link?wait=30s", Map.of("token", token));
            times.add((System.nanoTime() - began) / 1e6);
            if (!ended.path("status").asString().equals("completed")) {
                throw new IOException(follower.name() + " did not link: " + ended);
            }
        }
        System.out.println(what + ": " + times);
    }

    /** Repeatedly uploads 1 KB, and prints how long the followers' open pages take to show it. */
    private void pages(Agent leader, List<Events> pages, int times) throws Exception {
        Timings upload = new Timings();
        Timings each = new Timings();
        for (int i = 0; i < times; i++) {
            pause();
            String name = "change-" + ++changes;
            Path file = file();
            long began = System.nanoTime();
            leader.rest().upload(file, name);
            upload.add((System.nanoTime() - began) / 1e6);
            for (Events page : pages) {
                each.add((page.seen(name, TIMEOUT) - began) / 1e6);
            }
        }
        System.out.println("upload on the leader, until the response: " + upload);
        System.out.println("from the start of the upload until a page shows it: " + each);
    }

    private Timings measureRequests(Agent leader, Agent follower) throws Exception {
        Timings times = new Timings();
        for (int i = 0; i < CHANGES; i++) {
            pause();
            String name = "change-" + ++changes;
            leader.rest().upload(file(), name);
            long answered = System.nanoTime();
            while (!follower.rest()
                    .get("/content?search=" + name)
                    .findValuesAsString("name")
                    .contains(name)) {
                if (System.nanoTime() - answered > TIMEOUT.toNanos()) {
                    throw new IOException(follower.name() + " does not list " + name);
                }
            }
            times.add((System.nanoTime() - answered) / 1e6);
        }
        return times;
    }

    private Path file() throws IOException {
        byte[] bytes = new byte[1024];
        random.nextBytes(bytes);
        return Files.write(folder.resolve("change"), bytes);
    }

    private void pause() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_PAUSE));
    }
}
