package org.bowline.itests.release;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bowline.base.thread.NamedThreads;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import tools.jackson.databind.JsonNode;

/**
 * Polls all hosts in a group, as open browser pages would, and measures how long REST was unavailable and how long one
 * host could not reach another. Also records whether a host showed another as missing, unlinked or unreachable. Owns
 * several threads per agent.
 */
final class GroupWatch implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(2); // response timeout

    private static final long PAUSE = 200; // ms between requests; polling faster would take CPU time from the agents

    private static final long PROBE_PAUSE = 500; // ms between two probes from one host

    private final List<Agent> agents;
    private final Map<String, String> ids = new ConcurrentHashMap<>(); // by name
    private final Map<String, LongestGap> rest = new ConcurrentHashMap<>(); // by agent and path
    private final Map<String, LongestGap> links = new ConcurrentHashMap<>(); // by pair of agents
    private final Map<String, LongestGap> shown = new ConcurrentHashMap<>(); // by agent and row
    private final Set<String> wrong = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();
    private volatile String modulePath = "/health";
    private volatile boolean closed;

    /**
     * The observed outages, in seconds.
     *
     * @param rest the longest time without a successful response, on any host and any watched path
     * @param link the longest time during which one host could not reach another
     * @param unreachable the longest time for which a row showed Unreachable
     * @param wrong one message for each host that was shown as missing or unlinked
     */
    record Seen(double rest, double link, double unreachable, Set<String> wrong) {}

    /**
     * Starts polling.
     *
     * @param agents the ready agents of one group, with the leader first
     */
    GroupWatch(List<Agent> agents) throws IOException {
        this.agents = List.copyOf(agents);
        for (JsonNode row : agents.get(0).rest().get("/hosts").path("items")) {
            ids.put(row.path("name").asString(), row.path("id").asString());
        }
        for (Agent agent : agents) {
            poll(agent, "/hosts", response -> hosts(agent, response));
            poll(agent, "/link", response -> link(agent, response));
            poll(agent, "", response -> {});
        }
        Agent leader = agents.get(0);
        for (Agent follower : agents.subList(1, agents.size())) {
            run("probe", leader, new Prober(leader, follower)::probe, PROBE_PAUSE);
            run("probe", follower, new Prober(follower, leader)::probe, PROBE_PAUSE);
        }
    }

    /**
     * Resets the observations.
     *
     * @param path the REST path of the module that will be replaced
     */
    void begin(String path) {
        modulePath = path;
        for (Map<String, LongestGap> gaps : List.of(rest, links, shown)) {
            gaps.values().forEach(LongestGap::begin);
        }
        wrong.clear();
    }

    /** Returns the observations since the last reset. */
    Seen seen() {
        return new Seen(longest(rest), longest(links), longest(shown), new TreeSet<>(wrong));
    }

    private static double longest(Map<String, LongestGap> gaps) {
        return gaps.values().stream().mapToDouble(LongestGap::seconds).max().orElse(0);
    }

    /** @param path the REST path; empty for the path of the module being replaced */
    private void poll(Agent agent, String path, Consumer<JsonNode> reader) {
        Rest client = client(agent);
        LongestGap gap = rest.computeIfAbsent(agent.name() + " " + path, name -> new LongestGap());
        run(
                "poll",
                agent,
                () -> get(client, path.isEmpty() ? modulePath : path, gap).ifPresent(reader),
                PAUSE);
    }

    private static Rest client(Agent agent) {
        return new Rest(agent.url(), agent.token(), LIMIT);
    }

    private static Optional<JsonNode> get(Rest client, String path, LongestGap gap) {
        try {
            Rest.Response response = client.send("GET", path, BodyPublishers.noBody());
            if (response.status() / 100 == 2) {
                gap.recordSuccess();
                return Optional.of(response.body());
            }
            gap.recordFailure();
        } catch (IOException e) {
            gap.recordFailure(); // no response
        }
        return Optional.empty();
    }

    private void run(String what, Agent agent, Runnable request, long pause) {
        threads.add(NamedThreads.start(what + "-" + agent.name(), () -> {
            while (!closed) {
                request.run();
                pause(pause);
            }
        }));
    }

    private void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    private void hosts(Agent on, JsonNode table) {
        JsonNode rows = table.path("items");
        if (rows.size() != agents.size()) {
            wrong.add(on.name() + " shows " + rows.findValuesAsString("name") + " alone");
        }
        for (JsonNode row : rows) {
            LongestGap gap = shown.computeIfAbsent(on.name() + " " + row.path("name"), name -> new LongestGap());
            if (row.path("health").path("state").asString().equals("unreachable")) {
                gap.recordFailure();
            } else {
                gap.recordSuccess();
            }
        }
    }

    private void link(Agent on, JsonNode link) {
        boolean leads = on == agents.get(0);
        if (link.path("follower").asBoolean() == leads) {
            wrong.add(on.name() + (leads ? " follows" : " is unlinked"));
        }
    }

    /** Repeatedly opens a connection from one host to another. */
    private final class Prober {
        private final Agent to;
        private final Rest client;
        private final LongestGap gap;

        Prober(Agent from, Agent to) {
            this.to = to;
            this.client = client(from);
            this.gap = links.computeIfAbsent(from.name() + " " + to.name(), name -> new LongestGap());
        }

        void probe() {
            try {
                Rest.Response response =
                        client.send("POST", "/hosts/" + ids.get(to.name()) + "/check", Rest.json(Map.of()));
                if (response.status() == 200) {
                    note(response.body());
                }
            } catch (IOException e) {
                // a REST outage on the probing host is already recorded by the other pollers
                return;
            }
        }

        private void note(JsonNode check) {
            for (JsonNode each : check.path("tries")) {
                if (each.path("failed").isMissingNode() || each.path("failed").isNull()) {
                    gap.recordSuccess();
                    return;
                }
            }
            gap.recordFailure();
        }
    }

    /** Stops the threads, and waits for requests in flight. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
