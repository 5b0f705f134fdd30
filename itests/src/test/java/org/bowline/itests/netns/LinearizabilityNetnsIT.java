package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.testkit.OperationHistory;
import org.bowline.testkit.OperationHistory.Effect;
import org.bowline.testkit.SharedRegister;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Checks that accepted changes are linearizable. Operators on three control-plane nodes concurrently change one
 * setting, and add, remove and unlink a fourth host. During that time one node is partitioned, another is killed, and
 * the third leaves and rejoins the control plane. Use {@code -Dorder.seed=7} for a different sequence.
 */
class LinearizabilityNetnsIT {
    private static final String BANNER = "/config/bowline.banner";

    /**
     * Refusals that leave the outcome unknown, because the request may still be committed. All other refusals guarantee
     * that nothing changed.
     */
    private static final Set<String> UNKNOWN = Set.of("no-quorum", "internal");

    /** The role of the fourth host. Removing this host is idempotent. */
    private enum Place {
        FREE,
        NODE,
        LEFT,
        GONE
    }

    private static final Effect<Place> LINK = to(Place.FREE, Place.GONE);
    private static final Effect<Place> UNLINK = to(Place.GONE, Place.FREE, Place.LEFT, Place.GONE);

    @AutoClose
    private static NetworkedSite lan;

    private static Agent a;
    private static Agent b;
    private static Agent c;
    private static Agent d;
    private static String idOfD;

    private final Random random = new Random(Long.getLong("order.seed", 11));
    private final OperationHistory<String> banner = new OperationHistory<>();
    private final OperationHistory<Place> place = new OperationHistory<>();
    private final AtomicInteger number = new AtomicInteger();
    private volatile boolean over;

    @BeforeAll
    static void threeLeadersAndAFreeHost() throws Exception {
        lan = new NetworkedSite("netns-order");
        a = lan.start("alpha", 51);
        b = lan.start("beta", 52);
        c = lan.start("gamma", 53);
        d = lan.start("delta", 54);
        lan.awaitReady();
        for (Agent follower : List.of(b, c, d)) {
            Site.link(follower, Site.token(a), Site.TIMEOUT);
        }
        Site.awaitHosts(a, 4, Site::synced, "four Synced hosts", Site.TIMEOUT);
        ClusterCalls.create(a, "", List.of(a, b, c), List.of());
        idOfD = ClusterCalls.id(a, d);
    }

    @Test
    void acceptedChangesAreLinearizable() throws Exception {
        ExecutorService operators = Executors.newCachedThreadPool();
        List<Future<?>> busy = new ArrayList<>();
        for (Agent leader : List.of(a, b, c)) {
            Random dice = new Random(random.nextLong());
            busy.add(operators.submit(() -> untilOver(() -> makeRandomChange(leader, dice))));
        }
        busy.add(operators.submit(() -> untilOver(this::linkAgain)));
        operators.shutdown();

        try {
            disturb();
        } finally {
            over = true;
        }
        for (Future<?> operator : busy) {
            operator.get();
        }
        assertThat(banner.operations())
                .extracting(OperationHistory.Operation::name)
                .contains("swap", "read");
        assertThat(place.operations())
                .extracting(OperationHistory.Operation::name)
                .contains("add", "remove", "unlink", "link");
        assertThat(banner.isLinearizable(SharedRegister.NOTHING))
                .as("%s", banner)
                .isTrue();
        assertThat(place.isLinearizable(Place.FREE)).as("%s", place).isTrue();
        banner.recordCompleted("swap", System.nanoTime(), SharedRegister.write("last"));
        banner.recordCompleted("read", System.nanoTime(), SharedRegister.read(SharedRegister.NOTHING));
        assertThat(banner.isLinearizable(SharedRegister.NOTHING))
                .as("a stale read passes the check")
                .isFalse();
    }

    private void disturb() throws IOException {
        awaitChanges(12);
        VirtualNetwork.split(lan.hosts(c), lan.hosts(a, b, d));
        awaitChanges(12);
        lan.heal();
        awaitChanges(6);

        b.kill();
        awaitChanges(6);
        b.start().awaitReady();
        awaitChanges(6);

        String gamma = "/cluster/nodes/" + ClusterCalls.id(a, c);
        Site.await( // refused until alpha can reach beta again
                "gamma loses its role",
                Site.TIMEOUT,
                () -> delete(a, gamma).status() < 300
                        || !ClusterCalls.leaders(a).contains("gamma"));
        Site.await("two leaders", Site.TIMEOUT, () -> ClusterCalls.leaders(a).size() == 2);
        awaitChanges(6);
        Site.await(
                "gamma gets its role back",
                Site.TIMEOUT,
                () -> order(a, ClusterCalls.node(a, c, "control-plane")).status() < 300
                        || ClusterCalls.leaders(a).contains("gamma"));
        Site.await("three leaders", Site.TIMEOUT, () -> ClusterCalls.leaders(a).size() == 3);
        awaitChanges(12);
    }

    /** Waits until {@code more} additional requests have been accepted. */
    private void awaitChanges(int more) throws IOException {
        int target = accepted() + more;
        Site.await(target + " accepted requests", Site.TIMEOUT, () -> accepted() >= target);
    }

    private int accepted() {
        return banner.operations().size() + place.operations().size();
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Retries requests to a host that is down or partitioned. */
    private void untilOver(Step step) {
        while (!over) {
            try {
                step.run();
            } catch (IOException e) { // down, partitioned, or still starting
                LockSupport.parkNanos(100_000_000); // back off, so that the host has CPU time to recover
            }
        }
    }

    private void makeRandomChange(Agent leader, Random dice) throws IOException {
        switch (dice.nextInt(5)) {
            case 0 -> swap(leader);
            case 1 -> read(leader);
            case 2 ->
                move(
                        "add",
                        to(Place.NODE, Place.FREE, Place.LEFT),
                        () -> order(leader, Map.of("host", idOfD, "role", "worker")));
            case 3 ->
                move("remove", to(Place.LEFT, Place.NODE, Place.LEFT), () -> delete(leader, "/cluster/nodes/" + idOfD));
            default -> move("unlink", UNLINK, () -> delete(leader, "/hosts/" + idOfD));
        }
    }

    private static Rest.Response order(Agent leader, Map<String, String> node) throws IOException {
        return leader.rest().send("POST", "/cluster/nodes", Rest.json(Map.of("nodes", List.of(node))));
    }

    private static Rest.Response delete(Agent leader, String path) throws IOException {
        return leader.rest().send("DELETE", path, BodyPublishers.noBody());
    }

    private static Effect<Place> to(Place next, Place... before) {
        return now -> List.of(before).contains(now) ? Optional.of(next) : Optional.empty();
    }

    private interface Ask {
        Rest.Response answer() throws IOException;
    }

    private void move(String name, Effect<Place> effect, Ask ask) throws IOException {
        recorded(place, name, effect, ask);
    }

    private static <S> void recorded(OperationHistory<S> history, String name, Effect<S> effect, Ask ask)
            throws IOException {
        long begin = System.nanoTime();
        try {
            Rest.Response response = ask.answer();
            if (response.status() < 300) {
                history.recordCompleted(name, begin, effect);
            } else if (UNKNOWN.contains(response.refusal())) {
                history.recordIndeterminate(name, begin, effect);
            }
        } catch (java.net.ConnectException e) {
            throw e; // the request never reached the host
        } catch (IOException e) {
            history.recordIndeterminate(name, begin, effect);
            throw e;
        }
    }

    private void swap(Agent leader) throws IOException {
        JsonNode seen = leader.rest().get(BANNER);
        String next = leader.name() + " " + number.incrementAndGet();
        String tag = "\"" + seen.path("revision").asLong() + "\"";
        recorded(
                banner,
                "swap",
                SharedRegister.swap(text(seen), next),
                () -> leader.rest().change(BANNER, tag, Map.of("values", Map.of("text", next))));
    }

    private static String text(JsonNode setting) {
        return setting.at("/values/text/0").asString();
    }

    /** A host that commits a change has seen all earlier changes. */
    private void read(Agent leader) throws IOException {
        long begin = System.nanoTime();
        Map<String, Object> other = Map.of("searchDomains", "n" + number.incrementAndGet());
        Rest.Response wrote = leader.rest().change("/config/bowline.dns", "*", Map.of("values", other));
        if (wrote.status() < 300) {
            String read = text(leader.rest().get(BANNER));
            banner.recordCompleted("read", begin, SharedRegister.read(read));
        }
    }

    /** Links the fourth host again whenever it is standalone. */
    private void linkAgain() throws IOException {
        Site.await("delta is unlinked", Site.TIMEOUT, () -> over || isStandalone());
        if (over) {
            return;
        }
        long begin = System.nanoTime();
        Agent leader = List.of(a, b, c).get(number.get() % 3);
        try {
            Site.link(d, Site.token(leader), Site.TIMEOUT);
            place.recordCompleted("link", begin, LINK);
        } catch (IOException e) {
            place.recordIndeterminate("link", begin, LINK);
            throw e;
        }
    }

    private static boolean isStandalone() throws IOException {
        return d.rest().get("/link").path("cannotLink").isNull();
    }
}
