package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests three control-plane nodes through a network partition and the loss of two nodes. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterNetnsIT {
    @AutoClose
    private static NetworkedSite lan;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void threeLeaders() throws Exception {
        lan = new NetworkedSite("netns-cluster");
        a = lan.start("alpha", 31);
        b = lan.start("beta", 32);
        c = lan.start("gamma", 33);
        lan.awaitReady();
        Site.link(b, Site.token(a), Site.TIMEOUT);
        Site.link(c, Site.token(a), Site.TIMEOUT);
        awaitGreen();
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());
        awaitThreeLeaders();
    }

    @Test
    @Order(1)
    void duringASplitTheMinorityRefusesChanges() throws Exception {
        VirtualNetwork.split(lan.hosts(a, b), lan.hosts(c));

        Site.await(
                "gamma reports that it has no quorum",
                Site.TIMEOUT,
                // a change requested just before the partition was detected may still be committed
                () -> upload(c, "perhaps.txt").refusal().equals("majority-lost"));
        Rest.Response never = upload(c, "never.txt");
        assertThat(never.refusal()).isEqualTo("majority-lost");
        assertThat(never.body().path("detail").asText()).contains("alpha and beta have been unreachable since ");
        Site.await(
                "the majority side accepts changes",
                Site.TIMEOUT,
                () -> upload(a, "kept.txt").status() < 300);

        lan.heal();
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt").doesNotContain("never.txt");
        }
        Site.await(
                "gamma accepts uploads again",
                Site.TIMEOUT,
                () -> upload(c, "again.txt").status() == 201);
    }

    @Test
    @Order(2)
    void theLastNodeTakesOverAndLostNodesLeadAgainAfterTheirReturn() throws Exception {
        a.kill();
        b.kill();
        Site.await(
                "gamma may take over",
                Site.TIMEOUT.plusSeconds(60),
                () -> c.rest().get("/leader").path("cannotTakeOver").isNull());

        c.rest().post("/leader/takeover", Map.of());
        assertThat(upload(c, "alone.txt").status()).isEqualTo(201);

        a.start().awaitReady();
        b.start().awaitReady();
        Site.await(
                "alpha is challenged",
                Site.TIMEOUT.plusSeconds(60),
                () -> !a.rest().get("/leader").path("challenge").isNull());
        a.rest().post("/leader/yield", Map.of());
        awaitThreeLeaders();
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt", "again.txt", "alone.txt");
        }
    }

    /** Deletes the cluster from the shell of a node that did not create it. */
    @Test
    @Order(3)
    void theNodeThatDeletesTheClusterLeadsAndContentStays() throws Exception {
        Shell.Outcome deleted = Shell.run(b, "", "cluster:delete", "-y", "--wait", "300");

        assertThat(deleted.exitCode()).as(deleted.errors()).isZero();
        for (Agent agent : lan.agents()) {
            ClusterCalls.awaitDeleted(agent);
            Site.await(
                    "beta is the only leader, seen by " + agent.name(),
                    Site.TIMEOUT,
                    () -> ClusterCalls.leaders(agent).equals(List.of("beta"))
                            && ClusterCalls.hasToken(agent) == (agent == b));
        }
        awaitGreen();
        for (Agent agent : lan.agents()) {
            assertThat(names(agent)).contains("kept.txt", "again.txt", "alone.txt");
        }
        assertThat(Shell.run(b, "", "cluster:status").output()).startsWith("There is no cluster.");
    }

    private static void awaitThreeLeaders() throws IOException {
        for (Agent agent : lan.agents()) {
            Site.await(
                    agent.name() + " is one of three leaders",
                    Site.TIMEOUT.plusSeconds(60),
                    () -> ClusterCalls.hasToken(agent)
                            && ClusterCalls.leaders(agent).size() == 3);
        }
    }

    private static void awaitGreen() throws IOException {
        for (Agent agent : lan.agents()) {
            Site.awaitHosts(
                    agent,
                    3,
                    row -> row.path("health").path("state").asText().equals("healthy") && Site.synced(row),
                    "three green hosts",
                    Site.TIMEOUT.plusSeconds(60));
        }
    }

    private static Rest.Response upload(Agent agent, String name) throws IOException {
        return agent.rest().send("PUT", "/uploads/" + name, BodyPublishers.ofString(name));
    }

    private static List<String> names(Agent agent) throws IOException {
        JsonNode content = agent.rest().get("/content").path("items");
        return content.findValuesAsText("name");
    }
}
