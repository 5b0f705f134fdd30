package org.bowline.itests.hostile;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import tools.jackson.databind.JsonNode;

/**
 * A link attempt that goes through a relay. The leader has three seconds to connect back to the host. If a busy machine
 * takes longer, the failure is unrelated to the relay, so the link is retried. Each retry uses a new relay and token,
 * so that connection numbers start at 0 again.
 */
public final class RelayedLink implements AutoCloseable {
    private final Agent leader;
    private final Agent follower;
    private final Tokens tokens;
    private final Relay.Attack attack;
    private volatile Relay relay;

    /** The leader's token, redirected to another port. */
    public interface Tokens {
        StolenToken at(int port) throws IOException;
    }

    public RelayedLink(Agent leader, Agent follower, Tokens tokens, Relay.Attack attack) throws IOException {
        this.leader = leader;
        this.follower = follower;
        this.tokens = tokens;
        this.attack = attack;
        this.relay = Relay.to(leader.files().tls(), attack);
    }

    public Relay relay() {
        return relay;
    }

    public void begin() throws IOException {
        follower.rest().post("/link", Map.of("token", tokens.at(relay.port()).text()));
    }

    public void beginAnew() throws IOException {
        relay.close();
        relay = Relay.to(leader.files().tls(), attack);
        begin();
    }

    /** Whether the link failed because the leader could not connect back to the host. */
    public boolean isMissed() throws IOException {
        return isMissed(last());
    }

    /** Runs the link and returns the refusal code, or an empty string on success. */
    public String outcome() throws IOException {
        begin();
        JsonNode[] last = new JsonNode[1];
        Site.await("the link attempt finishes", Site.TIMEOUT, () -> {
            last[0] = last();
            if (isMissed(last[0])) {
                beginAnew();
                return false;
            }
            return List.of("failed", "completed")
                    .contains(last[0].path("status").asString());
        });
        return cause(last[0]);
    }

    private JsonNode last() throws IOException {
        return follower.rest().get("/link").path("last");
    }

    private static boolean isMissed(JsonNode link) {
        return cause(link).equals("follower-unreachable");
    }

    private static String cause(JsonNode link) {
        return link.path("reason").path("code").asString();
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
