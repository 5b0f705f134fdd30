package org.bowline.itests.netns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/**
 * Polls every host's group and generation twice a second. The recorded history shows whether a host ever returned to an
 * older generation, or followed two groups of the same generation.
 */
final class GenerationWatch implements AutoCloseable {
    private final List<Agent> agents;
    private final Map<String, List<String>> histories = new TreeMap<>(); // guarded by itself
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    GenerationWatch(List<Agent> agents) {
        this.agents = agents;
        clock.scheduleWithFixedDelay(this::look, 0, 500, TimeUnit.MILLISECONDS);
    }

    private void look() {
        for (Agent agent : agents) {
            try {
                JsonNode group = agent.rest().get("/diagnostics/state").path("group");
                step(
                        agent.name(),
                        group.path("generation").asLong() + " "
                                + group.path("id").asString());
            } catch (IOException e) {
                step(agent.name(), ""); // the host changed its address or is not ready yet
            }
        }
    }

    private void step(String name, String place) {
        synchronized (histories) {
            List<String> way = histories.computeIfAbsent(name, key -> new ArrayList<>());
            if (!place.isEmpty() && (way.isEmpty() || !way.get(way.size() - 1).equals(place))) {
                way.add(place);
            }
        }
    }

    /**
     * Returns the forbidden transitions that occurred: moving to an older generation, or to another group in the same
     * generation.
     */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        synchronized (histories) {
            histories.forEach((name, way) -> {
                Map<Long, String> seen = new HashMap<>();
                long last = 0;
                for (String place : way) {
                    long generation = Long.parseLong(place.split(" ")[0]);
                    if (generation < last || seen.put(generation, place) != null) {
                        faults.add(name + " went " + way);
                    }
                    last = generation;
                }
            });
        }
        return faults;
    }

    /** The number of generations that the host went through. */
    int steps(Agent agent) {
        synchronized (histories) {
            return histories.getOrDefault(agent.name(), List.of()).size();
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
