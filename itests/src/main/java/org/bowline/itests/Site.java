package org.bowline.itests;

import com.fasterxml.jackson.databind.JsonNode;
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

/** Several packed agents on this machine, and what an operator does with them through REST. */
public class Site implements AutoCloseable {
    /** Limit for what must happen. It is long, since a machine with many agents is slow. */
    public static final Duration SOON = Duration.ofMinutes(5);

    /** What a fresh token must have left of its two minutes, so that a slow machine can still use it. */
    static final Duration LIFE_LEFT = Duration.ofSeconds(40);

    private static final Set<String> UNREACHED = Set.of("leader-unreachable", "follower-unreachable");

    private final Path home;
    private final Path folder;
    private final List<Agent> agents = new ArrayList<>();
    private final List<Setup> setups = new ArrayList<>();

    /**
     * @param home the unpacked product
     * @param folder gets a base folder for each agent
     */
    public Site(Path home, Path folder) {
        this.home = home;
        this.folder = folder;
    }

    /** Prepares an agent that has not been started yet. */
    public interface Setup {
        void apply(Agent agent) throws IOException;
    }

    /** Applies a setup to each agent that is added from now on. */
    public void beforeFirstStart(Setup setup) {
        setups.add(setup);
    }

    /** Starts one more agent; does not wait. */
    public Agent start(AgentFiles files) throws IOException {
        return add(files).start();
    }

    /** Makes one more agent that is not started yet. */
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

    /** The agent of that name. */
    public Agent agent(String name) {
        return agents.stream()
                .filter(agent -> agent.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until all agents are ready. */
    public void awaitReady() throws IOException {
        for (Agent agent : agents) {
            agent.awaitReady();
        }
    }

    /** Links a host that is ready to the first one. */
    public void link(Agent follower) throws IOException {
        link(follower, token(agents.get(0)), SOON);
    }

    /** Links all other hosts to the first one, and waits until each host shows all of them Synced. */
    public void linkAll() throws IOException {
        for (Agent follower : agents.stream().skip(1).toList()) {
            link(follower);
        }
        awaitSynced();
    }

    /** Waits until each host shows all of them Synced. */
    public void awaitSynced() throws IOException {
        for (Agent agent : agents) {
            awaitHosts(agent, agents.size(), Site::synced, agents.size() + " Synced hosts", SOON);
        }
    }

    /** Makes a host lead if it does not yet; returns a token that is valid for a while. */
    public static String token(Agent leader) throws IOException {
        JsonNode[] token = new JsonNode[1];
        await(leader.name() + " shows a fresh token", LIFE_LEFT.multipliedBy(2), () -> {
            token[0] = leader.rest().post("/leader", Map.of()).path("token");
            return token[0].path("leftSeconds").asDouble() > LIFE_LEFT.toSeconds();
        });
        return token[0].path("text").asText();
    }

    /**
     * Links a host and waits until that is Completed. If one host did not reach the other in time, the token is still
     * valid and is used again, as an operator would do. The module that links may be replaced meanwhile, when the host
     * updates itself to the group's release.
     */
    public static void link(Agent follower, String token, Duration limit) throws IOException {
        follower.rest().post("/link", Map.of("token", token));
        await(follower.name() + " linked", limit, () -> {
            try {
                return isLinked(follower, token);
            } catch (Rest.RefusedAnswer e) {
                if (!e.isPassing()) {
                    throw e;
                }
                return false;
            }
        });
    }

    private static boolean isLinked(Agent follower, String token) throws IOException {
        JsonNode link = follower.rest().get("/link");
        JsonNode last = link.path("last");
        if (last.isNull()) { // the module was replaced, and does not know the last link
            return link.path("follower").asBoolean();
        }
        if (UNREACHED.contains(last.at("/reason/code").asText())) {
            follower.rest().post("/link", Map.of("token", token));
        } else if (last.path("status").asText().equals("failed")) {
            throw new IOException(follower.name() + " did not link: " + last);
        }
        return last.path("status").asText().equals("completed");
    }

    /** Waits until that host has left its group and can be linked. */
    public static void awaitAlone(Agent agent) throws IOException {
        await(
                agent.name() + " can be linked",
                SOON,
                () -> agent.rest().get("/link").path("cannotLink").isNull());
    }

    /** Tries to link a host; returns the code of the reason for which that fails. */
    public static String failure(Agent agent, String token, Duration limit) throws IOException {
        Rest.Answer answer = agent.rest().send("POST", "/link", Rest.json(Map.of("token", token)));
        if (answer.status() >= 400) {
            return answer.refusal();
        }
        String[] cause = {""};
        await("the link fails", limit, () -> {
            JsonNode last = agent.rest().get("/link").path("last");
            cause[0] = last.path("reason").path("code").asText();
            return last.path("status").asText().equals("failed");
        });
        return cause[0];
    }

    /** Waits until every host of the table on that agent satisfies the condition. */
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
                follower.name() + " has what " + leader.name() + " wrote",
                SOON,
                () -> state(follower).path("slices").equals(state(leader).path("slices")));
    }

    /**
     * The replicated state as that host has it. Waits for the group's first entry, which a host without a group writes
     * a moment after it is ready or was unlinked.
     */
    public static JsonNode state(Agent agent) throws IOException {
        JsonNode[] state = new JsonNode[1];
        await("the first entry of the group of " + agent.name(), SOON, () -> {
            state[0] = agent.rest().get("/diagnostics/state");
            return !state[0].at("/slices/group").isEmpty();
        });
        return state[0];
    }

    /** The row of that name in the table of an agent. */
    public static JsonNode row(Agent agent, String name) throws IOException {
        for (JsonNode row : agent.rest().get("/hosts").path("items")) {
            if (row.path("name").asText().equals(name)) {
                return row;
            }
        }
        throw new IOException(agent.name() + " lists no host " + name);
    }

    /** Whether a row of Linked Edge Hosts says Synced. */
    public static boolean synced(JsonNode row) {
        return row.path("content").path("state").asText().equals("synced");
    }

    /** Downloads a content bundle from that agent and returns its SHA-256. */
    public static String digestOf(Agent agent, String digest) throws IOException {
        try (InputStream in = agent.rest().download(digest)) {
            return sha256(in);
        }
    }

    /** SHA-256 of a stream, as {@code sha256:} and hex digits. */
    public static String sha256(InputStream in) throws IOException {
        return "sha256:" + Sha256.copy(in, Long.MAX_VALUE, OutputStream.nullOutputStream());
    }

    /** A condition to wait for. */
    public interface Condition {
        boolean holds() throws IOException;
    }

    /**
     * Waits until the condition holds. Checks it ten times a second at first, and then less often, since most checks
     * cost an agent CPU time.
     */
    public static void await(String what, Duration limit, Condition condition) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        for (int checks = 1; !condition.holds(); checks++) {
            if (System.nanoTime() > deadline) {
                throw new IOException("not within " + limit.toSeconds() + " s: " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(checks < 20 ? 100 : 300);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    /** Ends all agents at once. */
    @Override
    public void close() {
        agents.forEach(Agent::close);
    }
}
