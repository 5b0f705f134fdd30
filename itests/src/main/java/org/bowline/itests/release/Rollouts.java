package org.bowline.itests.release;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Starts and monitors rollouts on packaged agents over REST. */
public final class Rollouts {
    private static final Set<String> ENDED = Set.of("done", "ended", "stopped");

    private final Agent leader;
    private final Duration limit;

    /**
     * @param leader the host that receives uploads and rollout requests
     * @param limit the timeout for one rollout
     */
    public Rollouts(Agent leader, Duration limit) {
        this.leader = leader;
        this.limit = limit;
    }

    /** Uploads a release and returns its digest. */
    public String upload(Path release) throws IOException {
        String name = String.valueOf(release.getFileName());
        return leader.rest().upload(release, name).path("digest").asString();
    }

    /** Starts the rollout of an uploaded release and returns the rollout ID. */
    public String start(String digest) throws IOException {
        return leader.rest()
                .post("/updates", Map.of("release", digest))
                .path("id")
                .asString();
    }

    /** Requests a rollout that is expected to be refused, and returns the refusal code. */
    public String refusal(String digest) throws IOException {
        Rest.Response response = leader.rest().send("POST", "/updates", Rest.json(Map.of("release", digest)));
        if (response.status() < 400) {
            throw new IOException("the release was not refused: " + response.body());
        }
        return response.refusal();
    }

    /** Pauses a rollout. Retries if the leader refuses because the rollout changed concurrently. */
    public void pause(String id) throws IOException {
        String path = "/updates/" + id + "/pause";
        Site.await("rollout " + id + " is paused", limit, () -> {
            Rest.Response response = leader.rest().send("POST", path, Rest.json(Map.of()));
            if (response.status() >= 300 && !response.refusal().equals("stale-revision")) {
                throw new IOException(path + " returned " + response.body());
            }
            return response.status() < 300;
        });
    }

    /** Rolls back the last rollout, and returns the ID of the rollback. */
    public String rollBack() throws IOException {
        return leader.rest()
                .post("/updates/rollout/rollback", Map.of())
                .path("id")
                .asString();
    }

    /** Waits for the rollout to finish, and returns its JSON. */
    public JsonNode ended(String id) throws IOException {
        JsonNode[] rollout = new JsonNode[1];
        Site.await("rollout " + id + " ends", limit, () -> {
            rollout[0] = getOrMissing(leader, "/updates/rollout");
            return rollout[0].path("id").asString().equals(id)
                    && ENDED.contains(rollout[0].path("state").asString());
        });
        return rollout[0];
    }

    /** Returns the rollout's JSON, or a missing node while the whole agent is restarting. */
    private static JsonNode getOrMissing(Agent agent, String path) throws IOException {
        try {
            return get(agent, path);
        } catch (Rest.RefusedResponse e) {
            if (!e.refusal().equals("not-found")) {
                throw e;
            }
            return MissingNode.getInstance();
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the REST response, or a missing node while the module or REST itself is being replaced. */
    private static JsonNode get(Agent agent, String path) throws IOException {
        try {
            return agent.rest().get(path);
        } catch (Rest.RefusedResponse e) {
            if (!e.refusal().isEmpty() && !e.isTransient()) {
                throw e;
            }
            return MissingNode.getInstance();
        } catch (IOException e) {
            if (!agent.alive()) {
                throw e;
            }
            return MissingNode.getInstance();
        }
    }

    /** Uploads and rolls out a release, and waits until every host has it. Fails if the rollout does not succeed. */
    public JsonNode all(Path release) throws IOException {
        return done(ended(start(upload(release))));
    }

    /** Returns the given rollout, or fails if it did not complete. */
    public static JsonNode done(JsonNode rollout) throws IOException {
        if (!rollout.path("state").asString().equals("done")) {
            throw new IOException("the rollout did not complete: " + rollout);
        }
        return rollout;
    }

    /**
     * Returns the versions of the agent's active OSGi bundles that have the given name. More than one version indicates
     * a bug.
     */
    public static List<String> versions(Agent agent, String symbolicName) throws IOException {
        List<String> versions = new ArrayList<>();
        for (JsonNode bundle : inventory(agent)) {
            if (bundle.path("symbolicName").asString().equals(symbolicName)) {
                String state = bundle.path("state").asString();
                String version = bundle.path("version").asString();
                versions.add(state.equals("active") ? version : version + " " + state);
            }
        }
        return versions;
    }

    /** Returns the name, version and state of each of the agent's OSGi bundles, sorted by name. */
    public static List<String> bundles(Agent agent) throws IOException {
        List<String> bundles = new ArrayList<>();
        for (JsonNode bundle : inventory(agent)) {
            bundles.add(bundle.path("symbolicName").asString()
                    + " "
                    + bundle.path("version").asString()
                    + " "
                    + bundle.path("state").asString());
        }
        Collections.sort(bundles);
        return bundles;
    }

    /**
     * Returns the agent's OSGi bundles. The result is empty while any module that the listing depends on is being
     * replaced.
     */
    private static JsonNode inventory(Agent agent) throws IOException {
        for (JsonNode host : get(agent, "/hosts").path("items")) {
            if (host.path("self").asBoolean()) {
                return get(agent, "/hosts/" + host.path("id").asString() + "/bundles")
                        .path("bundles");
            }
        }
        return MissingNode.getInstance();
    }
}
