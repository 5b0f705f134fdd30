package org.bowline.itests;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/**
 * Polls the host table on every host about ten times a second until closed, and records missing hosts and wrong roles.
 * Owns one thread.
 */
final class HostTableWatch implements AutoCloseable {
    private final List<Agent> agents;
    private final Set<String> problems = new ConcurrentSkipListSet<>();
    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger syncing = new AtomicInteger();
    private final Thread thread = new Thread(this::run, "host-table-watch");
    private volatile boolean closed;

    /** @param agents all members of one group, with the leader first */
    HostTableWatch(List<Agent> agents) {
        this.agents = agents;
        thread.start();
    }

    /** The distinct problems that were observed. */
    Set<String> problems() {
        return problems;
    }

    /** The number of tables read. */
    int polls() {
        return polls.get();
    }

    /** The number of tables that showed a sync in progress. */
    int syncing() {
        return syncing.get();
    }

    private void run() {
        try {
            while (!closed) {
                for (Agent agent : agents) {
                    poll(agent);
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            problems.add("could not read the host table: " + e);
        }
    }

    private void poll(Agent agent) throws IOException {
        JsonNode table;
        boolean follows;
        try {
            table = agent.rest().get("/hosts").path("items");
            follows = agent.rest().get("/link").path("follower").asBoolean();
        } catch (Rest.RefusedResponse e) {
            if (!e.isTransient()) {
                throw e;
            }
            return; // the module is restarting, so there is no table
        }
        polls.incrementAndGet();
        if (table.findValuesAsString("state").contains("syncing")) {
            syncing.incrementAndGet();
        }
        if (table.size() != agents.size()) {
            problems.add(agent.name() + " shows " + table.size() + " hosts");
        }
        if (follows == (agent == agents.get(0))) {
            problems.add(agent.name() + " thinks that it " + (follows ? "follows" : "is alone"));
        }
    }

    /** Waits for the last poll to finish. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        thread.join();
    }
}
