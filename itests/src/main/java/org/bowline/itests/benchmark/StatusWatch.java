package org.bowline.itests.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;

/**
 * Notes which hosts are shown Unreachable or Not Synced. It reads one table of hosts a second, so that it does not
 * disturb: the leader's and a follower's in turn. Owns one thread.
 */
final class StatusWatch implements AutoCloseable {
    private static final Set<String> BAD = Set.of("unreachable", "not-synced");

    private final List<Agent> agents;
    private final Set<String> noted = new ConcurrentSkipListSet<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private volatile int looks; // written by the thread alone

    /** @param nodes those that must look well, the leader first */
    StatusWatch(List<Node> nodes) {
        agents = nodes.stream().map(Node::agent).toList();
        thread.scheduleWithFixedDelay(this::look, 1, 1, TimeUnit.SECONDS);
    }

    private void look() {
        int followers = agents.size() - 1;
        Agent asked = agents.get(looks % 2 == 0 || followers == 0 ? 0 : 1 + looks / 2 % followers);
        try {
            asked.rest().get("/hosts").path("items").forEach(this::note);
        } catch (IOException e) {
            noted.add(asked.name() + " did not answer: " + e.getMessage());
        }
        looks++;
    }

    private void note(JsonNode row) {
        String name = row.path("name").asText();
        if (agents.stream().anyMatch(agent -> agent.name().equals(name))) {
            for (JsonNode cell : List.of(row.path("health"), row.path("content"))) {
                String state = cell.path("state").asText();
                if (BAD.contains(state)) {
                    noted.add(name + " " + state + " (" + cell.path("reason").asText() + ")");
                }
            }
        }
    }

    @Override
    public String toString() {
        return looks + " looks: " + (noted.isEmpty() ? "nobody Unreachable or Not Synced" : "SHOWN " + noted);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
