package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import tools.jackson.databind.JsonNode;

/** A leader and two joining hosts. Records every token that the leader displays, and every variant derived from it. */
final class ThreeHosts implements AutoCloseable {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    private final Site site;
    private final List<StolenToken> tokens = new ArrayList<>();

    private ThreeHosts(Site site) {
        this.site = site;
    }

    /** Starts all three agents and generates a token on the leader. */
    static ThreeHosts start() throws IOException {
        Site site = TestAgents.site("hostile");
        for (String name : List.of("alpha-leads", "beta-joins", "gamma-joins")) {
            site.start(TestAgents.agent(name));
        }
        ThreeHosts trio = new ThreeHosts(site);
        for (Agent agent : trio.agents()) {
            agent.awaitReady();
        }
        trio.shown();
        return trio;
    }

    Agent leader() {
        return site.agents().get(0);
    }

    Agent first() {
        return site.agents().get(1);
    }

    Agent second() {
        return site.agents().get(2);
    }

    List<Agent> agents() {
        return site.agents();
    }

    List<StolenToken> tokens() {
        return tokens;
    }

    /** The leader's current token. */
    StolenToken shown() throws IOException {
        StolenToken token = StolenToken.of(Site.token(leader()));
        tokens.add(token);
        return token;
    }

    String failure(Agent agent, StolenToken token) throws IOException {
        tokens.add(token);
        return Site.failure(agent, token.text(), TIMEOUT);
    }

    void link(Agent agent, StolenToken token) throws IOException {
        tokens.add(token);
        Site.link(agent, token.text(), TIMEOUT);
        awaitLinked(agent);
    }

    /** Links a host through a relay. */
    void link(Agent agent, RelayedLink detour) throws IOException {
        assertThat(detour.outcome()).isEmpty();
        awaitLinked(agent);
    }

    /** Creates a link from the host to the leader through a relay with the given interceptor. */
    RelayedLink detour(Agent agent, Relay.Attack attack) throws IOException {
        return new RelayedLink(
                leader(),
                agent,
                port -> {
                    StolenToken token = shown().at(port);
                    tokens.add(token);
                    return token;
                },
                attack);
    }

    private void awaitLinked(Agent agent) throws IOException {
        Site.awaitHosts(agent, members(), Site::synced, "all Synced", TIMEOUT);
        Site.awaitSame(leader(), agent);
    }

    private int members() throws IOException {
        return leader().rest().get("/hosts").path("items").size();
    }

    void unlink(Agent follower) throws IOException {
        follower.rest().delete("/link");
        String name = follower.name();
        Site.await(
                name + " is out",
                TIMEOUT,
                () -> !leader().rest().get("/hosts").toString().contains(name));
        Site.awaitHosts(follower, 1, row -> true, "alone", TIMEOUT);
    }

    List<JsonNode> states() throws IOException {
        List<JsonNode> states = new ArrayList<>();
        for (Agent agent : site.agents()) {
            states.add(Site.state(agent));
        }
        return states;
    }

    String id(Agent agent) throws IOException {
        return Site.row(agent, agent.name()).path("id").asString();
    }

    @Override
    public void close() {
        site.close();
    }
}
