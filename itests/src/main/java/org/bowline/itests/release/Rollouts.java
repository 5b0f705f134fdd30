package org.bowline.itests.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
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

/** Orders releases on packed agents through REST, and follows the rollouts. */
public final class Rollouts {
    private static final Set<String> ENDED = Set.of("done", "ended", "stopped");

    private final Agent leader;
    private final Duration limit;

    /**
     * @param leader where releases are uploaded and ordered
     * @param limit for one rollout to end
     */
    public Rollouts(Agent leader, Duration limit) {
        this.leader = leader;
        this.limit = limit;
    }

    /** Uploads a release; answers its digest. */
    public String upload(Path release) throws IOException {
        String name = String.valueOf(release.getFileName());
        return leader.rest().upload(release, name).path("digest").asText();
    }

    /** Orders a release that the leader holds; answers the rollout's id. */
    public String order(String digest) throws IOException {
        return leader.rest()
                .post("/updates", Map.of("release", digest))
                .path("id")
                .asText();
    }

    /** The named cause for which that release is refused. */
    public String refusal(String digest) throws IOException {
        Rest.Answer answer = leader.rest().send("POST", "/updates", Rest.json(Map.of("release", digest)));
        if (answer.status() < 400) {
            throw new IOException("was not refused: " + answer.body());
        }
        return answer.refusal();
    }

    /** Pauses a rollout. The leader refuses that if the rollout changes concurrently, so it is requested again. */
    public void pause(String id) throws IOException {
        String path = "/updates/" + id + "/pause";
        Site.await("rollout " + id + " is paused", limit, () -> {
            Rest.Answer answer = leader.rest().send("POST", path, Rest.json(Map.of()));
            if (answer.status() >= 300 && !answer.refusal().equals("stale-revision")) {
                throw new IOException(path + " returned " + answer.body());
            }
            return answer.status() < 300;
        });
    }

    /** Rolls the last rollout back; returns the id of the new rollout that does it. */
    public String rollBack() throws IOException {
        return leader.rest()
                .post("/updates/rollout/rollback", Map.of())
                .path("id")
                .asText();
    }

    /** Waits until the rollout has ended; returns what REST shows of it. */
    public JsonNode ended(String id) throws IOException {
        JsonNode[] rollout = new JsonNode[1];
        Site.await("rollout " + id + " ends", limit, () -> {
            rollout[0] = getOrNothing(leader, "/updates/rollout");
            return rollout[0].path("id").asText().equals(id)
                    && ENDED.contains(rollout[0].path("state").asText());
        });
        return rollout[0];
    }

    /** The same; also a missing node while the whole agent restarts. */
    private static JsonNode getOrNothing(Agent agent, String path) throws IOException {
        try {
            return get(agent, path);
        } catch (Rest.RefusedAnswer e) {
            if (!e.refusal().equals("not-found")) {
                throw e;
            }
            return MissingNode.getInstance();
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** What REST answers; a missing node while the module or REST itself is being replaced. */
    private static JsonNode get(Agent agent, String path) throws IOException {
        try {
            return agent.rest().get(path);
        } catch (Rest.RefusedAnswer e) {
            if (!e.refusal().isEmpty() && !e.isPassing()) {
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

    /** Uploads and orders a release, and waits until every host has it; fails if the rollout ends otherwise. */
    public JsonNode all(Path release) throws IOException {
        return done(ended(order(upload(release))));
    }

    /** Returns that rollout; fails if it is not done. */
    public static JsonNode done(JsonNode rollout) throws IOException {
        if (!rollout.path("state").asText().equals("done")) {
            throw new IOException("the rollout did not come to its end: " + rollout);
        }
        return rollout;
    }

    /** The versions of an agent's active bundles of that name; more than one is a mistake. */
    public static List<String> versions(Agent agent, String symbolicName) throws IOException {
        List<String> versions = new ArrayList<>();
        for (JsonNode bundle : inventory(agent)) {
            if (bundle.path("symbolicName").asText().equals(symbolicName)) {
                String state = bundle.path("state").asText();
                String version = bundle.path("version").asText();
                versions.add(state.equals("active") ? version : version + " " + state);
            }
        }
        return versions;
    }

    /** All bundles of an agent by name, each as name, version and state. */
    public static List<String> bundles(Agent agent) throws IOException {
        List<String> bundles = new ArrayList<>();
        for (JsonNode bundle : inventory(agent)) {
            bundles.add(bundle.path("symbolicName").asText()
                    + " "
                    + bundle.path("version").asText()
                    + " "
                    + bundle.path("state").asText());
        }
        Collections.sort(bundles);
        return bundles;
    }

    /** The OSGi bundles of an agent; empty while a module that lists them is being replaced. */
    private static JsonNode inventory(Agent agent) throws IOException {
        for (JsonNode host : get(agent, "/hosts").path("items")) {
            if (host.path("self").asBoolean()) {
                return get(agent, "/hosts/" + host.path("id").asText() + "/bundles")
                        .path("bundles");
            }
        }
        return MissingNode.getInstance();
    }
}
