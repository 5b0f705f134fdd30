package org.bowline.itests.hostile;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;

/**
 * A link by way of a relay. The leader has three seconds to dial the host back; where a busy machine takes longer, that
 * says nothing of what the relay does, and the link begins anew. It then has a relay and a token of its own, so that
 * its connections are counted from 0.
 */
final class RelayedLink implements AutoCloseable {
    private final Agent leader;
    private final Agent follower;
    private final Tokens tokens;
    private final Relay.Attack attack;
    private volatile Relay relay;

    /** What the leader shows, made to lead to another port. */
    interface Tokens {
        StolenToken at(int port) throws IOException;
    }

    RelayedLink(Agent leader, Agent follower, Tokens tokens, Relay.Attack attack) throws IOException {
        this.leader = leader;
        this.follower = follower;
        this.tokens = tokens;
        this.attack = attack;
        this.relay = Relay.to(leader.files().tls(), attack);
    }

    Relay relay() {
        return relay;
    }

    void begin() throws IOException {
        follower.rest().post("/link", Map.of("token", tokens.at(relay.port()).text()));
    }

    void beginAnew() throws IOException {
        relay.close();
        relay = Relay.to(leader.files().tls(), attack);
        begin();
    }

    /** Whether it ended because the leader did not reach the host back. */
    boolean isMissed() throws IOException {
        return isMissed(last());
    }

    /** Links; the named cause if that fails, empty if it is Completed. */
    String outcome() throws IOException {
        begin();
        JsonNode[] last = new JsonNode[1];
        Site.await("an end of the link", Site.SOON, () -> {
            last[0] = last();
            if (isMissed(last[0])) {
                beginAnew();
                return false;
            }
            return List.of("failed", "completed")
                    .contains(last[0].path("status").asText());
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
        return link.path("reason").path("code").asText();
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
