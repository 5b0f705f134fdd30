package org.bowline.itests.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.base.thread.ThreadPools;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/**
 * Records which hosts are shown as Unreachable or Not Synced. To keep the load low, it reads one host table per second,
 * alternating between the leader and a follower. Owns one thread.
 */
final class StatusWatch implements AutoCloseable {
    private static final Set<String> BAD = Set.of("unreachable", "not-synced");

    private final List<Agent> agents;
    private final Set<String> noted = new ConcurrentSkipListSet<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger polls = new AtomicInteger();

    /** @param nodes the hosts that must appear healthy, with the leader first */
    StatusWatch(List<Node> nodes) {
        agents = nodes.stream().map(Node::agent).toList();
        ThreadPools.repeat(thread, this::poll, Duration.ofSeconds(1), Duration.ofSeconds(1));
    }

    private void poll() {
        int followers = agents.size() - 1;
        Agent asked = agents.get(polls.get() % 2 == 0 || followers == 0 ? 0 : 1 + polls.get() / 2 % followers);
        try {
            asked.rest().get("/hosts").path("items").forEach(this::note);
        } catch (IOException e) {
            noted.add(asked.name() + " did not respond: " + e.getMessage());
        }
        polls.incrementAndGet();
    }

    private void note(JsonNode row) {
        String name = row.path("name").asString();
        if (agents.stream().anyMatch(agent -> agent.name().equals(name))) {
            for (JsonNode cell : List.of(row.path("health"), row.path("content"))) {
                String state = cell.path("state").asString();
                if (BAD.contains(state)) {
                    noted.add(name + " " + state + " (" + cell.path("reason").asString() + ")");
                }
            }
        }
    }

    @Override
    public String toString() {
        return polls + " looks: " + (noted.isEmpty() ? "nobody Unreachable or Not Synced" : "SHOWN " + noted);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
