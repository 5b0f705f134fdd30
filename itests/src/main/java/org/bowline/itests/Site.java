package org.bowline.itests;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.bowline.base.hash.Sha256;
import tools.jackson.databind.JsonNode;

/** A set of packaged agents on this machine, with helpers for common operator tasks over REST. */
public class Site implements AutoCloseable {
    /** The default timeout. It is generous because the machine is slow when it runs many agents. */
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The minimum remaining lifetime of a fresh token, so that a slow machine can still use it. */
    static final Duration MIN_TOKEN_LIFETIME = Duration.ofSeconds(40);

    private static final Set<String> UNREACHABLE_CODES = Set.of("leader-unreachable", "follower-unreachable");

    private final Path home;
    private final Path folder;
    private final List<Agent> agents = new ArrayList<>();
    private final List<Setup> setups = new ArrayList<>();

    /**
     * @param home the installation directory
     * @param folder the parent of the agents' base directories
     */
    public Site(Path home, Path folder) {
        this.home = home;
        this.folder = folder;
    }

    /** Prepares an agent that has not been started yet. */
    public interface Setup {
        void apply(Agent agent) throws IOException;
    }

    /** Applies the given setup to every agent added from now on. */
    public void beforeFirstStart(Setup setup) {
        setups.add(setup);
    }

    /** Adds and starts an agent without waiting for it. */
    public Agent start(AgentFiles files) throws IOException {
        return add(files).start();
    }

    /** Adds an agent without starting it. */
    public Agent add(AgentFiles files) throws IOException {
        Agent agent = new Agent(home, folder.resolve(files.name()), files);
        agents.add(agent);
        for (Setup setup : setups) {
            setup.apply(agent);
        }
        return agent;
    }

    public List<Agent> agents() {
        return List.copyOf(agents);
    }

    /** Returns the agent with the given name. */
    public Agent agent(String name) {
        return agents.stream()
                .filter(agent -> agent.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The process ID of an agent's JVM. */
    public long pid(Agent agent) throws IOException {
        return agent.pid();
    }

    /** Waits until all agents are ready. */
    public void awaitReady() throws IOException {
        for (Agent agent : agents) {
            agent.awaitReady();
        }
    }

    /** Links a ready host to the first host. */
    public void link(Agent follower) throws IOException {
        link(follower, token(agents.get(0)), TIMEOUT);
    }

    /** Links all other hosts to the first one, and waits until every host shows all hosts as Synced. */
    public void linkAll() throws IOException {
        for (Agent follower : agents.stream().skip(1).toList()) {
            link(follower);
        }
        awaitSynced();
    }

    /** Waits until every host shows all hosts as Synced. */
    public void awaitSynced() throws IOException {
        for (Agent agent : agents) {
            awaitHosts(agent, agents.size(), Site::synced, agents.size() + " Synced hosts", TIMEOUT);
        }
    }

    /** Makes a host the leader if necessary, and returns a token with enough lifetime left. */
    public static String token(Agent leader) throws IOException {
        JsonNode[] token = new JsonNode[1];
        await(leader.name() + " shows a fresh token", MIN_TOKEN_LIFETIME.multipliedBy(2), () -> {
            token[0] = leader.rest().post("/leader", Map.of()).path("token");
            return token[0].path("leftSeconds").asDouble() > MIN_TOKEN_LIFETIME.toSeconds();
        });
        return token[0].path("text").asString();
    }

    /**
     * Links a host and waits until the link status is Completed. If the hosts fail to reach each other in time, this
     * method retries with the same token, as an operator would. It tolerates a replacement of the pairing module, which
     * can happen when the host updates itself to the group's release.
     */
    public static void link(Agent follower, String token, Duration limit) throws IOException {
        follower.rest().post("/link", Map.of("token", token));
        await(follower.name() + " linked", limit, () -> {
            try {
                return isLinked(follower, token);
            } catch (Rest.RefusedResponse e) {
                if (!e.isTransient()) {
                    throw e;
                }
                return false;
            }
        });
    }

    private static boolean isLinked(Agent follower, String token) throws IOException {
        JsonNode link = follower.rest().get("/link");
        JsonNode last = link.path("last");
        if (last.isNull()) { // the module was replaced and has no record of the last link
            return link.path("follower").asBoolean();
        }
        if (UNREACHABLE_CODES.contains(last.at("/reason/code").asString())) {
            follower.rest().post("/link", Map.of("token", token));
        } else if (last.path("status").asString().equals("failed")) {
            throw new IOException(follower.name() + " did not link: " + last);
        }
        return last.path("status").asString().equals("completed");
    }

    /** Waits until the host has left its group and can be linked again. */
    public static void awaitStandalone(Agent agent) throws IOException {
        await(
                agent.name() + " can be linked",
                TIMEOUT,
                () -> agent.rest().get("/link").path("cannotLink").isNull());
    }

    /** Attempts a link that is expected to fail, and returns the refusal code. */
    public static String failure(Agent agent, String token, Duration limit) throws IOException {
        Rest.Response response = agent.rest().send("POST", "/link", Rest.json(Map.of("token", token)));
        if (response.status() >= 400) {
            return response.refusal();
        }
        String[] cause = {""};
        await("the link fails", limit, () -> {
            JsonNode last = agent.rest().get("/link").path("last");
            cause[0] = last.path("reason").path("code").asString();
            return last.path("status").asString().equals("failed");
        });
        return cause[0];
    }

    /** Waits until every row in the agent's host table satisfies the condition. */
    public static void awaitHosts(Agent agent, int count, Predicate<JsonNode> each, String what, Duration limit)
            throws IOException {
        await(what + " on " + agent.name(), limit, () -> {
            JsonNode rows = agent.rest().get("/hosts").path("items");
            int good = 0;
            for (JsonNode row : rows) {
                good += each.test(row) ? 1 : 0;
            }
            return rows.size() == count && good == count;
        });
    }

    /** Waits until a follower has the same replicated state as its leader. */
    public static void awaitSame(Agent leader, Agent follower) throws IOException {
        await(
                follower.name() + " has caught up with " + leader.name(),
                TIMEOUT,
                () -> state(follower).path("slices").equals(state(leader).path("slices")));
    }

    /**
     * Returns the host's copy of the replicated state. Waits for the group's first entry, which a standalone host
     * writes shortly after it becomes ready or is unlinked.
     */
    public static JsonNode state(Agent agent) throws IOException {
        JsonNode[] state = new JsonNode[1];
        await("the first entry of the group of " + agent.name(), TIMEOUT, () -> {
            state[0] = agent.rest().get("/diagnostics/state");
            return !state[0].at("/slices/group").isEmpty();
        });
        return state[0];
    }

    /** Returns the named row of an agent's host table. */
    public static JsonNode row(Agent agent, String name) throws IOException {
        for (JsonNode row : agent.rest().get("/hosts").path("items")) {
            if (row.path("name").asString().equals(name)) {
                return row;
            }
        }
        throw new IOException(agent.name() + " lists no host " + name);
    }

    /** Whether a row in the Linked Edge Hosts table shows Synced. */
    public static boolean synced(JsonNode row) {
        return row.path("content").path("state").asString().equals("synced");
    }

    /** Downloads a content item from the agent and returns its SHA-256. */
    public static String digestOf(Agent agent, String digest) throws IOException {
        try (InputStream in = agent.rest().download(digest)) {
            return sha256(in);
        }
    }

    /** Returns the SHA-256 of a stream, formatted as {@code sha256:} followed by hex digits. */
    public static String sha256(InputStream in) throws IOException {
        return "sha256:" + Sha256.copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream());
    }

    /** A condition to wait for. */
    public interface Condition {
        boolean holds() throws IOException;
    }

    /**
     * Waits until the condition holds. Polls ten times a second at first and then backs off, because most checks cost
     * the agent CPU time.
     */
    public static void await(String what, Duration limit, Condition condition) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        for (int checks = 1; !condition.holds(); checks++) {
            if (System.nanoTime() > deadline) {
                throw new IOException("Timed out after " + limit.toSeconds() + " s waiting for: " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(checks < 20 ? 100 : 300);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    /** Kills all agents. */
    @Override
    public void close() {
        agents.forEach(Agent::close);
    }
}
