package org.bowline.itests.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.itests.Agent;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Generates sync load: repeatedly uploads a large content item, waits until all hosts have it, and checks its digest.
 * Runs until closed, and tolerates modules being temporarily unavailable. Owns one thread.
 */
final class SyncLoad implements AutoCloseable {
    private static final int BLOCK = 1 << 20; // bytes
    private static final long PAUSE = 200; // ms between retries
    private static final Duration LIMIT = Duration.ofMinutes(3); // timeout for one step on all hosts

    private final List<Agent> agents;
    private final Path file;
    private final int blocks;
    private final Random random = new Random(1);
    private final Thread thread = new Thread(this::run, "load");
    private volatile boolean closing;
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger(); // number of retried calls
    private volatile @Nullable Exception failure;

    /**
     * @param agents the agents, with the leader first
     * @param file the file that is rewritten for each upload
     * @param megabytes the size of each upload
     */
    SyncLoad(List<Agent> agents, Path file, int megabytes) {
        this.agents = List.copyOf(agents);
        this.file = file;
        this.blocks = megabytes;
        thread.setDaemon(true);
    }

    SyncLoad begin() {
        thread.start();
        return this;
    }

    /** Summarises how many content items reached all hosts, and how many calls were retried. */
    String summary() {
        return rounds + " content items synced to all hosts and verified; " + repeated + " calls retried";
    }

    private void run() {
        try {
            while (!closing) {
                round();
                rounds.incrementAndGet();
            }
        } catch (IOException | InterruptedException e) {
            failure = e;
        }
    }

    private void round() throws IOException, InterruptedException {
        String name = "load-" + rounds;
        String expected = write();
        String digest = retried(
                () -> agents.get(0).rest().upload(file, name).path("digest").asString());
        if (!digest.equals(expected)) {
            throw new IOException(name + " became " + digest + ", not " + expected);
        }
        for (Agent agent : agents) {
            retried(() -> held(agent, digest));
        }
        for (Agent agent : closing ? agents : List.of(agents.get(1 + rounds.get() % (agents.size() - 1)))) {
            String found = retried(() -> Site.digestOf(agent, digest));
            if (!found.equals(digest)) {
                throw new IOException(name + " is " + found + " on " + agent.name());
            }
        }
        retried(() -> agents.get(0).rest().delete("/content/" + digest));
    }

    /** Writes new random bytes and returns their digest. */
    private String write() throws IOException {
        RandomFile.write(file, (long) blocks * BLOCK, random);
        try (InputStream in = Files.newInputStream(file)) {
            return Site.sha256(in);
        }
    }

    private static String held(Agent agent, String digest) throws IOException {
        JsonNode item = agent.rest().get("/content/" + digest);
        String state =
                Site.row(agent, agent.name()).path("content").path("state").asString();
        if (!state.equals("synced")) {
            throw new IOException(agent.name() + " is " + state + " in " + item.path("name"));
        }
        return state;
    }

    private interface Call<T> {
        T make() throws IOException;
    }

    /** Retries a call until it succeeds, because the module that serves it may be unavailable. */
    private <T> T retried(Call<T> call) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                return call.make();
            } catch (IOException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                repeated.incrementAndGet();
                TimeUnit.MILLISECONDS.sleep(PAUSE);
            }
        }
    }

    /** Stops once all hosts have the current content item. */
    @Override
    public void close() throws IOException {
        closing = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        Exception failed = failure;
        if (failed != null) {
            throw new IOException("syncing failed", failed);
        }
    }
}
